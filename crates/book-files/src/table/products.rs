//! What the exports of other systems say about a row besides its fields. `systems.rs` maps their columns to these names:
//!
//! - `product`: the key that the rows of one product share. Only the first has the product's details.
//! - `kind`, `parent`: a product with variants has a row of its own, which theirs name.
//! - `option`, `variant`: the name and the value of what distinguishes a variant.
//! - `system_id`: the system's id of the row.
//! - `status`, `is_archived`: whether customers could buy it.
//! - `sale_price`: a temporary price.
//! - `slug`: the last part of its web address. Shopify's `product` is that too.
//! - `tags`, `is_gift_card`.

use super::columns::Columns;
use super::names::mentions;
use crate::source::Row;
use crate::values;
use domain::ItemState;
use domain::message::RowRemark;
use std::collections::HashMap;
use stock::Fields;
use stock::command::{MAX_SKU, MAX_TITLE};

/// What a variant takes from its product.
const INHERITED: [&str; 14] = [
    "title",
    "subtitle",
    "series",
    "volume",
    "language",
    "authors",
    "topic",
    "publisher",
    "description",
    "option",
    "status",
    "cover",
    "slug",
    "is_gift_card",
];
/// What gift cards and subscriptions are called, in lower case and without spaces.
const NO_GOODS: [&str; 7] =
    ["giftcard", "giftvoucher", "giftcertificate", "booktoken", "subscription", "gutschein", "abonnement"];
const AUTHOR_OPTIONS: [&str; 6] = ["author", "authors", "author(s)", "autor", "autorin", "autoren"];
/// Maximum characters of a tag: as many as the title of a page can have.
const MAX_TAG: usize = 100;
const OFF_SALE: [&str; 9] = ["draft", "archived", "unlisted", "hidden", "private", "false", "n", "0", "-1"];
/// The names of a product's only variant.
const NO_VARIANT: [&str; 6] = ["", "default title", "default", "regular", "normal", "standard"];
const HASH_DIGITS: usize = 12;

/// The rows so far from which variants may inherit.
#[derive(Default)]
pub(super) struct Products {
    last: Option<Row>,
    parents: HashMap<String, Row>,
}

fn cells<'a>(row: &'a Row, columns: &'a Columns, name: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    columns.places(name).iter().map(|place| values::bare(&row.cells[*place]))
}

pub(super) fn cell<'a>(row: &'a Row, columns: &'a Columns, name: &str) -> &'a str {
    cells(row, columns, name).find(|cell| !cell.is_empty()).unwrap_or_default()
}

fn is_among(cell: &str, words: &[&str]) -> bool {
    words.iter().any(|word| word.eq_ignore_ascii_case(cell.trim()))
}

impl Products {
    /// Completes a row from its product. The error is why it brings no book.
    pub(super) fn complete(&mut self, mut row: Row, columns: &Columns, names: &[String]) -> Result<Row, RowRemark> {
        if columns.system.is_none() {
            return Ok(row);
        }
        let product =
            self.last.as_ref().filter(|last| cell(last, columns, "product") == cell(&row, columns, "product"));
        if let Some(product) = product.or_else(|| self.parents.get(cell(&row, columns, "parent"))) {
            // `parent` stands for the product's tax class or stock. The variants share that stock, so none gets it.
            for (place, cell) in row.cells.iter_mut().enumerate().filter(|(_, cell)| *cell == "parent") {
                if !columns.places("units").contains(&place) {
                    cell.clone_from(&product.cells[place]);
                }
            }
            for &place in INHERITED.iter().flat_map(|name| columns.places(name)) {
                let hides = columns.places("status").contains(&place) && is_among(&product.cells[place], &OFF_SALE);
                if hides || row.cells[place].trim().is_empty() {
                    row.cells[place].clone_from(&product.cells[place]);
                }
            }
        }
        // A page has each product once, so only its first variant gets the tags.
        if let Some(parent) = self.parents.get_mut(cell(&row, columns, "parent")) {
            for &place in columns.places("tags") {
                row.cells[place] = std::mem::take(&mut parent.cells[place]);
            }
        }
        self.last = (!cell(&row, columns, "product").is_empty()).then(|| row.clone());
        let title = || format!("{:.100}", cell(&row, columns, "title"));
        if cell(&row, columns, "kind").split(',').any(|kind| is_among(kind, &["variable", "grouped"])) {
            let keys = [format!("id:{}", cell(&row, columns, "system_id")), cell(&row, columns, "sku").into()];
            self.parents.extend(keys.into_iter().filter(|key| !key.is_empty()).map(|key| (key, row.clone())));
            return Err(RowRemark::ProductGroup(title()));
        }
        if is_no_goods(&row, columns) {
            return Err(RowRemark::NoGoods(title()));
        }
        let find = |name, words| columns.places(name).iter().find(|place| is_among(&row.cells[**place], words));
        match find("status", &OFF_SALE).or_else(|| find("is_archived", &["y", "yes", "true"])) {
            Some(&place) => Err(RowRemark::OffSale(title(), format!("{}: {}", names[place], row.cells[place].trim()))),
            None => Ok(row),
        }
    }
}

/// Whether a row is a gift card or a subscription. A book with an ISBN is neither, whatever it is called.
fn is_no_goods(row: &Row, columns: &Columns) -> bool {
    if is_among(cell(row, columns, "is_gift_card"), &["true"]) || mentions(cell(row, columns, "kind"), &[], &NO_GOODS) {
        return true;
    }
    let title = super::names::folded(cell(row, columns, "title"));
    let is_named =
        mentions(cell(row, columns, "topic"), &[], &NO_GOODS) || NO_GOODS.iter().any(|name| title.ends_with(name));
    is_named && ["isbn", "sku"].iter().all(|name| values::isbn(cell(row, columns, name)).is_err())
}

/// The entries of a list in a cell. WooCommerce puts a backslash before a comma that belongs to an entry.
fn entries(cell: &str) -> impl Iterator<Item = String> {
    let entries: Vec<String> =
        cell.replace(r"\,", "\0").split(',').map(|entry| crate::markup::line_of(&entry.replace('\0', ","))).collect();
    entries.into_iter().filter(|entry| !entry.is_empty())
}

pub(super) fn tags(row: &Row, columns: &Columns) -> Vec<String> {
    match cell(row, columns, "tags") {
        "" => Vec::new(),
        tags => entries(tags).filter(|tag| tag.chars().count() <= MAX_TAG).collect(),
    }
}

/// Shows a variant as the condition or in the title, and gives a row without a number the system's id.
pub(super) fn identify(fields: &mut Fields, row: &Row, columns: &Columns) {
    let Some(system) = columns.system else { return };
    let options = cells(row, columns, "option").chain(std::iter::repeat(""));
    let variants: Vec<_> =
        options.zip(cells(row, columns, "variant")).filter(|(_, value)| !is_among(value, &NO_VARIANT)).collect();
    let has_variant_in_name = !columns.places("kind").is_empty();
    for (option, value) in &variants {
        let (condition, dealer_s_grade) = values::condition(value);
        let is_grade = condition != domain::Condition::Used || dealer_s_grade.is_none();
        let has = |text: &str, words: [&str; 2]| words.iter().any(|word| text.to_lowercase().contains(word));
        if has(option, ["condition", "zustand"]) || is_grade && has(value, ["used", "gebraucht"]) {
            fields.condition = Some(condition);
            fields.condition_note = values::condition_note(dealer_s_grade, None).0;
        } else if has_variant_in_name && is_among(option, &AUTHOR_OPTIONS) {
            let names = entries(value).collect::<Vec<_>>().join("; ");
            fields.authors = fields.authors.take().or(crate::optional::names(&names).0);
        } else if !has_variant_in_name && let Some(title) = &mut fields.title {
            *title = crate::markup::line(&format!("{title} – {value}")).chars().take(MAX_TITLE).collect();
        }
    }
    let handle = cells(row, columns, "product").chain(cells(row, columns, "slug")).find(|cell| !cell.is_empty());
    let handle = handle.map(|handle| crate::markup::line(handle).to_lowercase());
    fields.handle = handle.filter(|handle| handle.chars().count() <= ItemState::MAX_HANDLE);
    if fields.sku.is_some() || fields.isbn.is_some() && !fields.is_used() {
        return;
    }
    let id = match cell(row, columns, "product") {
        "" => cell(row, columns, "system_id").to_owned(),
        product => variants.iter().fold(product.to_owned(), |id, (_, value)| format!("{id}/{value}")),
    };
    fields.sku = (!id.is_empty()).then(|| shortened(crate::markup::line(&format!("{}-{id}", system.id))));
}

/// Whether an import has made this own number from the id of another system.
pub fn is_system_number(sku: &str) -> bool {
    sku.split_once('-').is_some_and(|(name, _)| super::systems::SYSTEMS.iter().any(|system| system.id == name))
}

/// Later imports find their books by this form, so it must not change.
pub(super) fn shortened(number: String) -> String {
    if number.chars().count() <= MAX_SKU {
        return number;
    }
    let hash = blake3::hash(number.as_bytes()).to_hex();
    number.chars().take(MAX_SKU - HASH_DIGITS).chain(hash.chars().take(HASH_DIGITS)).collect()
}

#[cfg(test)]
mod tests {
    use crate::{Books, ReadOptions};

    /// Number, title, topic and condition of each book, and then the reasons of the other rows.
    fn read(file: &str) -> Vec<String> {
        let mut books = Books::read(file.as_bytes(), &ReadOptions::default()).expect("a table");
        let describe = |book: stock::Fields| {
            [book.sku, book.title, book.topic, book.condition.map(|grade| grade.to_string())]
                .map(Option::unwrap_or_default)
                .join("|")
        };
        let mut lines: Vec<_> = books.by_ref().map(|book| describe(book.expect("a good row").fields)).collect();
        lines.extend(books.left_out().first.iter().map(|row| row.reason.to_string()));
        lines
    }

    #[test]
    fn shopify_variants_are_told_apart_and_drafts_left_out() {
        let file = "URL handle,Title,Type,Option1 name,Option1 value,Barcode,Price,Status\n\
            kim,Kim,Novels,Condition,New,9780306406157,9,active\nkim,,,,Used,9780306406157,4,\n\
            cup,Cup,Gifts,Colour,Red,036000291452,5,active\ncup,,,,Blue,,5,\n\
            pen,Pen,Gifts,Colour,Red,,1,draft\npen,,,,Blue,,1,\n";
        let draft = "\"Pen\" was not on sale in the other shop (Status: draft)";
        assert_eq!(
            read(file),
            [
                "|Kim|Novels|new",
                "shopify-kim/Used|Kim|Novels|used",
                "036000291452|Cup – Red|Gifts|",
                "shopify-cup/Blue|Cup – Blue|Gifts|",
                draft,
                draft
            ]
        );
    }

    #[test]
    fn woocommerce_variations_follow_their_parents() {
        let file = "ID,Type,Name,Published,Tax status,Regular price,Categories,Parent\n\
            1,variable,Map,1,,,\"Land\\, Sea, Sale\",\n2,variation,Map - A2,1,,9,,id:1\n\
            3,variable,Pen,-1,,,,\n4,variation,Pen - Red,1,,2,,id:3\n";
        let lines = read(file);
        assert_eq!(lines[0], "woocommerce-2|Map - A2|Land, Sea|");
        assert_eq!(lines[3], "\"Pen - Red\" was not on sale in the other shop (Published: -1)");
    }

    #[test]
    fn rows_without_a_number_get_the_id_of_their_system() {
        assert_eq!(read("Token,Item Name,Variation Name,Price\nT7,Kim,Regular,9\n"), ["square-T7|Kim||"]);
        assert_eq!(read("Book Id,Title,ISBN,My Rating,Bookshelves\n7,Kim,,5,spies\n"), ["goodreads-7|Kim|spies|"]);
        let [one, other] = ["a", "b"].map(|end| super::shortened("x".repeat(70) + end));
        assert!(one != other && one.len() == super::MAX_SKU);
    }
}
