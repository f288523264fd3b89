//! Decides the sale price that a book gets when staff put it on sale.

use domain::sale_price::{Days, SalePrice, SaleRules};
use domain::{ItemState, Money};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Markdown {
    Percent(u8),
    Price(Money),
}

impl Markdown {
    /// A book that is given away is more often a slip than a sale.
    pub const MAX_PERCENT: u8 = 99;
}

/// A sale as staff ask for it.
#[derive(Clone, Debug)]
pub struct SaleTerms {
    pub markdown: Markdown,
    pub days: Days,
    pub rules: SaleRules,
    /// The smallest coin, in cents.
    pub unit: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SaleDecision {
    Sale(SalePrice),
    /// The book has a fixed price, so it gets less than the percentage.
    CappedSale(SalePrice),
    /// The book has a fixed price, and must cost at least this.
    FixedPrice(Money),
    /// The price would not be below the regular one.
    NoSaving,
}

impl SaleDecision {
    pub const fn sale(self) -> Option<SalePrice> {
        match self {
            Self::Sale(sale) | Self::CappedSale(sale) => Some(sale),
            Self::FixedPrice(_) | Self::NoSaving => None,
        }
    }
}

impl SaleTerms {
    /// `prior` is the book's lowest price in the 30 days before the sale.
    pub fn decide(&self, book: &ItemState, prior: Money, now_ms: u64) -> SaleDecision {
        let lowest = self.rules.cap.lowest_price(book, self.unit);
        let (price, is_capped) = match self.markdown {
            Markdown::Percent(percent) => {
                let is_capped = self.rules.cap.percent_for(book).is_some_and(|cap| cap < percent);
                (self.rules.cap.reduced_price(book, percent, self.unit), is_capped)
            }
            Markdown::Price(price) if price < lowest => return SaleDecision::FixedPrice(lowest),
            Markdown::Price(price) => (price, false),
        };
        let mut sale = self.rules.sale(price, self.days, prior, now_ms);
        // A sale that only gets another last day is still the same one, so its own price is not the prior one.
        if let Some(running) =
            book.running_sale(now_ms).filter(|running| running.price == price && sale.from_ms.is_none())
        {
            sale.prior = sale.prior.map(|prior| running.prior.unwrap_or(prior));
        }
        match (price < book.cost.value, is_capped) {
            (true, false) => SaleDecision::Sale(sale),
            (true, true) => SaleDecision::CappedSale(sale),
            (false, true) => SaleDecision::FixedPrice(lowest),
            (false, false) => SaleDecision::NoSaving,
        }
    }
}
