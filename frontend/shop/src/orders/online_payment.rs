//! Calls the payment provider for an order, and records its answers. `order_rules::online_payment::steps` decides each step.
//!
//! The work can stop after any step, so a page may give up on it: the outbox does the rest.

mod reversals;
mod review;
mod session_request;

use super::payment_provider::unreadable::PaymentJob;
use super::payment_provider::{PAGE_TIMEOUT, Payments, timeout};
use crate::common::currency::Currency;
use crate::order_reader::OrderReader;
use crate::stock::queues::Queues;
use domain::online_payment::PaymentEvent;
use domain::order::Order;
use domain::{OperatorName, OrderId, OrderNumber, Problem};
use order_rules::ledger::join;
use order_rules::listing::{Page, Tab};
use order_rules::online_payment::steps::{self, Answer, Call, PaymentStep};
use order_rules::online_payment::{is_awaited, is_overdue, is_undecided, lost_session, obstacles, reference};
use order_rules::tasks::Task;
use payments::stripe::{currency_for, is_test_key};
use payments::{Failure, Provider};
use serve::{KeyedLock, clock};
use session_request::session_request;
use settings::{SettingsStore, ShopSettings};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Instant;
use tier_clients::orders::Orders;
use tokio::sync::Semaphore;

/// Maximum steps at a time. An order needs fewer, unless the owner has made many refunds at the provider, or many rounds
/// have passed unseen.
const MAX_STEPS: usize = 40;
/// Maximum orders for which pages call the provider at once. Providers limit the rate of requests.
const MAX_FOR_PAGES: usize = 8;
/// The same for the outbox.
const MAX_FOR_OUTBOX: usize = 4;

/// Limits the work that a frontend does at the provider.
struct PaymentLimits {
    orders: KeyedLock<OrderId>,
    /// The orders that the outbox has taken.
    queued: KeyedLock<OrderId>,
    pages: Semaphore,
    outbox: Semaphore,
}

impl Default for PaymentLimits {
    fn default() -> Self {
        Self {
            orders: KeyedLock::default(),
            queued: KeyedLock::default(),
            pages: Semaphore::new(MAX_FOR_PAGES),
            outbox: Semaphore::new(MAX_FOR_OUTBOX),
        }
    }
}

/// The charges and refunds of orders at the payment provider.
///
/// A method fails with the refusal of the order tier, or with 503 if no replica answers. Every call can be repeated.
pub struct OnlinePayments {
    reader: Arc<OrderReader>,
    orders: Arc<Orders>,
    settings: Arc<SettingsStore>,
    currency: Arc<Currency>,
    queues: Arc<Queues>,
    payments: Arc<Payments>,
    limits: PaymentLimits,
    are_reversals_refused: AtomicBool,
}

impl OnlinePayments {
    pub(crate) fn new(
        reader: &Arc<OrderReader>,
        currency: &Arc<Currency>,
        payments: &Arc<Payments>,
        queues: &Arc<Queues>,
    ) -> Self {
        Self {
            reader: Arc::clone(reader),
            orders: Arc::clone(&reader.orders),
            settings: Arc::clone(&reader.settings),
            currency: Arc::clone(currency),
            queues: Arc::clone(queues),
            payments: Arc::clone(payments),
            limits: PaymentLimits::default(),
            are_reversals_refused: AtomicBool::default(),
        }
    }

    /// Does what is open of an order's online payment now, within a few seconds. Returns the order as far as it has come, and
    /// what has stopped it.
    pub async fn follow_payment(&self, mut order: Order) -> (Order, Option<Failure>) {
        if steps::first(&order) == PaymentStep::Done && !is_overdue(&order) {
            self.observe_job(&order, PaymentJob::Settlement, None);
            return (order, None);
        }
        // The lock comes first, so that many requests for one order take one turn.
        let work = self.limits.orders.run_locked(order.id, async {
            let _turn = self.limits.pages.acquire().await;
            self.settle_and_observe(&mut order).await
        });
        let result = tokio::time::timeout(PAGE_TIMEOUT, Box::pin(work)).await;
        (order, result.unwrap_or_else(|_| Err(timeout())).err())
    }

    /// Gives the online payment of an order up, so that its customer can pay in the shop, and closes the provider's page.
    ///
    /// The returned order says how that has ended: the customer may have paid a moment earlier, or the page may still be open.
    pub async fn waive(&self, order: &Order, by: &OperatorName) -> Result<Order, Problem> {
        match self.orders.add_event(order, PaymentEvent::Waived.into(), by.clone()).await {
            Ok(order) => Ok(self.follow_payment(order).await.0),
            // The payment may have been recorded since the order was read.
            Err(problem) => match self.reader.by_number(order.number).await {
                Ok(current) if !current.charges().is_empty() => Ok(current),
                _ => Err(problem),
            },
        }
    }

    /// Clears what has stopped the automatic refunds of an order, and tries again.
    pub async fn retry_refund(&self, order: &Order, by: &OperatorName) -> Result<Order, Problem> {
        let mut resumed = order.clone();
        for obstacle in obstacles(order) {
            resumed =
                self.orders.add_event(order, PaymentEvent::RefundResumed(obstacle.clone()).into(), by.clone()).await?;
        }
        Ok(self.follow_payment(resumed).await.0)
    }

    /// Records that staff have looked an order's payment up in the shop's former account.
    pub async fn mark_looked_up(&self, order: &Order, by: &OperatorName) -> Result<Order, Problem> {
        let Some(session) = lost_session(order) else { return Ok(order.clone()) };
        self.orders.add_event(order, PaymentEvent::LookedUp(session.clone()).into(), by.clone()).await
    }

    /// Returns an order that waits for real money which the shop could not see with this key, or without one.
    pub async fn payment_stranded_by(&self, new_key: Option<&str>) -> Result<Option<OrderNumber>, Problem> {
        let is_live = self.settings.current().stripe_key().is_some_and(|key| !is_test_key(key));
        if !is_live {
            return Ok(None);
        }
        let on_hold = self.reader.list(&Tab::OnHold.into(), Page::first(Page::MAX_SIZE)).await?.orders;
        let mut open = on_hold.iter().map(|listed| &listed.order).filter(|order| is_undecided(order));
        let Some(key) = new_key else {
            let waiting = self.reader.queue(None).await?;
            let mut later = waiting.iter().map(|listed| &listed.order);
            return Ok(open
                .find(|order| !order.has_test_payment())
                .or_else(|| later.find(|order| order.is_paid_online()))
                .map(|order| order.number));
        };
        // All of them are in one account, so one shows whether the key belongs to it.
        let live_page = open.find_map(|order| Some((order.number, order.pending_page().filter(|page| !page.is_test)?)));
        let Some((number, page)) = live_page else { return Ok(None) };
        let is_unknown = self.payments.provider(key).read(&page.session).await == Err(Failure::Unknown);
        Ok(is_unknown.then_some(number))
    }

    /// Does a task of the outbox in the background, so that a slow provider holds up no other task.
    pub(super) fn queue_payment(self: &Arc<Self>, mut order: Order, task: Task) {
        let (service, id) = (Arc::clone(self), order.id);
        let job = if task == Task::Review { PaymentJob::Review } else { PaymentJob::Settlement };
        if self.limits.queued.is_under_way(&id)
            || self.payments.unreadable().is_paused(order.number, job, Instant::now())
        {
            return;
        }
        serve::task::spawn(async move {
            let limits = &service.limits;
            // `Payments` has noted a failure, and the task is leased again.
            // The turn comes first, so that the order's page does not wait for the queue.
            let work = Box::pin(async {
                let _turn = limits.outbox.acquire().await;
                if task == Task::Review {
                    service.review_on_schedule(&mut order).await?;
                }
                limits.orders.run_locked(id, service.settle_and_observe(&mut order)).await
            });
            drop(limits.queued.run_locked(id, work).await);
        });
    }

    async fn settle_and_observe(&self, order: &mut Order) -> Result<(), Failure> {
        let result = Box::pin(self.settle(order)).await;
        // A cancelled order needs no page, so a refusal to open one is no alarm.
        let is_news = |failure: &&Failure| is_awaited(order) || !matches!(failure, Failure::Refused { .. });
        self.payments.observe_order(order.number, result.as_ref().err().filter(is_news));
        self.observe_job(order, PaymentJob::Settlement, result.as_ref().err());
        result
    }

    fn observe_job(&self, order: &Order, job: PaymentJob, failure: Option<&Failure>) {
        if let Some(Failure::Unreadable(reason)) = failure {
            tracing::warn!(number = %order.number, reason, "the payment provider's response could not be read");
        }
        self.payments.unreadable().observe(order.number, job, failure, Instant::now());
    }

    async fn settle(&self, order: &mut Order) -> Result<(), Failure> {
        let settings = self.settings.loaded().await.map_err(|error| own_failure(order, &error.into()))?;
        let mut step = steps::first(order);
        for _ in 0..MAX_STEPS {
            step = match step {
                PaymentStep::Call(call) => {
                    let answer = self.call_with_key(&settings, order, &call).await;
                    steps::next(order, call, answer, clock::trusted_ms())
                }
                PaymentStep::Record(event) => {
                    self.record(order, event).await?;
                    steps::first(order)
                }
                PaymentStep::Retry(failure) => return Err(failure),
                PaymentStep::Wait | PaymentStep::Done => break,
            };
        }
        if is_overdue(order) {
            let lapsed = Box::pin(self.queues.lapse(order.number)).await;
            *order = join(order.clone(), lapsed.map_err(|problem| own_failure(order, &problem))?);
        }
        Ok(())
    }

    async fn record(&self, order: &mut Order, event: PaymentEvent) -> Result<(), Failure> {
        let recorded = self.orders.add_event(order, event.into(), OperatorName::default()).await;
        *order = join(order.clone(), recorded.map_err(|problem| own_failure(order, &problem))?);
        Ok(())
    }

    async fn call_with_key(&self, settings: &ShopSettings, order: &Order, call: &Call) -> Result<Answer, Failure> {
        let key = settings.stripe_key().ok_or(Failure::Unknown)?;
        let sign = self.currency.confirmed().map_err(|problem| own_failure(order, &problem))?;
        // The provider refuses a sign that names no currency, and says so.
        let currency = currency_for(sign).unwrap_or(sign);
        let provider = self.payments.provider(key);
        let answer = match call {
            Call::Open => {
                let customer = self.reader.customer(order).await;
                let shop_url = self.payments.shop_url(settings);
                let request = session_request(order, customer.as_ref(), currency, shop_url, &self.payments.shop_id);
                provider.open(&request).await.map(Answer::Session)
            }
            Call::Find { since_ms, .. } | Call::Probe { since_ms } => {
                provider.find(&reference(order), *since_ms).await.map(Answer::Search)
            }
            Call::Read(session) => provider.read(session).await.map(Answer::Session),
            Call::Close(session) => provider.close(session).await.map(Answer::Session),
            Call::Refunds { payment, .. } => provider.refunds(payment).await.map(Answer::Refunds),
            Call::Refund(request) => provider.refund(request, currency).await.map(Answer::Refund),
        };
        match (call, &answer) {
            (Call::Open, Ok(_)) => self.payments.record(key, None),
            (Call::Open, Err(failure @ Failure::Refused { .. })) if is_awaited(order) && !failure.is_about_amount() => {
                Box::pin(self.payments.examine_refusal(key, order.number)).await;
            }
            // An odd answer about one payment must not stop other customers from paying.
            (_, Err(Failure::Unreadable(_))) if *call != Call::Open => (),
            _ => self.payments.observe(key, answer.as_ref().err()),
        }
        answer
    }
}

/// A failure of the shop's own tiers. To a customer it is the same as one of the provider: they try again.
fn own_failure(order: &Order, problem: &Problem) -> Failure {
    tracing::warn!(number = %order.number, error = %problem, "an online payment is delayed; will retry");
    Failure::Unavailable(problem.to_string())
}
