//! `/desk/reports/{file}`: the takings by day, the invoices and credit notes, and the reorder list of a period, as CSV.

use super::period::ReportQuery;
use crate::access::Administrator;
use crate::csv;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::booking::Method;
use domain::csv::{Dialect, isbn_cell};
use domain::money::has_decimals;
use domain::tax::Exemption;
use domain::{Problem, ProblemKind};
use futures::stream;
use order_rules::report::{PlaceOfSupply, Report, Takings, TaxedAmount};
use serve::input::parse_pairs;
use shop::browse::Book;
use shop::{Shop, payment};
use std::sync::Arc;
use web::failure::PageRefusal;
use web::visitor;

pub(crate) async fn download(
    _: Administrator,
    shop: Data<Shop>,
    file: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let query: ReportQuery = parse_pairs(request.query_string().as_bytes())?;
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let period = query
        .period(&settings)
        .ok_or_else(|| Problem::invalid("from", visitor::texts(&request).desk_reports().invalid_period()))?;
    let report = shop.order_reader.report(&period);
    let dialect = csv::dialect(&request)?;
    let table = match file.as_str() {
        "takings.csv" => takings(dialect, &report.await?, &shop.currency),
        "invoices.csv" => invoices(dialect, &report.await?, &shop.currency),
        "reorder.csv" => {
            let report = report.await?;
            let mut gone = report.sold.clone();
            for item in report.written_off.keys() {
                gone.entry(*item).or_default();
            }
            reorder(dialect, &shop.order_reader.best_sellers(&gone, usize::MAX).await?, &report)
        }
        _ => return Err(Problem::definite(404, ProblemKind::NoSuchReport, "There is no such report.").into()),
    };
    Ok(csv::file(&file, stream::iter([Ok(table.into())])))
}

/// New columns go at the end, because programs may read them by position.
const AMOUNT_COLUMNS: [&str; 9] =
    ["vat_percent", "net", "vat", "gross", "currency", "country", "region", "payment", "exemption"];

/// Returns the cells of [`AMOUNT_COLUMNS`].
fn amount_cells(
    dialect: Dialect,
    amount: TaxedAmount,
    currency: &str,
    place: &PlaceOfSupply,
    payment: &str,
) -> [String; 9] {
    let TaxedAmount { tax, gross, tax_cents } = amount;
    [
        tax.map(|tax| dialect.number(&tax.rate.to_string())).unwrap_or_default(),
        dialect.number(&decimal(gross - tax_cents, currency)),
        dialect.number(&decimal(tax_cents, currency)),
        dialect.number(&decimal(gross, currency)),
        currency.into(),
        place.country.map(String::from).unwrap_or_default(),
        place.region.clone().unwrap_or_default(),
        payment.into(),
        tax.and_then(|tax| tax.exemption).map(Exemption::as_str).unwrap_or_default().into(),
    ]
}

/// Formats cents for a spreadsheet: `-12.50`, and `1234` for yen.
fn decimal(cents: i64, currency: &str) -> String {
    let whole = format!("{}{}", if cents < 0 { "-" } else { "" }, cents.abs() / 100);
    match cents.abs() % 100 {
        0 if !has_decimals(currency) => whole,
        hundredths => format!("{whole}.{hundredths:02}"),
    }
}

fn takings(dialect: Dialect, report: &Report, currency: &str) -> String {
    let mut table = dialect.row(["day"].into_iter().chain(AMOUNT_COLUMNS).chain(["test"]));
    for (day, figures) in &report.days {
        let day = day.to_string();
        for Takings { place, method, is_test, amount } in &figures.takings {
            let method = method.map(Method::as_str).unwrap_or_default();
            let amount = amount_cells(dialect, *amount, currency, place, method);
            let cells = [day.as_str()].into_iter().chain(amount.iter().map(String::as_str));
            table += &dialect.row(cells.chain([csv::flag(*is_test)]));
        }
    }
    table
}

/// A document has a row for each of its rates.
fn invoices(dialect: Dialect, report: &Report, currency: &str) -> String {
    let columns = ["number", "day", "kind", "order", "replaced_by"].into_iter().chain(AMOUNT_COLUMNS);
    let mut table = dialect.row(columns.chain(["payment_reference", "test"]));
    for (number, listed) in &report.documents {
        let kind = match (listed.is_invoice, listed.amounts.iter().map(|amount| amount.gross).sum::<i64>()) {
            (true, _) => "invoice",
            (false, ..=0) => "credit note",
            (false, 1..) => "correction",
        };
        let cells: [&str; 5] = [
            number,
            &listed.day.to_string(),
            kind,
            &listed.order.short(),
            listed.replaced_by.as_deref().unwrap_or_default(),
        ];
        let currency = if listed.currency.is_empty() { currency } else { &listed.currency };
        let payment = listed.payment.map(payment::form_value).unwrap_or_default();
        let reference = listed.payment_reference.as_ref().map_or("", |reference| reference.0.as_str());
        for amount in &listed.amounts {
            let amount = amount_cells(dialect, *amount, currency, &listed.place, payment);
            let cells = cells.into_iter().chain(amount.iter().map(String::as_str));
            table += &dialect.row(cells.chain([reference, csv::flag(listed.is_test)]));
        }
    }
    table
}

fn reorder(dialect: Dialect, sold: &[(Arc<Book>, u64)], report: &Report) -> String {
    let mut table = dialect.row(["id", "isbn", "title", "authors", "publisher", "sold", "left", "written_off"]);
    for (book, copies) in sold.iter().filter(|(book, _)| book.state().is_new()) {
        let book = book.state();

        table += &dialect.row([
            book.id.to_string().as_str(),
            &isbn_cell(book.isbn.value),
            &book.title.value,
            &book.authors.value,
            &book.publisher.value,
            &copies.to_string(),
            &book.count().to_string(),
            &report.written_off.get(&book.id).unwrap_or(&0).to_string(),
        ]);
    }
    table
}
