//! The parameters of `/desk/orders` and `/desk/orders.csv`: which orders to show, and which page of them.

use crate::orders::work_lists::{self, format_position, parse_position};
use domain::calendar::{Zone, add_days};
use domain::{ItemId, Problem};
use order_rules::report::Period;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;
use serve::input::parse_pairs;
use shop::order_reader::listing::{HandoverFilter, OrderFilter, Page, PaymentFilter, Tab, WorkPosition};
use text::Texts;

/// Orders per page.
pub(crate) const PAGE_SIZE: u32 = 50;
/// The values of the parameter `handover`.
pub(super) const HANDOVERS: [HandoverFilter; 3] =
    [HandoverFilter::Collection, HandoverFilter::Delivery, HandoverFilter::Counter];
/// The values of the parameter `payment`.
pub(super) const PAYMENTS: [PaymentFilter; 4] =
    [PaymentFilter::Paid, PaymentFilter::Due, PaymentFilter::RefundDue, PaymentFilter::Refunded];
/// The values of the parameter `days`.
pub(super) const PERIODS: [u16; 4] = [1, 7, 30, 365];
/// The characters that are escaped in the value of a parameter.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b',');

/// A list or a search, and a page of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ListQuery {
    pub(crate) tab: Tab,
    /// Only orders of the last days, of which today is one.
    pub(crate) days: Option<u16>,
    pub(crate) handover: Option<HandoverFilter>,
    pub(crate) payment: Option<PaymentFilter>,
    pub(crate) book: Option<ItemId>,
    /// Whether `counter=no` asks a file to leave sales at the counter out, as its page does.
    pub(crate) is_without_counter: bool,
    /// The text in the search box. A search ignores the tab and the filters.
    pub(crate) search: String,
    /// The number of the page, unless it is the first.
    pub(crate) page: Option<u32>,
    /// The position after which the page begins.
    pub(crate) after: Option<WorkPosition>,
}

/// The parameters as they are sent. A form sends an empty value for "any".
#[derive(Default, Deserialize)]
#[serde(default)]
struct Parameters {
    tab: String,
    state: String,
    to_do: String,
    days: String,
    handover: String,
    payment: String,
    book: String,
    counter: String,
    q: String,
    page: String,
    after: String,
}

impl ListQuery {
    /// Parses a query string. Fails with 422 and the name of the parameter if it has an unknown value.
    pub(crate) fn parse(texts: Texts, query: &str) -> Result<Self, Problem> {
        let sent: Parameters = parse_pairs(query.as_bytes())?;
        let list = |name: &'static str, value: &str| {
            optional(texts, name, value, |text| {
                Tab::all().find(|tab| work_lists::parameter(*tab).unwrap_or(("tab", "all")) == (name, text))
            })
        };
        let tab = list("to_do", &sent.to_do)?.or(list("state", &sent.state)?).or(list("tab", &sent.tab)?);
        Ok(Self {
            tab: tab.unwrap_or_default(),
            days: optional(texts, "days", &sent.days, |text| text.parse().ok().filter(|days| PERIODS.contains(days)))?,
            handover: optional(texts, "handover", &sent.handover, |text| {
                HANDOVERS.into_iter().find(|handover| handover_value(*handover) == text)
            })?,
            payment: optional(texts, "payment", &sent.payment, |text| {
                PAYMENTS.into_iter().find(|payment| payment_value(*payment) == text)
            })?,
            book: optional(texts, "book", &sent.book, |text| text.parse().ok())?,
            is_without_counter: optional(texts, "counter", &sent.counter, |text| (text == "no").then_some(()))?
                .is_some(),
            search: sent.q.trim().to_owned(),
            page: optional(texts, "page", &sent.page, |text| text.parse::<u32>().ok())?.filter(|page| *page > 1),
            after: optional(texts, "after", &sent.after, parse_position)?,
        })
    }

    /// Whether anything but the tab limits the orders.
    pub(super) const fn has_filters(&self) -> bool {
        self.days.is_some() || self.handover.is_some() || self.payment.is_some() || self.book.is_some()
    }

    /// Returns the orders that this query selects at a time in Unix milliseconds.
    pub(crate) fn filter(&self, zone: &Zone, now_ms: u64) -> OrderFilter {
        let today = zone.day(now_ms);
        let period = |days| Period { first: add_days(today, 1 - i32::from(days)), last: today, zone: zone.clone() };
        OrderFilter {
            tab: self.tab,
            period: self.days.map(period),
            handover: self.handover,
            payment: self.payment,
            book: self.book,
            is_without_counter: self.is_without_counter,
        }
    }

    /// Whether the page leaves sales at the counter out. A day at the till would bury the orders.
    pub(super) const fn hides_counter_sales(&self) -> bool {
        matches!(self.tab, Tab::All | Tab::Closed) && self.handover.is_none() && self.book.is_none()
    }

    /// Returns the part of the list to show.
    pub(crate) fn part(&self) -> Page {
        Page { number: self.page.unwrap_or(1), size: PAGE_SIZE, after: self.after }
    }

    /// Returns the same list at a page, from 1.
    pub(crate) fn at_page(&self, number: u64) -> Self {
        let page = u32::try_from(number).ok().filter(|page| *page > 1);
        Self { page, after: None, ..self.clone() }
    }

    pub(crate) fn encode(&self) -> String {
        self.encode_with(&[])
    }

    /// Returns the query string, with further parameters.
    pub(crate) fn encode_with(&self, further: &[(&str, String)]) -> String {
        encode_pairs(&[&self.parameters(), further].concat())
    }

    pub(super) fn parameters(&self) -> Vec<(&'static str, String)> {
        let (list, name) = work_lists::parameter(self.tab).unwrap_or_default();
        let own = [
            (list, Some(name.to_owned())),
            ("days", self.days.map(|days| days.to_string())),
            ("handover", self.handover.map(|handover| handover_value(handover).to_owned())),
            ("payment", self.payment.map(|payment| payment_value(payment).to_owned())),
            ("book", self.book.map(|book| book.to_string())),
            ("counter", self.is_without_counter.then(|| "no".into())),
            ("q", Some(self.search.clone())),
            ("page", self.page.map(|page| page.to_string())),
            ("after", self.after.map(format_position)),
        ];
        own.into_iter().filter_map(|(name, value)| Some((name, value.filter(|value| !value.is_empty())?))).collect()
    }

    /// Returns the address of this page.
    pub(crate) fn href(&self) -> String {
        address("/desk/orders", &self.encode())
    }
}

/// Returns a query string without the parameters that are empty.
pub(crate) fn encode_pairs(pairs: &[(&str, String)]) -> String {
    let given = pairs.iter().filter(|(_, value)| !value.is_empty());
    let pairs: Vec<String> =
        given.map(|(name, value)| format!("{name}={}", utf8_percent_encode(value, ESCAPED))).collect();
    pairs.join("&")
}

/// Joins a path and a query string, which may be empty.
pub(crate) fn address(path: &str, query: &str) -> String {
    if query.is_empty() { path.to_owned() } else { format!("{path}?{query}") }
}

/// Parses the value of a parameter, unless it is empty.
pub(crate) fn optional<T>(
    texts: Texts,
    name: &str,
    value: &str,
    parse: impl FnOnce(&str) -> Option<T>,
) -> Result<Option<T>, Problem> {
    if value.is_empty() {
        return Ok(None);
    }
    parse(value).map(Some).ok_or_else(|| Problem::invalid(name, texts.desk_lists().unknown_list()))
}

pub(super) const fn handover_value(handover: HandoverFilter) -> &'static str {
    match handover {
        HandoverFilter::Collection => "collection",
        HandoverFilter::Delivery => "delivery",
        HandoverFilter::Counter => "counter",
    }
}

pub(super) const fn payment_value(payment: PaymentFilter) -> &'static str {
    match payment {
        PaymentFilter::Paid => "paid",
        PaymentFilter::Due => "open",
        PaymentFilter::RefundDue => "refund-due",
        PaymentFilter::Refunded => "refunded",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::ENGLISH;

    #[test]
    fn a_query_is_encoded_as_it_was_parsed() {
        for query in [
            "",
            "tab=to-pack&days=7&handover=delivery&payment=open&book=3&page=2",
            "state=placed&after=5-27",
            "to_do=refund",
            "q=Kim%20%26%20Co",
        ] {
            assert_eq!(ListQuery::parse(ENGLISH, query).expect(query).encode(), query);
        }
        assert_eq!(ListQuery::parse(ENGLISH, "tab=all&days=&page=1").ok(), Some(ListQuery::default()));
    }

    #[test]
    fn an_unknown_value_is_rejected_with_its_name() {
        for query in ["state=Packed", "state=to-pack", "to_do=x", "days=0", "payment=x", "page=-1", "after=x"] {
            let problem = ListQuery::parse(ENGLISH, query).expect_err(query);
            assert_eq!((problem.status, problem.field.as_deref()), (422, query.split('=').next()));
        }
    }

    #[test]
    fn the_last_seven_days_end_today_in_the_zone_of_the_shop() {
        let query = ListQuery { days: Some(7), ..ListQuery::default() };
        let zone: Zone = "Europe/Berlin".parse().expect("a zone");
        // 2026-12-31, 23:30 UTC.
        let period = query.filter(&zone, 1_798_759_800_000).period.expect("a period");
        assert_eq!([period.first, period.last].map(|day| day.to_string()), ["2026-12-26", "2027-01-01"]);
    }
}
