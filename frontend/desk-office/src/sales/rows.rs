//! A book's sale in words, for the lists and pages of the desk.

use desk::access::Desk;
use domain::money::smallest_coin;
use domain::sale_price::SalePrice;
use domain::{ItemId, ItemState, Money};
use pricing::SaleDecision;
use serve::clock;

/// A sale price with what staff should know about it.
pub(crate) struct SaleWords {
    /// Empty if a preview leaves the book out.
    pub(crate) price: String,
    /// Its days, and what customers see.
    pub(crate) notes: Vec<String>,
    /// Why it is not what staff would expect.
    pub(crate) warning: Option<String>,
}

pub(super) struct Row {
    pub(super) id: ItemId,
    pub(super) title: String,
    pub(super) regular: String,
    pub(super) current: Option<SaleWords>,
    /// `None` without a preview.
    pub(super) planned: Option<SaleWords>,
}

impl Row {
    pub(super) fn new(desk: &Desk, book: &ItemState, decision: Option<SaleDecision>) -> Self {
        Self {
            id: book.id,
            title: desk.texts.offer_title(book),
            regular: money(desk, book.cost.value),
            current: SaleWords::from_book(desk, book),
            planned: decision.map(|decision| SaleWords::from_decision(desk, book, decision)),
        }
    }
}

impl SaleWords {
    /// Describes the sale that runs or is planned.
    pub(crate) fn from_book(desk: &Desk, book: &ItemState) -> Option<Self> {
        let (settings, words) = (desk.shop.settings.current(), desk.texts.desk_discounts());
        let sale = book.open_sale(clock::now_ms())?;
        let mut described = Self::new(desk, book, sale);
        described.notes.insert(0, desk.texts.days(sale.days(settings.zone())));
        // The regular price, the condition or the setting may have changed since the sale was saved.
        if book.cost.value <= sale.price {
            described.warning = Some(words.above_regular().into());
        } else if sale.price < settings.discount_cap().lowest_price(book, smallest_coin(&desk.shop.currency)) {
            described.warning = Some(words.below_cap().into());
        }
        Some(described)
    }

    fn from_decision(desk: &Desk, book: &ItemState, decision: SaleDecision) -> Self {
        let words = desk.texts.desk_discounts();
        let left_out = |reason| Self { price: String::new(), notes: Vec::new(), warning: Some(reason) };
        let is_later = decision.sale().is_some_and(|sale| sale.from_ms.is_some());
        let ending =
            (is_later && book.running_sale(clock::now_ms()).is_some()).then(|| words.ends_running_sale().into());
        let described = match decision {
            SaleDecision::Sale(sale) => Self::new(desk, book, sale),
            SaleDecision::CappedSale(sale) => {
                let cap = desk.shop.settings.current().discount_cap().0.map(|percent| words.capped(percent));
                Self { warning: cap, ..Self::new(desk, book, sale) }
            }
            SaleDecision::FixedPrice(lowest) => left_out(words.fixed(money(desk, lowest))),
            SaleDecision::NoSaving => left_out(words.no_saving().into()),
        };
        Self { warning: ending.or(described.warning), ..described }
    }

    fn new(desk: &Desk, book: &ItemState, sale: SalePrice) -> Self {
        let words = desk.texts.desk_discounts();
        let note = sale.prior.filter(|prior| *prior < book.cost.value).map(|prior| {
            if prior <= sale.price { words.nothing_struck_out().into() } else { words.struck_out(money(desk, prior)) }
        });
        Self { price: money(desk, sale.price), notes: Vec::from_iter(note), warning: None }
    }
}

fn money(desk: &Desk, price: Money) -> String {
    desk.texts.money(price.cents().into(), &desk.shop.currency)
}
