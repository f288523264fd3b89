//! Selling: repeats a known sale, sells from this replica's own units, or reports missing units.

use crate::{Account, Op, Shelf};
use domain::calendar::{Date, Zone};
use domain::customer::{SoldBook, Terms};
use domain::sale::{Basket, Line, Purchase, Refused, Sale, SaleRef, SoldLine};
use domain::tax::Taxes;
use domain::{ItemId, ItemState, OrderNumber, Shortfall};

/// A sale in a journal that this replica holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownSale {
    /// Its journal entry.
    pub at: SaleRef,
    pub sale: Sale,
    /// False if its writer has cancelled it.
    pub live: bool,
}

/// Units that a sale needs and this replica does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Missing {
    pub item: ItemId,
    /// The number of units here.
    pub held: u64,
    /// The number of wanted units.
    pub required: u64,
}

/// The result of a purchase.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::large_enum_variant, reason = "the large variant is the usual one")]
pub enum Sold {
    /// The order was sold before. The answer is the same.
    Before(KnownSale),
    /// Sold. This entry is the commit, and has to be written next.
    Now(Op),
    /// Other replicas have the missing units. Contains each line that is short here.
    NeedsUnits(Vec<Missing>),
    /// Refused: the order exists with another basket, or the whole shop has too few units as far as this replica knows.
    Refused(Refused),
}

impl Shelf {
    /// Sells all lines of `purchase` from this replica's own units, or none. A purchase that was sold before gets the same answer.
    ///
    /// `now_ms` becomes the time of the order, in Unix milliseconds. It affects the sale only if the purchase names no day.
    pub fn sell(&mut self, purchase: &Purchase, now_ms: u64) -> Sold {
        if let Some(stored) = self.sale_for_replay(purchase.order) {
            return if stored.sale.matches_basket(&purchase.basket) {
                Sold::Before(stored.clone())
            } else {
                Sold::Refused(Refused::OtherBasket { order: purchase.order })
            };
        }
        let missing = self.missing(purchase);
        let shortfalls = self.shortfalls(purchase, now_ms);
        if !shortfalls.is_empty() {
            return Sold::Refused(Refused::Short { lines: shortfalls });
        }
        let Some(lines) = self.price(purchase).filter(|_| missing.is_empty()) else { return Sold::NeedsUnits(missing) };
        let number = OrderNumber(self.numbers.draw());
        let (order, buyer) = (purchase.order, purchase.buyer.clone());
        let terms =
            purchase.terms.clone().map(|terms| Box::new(Terms { books: self.sold_books(&purchase.basket), ..*terms }));
        Sold::Now(Op::Sell(Sale { order, number, buyer, lines, at_ms: now_ms, terms, taxes: self.taxes(purchase) }))
    }

    /// The taxes of a purchase, with the classes of its articles.
    fn taxes(&self, purchase: &Purchase) -> Option<Box<Taxes>> {
        let books = purchase.basket.lines().iter().filter_map(|line| self.book(line.item));
        let class =
            |state: &ItemState| purchase.quoted(state.id).map_or_else(|| state.tax_class(), |one| one.class.clone());
        let classes: Vec<_> =
            books.map(|book| (book.state.id, class(&book.state))).filter(|(_, class)| !class.is_books()).collect();
        if purchase.taxes.is_none() && classes.is_empty() {
            return None;
        }
        let mut taxes = purchase.taxes.clone().unwrap_or_default();
        taxes.classes = classes;
        Some(taxes)
    }

    fn sold_books(&self, basket: &Basket) -> Vec<SoldBook> {
        let book = |state: ItemState| SoldBook {
            title: state.full_title(),
            isbn: state.isbn.value,
            format: state.format.value,
        };
        self.states(basket).into_iter().map(book).collect()
    }

    /// The state of each book in `basket`.
    pub fn states(&self, basket: &Basket) -> Vec<ItemState> {
        basket.lines().iter().filter_map(|line| self.book(line.item)).map(|book| book.state.clone()).collect()
    }

    /// The lines at their confirmed or else current prices; `None` if the shop does not offer one of the books.
    fn price(&self, purchase: &Purchase) -> Option<Vec<SoldLine>> {
        let lines = purchase.basket.lines().iter().map(|line| {
            let book = self.book(line.item).filter(|book| is_offered(book, purchase))?;
            let cost = purchase.quoted(line.item).map_or(book.state.cost.value, |one| one.line.cost);
            Some(SoldLine { item: line.item, quantity: line.quantity, cost, condition: book.state.condition.value })
        });
        lines.collect()
    }

    /// The first day of sale of a line that comes too early, and does not wait.
    fn embargo(&self, purchase: &Purchase, line: Line, now_ms: u64) -> Option<Date> {
        let book = self.book(line.item).filter(|_| required_units(purchase, line) > 0)?;
        book.state.embargo(purchase.day.unwrap_or_else(|| Zone::UTC.day(now_ms)))
    }

    fn missing(&self, purchase: &Purchase) -> Vec<Missing> {
        let lines = purchase.basket.lines().iter().map(|line| {
            let held = self.book(line.item).map_or(0, |book| book.units_of(self.me));
            Missing { item: line.item, held, required: required_units(purchase, *line) }
        });
        lines.filter(|line| line.held < line.required).collect()
    }

    /// Each line that no replica can sell, as far as known here. An archived book counts as one that the shop does not have,
    /// and copies that earlier orders wait for are not for sale.
    fn shortfalls(&self, purchase: &Purchase, now_ms: u64) -> Vec<Shortfall> {
        let short = |line: &Line| {
            let book = self.book(line.item).filter(|book| is_offered(book, purchase));
            let left = book.map(|book| book.accounts.values().map(Account::units).sum::<u64>());
            let on_sale = self.embargo(purchase, *line, now_ms);
            let left =
                left.map(
                    |left| if on_sale.is_some() { 0 } else { left.saturating_sub(purchase.reserved_units(line.item)) },
                );
            let shortfall = Shortfall { item: line.item, requested: line.quantity, left, on_sale };
            left.is_none_or(|left| left < required_units(purchase, *line)).then_some(shortfall)
        };
        purchase.basket.lines().iter().filter_map(short).collect()
    }
}

fn required_units(purchase: &Purchase, line: Line) -> u64 {
    let is_awaited = purchase.terms.as_ref().is_some_and(|terms| terms.awaits(line.item));
    if is_awaited { 0 } else { line.quantity.units().into() }
}

/// The second part of a split order keeps a book that was archived meanwhile.
fn is_offered(book: &crate::Book, purchase: &Purchase) -> bool {
    book.is_offered() || book.exists() && purchase.terms.as_ref().is_some_and(|terms| terms.origin.is_some())
}
