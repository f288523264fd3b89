//! Gives copies to the orders that wait for them, the oldest first, and releases the complete ones.

use super::listing::{ListedOrder, OrderFilter, Page, Tab};
use super::{OrderReader, OrderService};
use domain::calendar::Date;
use domain::order::Order;
use domain::waiting::{AwaitedLine, WaitingAction};
use domain::{ItemId, ItemState, OperatorName, OrderId, Problem};
use futures::future::join_all;
use order_rules::delays::changed_sale_day;
use order_rules::waiting::{Demand, is_releasable, share_out};
use serve::clock;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

/// Time between two looks for free copies.
const SWEEP_INTERVAL: Duration = Duration::from_secs(15);

/// Maximum time that a request spends on queues.
const REQUEST_SHARE: Duration = Duration::from_secs(3);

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
    /// Serves all queues as long as the frontend runs, and so repeats what a request has left undone.
    pub(super) async fn keep_serving(self: Arc<Self>) {
        let mut announced = BTreeMap::new();
        loop {
            tokio::time::sleep(SWEEP_INTERVAL).await;
            if let Err(error) = self.sweep(&mut announced).await {
                tracing::debug!(%error, "can't serve waiting orders; will retry");
            }
        }
    }

    /// `announced` has the first days of sale that the orders know already.
    async fn sweep(&self, announced: &mut BTreeMap<ItemId, Option<Date>>) -> Result<(), Problem> {
        let demand = self.orders.demand().await?.value;
        let books = self.browse.known_books(demand.missing.keys().chain(&demand.complete).copied().collect()).await?;
        for book in books.values() {
            self.serve_book(book.state(), &demand).await?;
        }
        let today = self.settings.current().today();
        let embargoes: BTreeMap<_, _> = books.iter().map(|(item, book)| (*item, book.state().embargo(today))).collect();
        if embargoes.iter().any(|(item, day)| announced.get(item) != Some(day)) && clock::jump().is_none() {
            self.announce_sale_days(&embargoes, today).await?;
            *announced = embargoes;
        }
        Ok(())
    }

    async fn announce_sale_days(&self, embargoes: &BTreeMap<ItemId, Option<Date>>, today: Date) -> Result<(), Problem> {
        for ListedOrder { order, .. } in self.reader.queue(None).await? {
            for &AwaitedLine { item, .. } in order.awaited_lines() {
                if let Some(expectation) =
                    embargoes.get(&item).and_then(|day| changed_sale_day(&order, item, *day, today))
                {
                    self.postpone(&order, AwaitedLine { item, expectation }, &OperatorName::default()).await?;
                }
            }
        }
        Ok(())
    }

    async fn serve_book(&self, book: &ItemState, demand: &Demand) -> Result<(), Problem> {
        let can_fill = demand.missing.contains_key(&book.id) && book.count() > 0;
        let can_release = demand.complete.contains(&book.id) && book.embargo(self.settings.current().today()).is_none();
        if can_fill || can_release { Box::pin(self.serve_queue(book.id)).await } else { Ok(()) }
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
    pub async fn serve_books_of(&self, order: &Order) {
        self.serve_books(order.awaited_lines().iter().map(|line| line.item).collect()).await;
    }

    pub async fn serve_books(&self, items: BTreeSet<ItemId>) {
        if items.is_empty() {
            return;
        }
        join_all(items.iter().map(|item| self.browse.refill(*item)).collect::<Vec<_>>()).await;
        let serve = async {
            let demand = self.orders.demand().await?.value;
            for book in self.browse.known_books(items).await?.into_values() {
                self.serve_book(book.state(), &demand).await?;
            }
            Ok::<_, Problem>(())
        };
        if !matches!(tokio::time::timeout(REQUEST_SHARE, Box::pin(serve)).await, Ok(Ok(()))) {
            tracing::debug!("waiting orders are left to the next sweep");
        }
    }

    /// Releases an order if it is complete, and returns it.
    pub(crate) async fn release(&self, order: Order) -> Order {
        let Some(terms) = order.terms.as_ref().filter(|_| is_releasable(&order)) else { return order };
        let Ok(settings) = self.settings.loaded().await else { return order };
        // A clock that has jumped would release preorders early, or set a wrong deadline.
        if clock::jump().is_some() {
            return order;
        }
        // The catalog would refuse, at every sweep.
        let books =
            self.browse.known_books(order.open_lines().map(|line| line.item).collect()).await.unwrap_or_default();
        if books.values().any(|book| book.state().embargo(settings.today()).is_some()) {
            return order;
        }
        let release =
            WaitingAction::Release { day: settings.today(), pay_by_ms: settings.advance_deadline_ms(terms.payment) };
        self.try_action(order, release).await
    }

    async fn try_action(&self, order: Order, action: WaitingAction) -> Order {
        self.orders.serve_order(order.number, action, &OperatorName::default()).await.unwrap_or_else(|error| {
            tracing::warn!(number = %order.number, %error, "a waiting order can't be served now; it is tried again");
            order
        })
    }
}
