//! A line of a list of scanned books, and its text. This module does no I/O.

use super::code::is_keepable;
use super::list::INVALID;
use domain::{ItemId, NotValid, OrderNumber};
use order_rules::waiting::share_out;
use shop::buying::counter::Earmark;
use std::fmt;
use std::str::FromStr;

/// What a line is about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Article {
    Book(ItemId),
    /// A code that no book had.
    Unknown(String),
}

/// `12`, or `?9780306406157`.
impl fmt::Display for Article {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Book(item) => write!(to, "{item}"),
            Self::Unknown(code) => write!(to, "?{code}"),
        }
    }
}

impl FromStr for Article {
    type Err = NotValid;
    fn from_str(text: &str) -> Result<Self, NotValid> {
        match text.strip_prefix('?') {
            Some(code) if is_keepable(code) => Ok(Self::Unknown(code.into())),
            Some(_) => Err(INVALID),
            None => text.parse().map(Self::Book),
        }
    }
}

/// The scanned copies of one article.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ScanLine {
    pub(super) article: Article,
    pub(super) copies: u32,
    /// For a sale, the copies for sale that the page showed. For a count, the expected copies at the first scan.
    /// For the delivery of promised copies, their number.
    pub(super) stock: Option<u64>,
    /// For a customer's order, whether all copies have to come first.
    pub(super) waits: bool,
    /// For a delivery, the copies that go to orders, the oldest order first.
    pub(super) earmarks: Vec<Earmark>,
}

impl ScanLine {
    pub(super) const fn new(article: Article, copies: u32, stock: Option<u64>) -> Self {
        Self { article, copies, stock, waits: false, earmarks: Vec::new() }
    }

    pub(super) fn earmarked(&self) -> u32 {
        self.earmarks.iter().map(|earmark| earmark.copies).sum()
    }

    pub(super) fn for_shelf(&self) -> u32 {
        self.copies - self.earmarked()
    }

    pub(super) fn earmarked_for(&self, order: OrderNumber) -> u32 {
        self.earmarks.iter().find(|earmark| earmark.order == order).map_or(0, |earmark| earmark.copies)
    }

    pub(super) fn add_earmark(&mut self, new: Earmark) {
        match self.earmarks.iter_mut().find(|earmark| earmark.order == new.order) {
            Some(earmark) => earmark.copies += new.copies,
            None => self.earmarks.push(new),
        }
    }

    /// Copies are taken from the shelf first, and then from the latest order.
    pub(super) fn set_copies(&mut self, copies: u32) {
        let earmarks = share_out(copies.into(), self.earmarks.iter().map(|earmark| (earmark.order, earmark.copies)));
        self.earmarks = earmarks.map(|(order, copies)| Earmark { order, copies }).collect();
        self.copies = copies;
    }

    pub(super) const fn item(&self) -> Option<ItemId> {
        match self.article {
            Article::Book(item) => Some(item),
            Article::Unknown(_) => None,
        }
    }

    /// The copies that a sale includes. The others are refused.
    pub(super) fn sellable(&self) -> u32 {
        let stock =
            self.stock.filter(|_| !self.waits).map_or(u32::MAX, |stock| u32::try_from(stock).unwrap_or(u32::MAX));
        if self.item().is_some() { self.copies.min(stock) } else { 0 }
    }
}

/// Copies, stock and article: `2:5:12`, or `1::?9780306406157`. The stock may be followed by `,waits`, or by
/// earmarks such as `,2x27` for two copies of order 27.
impl fmt::Display for ScanLine {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let stock = self.stock.map_or_default(|stock| stock.to_string());
        write!(to, "{}:{stock}{}", self.copies, if self.waits { ",waits" } else { "" })?;
        self.earmarks.iter().try_for_each(|earmark| write!(to, ",{}x{}", earmark.copies, earmark.order.0))?;
        write!(to, ":{}", self.article)
    }
}

impl FromStr for ScanLine {
    type Err = NotValid;
    fn from_str(text: &str) -> Result<Self, NotValid> {
        let (copies, rest) = text.split_once(':').ok_or(INVALID)?;
        let (stock, article) = rest.split_once(':').ok_or(INVALID)?;
        let mut parts = stock.split(',');
        let stock = parts.next().unwrap_or_default();
        let stock = if stock.is_empty() { None } else { Some(stock.parse().map_err(|_| INVALID)?) };
        let mut line = Self::new(article.parse()?, copies.parse().map_err(|_| INVALID)?, stock);
        for part in parts {
            if part == "waits" {
                line.waits = true;
                continue;
            }
            let (copies, order) = part.split_once('x').ok_or(INVALID)?;
            let copies = copies.parse().ok().filter(|copies| (1..=line.for_shelf()).contains(copies)).ok_or(INVALID)?;
            line.add_earmark(Earmark { order: order.parse().map_err(|_| INVALID)?, copies });
        }
        Ok(line)
    }
}
