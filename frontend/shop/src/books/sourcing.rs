//! [`Sourcing`]: answers for a book, from the settings, the suppliers' lists and the clock, what [`domain::supply`] decides.

use domain::calendar::{Date, add_days};
use domain::supplier::Supplier;
use domain::supply::{Availability, Source, Supply};
use domain::waiting::{AwaitedLine, Expectation};
use domain::{ItemId, ItemState, Money};
use parking_lot::RwLock;
use public_api::v1;
use public_api::waiting::BookSupply;
use serve::clock;
use settings::{SettingsStore, ShopSettings};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use text::StockWords;
use tier_clients::catalogs::Catalogs;
use wire::supplier_list::SupplierList;

/// Time between two looks at the reports of the catalogs.
const INTERVAL: Duration = Duration::from_secs(1);

#[derive(Clone)]
pub struct Sourcing {
    settings: Arc<SettingsStore>,
    /// By the supplier's name.
    lists: Arc<RwLock<BTreeMap<String, Arc<SupplierList>>>>,
}

impl Sourcing {
    pub(crate) fn new(settings: Arc<SettingsStore>) -> Self {
        Self { settings, lists: Arc::default() }
    }

    pub(crate) async fn keep_lists_current(self, catalogs: Arc<Catalogs>) {
        loop {
            let latest_ms = clock::now_ms() + SupplierList::MAX_AHEAD_MS;
            let mut lists = BTreeMap::new();
            for supplier in self.settings.current().suppliers() {
                let mut newest = self.list(supplier).filter(|list| list.version_ms() < latest_ms);
                for name in supplier.names() {
                    let first_ms = newest.as_ref().map_or(0, |list| list.version_ms() + 1);
                    newest = catalogs.supplier_list(name, first_ms..latest_ms).await.map(Arc::new).or(newest);
                }
                lists.extend(newest.map(|list| (supplier.name.clone(), list)));
            }
            *self.lists.write() = lists;
            tokio::time::sleep(INTERVAL).await;
        }
    }

    fn list(&self, supplier: &Supplier) -> Option<Arc<SupplierList>> {
        let lists = self.lists.read();
        supplier.names().find_map(|name| lists.get(name)).cloned()
    }

    /// The day on which a supplier's list was imported.
    pub fn list_day(&self, supplier: &Supplier) -> Option<Date> {
        // The undo of a supplier's first list leaves an empty one.
        let list = self.list(supplier).filter(|list| list.titles().next().is_some())?;
        Some(self.settings.current().zone().day(list.imported_ms()))
    }

    /// The day of a supplier's last import, if a restore has lost its whole list.
    pub fn lost_list_day(&self, supplier: &Supplier) -> Option<Date> {
        let list = self.list(supplier).filter(|list| list.is_incomplete())?;
        Some(self.settings.current().zone().day(list.imported_ms()))
    }

    /// Whether a supplier's list is too old to count.
    pub fn is_list_outdated(&self, supplier: &Supplier) -> bool {
        self.list_day(supplier)
            .is_some_and(|day| add_days(day, domain::supply::LIST_DAYS) < self.settings.current().today())
    }

    pub fn source<'a>(&self, book: &ItemState, settings: &'a ShopSettings) -> Option<Source<'a>> {
        let listed = |supplier: &Supplier| {
            let answer = self.list(supplier)?.availability(book.isbn.value?)?;
            let is_lasting = [Availability::Discontinued, Availability::NEVER_ORDERABLE].contains(&answer);
            (is_lasting || !self.is_list_outdated(supplier)).then_some(answer)
        };
        // An outdated list promises nothing any more, but its "not available" still rules out the usual delivery time.
        let was_unavailable = |supplier: &Supplier| {
            let answer = self.list(supplier).zip(book.isbn.value).and_then(|(list, isbn)| list.availability(isbn));
            answer.is_some_and(|answer| answer != Availability::Available)
        };
        let is_offered = settings.offers_sold_out() && !settings.suppliers().iter().any(was_unavailable);
        let usual = settings.suppliers().first().filter(|_| is_offered);
        Source::new(book, settings.suppliers(), usual, listed, settings.today())
    }

    /// What customers can order themselves: in a shop without suppliers, only copies that staff have entered.
    pub fn supply(&self, book: &ItemState) -> Supply {
        let settings = self.settings.current();
        if book.stock_only.value {
            return Supply::new(book, None, &settings.now());
        }
        if settings.suppliers().is_empty() {
            return Supply::Unknown;
        }
        let source = self.source(book, &settings);
        let list_price = source.and_then(|source| self.list(source.supplier?)?.price(book.id));
        match Supply::new(book, source, &settings.now()) {
            Supply::Orderable(_) if source.is_some() && book.has_doubtful_price(list_price) => Supply::Unknown,
            supply => supply,
        }
    }

    /// The books with own numbers whose prices differed from a supplier's last list, with that list's prices.
    pub fn other_prices(&self, supplier: &Supplier) -> BTreeMap<ItemId, Money> {
        let Some(list) = self.list(supplier).filter(|_| !self.is_list_outdated(supplier)) else {
            return BTreeMap::new();
        };
        list.prices().filter(|listed| listed.differs).map(|listed| (listed.item, listed.price)).collect()
    }

    /// The date for an order by staff, who ask the usual supplier for a book of which nothing is known.
    pub fn staff_expectation(&self, book: &ItemState) -> Expectation {
        let settings = self.settings.current();
        let availability = book.assumed_availability(settings.today());
        let source =
            self.source(book, &settings).unwrap_or(Source { supplier: settings.suppliers().first(), availability });
        Supply::new(book, Some(source), &settings.now()).expectation().unwrap_or(Expectation::NoDate)
    }

    /// The first day of sale, if that is still ahead.
    pub fn embargo(&self, book: &ItemState) -> Option<Date> {
        book.embargo(self.settings.current().today())
    }

    pub fn is_held_back(&self, book: &ItemState) -> bool {
        book.is_held_back(self.settings.current().today())
    }

    /// The copies that can be sold today.
    pub fn copies_for_sale(&self, book: &ItemState) -> u64 {
        if self.is_held_back(book) { 0 } else { book.count() }
    }

    pub fn stock_words(&self, book: &ItemState) -> StockWords {
        StockWords::from_book(book, self.supply(book), self.settings.current().today())
    }

    /// The time by which a book has to be ordered today to come by its expected day.
    pub fn cut_off(&self, book: &ItemState) -> Option<(i8, i8)> {
        let settings = self.settings.current();
        let supplier =
            self.source(book, &settings)?.supplier.filter(|supplier| supplier.takes_orders(&settings.now()))?;
        let has_day = matches!(self.supply(book), Supply::Orderable(Expectation::By(_)));
        supplier.cut_off.filter(|_| has_day)
    }

    /// The line of a customer who agrees to wait; `None` if the book can't be ordered.
    pub fn awaited_line(&self, book: &ItemState) -> Option<AwaitedLine> {
        Some(AwaitedLine { item: book.id, expectation: self.supply(book).expectation()? })
    }

    pub fn api_book(&self, book: &ItemState) -> v1::Book {
        v1::Book { supply: BookSupply::new(self.supply(book)), ..v1::Book::new(book, clock::now_ms()) }
    }
}
