//! Decides which withdrawals an order accepts, which of them may be late, and what the shop may keep after one.
//!
//! None is refused for its time. The period begins when a parcel arrives, and public holidays extend it. The shop knows neither,
//! so staff decide.

use domain::billing::goods_cents;
use domain::calendar::{Date, Weekday, Zone, add_days};
use domain::fulfilment::Remainder;
use domain::order::Order;
use domain::withdrawal::{Withdrawal, WithdrawnLine};
use domain::{Fulfilment, ItemId, Money};
use serde::{Deserialize, Serialize};

/// How an order can be returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReturnPolicy {
    /// The days for a withdrawal after the day on which the customer gets the books.
    pub days: u16,
    /// Whether a law gives the customer the right to withdraw, and to get the price and the cheapest delivery back.
    pub is_statutory: bool,
}

/// A request to withdraw from copies of an order. A repetition changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WithdrawalRequest {
    /// The copies that the customer keeps of each line that it is about.
    pub lines: Vec<Remainder>,
    /// The day on which the customer sent it, if it is a letter.
    pub letter_day: Option<Date>,
}

impl WithdrawalRequest {
    /// Whether the order has a withdrawal that leaves no more copies than this one.
    pub(crate) fn is_fulfilled(&self, order: &Order) -> bool {
        let is_recorded =
            |line: &Remainder| order.withdrawal_remainder(line.item).is_some_and(|copies| copies <= line.copies);
        self.lines.iter().any(is_recorded) && self.decide(order).is_none()
    }

    /// Returns the withdrawal to record; `None` if it would be about no copy.
    pub(crate) fn decide(&self, order: &Order) -> Option<Withdrawal> {
        let withdrawn_line = |item: ItemId| {
            let remaining = Remainder::smallest(&self.lines, item)?;
            let quantity = u64::from(withdrawable(order, item).saturating_sub(remaining)).try_into().ok()?;
            Some(WithdrawnLine { item, quantity, remaining })
        };
        let lines: Vec<WithdrawnLine> = order.lines.iter().filter_map(|line| withdrawn_line(line.item)).collect();
        (!lines.is_empty()).then_some(Withdrawal { lines, letter_day: self.letter_day })
    }
}

/// The copies of a book from whose purchase the customer can still withdraw.
pub fn withdrawable(order: &Order, item: ItemId) -> u32 {
    match order.fulfilment() {
        Fulfilment::Placed | Fulfilment::Packed | Fulfilment::Shipped => order.wanted_units(item),
        Fulfilment::Cancelled => 0,
    }
}

/// The time of the withdrawal that staff can undo: the last one, if they have recorded it themselves. An earlier one has to stay,
/// because later ones count from what it left.
pub fn undoable(order: &Order) -> Option<u64> {
    let (at_ms, withdrawal) = order.withdrawals().last()?;
    withdrawal.letter_day.map(|_| at_ms)
}

/// Why a withdrawal may be late.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lateness {
    /// The books were collected, and the period ended on this day.
    AfterLastDay(Date),
    /// The books were sent, and it is in time only if they arrived on this day or later.
    UnlessArrivedFrom(Date),
}

/// Returns why the withdrawal that was recorded at `at_ms` may be late; `None` if it is certainly in time.
pub fn lateness(order: &Order, at_ms: u64, withdrawal: &Withdrawal, zone: &Zone, days: u16) -> Option<Lateness> {
    let days = i32::from(days);
    let sent = withdrawal.letter_day.unwrap_or_else(|| zone.day(order.clock_ms(at_ms)));
    let last = last_day(zone.day(order.reached_ms()), days);
    if order.fulfilment() != Fulfilment::Shipped || sent <= last {
        return None;
    }
    if !order.is_delivery() {
        return Some(Lateness::AfterLastDay(last));
    }
    // A weekend adds at most two days.
    let mut arrivals = (0..=2).rev().map(|extra| add_days(sent, -days - extra));
    arrivals.find(|arrival| sent <= last_day(*arrival, days)).map(Lateness::UnlessArrivedFrom)
}

/// The last day of the period for books that arrived on this day. It is a working day.
fn last_day(arrival: Date, days: i32) -> Date {
    let day = add_days(arrival, days);
    match day.weekday() {
        Weekday::Saturday => add_days(day, 2),
        Weekday::Sunday => add_days(day, 1),
        _ => day,
    }
}

/// The part of the delivery charge that the shop may keep if all copies come back.
///
/// Under a statutory right, that is only what the customer paid beyond the cheapest rate on offer (Directive 2011/83, article 13;
/// regulation 34 of the British Consumer Contracts Regulations 2013).
pub fn keepable_delivery(order: &Order, policy: ReturnPolicy) -> Money {
    let ordered = order.ordered();
    if !policy.is_statutory {
        return ordered.delivery;
    }
    let alternatives = order.sold_rate().into_iter().flat_map(|rate| &rate.alternatives);
    let cheapest = alternatives.map(|tariff| tariff.price_for(goods_cents(&ordered.lines))).min();
    let extra_cents = cheapest.map_or(0, |price| ordered.delivery.cents().saturating_sub(price.cents()));
    Money::from_cents(extra_cents.into()).unwrap_or_default()
}

#[cfg(test)]
mod tests;
