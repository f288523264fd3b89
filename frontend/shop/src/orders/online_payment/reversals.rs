//! Asks the provider for the refunds and disputes of the whole account, and reviews the orders that lack one.
//!
//! Nothing is stored, so a frontend reads a long period when it starts. Several frontends may record the same news, which changes
//! nothing.

use super::OnlinePayments;
use crate::order_reader::OrderLookupError;
use crate::orders::payment_provider::lost::{ORDERS_PATH, order_link};
use domain::order::Order;
use domain::{DAY_MS, HOUR_MS, MINUTE_MS, Problem};
use order_rules::listing::Page;
use order_rules::listing::messages::SearchQuery;
use order_rules::online_payment::review;
use order_rules::search::Search;
use payments::stripe::Stripe;
use payments::{Failure, PaymentQuery, Provider as _, ProviderId, Reversal, ReversalKind};
use serve::clock;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

const INTERVAL_MS: u64 = 6 * HOUR_MS;
/// The first pause after a failure. It doubles up to [`MAX_RETRY_MS`].
const MIN_RETRY_MS: u64 = 5_000;
const MAX_RETRY_MS: u64 = 30 * MINUTE_MS;
/// How far a frontend looks back when it starts.
const FIRST_PERIOD_MS: u64 = 120 * DAY_MS;
/// How far two periods overlap, because the provider's clock may differ.
const OVERLAP_MS: u64 = 2 * DAY_MS;
/// How long the provider may be unavailable before staff are told.
const MAX_OUTAGE: Duration = Duration::from_hours(24);
const POLL_INTERVAL: Duration = Duration::from_secs(2);

impl OnlinePayments {
    /// Looks for new refunds and disputes as long as the frontend runs.
    pub(crate) async fn watch_reversals(self: Arc<Self>) {
        // The cart replicas, which have the settings, may start after this frontend.
        while self.settings.loaded().await.is_err() {
            serve::idle::pause(POLL_INTERVAL).await;
        }
        let mut since_ms = clock::now_ms().saturating_sub(FIRST_PERIOD_MS);
        let mut retry_ms = MIN_RETRY_MS;
        let mut last_success = Instant::now();
        loop {
            let start_ms = clock::now_ms();
            let result = self.record_reversals(since_ms).await;
            let is_lasting =
                |failure: &Failure| !matches!(failure, Failure::Unavailable(_)) || last_success.elapsed() > MAX_OUTAGE;
            self.are_reversals_refused.store(result.as_ref().is_err_and(is_lasting), Ordering::Relaxed);
            let pause_ms = match result {
                Ok(()) => {
                    since_ms = start_ms.saturating_sub(OVERLAP_MS);
                    retry_ms = MIN_RETRY_MS;
                    last_success = Instant::now();
                    INTERVAL_MS
                }
                Err(error) => {
                    tracing::warn!(%error, "can't check for new refunds and disputes; will retry");
                    let pause_ms = retry_ms;
                    retry_ms = (retry_ms * 2).min(MAX_RETRY_MS);
                    pause_ms
                }
            };
            // A timer would stand still while the machine sleeps.
            while clock::now_ms().abs_diff(start_ms) < pause_ms {
                serve::idle::pause(POLL_INTERVAL).await;
            }
        }
    }

    /// Whether the last search for refunds and disputes has failed for another reason than a short outage.
    pub fn are_reversals_refused(&self) -> bool {
        self.are_reversals_refused.load(Ordering::Relaxed)
    }

    /// Goes on after a failure, so that a key that may not read disputes still finds refunds.
    async fn record_reversals(&self, since_ms: u64) -> Result<(), Failure> {
        let settings = self.settings.loaded().await.map_err(unavailable)?;
        let Some(key) = settings.stripe_key().filter(|_| !settings.is_rehearsal()) else { return Ok(()) };
        let provider = self.payments.provider(key);
        let mut result = Ok(());
        for kind in [ReversalKind::Dispute, ReversalKind::Refund] {
            match provider.reversals(kind, since_ms).await {
                Ok(reversals) => {
                    for reversal in &reversals {
                        result = result.and(Box::pin(self.record_reversal(&provider, reversal)).await);
                    }
                }
                Err(failure) => result = result.and(Err(failure)),
            }
        }
        result
    }

    async fn record_reversal(&self, provider: &Stripe, reversal: &Reversal) -> Result<(), Failure> {
        let Some(mut order) = self.order_with(provider, &reversal.payment).await? else { return Ok(()) };
        if review::is_recorded(&order, &reversal.id) { Ok(()) } else { self.review_in_background(&mut order).await }
    }

    async fn order_with(&self, provider: &Stripe, payment: &ProviderId) -> Result<Option<Order>, Failure> {
        let search = Search { document: Some(payment.to_string()), ..Search::default() };
        let matches = self.orders.read(SearchQuery { search, page: Page::first(1) }).await.map_err(unavailable)?;
        if let Some(sealed) = matches.value.orders.into_iter().next() {
            return Ok(Some(sealed.order));
        }
        // No search finds a payment once its customer is erased, but a bank can still take it back.
        let url_prefix = format!("{}{ORDERS_PATH}", self.payments.shop_url(&self.settings.current()));
        let query = PaymentQuery { shop_id: &self.payments.shop_id, url_prefix: &url_prefix, since_ms: 0 };
        let session = provider.paid_session(query, payment).await?;
        let Some(id) = session.as_ref().and_then(order_link) else { return Ok(None) };
        match self.reader.by_any_link(id).await {
            Ok(receipt) => Ok(Some(receipt.order)),
            Err(OrderLookupError::Unknown) => Ok(None),
            Err(error @ OrderLookupError::Unreachable) => Err(unavailable(Problem::from(error))),
        }
    }
}

fn unavailable(error: impl std::fmt::Display) -> Failure {
    Failure::Unavailable(error.to_string())
}
