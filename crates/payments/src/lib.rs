//! The boundary to providers of hosted payment pages, and Stripe Checkout behind it. No card data reaches the shop.
//!
//! A provider makes one request for each call and decides nothing: `order_rules::online_payment` does.

pub mod stripe;

pub use domain::online_payment::provider::{
    Failure, Refund, RefundRequest, RefundState, Search, Session, SessionState,
};
pub use domain::online_payment::{Charge, Dispute, DisputeState, ProviderId};

/// A request for the payment page of an order. Equal requests lead to the same session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionRequest {
    /// The name of the order at the provider. The idempotency key follows from it.
    pub reference: String,
    /// Tells the shop's sessions from those of other shops with the same account.
    pub shop_id: String,
    /// What the owner sees beside the payment at the provider, such as "Order 1042".
    pub description: String,
    /// What the page lists. Their sum is the amount to pay.
    pub items: Vec<Item>,
    /// The currency, by its code of ISO 4217.
    pub currency: String,
    /// The end of the session, in Unix milliseconds.
    pub expires_ms: u64,
    /// The language of the page, as a tag such as `de`.
    pub language: String,
    /// The customer's e-mail address, so that they don't have to type it again.
    pub email: Option<String>,
    /// Where the customer goes after paying.
    pub success_url: String,
    /// Where the customer goes back to without paying.
    pub cancel_url: String,
}

/// A line on the payment page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub name: String,
    /// The price of one, in hundredths, also in a currency without decimals.
    pub cents: u64,
    pub quantity: u32,
}

/// A search for the paid sessions of one shop.
#[derive(Clone, Copy, Debug)]
pub struct PaymentQuery<'a> {
    pub shop_id: &'a str,
    /// The start of the shop's success addresses. It identifies the sessions that name no shop.
    pub url_prefix: &'a str,
    /// The earliest time of their creation, in Unix milliseconds.
    pub since_ms: u64,
}

/// A paid session, with what the provider knows about its customer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PaidSession {
    pub charge: Charge,
    /// The [`SessionRequest::description`], if the provider has it.
    pub description: Option<String>,
    pub created_ms: u64,
    pub success_url: String,
    pub name: Option<String>,
    pub email: Option<String>,
}

/// A refund or a dispute of any payment in the account, also of one that another program has taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reversal {
    pub id: ProviderId,
    pub payment: ProviderId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReversalKind {
    Refund,
    Dispute,
}

/// A provider of hosted payment pages. Every call can be repeated, ends within seconds, and fails with a [`Failure`].
pub trait Provider: Send + Sync {
    /// Checks that the provider answers, and accepts the key for sessions and refunds. Changes nothing.
    fn check(&self) -> impl Future<Output = Result<(), Failure>> + Send;

    /// Opens a session. A repeated request returns the first answer, whatever has become of the session.
    fn open(&self, request: &SessionRequest) -> impl Future<Output = Result<Session, Failure>> + Send;

    /// Searches all sessions since this time, in Unix milliseconds, for the one with this reference.
    fn find(&self, reference: &str, since_ms: u64) -> impl Future<Output = Result<Search, Failure>> + Send;

    /// Returns all paid sessions of a shop, oldest first.
    fn paid_sessions(&self, query: PaymentQuery<'_>) -> impl Future<Output = Result<Vec<PaidSession>, Failure>> + Send;

    /// Returns the session of a payment, if it is one of this shop.
    fn paid_session(
        &self,
        query: PaymentQuery<'_>,
        payment: &ProviderId,
    ) -> impl Future<Output = Result<Option<PaidSession>, Failure>> + Send;

    /// Returns a session as it is now.
    fn read(&self, session: &ProviderId) -> impl Future<Output = Result<Session, Failure>> + Send;

    /// Lets an open session expire now. Any other is refused.
    fn close(&self, session: &ProviderId) -> impl Future<Output = Result<Session, Failure>> + Send;

    /// Returns all refunds of a payment, oldest first.
    fn refunds(&self, payment: &ProviderId) -> impl Future<Output = Result<Vec<Refund>, Failure>> + Send;

    /// Returns all disputes of a payment, oldest first.
    fn disputes(&self, payment: &ProviderId) -> impl Future<Output = Result<Vec<Dispute>, Failure>> + Send;

    /// Returns the refunds or the disputes of the whole account since this time, in Unix milliseconds, oldest first.
    fn reversals(
        &self,
        kind: ReversalKind,
        since_ms: u64,
    ) -> impl Future<Output = Result<Vec<Reversal>, Failure>> + Send;

    /// Pays money back. `currency` is that of the payment, by its code of ISO 4217.
    fn refund(&self, request: &RefundRequest, currency: &str) -> impl Future<Output = Result<Refund, Failure>> + Send;
}
