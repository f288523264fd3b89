//! What a payment provider answers. The crate `payments` asks, and `order_rules::online_payment` decides what follows.

use super::{ProviderId, RefundKey};

/// One chance to pay an order on a hosted page.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    pub id: ProviderId,
    pub state: SessionState,
    /// Whether it takes only test cards.
    pub is_test: bool,
}

/// The state of a session. `Paid` and `Expired` are final.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum SessionState {
    /// The customer can pay.
    Open {
        /// The address of the page.
        url: String,
    },
    /// The customer has finished, but the money has not arrived.
    Processing,
    /// The provider has the money.
    Paid {
        payment: ProviderId,
        /// The amount, in hundredths as everywhere in the shop.
        cents: u64,
    },
    /// The session ended unpaid, and takes no payment any more.
    Expired,
}

/// The result of a search for the session of an order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Search {
    /// The session, if there is one.
    pub session: Option<Session>,
    /// The provider's time at its first answer, in Unix milliseconds; 0 if it named none.
    pub provider_ms: u64,
}

/// A request to pay money back.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RefundRequest {
    pub payment: ProviderId,
    /// The amount, in hundredths.
    pub cents: u64,
    /// With the payment, its idempotency key.
    pub key: RefundKey,
}

/// A refund at the provider.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Refund {
    pub id: ProviderId,
    /// The amount, in hundredths.
    pub cents: u64,
    pub state: RefundState,
}

/// The state of a refund. Only `Failed` is final: a bank can return the money weeks after a success.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RefundState {
    /// The provider has not paid yet, usually because the shop's balance is too low.
    Pending,
    Succeeded,
    /// It failed or was cancelled.
    Failed,
}

/// Why a call of the provider failed. No text contains the shop's key.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
pub enum Failure {
    /// No answer for now: a timeout, a new server error, a rate limit, or a request with the same idempotency key that still runs.
    /// The request may have been carried out, and can be repeated.
    #[error("the payment provider is not available: {0}")]
    Unavailable(String),
    /// An answer that the shop does not understand, such as a new status. The request may have been carried out. It can be repeated,
    /// but will probably get the same answer.
    #[error("the payment provider's response could not be read: {0}")]
    Unreadable(String),
    /// The shop's key is wrong or revoked, or lacks a permission.
    #[error("the key of the payment provider does not work: {0}")]
    BadKey(String),
    /// The idempotency key was used with other parameters, or has a stored server error. A repetition gets the same answer.
    #[error("the payment provider has an earlier result for this request")]
    KeyUsed,
    /// The account has no such session or payment, or the shop has no account any more.
    #[error("the payment provider does not know this payment")]
    Unknown,
    /// The provider refused, and did nothing.
    #[error("the payment provider refused: {message}")]
    Refused {
        /// The provider's error code, or else its error type.
        code: String,
        /// The provider's explanation, in English.
        message: String,
        /// Whether this is the stored answer to an earlier request with the same idempotency key.
        is_replay: bool,
    },
}

impl Failure {
    /// Whether the provider has refused the amount, which says nothing about other payments.
    #[must_use]
    pub fn is_about_amount(&self) -> bool {
        matches!(self, Self::Refused { code, .. } if code.starts_with("amount_"))
    }
}
