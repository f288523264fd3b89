//! A search request: query, filters, order, limit and cursor.

use crate::cursor::Cursor;
use crate::query::Query;
use domain::{Money, NotValid, Problem};
use std::str::FromStr;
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
}

/// The order of the results.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Sort {
    /// Best match first. Without words, by id.
    #[default]
    Relevance,
    /// Lowest price first.
    PriceUp,
    /// Highest price first.
    PriceDown,
    /// By title.
    Title,
    /// Latest year of publication first, then highest id. Books without a year come last.
    Newest,
}

impl Sort {
    pub const ALL: [Self; 5] = [Self::Relevance, Self::PriceUp, Self::PriceDown, Self::Title, Self::Newest];

    /// Returns its name in a URL.
    pub fn name(self) -> &'static str {
        match self {
            Self::Relevance => "relevance",
            Self::PriceUp => "price",
            Self::PriceDown => "-price",
            Self::Title => "title",
            Self::Newest => "newest",
        }
    }
}

impl FromStr for Sort {
    type Err = NotValid;

    fn from_str(text: &str) -> Result<Self, NotValid> {
        let named = Self::ALL.into_iter().find(|sort| sort.name() == text);
        named.ok_or(NotValid("a sort is relevance, price, -price, title or newest"))
    }
}

/// A search request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct IndexRequest {
    /// The words to search for.
    pub query: Query,
    pub filters: Filters,
    /// The order of the results.
    pub sort: Sort,
    /// Maximum number of books, but never more than [`MAX_HITS`].
    pub limit: usize,
    /// The end of the previous page.
    pub after: Option<Cursor>,
    /// Whether the offers of an ISBN are one result, and books in stock come first among equal matches.
    pub by_title: bool,
    /// The query as typed. A book with this title comes before those in stock.
    pub typed: String,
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
        };
        let (sort, after) = (sort.unwrap_or_default(), after.map_err(|error| wrong("cursor", error))?);
        Ok(Self {
            query,
            filters,
            sort,
            limit: request.limit,
            after,
            by_title: request.by_title,
            typed: request.q.clone(),
        })
    }
}

impl IndexRequest {
    /// Returns a hash of this request without its limit and cursor. A cursor is only valid for requests with the same hash.
    pub(crate) fn fingerprint(&self) -> u32 {
        let Filters { topic, language, min_price, max_price, available } = &self.filters;
        let filters = format!("{topic:?} {language:?} {min_price:?} {max_price:?} {available:?}");
        let text = format!("{:?} {filters} {}", self.query, self.sort.name());
        let hash = *blake3::hash(text.as_bytes()).as_bytes();
        u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]])
    }
}
