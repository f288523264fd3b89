//! The table of what a delivery costs, from the shop's settings. This module does no I/O.

use super::checkout::price_or_free;
use domain::Money;
use pricing::DeliveryCost;
use settings::ShopSettings;
use text::{Texts, countries};

/// A country with the prices of a delivery there.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct CostRow {
    pub(super) country: String,
    pub(super) time: Option<String>,
    /// The price of any order, and those of larger ones: `€3.90`, `Free for orders from €30.00`.
    pub(super) prices: Vec<String>,
}

/// Returns a row for each country, in the order of the settings.
pub(super) fn rows(settings: &ShopSettings, texts: Texts, currency: &str) -> Vec<CostRow> {
    let price = |amount: Money| price_or_free(texts, amount.cents().into(), currency);
    let step = |(total, amount): &(Money, Money)| {
        texts.checkout().price_from(price(*amount), texts.money(total.cents().into(), currency))
    };
    let row = |cost: &DeliveryCost| CostRow {
        time: settings.delivery_time(cost.country, texts),
        country: countries::name(cost.country, texts.language),
        prices: [price(cost.tariff.price)].into_iter().chain(cost.tariff.steps.iter().map(step)).collect(),
    };
    settings.delivery().all().iter().map(row).collect()
}
