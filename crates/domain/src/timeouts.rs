//! How long replicas wait for each other, and why.
//!
//! A refused or reset connection proves that a process is gone, so its callers turn to another replica at once. Silence proves
//! nothing, because the network may be slow or the machine busy. So there are two kinds of limits:
//!
//! - *Patience* is short. When it has run out, a caller turns to another replica, but only if one is ready. Patience grows with
//!   the round trip that probes measure, as the times in etcd's tuning guide do.
//! - A *timeout* is long and fixed. Only then does a request fail for slowness.

use std::time::Duration;

/// Timeout for a connection, with its TLS handshake. It allows for two lost packets. It is shorter than [`REQUEST`], so that a call
/// to a machine that is off fails with the certainty that nothing was sent.
pub const CONNECT: Duration = Duration::from_secs(4);

/// Timeout of a probe, and of a request that a replica answers by itself.
pub const REQUEST: Duration = Duration::from_secs(5);

/// Timeout of a request for which a replica has to ask another one.
pub const RELAYED_REQUEST: Duration = Duration::from_secs(10);

/// Timeout of a purchase with all its attempts. The deadline travels with the purchase, and no catalog begins a sale after it.
/// `docs/reference/promises.md` promises 12 seconds, which leaves two for the commit.
pub const PURCHASE: Duration = Duration::from_secs(10);

/// Timeout of a request for which an order replica first finishes its current purchases.
pub const AFTER_PURCHASES: Duration = PURCHASE.saturating_add(Duration::from_secs(2));

/// After so much silence, customers get what the shop can do without a replica, such as an order that waits for its catalog.
pub const ABSENCE: Duration = Duration::from_secs(2);

/// The longest round trip that patience allows for. A paused process must not stretch it without limit.
pub const MAX_ROUND_TRIP: Duration = Duration::from_millis(500);

/// The round trip that is assumed until a probe has measured it: half way round the world.
pub const ASSUMED_ROUND_TRIP: Duration = Duration::from_millis(300);

/// How long a caller waits for a replica that answers probes, if another one could do the work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Patience {
    /// For a read or a single commit.
    Request,
    /// For a purchase in a batch, which takes an order replica and a catalog one commit each.
    QuickPurchase,
    /// For a sale for which the catalog may fetch units from its peers.
    PatientSale,
    /// For a purchase whose order replica may wait while a catalog restarts.
    PatientPurchase,
}

impl Patience {
    /// Returns the time to wait.
    pub fn with_round_trip(self, round_trip: Duration) -> Duration {
        let base_ms = match self {
            Self::Request => 1000,
            Self::QuickPurchase => 1500,
            Self::PatientSale => 2200,
            Self::PatientPurchase => 4500,
        };
        Duration::from_millis(base_ms) + travel_time(round_trip)
    }
}

/// Returns the time that patience allows for the network. The work may take several calls in a row, some on new connections.
pub fn travel_time(round_trip: Duration) -> Duration {
    round_trip * 8
}

/// Returns how long a probe may stay unanswered before other replicas are preferred. A new connection takes three round trips,
/// and a lost packet one more.
pub fn probe_patience(round_trip: Duration) -> Duration {
    Duration::from_millis(400) + round_trip * 4
}

/// Returns how long a change waits until the peers have a copy. It then succeeds anyway, so that a slow peer can't stop sales. The
/// push may have to wait for the one before it.
pub fn copy_wait(round_trip: Duration) -> Duration {
    Duration::from_millis(250) + round_trip * 3
}

/// Returns how long a stopping replica still answers: until its callers have probed it again, and their last requests have arrived.
pub fn drain_time(round_trip: Duration) -> Duration {
    Duration::from_millis(350) + round_trip * 2
}
