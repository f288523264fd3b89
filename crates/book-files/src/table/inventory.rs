//! Shopify's inventory file, which has the quantities that its export of products lacks.
//!
//! The file has either a row for each variant and location, or a row for each variant and a column for each location. It has no
//! barcodes, so a variant without a SKU is found by the handle of its product.

use crate::{FiledBook, Variant};

/// What a cell says if a location never has the variant.
pub(super) const NOT_STOCKED: &str = "not stocked";
/// The last column before those of the locations: the country of origin.
const BEFORE_LOCATIONS: &str = "COO";

/// Whether a header with some of this file's columns is really of this file.
pub(super) fn is_inventory(header: &[String]) -> bool {
    let has = |part: &str| header.iter().any(|name| name.to_lowercase().contains(part));
    has("handle") && !has("price")
}

/// The places of the columns whose sum can be sold. "On hand" includes the copies of open orders in the old shop.
pub(super) fn quantity_places(header: &[String]) -> Vec<usize> {
    let find = |start: &str| header.iter().position(|name| name.to_lowercase().starts_with(start));
    if let Some(place) = find("available").or_else(|| find("on hand")) {
        return vec![place];
    }
    let last = header.iter().position(|name| name.eq_ignore_ascii_case(BEFORE_LOCATIONS));
    let places = last.map_or(header.len(), |last| last + 1)..header.len();
    places.filter(|place| !header[*place].is_empty()).collect()
}

/// Returns a row that changes nothing but the stock. Its fields only serve to find the book.
pub(super) fn into_count(book: FiledBook, key: String, has_options: bool) -> FiledBook {
    let variant = Variant { key, fields: book.fields, has_options };
    FiledBook { units: book.units, variant: Some(Box::new(variant)), ..FiledBook::default() }
}
