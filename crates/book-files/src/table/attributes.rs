//! Reads the attributes of a WooCommerce product and the options of a variant, such as `Format: Hardback`.
//!
//! An attribute whose name is that of a field fills the field. A variant's other values go into its title, and a product's into
//! its description, so that customers learn all that the old shop told them.

use super::columns::Columns;
use super::names::{folded, mentions, usual};
use super::products::{cell, cells, entries, is_among};
use crate::source::Row;
use crate::values::{self, format};
use crate::{FiledBook, markup, optional};
use domain::people::{self, Role};
use domain::{Condition, Isbn};
use stock::command::MAX_TITLE;

const PEOPLE: [&str; 3] = ["authors", "translator", "illustrator"];
/// The other fields that an attribute can fill. The values of the ISBN, the format and the condition have to fit too.
const DETAILS: [&str; 9] =
    ["publisher", "language", "edition", "series", "volume", "subtitle", "year", "published", "condition_note"];
/// The names of a product's only variant.
pub(super) const NO_VARIANT: [&str; 6] = ["", "default title", "default", "regular", "normal", "standard"];
const YES: [&str; 3] = ["yes", "ja", "true"];
const NO: [&str; 3] = ["no", "nein", "false"];
const USED: [&str; 5] = ["secondhand", "preowned", "preloved", "gebraucht", "antiquarisch"];

#[derive(Clone, Debug)]
struct Attribute {
    name: String,
    value: String,
    field: Option<&'static str>,
    /// Whether it tells a variant from the others of its product.
    is_variant: bool,
    /// Whether the old shop showed it to customers.
    is_shown: bool,
    has_several_values: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Attributes {
    list: Vec<Attribute>,
    /// The name of the WooCommerce product of which the row is a variation.
    pub(super) product_title: Option<String>,
}

impl Attribute {
    fn new(name: &str, cell: &str, is_variant: bool, is_shown: bool) -> Self {
        let name = markup::line_of(name);
        let value = markup::line_of(&cell.replace(r"\,", ","));
        let field = field(&name, &value, is_variant);
        let values: Vec<String> = entries(cell).collect();
        let is_list = || cell.contains(r"\,") || people::people(&value, Role::Author).len() > 1;
        let value = match field {
            Some(field) if PEOPLE.contains(&field) && values.len() > 1 && is_list() => values.join("; "),
            Some("condition") if is_among(&value, &YES) => Condition::Used.to_string(),
            _ => value,
        };
        Self { name, value, field, is_variant, is_shown, has_several_values: values.len() > 1 }
    }

    /// Whether it shows that a copy is used, although it fills another field: `Used Paperback`, or a note on the condition.
    fn implies_used(&self) -> bool {
        let has_grade = || {
            is_about_condition(&self.name)
                && !format::is_name(&self.value)
                && !mentions(&self.value, &["new", "neu"], &[])
        };
        match self.field {
            Some("format") => says_used(&self.value) || has_grade(),
            field => field == Some("condition_note"),
        }
    }

    /// What the title of a variant has to say about it. Pages show the format and the condition anyway.
    fn label(&self) -> Option<&str> {
        let needs_label = match self.field {
            Some("isbn" | "authors") => false,
            Some("format") => !format::is_plain(&self.value),
            Some("condition") => !is_about_condition(&self.name) && !is_grade(&self.value),
            _ => !is_among(&self.value, &NO),
        };
        let label = if is_among(&self.value, &YES) { &self.name } else { &self.value };
        (self.is_variant && needs_label && !is_among(&self.value, &NO_VARIANT)).then_some(label)
    }
}

fn says_used(text: &str) -> bool {
    mentions(text, &["used"], &USED)
}

fn is_about_condition(name: &str) -> bool {
    mentions(name, &[], &["condition", "zustand"])
}

/// Whether a value is only a grade, such as `Used - Good`.
fn is_grade(value: &str) -> bool {
    !matches!(values::condition(value), (Condition::Used, Some(_)))
}

fn field(name: &str, value: &str, is_variant: bool) -> Option<&'static str> {
    let named = usual(name).map(|(ours, _)| ours);
    let may_be_format = match named {
        Some("edition") => format::is_name(value) || says_used(value),
        named => named.map_or(is_variant, |ours| ours == "format"),
    };
    match named {
        _ if may_be_format && (optional::format(value).0.is_some() || format::is_download(value)) => Some("format"),
        Some("isbn") => values::isbn(value).is_ok().then_some("isbn"),
        Some("edition") if says_used(value) => Some("condition"),
        Some(ours) if PEOPLE.contains(&ours) || DETAILS.contains(&ours) => Some(ours),
        _ if is_about_condition(name) || says_used(name) && is_among(value, &YES) => Some("condition"),
        _ => (says_used(value) && (is_variant || is_grade(value))).then_some("condition"),
    }
}

impl Attributes {
    pub(super) fn from_row(row: &Row, columns: &Columns) -> Self {
        let has_variants_only = columns.system.is_some_and(|system| !system.has("parent"));
        let is_variant = has_variants_only
            || !cell(row, columns, "parent").is_empty()
            || cell(row, columns, "kind").contains("variation");
        let column = |name| cells(row, columns, name).chain(std::iter::repeat(""));
        let all = column("option").zip(cells(row, columns, "variant")).zip(column("is_option_shown"));
        let filled = all.filter(|((_, value), _)| !value.is_empty());
        let list = filled.map(|((name, value), shown)| Attribute::new(name, value, is_variant, shown != "0")).collect();
        Self { list, product_title: None }
    }

    /// Adds what holds for all variations of a product. Of `Signed: Yes, No`, a variation has only its own value.
    pub(super) fn inherit(&mut self, product: &Self, product_title: &str) {
        let is_other_edition = self.list.iter().any(|own| matches!(own.field, Some("format" | "language" | "edition")));
        let holds = |attribute: &&Attribute| {
            let is_own = self.list.iter().any(|own| folded(&own.name) == folded(&attribute.name));
            let is_choice =
                attribute.has_several_values && !attribute.field.is_some_and(|field| PEOPLE.contains(&field));
            let is_other_isbn = is_other_edition && attribute.field == Some("isbn");
            !(is_own || is_choice || is_other_isbn)
        };
        let inherited: Vec<Attribute> = product.list.iter().filter(holds).cloned().collect();
        self.list.extend(inherited);
        self.product_title = Some(markup::line_of(product_title));
    }

    /// The new and the used copies of a product have its ISBN. Other variations may be other editions.
    pub(super) fn inherit_barcode(&mut self, barcode: &str) {
        let is_same_edition = self.list.iter().all(|own| !own.is_variant || own.field == Some("condition"));
        if is_same_edition && self.has_variant() && self.isbn().is_none() {
            self.list.push(Attribute::new("ISBN", barcode, false, false));
        }
    }

    /// The value of a field; empty if no attribute has it.
    pub(super) fn get(&self, field: &str) -> &str {
        self.find(field).unwrap_or_default()
    }

    pub(super) fn find(&self, field: &str) -> Option<&str> {
        // Most rows have no attributes, and are asked for every field.
        if self.list.is_empty() {
            return None;
        }
        let found = self.list.iter().filter(|attribute| attribute.field == Some(field));
        // "Condition" counts before "Condition of the dust jacket".
        match found.min_by_key(|attribute| usual(&attribute.name).is_none()) {
            Some(attribute) => Some(&attribute.value),
            None => (field == "condition" && self.list.iter().any(Attribute::implies_used)).then_some("used"),
        }
    }

    pub(super) fn isbn(&self) -> Option<Isbn> {
        values::isbn(self.get("isbn")).ok()
    }

    /// Whether the ISBN is that of the whole product, which its variations share.
    pub(super) fn has_shared_isbn(&self) -> bool {
        self.product_title.is_some() && self.list.iter().any(|one| one.field == Some("isbn") && !one.is_variant)
    }

    /// Whether the product may have other variants. Shopify gives one without options the value `Default Title`.
    pub(super) fn has_variant(&self) -> bool {
        self.list.iter().any(|attribute| attribute.is_variant && !is_among(&attribute.value, &["default title"]))
    }

    /// Returns the title of a row, and what has to be added to tell it from other variants.
    ///
    /// WooCommerce calls a variation `Night Ferry - Hardback`, but only `Night Ferry` if it has three attributes or more.
    pub(super) fn title_with_labels(&self, title: String) -> (String, Vec<&str>) {
        let labels: Vec<&str> = self.list.iter().filter_map(Attribute::label).collect();
        let Some(product) = self.product_title.as_ref().filter(|product| **product != title) else {
            return (title, labels);
        };
        // "Emma - Yes" does not say that the book is signed.
        let is_unclear = self.list.iter().any(|one| one.is_variant && is_among(&one.value, &YES));
        if self.has_variant() && (labels.is_empty() || is_unclear) && title.starts_with(&format!("{product} - ")) {
            return (product.clone(), labels);
        }
        (title, Vec::new())
    }

    /// Adds the attributes that fit no field to the description.
    pub(super) fn describe(&self, book: &mut FiledBook) {
        let others = self.list.iter().filter(|one| one.field.is_none() && one.is_shown && !one.is_variant);
        let lines: Vec<String> = others.map(|one| format!("{}: {}", one.name, one.value)).collect();
        if !lines.is_empty() {
            book.has_only_attributes = book.fields.description.is_none();
            let text: Vec<String> = book.fields.description.take().into_iter().chain(lines).collect();
            book.fields.description = optional::description(&text.join("\n")).0;
        }
    }
}

pub(super) fn with_labels(title: &str, labels: &[&str]) -> String {
    [&[title], labels].concat().join(" – ").chars().take(MAX_TITLE).collect()
}
