//! Reads the refunds and disputes of a payment, and records what is new. `order_rules::online_payment::review` decides when.
//!
//! Only an answer that is not understood raises a warning: a key that may not read disputes still takes payments.

use super::{OnlinePayments, own_failure};
use crate::orders::payment_provider::unreadable::PaymentJob;
use crate::orders::payment_provider::{PAGE_TIMEOUT, timeout};
use domain::order::Order;
use order_rules::online_payment::review;
use payments::{Failure, Provider};
use std::time::Duration;

/// Maximum wait of the outbox for a list.
const TASK_TIMEOUT: Duration = Duration::from_secs(10);

impl OnlinePayments {
    /// Brings an order up to date within a few seconds, if news about its payment would matter.
    ///
    /// # Errors
    /// If a list can't be read. The order has the news of the other one all the same.
    pub async fn review(&self, order: &mut Order) -> Result<(), Failure> {
        Box::pin(self.review_within(PAGE_TIMEOUT, order)).await
    }

    /// Only an outage or an unreadable answer leaves the task open. Other failures would use up the provider's allowance of reads.
    pub(super) async fn review_on_schedule(&self, order: &mut Order) -> Result<(), Failure> {
        let completion = review::completion(order);
        match self.review_in_background(order).await {
            Err(failure @ (Failure::Unavailable(_) | Failure::Unreadable(_))) => Err(failure),
            Ok(()) | Err(_) => self.record(order, completion).await,
        }
    }

    pub(super) async fn review_in_background(&self, order: &mut Order) -> Result<(), Failure> {
        self.review_within(TASK_TIMEOUT, order).await
    }

    async fn review_within(&self, limit: Duration, order: &mut Order) -> Result<(), Failure> {
        let result = self.record_news(limit, order).await;
        self.observe_job(order, PaymentJob::Review, result.as_ref().err());
        result
    }

    async fn record_news(&self, limit: Duration, order: &mut Order) -> Result<(), Failure> {
        let Some(payment) = review::payment(order) else { return Ok(()) };
        let settings = self.settings.loaded().await.map_err(|error| own_failure(order, &error.into()))?;
        let provider = self.payments.provider(settings.stripe_key().ok_or(Failure::Unknown)?);
        let (refunds, disputes) =
            futures::join!(within(limit, provider.refunds(payment)), within(limit, provider.disputes(payment)));
        for event in
            review::news(order, refunds.as_deref().unwrap_or_default(), disputes.as_deref().unwrap_or_default())
        {
            self.record(order, event).await?;
        }
        refunds.and(disputes).map(drop)
    }
}

async fn within<T>(limit: Duration, call: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    tokio::time::timeout(limit, call).await.unwrap_or_else(|_| Err(timeout()))
}
