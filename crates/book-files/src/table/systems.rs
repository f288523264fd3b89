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
    /// Columns that only this system has.
    marks: &'static [&'static str],
    /// Our column, and that of the system. An asterisk stands for the name of a branch. If there are several for one of ours,
    /// the first with a value counts.
    columns: &'static [(&'static str, &'static str)],
    pub(super) authors: Authors,
    /// The column with the name of a product, whose further rows have only what differs.
    pub(super) group: Option<&'static str>,
}

pub(super) const SYSTEMS: &[System] = &[
    System {
        id: "shopify",
        name: "Shopify",
        marks: &["Variant Price", "Handle"],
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
        ],
        authors: Authors::Plain,
        group: Some("Handle"),
    },
    System {
        id: "woocommerce",
        name: "WooCommerce",
        marks: &["Regular price", "Tax status"],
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
        ],
        authors: Authors::Plain,
        group: None,
    },
    System {
        id: "square",
        name: "Square",
        marks: &["Item Name", "Variation Name"],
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
        ],
        authors: Authors::Plain,
        group: None,
    },
    System {
        id: "goodreads",
        name: "Goodreads",
        marks: &["Exclusive Shelf", "Average Rating"],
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
        ],
        authors: Authors::Plain,
        group: None,
    },
    System {
        id: "librarything",
        name: "LibraryThing",
        marks: &["Primary Author", "Sort Character"],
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
        ],
        authors: Authors::Inverted,
        group: None,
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
            ("description", "comments"),
        ],
        authors: Authors::Ampersand,
        group: None,
    },
    System {
        id: "abebooks",
        name: "AbeBooks",
        marks: &["listingid", "bookcondition"],
        columns: &[
            ("sku", "listingid"),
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
        group: None,
    },
    System {
        id: "biblio",
        name: "Biblio",
        marks: &["place_pub", "jacket_cond"],
        columns: &[
            ("sku", "sku"),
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
        group: None,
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
    /// Returns our column for one of this system.
    pub(super) fn field(&self, name: &str) -> Option<&'static str> {
        self.columns.iter().find(|(_, theirs)| matches(theirs, name)).map(|(ours, _)| *ours)
    }

    /// Whether a file with this header comes from this system.
    pub(super) fn wrote(&self, header: &[String]) -> bool {
        self.marks.iter().all(|mark| header.iter().any(|name| matches(mark, name)))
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
