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
//!
//! The copies of a limited edition can be *promised*: customers order them, but the shelf has none, and no order is released. The first
//! delivery replaces them all, as does a count that finds any. If five were promised and three come, the two latest orders lose their
//! copies as in any count. A second box is then an ordinary delivery, which goes to those orders.

use crate::handover::Duty;
use crate::seller::Seller;
use crate::store::UnpackedOrders;
use domain::calendar::Zone;
use domain::note::Note;
use domain::waiting::{WaitingAction, WaitingRequest};
use domain::{Cause, ChangeKind, IdempotencyKey, ItemId, Problem, ProblemKind, shortfall};
use futures::future::try_join_all;
use replica::ReadError;
use std::collections::BTreeMap;
use std::sync::Arc;
use stock::UnpackedLine;
use stock::command::Command;
use tokio::sync::Mutex;
use wire::count::{BookCount, BookedCount, BookedQuery, CountOutcome, CountRequest, ShelfStock};
use wire::item::StockAdjustment;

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

        let references = books.iter().map(|(item, count)| count_reference(&key, *item, *count)).collect();
        let used = self.seller.peers.store.used_references(references).await?;
        let supplies = self.supplies(books.keys().copied().collect()).await?;
        let shelves = self.shelves(books.keys().copied().collect()).await?;

        let mut outcomes = BTreeMap::new();
        let mut commands = BTreeMap::new();
        for (item, count) in books {
            let reference = count_reference(&key, item, count);
            let outcome = match shelves.get(&item) {
                None => CountOutcome::Failed(Box::new(shortfall::no_such_item(item))),
                Some(_) if used.contains(&reference) => CountOutcome::Repeated,
                Some(_) if count.is_promise && self.has_released_orders(item).await? => {
                    let detail = "Customers have been told that their copies are here. Count the book instead.";
                    CountOutcome::Failed(Box::new(Problem::definite(ProblemKind::StepNotAllowed, detail)))
                }
                Some(stock) => compare(count, *stock),
            };
            if let CountOutcome::Booked(booked) = outcome {
                // First, because a repetition stops at the reference of the command.
                self.record_losses(item, booked.missing(), &cause, duty).await?;
                let is_promised = promise_after(count, booked.before);
                let (difference, supply) = (booked.difference(), supplies.get(&item).copied());
                let command = Command::BookCount { item, difference, is_promised, supply, reference };
                commands.insert(item, command.caused(cause.clone()));
            }
            outcomes.insert(item, outcome);
        }
        let failures = self.seller.adjust_all(commands).await;
        outcomes.extend(failures.into_iter().map(|(item, problem)| (item, CountOutcome::Failed(Box::new(problem)))));
        self.record_shortages(&outcomes, &cause).await;
        Ok(outcomes)
    }

    /// Catalogs that share a database may both take a count while one of them stops or returns. The `turn` is then not enough.
    async fn supplies(&self, items: Vec<ItemId>) -> Result<BTreeMap<ItemId, i128>, ReadError> {
        let peers = &self.seller.peers;
        let books = if peers.replica.is_shared() { peers.store.books(items).await? } else { Vec::new() };
        Ok(books.iter().map(|book| (book.state.id, book.supply())).collect())
    }

    /// Adds or removes copies, once for each reference.
    pub(crate) async fn adjust(&self, adjustment: StockAdjustment, duty: &Duty<'_>) -> Result<(), Problem> {
        let StockAdjustment { item, delta, reference, is_restock, by } = adjustment;
        let cause = Cause { by, way: ChangeKind::Edit };
        if !is_restock && self.ends_promise(item, delta).await? {
            return self.receive_promised(item, delta.unsigned_abs(), reference, &cause, duty).await;
        }
        self.seller.adjust(item, delta, reference, &cause).await
    }

    /// Whether this change of stock is the delivery of promised copies.
    pub(crate) async fn ends_promise(&self, item: ItemId, delta: i64) -> Result<bool, ReadError> {
        let today = Zone::UTC.day(serve::clock::now_ms());
        Ok(delta > 0 && self.seller.peers.store.book(item).await?.is_some_and(|book| book.state.is_promised(today)))
    }

    async fn receive_promised(
        &self,
        item: ItemId,
        delivered: u64,
        reference: String,
        cause: &Cause,
        duty: &Duty<'_>,
    ) -> Result<(), Problem> {
        let _turn = self.turn.lock().await;
        self.seller.read_all_journals(false).await?;
        let is_repeated = !self.seller.peers.store.used_references([reference.clone()].into()).await?.is_empty();
        let stock = self.shelves(vec![item]).await?.remove(&item).filter(|stock| stock.is_promised && !is_repeated);
        let Some(before) = stock else {
            return self.seller.adjust(item, delivered.cast_signed(), reference, cause).await;
        };
        let missing = BookedCount { counted: delivered, before }.missing();
        self.record_losses(item, missing, cause, duty).await?;
        let command = Command::ReceivePromised { item, promised: before.total() - missing, delivered, reference };
        self.seller.adjust_one(item, command.caused(cause.clone())).await.map_err(|problem| match problem.kind {
            ProblemKind::NotEnough => {
                Problem::definite(ProblemKind::Busy, "A customer has just ordered this book. Send the delivery again.")
            }
            _ => problem,
        })
    }

    /// Whether orders for a book can be packed already. They would take promised copies for real ones.
    async fn has_released_orders(&self, item: ItemId) -> Result<bool, ReadError> {
        let unpacked = Arc::clone(&self.unpacked).lock_owned().await;
        Ok(self.seller.peers.store.unpacked_lines(unpacked, item).await?.iter().any(|line| line.is_promised))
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
    // An empty shelf says nothing about copies that have yet to come.
    let is_as_expected = stock.is_promised && count.counted == 0 && !count.is_promise;
    let before = if is_as_expected { ShelfStock::default() } else { stock };
    CountOutcome::Booked(BookedCount { counted: count.counted, before })
}

/// Whether the copies are promised after a count, if the count decides that.
fn promise_after(count: BookCount, before: ShelfStock) -> Option<bool> {
    (count.is_promise || before.is_promised).then_some(count.is_promise)
}

/// A promise has the reference of any other change with its key, because it may be the undoing of a delivery.
fn count_reference(key: &IdempotencyKey, item: ItemId, count: BookCount) -> String {
    if count.is_promise { format!("key-{key}") } else { reference(key, item, count.counted) }
}

fn reference(key: &IdempotencyKey, item: ItemId, counted: u64) -> String {
    format!("count-{key}-{item}-{counted}")
}
