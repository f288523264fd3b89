//! The files that other systems export, with the names of their columns.
//!
//! Sources: the help pages and sample files of these systems, 2023 to 2026.

use super::inventory;
use std::fmt;

/// How a system writes the names of several authors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Authors {
    /// `Ann Lee`.
    Plain,
    /// `Lee, Ann`.
    Inverted,
    /// `Lee, Ann`, but dealers also write `Ann Lee, Ben Ray`.
    OftenInverted,
    /// `Ann Lee & Ben Ray`.
    Ampersand,
}

/// What a file is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// The products of a shop. It may have sold them without counting its stock.
    Shop,
    /// Only the stock of such products.
    Inventory,
    /// Books of which there is one copy, unless a row says otherwise.
    SingleCopies,
    Other,
}

/// A system whose exports are recognised.
pub(crate) struct System {
    /// The name for `--map`.
    pub(super) id: &'static str,
    pub(super) name: &'static str,
    pub(super) kind: Kind,
    /// Columns that are typical of this system. Two of them tell it, because exports can be narrowed and names change.
    marks: &'static [&'static str],
    /// Our column, and that of the system. An asterisk stands for any text, such as the name of a branch. If there are several for one of ours,
    /// the first with a value counts. `products.rs` explains the names that are no columns of ours.
    columns: &'static [(&'static str, &'static str)],
    pub(super) authors: Authors,
    pub(super) escapes_line_ends: bool,
}

pub(super) const SYSTEMS: &[System] = &[
    System {
        id: wire::import::SHOPIFY_INVENTORY,
        name: "Shopify",
        kind: Kind::Inventory,
        marks: &["HS Code", "COO", "Location", "Committed*", "Available*", "On hand*"],
        columns: &[
            ("sku", "SKU"),
            ("title", "Title"),
            ("product", "Handle"),
            ("option", "Option* Name"),
            ("variant", "Option* Value"),
            ("location", "Location"),
            ("location", "Unavailable*"),
        ],
        authors: Authors::Plain,
        escapes_line_ends: false,
    },
    System {
        id: "shopify",
        name: "Shopify",
        kind: Kind::Shop,
        marks: &[
            "Variant Price",
            "Handle",
            "URL handle",
            "Variant SKU",
            "Variant Barcode",
            "Variant Inventory Qty",
            "Body (HTML)",
            "Inventory quantity",
            "Option1 Value",
            "Published on online store",
        ],
        columns: &[
            ("isbn", "Variant Barcode"),
            ("sku", "Variant SKU"),
            ("title", "Title"),
            ("price", "Variant Price"),
            ("regular_price", "Variant Compare At Price"),
            ("regular_price", "Compare-at price"),
            ("units", "Variant Inventory Qty"),
            ("topic", "Type"),
            ("publisher", "Vendor"),
            ("description", "Body (HTML)"),
            ("cover", "Image Src"),
            ("isbn", "Variant Barcodes"),
            ("isbn", "Barcode"),
            ("isbn", "Barcodes"),
            ("sku", "SKU"),
            ("price", "Price"),
            ("units", "Inventory quantity"),
            ("description", "Description"),
            ("cover", "Product image URL"),
            ("product", "Handle"),
            ("product", "URL handle"),
            ("option", "Option1 Name"),
            ("option", "Option2 Name"),
            ("option", "Option3 Name"),
            ("variant", "Option1 Value"),
            ("variant", "Option2 Value"),
            ("variant", "Option3 Value"),
            ("status", "Status"),
            ("status", "Published"),
            ("status", "Published on online store"),
            ("tags", "Tags"),
            ("is_gift_card", "Gift Card"),
            ("is_physical", "Variant Requires Shipping"),
            ("is_physical", "Requires shipping"),
            ("tracker", "Variant Inventory Tracker"),
            ("tracker", "Inventory tracker"),
        ],
        authors: Authors::Plain,
        escapes_line_ends: false,
    },
    System {
        id: "woocommerce",
        name: "WooCommerce",
        kind: Kind::Shop,
        marks: &[
            "Regular price",
            "Tax status",
            "GTIN, UPC, EAN, or ISBN",
            "Visibility in catalog",
            "Is featured?",
            "Backorders allowed?",
            "Date sale price starts",
            "Regulärer Preis",
            "Steuerstatus",
            "Sichtbarkeit im Katalog",
        ],
        columns: &[
            ("isbn", "GTIN, UPC, EAN, or ISBN"),
            ("sku", "SKU"),
            ("title", "Name"),
            ("price", "Regular price"),
            ("units", "Stock"),
            ("topic", "Categories"),
            ("publisher", "Brands"),
            ("description", "Description"),
            ("description", "Short description"),
            ("cover", "Images"),
            ("system_id", "ID"),
            ("kind", "Type"),
            ("parent", "Parent"),
            ("option", "Attribute * name"),
            ("variant", "Attribute * value(s)"),
            ("is_option_shown", "Attribute * visible"),
            ("in_stock", "In stock?"),
            ("weight", "Weight (*)"),
            ("status", "Published"),
            ("status", "Visibility in catalog"),
            ("sale_price", "Sale price"),
            ("sale_from", "Date sale price starts"),
            ("sale_until", "Date sale price ends"),
            ("tags", "Tags"),
            ("slug", "Slug"),
            ("isbn", "GTIN, UPC, EAN oder ISBN"),
            ("sku", "Artikelnummer"),
            ("price", "Regulärer Preis"),
            ("units", "Bestand"),
            ("units", "Lager"),
            ("topic", "Kategorien"),
            ("description", "Beschreibung"),
            ("description", "Kurzbeschreibung"),
            ("cover", "Bilder"),
            ("kind", "Typ"),
            ("parent", "Übergeordnetes Produkt"),
            ("status", "Veröffentlicht"),
            ("status", "Sichtbarkeit im Katalog"),
            ("sale_price", "Angebotspreis"),
            ("sale_from", "Datum, an dem Angebotspreis beginnt"),
            ("sale_until", "Datum, an dem Angebotspreis endet"),
            ("tags", "Schlagwörter"),
            ("option", "Attribut * Name"),
            ("variant", "Attribut * Wert(e)"),
            ("is_option_shown", "Attribut * Sichtbar"),
            ("in_stock", "Vorrätig?"),
            ("weight", "Gewicht (*)"),
        ],
        authors: Authors::Plain,
        escapes_line_ends: true,
    },
    System {
        id: "square",
        name: "Square",
        kind: Kind::Shop,
        marks: &[
            "Item Name",
            "Variation Name",
            "Token",
            "Current Quantity *",
            "Reporting Category",
            "Square Online Item Visibility",
        ],
        columns: &[
            ("isbn", "GTIN"),
            ("sku", "SKU"),
            ("title", "Item Name"),
            ("price", "Price"),
            ("units", "Current Quantity *"),
            ("topic", "Categories"),
            ("topic", "Category"),
            ("topic", "Reporting Category"),
            ("description", "Description"),
            ("system_id", "Token"),
            ("variant", "Variation Name"),
            ("is_archived", "Archived"),
            ("status", "Sellable"),
        ],
        authors: Authors::Plain,
        escapes_line_ends: false,
    },
    System {
        id: "goodreads",
        name: "Goodreads",
        kind: Kind::Other,
        marks: &["Exclusive Shelf", "Average Rating", "Bookshelves", "My Rating", "Owned Copies", "Author l-f"],
        columns: &[
            ("isbn", "ISBN13"),
            ("isbn", "ISBN"),
            ("title", "Title"),
            ("authors", "Author"),
            ("more_authors", "Additional Authors"),
            ("publisher", "Publisher"),
            ("published", "Year Published"),
            ("year", "Original Publication Year"),
            ("format", "Binding"),
            ("topic", "Bookshelves"),
            ("units", "Owned Copies"),
            ("system_id", "Book Id"),
        ],
        authors: Authors::Plain,
        escapes_line_ends: false,
    },
    System {
        id: "librarything",
        name: "LibraryThing",
        kind: Kind::Other,
        marks: &["Primary Author", "Sort Character", "Primary Author Role", "Work id", "Dewey Wording"],
        columns: &[
            ("isbn", "ISBN"),
            ("title", "Title"),
            ("authors", "Primary Author"),
            ("more_authors", "Secondary Author"),
            ("published", "Date"),
            ("language", "Languages"),
            ("format", "Media"),
            ("topic", "Tags"),
            ("description", "Summary"),
            ("units", "Copies"),
            ("price", "List Price"),
            ("system_id", "Book Id"),
        ],
        authors: Authors::Inverted,
        escapes_line_ends: false,
    },
    System {
        id: "calibre",
        name: "calibre",
        kind: Kind::Other,
        marks: &["author_sort", "title_sort"],
        columns: &[
            ("isbn", "isbn"),
            ("title", "title"),
            ("authors", "authors"),
            ("publisher", "publisher"),
            ("published", "pubdate"),
            ("language", "languages"),
            ("topic", "tags"),
            ("series", "series"),
            ("volume", "series_index"),
            ("description", "comments"),
        ],
        authors: Authors::Ampersand,
        escapes_line_ends: false,
    },
    System {
        id: "abebooks",
        name: "AbeBooks",
        kind: Kind::SingleCopies,
        marks: &["listingid", "bookcondition"],
        columns: &[
            ("sku", "listingid"),
            ("condition", "bookcondition"),
            ("isbn", "isbn"),
            ("title", "title"),
            ("authors", "author"),
            ("price", "price"),
            ("units", "quantity"),
            ("format", "bindingtext"),
            ("publisher", "publishername"),
            ("published", "yearpublished"),
            ("language", "language"),
            ("topic", "abecategory"),
            ("topic", "sellercatalog1"),
            ("description", "description"),
        ],
        authors: Authors::OftenInverted,
        escapes_line_ends: false,
    },
    System {
        id: "biblio",
        name: "Biblio",
        kind: Kind::Other,
        marks: &["place_pub", "jacket_cond"],
        columns: &[
            ("sku", "sku"),
            ("condition", "condition"),
            ("isbn", "isbn"),
            ("title", "title"),
            ("authors", "author"),
            ("price", "price"),
            ("units", "quantity"),
            ("format", "binding"),
            ("publisher", "publisher"),
            ("published", "date_pub"),
            ("topic", "catalog1"),
            ("description", "description"),
        ],
        authors: Authors::OftenInverted,
        escapes_line_ends: false,
    },
];

fn matches(theirs: &str, name: &str) -> bool {
    let name = name.trim();
    match theirs.split_once('*') {
        Some((start, end)) => {
            let Some((head, rest)) = name.split_at_checked(start.len()) else { return false };
            let tail = rest.get(rest.len().saturating_sub(end.len())..).unwrap_or_default();
            head.eq_ignore_ascii_case(start) && tail.eq_ignore_ascii_case(end)
        }
        None => name.eq_ignore_ascii_case(theirs),
    }
}

impl System {
    /// Whether its files can have a column for this.
    pub(super) fn has(&self, ours: &str) -> bool {
        self.columns.iter().any(|(name, _)| *name == ours)
    }

    /// Returns our column for one of this system.
    pub(super) fn field(&self, name: &str) -> Option<&'static str> {
        self.columns.iter().find(|(_, theirs)| matches(theirs, name)).map(|(ours, _)| *ours)
    }

    /// Whether a file with this header comes from this system.
    pub(super) fn wrote(&self, header: &[String]) -> bool {
        self.marks.iter().filter(|mark| header.iter().any(|name| matches(mark, name))).count() >= 2
            && (self.kind != Kind::Inventory || inventory::is_inventory(header))
    }

    /// The columns of a file, with their places. Preferred ones come first.
    pub(super) fn columns(&self, header: &[String]) -> impl Iterator<Item = (&'static str, usize)> {
        let named = self.columns.iter().flat_map(move |(ours, theirs)| {
            (0..header.len()).filter(|place| matches(theirs, &header[*place])).map(|place| (*ours, place))
        });
        let quantities = if self.kind == Kind::Inventory { inventory::quantity_places(header) } else { Vec::new() };
        named.chain(quantities.into_iter().map(|place| ("units", place)))
    }
}

impl PartialEq for System {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Eq for System {}

impl fmt::Debug for System {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(self.id)
    }
}
