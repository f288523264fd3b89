//! The example of a file with books, as a table on the page and as a download.

use crate::book_price::format_price;
use actix_web::HttpResponse;
use actix_web::web::Bytes;
use desk_frame::access::Administrator;
use desk_frame::csv;
use domain::Money;
use domain::csv::Dialect;
use domain::money::has_decimals;
use futures::stream;
use text::Texts;

/// The rows of the example.
pub(super) struct Example {
    pub(super) header: [&'static str; 7],
    pub(super) books: [[String; 7]; 2],
}

impl Example {
    /// Two invented books. No country has the ISBNs that begin with 979-9, and the hyphen keeps a spreadsheet from
    /// shortening them.
    pub(super) fn new(texts: Texts, currency: &str) -> Self {
        let words = texts.desk_imports();
        let factor = if has_decimals(currency) { 1 } else { 100 };
        let price = |cents: u64| format_price(texts, currency, Money::from_cents(cents * factor).unwrap_or_default());
        let header = [
            words.example_isbn_column(),
            words.example_title_column(),
            words.example_author_column(),
            words.example_price_column(),
            words.example_copies_column(),
            words.example_topic_column(),
            words.example_shelf_column(),
        ];
        let first = [
            "979-9000000011",
            words.first_example_title(),
            words.first_example_author(),
            price(1890).as_str(),
            "3",
            words.first_example_topic(),
            "A1",
        ]
        .map(str::to_owned);
        let second = [
            "979-9000000028",
            words.second_example_title(),
            words.second_example_author(),
            price(2400).as_str(),
            "1",
            words.second_example_topic(),
            "C4",
        ]
        .map(str::to_owned);
        Self { header, books: [first, second] }
    }
}

pub(crate) async fn download(Administrator(desk): Administrator) -> HttpResponse {
    // Spreadsheets expect semicolons where numbers have a decimal comma.
    let dialect = if desk.texts.formats().decimal_separator() == "," { Dialect::Semicolon } else { Dialect::Comma };
    let Example { header, books } = Example::new(desk.texts, &desk.shop.currency);
    let mut file = dialect.row(header);
    file.extend(books.map(|cells| dialect.row(cells)));
    csv::file("example.csv", stream::once(std::future::ready(Ok(Bytes::from(file)))))
}
