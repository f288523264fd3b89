//! Computes the score of a book, which depends only on the query and that book.
//!
//! It does not depend on how frequent a word is in the shop. So the order does not change when other books are added, and a
//! cursor stays valid.

use crate::ask::Sort;
use crate::document::WordPosition;
use crate::query::Weight;
use domain::ItemId;

/// How a word of the query matches a book.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fit {
    /// The book has a similar word.
    Misspelt,
    /// The book has a longer word that starts with it.
    Begun,
    /// The book has it written another way, such as `X-Men` for `xmen`.
    Variant,
    /// The book has the word.
    Whole(WordPosition),
}

impl Fit {
    /// Returns the points of this match.
    pub(crate) fn points(self) -> u32 {
        match self {
            Self::Misspelt => 1,
            Self::Begun => 2,
            Self::Whole(WordPosition::Beside) => 3,
            Self::Variant => 4,
            Self::Whole(WordPosition::Named) => 6,
        }
    }
}

/// Points for each matching word, if some are enough. It is more than the sum of the other points of a query.
const POINTS_PER_WORD: u32 = 512;
/// Points of a book by the author, or in the series, that the whole query names.
pub(crate) const POINTS_FOR_NAME: u32 = 64;

/// Returns the points of a book whose title is the whole query. A title with a subtitle gets fewer points than an author's name.
/// So the query "Dickens" finds the novels by Dickens first, and then the biography "Dickens: A Life".
pub(crate) const fn points_for_title(has_subtitle: bool) -> u32 {
    if has_subtitle { POINTS_FOR_NAME / 2 } else { POINTS_FOR_NAME * 2 }
}

/// Returns the points of a book that need not have all words: first by the number of words, then by their matches. `None` if it
/// lacks a word in quotes, or has fewer than `enough` counted words.
pub(crate) fn points_of_some(fits: impl Iterator<Item = (Weight, Option<Fit>)>, enough: u8) -> Option<u32> {
    let (mut counted, mut points) = (0, 0);
    for (weight, fit) in fits {
        match (weight, fit) {
            (Weight::Required, None) => return None,
            (_, None) => (),
            (weight, Some(fit)) => {
                counted += u32::from(weight == Weight::Counted);
                points += fit.points();
            }
        }
    }
    (counted >= enough.into()).then_some(counted * POINTS_PER_WORD + points)
}

/// Returns the score of a book: first by points, then by the shortest title.
pub(crate) fn score(points: u32, title_words: u8) -> u32 {
    points * 16 + u32::from(15 - title_words.min(15))
}

/// Refines the points for pages: among equal matches, the books in stock come first.
pub(crate) fn points_on_pages(points: u32, is_in_stock: bool) -> u32 {
    points * 2 + u32::from(is_in_stock)
}

/// The numeric sort fields of a book.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Numbers {
    /// The price, in cents.
    pub(crate) price: u32,
    /// The year of first publication.
    pub(crate) year: Option<i16>,
    /// See [`domain::work::volume_order`].
    pub(crate) volume: u32,
    pub(crate) id: ItemId,
}

/// Returns the sort key of a title on a page without a query: those in stock come first, and among them the newest.
pub(crate) fn number_on_shelf(is_in_stock: bool, book: Numbers) -> u64 {
    u64::from(!is_in_stock) << 63 | number(Sort::Newest, 0, || book)
}

/// Returns the sort key of a book for all orders but the title; the lowest comes first. For relevance, `book` is not called.
pub(crate) fn number(sort: Sort, score: u32, book: impl FnOnce() -> Numbers) -> u64 {
    match sort {
        Sort::Relevance | Sort::Title => u64::from(u32::MAX - score),
        Sort::PriceUp => book().price.into(),
        Sort::PriceDown => u64::from(u32::MAX - book().price),
        Sort::Newest => {
            let Numbers { year, id, .. } = book();
            let age = year.map_or(1 << 16, |year| u64::from(year.abs_diff(i16::MAX)));
            (age << 32) | u64::from(u32::MAX - id.0)
        }
        Sort::Volume => {
            let Numbers { year, volume, .. } = book();
            (u64::from(volume) << 32) | year.map_or(1 << 16, |year| u64::from(year.abs_diff(i16::MIN)))
        }
    }
}
