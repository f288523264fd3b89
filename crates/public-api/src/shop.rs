//! The shop itself, as programs read it.

use domain::customer::{Country, Payment};
use serde::{Deserialize, Serialize};

/// The shop.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ShopInfo {
    /// The name of the shop.
    pub name: String,
    /// The postal address, with line breaks; empty if unknown.
    pub address: String,
    /// The opening hours; empty if unknown.
    pub hours: String,
    /// The email address; empty if unknown.
    pub email: String,
    /// The phone number; empty if unknown.
    pub phone: String,
    /// The currency of all prices, as the shop writes it.
    pub currency: String,
    /// Whether tax is added to the prices when an order is placed. Otherwise they include it.
    pub adds_tax: bool,
    /// The time zone used for the shop's dates, such as `Europe/Berlin`.
    pub time_zone: String,
    /// The delivery charges. The shop only delivers to these countries.
    pub delivery: Vec<DeliveryPrice>,
    /// The payment methods.
    pub payments: PaymentMethods,
}

/// The payment methods that the shop offers. The first in each list is the default, and `online` comes last.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PaymentMethods {
    /// For an order without an address.
    pub collection: Vec<Payment>,
    /// For an order with an address.
    pub delivery: Vec<Payment>,
    /// The number of full days after an order within which an advance payment must arrive.
    #[cfg_attr(feature = "openapi", schema(minimum = 1, maximum = 365))]
    pub advance_days: u16,
    /// Present if `online` uses the provider's test mode, in which only test cards work and no real money is charged.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub test_mode: bool,
}

/// The delivery charges for one country.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DeliveryPrice {
    /// The country.
    pub country: Country,
    /// The price, in cents of the shop's currency.
    #[cfg_attr(feature = "openapi", schema(maximum = 1_000_000_000))]
    pub price_cents: u32,
    /// The charges for larger orders, lowest threshold first.
    pub steps: Vec<DeliveryStep>,
}

/// The delivery charge for a larger order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DeliveryStep {
    /// The minimum total price of the books, in cents.
    #[cfg_attr(feature = "openapi", schema(maximum = 1_000_000_000))]
    pub from_cents: u32,
    /// The delivery charge for orders that reach this total, in cents.
    #[cfg_attr(feature = "openapi", schema(maximum = 1_000_000_000))]
    pub price_cents: u32,
}
