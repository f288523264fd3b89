//! A book as a card in a list: cover, title, price and stock.

use shop::browse::Book;
use text::{StockWords, Texts};
use web::page::cover_href;

#[derive(Debug)]
pub(super) struct Card {
    /// The id of the book.
    pub(super) item: String,
    /// The address of its page.
    pub(super) href: String,
    /// The address of its cover.
    pub(super) cover: String,
    pub(super) title: String,
    /// Language tag; empty if unknown.
    pub(super) language: String,
    /// The authors; empty if unknown.
    pub(super) authors: String,
    /// `€12.50`.
    pub(super) price: String,
    pub(super) stock: StockWords,
    /// Whether the cover is loaded with the page. Other covers are loaded when the visitor scrolls near them.
    pub(super) in_sight: bool,
}

impl Card {
    pub(super) fn from_book(texts: Texts, book: &Book, currency: &str) -> Self {
        let state = book.state();
        Self {
            item: state.id.to_string(),
            href: format!("/books/{}", state.id),
            cover: cover_href(book),
            title: state.title.value.clone(),
            language: state.language.value.clone(),
            authors: texts.authors(&state.authors.value),
            price: texts.money(state.cost.value.cents().into(), currency),
            stock: StockWords::from_units(state.count()),
            in_sight: false,
        }
    }
}
