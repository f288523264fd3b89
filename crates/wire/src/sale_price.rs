//! Staff put books on sale, or end a sale.

use domain::sale_price::SalePrice;
use domain::{ItemId, OperatorName};
use serde::{Deserialize, Serialize};

/// Asks for the lowest price of each book in the 30 days before a sale.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PriorPriceRequest {
    pub books: Vec<ItemId>,
    /// The first moment of the sale in Unix milliseconds; `None` if it begins at once.
    pub start_ms: Option<u64>,
}

/// The new sale of a book.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaleChange {
    pub item: ItemId,
    /// `None` ends the book's sale.
    pub sale: Option<SalePrice>,
    /// The new value of "Price is not fixed", if that changes too.
    pub unfixed_price: Option<bool>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaleRequest {
    /// At most [`MAX_BOOKS`](crate::item::MAX_BOOKS).
    pub changes: Vec<SaleChange>,
    pub by: OperatorName,
}
