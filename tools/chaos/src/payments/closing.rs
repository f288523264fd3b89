//! Brings the online payments to rest after the last fault, and reads the records of shop and provider.

use super::payer::Payers;
use super::{PaymentView, Snapshot};
use crate::fault::Replica;
use crate::shop::Shop;
use domain::online_payment::PAYMENT_WINDOW_MS;
use domain::order::{Order, Receipt};
use futures::stream::{self, StreamExt as _};
use order_rules::calls::ReadReceipt;
use order_rules::online_payment::obstacles;
use order_rules::tasks::{Task, tasks};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use uuid::Uuid;
use wire::call::Call as _;

/// Time limit for the shop to come to rest. The outbox repeats a task after 15 seconds, and an order may need several.
const REST_TIMEOUT: Duration = Duration::from_mins(2);
/// Time in which order replicas find the last steps in the catalogs' journals. Until then an order may only seem to be at rest.
const ROLL_FORWARD_TIME: Duration = Duration::from_secs(5);
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// Maximum orders that are read at once.
const MAX_READS: usize = 4;

impl Payers {
    /// Moves the provider's clock past all deadlines, and waits until the outbox has done its tasks. Staff only ask for another
    /// attempt of each refund that has stopped. Returns the records from before the clock moved.
    pub(crate) async fn settle(&self, shop: &Shop) -> Snapshot {
        self.provider.repair().await;
        let before_deadline = self.snapshot(shop).await;
        self.provider.double.advance_clock(Duration::from_millis(2 * PAYMENT_WINDOW_MS));
        let began = Instant::now();
        let mut orders = before_deadline.orders.clone();
        while began.elapsed() < REST_TIMEOUT {
            orders.retain(|_, order| !is_at_rest(order));
            if orders.is_empty() {
                tokio::time::sleep(ROLL_FORWARD_TIME.saturating_sub(began.elapsed())).await;
                orders = self.snapshot(shop).await.orders;
                if orders.values().all(is_at_rest) {
                    break;
                }
                continue;
            }
            for order in orders.values().filter(|order| needs_staff(order)) {
                let frontend = shop.url(Replica::Frontend);
                self.desk.submit(format!("{frontend}/desk/orders/{}/retry-refund", order.number.0), &[]).await;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
            orders = read_orders(shop, orders.into_keys().collect()).await;
        }
        before_deadline
    }

    /// Reads the records at rest, and completes the ledger.
    pub(crate) async fn view(&self, shop: &Shop, before_deadline: Snapshot) -> PaymentView {
        PaymentView {
            entries: self.ledger.close(),
            before_deadline,
            at_rest: self.snapshot(shop).await,
            faulty_requests: self.provider.faulty_requests(),
        }
    }

    async fn snapshot(&self, shop: &Shop) -> Snapshot {
        let ids = self.orders.lock().await.iter().copied().collect();
        let orders = read_orders(shop, ids).await;
        Snapshot { orders, sessions: self.provider.sessions() }
    }
}

/// Returns those of these orders that an order replica has.
pub(crate) async fn read_orders(shop: &Shop, ids: Vec<Uuid>) -> BTreeMap<Uuid, Order> {
    let reads = stream::iter(ids).map(|id| read_order(shop, id)).buffer_unordered(MAX_READS);
    let orders: Vec<Option<Order>> = reads.collect().await;
    orders.into_iter().flatten().map(|order| (order.id.0, order)).collect()
}

/// Returns an order with the events of all replicas: these may have different entries of a frozen journal.
async fn read_order(shop: &Shop, id: Uuid) -> Option<Order> {
    let mut copies = Vec::new();
    for replica in Replica::ORDERS {
        let text = shop.get(replica, &ReadReceipt { id: id.to_string() }.address()).await.ok();
        copies.extend(text.and_then(|text| serde_json::from_str::<Receipt>(&text).ok()));
    }
    copies.into_iter().map(|receipt| receipt.order).reduce(order_rules::ledger::join)
}

/// Whether nothing is left to do that moves money or copies, or takes the number of a document.
fn is_at_rest(order: &Order) -> bool {
    let is_due = |(task, due_ms): &(Task, u64)| {
        matches!(task, Task::Collect | Task::Refund | Task::Lapse | Task::Issue(_)) && *due_ms == 0
    };
    !needs_staff(order) && !tasks(order).iter().any(is_due)
}

fn needs_staff(order: &Order) -> bool {
    order.refund_due_cents() > 0 && !obstacles(order).is_empty()
}
