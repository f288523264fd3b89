//! A stateful test double of Stripe Checkout: sessions, refunds, a payment page, and the faults of a real provider.
//!
//! It shares no code with the shop, so that it is a second reading of Stripe's documentation. It is stricter than Stripe in one way:
//! it refuses parameters that it does not simulate. It listens on loopback only, and keeps its data in memory.
//!
//! `server`, `page` and `clock` do I/O. The other modules work only on their arguments.

mod api;
mod clock;
mod currency;
mod error;
mod faults;
mod idempotency;
mod ledger;
mod objects;
mod page;
mod parameters;
mod records;
mod requests;
mod server;

pub use faults::{Fault, Times};
pub use records::{Account, Item, Operation, Payment, Refund, Request, Session, SessionState};

use server::{Server, Shared};
use std::io;
use std::sync::Arc;
use std::time::Duration;

/// A secret key of [`Account::Main`].
pub const KEY: &str = "sk_test_BookendSimulationMainKey";
/// A second secret key of [`Account::Main`], as after a rotation.
pub const SPARE_KEY: &str = "sk_test_BookendSimulationSpareKey";
/// A restricted key of [`Account::Main`] that may only read. Other requests get 403.
pub const READ_ONLY_KEY: &str = "rk_test_BookendSimulationReadOnlyKey";
/// The secret key of [`Account::Other`].
pub const OTHER_ACCOUNT_KEY: &str = "sk_test_BookendSimulationOtherKey";

/// A running double. Dropping it stops it.
#[derive(Debug)]
pub struct Double {
    shared: Arc<Shared>,
    server: Server,
}

impl Double {
    /// Starts a double on a free loopback port. It has threads of its own, so the caller needs no runtime.
    ///
    /// # Errors
    /// If no port is free.
    pub fn start() -> io::Result<Self> {
        let (server, shared) = Server::start()?;
        Ok(Self { shared, server })
    }

    /// Its address, such as `http://127.0.0.1:40123`: the value for `STRIPE_API_URL`.
    pub fn url(&self) -> &str {
        self.server.url()
    }

    /// Makes later sessions claim that they move real money. A shop issues no gift card for a test payment.
    pub fn pretend_live_mode(&self) {
        self.shared.api().ledger.is_live = true;
    }

    /// Pays a session as its customer. Returns `false` if it is unknown, paid or expired.
    #[must_use]
    pub fn pay(&self, session: &str) -> bool {
        self.shared.api().ledger.pay(session)
    }

    /// Lets the time of a session run out now. Returns `false` if it is unknown, paid or expired.
    #[must_use]
    pub fn expire(&self, session: &str) -> bool {
        self.shared.api().ledger.expire(session)
    }

    /// Refunds a part of a payment as the owner does in Stripe's dashboard. Returns `None` if the payment is unknown or has less left.
    #[must_use]
    pub fn refund_in_dashboard(&self, payment: &str, amount: u64) -> Option<Refund> {
        self.shared.api().ledger.refund_in_dashboard(payment, amount)
    }

    /// Lets a pending refund succeed. Returns `false` if it is unknown or has failed.
    #[must_use]
    pub fn complete_refund(&self, refund: &str) -> bool {
        self.shared.api().ledger.end_refund(refund, false).is_some()
    }

    /// Lets a refund fail, also after its success. Returns `false` if it is unknown or has failed.
    #[must_use]
    pub fn fail_refund(&self, refund: &str) -> bool {
        self.shared.api().ledger.end_refund(refund, true).is_some()
    }

    /// Opens the dispute of a payment with this `status` of Stripe, or changes that. Returns `false` if the payment is unknown.
    #[must_use]
    pub fn dispute(&self, payment: &str, status: &str) -> bool {
        let is_withdrawn = matches!(status.trim_start_matches("appeal_"), "needs_response" | "under_review" | "lost");
        self.shared.api().ledger.dispute(payment, status, is_withdrawn).is_some()
    }

    /// Prevents the dispute of a payment by paying the customer back. Returns `false` if the payment is unknown.
    #[must_use]
    pub fn prevent_dispute_by_refund(&self, payment: &str) -> bool {
        self.shared.api().ledger.dispute(payment, "prevented", true).is_some()
    }

    /// Returns the sessions of all accounts, oldest first.
    pub fn sessions(&self) -> Vec<Session> {
        self.shared.api().ledger.sessions().to_vec()
    }

    pub fn session(&self, id: &str) -> Option<Session> {
        self.shared.api().ledger.session(id).cloned()
    }

    /// Returns the session whose page has this address.
    pub fn session_at(&self, url: &str) -> Option<Session> {
        self.session(url.rsplit('/').next()?).filter(|session| session.url == url)
    }

    /// Returns the refunds of all accounts, oldest first.
    pub fn refunds(&self) -> Vec<Refund> {
        self.shared.api().ledger.refunds().to_vec()
    }

    /// Returns the last 10,000 requests to the API, oldest first.
    pub fn requests(&self) -> Vec<Request> {
        self.shared.api().log()
    }

    /// Returns the time of the double, in Unix milliseconds.
    pub fn now_ms(&self) -> u64 {
        self.shared.clock.now_ms()
    }

    /// Moves the clock forward. Sessions expire by this clock, and `expires_at` of new ones is checked against it.
    pub fn advance_clock(&self, time: Duration) {
        self.shared.clock.advance(time);
    }

    /// Answers requests with this key with 401 from now on.
    pub fn revoke_key(&self, key: &str) {
        self.shared.api().revoked_keys.insert(key.to_owned());
    }

    /// Accepts a revoked key again.
    pub fn restore_key(&self, key: &str) {
        self.shared.api().revoked_keys.remove(key);
    }

    /// Applies a fault to the requests of one kind, or with `None` to all. Of several faults the oldest applies that can.
    pub fn inject(&self, fault: Fault, operation: impl Into<Option<Operation>>, times: Times) {
        self.shared.api().faults.add(fault, operation.into(), times);
    }

    /// Whether an injected fault still waits for a request.
    pub fn has_faults(&self) -> bool {
        !self.shared.api().faults.is_empty()
    }

    /// Removes all faults, and closes the connections of requests that [`Fault::Silence`] holds. Stored errors stay.
    pub fn clear_faults(&self) {
        self.shared.api().faults.clear();
        self.shared.end_of_silence.notify_waiters();
    }
}
