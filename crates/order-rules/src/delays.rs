//! Decides when an awaited line is overdue, and what follows from the events of [`domain::delay`].

use crate::tasks::{DAY_MS, Task};
use domain::calendar::{Date, Zone, add_days};
use domain::customer::{SealedCustomer, Terms};
use domain::delay::{Reduction, SplitOrigin};
use domain::event::{EventKind, Mail};
use domain::follow_up::FollowUp;
use domain::fulfilment::Remainder;
use domain::order::{Order, Purchase};
use domain::sale::{Line, QuoteLine, SoldLine};
use domain::waiting::{AwaitedLine, Expectation};
use domain::{Fulfilment, ItemId, Money};

/// Days after which staff should ask about a book without a date.
const UNDATED_DAYS: i32 = 30;
/// Minimum time between two mails about new dates.
const ANNOUNCEMENT_GAP_MS: u64 = 7 * DAY_MS;

/// The last day on which the missing copies of a book are in time; `None` if none are missing.
pub fn last_day(order: &Order, item: ItemId, zone: &Zone) -> Option<Date> {
    order.expectation(item).filter(|_| order.missing_units(item) > 0)?.last_day().or_else(|| {
        let last = order.postponements().filter(|(_, line)| line.item == item).last();
        Some(add_days(zone.day(last.map_or(order.queued_ms(), |(at_ms, _)| at_ms)), UNDATED_DAYS))
    })
}

/// Whether the customer has to learn that a book goes on sale on this day. A later date by staff stays.
pub fn needs_sale_day(order: &Order, item: ItemId, day: Date) -> bool {
    order.expectation(item).is_some_and(|expectation| match expectation {
        Expectation::OnSale(other) => other != day,
        Expectation::By(_) | Expectation::Month(_) | Expectation::NoDate => {
            expectation.last_day().is_some_and(|last| last < day)
        }
    })
}

/// The reduction that leaves so many copies of a line; `None` if it has no others.
pub fn reduction(order: &Order, item: ItemId, remaining: u32) -> Option<Reduction> {
    let copies = u64::from(order.wanted_units(item).saturating_sub(remaining)).try_into().ok()?;
    Some(Reduction { item, copies, remaining })
}

/// The reductions whose copies are not cancelled yet.
pub fn open_reductions(order: &Order) -> Vec<Remainder> {
    let open = order.reductions().filter(|line| order.fulfilment() == Fulfilment::Placed && !order.is_reduced(*line));
    open.map(|line| Remainder { item: line.item, copies: line.remaining }).collect()
}

/// The copies that keep the others from leaving; `None` unless the order can be split.
pub fn split_proposal(order: &Order, is_on_sale: impl Fn(ItemId) -> bool) -> Option<Vec<Reduction>> {
    let ready = |item| if is_on_sale(item) { order.held_units(item) } else { 0 };
    let lines: Vec<_> =
        order.awaited_lines().iter().filter_map(|line| reduction(order, line.item, ready(line.item))).collect();
    accepts_split(order, &lines).then_some(lines)
}

pub(crate) fn accepts_split(order: &Order, lines: &[Reduction]) -> bool {
    let stays =
        |item| lines.iter().find(|line| line.item == item).map_or(order.wanted_units(item), |line| line.remaining) > 0;
    !lines.is_empty()
        && order.split_lines().is_empty()
        && !order.has_event(&EventKind::Erased)
        && lines.iter().all(|line| accepts_reduction(order, *line))
        && order.lines.iter().any(|line| stays(line.item))
}

pub(crate) fn accepts_reduction(order: &Order, line: Reduction) -> bool {
    order.expectation(line.item).is_some()
        && reduction(order, line.item, line.remaining) == Some(line)
        && Remainder::smallest(&open_reductions(order), line.item).is_none()
}

/// The purchase of the second part of a split order: the same prices and place in the queue, and no price for the delivery.
pub fn second_purchase(order: &Order, customer: SealedCustomer) -> Option<Purchase> {
    let moved = || order.split_lines().iter();
    let basket =
        moved().map(|line| Line { item: line.item, quantity: line.copies }).collect::<Vec<_>>().try_into().ok()?;
    let taxes = order.taxes();
    let quote = |moved: &Reduction| {
        let line = order.lines.iter().find(|line| line.item == moved.item)?;
        Some(QuoteLine { line: SoldLine { quantity: moved.copies, ..*line }, class: taxes.class(line.item) })
    };
    let awaited = |line: &Reduction| AwaitedLine {
        item: line.item,
        expectation: order.expectation(line.item).unwrap_or(Expectation::NoDate),
    };
    let first = order.terms.as_deref()?.clone();
    let terms = Terms {
        customer: customer.id,
        delivery: Money::default(),
        tariff: None,
        follow_up: FollowUp { mails_shop: false, ..first.follow_up },
        no_mail: !order.has_email_address(),
        awaited: moved().map(awaited).collect(),
        origin: Some(SplitOrigin { number: order.number, queued_ms: order.queued_ms() }),
        ..first
    };
    Some(Purchase {
        quote: moved().filter_map(quote).collect(),
        customer: Some(Box::new(customer)),
        terms: Some(Box::new(terms)),
        taxes: Some(Box::new(taxes)),
        ..Purchase::new(order.split_id(), order.buyer.clone(), basket)
    })
}

fn last_announcement(order: &Order) -> Option<(u64, usize)> {
    order.events.iter().rev().find_map(|event| match event.kind {
        EventKind::DelayAnnounced(count) => Some((event.at_ms, count)),
        _ => None,
    })
}

/// The task of a waiting order, with the time from which it is due, in Unix milliseconds.
pub(crate) fn task(order: &Order) -> Option<(Task, u64)> {
    if let Some(line) = open_reductions(order).first() {
        return Some((Task::Reduce(line.item), 0));
    }
    let count = order.postponements().count();
    let (due_ms, announced) =
        last_announcement(order).map_or((0, 0), |(at_ms, count)| (at_ms + ANNOUNCEMENT_GAP_MS, count));
    (order.is_waiting() && announced < count).then_some((Task::AnnounceDelay(count), due_ms))
}

pub(crate) fn mails(order: &Order) -> impl Iterator<Item = Mail> {
    let postponed = last_announcement(order).filter(|_| order.is_waiting()).map(|(_, count)| Mail::Postponed(count));
    let given_up = order.unobtainable_lines().filter(|line| order.is_reduced(*line));
    postponed.into_iter().chain(given_up.map(|line| Mail::Unobtainable(line.item)))
}

/// Whether nothing is left of the order because its books can't be had.
pub fn is_unobtainable(order: &Order) -> bool {
    order.lacks_release()
        && order
            .open_lines()
            .all(|open| order.unobtainable_lines().any(|line| line.item == open.item && line.remaining == 0))
}
