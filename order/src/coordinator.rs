//! Turns a purchase into an order, at an order replica.
//!
//! 1. If the order is already stored, the purchase is a repeat, and gets the same order.
//! 2. The customer's encrypted details are stored here and copied to the peers.
//! 3. A catalog sells the books (`catalogs.rs`). This is the commit point: from now on, the order exists.
//! 4. The order is stored here, and the response waits briefly for the peers to store it too.
//!
//! Two tiers change, yet there is no two-phase commit. The catalog's `Sell` entry contains the whole order, so if this
//! replica crashes after step 3, any order replica can complete step 4 from the catalog's journal (`roll_forward.rs`).
//!
//! Only the customer's details are missing from that entry, because they may have to be erased. That is why step 2
//! comes before the sale. Sending the details in step 4 would save a call, but losing this machine in between would
//! leave an order without a name or address.

use crate::catalogs::Catalogs;
use crate::closed_actors::ClosedActors;
use crate::customer_copies::CustomerCopies;
use crate::full_disk::FullDisk;
use crate::store::{OrderTables, Store};
use domain::customer::SealedCustomer;
use domain::order::{OrderState, Outcome, Purchase, Receipt};
use domain::sale::{CommittedSale, RecordedSale, Refused, SaleRef};
use domain::{ItemId, ItemState, OrderId, Uncertainty};
use futures::future::join_all;
use order_rules::{Command, Pace, PurchaseStep, StoredOrder, purchase_step};
use replica::{Links, ReadError, Replica, WriteError};
use serve::KeyedLock;
use serve::purchase_log::{PurchaseLog, TARGET};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

/// Coordinates purchases and the later steps of an order: a catalog decides, and this replica stores and replicates the
/// result. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Coordinator {
    pub(crate) replica: Replica<OrderTables>,
    pub(crate) store: Store,
    pub(crate) links: Links<OrderTables>,
    pub(crate) catalogs: Catalogs,
    /// Catalog actors whose sales are refused.
    pub(crate) closed_actors: ClosedActors,
    /// Makes requests for the same order run one at a time, so that a repeat sees the result of the first request.
    pub(crate) locks: KeyedLock<OrderId>,
    full_disk: FullDisk,
    customer_copies: CustomerCopies,
}

impl Coordinator {
    pub(crate) fn new(
        replica: Replica<OrderTables>,
        links: Links<OrderTables>,
        catalogs: Catalogs,
        customer_copies: CustomerCopies,
    ) -> Self {
        let (closed_actors, locks, full_disk) = (ClosedActors::default(), KeyedLock::default(), FullDisk::default());
        let store = Store::from_replica(&replica);
        Self { replica, store, links, catalogs, closed_actors, locks, full_disk, customer_copies }
    }

    /// Executes a batch of purchases concurrently, and returns their outcomes in the same order.
    ///
    /// A batch is as slow as its slowest purchase. So a purchase that would have to wait, such as for units from
    /// another catalog, is refused with [`Refused::NeedsPatience`]. The frontend then sends it to
    /// [`Self::buy_patiently`].
    pub(crate) async fn buy_batch(&self, mut purchases: Vec<Purchase>) -> Vec<Outcome> {
        // One read serves the whole batch. It happens outside the locks, and may miss an order that is about to be
        // stored. That is safe, because the catalog recognises the order's id and returns the same sale.
        let stored = self.prepare(&mut purchases).await;
        let buy = |purchase: Purchase| {
            let stored = stored.as_ref().map(|stored| stored.get(&purchase.order).cloned()).map_err(Clone::clone);
            async move {
                if self.locks.is_under_way(&purchase.order) {
                    // Another request for this order holds the lock, perhaps for seconds. The batch must not wait for
                    // it.
                    return Err(Refused::NeedsPatience { item: purchase.basket.first(), unsure: false });
                }
                self.locks.run_locked(purchase.order, self.replay_or_sell(purchase, stored?, Pace::Quick)).await
            }
        };
        join_all(purchases.into_iter().map(buy)).await
    }

    /// Executes a single purchase, which may wait for units from other catalogs.
    pub(crate) async fn buy_patiently(&self, mut purchase: Purchase) -> Outcome {
        let order = purchase.order;
        let bought = async {
            let stored = self.prepare(std::slice::from_mut(&mut purchase)).await?.remove(&order);
            self.replay_or_sell(purchase, stored, Pace::Patient).await
        };
        self.locks.run_locked(order, bought).await
    }

    /// Tries a quick purchase, and repeats it as a patient one if necessary.
    pub(crate) async fn buy_quickly_or_patiently(&self, purchase: Purchase) -> Outcome {
        let mut doubt = Uncertainty::default();
        match self.buy_batch(vec![purchase.clone()]).await.pop() {
            Some(Err(Refused::NeedsPatience { unsure: true, .. })) => {
                doubt.note("a catalog replica did not answer".into());
            }
            Some(Err(Refused::NeedsPatience { .. })) | None => (),
            Some(outcome) => return outcome,
        }
        doubt.apply_to(self.buy_patiently(purchase).await)
    }

    /// Answers with the stored order, or sells and stores it.
    async fn replay_or_sell(&self, mut purchase: Purchase, stored: Option<StoredOrder>, pace: Pace) -> Outcome {
        let customer = purchase.customer.take();
        let basket = purchase.basket.clone();
        let (stored, items) = match purchase_step(purchase, stored) {
            PurchaseStep::Refuse(refused) => return Err(refused),
            PurchaseStep::Show(stored) => (*stored, Vec::new()),
            PurchaseStep::Confirm(placed) => (self.store_confirmed(*placed).await?, Vec::new()),
            PurchaseStep::Sell(purchase) => self.sell(&purchase, customer, pace).await?,
        };
        Ok(self.receipt_after_replication(stored.for_basket(&basket)?, items).await)
    }

    /// Sells and stores an order. Returns it with the states of the sold books.
    async fn sell(
        &self,
        purchase: &Purchase,
        customer: Option<Box<SealedCustomer>>,
        pace: Pace,
    ) -> Result<(StoredOrder, Vec<ItemState>), Refused> {
        // Refuse while we can still say that nothing was bought. After the sale, a failed write makes the outcome
        // uncertain.
        if self.full_disk.refuses(Instant::now()) {
            let reason = "the disk of this order replica is full; nothing was bought".into();
            return Err(Refused::NotNow { status: 507, reason });
        }
        if let Some(customer) = customer {
            self.store_customer(&customer).await?;
        }
        let CommittedSale { sale, at, items } = self.catalogs.sell(purchase, pace).await?;
        let stored = self.store_confirmed(RecordedSale::new(sale, at)).await;
        let stored = stored.inspect_err(|_| self.catalogs.not_stored(purchase.order))?;
        PurchaseLog::new(&purchase.request_id).write(|| {
            let me = self.replica.published().me;
            for (journal, entry) in stored.placed.iter().filter(|(actor, _)| Some(*actor) == me) {
                tracing::debug!(target: TARGET, order = %stored.order.number, %journal, entry, "stored the order");
            }
        });
        Ok((stored, items))
    }

    /// Stores a customer's details here and at the peers. Only the local write has to succeed.
    async fn store_customer(&self, customer: &SealedCustomer) -> Result<(), Refused> {
        let peers = self.links.keeping_up();
        let copies = self.customer_copies.send(customer, &peers, self.links.copy_wait());
        let (stored, ()) = tokio::join!(self.replica.execute(Command::Keep(customer.clone())), copies);
        self.full_disk.note(&stored, Instant::now());
        stored.map(drop).map_err(|error| Refused::NotNow { status: error.problem().status, reason: error.to_string() })
    }

    /// Waits a moment until the peers have the last entry that this replica wrote for the order, so that the next page shows
    /// the change whichever replica answers.
    pub(crate) async fn wait_for_last_change(&self, stored: &StoredOrder) {
        let me = self.replica.published().me;
        if let Some((actor, seq)) = stored.placed.iter().rfind(|(actor, _)| Some(*actor) == me) {
            self.replica.wait_for_copies(&self.links.keeping_up(), *actor, *seq, self.links.copy_wait()).await;
        }
    }

    /// Waits until all current purchases are stored or have failed.
    ///
    /// Call this before this replica reports up to which entry its orders refer to a catalog's journal: a purchase in progress may
    /// refer to a later one.
    ///
    /// # Errors
    /// [`WriteError`] if an order can't be written.
    pub(crate) async fn wait_for_running_purchases(&self) -> Result<(), WriteError> {
        self.locks.settled().await;
        self.replica.settled().await
    }

    /// Stores the order of a sale before it is confirmed to the customer.
    async fn store_confirmed(&self, placed: RecordedSale) -> Result<StoredOrder, Refused> {
        // A failure here is uncertain rather than a refusal. The sale is already in the catalog's journal, from which
        // `roll_forward` can still store the order.
        let stored = self.store_order(placed, true).await;
        self.full_disk.note(&stored, Instant::now());
        let stored = stored.map_err(|error| Refused::Unsure { reason: error.to_string() })?;
        stored.ok_or_else(|| Refused::Unsure { reason: "the catalog replica that sold it is being retired".into() })
    }

    /// Stores the order of a sale, with its steps. Returns `None` if their catalog is being retired and wrote them
    /// after its cutoff, because the retirement may discard such entries.
    pub(crate) async fn store_order(
        &self,
        recorded: RecordedSale,
        confirmed: bool,
    ) -> Result<Option<StoredOrder>, WriteError> {
        let guard = self.closed_actors.lock_for_sale().await;
        for at in recorded.advances.iter().map(|step| step.at).chain([recorded.at]) {
            if guard.is_after_cutoff(at) && !self.has_stored_entry(at).await {
                return Ok(None);
            }
        }
        let stored = self.replica.execute(Command::Place { recorded, confirmed }).await?;
        Ok(Some(stored.unwrap_or_else(|| unreachable!("the writer answers a Place with the order"))))
    }

    async fn has_stored_entry(&self, at: SaleRef) -> bool {
        let seen = self.store.sales_between(at.actor, at.seq, at.seq).await;
        seen.is_ok_and(|seen| !seen.is_empty())
    }

    /// Reads these orders for an answer or a mail. Unknown orders are omitted.
    pub(crate) async fn confirmed_orders(
        &self,
        ids: Vec<OrderId>,
    ) -> Result<BTreeMap<OrderId, StoredOrder>, ReadError> {
        let orders = self.store.orders(ids).await?;
        self.wait_for_standbys(orders.values()).await?;
        Ok(orders)
    }

    /// Waits until a failover of PostgreSQL can't lose what these orders show.
    pub(crate) async fn wait_for_standbys(
        &self,
        orders: impl IntoIterator<Item = &StoredOrder>,
    ) -> Result<(), ReadError> {
        let entries: Vec<_> = orders.into_iter().flat_map(|stored| &stored.placed).copied().collect();
        self.replica.wait_for_standbys(entries).await
    }

    /// Returns the orders that already exist for these purchases.
    ///
    /// Also sets each purchase's `reserved` to the copies that earlier orders are waiting for. The catalog holds those
    /// copies back, so a new customer can't jump the queue when stock arrives.
    async fn prepare(&self, purchases: &mut [Purchase]) -> Result<BTreeMap<OrderId, StoredOrder>, Refused> {
        let unreadable = |error: ReadError| {
            tracing::error!(%error, "the orders can't be read");
            Refused::NotNow { status: 503, reason: "this order replica can't read its data; try again".into() }
        };
        let ids = purchases.iter().map(|purchase| purchase.order).collect();
        let items: BTreeSet<ItemId> =
            purchases.iter().flat_map(|one| one.basket.lines()).map(|line| line.item).collect();
        let (orders, mut missing) =
            self.store.orders_and_demand(ids, Vec::from_iter(items)).await.map_err(unreadable)?;
        self.wait_for_standbys(orders.values()).await.map_err(unreadable)?;
        for purchase in purchases {
            let lines = purchase.basket.lines().iter();
            purchase.reserved = lines.filter_map(|line| Some((line.item, *missing.get(&line.item)?))).collect();
            // An unconfirmed line takes no units, so the catalog would offer the same copy to the next purchase of this batch.
            let terms = purchase.terms.as_ref().filter(|_| !orders.contains_key(&purchase.order));
            for line in purchase.basket.lines() {
                if terms.is_some_and(|terms| terms.is_unconfirmed(line.item)) {
                    *missing.entry(line.item).or_default() += u64::from(line.quantity);
                }
            }
        }
        Ok(orders)
    }

    /// Returns the receipt. Waits a moment until the other order replicas have a copy of the order.
    pub(crate) async fn receipt_after_replication(&self, stored: StoredOrder, items: Vec<ItemState>) -> Receipt {
        let peers = self.links.keeping_up();
        let me = self.replica.published().me;
        // Only entries that were written here have to be pushed.
        if let Some((actor, seq)) = stored.placed.iter().find(|(actor, _)| Some(*actor) == me) {
            let others: Vec<_> = peers.into_iter().filter(|peer| !self.peer_has_order(peer, &stored)).collect();
            if !others.is_empty() {
                self.replica.wait_for_copies(&others, *actor, *seq, self.links.copy_wait()).await;
            }
        }
        let (copies, state) = self.copies(&stored);
        Receipt { order: stored.order, copies, state, items }
    }

    /// The number of replicas, or of database servers, that have the order, and whether that is all of them.
    pub(crate) fn copies(&self, stored: &StoredOrder) -> (usize, OrderState) {
        let peers = self.links.peers();
        let whole = 1 + self.replica.published().standbys;
        let copies = whole + peers.iter().filter(|peer| self.peer_has_order(peer, stored)).count();
        (copies, if copies == whole + peers.len() { OrderState::Settled } else { OrderState::Confirmed })
    }

    fn peer_has_order(&self, peer: &str, stored: &StoredOrder) -> bool {
        // A peer that wrote an entry for this order has the order, even if it hasn't reported that yet.
        let writer = self.replica.actor_of(peer);
        stored.placed.iter().any(|(actor, seq)| writer == Some(*actor) || self.replica.held_by(peer, *actor) >= *seq)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::JOURNALLED;
    use crate::store::conformance::sale;
    use config::Tier;
    use domain::sale::Basket;
    use domain::{Buyer, Quantity};
    use peers::{Caller, Fleet};
    use placement::home::Homes;
    use replica::Setup;
    use serve::Readiness;
    use serve::command_line::ShopArgs;
    use std::path::Path;

    /// Starts a replica that has no peers and no catalogs.
    fn start(directory: &Path) -> Coordinator {
        let env = directory.join("env.cfg");
        let text = launch::env_cfg("A shop that does not run.", [("catalogA", 1), ("orderA", 2), ("frontend", 3)]);
        std::fs::write(&env, text).expect("written");
        let config = ShopArgs { env, data: directory.join("data") }.config(Tier::Order, "orderA").expect("a replica");
        let name = &config.member.name;
        let caller = Caller::new(&config.secrets, name);
        let setup = Setup::new(&config, JOURNALLED, None);
        let (replica, _) = Replica::start(setup, OrderTables::new(name.clone()), caller.clone(), Readiness::new(name))
            .expect("it starts");
        let links =
            Links::start(replica.clone(), caller.clone(), Fleet::watch(caller.clone(), Vec::new()), JOURNALLED.pushes);
        let copies = CustomerCopies::new(&caller, &[]);
        Coordinator::new(replica, links, Catalogs::new(caller, Vec::new(), Homes::Spread), copies)
    }

    #[tokio::test]
    async fn a_purchase_that_another_basket_overtakes_is_refused() {
        let directory = tempfile::tempdir().expect("a directory");
        let coordinator = start(directory.path());
        let own = sale(2, "");
        let order = own.sale.order;
        let first_read = coordinator.store_order(own, false).await.expect("written");

        let mut other = sale(1, "");
        other.sale.order = order;
        other.sale.lines[0].item = ItemId(2);
        coordinator.store_order(other, true).await.expect("written");

        let purchase = Purchase::new(order, Buyer::default(), Basket::single(ItemId(1), Quantity::ONE));
        let outcome = coordinator.replay_or_sell(purchase, first_read, Pace::Quick).await;
        assert_eq!(outcome.err(), Some(Refused::OtherBasket { order }));
        coordinator.replica.stop().await;
    }
}
