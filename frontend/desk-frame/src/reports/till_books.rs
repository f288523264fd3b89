//! `/desk/till/books.csv`: the books in stock, for a till to load, each under the code that staff will scan.

use super::stock::shelved_books;
use crate::csv::{self, decimal};
use actix_web::HttpResponse;
use actix_web::web::Data;
use document_text::labels::Label;
use domain::csv::Dialect;
use domain::{ItemState, Problem};
use shop::Shop;
use text::Texts;
use wire::count::ShelfStock;

pub async fn file(shop: Data<Shop>, texts: Texts, dialect: Dialect) -> Result<HttpResponse, Problem> {
    let row = move |shop: &Shop, book: &ItemState, _: ShelfStock| {
        if book.is_archived() {
            return String::new();
        }
        let label = Label::new(texts, &shop.currency, book).number;
        // A new book has the publisher's barcode, and only a label with its SKU if staff have printed one.
        let barcode = book.isbn.value.filter(|_| book.is_new()).map_or_else(|| label.clone(), String::from);
        let price = decimal(book.price_at(serve::clock::now_ms()).cents().into(), &shop.currency);
        dialect.row([barcode, texts.offer_title(book), dialect.number(&price), label])
    };
    Ok(csv::file("till-books.csv", shelved_books(shop, dialect.row(["barcode", "title", "price", "sku"]), row).await?))
}
