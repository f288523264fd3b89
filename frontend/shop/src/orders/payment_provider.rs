//! [`Payments`]: the shop's payment provider, and whether it works. `orders/online_payment.rs` calls it for orders.

pub mod lost;
pub(crate) mod unreadable;

use crate::common::currency::{Currency, smallest_payment};
use domain::OrderNumber;
use domain::Total;
use domain::online_payment::PAYMENT_WINDOW_MS;
use domain::order::Order;
use order_rules::online_payment::payment_url;
use parking_lot::{Mutex, MutexGuard};
use payments::stripe::{Stripe, StripeApi, currency_for};
use payments::{Failure, Item, Provider as _, SessionRequest};
use settings::{SettingsStore, ShopSettings};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use unreadable::UnreadableAnswers;
use uuid::Uuid;

/// How long a good answer of the provider stands. Providers limit the number of reads.
const READY_LIFETIME: Duration = Duration::from_mins(30);
/// The shortest time from a failure to the next check.
const FAILURE_LIFETIME: Duration = Duration::from_secs(3);
/// How long an outage counts without another failure. The first customer of the morning must not see that of the evening.
const OUTAGE_LIFETIME: Duration = Duration::from_mins(2);
/// How long an answer stands for staff, who may be looking because a customer has complained.
const STAFF_LIFETIME: Duration = Duration::from_secs(3);
/// Maximum wait of a page for the provider.
pub(crate) const PAGE_TIMEOUT: Duration = Duration::from_secs(3);
/// How long the failure of one order stands. Its task is repeated several times meanwhile, unless it is done.
const TROUBLE_LIFETIME: Duration = Duration::from_mins(1);

/// The amount of the session that tests a key, in hundredths.
const KEY_TEST_CENTS: u64 = 100_000;

/// Whether customers can pay online.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Status {
    /// The shop has no key.
    Off,
    /// The last call succeeded, or there has been none yet.
    Ready,
    /// The last call failed for a reason that all orders have.
    Failing(Failure),
}

/// The result of the last call.
struct Observation {
    key: String,
    at: Instant,
    /// The start of the run of successes or failures that it belongs to.
    since: Instant,
    failure: Option<Failure>,
}

impl Observation {
    /// How long it stands without a check. A fault that needs the owner is checked ever more rarely.
    fn lifetime(&self) -> Duration {
        match self.failure {
            None => READY_LIFETIME,
            Some(Failure::Unavailable(_)) => FAILURE_LIFETIME,
            Some(_) => (self.at - self.since).clamp(FAILURE_LIFETIME, READY_LIFETIME),
        }
    }
}

/// The payment provider, as this frontend sees it.
pub struct Payments {
    api: StripeApi,
    settings: Arc<SettingsStore>,
    currency: Arc<Currency>,
    /// The shop's address if the settings have none.
    default_url: String,
    /// The name of the shop in its sessions. Unlike its address, it is the same after any restore.
    pub(crate) shop_id: String,
    last: Mutex<Option<Observation>>,
    /// Held during a check, so that many pages cause one.
    checking: Arc<tokio::sync::Mutex<()>>,
    troubles: Mutex<BTreeMap<OrderNumber, (Instant, Failure)>>,
    unreadable: Mutex<UnreadableAnswers>,
}

impl Payments {
    pub(crate) fn new(
        api: StripeApi,
        settings: Arc<SettingsStore>,
        currency: Arc<Currency>,
        default_url: String,
        secret: &str,
    ) -> Self {
        Self {
            api,
            settings,
            currency,
            default_url,
            shop_id: blake3::Hash::from(blake3::derive_key(
                "bookend shop at the payment provider v1",
                secret.as_bytes(),
            ))
            .to_string(),
            last: Mutex::default(),
            checking: Arc::default(),
            troubles: Mutex::default(),
            unreadable: Mutex::default(),
        }
    }

    /// Whether a program on this machine plays the provider.
    pub fn is_simulated(&self) -> bool {
        self.api.is_override()
    }

    /// Returns the provider's page on which an order can be paid now. A rehearsal leads to none: it would take real money.
    pub fn page_url<'a>(&self, order: &'a Order) -> Option<&'a str> {
        payment_url(order, serve::clock::trusted_ms()).filter(|_| !self.settings.current().is_rehearsal())
    }

    /// Returns the last known status at once. An old one is checked in the background.
    pub fn status(self: &Arc<Self>) -> Status {
        self.renew(READY_LIFETIME);
        self.known_status()
    }

    /// Returns the status after a check. A provider that takes more than a few seconds is failing.
    pub async fn current_status(self: &Arc<Self>) -> Status {
        let is_under_way = self.renew(STAFF_LIFETIME);
        // A provider that is known to be silent or to refuse must not slow every page down.
        let is_silent = self.known_status() == Status::Failing(timeout()) || self.is_refusing();
        if is_under_way && !is_silent {
            drop(self.checking.lock().await);
        }
        self.known_status()
    }

    /// Checks a key, which need not be the saved one, and opens and closes a session. Only that shows whether the account can charge.
    pub async fn test_key(&self, key: &str) -> Result<(), Failure> {
        self.check_key(key).await?;
        let result = self.try_session(key).await;
        match result.as_ref().err() {
            failure @ (None | Some(Failure::Refused { .. })) => self.record(key, failure),
            failure => self.observe(key, failure),
        }
        result
    }

    async fn try_session(&self, key: &str) -> Result<(), Failure> {
        let url = self.shop_url(&self.settings.current()).to_owned();
        let request = SessionRequest {
            reference: format!("key-test-{}", Uuid::new_v4()),
            shop_id: self.shop_id.clone(),
            description: String::new(),
            items: vec![Item { name: "Test of the shop's key".into(), cents: KEY_TEST_CENTS, quantity: 1 }],
            currency: currency_for(&self.currency).unwrap_or("USD").to_owned(),
            expires_ms: serve::clock::trusted_ms() + PAYMENT_WINDOW_MS,
            language: String::new(),
            email: None,
            success_url: url.clone(),
            cancel_url: url,
        };
        let provider = self.provider(key);
        match provider.open(&request).await {
            Ok(session) => provider.close(&session.id).await.map(drop),
            // No amount suits every currency and account.
            Err(failure) if failure.is_about_amount() => Ok(()),
            Err(failure) => Err(failure),
        }
    }

    /// Finds out whether the refusal of an order's session is one of the whole account. Each order causes one test.
    pub(crate) async fn examine_refusal(&self, key: &str, number: OrderNumber) {
        let is_new = !self.troubles.lock().contains_key(&number);
        if is_new && !self.is_refusing() {
            // The status has the result.
            drop(self.test_key(key).await);
        }
    }

    /// Whether the provider takes no payments for this account.
    pub fn is_refusing(&self) -> bool {
        matches!(self.known_status(), Status::Failing(Failure::Refused { .. }))
    }

    /// Checks the rights of a key, and changes nothing.
    async fn check_key(&self, key: &str) -> Result<(), Failure> {
        let result = Stripe::new(&self.api, key).check().await;
        self.observe(key, result.as_ref().err());
        result
    }

    /// Whether the provider refuses this key, and not the saved one. A saved key may be the only copy, so a slip must not replace it.
    pub async fn would_break_with(self: &Arc<Self>, new_key: &str) -> bool {
        if self.known_status() == Status::Off {
            return false;
        }
        let result = tokio::time::timeout(PAGE_TIMEOUT, self.check_key(new_key)).await;
        matches!(result, Ok(Err(Failure::BadKey(_))))
            && !matches!(self.current_status().await, Status::Failing(Failure::BadKey(_)))
    }

    /// An order whose payment keeps failing for a reason of its own.
    pub fn troubled_order(&self) -> Option<(OrderNumber, Failure)> {
        let troubles = self.troubles.lock();
        let trouble = troubles.iter().find(|(_, (at, _))| at.elapsed() < TROUBLE_LIFETIME);
        trouble
            .map(|(number, (_, failure))| (*number, failure.clone()))
            .or_else(|| self.unreadable_answers().pop_last())
    }

    /// The orders about which the provider has sent an answer that is not understood.
    pub fn unreadable_answers(&self) -> BTreeMap<OrderNumber, Failure> {
        self.unreadable().warnings(Instant::now())
    }

    pub(crate) fn unreadable(&self) -> MutexGuard<'_, UnreadableAnswers> {
        self.unreadable.lock()
    }

    pub(crate) fn provider(&self, key: &str) -> Stripe {
        Stripe::new(&self.api, key)
    }

    /// The shop's address, to which the provider sends customers back.
    pub(crate) fn shop_url<'a>(&'a self, settings: &'a ShopSettings) -> &'a str {
        let url = Some(settings.url()).filter(|url| !url.is_empty());
        url.unwrap_or(&self.default_url).trim_end_matches('/')
    }

    /// Notes the result of a call. An account that can't charge still answers, so only a new session ends its failure.
    pub(crate) fn observe(&self, key: &str, failure: Option<&Failure>) {
        if !self.is_refusing() || matches!(failure, Some(Failure::BadKey(_))) {
            self.record(
                key,
                failure.filter(|failure| {
                    matches!(failure, Failure::Unavailable(_) | Failure::Unreadable(_) | Failure::BadKey(_))
                }),
            );
        } else if let Some(last) =
            self.last.lock().as_mut().filter(|last| {
                last.key == key && matches!(failure, Some(Failure::Unavailable(_) | Failure::Unreadable(_)))
            })
        {
            last.at = Instant::now();
        }
    }

    /// Sets the status, if the key is the saved one.
    pub(crate) fn record(&self, key: &str, failure: Option<&Failure>) {
        if self.settings.current().stripe_key() != Some(key) {
            return;
        }
        let mut last = self.last.lock();
        let had_failed = last.as_ref().is_some_and(|last| last.failure.is_some());
        let at = Instant::now();
        let since = last
            .as_ref()
            .filter(|last| last.key == key && had_failed == failure.is_some())
            .map_or(at, |last| last.since);
        *last = Some(Observation { key: key.to_owned(), at, since, failure: failure.cloned() });
        drop(last);
        report_failing(failure.is_some());
        match failure {
            Some(error) if !had_failed => tracing::warn!(%error, "online payment is not working"),
            None if had_failed => tracing::info!("online payment is working again"),
            Some(_) | None => (),
        }
    }

    /// Notes how the work on an order has ended. Staff can do nothing about a used key: that order lapses unpaid.
    pub(crate) fn observe_order(&self, number: OrderNumber, failure: Option<&Failure>) {
        let mut troubles = self.troubles.lock();
        troubles.retain(|_, (at, _)| at.elapsed() < TROUBLE_LIFETIME);
        match failure {
            Some(failure @ (Failure::Refused { .. } | Failure::Unknown | Failure::BadKey(_))) => {
                if troubles.insert(number, (Instant::now(), failure.clone())).is_none() {
                    tracing::warn!(%number, %failure, "an order's online payment failed; will retry");
                }
            }
            Some(Failure::Unavailable(_) | Failure::Unreadable(_) | Failure::KeyUsed) | None => {
                troubles.remove(&number);
            }
        }
    }

    /// Returns the last known status, and starts no check.
    pub fn known_status(&self) -> Status {
        let settings = self.settings.current();
        let Some(key) = settings.stripe_key() else {
            report_failing(false);
            return Status::Off;
        };
        let last = self.last.lock();
        let is_over = |last: &Observation| {
            matches!(last.failure, Some(Failure::Unavailable(_))) && last.at.elapsed() > OUTAGE_LIFETIME
        };
        let failure =
            last.as_ref().filter(|last| last.key == key && !is_over(last)).and_then(|last| last.failure.clone());
        failure.map_or(Status::Ready, Status::Failing)
    }

    /// Starts a check unless the last result is recent. Returns whether one is under way.
    fn renew(self: &Arc<Self>, max_age: Duration) -> bool {
        let Some(key) = self.settings.current().stripe_key().map(str::to_owned) else { return false };
        let is_recent = self
            .last
            .lock()
            .as_ref()
            .is_some_and(|last| last.key == key && last.at.elapsed() < last.lifetime().min(max_age));
        if is_recent {
            return false;
        }
        if let Ok(checking) = Arc::clone(&self.checking).try_lock_owned() {
            let payments = Arc::clone(self);
            serve::task::spawn(async move {
                let check = async {
                    if payments.is_refusing() { payments.test_key(&key).await } else { payments.check_key(&key).await }
                };
                if tokio::time::timeout(PAGE_TIMEOUT, check).await.is_err() {
                    payments.observe(&key, Some(&timeout()));
                }
                drop(checking);
            });
        }
        true
    }
}

/// Sets the metric that says whether the last call failed.
pub(crate) fn report_failing(is_failing: bool) {
    metrics::gauge!("frontend_payment_failing").set(u8::from(is_failing));
}

/// The failure of a provider for which a page has stopped waiting.
pub(crate) fn timeout() -> Failure {
    Failure::Unavailable("no answer in time".into())
}

/// Returns the smallest online payment in cents, if this total is below it. An order that costs nothing needs no payment.
#[must_use]
pub(crate) fn unmet_minimum(total: Total, shop_currency: &str) -> Option<Total> {
    Some(smallest_payment(shop_currency)).filter(|cents| (1..*cents).contains(&total.cents())).map(Total::from_cents)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refused_key_is_checked_less_than_1500_times_a_month() {
        let since = Instant::now();
        let next = |at: &Instant| {
            Some(
                *at + Observation { key: String::new(), at: *at, since, failure: Some(Failure::BadKey(String::new())) }
                    .lifetime(),
            )
        };
        let checks =
            std::iter::successors(Some(since), next).take_while(|at| *at - since < Duration::from_hours(30 * 24));
        assert_eq!(checks.count(), 1_450);
    }
}
