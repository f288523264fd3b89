//! The fields and values of Stripe's API that the shop uses. `tests/payments/stripe_library.rs` includes this file, and compares its names
//! with the types of Stripe's own library.

use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny, value};

/// The languages of Stripe's page.
pub(super) const LOCALES: [&str; 43] = [
    "ar", "bg", "cs", "da", "de", "el", "en", "en-GB", "es", "es-419", "et", "fi", "fil", "fr", "fr-CA", "he", "hi-IN",
    "hr", "hu", "id", "it", "ja", "ko", "lt", "lv", "ms", "mt", "nb", "nl", "pl", "pt", "pt-BR", "ro", "ru", "sk",
    "sl", "sv", "th", "tr", "vi", "zh", "zh-HK", "zh-TW",
];

/// Reads a value of an enum; `None` if it is missing or unknown. Stripe adds values without a new version.
pub(super) fn known<T: DeserializeOwned>(text: Option<&str>) -> Option<T> {
    T::deserialize(value::StrDeserializer::<value::Error>::new(text?)).ok()
}

#[derive(Deserialize)]
pub(super) struct ListObject<T> {
    pub(super) data: Vec<T>,
    pub(super) has_more: bool,
}

#[derive(Deserialize)]
pub(super) struct SessionObject {
    pub(super) id: String,
    pub(super) livemode: bool,
    pub(super) status: Option<String>,
    pub(super) payment_status: Option<String>,
    pub(super) url: Option<String>,
    pub(super) payment_intent: Option<String>,
    pub(super) amount_total: Option<u64>,
    pub(super) currency: Option<String>,
    pub(super) client_reference_id: Option<String>,
    pub(super) payment_link: Option<IgnoredAny>,
    pub(super) created: Option<u64>,
    pub(super) success_url: Option<String>,
    pub(super) metadata: Option<SessionMetadata>,
    pub(super) customer_email: Option<String>,
    pub(super) customer_details: Option<CustomerDetailsObject>,
}

#[derive(Deserialize)]
pub(super) struct SessionMetadata {
    pub(super) bookend_shop: Option<String>,
    pub(super) bookend_order: Option<String>,
}

#[derive(Default, Deserialize)]
pub(super) struct CustomerDetailsObject {
    pub(super) name: Option<String>,
    pub(super) email: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum SessionStatus {
    Open,
    Complete,
    Expired,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum PaymentStatus {
    Paid,
    Unpaid,
}

#[derive(Deserialize)]
pub(super) struct RefundObject {
    pub(super) id: String,
    pub(super) status: Option<String>,
    pub(super) amount: u64,
    pub(super) currency: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum RefundStatus {
    Pending,
    RequiresAction,
    Succeeded,
    Failed,
    Canceled,
}

#[derive(Deserialize)]
pub(super) struct DisputeObject {
    pub(super) id: String,
    pub(super) status: String,
    pub(super) amount: u64,
    pub(super) currency: String,
    /// The money that the dispute has taken from the shop's account, and given back.
    pub(super) balance_transactions: Vec<BalanceTransactionObject>,
}

/// What a refund and a dispute have in common.
#[derive(Deserialize)]
pub(super) struct ReversalObject {
    pub(super) id: String,
    pub(super) payment_intent: Option<String>,
}

#[derive(Deserialize)]
pub(super) struct BalanceTransactionObject {
    /// Negative if the shop pays. It is in the currency of the account, and without the fee.
    pub(super) amount: i64,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum DisputeStatus {
    WarningNeedsResponse,
    WarningUnderReview,
    WarningClosed,
    Prevented,
    NeedsResponse,
    UnderReview,
    AppealNeedsResponse,
    AppealUnderReview,
    Won,
    Lost,
}

#[derive(Deserialize)]
pub(super) struct ErrorObject {
    pub(super) r#type: String,
    pub(super) code: Option<String>,
    pub(super) message: Option<String>,
    pub(super) param: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum ErrorType {
    ApiError,
    IdempotencyError,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum ErrorCode {
    EmailInvalid,
    IdempotencyKeyInUse,
    LockTimeout,
    RateLimit,
    ResourceMissing,
}
