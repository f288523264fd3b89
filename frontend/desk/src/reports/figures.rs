//! The figures of a report as the page shows them. This module does no I/O.

use super::chart::{Chart, ChartDay};
use crate::orders::payments::method_name;
use domain::billing::signed;
use domain::booking::Direction;
use domain::calendar::Date;
use order_rules::report::{Bridge, Day, Period, Report};
use std::collections::BTreeMap;
use std::iter::successors;
use text::{Fact, Texts};

/// The sales of the website or of the counter, or both.
pub(super) struct ChannelSum {
    /// Its class in the style sheet.
    pub(super) style: &'static str,
    pub(super) label: &'static str,
    pub(super) amount: String,
    pub(super) copies: String,
}

pub(super) struct DayRow {
    pub(super) day: String,
    pub(super) web: String,
    pub(super) counter: String,
    pub(super) takings: String,
}

/// The way from the website's sales to another sum.
pub(super) struct BridgeView {
    /// The differences that are not zero.
    pub(super) rows: Vec<(String, String)>,
    pub(super) total: String,
}

pub(super) struct Figures {
    pub(super) sums: [ChannelSum; 3],
    pub(super) chart: Chart,
    /// The days with sales or takings.
    pub(super) days: Vec<DayRow>,
    pub(super) to_takings: BridgeView,
    /// The takings by the way in which they were paid.
    pub(super) methods: Vec<Fact>,
    pub(super) to_documents: BridgeView,
    pub(super) invoiced_tax: String,
    /// The sentence about test payments, if there are any.
    pub(super) test_payments: Option<String>,
}

fn takings(day: &Day) -> i64 {
    day.takings.iter().filter(|takings| !takings.is_test).map(|takings| takings.amount.gross).sum()
}

impl Figures {
    pub(super) fn new(texts: Texts, currency: &str, report: &Report, period: &Period, today: Date) -> Self {
        let words = texts.desk_reports();
        let money = |cents| texts.signed_money(cents, currency);
        let row = |(date, day): (&Date, &Day)| DayRow {
            day: texts.day(*date),
            web: money(signed(day.sales_cents - day.counter_cents)),
            counter: money(signed(day.counter_cents)),
            takings: money(takings(day)),
        };
        let invoiced = || report.documents.values().filter(|listed| !listed.is_test).flat_map(|listed| &listed.amounts);
        let payments =
            report.payments.iter().filter(|payment| payment.is_test && payment.booking.direction == Direction::Payment);
        let test_cents: Vec<i64> =
            payments.filter(|payment| !payment.is_reversal).map(|payment| payment.booking.takings()).collect();
        let bridge =
            |bridge: &Bridge, labels: [&str; 8], total| BridgeView::new(texts, currency, bridge, labels, total);
        Self {
            sums: sums(texts, currency, report),
            chart: Chart::from_days(texts, currency, &every_day(report, period), Some(today)),
            days: report.days.iter().map(row).collect(),
            to_takings: bridge(&report.to_takings, words.way_to_money(), report.days.values().map(takings).sum()),
            methods: methods(texts, currency, report),
            to_documents: bridge(
                &report.to_documents,
                words.way_to_invoices(),
                invoiced().map(|amount| amount.gross).sum(),
            ),
            invoiced_tax: money(invoiced().map(|amount| amount.tax_cents).sum()),
            test_payments: (!test_cents.is_empty())
                .then(|| words.test_payments(test_cents.len() as u64, money(test_cents.iter().sum()))),
        }
    }
}

impl BridgeView {
    /// `labels` are in the order of the bridge's fields.
    fn new(texts: Texts, currency: &str, bridge: &Bridge, labels: [&str; 8], total: i64) -> Self {
        let Bridge {
            open,
            open_orders,
            anonymous,
            lost,
            beforehand,
            surplus,
            for_earlier,
            back_for_earlier,
            for_later,
        } = *bridge;
        let mut labels = labels.map(str::to_owned);
        labels[0] = format!("{} ({})", labels[0], texts.desk_reports().orders(open_orders));
        let amounts = [open, anonymous, lost, beforehand, surplus, for_earlier, back_for_earlier, for_later];
        let amount =
            |cents: i64| format!("{}{}", if cents > 0 { "+" } else { "" }, texts.signed_money(cents, currency));
        let rows = labels.into_iter().zip(amounts).filter(|(_, cents)| *cents != 0);
        Self {
            rows: rows.map(|(label, cents)| (label, amount(cents))).collect(),
            total: texts.signed_money(total, currency),
        }
    }
}

/// Returns the sales of the website, those of the counter, and both.
fn sums(texts: Texts, currency: &str, report: &Report) -> [ChannelSum; 3] {
    let words = texts.desk_reports();
    let of_days = |figure: fn(&Day) -> u64| report.days.values().map(figure).sum::<u64>();
    let (all, counter) = (of_days(|day| day.sales_cents), of_days(|day| day.counter_cents));
    let copies: u64 = report.sold.values().sum();
    let counter_copies: u64 = report.by_title.titles.values().map(|title| title.counter.copies).sum();
    let web_orders = words.orders(of_days(|day| day.orders - day.counter_orders));
    let sum = |style, label, cents, copies| ChannelSum { style, label, amount: texts.money(cents, currency), copies };
    [
        sum("web", words.website(), all - counter, words.copies_in(words.copies(copies - counter_copies), web_orders)),
        sum("counter", words.counter(), counter, words.copies(counter_copies)),
        sum("all", words.all_sales(), all, words.copies(copies)),
    ]
}

fn methods(texts: Texts, currency: &str, report: &Report) -> Vec<Fact> {
    let mut methods = BTreeMap::<&str, i64>::new();
    for takings in report.days.values().flat_map(|day| &day.takings).filter(|takings| !takings.is_test) {
        let name = takings.method.map_or(texts.desk_reports().unknown_method(), |method| method_name(texts, method));
        *methods.entry(name).or_default() += takings.amount.gross;
    }
    methods.into_iter().map(|(label, cents)| Fact { label, value: texts.signed_money(cents, currency) }).collect()
}

/// Returns the sales of each day of the period, also of those without any.
fn every_day(report: &Report, period: &Period) -> Vec<ChartDay> {
    let sales = |day| {
        let (cents, counter_cents) =
            report.days.get(&day).map_or((0, 0), |sums| (sums.sales_cents, sums.counter_cents));
        ChartDay { day, cents, counter_cents }
    };
    successors(Some(period.first), |day| day.tomorrow().ok()).take_while(|day| *day <= period.last).map(sales).collect()
}
