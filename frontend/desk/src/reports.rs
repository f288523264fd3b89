//! `/desk/reports`: the sales of a period as a chart, its takings, best sellers and discounts, and the links to its CSV files.

mod archive;
pub(crate) mod chart;
pub mod files;
pub(crate) mod period;
pub(crate) mod sellers;
pub(crate) mod stock;
mod titles;

use crate::access::{Administrator, Desk};
use crate::orders::payments::method_name;
use crate::page::{DeskFrame, Notice, PageResult, Section};
use actix_web::http::StatusCode;
use askama::Template;
use chart::Chart;
use domain::Problem;
use domain::calendar::{Date, add_days};
use order_rules::report::{Day, Period, Report};
use period::{ReportQuery, presets};
use sellers::SoldTitle;
use shop::order_reader::listing::DaySales;
use std::collections::BTreeMap;
use std::iter::successors;
use text::{Fact, Texts};
use web::field::Choice;
use web::page::private_page;

/// The number of best sellers on the page. The restock suggestions have all.
const BEST_SELLERS: usize = 10;
/// Maximum days of the page's period: ten years. The files have no limit.
const MAX_DAYS: i32 = 3_653;

#[derive(Template)]
#[template(path = "pages/desk/reports.html")]
struct ReportsPage {
    frame: DeskFrame,
    /// The usual periods.
    presets: Vec<PeriodLink>,
    /// The months for the tax adviser, this one first.
    months: Vec<Choice>,
    /// The days in the form.
    from: String,
    to: String,
    notice: Option<Notice>,
    /// `None` if the period is refused.
    figures: Option<Figures>,
}

struct PeriodLink {
    href: String,
    label: String,
    is_current: bool,
}

/// The figures of a period, as text.
struct Figures {
    sums: [Fact; 4],
    chart: Chart,
    /// The days with sales or takings.
    days: Vec<DayRow>,
    /// The takings by the way in which they were paid.
    methods: Vec<Fact>,
    takings: String,
    best_sellers: Vec<SoldTitle>,
    /// The number of titles that were sold.
    titles: usize,
    discounts: Option<titles::Discounts>,
    zone: String,
    /// The sales to consumers in other countries of the EU, for each year that has any.
    distance_sales: Vec<(i16, String)>,
    /// What the shop owes on gift cards; empty if it has none.
    gift_cards: Vec<Fact>,
}

struct DayRow {
    day: String,
    orders: String,
    sales: String,
    takings: String,
}

impl Figures {
    fn new(
        texts: Texts,
        currency: &str,
        report: &Report,
        period: &Period,
        today: Date,
        best_sellers: Vec<SoldTitle>,
    ) -> Self {
        let words = texts.desk_reports();
        let takings = |day: &Day| {
            day.takings.iter().filter(|takings| !takings.is_test).map(|takings| takings.amount.gross).sum::<i64>()
        };
        let orders: u64 = report.days.values().map(|day| day.orders).sum();
        let sales: u64 = report.days.values().map(|day| day.sales_cents).sum();
        let mut methods = BTreeMap::<&str, i64>::new();
        for takings in report.days.values().flat_map(|day| &day.takings).filter(|takings| !takings.is_test) {
            let name = takings.method.map_or(words.unknown_method(), |method| method_name(texts, method));
            *methods.entry(name).or_default() += takings.amount.gross;
        }
        let row = |(date, day): (&Date, &Day)| DayRow {
            day: texts.day(*date),
            orders: texts.number(day.orders),
            sales: texts.money(day.sales_cents, currency),
            takings: texts.signed_money(takings(day), currency),
        };
        Self {
            sums: [
                Fact { label: words.sales(), value: texts.money(sales, currency) },
                Fact { label: texts.desk().orders(), value: texts.number(orders) },
                Fact { label: words.copies(), value: texts.number(report.sold.values().sum()) },
                Fact { label: words.average(), value: texts.money(average_cents(sales, orders, currency), currency) },
            ],
            chart: Chart::from_days(texts, currency, &every_day(report, period), Some(today)),
            days: report.days.iter().map(row).collect(),
            methods: methods
                .into_iter()
                .map(|(label, cents)| Fact { label, value: texts.signed_money(cents, currency) })
                .collect(),
            takings: texts.signed_money(report.days.values().map(takings).sum(), currency),
            best_sellers,
            titles: report.sold.len(),
            discounts: titles::Discounts::new(texts, currency, &report.by_title),
            zone: texts.zone_name(&period.zone),
            distance_sales: Vec::new(),
            gift_cards: Vec::new(),
        }
    }
}

/// Returns the average value of an order, rounded to the currency's smallest coin.
fn average_cents(sales_cents: u64, orders: u64, currency: &str) -> u64 {
    let coin = domain::money::smallest_coin(currency);
    (sales_cents + orders * coin / 2).checked_div(orders * coin).unwrap_or(0) * coin
}

/// Returns the sales of each day of the period, also of those without any.
fn every_day(report: &Report, period: &Period) -> Vec<DaySales> {
    let sales = |day| {
        let (orders, gross_cents) = report.days.get(&day).map_or((0, 0), |sums| (sums.orders, sums.sales_cents));
        DaySales { day, orders, gross_cents }
    };
    successors(Some(period.first), |day| day.tomorrow().ok()).take_while(|day| *day <= period.last).map(sales).collect()
}

pub(super) async fn show(Administrator(desk): Administrator) -> PageResult {
    let texts = desk.texts;
    let query: ReportQuery = desk.query()?;
    let settings = desk.settings();
    let period = query.period(&settings);
    let (from, to) = match &period {
        Some(period) => (period.first.to_string(), period.last.to_string()),
        None => (query.from.unwrap_or_default(), query.to.unwrap_or_default()),
    };
    let (figures, refusal) = match period {
        None => (None, Some(texts.desk_reports().invalid_period())),
        Some(period) if period.last >= add_days(period.first, MAX_DAYS) => {
            (None, Some(texts.desk_reports().long_period()))
        }
        Some(period) => (Some(load(&desk, &period).await?), None),
    };
    let mut has_current = false;
    let preset = |(name, first, last): (String, Date, Date)| {
        let is_current = !has_current && first.to_string() == from && last.to_string() == to;
        has_current |= is_current;
        PeriodLink { href: format!("/desk/reports?from={first}&to={last}"), label: name, is_current }
    };
    let page = ReportsPage {
        frame: desk.frame(Section::Reports, texts.desk().reports()),
        months: period::months(texts, settings.today()),
        presets: presets(texts, settings.today()).map(preset).into(),
        from,
        to,
        notice: refusal.map(Notice::refusal),
        figures,
    };
    Ok(private_page(if refusal.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK }, &page))
}

async fn load(desk: &Desk, period: &Period) -> Result<Figures, Problem> {
    let shop = &desk.shop;
    let texts = desk.texts;
    let report = shop.order_reader.report(period).await?;
    let sold = shop.order_reader.best_sellers(&report.sold, BEST_SELLERS).await?;
    let best_sellers = sold.iter().map(|(book, copies)| SoldTitle::new(texts, book, *copies)).collect();
    let years = shop.order_reader.distance_sales().await?.into_iter().filter(|(_, cents)| *cents > 0);
    let mut gift_cards = Vec::new();
    if shop.settings.current().has_gift_cards() {
        gift_cards =
            crate::gift_cards::report::sums(texts, &shop.currency, shop.gift_cards.report(period).await?.total);
    }
    Ok(Figures {
        gift_cards,
        distance_sales: years.map(|(year, cents)| (year, texts.money(cents, &shop.currency))).collect(),
        ..Figures::new(texts, &shop.currency, &report, period, shop.settings.current().today(), best_sellers)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_average_order_is_rounded_to_a_coin() {
        assert_eq!(
            [(1_000, 3), (2_000, 3), (0, 0)].map(|(cents, orders)| average_cents(cents, orders, "€")),
            [333, 667, 0]
        );
        assert_eq!(average_cents(200_000, 3, "¥"), 66_700);
    }
}
