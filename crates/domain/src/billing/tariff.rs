//! The price of a delivery by the value of its goods.

use crate::Money;
use serde::{Deserialize, Serialize};

/// What a delivery to one country costs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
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

    /// The least total of goods that are delivered free of charge, if larger orders are.
    pub fn free_from(&self) -> Option<Money> {
        self.steps.iter().find(|(_, price)| price.is_zero()).map(|(from, _)| *from)
    }
}
