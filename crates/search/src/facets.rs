//! The numbers of matching books by topic, language, price, availability, format and condition.

use crate::ask::Filters;
use domain::Format;

/// The limits between the price bands, in cents.
pub(crate) const BOUNDS: [u32; 3] = [1_000, 2_000, 5_000];

/// A price band.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Band {
    /// The lowest price, in cents.
    pub from: u32,
    /// The highest price, in cents; `None` for any above.
    pub to: Option<u32>,
    pub books: u64,
}

/// Numbers of books for each kind of filter, with all other filters applied.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Facets {
    /// By topic, including the topics below it: highest number first, then by name.
    pub topics: Vec<(String, u64)>,
    /// By language: highest number first, then by code. The empty code stands for an unknown language.
    pub languages: Vec<(String, u64)>,
    /// By price, lowest first, including bands without books.
    pub prices: Vec<Band>,
    /// Number of books in stock.
    pub available: u64,
    /// Number of books that are sold out.
    pub sold_out: u64,
    /// By format, in the order of [`Format`], without formats that no book has.
    pub formats: Vec<(Format, u64)>,
    /// Number of used books.
    pub used: u64,
    /// Number of the other books.
    pub not_used: u64,
}

impl From<Facets> for wire::search::Facets {
    fn from(counted: Facets) -> Self {
        let choices = |counted: Vec<(String, u64)>| {
            counted.into_iter().map(|(value, books)| wire::search::Choice { value, books }).collect()
        };
        let band = |band: Band| wire::search::PriceBand { min_cents: band.from, max_cents: band.to, books: band.books };
        Self {
            topics: choices(counted.topics),
            languages: choices(counted.languages),
            prices: counted.prices.into_iter().map(band).collect(),
            available: counted.available,
            sold_out: counted.sold_out,
            formats: choices(counted.formats.into_iter().map(|(format, books)| (format.to_string(), books)).collect()),
            used: counted.used,
            not_used: counted.not_used,
        }
    }
}

/// Returns the band of a price.
pub(crate) fn band(cents: u32) -> usize {
    BOUNDS.iter().filter(|bound| cents >= **bound).count()
}

pub(crate) fn bands(books: &[u64; BOUNDS.len() + 1]) -> Vec<Band> {
    let band = |(number, books): (usize, &u64)| {
        let from = number.checked_sub(1).map_or(0, |before| BOUNDS[before]);
        Band { from, to: BOUNDS.get(number).map(|bound| bound - 1), books: *books }
    };
    books.iter().enumerate().map(band).collect()
}

/// Sorts by number, highest first, then by name. Removes names without books.
pub(crate) fn sorted(mut counted: Vec<(String, u64)>) -> Vec<(String, u64)> {
    counted.retain(|(_, books)| *books > 0);
    counted.sort_by(|one, other| other.1.cmp(&one.1).then_with(|| one.0.cmp(&other.0)));
    counted
}

/// The filters that a book fails.
#[expect(clippy::struct_excessive_bools, reason = "one for each filter")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Fails {
    pub(crate) topic: bool,
    pub(crate) language: bool,
    pub(crate) price: bool,
    pub(crate) available: bool,
    pub(crate) format: bool,
    pub(crate) used: bool,
}

impl Fails {
    /// Whether a price, in cents, fails the filter. `cents` is only called if there is a price filter.
    pub(crate) fn price_of(filters: &Filters, cents: impl Fn() -> u32) -> bool {
        filters.min_price.is_some_and(|least| cents() < least.cents())
            || filters.max_price.is_some_and(|most| cents() > most.cents())
    }

    /// Returns the number of failed filters.
    pub(crate) fn count(self) -> u8 {
        [self.topic, self.language, self.price, self.available, self.format, self.used].into_iter().map(u8::from).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bands_meet_without_gap_or_overlap() {
        let bands = bands(&[1, 2, 3, 4]);
        assert_eq!(bands[0].from, 0);
        for (lower, higher) in bands.iter().zip(&bands[1..]) {
            assert_eq!(lower.to.map(|to| to + 1), Some(higher.from));
        }
        assert_eq!(bands[3].to, None);
        for (number, one) in bands.iter().enumerate() {
            assert_eq!((band(one.from), band(one.to.unwrap_or(u32::MAX))), (number, number));
        }
    }
}
