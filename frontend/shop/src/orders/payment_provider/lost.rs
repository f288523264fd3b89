//! Finds the payments that a restore or a lost machine has taken away: the provider has taken the money, and no order says so.
//!
//! Nothing is stored, and the search has no end date, because a customer can still pay for a lost order after the restore.

use crate::order_reader::OrderLookupError;
use crate::orders::OrderService;
use domain::order::Order;
use domain::{DAY_MS, OrderNumber, Problem};
use futures::{StreamExt as _, TryStreamExt as _, stream};
use payments::{Failure, PaidSession, PaymentQuery, Provider, Refund, RefundState};
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

/// How long before the loss the search begins, in milliseconds. A session can be paid for up to a day, and the age of a
/// server's snapshot is not always known.
const MARGIN_MS: u64 = 14 * DAY_MS;
/// Maximum orders that are looked up at once.
const MAX_LOOKUPS: usize = 4;
/// A session leads back to its order's page. Only that address has the whole id of the order.
pub(in crate::orders) const ORDERS_PATH: &str = "/orders/";
/// The time limit for the refunds of all payments. The list is useful without them.
const REFUNDS_TIMEOUT: Duration = Duration::from_secs(15);

/// A payment that no order has.
pub struct LostPayment {
    pub session: PaidSession,
    /// Its order, if that has survived. For example, it may have gone back to waiting for its books.
    pub order: Option<OrderNumber>,
    /// What has gone back or is on its way; `None` if the provider did not say.
    pub refunded_cents: Option<u64>,
}

/// Why the payments can't be compared with the orders. A retry is safe.
pub enum LostPaymentsError {
    NoKey,
    Provider(Failure),
    Shop(Problem),
}

impl OrderService {
    /// Returns the payments that the latest losses have taken away, oldest first.
    ///
    /// # Errors
    /// If the list might be incomplete.
    pub async fn lost_payments(&self) -> Result<Vec<LostPayment>, LostPaymentsError> {
        let check = self.check.losses().await.map_err(LostPaymentsError::Shop)?;
        let Some(since) = check.lost_orders_since() else { return Ok(Vec::new()) };
        let settings = self.settings.loaded().await.map_err(|error| LostPaymentsError::Shop(error.into()))?;
        let provider = self.payments.provider(settings.stripe_key().ok_or(LostPaymentsError::NoKey)?);
        let query = PaymentQuery {
            shop_id: &self.payments.shop_id,
            url_prefix: &format!("{}{ORDERS_PATH}", self.payments.shop_url(&settings)),
            since_ms: since.0.saturating_sub(MARGIN_MS),
        };
        let sessions = provider.paid_sessions(query).await.map_err(LostPaymentsError::Provider)?;
        let checks = stream::iter(sessions).map(|session| self.lost_payment(session)).buffered(MAX_LOOKUPS);
        let results: Vec<_> = checks.try_collect().await.map_err(LostPaymentsError::Shop)?;
        let mut payments: Vec<LostPayment> = results.into_iter().flatten().collect();
        let deadline = Instant::now() + REFUNDS_TIMEOUT;
        for payment in &mut payments {
            let Ok(refunds) = timeout_at(deadline, provider.refunds(&payment.session.charge.payment)).await else {
                break;
            };
            payment.refunded_cents = refunds.as_deref().ok().map(refunded_cents);
        }
        Ok(payments)
    }

    async fn lost_payment(&self, session: PaidSession) -> Result<Option<LostPayment>, Problem> {
        let Some(id) = order_link(&session) else { return Ok(None) };
        let has_payment = |order: &Order| order.charges().iter().any(|charge| charge.payment == session.charge.payment);
        let order = match self.reader.by_any_link(id).await {
            Ok(receipt) if has_payment(&receipt.order) => return Ok(None),
            // An order that still waits for this payment records it now.
            Ok(receipt) => Some(Box::pin(self.online_payments.follow_payment(receipt.order)).await.0),
            Err(OrderLookupError::Unknown) => None,
            Err(error @ OrderLookupError::Unreachable) => return Err(error.into()),
        };
        if order.as_ref().is_some_and(has_payment) {
            return Ok(None);
        }
        Ok(Some(LostPayment { session, order: order.map(|order| order.number), refunded_cents: None }))
    }
}

/// Returns the id in the link to a session's order.
pub(in crate::orders) fn order_link(session: &PaidSession) -> Option<&str> {
    Some(session.success_url.trim_end_matches("?paid").rsplit_once(ORDERS_PATH)?.1)
}

fn refunded_cents(refunds: &[Refund]) -> u64 {
    refunds.iter().filter(|refund| refund.state != RefundState::Failed).map(|refund| refund.cents).sum()
}
