//! The price of a delivery by the value of its goods, and the rate that a customer has chosen.

use crate::Money;
use crate::order::Order;
use serde::{Deserialize, Serialize};

/// What a delivery at one rate costs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tariff {
    /// The price for any order.
    pub price: Money,
    /// Other prices for larger orders: the least total of the goods, and the price from there on. Sorted by total.
    pub steps: Vec<(Money, Money)>,
}

impl Tariff {
    /// The price for goods that cost this many cents.
    pub fn price_for(&self, goods_cents: u64) -> Money {
        let reached = self.steps.iter().take_while(|(from, _)| u64::from(from.cents()) <= goods_cents);
        reached.last().map_or(self.price, |(_, price)| *price)
    }

    /// Returns the tariff with free delivery for goods that cost at least this much.
    #[must_use]
    pub fn free_for(&self, minimum: Money) -> Self {
        if minimum.is_zero() {
            return Self::default();
        }
        let below = self.steps.iter().copied().filter(|(from, _)| *from < minimum);
        Self { price: self.price, steps: below.chain([(minimum, Money::default())]).collect() }
    }

    /// The least total of goods that are delivered free of charge, if larger orders are.
    pub fn free_from(&self) -> Option<Money> {
        self.steps.iter().find(|(_, price)| price.is_zero()).map(|(from, _)| *from)
    }
}

/// The least and the most working days that a delivery usually takes.
pub type DeliveryDays = (u8, u8);

/// A delivery rate as it was at the sale. The owner may rename or remove it later.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SoldRate {
    /// Such as `Media Mail`; empty for a rate without a name.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub days: Option<DeliveryDays>,
    /// The prices of the other rates that the customer could have chosen.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub alternatives: Vec<Tariff>,
}

impl SoldRate {
    pub fn is_named(&self, name: &str) -> bool {
        self.name.to_lowercase() == name.trim().to_lowercase()
    }
}

impl Order {
    pub fn sold_rate(&self) -> Option<&SoldRate> {
        self.terms.as_ref()?.rate.as_deref()
    }

    /// The name of its delivery rate, if that has one.
    pub fn rate_name(&self) -> Option<&str> {
        Some(self.sold_rate()?.name.as_str()).filter(|name| !name.is_empty())
    }
}
