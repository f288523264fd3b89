//! The ledger of a load test: all purchases as the customers know them, and the promises that the shop must keep. Pure.

use crate::outcome::{Audit, Check, NOT_OVERSOLD, SAME_ORDER_AGAIN, STOCK_DECREASED, UNIQUE_ORDERS};
use crate::question::{Failed, Purchase, ShopReply};
use crate::title_picker::Stock;
use domain::ItemId;
use public_api::classic::BoughtOrder;
use std::collections::{BTreeMap, HashSet};

/// Maximum examples of a broken promise in the report.
const MAX_EXAMPLES: usize = 3;

/// A confirmed purchase and its order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Confirmed {
    pub(crate) purchase: Purchase,
    pub(crate) order: BoughtOrder,
}

/// All purchases of a run that happened or may have happened.
#[derive(Debug, Default)]
pub(crate) struct Ledger {
    confirmed: Vec<Confirmed>,
    unsure: Vec<Purchase>,
}

/// A confirmed order, and the answer to a repeated request for it.
pub(crate) type Replay = (Confirmed, Result<ShopReply, Failed>);

impl Ledger {
    /// Records the answer to a purchase.
    pub(crate) fn note(&mut self, purchase: Purchase, reply: &Result<ShopReply, Failed>) {
        match reply {
            Ok(ShopReply::Bought(order)) => self.confirmed.push(Confirmed { purchase, order: *order }),
            Ok(ShopReply::SoldOut | ShopReply::Read) | Err(Failed { definite: true, .. }) => {}
            Err(Failed { definite: false, .. }) => self.unsure.push(purchase),
        }
    }

    /// Removes and returns the purchases without a definite answer. The caller repeats them and records the new answers.
    pub(crate) fn take_unsure(&mut self) -> Vec<Purchase> {
        std::mem::take(&mut self.unsure)
    }

    /// Returns at most `most` of the confirmed orders, evenly spread from the first to the last.
    pub(crate) fn sample(&self, most: usize) -> Vec<Confirmed> {
        let step = self.confirmed.len().div_ceil(most.max(1)).max(1);
        self.confirmed.iter().step_by(step).cloned().collect()
    }

    /// Whether the stock has decreased by every unit that was sold.
    pub(crate) fn has_left(&self, before: &Stock, after: &Stock) -> bool {
        self.excess_units(before, after).is_empty()
    }

    /// Checks all promises. `sample_size` orders were to be requested again, and `replays` are the answers.
    pub(crate) fn audit(&self, before: &Stock, after: &Stock, replays: &[Replay], sample_size: usize) -> Audit {
        let count = |part: usize| u64::try_from(part).unwrap_or(u64::MAX);
        let orders = count(self.confirmed.len());
        Audit {
            orders,
            units: orders,
            replicated: count(self.confirmed.iter().filter(|bought| bought.order.copies > 1).count()),
            unsure: count(self.unsure.len()),
            checks: vec![
                self.check_unique_orders(),
                self.check_oversold(before),
                self.check_stock_left(before, after),
                check_replays(replays, sample_size),
            ],
        }
    }

    /// Returns the units sold of each title.
    fn sold(&self) -> Stock {
        let mut sold = BTreeMap::new();
        for bought in &self.confirmed {
            *sold.entry(bought.purchase.item).or_default() += 1;
        }
        sold
    }

    fn check_unique_orders(&self) -> Check {
        let (mut ids, mut numbers) = (HashSet::new(), HashSet::new());
        let twice = |bought: &&Confirmed| !(ids.insert(bought.order.uuid) & numbers.insert(bought.order.id));
        let twice: Vec<String> = self
            .confirmed
            .iter()
            .filter(twice)
            .map(|Confirmed { order, .. }| format!("order {} ({}) was confirmed twice", order.id, order.uuid))
            .collect();
        let looked = format!("{} orders", self.confirmed.len());
        check(UNIQUE_ORDERS, &twice, looked)
    }

    fn check_oversold(&self, before: &Stock) -> Check {
        let sold = self.sold();
        let had = |item: &ItemId| before.get(item).copied().unwrap_or(0);
        let much: Vec<String> = sold
            .iter()
            .filter(|(item, sold)| **sold > had(item))
            .map(|(item, sold)| format!("item {item}: {sold} sold, {} in stock", had(item)))
            .collect();
        check(NOT_OVERSOLD, &much, format!("{} titles sold", sold.len()))
    }

    fn check_stock_left(&self, before: &Stock, after: &Stock) -> Check {
        let there = self.excess_units(before, after);
        let total = |stock: &Stock| stock.values().sum::<u64>();
        let looked = format!(
            "{} units sold, {} fewer in stock",
            self.confirmed.len(),
            total(before).saturating_sub(total(after))
        );
        check(STOCK_DECREASED, &there, looked)
    }

    /// Describes the titles that have more units left than possible.
    fn excess_units(&self, before: &Stock, after: &Stock) -> Vec<String> {
        let of = |stock: &Stock, item: &ItemId| stock.get(item).copied().unwrap_or(0);
        let sold = self.sold();
        let more = |(item, sold): &(&ItemId, &u64)| of(after, item) > of(before, item).saturating_sub(**sold);
        let words = |(item, sold): (&ItemId, &u64)| {
            let (before, after) = (of(before, item), of(after, item));
            format!("item {item}: {before} in stock before, {sold} sold, {after} in stock after")
        };
        sold.iter().filter(more).map(words).collect()
    }
}

/// Checks that repeated requests lead to the same orders. Without any answer, the check fails.
fn check_replays(replays: &[Replay], sample_size: usize) -> Check {
    let same = |(before, reply): &&Replay| match reply {
        Ok(ShopReply::Bought(order)) => (order.id, order.uuid) == (before.order.id, before.order.uuid),
        _ => false,
    };
    let mut other: Vec<String> = replays
        .iter()
        .filter(|replay| !same(replay))
        .map(|(Confirmed { purchase, order }, reply)| {
            let description = match reply {
                Ok(ShopReply::Bought(other)) => format!("order {} ({})", other.id, other.uuid),
                Ok(ShopReply::SoldOut | ShopReply::Read) => "sold out".to_owned(),
                Err(failed) => failed.reason.clone(),
            };
            format!("key {}: order {} ({}) before, then {description}", purchase.key, order.id, order.uuid)
        })
        .collect();
    if replays.is_empty() && sample_size > 0 {
        other.push(format!("none of {sample_size} repeated purchases got an answer"));
    }
    let looked = format!("{} of {sample_size} purchases repeated", replays.len());
    check(SAME_ORDER_AGAIN, &other, looked)
}

fn check(says: &str, broken: &[String], looked: String) -> Check {
    let named = broken.iter().take(MAX_EXAMPLES).cloned().collect::<Vec<_>>().join("; ");
    let detail = match broken.len() {
        0 => looked,
        1..=MAX_EXAMPLES => named,
        all => format!("{named}; and {} more", all - MAX_EXAMPLES),
    };
    Check { says: says.to_owned(), held: broken.is_empty(), detail }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::{OrderId, OrderNumber};
    use uuid::Uuid;

    fn purchase(key: u128, item: u32) -> Purchase {
        Purchase { key: Uuid::from_u128(key), item: ItemId(item), cart: None, has_customer: false }
    }

    fn order(number: u64, copies: usize) -> BoughtOrder {
        BoughtOrder { id: OrderNumber(number), uuid: OrderId(Uuid::from_u128(number.into())), copies }
    }

    fn unclear() -> Result<ShopReply, Failed> {
        Err(Failed { reason: "connection reset".to_owned(), definite: false })
    }

    /// Returns two orders of title 1 and one of title 2. One of them is stored on only one order replica.
    fn ledger() -> Ledger {
        let mut ledger = Ledger::default();
        for (key, item, copies) in [(1, 1, 2), (2, 1, 1), (3, 2, 2)] {
            let number = u64::try_from(key).expect("small");
            ledger.note(purchase(key, item), &Ok(ShopReply::Bought(order(number, copies))));
        }
        ledger.note(purchase(4, 1), &Ok(ShopReply::SoldOut));
        ledger.note(purchase(5, 1), &Err(Failed { reason: "422".to_owned(), definite: true }));
        ledger
    }

    fn stock(units: &[(u32, u64)]) -> Stock {
        units.iter().map(|(item, units)| (ItemId(*item), *units)).collect()
    }

    fn broken(audit: &Audit) -> Vec<&str> {
        audit.checks.iter().filter(|check| !check.held).map(|check| check.says.as_str()).collect()
    }

    #[test]
    fn a_shop_that_kept_its_word_holds() {
        let ledger = ledger();
        let replays: Vec<Replay> =
            ledger.sample(10).into_iter().map(|bought| (bought.clone(), Ok(ShopReply::Bought(bought.order)))).collect();
        let audit = ledger.audit(&stock(&[(1, 5), (2, 1)]), &stock(&[(1, 3), (2, 0)]), &replays, 3);
        assert!(audit.holds(), "{audit:?}");
        assert_eq!((audit.orders, audit.replicated, audit.unsure, replays.len()), (3, 2, 0, 3));
    }

    #[test]
    fn a_title_that_sold_more_than_it_had_is_named() {
        let audit = ledger().audit(&stock(&[(1, 1), (2, 1)]), &stock(&[]), &[], 0);
        assert_eq!(broken(&audit), [NOT_OVERSOLD]);
        assert!(audit.checks.iter().any(|check| check.detail == "item 1: 2 sold, 1 in stock"), "{audit:?}");
    }

    #[test]
    fn a_unit_that_was_sold_and_is_still_there_is_named() {
        let (before, after) = (stock(&[(1, 5), (2, 1)]), stock(&[(1, 4), (2, 0)]));
        assert!(!ledger().has_left(&before, &after));
        assert_eq!(broken(&ledger().audit(&before, &after, &[], 0)), [STOCK_DECREASED]);
    }

    #[test]
    fn others_may_buy_meanwhile() {
        assert!(ledger().audit(&stock(&[(1, 5), (2, 9)]), &stock(&[(1, 0), (2, 2)]), &[], 0).holds());
    }

    #[test]
    fn order_confirmed_to_two_buyers_is_reported() {
        let mut ledger = ledger();
        ledger.note(purchase(9, 2), &Ok(ShopReply::Bought(order(3, 2))));
        let audit = ledger.audit(&stock(&[(1, 5), (2, 5)]), &stock(&[(1, 3), (2, 3)]), &[], 0);
        assert_eq!(broken(&audit), [UNIQUE_ORDERS]);
    }

    #[test]
    fn a_replay_that_is_another_order_or_none_is_named() {
        let bought = ledger().sample(1).pop().expect("there are orders");
        let (before, after) = (stock(&[(1, 5), (2, 1)]), stock(&[(1, 3), (2, 0)]));
        for reply in [Ok(ShopReply::Bought(order(77, 2))), Ok(ShopReply::SoldOut)] {
            let audit = ledger().audit(&before, &after, &[(bought.clone(), reply)], 1);
            assert_eq!(broken(&audit), [SAME_ORDER_AGAIN]);
        }
        assert!(ledger().audit(&before, &after, &[], 0).holds(), "no purchase had to be repeated");
        let silent = ledger().audit(&before, &after, &[], 3);
        assert_eq!(broken(&silent), [SAME_ORDER_AGAIN], "without answers the check fails");
    }

    #[test]
    fn an_uncertain_purchase_is_repeated_and_counted_until_its_outcome_is_known() {
        let mut ledger = Ledger::default();
        ledger.note(purchase(1, 1), &unclear());
        ledger.note(purchase(2, 1), &unclear());
        assert_eq!(ledger.audit(&stock(&[(1, 1)]), &stock(&[(1, 1)]), &[], 0).unsure, 2);
        let unsure = ledger.take_unsure();
        assert_eq!(unsure.len(), 2);
        ledger.note(purchase(1, 1), &Ok(ShopReply::Bought(order(1, 2))));
        ledger.note(purchase(2, 1), &unclear());
        let audit = ledger.audit(&stock(&[(1, 1)]), &stock(&[(1, 0)]), &[], 0);
        assert_eq!((audit.orders, audit.unsure, audit.holds()), (1, 1, true));
    }

    #[test]
    fn sample_spans_all_orders_within_its_size() {
        let mut ledger = Ledger::default();
        for number in 1..=1000_u64 {
            ledger.note(purchase(number.into(), 1), &Ok(ShopReply::Bought(order(number, 2))));
        }
        let sample = ledger.sample(30);
        assert!((25..=30).contains(&sample.len()), "{}", sample.len());
        assert!(sample.last().is_some_and(|last| last.order.id.0 > 950));
        assert_eq!(Ledger::default().sample(30), []);
    }
}
