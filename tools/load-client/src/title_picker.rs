//! The titles that customers request, in the order of their popularity.
//!
//! Pure. The order is random but depends only on the seed, so that the same seed leads to the same requests.

use domain::ItemId;
use public_api::v1::Book;
use rand::distr::Distribution as _;
use rand::distr::weighted::WeightedIndex;
use rand::rngs::SmallRng;
use rand::seq::SliceRandom;
use rand::{RngExt, SeedableRng};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Units left by title.
pub(crate) type Stock = BTreeMap<ItemId, u64>;

/// Returns the units left of each of these books.
pub(crate) fn stock(books: &[Book]) -> Stock {
    books.iter().map(|book| (book.id, book.available)).collect()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Title {
    pub(crate) id: ItemId,
    /// `None` for a title without a topic, which is never searched.
    pub(crate) topic: Option<Arc<str>>,
    pub(crate) available: u64,
}

/// The titles of a shop; at least one.
#[derive(Clone, Debug)]
pub(crate) struct TitlePicker {
    titles: Vec<Title>,
    ranks: WeightedIndex<f64>,
}

impl TitlePicker {
    /// Creates the titles from these books; `None` if there are none.
    pub(crate) fn from_books(books: &[Book], seed: u64) -> Option<Self> {
        let mut topics: BTreeMap<&str, Arc<str>> = BTreeMap::new();
        let mut title = |book| {
            let Book { id, topic, available, .. }: &Book = book;
            let topic = topic.as_deref().map(|name| Arc::clone(topics.entry(name).or_insert_with(|| name.into())));
            Title { id: *id, topic, available: *available }
        };
        let mut titles: Vec<Title> = books.iter().map(&mut title).collect();
        titles.shuffle(&mut SmallRng::seed_from_u64(seed));
        // Zipf's law: the second title is wanted half as often as the first, the third a third as often, and so on.
        let weights = (1_u32..).take(titles.len()).map(|rank| 1.0 / f64::from(rank));
        let ranks = WeightedIndex::new(weights).ok()?;
        Some(Self { titles, ranks })
    }

    /// Returns all titles, the most popular first.
    pub(crate) fn titles(&self) -> &[Title] {
        &self.titles
    }

    /// Returns a random title by popularity.
    pub(crate) fn popular(&self, rng: &mut SmallRng) -> &Title {
        &self.titles[self.ranks.sample(rng)]
    }

    /// Returns a random title, each with the same probability.
    pub(crate) fn any(&self, rng: &mut SmallRng) -> &Title {
        &self.titles[rng.random_range(0..self.titles.len())]
    }

    /// Returns the title with the most units.
    pub(crate) fn fullest(&self) -> &Title {
        self.titles.iter().max_by_key(|title| title.available).unwrap_or(&self.titles[0])
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    pub(crate) fn book(id: u32, topic: Option<&str>, available: u64) -> Book {
        Book {
            title: format!("Book {id}"),
            topic: topic.map(str::to_owned),
            price_cents: 1250,
            available,
            ..Book::new(&domain::ItemState::unknown(ItemId(id)), 0)
        }
    }

    fn shelf() -> Vec<Book> {
        (1..=100).map(|id| book(id, Some("measuring"), u64::from(id % 7))).collect()
    }

    #[test]
    fn the_same_seed_wants_the_same_books_and_another_seed_others() {
        let order = |seed| TitlePicker::from_books(&shelf(), seed).expect("there are books").titles().to_vec();
        assert_eq!(order(1), order(1));
        assert_ne!(order(1), order(2));
        assert_eq!(order(2).len(), 100);
    }

    #[test]
    fn the_most_popular_title_is_wanted_about_twice_as_often_as_the_next() {
        let title_picker = TitlePicker::from_books(&shelf(), 1).expect("there are books");
        let mut rng = SmallRng::seed_from_u64(1);
        let mut quantities = BTreeMap::<ItemId, u32>::new();
        for _ in 0..20_000 {
            *quantities.entry(title_picker.popular(&mut rng).id).or_default() += 1;
        }
        let of = |rank: usize| f64::from(quantities.get(&title_picker.titles()[rank].id).copied().unwrap_or(0));
        let ratio = of(0) / of(1);
        assert!((1.7..2.4).contains(&ratio), "{ratio}");
        assert!(of(0) > 20.0 * of(90), "{} {}", of(0), of(90));
    }

    #[test]
    fn the_fullest_title_has_the_most_units_and_no_books_are_no_wares() {
        assert_eq!(TitlePicker::from_books(&shelf(), 1).expect("there are books").fullest().available, 6);
        assert!(TitlePicker::from_books(&[], 1).is_none());
    }
}
