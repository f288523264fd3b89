//! `/desk/reports/{file}`: the takings by day, the invoices and credit notes, and the reorder list of a period, as CSV.

use crate::access::{redirect_to_sign_in, session};
use crate::csv;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::{Problem, ProblemKind};
use futures::stream;
use order_rules::report::{Period, Report, Taxed, day_of};
use order_rules::tasks::DAY_MS;
use serde::Deserialize;
use serve::clock;
use serve::input::parse_pairs;
use shop::Shop;
use shop::browse::Book;
use shop::settings::parse_date;
use std::sync::Arc;
use text::formats::utc;
use time::Date;
use web::failure::PageRefusal;
use web::visitor;

/// Days of a report without dates.
const DEFAULT_DAYS: u32 = 30;

#[derive(Deserialize)]
struct Dates {
    from: Option<String>,
    to: Option<String>,
}

impl Dates {
    fn period(self) -> Option<Period> {
        let day = |text: String| u32::try_from((parse_date(&text)? - date(0)).whole_days()).ok();
        let Period { first, last } = default_period();
        let (first, last) = (self.from.map_or(Some(first), day)?, self.to.map_or(Some(last), day)?);
        (first <= last).then_some(Period { first, last })
    }
}

/// The period that ends today.
pub(super) fn default_period() -> Period {
    let last = day_of(clock::now_ms());
    Period { first: last.saturating_sub(DEFAULT_DAYS - 1), last }
}

/// The date of a day in a report.
pub(super) fn date(day: u32) -> Date {
    utc(u64::from(day) * DAY_MS).date()
}

pub(super) async fn download(
    shop: Data<Shop>,
    file: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    if session(&shop, &request).is_none() {
        return Ok(redirect_to_sign_in());
    }
    let dates: Dates = parse_pairs(request.query_string().as_bytes())?;
    let period = dates
        .period()
        .ok_or_else(|| Problem::invalid("from", visitor::texts(&request).desk_today().invalid_period()))?;
    let report = shop.orders.report(period);
    let table = match file.as_str() {
        "takings.csv" => takings(&report.await?, &shop.currency),
        "invoices.csv" => invoices(&report.await?, &shop.currency),
        "reorder.csv" => reorder(&shop.orders.best_sellers(&report.await?, usize::MAX).await?),
        _ => return Err(Problem::definite(404, ProblemKind::NoSuchReport, "There is no such report.").into()),
    };
    Ok(csv::file(&file, stream::iter([Ok(table.into())])))
}

const AMOUNT_COLUMNS: [&str; 5] = ["vat_percent", "net", "vat", "gross", "currency"];

/// Returns a row that ends with [`AMOUNT_COLUMNS`].
fn row_with_amount(cells: &[&str], Taxed { rate, gross, tax }: Taxed, currency: &str) -> String {
    let decimal =
        |cents: i64| format!("{}{}.{:02}", if cents < 0 { "-" } else { "" }, cents.abs() / 100, cents.abs() % 100);
    let amounts =
        [rate.map(|rate| rate.to_string()).unwrap_or_default(), decimal(gross - tax), decimal(tax), decimal(gross)];
    csv::row(cells.iter().copied().chain(amounts.iter().map(String::as_str)).chain([currency]))
}

fn takings(report: &Report, currency: &str) -> String {
    let mut table = csv::row(["day"].into_iter().chain(AMOUNT_COLUMNS));
    for (day, figures) in &report.days {
        table.extend(
            figures.takings.iter().map(|amount| row_with_amount(&[&date(*day).to_string()], *amount, currency)),
        );
    }
    table
}

fn invoices(report: &Report, currency: &str) -> String {
    let mut table = csv::row(["number", "day", "kind", "order", "replaced_by"].into_iter().chain(AMOUNT_COLUMNS));
    for (number, listed) in &report.documents {
        let kind = if listed.is_invoice { "invoice" } else { "credit note" };
        let cells = [
            number,
            &date(listed.day).to_string(),
            kind,
            &listed.order.short(),
            listed.replaced_by.as_deref().unwrap_or_default(),
        ];
        let currency = if listed.currency.is_empty() { currency } else { &listed.currency };
        table += &row_with_amount(&cells, listed.amount, currency);
    }
    table
}

fn reorder(sold: &[(Arc<Book>, u64)]) -> String {
    let mut table = csv::row(["id", "isbn", "title", "authors", "publisher", "sold", "left"]);
    for (book, copies) in sold {
        let book = book.state();
        // Without a hyphen, spreadsheets shorten an ISBN to 9.78E+12.
        let isbn = book.isbn.value.map(|isbn| isbn.to_string()).map(|isbn| format!("{}-{}", &isbn[..3], &isbn[3..]));
        table += &csv::row([
            book.id.to_string().as_str(),
            &isbn.unwrap_or_default(),
            &book.title.value,
            &book.authors.value,
            &book.publisher.value,
            &copies.to_string(),
            &book.count().to_string(),
        ]);
    }
    table
}
