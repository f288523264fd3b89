//! Online payments, as they are recorded for the checks: what customers and staff did, and the records of shop and provider.
//!
//! `payer` decides what customers and staff do, `provider` runs the provider's double, and `closing` brings the payments to rest.

mod closing;
pub(crate) mod payer;
pub(crate) mod provider;

pub(crate) use closing::read_orders;

use domain::Fulfilment;
use domain::online_payment::{Ending, PaymentEvent};
use domain::order::Order;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// What a customer or a member of staff does about an online order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "action", rename_all = "kebab-case")]
pub enum Action {
    /// The customer pays on the provider's page.
    Pay,
    /// The time of the provider's page runs out.
    Expire,
    /// The customer cancels copies.
    Cancel {
        /// The copies that remain.
        remaining: u32,
    },
    /// Staff pack the order, although the customer has not paid.
    PackUnpaid,
    /// Staff pack the order after the customer has paid.
    Pack,
    /// Staff hand the order over.
    Ship,
    /// Staff credit the return of one copy.
    Return {
        /// The copies that were returned earlier.
        before: u32,
    },
    /// Staff ask for another attempt of a refund.
    RetryRefund,
}

/// The result of an [`Action`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Reply {
    /// It was confirmed.
    Confirmation,
    /// The state of the order or the session did not allow it.
    Refusal,
    /// Any other status, or no answer. It may have happened.
    Failure(Option<u16>),
}

/// An action and its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentEntry {
    pub order: Uuid,
    /// When it began, in milliseconds since the run began.
    pub at_ms: u64,
    /// How long the answer took, in milliseconds.
    pub took_ms: u64,
    #[serde(flatten)]
    pub action: Action,
    pub reply: Reply,
}

/// A session in the provider's records.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct SessionRecord {
    pub id: String,
    /// Whether it can be paid.
    pub is_open: bool,
    /// When it was paid, in Unix milliseconds.
    pub paid_ms: Option<u64>,
    /// The money that the provider took.
    pub charged_cents: u64,
    /// The money that went back.
    pub refunded_cents: u64,
    /// The number of its refunds that failed.
    pub failed_refunds: u64,
}

/// The records of shop and provider at one time. The orders are read first.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Snapshot {
    /// The online orders, each with the steps and events of all order replicas.
    pub orders: BTreeMap<Uuid, Order>,
    /// The provider's sessions, by the reference of their order.
    pub sessions: BTreeMap<String, Vec<SessionRecord>>,
}

/// Everything about the online payments of a run.
#[derive(Clone, Debug, Default)]
pub struct PaymentView {
    /// All actions, in the order of their results.
    pub entries: Vec<PaymentEntry>,
    /// The records after the last fault, while sessions were still open.
    pub before_deadline: Snapshot,
    /// The records after all deadlines, when the shop had done its tasks.
    pub at_rest: Snapshot,
    /// The number of the shop's requests that met a fault of the provider.
    pub faulty_requests: u64,
}

/// Numbers of online orders, and of what happened to them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentTally {
    /// All online orders.
    pub orders: u64,
    /// Those that the provider has charged.
    pub paid: u64,
    /// Those that the shop cancelled for lack of a payment.
    pub lapsed: u64,
    /// Those for which the provider has paid money back.
    pub refunded: u64,
    /// Refunds that failed at the provider.
    pub failed_refunds: u64,
    /// Attempts to pack an unpaid order that the shop refused.
    pub refused_packings: u64,
    /// Requests of the shop that met a fault of the provider.
    pub faulty_requests: u64,
}

impl Snapshot {
    /// Returns the provider's sessions of an order.
    pub fn sessions_of(&self, order: &Order) -> &[SessionRecord] {
        self.sessions.get(&order_rules::online_payment::reference(order)).map_or(&[], Vec::as_slice)
    }
}

impl PaymentView {
    /// Returns the orders of a snapshot that the shop has given up: it says so, or it has cancelled them without a request.
    pub fn lapsed<'a>(&self, snapshot: &'a Snapshot) -> Vec<&'a Order> {
        let cancellations = self.entries.iter().filter(|entry| entry.action == Action::Cancel { remaining: 0 });
        let requested: BTreeSet<Uuid> = cancellations.map(|entry| entry.order).collect();
        let has_lapsed = |order: &&Order| {
            order.payment_events().any(|event| matches!(event, PaymentEvent::Ended(_, Ending::Lapse)))
                || order.fulfilment() == Fulfilment::Cancelled && !requested.contains(&order.id.0)
        };
        snapshot.orders.values().filter(has_lapsed).collect()
    }

    /// Counts the orders at rest.
    pub fn tally(&self) -> PaymentTally {
        let sessions = || self.at_rest.sessions.values().flatten();
        let is_refused_packing =
            |entry: &&PaymentEntry| entry.action == Action::PackUnpaid && entry.reply == Reply::Refusal;
        PaymentTally {
            orders: self.at_rest.orders.len() as u64,
            paid: sessions().filter(|session| session.paid_ms.is_some()).count() as u64,
            lapsed: self.lapsed(&self.at_rest).len() as u64,
            refunded: sessions().filter(|session| session.refunded_cents > 0).count() as u64,
            failed_refunds: sessions().map(|session| session.failed_refunds).sum(),
            refused_packings: self.entries.iter().filter(is_refused_packing).count() as u64,
            faulty_requests: self.faulty_requests,
        }
    }
}

impl std::fmt::Display for PaymentTally {
    fn fmt(&self, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { orders, paid, lapsed, refunded, failed_refunds, refused_packings, faulty_requests } = self;
        write!(
            to,
            "{orders} online orders: {paid} paid, {lapsed} lapsed, {refunded} refunded; {refused_packings} refused \
             attempts to pack an unpaid one; {faulty_requests} requests met a fault of the provider, {failed_refunds} \
             refunds failed"
        )
    }
}
