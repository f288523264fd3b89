//! The tax of an order, as programs read it.

use domain::billing::{Amounts, RateAmounts};
use serde::{Deserialize, Serialize};

/// The part of an order's total that is taxed at one rate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct OrderTax {
    /// The rate in percent, such as `8.875`.
    pub percent: String,
    /// The price of the goods plus their share of the delivery charge, excluding tax, in cents.
    pub net_cents: u64,
    /// The tax, in cents.
    pub tax_cents: u64,
    /// Why the rate is zero: `export`, `intra-community`, `reverse-charge`, `small-business`, `zero-rated` or `exempt-customer`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub exemption: Option<String>,
}

impl OrderTax {
    /// Returns the parts of these amounts that have a rate.
    pub fn from_amounts(amounts: &Amounts) -> Vec<Self> {
        let part = |rate: &RateAmounts| {
            rate.tax.map(|tax| Self {
                percent: tax.rate.to_string(),
                net_cents: rate.net.unsigned_abs(),
                tax_cents: rate.tax_cents.unsigned_abs(),
                exemption: tax.exemption.map(|reason| reason.as_str().into()),
            })
        };
        amounts.rates.iter().filter_map(part).collect()
    }
}
