//! The ways from sales to money and to invoices, for orders whose steps fall before, into and after a period.

use super::{DAY, issue, one_back, record, shipped};
use crate::report::{Bridge, Period, Report};
use domain::DAY_MS;
use domain::booking::{Booking, Direction, Method};
use domain::calendar::{Zone, add_days};
use domain::event::EventKind;
use domain::order::Order;
use proptest::prelude::*;

/// The days of the period. Others are before or after it.
const DAYS: std::ops::RangeInclusive<i32> = 2..=3;

/// The days on which an order of 34.00 is placed, invoiced, paid, credited with 10.00 and refunded. It stops after `steps`.
#[derive(Debug)]
struct Story {
    days: Vec<i32>,
    steps: usize,
}

impl Story {
    fn order(&self, series: &str) -> Order {
        let ms = |day: i32| u64::from(day.unsigned_abs()) * DAY_MS;
        let mut order = Order { created_ms: ms(self.days[0]), ..shipped() };
        let book = |order: &mut Order, direction, cents| {
            let before = order.bookings().len();
            record(
                order,
                EventKind::Booked(Booking { before, direction, cents, method: Some(Method::Cash), form: None }),
            )
        };
        for (step, day) in self.days.iter().enumerate().take(self.steps + 1).skip(1) {
            let known = order.events.len();
            assert!(match step {
                1 => issue(&mut order, series),
                2 => book(&mut order, Direction::Payment, 3400),
                3 => record(&mut order, one_back(0, true)) && issue(&mut order, series),
                _ => book(&mut order, Direction::Refund, 1000),
            });
            for event in &mut order.events[known..] {
                event.at_ms += ms(*day);
                if let EventKind::Issued(document) = &mut event.kind {
                    document.day = Some(add_days(DAY, *day));
                }
            }
        }
        order
    }

    /// Adds the rows that follow from the steps that bring 34.00 and take 10.00 back.
    fn expect(&self, bridge: &mut Bridge, [plus, minus]: [usize; 2]) {
        let amount =
            |step: usize, cents: i64, last: i32| if step <= self.steps && self.days[step] <= last { cents } else { 0 };
        let within = |step, cents| amount(step, cents, *DAYS.end()) - amount(step, cents, DAYS.start() - 1);
        if DAYS.contains(&self.days[0]) {
            let difference = within(plus, 3400) - within(minus, 1000) - (3400 - amount(3, 1000, i32::MAX));
            bridge.surplus += difference.max(0);
            bridge.open += difference.min(0);
            bridge.open_orders += u64::from(difference < 0);
        } else {
            bridge.for_earlier += within(plus, 3400);
            bridge.back_for_earlier -= within(minus, 1000);
        }
    }
}

fn period() -> Period {
    Period { first: add_days(DAY, *DAYS.start()), last: add_days(DAY, *DAYS.end()), zone: Zone::UTC }
}

fn sum(bridge: &Bridge) -> i64 {
    let Bridge { open, open_orders: _, anonymous, lost, beforehand, surplus, for_earlier, back_for_earlier, for_later } =
        *bridge;
    open + anonymous + lost + beforehand + surplus + for_earlier + back_for_earlier + for_later
}

fn stories() -> impl Strategy<Value = Vec<Story>> {
    let story = (prop::collection::vec(0..6, 5), 0..5_usize).prop_map(|(mut days, steps)| {
        days.sort_unstable();
        Story { days, steps }
    });
    prop::collection::vec(story, 0..8)
}

proptest! {
    #[test]
    fn every_row_is_counted_from_the_orders_and_they_add_up(stories in stories()) {
        let (mut report, mut to_takings, mut to_documents) = <(Report, Bridge, Bridge)>::default();
        for (story, series) in stories.iter().zip('A'..) {
            report.add(&story.order(&series.to_string()), &period());
            story.expect(&mut to_takings, [2, 4]);
            story.expect(&mut to_documents, [1, 3]);
        }
        prop_assert_eq!((report.to_takings, report.to_documents), (to_takings, to_documents));
        let sales: i64 = report.days.values().map(|day| day.sales_cents.cast_signed()).sum();
        let takings = report.days.values().flat_map(|day| &day.takings).map(|takings| takings.amount.gross);
        let documents = report.documents.values().flat_map(|listed| &listed.amounts).map(|amount| amount.gross);
        prop_assert_eq!((sales + sum(&to_takings), sales + sum(&to_documents)), (takings.sum(), documents.sum()));
    }
}

#[test]
fn a_deposit_counts_ahead_of_its_sale_and_not_again_with_it() {
    let order = Story { days: vec![2; 5], steps: 2 }.order("A");
    let bridge = |sale_day: u64, first: i32, last: i32| {
        let mut report = Report::default();
        let period = Period { first: add_days(DAY, first), last: add_days(DAY, last), zone: Zone::UTC };
        report.add(&Order { created_ms: sale_day * DAY_MS, ..order.clone() }, &period);
        report.to_takings
    };
    assert_eq!(bridge(4, 2, 3), Bridge { for_later: 3400, ..Bridge::default() });
    assert_eq!(bridge(4, 4, 5), Bridge { beforehand: -3400, ..Bridge::default() });
}
