//! Copies the data of a customer to the peers before their order is sold.
//!
//! The sale alone makes an order. If the data followed with the order's entry, the loss of this replica in between would leave
//! an order without a name or an address.

use config::Member;
use domain::customer::SealedCustomer;
use futures::future::join_all;
use order_rules::calls::StoreCustomers;
use peers::{BatchLimits, BatchQueue, Caller};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

/// A queue to each peer, by its name. Cheap to clone.
#[derive(Clone)]
pub(crate) struct CustomerCopies(Arc<BTreeMap<String, BatchQueue<SealedCustomer, ()>>>);

impl CustomerCopies {
    pub(crate) fn new(caller: &Caller, peers: &[Member]) -> Self {
        let queue =
            |peer: &Member| BatchQueue::new(caller.clone(), peer.clone(), StoreCustomers, BatchLimits::default());
        Self(Arc::new(peers.iter().map(|peer| (peer.name.to_string(), queue(peer))).collect()))
    }

    /// Waits until these peers have the data on disk, for `patience` at most. A peer that misses them fetches them later.
    pub(crate) async fn send(&self, customer: &SealedCustomer, peers: &[String], patience: Duration) {
        let copies = peers.iter().filter_map(|peer| self.0.get(peer)).map(|queue| queue.ask(customer.clone()));
        let results = tokio::time::timeout(patience, join_all(copies)).await;
        if !results.is_ok_and(|results| results.iter().all(Result::is_ok)) {
            tracing::debug!("a peer has not confirmed that it stored a customer's data");
        }
    }
}
