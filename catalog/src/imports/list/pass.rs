//! Compares the rows of a supplier's list with the shop, as a part of the plan.

use super::rows::{ListRow, needs_writers};
use super::titles::ListUpdate;
use crate::imports::catalogs::Catalogs;
use crate::imports::matching::{Match, Matches};
use crate::imports::settings::ListSupplier;
use crate::imports::{CheckedFile, Stopped};
use book_files::{FiledBook, ReadOptions};
use domain::ItemState;
use domain::message::{ListNote, RowRemark};
use serve::clock;
use wire::import::Excerpt;
use wire::supplier_list::{ListPrice, SupplierList};

pub(in crate::imports) struct ListPass<'a> {
    supplier: &'a ListSupplier,
    last: &'a SupplierList,
    reading: &'a ReadOptions,
    numbers: Vec<u32>,
    prices: Vec<ListPrice>,
    /// The number of books that keep what staff have entered.
    corrected: u64,
    /// The books whose prices stay different from the list's.
    kept_prices: Excerpt<ListNote>,
    /// The number of those whose prices staff have set, and could let the list replace.
    staff_prices: u64,
}

impl<'a> ListPass<'a> {
    pub(in crate::imports) fn new(
        supplier: &'a ListSupplier,
        last: &'a SupplierList,
        reading: &'a ReadOptions,
    ) -> Self {
        let numbers = supplier.names.iter().map(|name| SupplierList::number(name)).collect();
        Self {
            supplier,
            last,
            reading,
            numbers,
            prices: Vec::new(),
            corrected: 0,
            kept_prices: Excerpt::default(),
            staff_prices: 0,
        }
    }

    fn is_price_binding(&self, book: &ItemState) -> bool {
        let rules = self.reading.promotion_rules.as_ref();
        let is_fixed = rules.is_some_and(|rules| rules.is_cap_legal && rules.cap.percent_for(book).is_some());
        is_fixed || self.reading.answers.takes_list_prices
    }

    /// Takes out of rows what they must not change. A row that must change nothing becomes a conflict.
    pub(in crate::imports) async fn restrict(
        &mut self,
        catalogs: &Catalogs,
        matches: &Matches,
        rows: &mut [FiledBook],
        found: &mut [Match],
    ) -> Result<(), Stopped> {
        let disputed = rows.iter().zip(&*found).filter_map(|(row, found)| {
            let book = matches.state(found)?;
            needs_writers(&row.fields, book, self.is_price_binding(book)).then_some(book.id)
        });
        let writers = catalogs.writers(&disputed.collect()).await?;
        for (row, found) in rows.iter_mut().zip(found) {
            let mut keeps_price = false;
            if let Some(book) = matches.state(found) {
                let writers = writers.get(&book.id).copied().unwrap_or_default();
                let list_row =
                    ListRow { book, writers, supplier: &self.numbers, is_price_binding: self.is_price_binding(book) };
                let keeps_row = list_row.keeps_own_price(row.fields.cost, self.last);
                if let Some(listed) = row.fields.cost.filter(|listed| *listed != book.cost.value)
                    && (keeps_row || list_row.has_staff_price(self.last))
                {
                    self.kept_prices.add(|| ListNote::KeptPrice(book.title.value.clone(), book.cost.value, listed));
                    self.staff_prices += u64::from(list_row.has_staff_price(self.last));
                    keeps_price = true;
                }
                if keeps_row {
                    *found = Match::Conflict(RowRemark::OwnPrice(book.title.value.clone()));
                } else {
                    self.corrected += u64::from(list_row.restrict(&mut row.fields));
                }
            }
            self.add_prices(matches, row, found);
            row.fields.cost.take_if(|_| keeps_price);
        }
        Ok(())
    }

    fn add_prices(&mut self, matches: &Matches, row: &FiledBook, found: &Match) {
        let Some((isbn, price)) = row.fields.isbn.zip(row.fields.cost) else { return };
        let has_own_number = |book: &&ItemState| book.can_be_reordered() && !book.sku.value.is_empty();
        self.prices.extend(matches.offers(isbn).filter(has_own_number).map(|book| {
            let differs = *found != Match::Known(book.id) && book.differs_from_list(price);
            ListPrice { item: book.id, price, differs }
        }));
    }

    pub(in crate::imports) fn finish(self, file: &CheckedFile) -> ListUpdate {
        let (name, answers) = (self.supplier.name(), &file.reading.answers);
        let mut update = ListUpdate::new(name, self.last, &file.titles, &self.prices, answers, clock::now_ms());
        update.notes.extend((self.corrected > 0).then_some(ListNote::Corrected(self.corrected)));
        update.notes.extend(self.supplier.has_layout.then_some(ListNote::Recalled));
        update.notes.extend((self.staff_prices > 0).then_some(ListNote::KeptPrices(self.staff_prices)));
        update.notes.extend(self.kept_prices.first);
        update
    }
}
