//! The parts of Square's responses that the shop reads. Square leaves out empty lists and amounts of zero.

use serde::Deserialize;
use serde_json::Value;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Location {
    pub id: String,
    #[serde(default)]
    pub name: String,
    /// Its ISO 4217 code.
    pub currency: String,
}

#[derive(Deserialize)]
pub(crate) struct Locations {
    pub(crate) locations: Vec<Location>,
}

#[derive(Debug, Deserialize)]
pub struct OrderPage {
    /// Each is read by itself, so that a strange one doesn't hold up the others.
    #[serde(default)]
    pub orders: Vec<Value>,
    pub cursor: Option<String>,
}

#[derive(Deserialize)]
pub(crate) struct Order {
    pub(crate) id: String,
    pub(crate) state: OrderState,
    pub(crate) created_at: String,
    pub(crate) closed_at: Option<String>,
    pub(crate) net_amount_due_money: Option<Money>,
    #[serde(default)]
    pub(crate) line_items: Vec<LineItem>,
    #[serde(default)]
    pub(crate) returns: Vec<Return>,
    #[serde(default)]
    pub(crate) tenders: Vec<Tender>,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "UPPERCASE")]
pub(crate) enum OrderState {
    Draft,
    Open,
    Completed,
    Canceled,
}

#[derive(Deserialize)]
pub(crate) struct Return {
    #[serde(default)]
    pub(crate) return_line_items: Vec<LineItem>,
}

/// A line of a sale or of a return.
#[derive(Deserialize)]
pub(crate) struct LineItem {
    pub(crate) uid: String,
    #[serde(default)]
    pub(crate) name: String,
    /// A decimal number.
    pub(crate) quantity: String,
    pub(crate) item_type: Option<String>,
    pub(crate) catalog_object_id: Option<String>,
    /// After discounts, and with the tax and the service charge.
    pub(crate) total_money: Money,
    pub(crate) total_tax_money: Option<Money>,
    pub(crate) total_service_charge_money: Option<Money>,
}

/// One payment towards an order, such as cash or a card.
#[derive(Deserialize)]
pub(crate) struct Tender {
    pub(crate) created_at: Option<String>,
}

#[derive(Deserialize)]
pub(crate) struct Money {
    /// In the currency's smallest unit.
    #[serde(default)]
    pub(crate) amount: i64,
    pub(crate) currency: String,
}

#[derive(Deserialize)]
pub(crate) struct CatalogObjects {
    #[serde(default)]
    pub(crate) objects: Vec<CatalogObject>,
}

#[derive(Deserialize)]
pub(crate) struct CatalogObject {
    pub(crate) id: String,
    #[serde(default)]
    pub(crate) item_variation_data: Variation,
}

/// The codes of an article. Either may be empty.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Variation {
    pub sku: String,
    pub upc: String,
}

#[derive(Default, Deserialize)]
pub(crate) struct Errors {
    #[serde(default)]
    pub(crate) errors: Vec<ApiError>,
}

#[derive(Deserialize)]
pub(crate) struct ApiError {
    pub(crate) code: String,
}
