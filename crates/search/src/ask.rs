//! A search request: query, filters, order, limit and cursor.

use crate::cursor::Cursor;
use crate::document::short_hash;
use crate::query::Query;
use crate::special_terms;
use domain::{Format, Money, NotValid, Problem, work};
use std::str::FromStr;
use strum::{IntoStaticStr, VariantArray};
use wire::search::SearchRequest;

/// Maximum books on one page.
pub const MAX_HITS: usize = 100;

/// Conditions for books in addition to the query.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Filters {
    /// Only this topic and those below it.
    pub topic: Option<String>,
    /// Only this language. An empty text selects books whose language is unknown.
    pub language: Option<String>,
    pub min_price: Option<Money>,
    pub max_price: Option<Money>,
    /// Only books in stock, or only those that are sold out.
    pub available: Option<bool>,
    pub format: Option<Format>,
    /// Only used books, or only the others.
    pub used: Option<bool>,
}

/// The books of a sale, or of an author or a series by a name in any spelling. Unlike a filter, a group has no facet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Group {
    Author(String),
    Series(String),
    /// The books that customers see as on sale.
    Reduced,
    /// The books with a sale that runs or is planned.
    OpenSale,
}

impl Group {
    pub(crate) fn term(&self) -> String {
        match self {
            Self::Author(name) => special_terms::author(&work::author_key(name)),
            Self::Series(name) => special_terms::series(&work::title_key(name)),
            Self::Reduced => special_terms::REDUCED.into(),
            Self::OpenSale => special_terms::OPEN_SALE.into(),
        }
    }
}

/// The order of the results.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Sort {
    /// Best match first. Without words, books are sorted by id, and titles by stock and year.
    #[default]
    Relevance,
    /// Lowest price first.
    #[strum(serialize = "price")]
    PriceUp,
    /// Highest price first.
    #[strum(serialize = "-price")]
    PriceDown,
    /// By title.
    Title,
    /// Latest year of publication first, then highest id. Books without a year come last.
    Newest,
    /// By the number in a series, then by year. A search for the titles of a series has each work once.
    Volume,
}

impl Sort {
    /// Returns its name in a URL.
    pub fn name(self) -> &'static str {
        self.into()
    }
}

impl FromStr for Sort {
    type Err = NotValid;

    fn from_str(text: &str) -> Result<Self, NotValid> {
        let named = Self::VARIANTS.iter().copied().find(|sort| sort.name() == text);
        named.ok_or(NotValid("the sort order must be relevance, price, -price, title, newest or volume"))
    }
}

/// A search request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct IndexRequest {
    /// The words to search for.
    pub query: Query,
    pub filters: Filters,
    /// Only books that are in all of these.
    pub groups: Vec<Group>,
    /// The order of the results.
    pub sort: Sort,
    /// Maximum number of books, but never more than [`MAX_HITS`].
    pub limit: usize,
    /// The end of the previous page.
    pub after: Option<Cursor>,
    /// Whether the offers of an ISBN are one result, and books in stock come first among equal matches.
    pub by_title: bool,
}

impl TryFrom<&SearchRequest> for IndexRequest {
    type Error = Problem;

    /// Parses a request from another tier.
    fn try_from(request: &SearchRequest) -> Result<Self, Problem> {
        let query = Query::parse(&request.q).map_err(|error| Problem::invalid("q", format!("q is wrong: {error}.")))?;
        if !(1..=MAX_HITS).contains(&request.limit) {
            return Err(Problem::invalid("limit", format!("limit is a whole number from 1 to {MAX_HITS}.")));
        }
        let wrong = |field: &str, error: NotValid| Problem::invalid(field, format!("{field} is wrong: {error}."));
        let sort = request.sort.as_deref().map(str::parse::<Sort>).transpose().map_err(|error| wrong("sort", error))?;
        let after = request.cursor.as_deref().map(str::parse::<Cursor>).transpose();
        let filters = Filters {
            topic: request.topic.clone(),
            language: request.language.clone(),
            min_price: request.min_price,
            max_price: request.max_price,
            available: request.available,
            format: request.format,
            used: request.used,
        };
        let groups = [
            request.author.clone().map(Group::Author),
            request.series.clone().map(Group::Series),
            request.reduced.then_some(Group::Reduced),
        ];
        let (sort, after) = (sort.unwrap_or_default(), after.map_err(|error| wrong("cursor", error))?);
        Ok(Self {
            query,
            filters,
            sort,
            limit: request.limit,
            after,
            by_title: request.by_title,
            groups: groups.into_iter().flatten().collect(),
        })
    }
}

impl IndexRequest {
    /// Returns a hash of this request without its limit and cursor. A cursor is only valid for requests with the same hash.
    pub(crate) fn fingerprint(&self) -> u32 {
        let Query { words, without, title_hash, .. } = &self.query;
        // The other terms of a query follow from these, and there are many of them.
        let words: Vec<_> = words.iter().map(|word| (&word.text, word.open, word.exact)).collect();
        let (filters, groups, sort) = (&self.filters, &self.groups, self.sort.name());
        short_hash(&format!("{words:?} {without:?} {title_hash} {filters:?} {groups:?} {sort}"))
    }
}
