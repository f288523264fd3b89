//! [`Sourcing`]: answers for a book, from the settings and the clock, what [`domain::supply`] decides.

use crate::settings::{SettingsStore, ShopSettings};
use domain::ItemState;
use domain::calendar::Date;
use domain::supply::{Availability, Source, Supply};
use domain::waiting::{AwaitedLine, Expectation};
use public_api::v1;
use public_api::waiting::BookSupply;
use std::sync::Arc;
use text::StockWords;

#[derive(Clone)]
pub struct Sourcing {
    settings: Arc<SettingsStore>,
}

impl Sourcing {
    pub(crate) const fn new(settings: Arc<SettingsStore>) -> Self {
        Self { settings }
    }

    pub fn source<'a>(&self, book: &ItemState, settings: &'a ShopSettings) -> Option<Source<'a>> {
        Source::from_book(book, settings.suppliers(), self.settings.current().today())
    }

    /// What customers can order themselves: nothing, in a shop without suppliers.
    pub fn supply(&self, book: &ItemState) -> Supply {
        let settings = self.settings.current();
        if settings.suppliers().is_empty() {
            return Supply::Unknown;
        }
        Supply::new(book, self.source(book, &settings), &settings.now())
    }

    /// The date for an order by staff, who expect the usual supplier to have a book of which nothing is known.
    pub fn staff_expectation(&self, book: &ItemState) -> Expectation {
        let settings = self.settings.current();
        let availability =
            book.future_publication(settings.today()).map_or(Availability::Available, Availability::Expected);
        let source =
            self.source(book, &settings).unwrap_or(Source { supplier: settings.suppliers().first(), availability });
        Supply::new(book, Some(source), &settings.now()).expectation().unwrap_or(Expectation::NoDate)
    }

    /// The first day of sale, if that is still ahead.
    pub fn embargo(&self, book: &ItemState) -> Option<Date> {
        book.embargo(self.settings.current().today())
    }

    /// The copies that can be sold today.
    pub fn copies_for_sale(&self, book: &ItemState) -> u64 {
        if self.embargo(book).is_some() { 0 } else { book.count() }
    }

    pub fn stock_words(&self, book: &ItemState) -> StockWords {
        StockWords::from_book(book, self.supply(book), self.settings.current().today())
    }

    /// The time by which a book has to be ordered today to come by its expected day.
    pub fn cut_off(&self, book: &ItemState) -> Option<String> {
        let settings = self.settings.current();
        let supplier =
            self.source(book, &settings)?.supplier.filter(|supplier| supplier.takes_orders(&settings.now()))?;
        let has_day = matches!(self.supply(book), Supply::Orderable(Expectation::By(_)));
        supplier.cut_off.filter(|_| has_day).map(|_| supplier.cut_off_text())
    }

    /// The line of a customer who agrees to wait; `None` if the book can't be ordered.
    pub fn awaited_line(&self, book: &ItemState) -> Option<AwaitedLine> {
        Some(AwaitedLine { item: book.id, expectation: self.supply(book).expectation()? })
    }

    pub fn api_book(&self, book: &ItemState) -> v1::Book {
        v1::Book { supply: BookSupply::new(self.supply(book)), ..book.into() }
    }
}
