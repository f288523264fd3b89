//! A page of books with its filters and sort orders, as searches, topics, authors and series have it.
//!
//! Each filter and order is a link, and the whole choice is in the address, so that customers can bookmark and share a page.

mod choices;

pub(super) use choices::{Chosen, ListingPage, PAGE};

use super::card::Card;
use askama::Template;
use choices::{Facet, Sorting};
use shop::Shop;
use shop::books::browse::{Results, Title};
use text::Link;
use web::page::Frame;

#[derive(Default)]
pub(super) struct Listing {
    /// `12 titles`; empty if the number is unknown.
    total: String,
    pub(super) books: Vec<Card>,
    facets: Vec<Facet>,
    /// The filters that are in force, as links that remove them.
    active: Vec<Link>,
    sorting: Vec<Sorting>,
    /// The way to the books, if only the filters exclude all of them.
    unfiltered: Option<Link>,
    /// The address of the first page, if this is a later one.
    first: Option<String>,
    next: Option<String>,
    /// The text of the link to the next page, unless it is the usual one.
    pub(super) more: Option<String>,
}

#[derive(Template)]
#[template(path = "parts/listing.html")]
struct ListingPart<'a> {
    frame: &'a Frame,
    listing: &'a Listing,
}

impl Listing {
    pub(super) fn new(shop: &Shop, frame: &Frame, chosen: &Chosen, results: &Results, titles: &[Title]) -> Self {
        let texts = frame.texts;
        let unfiltered = (results.total == 0 && results.unfiltered > 0 && chosen.first_page() != chosen.unfiltered())
            .then(|| Link { href: chosen.unfiltered().href(), label: texts.search().clear_filters().into() });
        let facets = choices::facets(texts, chosen, &results.facets, &shop.currency);
        Self {
            total: texts.titles(results.total),
            active: choices::active_filters(chosen, &facets),
            facets,
            sorting: choices::sorting(texts, chosen),
            unfiltered,
            ..Self::without_choices(shop, frame, chosen, titles, results.next.as_deref())
        }
    }

    /// Returns a page without filters and sort orders. `next` is the cursor of the next one.
    pub(super) fn without_choices(
        shop: &Shop,
        frame: &Frame,
        chosen: &Chosen,
        titles: &[Title],
        next: Option<&str>,
    ) -> Self {
        Self {
            books: titles.iter().map(|title| Card::from_title(frame.texts, title, shop)).collect(),
            first: chosen.cursor.as_ref().map(|_| chosen.first_page().href()),
            next: next.map(|next| chosen.going_on(next).href()),
            ..Self::default()
        }
    }

    /// Whether there is no book, also without the filters and on other pages.
    pub(super) fn has_nothing(&self) -> bool {
        self.books.is_empty() && self.first.is_none() && self.unfiltered.is_none()
    }

    pub(super) fn html(&self, frame: &Frame) -> askama::Result<String> {
        ListingPart { frame, listing: self }.render()
    }
}
