//! The provider's records. Amounts are in the smallest unit of their currency, and times in Unix milliseconds by the double's clock.

use crate::Fault;
use std::collections::BTreeMap;

/// An account at the provider. None sees the objects of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Account {
    /// That of [`crate::KEY`].
    Main,
    /// That of [`crate::OTHER_ACCOUNT_KEY`].
    Other,
}

/// A Checkout Session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    /// Its id, `cs_test_…`.
    pub id: String,
    pub account: Account,
    /// Its `client_reference_id`; empty without one.
    pub reference: String,
    /// The description of its payment; empty without one.
    pub description: String,
    /// What its page lists.
    pub items: Vec<Item>,
    /// The sum of the items.
    pub amount: u64,
    /// The currency, in lower case.
    pub currency: String,
    pub state: SessionState,
    /// Whether it claims to move real money.
    pub is_live: bool,
    /// The address of its page.
    pub url: String,
    /// When it was created.
    pub created_ms: u64,
    /// Its `expires_at`.
    pub expires_ms: u64,
    /// When it expired, by itself or on request.
    pub expired_ms: Option<u64>,
    /// Its payment, if it is complete.
    pub payment: Option<Payment>,
    /// Its `customer_email`.
    pub email: Option<String>,
    /// The language of its page.
    pub locale: Option<String>,
    /// Where the customer goes after paying.
    pub success_url: String,
    /// Where the link back leads.
    pub cancel_url: Option<String>,
    /// Its `metadata`.
    pub metadata: BTreeMap<String, String>,
}

/// The state of a session. Only an open one changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SessionState {
    /// The customer can pay.
    Open,
    /// The customer has paid.
    Complete,
    /// The session ended unpaid, and takes no payment any more.
    Expired,
}

/// A line of a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub name: String,
    /// The price of one.
    pub unit_amount: u64,
    pub quantity: u64,
}

/// The payment of a session, of its whole amount.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Payment {
    /// The id of its payment intent, `pi_…`.
    pub id: String,
    /// When the customer paid.
    pub paid_ms: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refund {
    /// Its id, `re_…`.
    pub id: String,
    pub account: Account,
    /// The id of the session.
    pub session: String,
    /// The id of the payment.
    pub payment: String,
    pub amount: u64,
    /// The currency, in lower case.
    pub currency: String,
    /// Whether it failed, so that no money went back.
    pub has_failed: bool,
    /// Whether it waits for the balance.
    pub is_pending: bool,
    /// Whether the owner made it in the dashboard.
    pub is_from_dashboard: bool,
    /// When it was created.
    pub created_ms: u64,
    /// Its `reason`.
    pub reason: Option<String>,
    /// Its `metadata`.
    pub metadata: BTreeMap<String, String>,
}

/// A dispute about the whole amount of a payment.
#[derive(Clone, Debug)]
pub(crate) struct Dispute {
    pub(crate) id: String,
    pub(crate) session: Session,
    /// Its `status`, such as `needs_response`.
    pub(crate) status: String,
    /// Whether the money has left the account.
    pub(crate) is_withdrawn: bool,
    pub(crate) created_ms: u64,
}

/// A kind of request to the API.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Operation {
    /// `POST /v1/checkout/sessions`
    CreateSession,
    /// `GET /v1/checkout/sessions/{id}`
    RetrieveSession,
    /// `GET /v1/checkout/sessions`
    ListSessions,
    /// `POST /v1/checkout/sessions/{id}/expire`
    ExpireSession,
    /// `POST /v1/refunds`
    CreateRefund,
    /// `GET /v1/refunds`
    ListRefunds,
    /// `GET /v1/disputes`
    ListDisputes,
}

impl Operation {
    /// Whether it is a `POST`. Only those use idempotency keys.
    pub const fn is_write(self) -> bool {
        match self {
            Self::CreateSession | Self::ExpireSession | Self::CreateRefund => true,
            Self::RetrieveSession | Self::ListSessions | Self::ListRefunds | Self::ListDisputes => false,
        }
    }
}

/// A request in the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// Its kind; `None` if the double has no such route.
    pub operation: Option<Operation>,
    /// Its path, without the query.
    pub path: String,
    /// The decoded parameters of query and body, by names such as `line_items[0][quantity]`.
    pub parameters: BTreeMap<String, String>,
    /// The API key.
    pub key: Option<String>,
    /// The header `Idempotency-Key`.
    pub idempotency_key: Option<String>,
    /// The header `Stripe-Version`.
    pub version: Option<String>,
    /// When it was answered or dropped.
    pub time_ms: u64,
    /// The status of the response; `None` if none was sent.
    pub status: Option<u16>,
    /// Whether the response was the stored one of an earlier request.
    pub is_replay: bool,
    /// The injected fault that applied.
    pub fault: Option<Fault>,
}
