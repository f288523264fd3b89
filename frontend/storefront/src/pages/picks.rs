//! The books of one of the shop's own pages, as a shelf or, if staff have written about them, as cards with their notes.

use super::card::Card;
use askama::Template;
use domain::{ItemId, Problem};
use own_pages::Pick;
use session::Seen;
use shop::Shop;
use shop::books::browse::Title;
use std::collections::HashMap;
use text::Texts;
use web::page::Frame;

/// The books of some picks that customers can see.
pub(super) struct PickedTitles(HashMap<ItemId, Title>);

impl PickedTitles {
    /// Archived books and used copies that are sold are left out.
    pub(super) async fn load<'a>(
        shop: &Shop,
        picks: impl Iterator<Item = &'a Pick>,
        seen: &Seen,
    ) -> Result<Self, Problem> {
        let mut books = shop.books.browse.listed_books(picks.map(|pick| pick.item).collect(), seen).await?;
        books.retain(|book| !book.state().is_archived());
        let titles = shop.books.browse.with_offers(&books, seen).await.into_iter();
        Ok(Self(titles.filter(|title| title.lead().is_some()).map(|title| (title.book.id(), title)).collect()))
    }

    pub(super) fn none() -> Self {
        Self(HashMap::new())
    }

    pub(super) fn visible<'a>(&'a self, picks: &'a [Pick]) -> Vec<(&'a Pick, &'a Title)> {
        picks.iter().filter_map(|pick| Some((pick, self.0.get(&pick.item)?))).collect()
    }
}

pub(super) fn has_notes(picks: &[(&Pick, &Title)]) -> bool {
    picks.iter().any(|(pick, _)| !pick.note.is_empty())
}

/// Some picks, ready to be shown.
pub(super) struct Picks<'a> {
    pub(super) books: Vec<Card>,
    /// The pick of each book; empty if none has a note.
    notes: Vec<&'a Pick>,
}

#[derive(Template)]
#[template(path = "parts/picks.html")]
pub(super) struct PicksHtml<'a> {
    frame: &'a Frame,
    books: &'a [Card],
    notes: &'a [&'a Pick],
}

impl<'a> Picks<'a> {
    pub(super) fn new(shop: &Shop, texts: Texts, picks: &[(&'a Pick, &Title)]) -> Self {
        Self {
            books: picks.iter().map(|(_, title)| Card::from_title(texts, title, shop)).collect(),
            notes: if has_notes(picks) { picks.iter().map(|(pick, _)| *pick).collect() } else { Vec::new() },
        }
    }

    pub(super) fn from_titles<'t>(shop: &Shop, texts: Texts, titles: impl IntoIterator<Item = &'t Title>) -> Self {
        let books = titles.into_iter().map(|title| Card::from_title(texts, title, shop)).collect();
        Self { books, notes: Vec::new() }
    }

    /// Has the covers that are visible without scrolling loaded at once.
    pub(super) fn put_in_sight(&mut self) {
        const IN_SIGHT: usize = 4;
        self.books.iter_mut().take(IN_SIGHT).for_each(|card| card.in_sight = true);
    }

    pub(super) fn html<'b>(&'b self, frame: &'b Frame) -> PicksHtml<'b> {
        PicksHtml { frame, books: &self.books, notes: &self.notes }
    }
}
