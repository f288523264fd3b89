//! The table of what a delivery costs, from the shop's settings. This module does no I/O.

use super::price_note::price_or_free;
use domain::Money;
use pricing::DeliveryRate;
use settings::ShopSettings;
use text::{Texts, countries};

/// A delivery rate with its prices.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct CostRow {
    /// The country, and the name of the rate if it has one.
    pub(super) title: String,
    /// Its usual time, and its limits.
    pub(super) notes: Vec<String>,
    /// The price of any order, and those of larger ones: `€3.90`, `Free for orders from €30.00`.
    pub(super) prices: Vec<String>,
}

/// Returns a row for each rate, in the order of the settings.
pub(super) fn rows(settings: &ShopSettings, texts: Texts, currency: &str) -> Vec<CostRow> {
    let price = |amount: Money| price_or_free(texts, amount.cents().into(), currency);
    let step = |(total, amount): &(Money, Money)| {
        texts.checkout().price_from(price(*amount), texts.money(total.cents().into(), currency))
    };
    let row = |rate: &DeliveryRate| {
        let country = countries::name(rate.country, texts.language);
        let notes = [
            settings.delivery_time(rate.country, rate.days, texts),
            rate.is_only_for_books.then(|| texts.rates().only_books().into()),
            (!rate.postal_codes.is_empty()).then(|| texts.rates().only_codes(rate.postal_codes.join(", "))),
        ];
        CostRow {
            title: if rate.name.is_empty() { country } else { format!("{country}: {}", rate.name) },
            notes: notes.into_iter().flatten().collect(),
            prices: [price(rate.tariff.price)].into_iter().chain(rate.tariff.steps.iter().map(step)).collect(),
        }
    };
    settings.delivery().all().iter().map(row).collect()
}
