//! Books counts of the shelf, at the home of the books.
//!
//! A count is booked as a difference. Sales meanwhile do not change it: a sold copy stays on the shelf until it is packed.
//!
//! How a count is saved:
//!
//! 1. The desk or an import sends the number of counted copies to the book's home catalog (`crates/wire/src/count.rs`).
//! 2. This module reads all journals, and compares the count with the units for sale plus the units of unpacked orders
//!    (`catalog/src/store/tables/unpacked.rs`). A sale does not change that sum, so the shop can keep selling during a count.
//! 3. `stock::Shelf::book_count` records the difference, only once for each form or file.

use crate::handover::Duty;
use crate::seller::Seller;
use crate::store::UnpackedOrders;
use domain::note::Note;
use domain::waiting::{WaitingAction, WaitingRequest};
use domain::{Cause, IdempotencyKey, ItemId, Problem, shortfall};
use futures::future::try_join_all;
use replica::ReadError;
use std::collections::BTreeMap;
use std::sync::Arc;
use stock::UnpackedLine;
use stock::command::Command;
use tokio::sync::Mutex;
use wire::count::{BookCount, BookedCount, BookedQuery, CountOutcome, CountRequest, ShelfStock};

/// Compares counts with the stock, and books the differences. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Counting {
    seller: Seller,
    unpacked: Arc<Mutex<UnpackedOrders>>,
    /// Two counts of a book at once would both book the difference.
    turn: Arc<Mutex<()>>,
}

impl Counting {
    pub(crate) fn new(seller: Seller) -> Self {
        Self { seller, unpacked: Arc::default(), turn: Arc::default() }
    }

    /// Returns the copies on the shelf of these books, as far as known here. Unknown books are omitted.
    pub(crate) async fn shelves(&self, items: Vec<ItemId>) -> Result<BTreeMap<ItemId, ShelfStock>, ReadError> {
        let unpacked = Arc::clone(&self.unpacked).lock_owned().await;
        self.seller.peers.store.shelves(unpacked, items).await
    }

    pub(crate) async fn booked(&self, query: &BookedQuery) -> Result<Vec<ItemId>, ReadError> {
        let references = query.counted.iter().map(|(item, counted)| (*item, reference(&query.key, *item, *counted)));
        let used = self
            .seller
            .peers
            .store
            .used_references(references.clone().map(|(_, reference)| reference).collect())
            .await?;
        Ok(references.filter(|(_, reference)| used.contains(reference)).map(|(item, _)| item).collect())
    }

    /// Books a count.
    ///
    /// # Errors
    /// If a catalog does not answer, or the data can't be read. The stock is unchanged, but orders may have lost their missing copies.
    pub(crate) async fn count(
        &self,
        request: CountRequest,
        duty: &Duty<'_>,
    ) -> Result<BTreeMap<ItemId, CountOutcome>, Problem> {
        let CountRequest { key, books, force, cause } = request;
        let _turn = self.turn.lock().await;
        self.seller.read_all_journals(force).await?;

        let references = books.iter().map(|(item, count)| reference(&key, *item, count.counted)).collect();
        let used = self.seller.peers.store.used_references(references).await?;
        let shelves = self.shelves(books.keys().copied().collect()).await?;

        let mut outcomes = BTreeMap::new();
        let mut commands = BTreeMap::new();
        for (item, count) in books {
            let reference = reference(&key, item, count.counted);
            let outcome = match shelves.get(&item) {
                None => CountOutcome::Failed(Box::new(shortfall::no_such_item(item))),
                Some(_) if used.contains(&reference) => CountOutcome::Repeated,
                Some(stock) => compare(count, *stock),
            };
            if let CountOutcome::Booked(booked) = outcome {
                // First, because a repetition stops at the reference of the command.
                self.record_losses(item, booked.missing(), &cause, duty).await?;
                let command = Command::BookCount { item, difference: booked.difference(), reference };
                commands.insert(item, command.caused(cause.clone()));
            }
            outcomes.insert(item, outcome);
        }
        let failures = self.seller.adjust_all(commands).await;
        outcomes.extend(failures.into_iter().map(|(item, problem)| (item, CountOutcome::Failed(Box::new(problem)))));
        self.record_shortages(&outcomes, &cause).await;
        Ok(outcomes)
    }

    /// Takes the `missing` copies of a book away from the orders that hold them, so that no customer is told of them.
    async fn record_losses(&self, item: ItemId, missing: u64, cause: &Cause, duty: &Duty<'_>) -> Result<(), ReadError> {
        if missing == 0 {
            return Ok(());
        }
        let unpacked = Arc::clone(&self.unpacked).lock_owned().await;
        let lines = self.seller.peers.store.unpacked_lines(unpacked, item).await?;
        for UnpackedLine { order, copies, .. } in stock::losses(lines, missing) {
            let request = WaitingRequest {
                order,
                action: WaitingAction::Recount { item, present: copies },
                by: cause.by.clone(),
                steps: Vec::new(),
                only_sale: None,
                cents: 0,
            };
            // Only a forced count gets this far without the catalog that sold the order.
            if let Err(error) = self.seller.update_at_seller(request, duty).await {
                tracing::warn!(%item, %error, "an order still holds a copy that was missing from the stock count; count the book again");
            }
        }
        Ok(())
    }

    /// Adds a note to the changes of each book that lacks ordered copies. The stock can't show that: it is never negative.
    async fn record_shortages(&self, outcomes: &BTreeMap<ItemId, CountOutcome>, cause: &Cause) {
        let note = |(item, outcome): (&ItemId, &CountOutcome)| {
            let CountOutcome::Booked(booked) = outcome else { return None };
            let missing = Some(booked.missing()).filter(|missing| *missing > 0)?;
            let note = Note::Shortage(booked.counted, booked.before.ordered, missing);
            Some(self.seller.peers.replica.execute(Command::note(Some(*item), note).caused(cause.clone())))
        };
        if let Err(error) = try_join_all(outcomes.iter().filter_map(note)).await {
            tracing::warn!(%error, "can't add missing copies to the record of changes");
        }
    }
}

fn compare(count: BookCount, stock: ShelfStock) -> CountOutcome {
    if count.expected.is_some_and(|expected| expected != stock.copies()) {
        return CountOutcome::Outdated;
    }
    CountOutcome::Booked(BookedCount { counted: count.counted, before: stock })
}

fn reference(key: &IdempotencyKey, item: ItemId, counted: u64) -> String {
    format!("count-{key}-{item}-{counted}")
}
