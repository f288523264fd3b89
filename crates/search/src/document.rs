//! The indexed data of a book: words, filters and sort keys.

use crate::sounds;
use crate::text::{folded, indexed, isbn, umlauts_spelt_out, words};
use domain::{ItemId, Money};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// Number of letters of a title that are used for sorting.
const SORT_KEY_LETTERS: usize = 48;

/// The indexed data of a book.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Document {
    pub id: ItemId,
    pub title: String,
    /// Authors, in any format; empty if unknown.
    pub authors: String,
    /// ISBN, with or without hyphens; empty if there is none.
    pub isbn: String,
    /// Publisher; empty if unknown.
    pub publisher: String,
    pub topic: String,
    /// ISO 639-1 code of the language; empty if unknown.
    pub language: String,
    /// Price of one unit.
    pub price: Money,
    /// Whether it is in stock.
    pub available: bool,
    /// Year of first publication, or of this edition if the first is unknown.
    pub year: Option<i16>,
    pub scope: Scope,
}

/// The searches that find a document. The lead of several offers has two documents with its id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    All = 0,
    /// One offer of a title, for searches of books.
    Offer = 1,
    /// All offers of a title, for searches of titles.
    Title = 2,
}

/// The place of a word in a book. Later variants are more relevant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum WordPosition {
    /// In the topic, the publisher or the ISBN.
    Beside,
    /// In the title or the authors.
    Named,
}

/// Lengths of the prefixes that are indexed, in letters. Many words share a short prefix, but few share a longer one.
const PREFIX_LETTERS: RangeInclusive<usize> = 2..=4;

/// Whether a prefix of this length is indexed.
pub(crate) fn is_beginning(text: &str) -> bool {
    PREFIX_LETTERS.contains(&text.chars().count())
}

/// Returns the prefixes of a word to index, without the word itself.
pub(crate) fn beginnings(word: &str) -> impl Iterator<Item = &str> {
    // The start of a letter is the end of the prefix before it.
    let ends = word.char_indices().map(|(place, _)| place).enumerate();
    ends.filter(|(letters, _)| PREFIX_LETTERS.contains(letters)).map(|(_, place)| &word[..place])
}

pub(crate) fn title_key(title: &str) -> String {
    folded(title).chars().take(SORT_KEY_LETTERS).collect()
}

impl Document {
    /// Returns the words to index, each with its most relevant place.
    pub(crate) fn words(&self) -> BTreeMap<String, WordPosition> {
        let number = isbn(&self.isbn).map_or_else(|| indexed(&self.isbn), |isbn| vec![isbn]);
        let spellings = |text: &String| indexed(text).into_iter().chain(umlauts_spelt_out(text));
        let beside = [&self.topic, &self.publisher].into_iter().flat_map(spellings).chain(number);
        let beside = beside.map(|word| (word, WordPosition::Beside));
        let named = [&self.title, &self.authors].into_iter().flat_map(spellings);
        let named = named.map(|word| (word, WordPosition::Named));
        // The map keeps the last place of each word, which is the most relevant one.
        beside.chain(named).collect()
    }

    /// Returns the phonetic keys of title and authors, which match other spellings.
    pub(crate) fn sounds(&self) -> BTreeSet<String> {
        let spellings = |text: &String| words(text).into_iter().chain(umlauts_spelt_out(text));
        let named = [&self.title, &self.authors].into_iter().flat_map(spellings);
        named.flat_map(|word| sounds::indexed(&word)).collect()
    }

    /// Returns the key for sorting by title.
    pub(crate) fn title_key(&self) -> String {
        title_key(&self.title)
    }

    /// Returns the number of words in the title, at most 15. Of two matching books, the one with the shorter title is ranked
    /// higher.
    pub(crate) fn title_words(&self) -> u8 {
        u8::try_from(words(&self.title).len()).unwrap_or(u8::MAX).min(15)
    }
}
