//! Changes the number of a book's copies. New ones go to waiting orders first, and are no longer on order.

#![expect(clippy::disallowed_methods, reason = "these are the ways that allot copies to waiting orders")]

use super::Inventory;
use domain::{Cause, ChangeKind, IdempotencyKey, ItemId, ItemState, OperatorName, Problem};
use session::Seen;
use std::collections::BTreeMap;
use std::time::Instant;
use tier_clients::cache::BookUpdate;
use wire::count::{BookCount, CountOutcome};

impl Inventory {
    /// Adds copies that have come, or removes copies if `units` is negative. Returns the book.
    pub async fn add_units(
        &self,
        item: ItemId,
        units: i64,
        key: Option<&IdempotencyKey>,
        by: &OperatorName,
    ) -> Result<ItemState, Problem> {
        let book = self.book_units(item, units, key, by).await?;
        let Ok(copies @ 1..) = u32::try_from(units) else { return Ok(book) };
        let book = self.allot(book).await;
        let random_key = || uuid::Uuid::new_v4().to_string().parse().expect("a UUID is short and visible");
        self.on_order.record_arrival(&key.cloned().unwrap_or_else(random_key), &[(item, copies)].into()).await;
        Ok(book)
    }

    /// Adds copies that come from no supplier: returned or found ones.
    pub(crate) async fn restock(
        &self,
        item: ItemId,
        copies: u64,
        key: &IdempotencyKey,
        by: &OperatorName,
    ) -> Result<ItemState, Problem> {
        let book = self.change(self.catalogs.restock(item, copies, key, by)).await?;
        Ok(self.allot(book).await)
    }

    /// Changes the stock, and nothing else. It is for a delivery, which allots copies to the queue only after those that staff have put aside.
    pub(crate) async fn book_units(
        &self,
        item: ItemId,
        units: i64,
        key: Option<&IdempotencyKey>,
        by: &OperatorName,
    ) -> Result<ItemState, Problem> {
        let book = self.change(self.catalogs.add_units(item, units, key, by)).await?;
        // A delivery that has replaced promised copies may have been too short for their orders.
        if !book.promised.is_unset() && book.count() == 0 {
            self.queues.after_shortage(item).await;
        }
        Ok(book)
    }

    /// Allots the new copies of a book to its queue, and returns the book as it is then.
    pub(crate) async fn allot(&self, book: ItemState) -> ItemState {
        if self.queues.allot_book(book.id).await.is_empty() {
            return book;
        }
        self.browse.book(book.id, &Seen::default()).await.map_or(book, |found| found.value.state().clone())
    }

    /// Books the count of a book's copies on the shelf. With `force`, it is booked even if a catalog does not answer.
    pub async fn count_shelf(
        &self,
        item: ItemId,
        count: BookCount,
        key: IdempotencyKey,
        force: bool,
        by: &OperatorName,
    ) -> Result<CountOutcome, Problem> {
        self.set_shelf(item, count, key, force, Cause { by: by.clone(), way: ChangeKind::StockTake }).await
    }

    /// Lowers the copies on the shelf as a count would, so that orders lose the copies that are gone. It is no count, because staff
    /// have not looked at the shelf.
    pub(crate) async fn write_down(
        &self,
        item: ItemId,
        count: BookCount,
        key: IdempotencyKey,
        by: &OperatorName,
    ) -> Result<CountOutcome, Problem> {
        self.set_shelf(item, count, key, false, Cause { by: by.clone(), way: ChangeKind::Edit }).await
    }

    /// Records that the shop has no copy of a book yet, and how many it has been promised. `expected` is as for a count.
    pub async fn promise(
        &self,
        item: ItemId,
        copies: u64,
        expected: Option<u64>,
        key: IdempotencyKey,
        by: &OperatorName,
    ) -> Result<CountOutcome, Problem> {
        let count = BookCount { counted: copies, expected, is_promise: true };
        self.set_shelf(item, count, key, false, Cause { by: by.clone(), way: ChangeKind::Edit }).await
    }

    async fn set_shelf(
        &self,
        item: ItemId,
        count: BookCount,
        key: IdempotencyKey,
        force: bool,
        cause: Cause,
    ) -> Result<CountOutcome, Problem> {
        let asked_at = Some(Instant::now());
        let (outcome, state) = self.catalogs.count(item, count, key.clone(), force, cause).await?;
        self.cache.absorb(BookUpdate { state, asked_at });
        let found = self.follow_count(&[(item, outcome.clone())].into()).await;
        if !count.is_promise {
            self.on_order.record_arrival(&key, &found).await;
        }
        Ok(outcome)
    }

    /// Books a count, each title once for this key. Returns the outcome of each title.
    pub async fn count_shelves(
        &self,
        key: &IdempotencyKey,
        counts: &BTreeMap<ItemId, BookCount>,
        by: &OperatorName,
    ) -> BTreeMap<ItemId, CountOutcome> {
        let outcomes = self.catalogs.count_all(key, counts, by).await;
        self.on_order.record_arrival(key, &self.follow_count(&outcomes).await).await;
        outcomes
    }

    /// Brings the orders up to date after a count, and returns the copies that it has found.
    async fn follow_count(&self, outcomes: &BTreeMap<ItemId, CountOutcome>) -> BTreeMap<ItemId, u32> {
        let mut found = BTreeMap::new();
        for (&item, outcome) in outcomes {
            let CountOutcome::Booked(booked) = outcome else { continue };
            if booked.missing() > 0 {
                self.queues.after_shortage(item).await;
            }
            let copies = if booked.before.is_promised { booked.counted.cast_signed() } else { booked.difference() };
            if let Ok(copies @ 1..) = u32::try_from(copies) {
                found.insert(item, copies);
            }
        }
        // After a loss, orders also wait for a count that changes nothing.
        self.queues.allot_books(outcomes.keys().copied().collect()).await;
        found
    }
}
