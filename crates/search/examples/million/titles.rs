//! Generates books and queries from random words with a realistic frequency distribution.

use crate::PAGE;
use domain::{ItemId, Money};
use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};
use search::{Document, Filters, IndexRequest, Query, Sort};

/// Words by frequency: the n-th word has the frequency 1/n.
struct Words(Vec<String>);

impl Words {
    fn new(number: usize, random: &mut SmallRng) -> Self {
        const SYLLABLES: [&str; 24] = [
            "the", "an", "of", "in", "er", "ra", "to", "mi", "lo", "ka", "ne", "si", "du", "ba", "ve", "or", "al",
            "tin", "mar", "son", "gre", "vil", "hou", "sta",
        ];
        let mut seen = std::collections::BTreeSet::new();
        let mut words = Vec::new();
        while words.len() < number {
            let syllables = 1 + words.len().ilog2_or_zero() / 5 + random.random_range(0..2);
            let word: String = (0..syllables).map(|_| SYLLABLES[random.random_range(0..SYLLABLES.len())]).collect();
            if seen.insert(word.clone()) || syllables > 4 {
                words.push(word);
            }
        }
        Self(words)
    }

    fn any(&self, random: &mut SmallRng) -> &str {
        // Approximately the inverse of a Zipf distribution with exponent 1.
        let most = f64::from(u32::try_from(self.0.len()).unwrap_or(u32::MAX));
        let place = most.powf(random.random::<f64>()) - 1.0;
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "between 0 and the number of words"
        )]
        let place = place as usize;
        &self.0[place.min(self.0.len() - 1)]
    }
}

trait Logarithm {
    fn ilog2_or_zero(self) -> usize;
}

impl Logarithm for usize {
    fn ilog2_or_zero(self) -> usize {
        self.checked_ilog2().map_or(0, |log| log as usize)
    }
}

/// A generator of books and queries. The same seed gives the same ones.
pub(crate) struct Shop {
    titles: Words,
    names: Words,
    random: SmallRng,
}

impl Shop {
    pub(crate) fn new(seed: u64) -> Self {
        let mut random = SmallRng::seed_from_u64(seed);
        let (titles, names) = (Words::new(150_000, &mut random), Words::new(80_000, &mut random));
        Self { titles, names, random }
    }

    fn text(&mut self, of_titles: bool, words: usize) -> String {
        let list = if of_titles { &self.titles } else { &self.names };
        (0..words).map(|_| list.any(&mut self.random)).collect::<Vec<_>>().join(" ")
    }

    pub(crate) fn book(&mut self, id: u32) -> Document {
        let (title_words, topic) = (self.random.random_range(2..9), self.random.random_range(0..60_u32));
        Document {
            scope: search::Scope::All,
            id: ItemId(id),
            title: self.text(true, title_words),
            authors: self.text(false, 2),
            isbn: format!("978{:010}", self.random.random_range(0..10_000_000_000_u64)),
            publisher: String::new(),
            topic: format!("topic{}", topic * topic / 60),
            language: ["en", "en", "en", "fr", "de", "es"][self.random.random_range(0..6)].into(),
            price: Money::from_cents(self.random.random_range(100..9_000)).unwrap_or_default(),
            available: self.random.random_range(0..10) > 0,
            year: Some(self.random.random_range(1800..2026)),
        }
    }

    /// Returns a random search: often for a book that exists, sometimes unfinished or misspelt.
    pub(crate) fn question(&mut self) -> IndexRequest {
        let words = self.random.random_range(1..4);
        let typed = match self.random.random_range(0..10) {
            0..5 => self.text(true, words),
            5..8 => self.text(false, words.min(2)),
            8 => self.unfinished(),
            _ => self.misspelt(),
        };
        let filters = if self.random.random_range(0..4) == 0 {
            Filters { language: Some("fr".into()), available: Some(true), ..Filters::default() }
        } else {
            Filters::default()
        };
        let sort = if self.random.random_range(0..8) == 0 { Sort::PriceUp } else { Sort::Relevance };
        IndexRequest {
            query: Query::parse(&typed).unwrap_or_default(),
            filters,
            sort,
            limit: PAGE,
            after: None,
            by_title: false,
            typed: String::new(),
        }
    }

    fn unfinished(&mut self) -> String {
        let mut text = self.text(true, 2);
        text.truncate(text.len().saturating_sub(2).max(3));
        text
    }

    fn misspelt(&mut self) -> String {
        let mut letters: Vec<char> = self.text(false, 1).chars().collect();
        let place = self.random.random_range(0..letters.len());
        letters[place] = 'q';
        letters.into_iter().collect()
    }
}
