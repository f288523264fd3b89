//! Gives copies to the orders that wait for them, the oldest first, and releases the complete ones.

use super::listing::{ListedOrder, OrderFilter, Page, Tab};
use super::{OrderReader, OrderService};
use domain::order::Order;
use domain::waiting::WaitingAction;
use domain::{ItemId, OperatorName, OrderId, Problem};
use futures::future::join_all;
use order_rules::waiting::{Demand, is_releasable, share_out};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

/// Time between two looks for free copies.
const SWEEP_INTERVAL: Duration = Duration::from_secs(15);

impl OrderReader {
    /// Returns all waiting orders, or those with one book, in the sequence in which they get copies.
    pub async fn queue(&self, book: Option<ItemId>) -> Result<Vec<ListedOrder>, Problem> {
        let filter = OrderFilter { book, ..Tab::Waiting.into() };
        let mut page = Page::first(Page::MAX_SIZE);
        let mut orders = Vec::new();
        loop {
            let part = self.list(&filter, page).await?;
            orders.extend(part.orders);
            page.after = part.next;
            if page.after.is_none() {
                return Ok(orders);
            }
        }
    }
}

impl OrderService {
    pub(super) async fn keep_serving(self: Arc<Self>) {
        loop {
            tokio::time::sleep(SWEEP_INTERVAL).await;
            self.serve_waiting(None).await;
        }
    }

    /// Serves the orders that wait for these books, or for any. The next sweep repeats what fails.
    pub(crate) async fn serve_waiting(&self, books: Option<BTreeSet<ItemId>>) {
        if let Err(error) = Box::pin(self.try_serve_waiting(books)).await {
            tracing::debug!(%error, "can't serve waiting orders; will retry");
        }
    }

    async fn try_serve_waiting(&self, books: Option<BTreeSet<ItemId>>) -> Result<(), Problem> {
        let Demand { missing, complete } = self.orders.demand().await?.value;
        let mut items: BTreeSet<ItemId> = missing.keys().chain(&complete).copied().collect();
        items.retain(|item| books.as_ref().is_none_or(|books| books.contains(item)));
        for book in self.browse.known_books(items).await?.into_values() {
            let book = book.state();
            if missing.contains_key(&book.id) && book.count() > 0 || complete.contains(&book.id) {
                self.serve_queue(book.id).await?;
            }
        }
        Ok(())
    }

    async fn serve_queue(&self, item: ItemId) -> Result<(), Problem> {
        let queue: Vec<Order> = self.reader.queue(Some(item)).await?.into_iter().map(|listed| listed.order).collect();
        // Read after the queue, so that a copy which another frontend has just given away does not count twice.
        let free = self.inventory.shelf_stock(item).await.map_or(0, |stock| stock.for_sale);
        let shares: BTreeMap<OrderId, u32> =
            share_out(free, queue.iter().map(|order| (order.id, order.missing_units(item)))).collect();
        for mut order in queue {
            // The share of an order whose catalog is down goes to no later one.
            if let Some(copies) = shares.get(&order.id) {
                let fill = WaitingAction::Fill { item, total: order.held_units(item) + copies };
                order = self.try_action(order, fill).await;
            }
            self.release(order).await;
        }
        drop(self.browse.refill(item));
        Ok(())
    }

    /// Serves the queues of the books that an order has just given back, or has begun to wait for.
    pub(crate) async fn serve_books_of(&self, order: &Order) {
        let books: BTreeSet<ItemId> = order.awaited_lines().iter().map(|line| line.item).collect();
        if !books.is_empty() {
            let refills: Vec<_> = books.iter().map(|item| self.browse.refill(*item)).collect();
            join_all(refills).await;
            self.serve_waiting(Some(books)).await;
        }
    }

    /// Releases an order if it is complete, and returns it.
    pub(crate) async fn release(&self, order: Order) -> Order {
        let Some(terms) = order.terms.as_ref().filter(|_| is_releasable(&order)) else { return order };
        let Ok(settings) = self.settings.loaded().await else { return order };
        let release = WaitingAction::Release { pay_by_ms: settings.advance_deadline_ms(terms.payment) };
        self.try_action(order, release).await
    }

    async fn try_action(&self, order: Order, action: WaitingAction) -> Order {
        self.orders.serve_order(order.number, action, &OperatorName::default()).await.unwrap_or_else(|error| {
            tracing::warn!(number = %order.number, %error, "a waiting order can't be served now; it is tried again");
            order
        })
    }
}
