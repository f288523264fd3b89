//! The example of a file with books, as a table on the page and as a download.

use crate::book_price::format_price;
use actix_web::web::{Bytes, Data};
use actix_web::{HttpRequest, HttpResponse};
use desk::access::Administrator;
use desk::csv;
use domain::Money;
use domain::csv::Dialect;
use domain::money::has_decimals;
use futures::stream;
use shop::Shop;
use text::Texts;
use web::visitor;

/// Returns the names of the columns, and two invented books. No country has the ISBNs that begin with 979-9, and the hyphen
/// keeps a spreadsheet from shortening them.
pub(super) fn rows(texts: Texts, currency: &str) -> [[String; 7]; 3] {
    let factor = if has_decimals(currency) { 1 } else { 100 };
    let book = |isbn, [title, author, topic]: [&str; 3], cents: u64, copies, shelf| {
        let price = format_price(texts, currency, Money::from_cents(cents * factor).unwrap_or_default());
        [isbn, title, author, price.as_str(), copies, topic, shelf].map(str::to_owned)
    };
    [
        texts.desk_imports().example_columns().map(str::to_owned),
        book("979-9000000011", texts.desk_imports().first_example(), 1890, "3", "A1"),
        book("979-9000000028", texts.desk_imports().second_example(), 2400, "1", "C4"),
    ]
}

pub(crate) async fn download(_: Administrator, shop: Data<Shop>, request: HttpRequest) -> HttpResponse {
    let texts = visitor::texts(&request);
    // Spreadsheets expect semicolons where numbers have a decimal comma.
    let dialect = if texts.formats().decimal_separator() == "," { Dialect::Semicolon } else { Dialect::Comma };
    let file = rows(texts, &shop.currency).map(|cells| dialect.row(cells)).concat();
    csv::file("example.csv", stream::once(std::future::ready(Ok(Bytes::from(file)))))
}
