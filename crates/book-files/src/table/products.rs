//! What the exports of other systems say about a row besides its fields. `systems.rs` maps their columns to these names:
//!
//! - `product`: the key that the rows of one product share. Only the first has the product's details.
//! - `kind`, `parent`: a product with variants has a row of its own, which theirs name.
//! - `option`, `variant`, `is_option_shown`: the name and the value of an attribute; see `attributes.rs`.
//! - `system_id`: the system's id of the row.
//! - `status`, `is_archived`: whether customers could buy it.
//! - `sale_price`, `regular_price`, `sale_from`, `sale_until`: a sale; see `promotions.rs`.
//! - `slug`: the last part of its web address. Shopify's `product` is that too.
//! - `is_physical`, `weight`: whether it is posted.
//! - `tracker`, `in_stock`: whether the system has counted its copies, and whether it had any.
//! - `tags`, `is_gift_card`, `more_authors`, `location`.

use super::attributes::{Attributes, NO_VARIANT};
use super::columns::Columns;
use super::names::mentions;
use super::systems::Kind;
use crate::source::Row;
use crate::values::{self, format};
use crate::{FiledBook, MissingQuantity, markup};
use domain::ItemState;
use domain::fold::slug;
use domain::message::RowRemark;
use std::collections::HashMap;
use stock::command::MAX_SKU;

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
/// Maximum characters of a tag: as many as the title of a page can have.
const MAX_TAG: usize = 100;
/// WooCommerce writes numbers for the products that are not published.
const OFF_SALE: [&str; 11] =
    ["draft", "pending", "archived", "unlisted", "hidden", "private", "false", "n", "0", "-1", "2"];
const HASH_DIGITS: usize = 12;

/// The rows so far from which variants may inherit.
#[derive(Default)]
pub(super) struct Products {
    last: Option<Row>,
    parents: HashMap<String, (Row, Attributes)>,
}

pub(super) fn cells<'a>(row: &'a Row, columns: &'a Columns, name: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    columns.places(name).iter().map(|place| values::bare(&row.cells[*place]))
}

pub(super) fn cell<'a>(row: &'a Row, columns: &'a Columns, name: &str) -> &'a str {
    cells(row, columns, name).find(|cell| !cell.is_empty()).unwrap_or_default()
}

pub(super) fn is_among(cell: &str, words: &[&str]) -> bool {
    words.iter().any(|word| word.eq_ignore_ascii_case(cell.trim()))
}

impl Products {
    /// Completes a row from its product. The error is why it brings no book.
    pub(super) fn complete(
        &mut self,
        mut row: Row,
        columns: &Columns,
        names: &[String],
    ) -> Result<(Row, Attributes), RowRemark> {
        if columns.system.is_none() {
            return Ok((row, Attributes::default()));
        }
        self.inherit_cells(&mut row, columns);
        let mut attributes = Attributes::from_row(&row, columns);
        if let Some((product, of_product)) = self.parents.get(cell(&row, columns, "parent")) {
            attributes.inherit(of_product, cell(product, columns, "title"));
            attributes.inherit_barcode(values::barcode(cell(product, columns, "isbn")));
        }
        let title = || format!("{:.100}", cell(&row, columns, "title"));
        if has_kind(&row, columns, &["variable", "grouped"]) {
            let keys = [format!("id:{}", cell(&row, columns, "system_id")), cell(&row, columns, "sku").into()];
            let keys = keys.into_iter().filter(|key| !key.is_empty());
            self.parents.extend(keys.map(|key| (key, (row.clone(), attributes.clone()))));
            return Err(RowRemark::ProductGroup(title()));
        }
        let find = |name, words| columns.places(name).iter().find(|place| is_among(&row.cells[**place], words));
        match find("status", &OFF_SALE).or_else(|| find("is_archived", &["y", "yes", "true"])) {
            _ if is_no_goods(&row, columns) => Err(RowRemark::NoGoods(title())),
            Some(&place) => Err(RowRemark::OffSale(title(), format!("{}: {}", names[place], row.cells[place].trim()))),
            None if has_kind(&row, columns, &["external"]) => Err(RowRemark::External(title())),
            None if !is_physical(&row, columns, &attributes) => Err(RowRemark::NotPhysical(title())),
            None => Ok((row, attributes)),
        }
    }

    fn inherit_cells(&mut self, row: &mut Row, columns: &Columns) {
        let product = self.last.as_ref().filter(|last| cell(last, columns, "product") == cell(row, columns, "product"));
        if let Some(product) = product.or_else(|| Some(&self.parents.get(cell(row, columns, "parent"))?.0)) {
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
        if let Some((parent, _)) = self.parents.get_mut(cell(row, columns, "parent")) {
            for &place in columns.places("tags") {
                row.cells[place] = std::mem::take(&mut parent.cells[place]);
            }
        }
        self.last = (!cell(row, columns, "product").is_empty()).then(|| row.clone());
    }
}

fn has_kind(row: &Row, columns: &Columns, kinds: &[&str]) -> bool {
    cell(row, columns, "kind").split(',').any(|kind| is_among(kind, kinds))
}

/// Whether there is something to post. In WooCommerce, a printed book may come with a download.
fn is_physical(row: &Row, columns: &Columns, attributes: &Attributes) -> bool {
    let named_format = attributes.get("format");
    let has_weight = cell(row, columns, "weight").contains(|digit| matches!(digit, '1'..='9'));
    let is_only_download = has_kind(row, columns, &["downloadable"]) && !has_weight && named_format.is_empty();
    let is_virtual = has_kind(row, columns, &["virtual"]) || is_among(cell(row, columns, "is_physical"), &["false"]);
    !(is_only_download || is_virtual || format::is_download(named_format))
}

/// What it means if the row has no quantity.
pub(super) fn missing_quantity(row: &Row, columns: &Columns) -> MissingQuantity {
    match columns.kind() {
        Some(Kind::Shop) if is_among(cell(row, columns, "in_stock"), &["0", "backorder"]) => MissingQuantity::SoldOut,
        Some(Kind::Shop) => MissingQuantity::NotExported,
        Some(Kind::SingleCopies) => MissingQuantity::OneCopy,
        Some(Kind::Inventory | Kind::Other) | None => MissingQuantity::Unknown,
    }
}

/// Whether Shopify has sold the variant without counting. Its quantity of zero then means nothing.
pub(super) fn is_untracked(row: &Row, columns: &Columns) -> bool {
    columns.has("tracker") && cell(row, columns, "tracker").is_empty()
}

/// Whether a row is a gift card or a subscription. A book with an ISBN is neither, whatever it is called.
fn is_no_goods(row: &Row, columns: &Columns) -> bool {
    if is_among(cell(row, columns, "is_gift_card"), &["true"]) || mentions(cell(row, columns, "kind"), &[], &NO_GOODS) {
        return true;
    }
    let title = super::names::folded(cell(row, columns, "title"));
    let is_named =
        mentions(cell(row, columns, "topic"), &[], &NO_GOODS) || NO_GOODS.iter().any(|name| title.ends_with(name));
    is_named && ["isbn", "sku"].iter().all(|name| values::isbn(values::barcode(cell(row, columns, name))).is_err())
}

/// The entries of a list in a cell. WooCommerce puts a backslash before a comma that belongs to an entry.
pub(super) fn entries(cell: &str) -> impl Iterator<Item = String> {
    let entries: Vec<String> =
        cell.replace(r"\,", "\0").split(',').map(|entry| markup::line_of(&entry.replace('\0', ","))).collect();
    entries.into_iter().filter(|entry| !entry.is_empty())
}

pub(super) fn tags(row: &Row, columns: &Columns) -> Vec<String> {
    match cell(row, columns, "tags") {
        "" => Vec::new(),
        tags => entries(tags).filter(|tag| tag.chars().count() <= MAX_TAG).collect(),
    }
}

/// Gives a book its address in the old shop, and the system's id if it has no number.
pub(super) fn identify(book: &mut FiledBook, row: &Row, columns: &Columns, attributes: &Attributes) {
    let (Some(system), fields) = (columns.system, &mut book.fields) else { return };
    let handle = cells(row, columns, "product").chain(cells(row, columns, "slug")).find(|cell| !cell.is_empty());
    // WooCommerce exports no address, but makes it from the name of the product. Usually that is the title too.
    let from_name = || {
        let name = attributes.product_title.clone();
        let own_name =
            || Some(markup::line_of(cell(row, columns, "title"))).filter(|name| Some(name) != fields.title.as_ref());
        name.or_else(own_name).filter(|_| system.has("slug")).map(|name| slug(&name))
    };
    let handle = handle.map(|handle| markup::line(handle).to_lowercase()).or_else(from_name);
    fields.handle = handle.filter(|handle| (1..=ItemState::MAX_HANDLE).contains(&handle.chars().count()));
    if fields.sku.is_none() && (fields.isbn.is_none() || fields.is_used()) && system.kind != Kind::Inventory {
        let id = system_id(row, columns);
        fields.sku = (!id.is_empty()).then(|| shortened(markup::line(&format!("{}-{id}", system.id))));
    }
    if let (None, Some(isbn)) = (fields.isbn, attributes.isbn()) {
        fields.isbn = Some(isbn);
        // An import from before the product got this attribute has stored the book by the system's id.
        let is_enough = !fields.is_used() && !attributes.has_shared_isbn();
        book.former_sku = fields.sku.take_if(|sku| is_enough && is_system_number(sku)).or(book.former_sku.take());
    }
}

/// What tells a row from the other products and variants of its system.
pub(super) fn system_id(row: &Row, columns: &Columns) -> String {
    let values = cells(row, columns, "variant").filter(|value| !is_among(value, &NO_VARIANT));
    match cell(row, columns, "product") {
        "" => cell(row, columns, "system_id").to_owned(),
        product => values.fold(product.to_owned(), |id, value| format!("{id}/{value}")),
    }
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
        let draft = "\"Pen\" wasn’t on sale in your old shop (Status: draft)";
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
    fn a_variant_can_name_its_format_and_its_condition_at_once() {
        let file = "Handle,Title,Option1 Name,Option1 Value,Variant Barcode,Variant Price\n\
            kim,Kim,Format,Paperback,9780306406157,9\nkim,,,Used Paperback,9780306406157,4\n";
        assert_eq!(read(file), ["|Kim||", "shopify-kim/Used Paperback|Kim – Used Paperback||used"]);
    }

    #[test]
    fn woocommerce_variations_follow_their_parents() {
        let file = "ID,Type,Name,Published,Tax status,Regular price,Categories,Parent\n\
            1,variable,Map,1,,,\"Land\\, Sea, Sale\",\n2,variation,Map - A2,1,,9,,id:1\n\
            3,variable,Pen,-1,,,,\n4,variation,Pen - Red,1,,2,,id:3\n";
        let lines = read(file);
        assert_eq!(lines[0], "woocommerce-2|Map - A2|Land, Sea|");
        assert_eq!(lines[3], "\"Pen - Red\" wasn’t on sale in your old shop (Published: -1)");
    }

    #[test]
    fn variations_get_the_attributes_of_their_product_and_a_name() {
        let file = "ID,Type,Name,Tax status,Regular price,Parent,Attribute 1 name,Attribute 1 value(s),Attribute 1 visible,\
            Attribute 2 name,Attribute 2 value(s),Attribute 3 name,Attribute 3 value(s),Attribute 4 name,Attribute 4 value(s)\n\
            1,variable,Moth,,,,Author,\"Ann Lee, Ben Ray\",1,Pages,320,Signed,\"Yes, No\",Format,\"Hardback, Paperback\"\n\
            2,variation,Moth,,30,id:1,Format,Hardback,,Signed,Yes,,,,\n\
            3,variation,\"Moth - Paperback, No\",,14,id:1,Format,Paperback,,Signed,No,,,,\n\
            4,simple,Lamp,,6,,Cost,2.10,0,ISBN,9780306406157,Verlag,Heron,Condition,Used\n";
        let describe = |book: stock::Fields| {
            let details = [book.format.map(|format| format.to_string()), book.isbn.map(String::from)];
            let texts = [book.title, book.authors, book.publisher, book.description, book.handle];
            texts.into_iter().chain(details).flatten().collect::<Vec<_>>().join("|")
        };
        let books = Books::read(file.as_bytes(), &ReadOptions::default()).expect("a table");
        assert_eq!(
            books.map(|book| describe(book.expect("a good row").fields)).collect::<Vec<_>>(),
            [
                "Moth – Signed|Ann Lee; Ben Ray|Pages: 320|moth|hardback",
                "Moth|Ann Lee; Ben Ray|Pages: 320|moth|paperback",
                "Lamp|Heron|9780306406157"
            ]
        );
        assert_eq!(read(file)[2], "woocommerce-4|Lamp||used");
    }

    #[test]
    fn what_can_t_be_posted_or_was_not_published_is_left_out() {
        let file = "ID,Type,Name,Published,Tax status,Regular price,Weight (kg),Categories\n\
            1,\"simple, downloadable\",With a recording,1,,9,0.4,\"Books, Books > Music, Sale\"\n\
            2,\"simple, downloadable, virtual\",File,1,,9,,\n3,external,Link,1,,9,,\n4,simple,Soon,2,,9,,\n";
        assert_eq!(
            read(file),
            [
                "woocommerce-1|With a recording|Books / Music|",
                "\"File\" is a download or a service, which the shop can’t deliver",
                "\"Link\" is only a link to another shop",
                "\"Soon\" wasn’t on sale in your old shop (Published: 2)"
            ]
        );
    }

    #[test]
    fn rows_without_a_number_get_the_id_of_their_system() {
        assert_eq!(read("Token,Item Name,Variation Name,Price\nT7,Kim,Regular,9\n"), ["square-T7|Kim||"]);
        assert_eq!(read("Book Id,Title,ISBN,My Rating,Bookshelves\n7,Kim,,5,spies\n"), ["goodreads-7|Kim|spies|"]);
        let [one, other] = ["a", "b"].map(|end| super::shortened("x".repeat(70) + end));
        assert!(one != other && one.len() == super::MAX_SKU);
    }
}
