//! Net, tax and gross amounts for each tax rate.
//!
//! Tax is rounded once for each rate. A credit note is the difference between two such amounts, so crediting everything leaves
//! zero at every rate, in whatever parts it is done.

use crate::sale::SoldLine;
use crate::tax::TaxRate;
use crate::tax::{Tax, Taxes};
use crate::{ItemId, Money};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The amounts at one tax rate, in cents. They are negative if they are credited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RateAmounts {
    /// The rate; `None` if the shop has none.
    pub tax: Option<Tax>,
    /// The share of the delivery, with or without tax like the shop's prices. It is a part of the other amounts.
    #[serde(deserialize_with = "crate::range::amount")]
    pub delivery: i64,
    /// The amount without tax.
    #[serde(deserialize_with = "crate::range::amount")]
    pub net: i64,
    #[serde(deserialize_with = "crate::range::amount")]
    pub tax_cents: i64,
}

impl RateAmounts {
    /// The amount with tax.
    pub const fn gross(&self) -> i64 {
        self.net + self.tax_cents
    }
}

/// The amounts of an order, a document or a payment.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Amounts {
    /// Whether tax is added to the prices; otherwise they include it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_tax_added: bool,
    /// The amounts at each rate, the lowest rate first.
    pub rates: Vec<RateAmounts>,
}

impl Amounts {
    /// The total with tax.
    pub fn gross(&self) -> i64 {
        self.rates.iter().map(RateAmounts::gross).sum()
    }

    /// The total with tax, without its sign.
    pub fn total_cents(&self) -> u64 {
        self.gross().unsigned_abs()
    }

    /// The total without tax.
    pub fn net(&self) -> i64 {
        self.rates.iter().map(|rate| rate.net).sum()
    }

    /// The tax at all rates.
    pub fn tax_cents(&self) -> i64 {
        self.rates.iter().map(|rate| rate.tax_cents).sum()
    }

    /// The price of the delivery.
    pub fn delivery(&self) -> i64 {
        self.rates.iter().map(|rate| rate.delivery).sum()
    }

    /// The price of the goods.
    pub fn goods(&self) -> i64 {
        (if self.is_tax_added { self.net() } else { self.gross() }) - self.delivery()
    }

    /// Returns the sum of these amounts and the others.
    #[must_use]
    pub fn plus(self, other: &Self) -> Self {
        self.minus(&Self::default().minus(other))
    }

    /// Returns these amounts less the others, without the rates at which nothing remains.
    #[must_use]
    pub fn minus(mut self, other: &Self) -> Self {
        for taken in &other.rates {
            let position = self.rates.binary_search_by_key(&taken.tax, |rate| rate.tax).unwrap_or_else(|position| {
                self.rates.insert(position, RateAmounts { tax: taken.tax, ..RateAmounts::default() });
                position
            });
            let rate = &mut self.rates[position];
            rate.delivery -= taken.delivery;
            rate.net -= taken.net;
            rate.tax_cents -= taken.tax_cents;
        }
        self.rates.retain(|rate| (rate.delivery, rate.net, rate.tax_cents) != (0, 0, 0));
        self
    }
}

impl Taxes {
    /// The amounts of these lines and their delivery, which is divided among the rates in proportion to the goods.
    pub fn amounts(&self, lines: &[SoldLine], delivery: Money) -> Amounts {
        self.amounts_of_part(prices(lines), lines, delivery)
    }

    /// The amounts of the prices that remain of a parcel. The delivery stays divided as for the whole parcel.
    pub(crate) fn amounts_of_part(
        &self,
        remaining: impl Iterator<Item = (ItemId, u64)>,
        parcel: &[SoldLine],
        delivery: Money,
    ) -> Amounts {
        let remaining = self.goods_by_rate(remaining);
        let (taxes, weights): (Vec<_>, Vec<_>) = self.delivery_weights(parcel).into_iter().unzip();
        let shares = divide(delivery.cents().into(), &weights, self.unit());
        let at_rate = |(tax, share): (Option<Tax>, u64)| {
            let price = remaining.get(&tax).copied().or((share > 0).then_some(0))? + share;
            let (net, tax_cents) = self.net_and_tax(price, tax);
            Some(RateAmounts { tax, delivery: signed(share), net: signed(net), tax_cents: signed(tax_cents) })
        };
        Amounts { is_tax_added: self.is_added, rates: taxes.into_iter().zip(shares).filter_map(at_rate).collect() }
    }

    /// Each rate of a parcel, with its weight in the delivery.
    fn delivery_weights(&self, parcel: &[SoldLine]) -> BTreeMap<Option<Tax>, u64> {
        let mut weights = self.goods_by_rate(prices(parcel));
        if self.is_delivery_untaxed && self.exemption.is_none() && !weights.is_empty() {
            for weight in weights.values_mut() {
                *weight = 0;
            }
            weights.insert(Some(TaxRate::ZERO.into()), 1);
        }
        weights
    }

    /// The cents of a price without tax, and those of its tax.
    pub fn net_and_tax(&self, price: u64, tax: Option<Tax>) -> (u64, u64) {
        match tax {
            None => (price, 0),
            Some(tax) if self.is_added => (price, tax.rate.on_top_of(price, self.unit())),
            Some(tax) => {
                let tax_cents = tax.rate.within(price, self.unit());
                (price.saturating_sub(tax_cents), tax_cents)
            }
        }
    }

    fn goods_by_rate(&self, prices: impl Iterator<Item = (ItemId, u64)>) -> BTreeMap<Option<Tax>, u64> {
        let mut goods = BTreeMap::new();
        for (item, cents) in prices {
            *goods.entry(self.tax(item)).or_default() += cents;
        }
        goods
    }
}

fn prices(lines: &[SoldLine]) -> impl Iterator<Item = (ItemId, u64)> {
    lines.iter().map(|line| (line.item, line.cost.times(line.quantity.units())))
}

/// Converts cents. No order comes near the limit.
pub fn signed(cents: u64) -> i64 {
    i64::try_from(cents).unwrap_or(i64::MAX)
}

/// Divides cents in proportion to the weights, into multiples of `unit` as far as possible. The largest remainders get what is left.
pub fn divide(cents: u64, weights: &[u64], unit: u64) -> Vec<u64> {
    let divisor = (weights.iter().copied().map(u128::from).sum::<u128>() * u128::from(unit)).max(1);
    let exact = |position: usize| u128::from(cents) * u128::from(weights[position]);
    let whole_units = |position| u64::try_from(exact(position) / divisor).unwrap_or(0) * unit;
    let mut shares: Vec<u64> = (0..weights.len()).map(whole_units).collect();
    let mut rest = cents - shares.iter().sum::<u64>();
    let mut positions: Vec<usize> = (0..weights.len()).collect();
    positions.sort_by_key(|position| std::cmp::Reverse(exact(*position) % divisor));
    for position in positions {
        // Without any weight, there is more left than a unit for each.
        let extra = if divisor == 1 { rest } else { rest.min(unit) };
        shares[position] += extra;
        rest -= extra;
    }
    shares
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tax::{TaxClass, TaxRate};
    use crate::{ItemId, Quantity};

    fn price(text: &str) -> Money {
        text.parse().expect("a price")
    }

    /// Returns delivery, net and tax at each rate, for a book and a standard article.
    fn amounts(mut taxes: Taxes, rates: [&str; 2], [book, other, delivery]: [&str; 3]) -> Vec<(i64, i64, i64)> {
        let rates = rates.map(|rate| rate.parse::<TaxRate>().expect("a rate").into());
        taxes.rates = [TaxClass::BOOKS, TaxClass::STANDARD].into_iter().zip(rates).collect();
        taxes.classes = vec![(ItemId(2), TaxClass::STANDARD)];
        let line = |item, cost| SoldLine {
            item: ItemId(item),
            quantity: Quantity::ONE,
            cost: price(cost),
            condition: crate::Condition::New,
            regular: None,
        };
        let amounts = taxes.amounts(&[line(1, book), line(2, other)], price(delivery));
        amounts.rates.iter().map(|rate| (rate.delivery, rate.net, rate.tax_cents)).collect()
    }

    #[test]
    fn the_delivery_is_divided_in_proportion_to_the_goods() {
        let amounts = amounts(Taxes::default(), ["7", "19"], ["54.50", "14.90", "4.90"]);
        assert_eq!(amounts, [(385, 5453, 382), (105, 1340, 255)]);
    }

    #[test]
    fn added_tax_is_rounded_once_for_each_rate() {
        let taxes = Taxes { is_added: true, ..Taxes::default() };
        assert_eq!(amounts(taxes, ["8.875", "8.875"], ["12.99", "12.99", "4"]), [(400, 2998, 266)]);
    }

    #[test]
    fn yen_stay_whole() {
        let taxes = Taxes { has_whole_amounts: true, ..Taxes::default() };
        assert_eq!(
            amounts(taxes, ["8", "10"], ["1234", "500", "350"]),
            [(24_900, 137_300, 11_000), (10_100, 54_600, 5_500)]
        );
    }

    #[test]
    fn shares_add_up() {
        assert_eq!(divide(100, &[1, 1, 1], 1), [34, 33, 33]);
        assert_eq!(divide(390, &[0, 0], 1), [390, 0]);
        assert_eq!(divide(390, &[0, 5], 1), [0, 390]);
        assert_eq!(divide(35_050, &[1, 1], 100), [17_550, 17_500]);
    }
}
