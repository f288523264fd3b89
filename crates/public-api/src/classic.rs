//! The response bodies of the published bookstore API, byte for byte.
//!
//! Existing clients and load scripts read them, so the order of the fields and the empty `{}` as a message are part of the
//! contract. The HTTP status always equals `validation_code`.

pub mod carts;

use domain::order::Receipt;
use domain::tax::TaxClass;
use domain::{ItemId, ItemState, Money, OrderId, OrderNumber};
use serde::{Deserialize, Serialize};

/// A book in the classic API.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Item {
    /// The book's id.
    pub id: ItemId,
    /// Title.
    pub title: String,
    /// Topic.
    pub topic: String,
    /// Price in the shop's currency, a JSON number: `10`, `12.5`. During a sale, it is the sale price.
    pub cost: Money,
    /// The last known number of copies in stock; never negative.
    pub count: u64,
    /// The tax class, such as `standard`. Omitted if it is `books`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>, nullable = false))]
    pub tax_class: Option<TaxClass>,
}

impl Item {
    /// The book with its price at this time, in Unix milliseconds.
    pub fn new(state: &ItemState, now_ms: u64) -> Self {
        Self {
            id: state.id,
            title: state.title.value.clone(),
            topic: state.topic.value.clone(),
            cost: state.price_at(now_ms),
            count: state.count(),
            tax_class: Some(state.tax_class.value.clone()).filter(|class| !class.is_books()),
        }
    }
}

/// The empty object `{}`, which the classic API uses for fields without content.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Nothing {}

/// The response to a successful read: `{"item": [...], "message": {}, "status": "Success", "validation_code": 200}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Items {
    /// The matching books, sorted by id.
    pub item: Vec<Item>,
    /// Always empty.
    pub message: Nothing,
    /// `Success`.
    #[cfg_attr(feature = "openapi", schema(pattern = "^Success$"))]
    pub status: String,
    /// 200.
    #[cfg_attr(feature = "openapi", schema(minimum = 200, maximum = 200))]
    pub validation_code: u16,
}

impl Items {
    /// The start of the JSON text. The books follow, separated by commas.
    pub const BEGIN: &str = r#"{"item":["#;
    /// The end of the JSON text, after the books.
    pub const END: &str = r#"],"message":{},"status":"Success","validation_code":200}"#;

    /// Creates a response with these books.
    pub fn found(item: Vec<Item>) -> Self {
        Self { item, message: Nothing {}, status: "Success".into(), validation_code: 200 }
    }
}

/// The response of a catalog to a successful write: `{"item": {}, "message": {}, "status": "Success", "validation_code": 201}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Written {
    /// Always empty.
    pub item: Nothing,
    /// Always empty.
    pub message: Nothing,
    /// `Success`.
    pub status: String,
    /// 201.
    pub validation_code: u16,
}

impl Written {
    /// Creates the response, which is always the same.
    pub fn done() -> Self {
        Self { item: Nothing {}, message: Nothing {}, status: "Success".into(), validation_code: 201 }
    }
}

/// The response to a successful purchase. The order of the fields is part of the published API.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Bought {
    /// `Item with id 1 bought successfully.`
    pub message: String,
    /// The order.
    pub order: BoughtOrder,
    /// `Success`.
    #[cfg_attr(feature = "openapi", schema(pattern = "^Success$"))]
    pub status: String,
    /// 200.
    #[cfg_attr(feature = "openapi", schema(minimum = 200, maximum = 200))]
    pub validation_code: u16,
}

/// The order in the response to a purchase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct BoughtOrder {
    /// The order's short number.
    pub id: OrderNumber,
    /// The order's id.
    pub uuid: OrderId,
    /// Number of order replicas that have the order on disk.
    #[cfg_attr(feature = "openapi", schema(minimum = 1))]
    pub copies: usize,
}

impl Bought {
    /// Creates the response to a purchase of `item`.
    pub fn new(item: ItemId, receipt: &Receipt) -> Self {
        Self {
            message: format!("Item with id {item} bought successfully."),
            order: BoughtOrder { id: receipt.order.number, uuid: receipt.order.id, copies: receipt.copies },
            status: "Success".into(),
            validation_code: 200,
        }
    }
}

/// An error response: `{"message": "<text>", "status": "Failed", "validation_code": 404}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Failure {
    /// A human-readable message.
    #[cfg_attr(feature = "openapi", schema(min_length = 1))]
    pub message: String,
    /// `Failed`.
    #[cfg_attr(feature = "openapi", schema(pattern = "^Failed$"))]
    pub status: String,
    /// The HTTP status.
    #[cfg_attr(feature = "openapi", schema(minimum = 400, maximum = 599))]
    pub validation_code: u16,
}

impl Failure {
    pub fn new(validation_code: u16, message: impl Into<String>) -> Self {
        Self { message: message.into(), status: "Failed".into(), validation_code }
    }
}
