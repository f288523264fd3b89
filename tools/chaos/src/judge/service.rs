//! Mails, invoices and personal data.
//!
//! One exception is counted and not judged: a customer's data, a payment and an erasure are only on one disk while the other
//! order replica is away, and are lost with that disk.

use super::{Case, Spans, Verdict};
use crate::fault::Replica;
use crate::service::{HandledOrder, ServiceView};
use domain::order::Order;
use std::collections::BTreeMap;

const MAILS: &str = "every customer gets the mail about the order, and a repetition has the same Message-ID";
const INVOICES: &str = "every paid order has an invoice, and no number is skipped or used twice";
const PERSONAL: &str = "every order replica has a customer's data until they are erased, and no file shows them";

/// Maximum time from an order until all its data have a second copy: longer than the faults that can keep a replica away.
pub(super) const MAX_ALONE_MS: u64 = 30_000;

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let ServiceView { orders, revealing_files, .. } = &case.closing.service;
    let losses = Spans::new(
        case.losses(|replica| Replica::ORDERS.contains(&replica))
            .map(|(_, spell)| (spell.from_ms, spell.to_ms))
            .collect(),
    );
    let (mut mails, mut invoices, mut personal, mut lost) = (Vec::new(), numbering(case), Vec::new(), 0);
    for order in orders {
        let HandledOrder { id, at_ms, is_erased, data_copies, .. } = order;
        let mut missing = |breaches: &mut Vec<String>, what: &str| {
            if losses.meet(*at_ms, at_ms + MAX_ALONE_MS) {
                lost += 1;
            } else {
                breaches.push(format!("order {id} {what}"));
            }
        };
        match (is_erased, *data_copies) {
            (None, 0) => missing(&mut personal, "has lost its customer"),
            (None, 1) => personal.push(format!("order {id} has its customer at one replica only")),
            (None, _) if order.mails.is_empty() => mails.push(format!("order {id} got no mail")),
            (Some(true), 1..) => missing(&mut personal, "still has its erased customer"),
            _ => (),
        }
        if order.is_paid && order.invoices.is_empty() {
            missing(&mut invoices, "has no invoice");
        }
        if order.mails.array_windows().any(|[a, b]| a != b) {
            mails.push(format!("order {id} got its mail with different ids"));
        }
    }
    personal.extend(revealing_files.iter().map(|file| format!("{file} shows a customer")));
    let total = |of: fn(&HandledOrder) -> usize| orders.iter().map(of).sum::<usize>();
    verdict.check(MAILS, &mails, format!("{} mails", total(|order| order.mails.len())));
    verdict.check(INVOICES, &invoices, format!("{} invoices", total(|order| order.invoices.len())));
    verdict.check(
        PERSONAL,
        &personal,
        format!("{} customers, {} erased", orders.len(), total(|order| usize::from(order.is_erased == Some(true)))),
    );
    verdict.count("repeated mails", total(|order| order.mails.len().saturating_sub(1)) as u64);
    verdict.count(
        "void invoices, issued twice by disconnected replicas",
        total(|order| order.invoices.len().saturating_sub(1)) as u64,
    );
    verdict.count("customers, payments and erasures that were lost with their only disk", lost);
}

/// Describes each series whose numbers are not 1, 2, 3 and so on. The documents of all kinds of orders have numbers of the same
/// series.
fn numbering(case: &Case) -> Vec<String> {
    let mut all = BTreeMap::<&str, Vec<u64>>::new();
    for (series, serial) in case.closing.service.orders.iter().flat_map(|order| &order.invoices) {
        all.entry(series).or_default().push(*serial);
    }
    for (_, document) in case
        .closing
        .payments
        .at_rest
        .orders
        .values()
        .chain(&case.closing.service.waiting.orders)
        .chain(&case.closing.service.cards.orders)
        .flat_map(Order::documents)
    {
        all.entry(&document.series).or_default().push(document.serial);
    }
    let breach = |(series, mut serials): (&str, Vec<u64>)| {
        serials.sort_unstable();
        let (found, expected) = serials.into_iter().zip(1..).find(|(found, expected)| found != expected)?;
        Some(format!("series {series} has {found} in place of {expected}"))
    };
    all.into_iter().filter_map(breach).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::judge::testing::{Story, breaks, holds};

    #[test]
    fn each_missing_or_repeated_thing_is_found() {
        let handled = |serial| HandledOrder {
            is_paid: true,
            data_copies: 2,
            invoices: [("A".into(), serial)].into(),
            mails: vec!["1".into(); 2],
            ..HandledOrder::default()
        };
        let with = |second| {
            let mut case = Story::new(10, |story| story.sells(1, 2)).case();
            case.closing.service.orders = vec![handled(1), second];
            case
        };
        holds(&with(handled(2)));
        for (second, promise, words) in [
            (handled(1), INVOICES, "1 in place of 2"),
            (handled(3), INVOICES, "3 in place of 2"),
            (HandledOrder { invoices: [].into(), ..handled(2) }, INVOICES, "no invoice"),
            (HandledOrder { mails: Vec::new(), ..handled(2) }, MAILS, "no mail"),
            (HandledOrder { mails: vec!["1".into(), "2".into()], ..handled(2) }, MAILS, "different ids"),
            (HandledOrder { data_copies: 0, ..handled(2) }, PERSONAL, "lost its customer"),
            (HandledOrder { is_erased: Some(true), ..handled(2) }, PERSONAL, "erased customer"),
        ] {
            breaks(&with(second), promise, words);
        }
    }
}
