//! `/books/{id}/events`: updates the offer of a book while its page is open.
//!
//! The offer comes from the cache, to which the catalogs push every change at once. All open pages of a book together cause
//! about one request per second to a catalog, because pushes do not make a cached book fresher.

use super::book::stock_of;
use super::price_tag::{PriceTag, sale_note};
use actix_web::HttpRequest;
use actix_web::web::{Data, Path};
use askama::Template;
use domain::{ItemState, Problem};
use shop::Shop;
use text::{StockWords, Texts};
use web::events::{LiveUpdate, event, going_on, no_place};
use web::failure::PageResult;
use web::page::parse_book_id;
use web::visitor;

/// The price and stock on a book's page.
#[derive(Clone, PartialEq, Eq, Template)]
#[template(path = "parts/offer.html")]
pub(super) struct Offer {
    price: PriceTag,
    sale_note: String,
    stock: StockWords,
    /// `Last copy`; empty if `handover` says it all.
    words: String,
    /// `In stock for collection`; empty unless the shop has a copy.
    handover: &'static str,
}

impl Offer {
    /// Returns the offer for a book with this state and stock.
    pub(super) fn from_state(shop: &Shop, texts: Texts, state: &ItemState, stock: StockWords) -> Self {
        let now_ms = serve::clock::now_ms();
        let price = PriceTag::new(shop, texts, state, now_ms);
        let words = match stock {
            StockWords::InStock => String::new(),
            StockWords::LastCopy if !state.is_book() => texts.book().few_left(1),
            _ => texts.stock_label(&stock),
        };
        let handover = if stock.without_number() != StockWords::InStock {
            ""
        } else if shop.settings.current().delivery().all().is_empty() {
            texts.book().for_collection()
        } else {
            texts.book().for_collection_or_delivery()
        };
        Self { price, sale_note: sale_note(shop, texts, state, now_ms), stock, words, handover }
    }

    /// Whether the book can be bought.
    pub(super) fn can_buy(&self) -> bool {
        self.stock.can_buy()
    }
}

pub(super) async fn events(shop: Data<Shop>, id: Path<String>, request: HttpRequest) -> PageResult {
    let (id, seen) = (parse_book_id(&id)?, visitor::seen(&request, &shop.people.signer));
    let texts = visitor::texts(&request);
    // An unknown book is an error, not an empty stream.
    shop.books.browse.book(id, &seen).await.map_err(Problem::from)?;
    let place = shop.books.watchers.place(visitor::address(&request)).filter(|_| !serve::is_crowded(&request));
    let Some(place) = place else { return Ok(no_place()) };
    let mut last = None;
    Ok(going_on(place, async move || {
        // A catalog may answer again in a moment.
        let Ok(found) = shop.books.browse.book(id, &seen).await else { return LiveUpdate::Nothing };
        let state = found.value.state();
        let offer = Offer::from_state(&shop, texts, state, stock_of(&shop, state).await);
        if last.as_ref() == Some(&offer) {
            return LiveUpdate::Nothing;
        }
        let html = offer.render();
        last = Some(offer);
        html.map_or(LiveUpdate::Over, |html| LiveUpdate::Event(event("offer", &html)))
    }))
}
