//! `/desk/reports/{file}`: the takings by day, the invoices and credit notes, and the reorder list of a period, as CSV.

use crate::access::{redirect_to_sign_in, session};
use crate::csv;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::booking::Method;
use domain::calendar::{add_days, parse_day};
use domain::money::has_decimals;
use domain::tax::Exemption;
use domain::{Problem, ProblemKind};
use futures::stream;
use order_rules::report::{Period, PlaceOfSupply, Report, Takings, TaxedAmount};
use serde::Deserialize;
use serve::input::parse_pairs;
use shop::browse::Book;
use shop::settings::ShopSettings;
use shop::{Shop, payment};
use std::sync::Arc;
use web::failure::PageRefusal;
use web::visitor;

/// Days of a report without dates.
const DEFAULT_DAYS: i32 = 30;

#[derive(Deserialize)]
struct Dates {
    from: Option<String>,
    to: Option<String>,
}

impl Dates {
    fn period(self, default: Period) -> Option<Period> {
        let first = self.from.map_or(Some(default.first), |text| parse_day(&text))?;
        let last = self.to.map_or(Some(default.last), |text| parse_day(&text))?;
        (first <= last).then_some(Period { first, last, ..default })
    }
}

/// The period that ends today.
pub(super) fn default_period(settings: &ShopSettings) -> Period {
    let last = settings.today();
    Period { first: add_days(last, 1 - DEFAULT_DAYS), last, zone: settings.zone().clone() }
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
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let period = dates
        .period(default_period(&settings))
        .ok_or_else(|| Problem::invalid("from", visitor::texts(&request).desk_today().invalid_period()))?;
    let report = shop.orders.report(&period);
    let table = match file.as_str() {
        "takings.csv" => takings(&report.await?, &shop.currency),
        "invoices.csv" => invoices(&report.await?, &shop.currency),
        "reorder.csv" => reorder(&shop.orders.best_sellers(&report.await?, usize::MAX).await?),
        _ => return Err(Problem::definite(404, ProblemKind::NoSuchReport, "There is no such report.").into()),
    };
    Ok(csv::file(&file, stream::iter([Ok(table.into())])))
}

/// New columns go at the end, because programs may read them by position.
const AMOUNT_COLUMNS: [&str; 9] =
    ["vat_percent", "net", "vat", "gross", "currency", "country", "region", "payment", "exemption"];

/// Returns a row that ends with [`AMOUNT_COLUMNS`].
fn row_with_amount(
    cells: &[&str],
    amount: TaxedAmount,
    currency: &str,
    place: &PlaceOfSupply,
    payment: &str,
) -> String {
    let TaxedAmount { tax, gross, tax_cents } = amount;
    let last_cells = [
        tax.map(|tax| tax.rate.to_string()).unwrap_or_default(),
        decimal(gross - tax_cents, currency),
        decimal(tax_cents, currency),
        decimal(gross, currency),
        currency.into(),
        place.country.map(String::from).unwrap_or_default(),
        place.region.clone().unwrap_or_default(),
        payment.into(),
        tax.and_then(|tax| tax.exemption).map(Exemption::as_str).unwrap_or_default().into(),
    ];
    csv::row(cells.iter().copied().chain(last_cells.iter().map(String::as_str)))
}

/// Formats cents for a spreadsheet: `-12.50`, and `1234` for yen.
fn decimal(cents: i64, currency: &str) -> String {
    let whole = format!("{}{}", if cents < 0 { "-" } else { "" }, cents.abs() / 100);
    match cents.abs() % 100 {
        0 if !has_decimals(currency) => whole,
        hundredths => format!("{whole}.{hundredths:02}"),
    }
}

fn takings(report: &Report, currency: &str) -> String {
    let mut table = csv::row(["day"].into_iter().chain(AMOUNT_COLUMNS));
    for (day, figures) in &report.days {
        for Takings { place, method, amount } in &figures.takings {
            let method = method.map(Method::as_str).unwrap_or_default();
            table += &row_with_amount(&[&day.to_string()], *amount, currency, place, method);
        }
    }
    table
}

/// A document has a row for each of its rates.
fn invoices(report: &Report, currency: &str) -> String {
    let mut table = csv::row(["number", "day", "kind", "order", "replaced_by"].into_iter().chain(AMOUNT_COLUMNS));
    for (number, listed) in &report.documents {
        let kind = match (listed.is_invoice, listed.amounts.iter().map(|amount| amount.gross).sum::<i64>()) {
            (true, _) => "invoice",
            (false, ..=0) => "credit note",
            (false, 1..) => "correction",
        };
        let cells = [
            number,
            &listed.day.to_string(),
            kind,
            &listed.order.short(),
            listed.replaced_by.as_deref().unwrap_or_default(),
        ];
        let currency = if listed.currency.is_empty() { currency } else { &listed.currency };
        let payment = listed.payment.map(payment::form_value).unwrap_or_default();
        for amount in &listed.amounts {
            table += &row_with_amount(&cells, *amount, currency, &listed.place, payment);
        }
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
