//! A book as a card in a list: cover, title, price and stock.

use domain::{ItemState, offers};
use shop::Shop;
use shop::browse::Title;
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
    /// `2 used from €9.00`, the condition of the only copy, or nothing.
    pub(super) used: String,
    /// Whether customers have to see the condition before they buy.
    pub(super) is_used: bool,
    /// Whether the cover is loaded with the page. Other covers are loaded when the visitor scrolls near them.
    pub(super) in_sight: bool,
}

impl Card {
    /// The card leads to the new book while it has copies, and otherwise to the cheapest offer.
    pub(super) fn from_title(texts: Texts, title: &Title, shop: &Shop) -> Self {
        let currency = &shop.currency;
        let book = &title.book;
        let state = book.state();
        let money = |book: &ItemState| texts.money(book.cost.value.cents().into(), currency);
        let offer =
            if state.is_new() && state.count() > 0 { state } else { offers::cheapest(title.offers()).unwrap_or(state) };
        let used = || title.offers().filter(|book| !book.is_new());
        let used_copies: u64 = used().map(ItemState::count).sum();
        let used = offers::cheapest(used()).map(|cheapest| match used_copies {
            1 if !offer.is_new() => texts.condition(offer.condition.value).into(),
            _ => texts.used_books().used_from(texts.number(used_copies), money(cheapest)),
        });
        Self {
            item: offer.id.to_string(),
            href: format!("/books/{}", offer.id),
            cover: cover_href(book),
            title: state.title.value.clone(),
            language: state.language.value.clone(),
            authors: texts.authors(&state.authors.value),
            price: money(offer),
            stock: if offer.is_new() { shop.sourcing.stock_words(offer) } else { StockWords::from_units(used_copies) },
            used: used.unwrap_or_default(),
            is_used: !offer.is_new(),
            in_sight: false,
        }
    }
}
