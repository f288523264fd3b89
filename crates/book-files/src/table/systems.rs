//! The files that other systems export, with the names of their columns.
//!
//! Sources: the help pages and sample files of these systems, 2023 to 2026.

use std::fmt;

/// How a system writes the names of several authors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Authors {
    /// `Ann Lee`.
    Plain,
    /// `Lee, Ann`.
    Inverted,
    /// `Ann Lee & Ben Ray`.
    Ampersand,
}

/// A system whose exports are recognised.
pub(crate) struct System {
    /// The name for `--map`.
    pub(super) id: &'static str,
    pub(super) name: &'static str,
    /// Columns that are typical of this system. Two of them tell it, because exports can be narrowed and names change.
    marks: &'static [&'static str],
    /// Our column, and that of the system. An asterisk stands for the name of a branch. If there are several for one of ours,
    /// the first with a value counts. `products.rs` explains the names that are no columns of ours.
    columns: &'static [(&'static str, &'static str)],
    pub(super) authors: Authors,
    pub(super) escapes_line_ends: bool,
}

pub(super) const SYSTEMS: &[System] = &[
    System {
        id: "shopify",
        name: "Shopify",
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
        ],
        authors: Authors::Plain,
        escapes_line_ends: false,
    },
    System {
        id: "woocommerce",
        name: "WooCommerce",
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
            ("option", "Attribute 1 name"),
            ("variant", "Attribute 1 value(s)"),
            ("option", "Attribute 2 name"),
            ("variant", "Attribute 2 value(s)"),
            ("option", "Attribute 3 name"),
            ("variant", "Attribute 3 value(s)"),
            ("status", "Published"),
            ("status", "Visibility in catalog"),
            ("sale_price", "Sale price"),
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
            ("tags", "Schlagwörter"),
            ("option", "Attribut 1 Name"),
            ("variant", "Attribut 1 Wert(e)"),
        ],
        authors: Authors::Plain,
        escapes_line_ends: true,
    },
    System {
        id: "square",
        name: "Square",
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
        marks: &["Exclusive Shelf", "Average Rating", "Bookshelves", "My Rating", "Owned Copies", "Author l-f"],
        columns: &[
            ("isbn", "ISBN13"),
            ("isbn", "ISBN"),
            ("title", "Title"),
            ("authors", "Author"),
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
        marks: &["Primary Author", "Sort Character", "Primary Author Role", "Work id", "Dewey Wording"],
        columns: &[
            ("isbn", "ISBN"),
            ("title", "Title"),
            ("authors", "Primary Author"),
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
        authors: Authors::Inverted,
        escapes_line_ends: false,
    },
    System {
        id: "biblio",
        name: "Biblio",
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
        authors: Authors::Inverted,
        escapes_line_ends: false,
    },
];

fn matches(theirs: &str, name: &str) -> bool {
    let name = name.trim();
    match theirs.strip_suffix('*') {
        Some(begins) => name.get(..begins.len()).is_some_and(|head| head.eq_ignore_ascii_case(begins)),
        None => name.eq_ignore_ascii_case(theirs),
    }
}

impl System {
    /// The copies of a row whose cell for them is empty.
    pub(super) fn default_units(&self) -> Option<u64> {
        (self.id == "abebooks").then_some(1)
    }

    /// Returns our column for one of this system.
    pub(super) fn field(&self, name: &str) -> Option<&'static str> {
        self.columns.iter().find(|(_, theirs)| matches(theirs, name)).map(|(ours, _)| *ours)
    }

    /// Whether a file with this header comes from this system.
    pub(super) fn wrote(&self, header: &[String]) -> bool {
        self.marks.iter().filter(|mark| header.iter().any(|name| matches(mark, name))).count() >= 2
    }

    /// The columns of a file, with their places. Preferred ones come first.
    pub(super) fn columns(&self, header: &[String]) -> impl Iterator<Item = (&'static str, usize)> {
        self.columns.iter().flat_map(move |(ours, theirs)| {
            (0..header.len()).filter(|place| matches(theirs, &header[*place])).map(|place| (*ours, place))
        })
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
