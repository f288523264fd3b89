//! Sends `order.changed` to `webhook_url`, at least once for each order's last change, and `shop.restored` after a restore.
//!
//! The first frontend follows the changes of orders with a cursor, and stores the cursor only when the receiver has taken all
//! messages before it. So a failure or a crash repeats messages, but loses none, and there is no queue. Selling knows nothing of this.

mod message;
mod openapi;

pub use openapi::webhooks as describe_webhooks;

use crate::Config;
use crate::alarms::webhook::{CallFailure, Webhooks};
use crate::frontends::Frontends;
use config::{Restore, WebhookSettings};
use derive_more::From;
use domain::{MINUTE_MS, Problem};
use message::Message;
use order_rules::tasks::last_activity_ms;
use reqwest::header::{CONTENT_TYPE, RETRY_AFTER};
use serve::clock;
use shop::Shop;
use shop::order_reader::webhook_cursor::WebhookPosition;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::watch;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The specification recommends 15 to 30 seconds.
const TIMEOUT: Duration = Duration::from_secs(20);
/// The pause after a failure doubles up to this. All later messages wait too, so it is much shorter than the specification's.
const MAX_PAUSE: Duration = Duration::from_mins(10);
/// The pause while the orders or the cursor can't be read.
const OUTAGE_PAUSE: Duration = Duration::from_secs(5);
/// Orders that are read at once.
const BATCH: u32 = 100;
/// A new address also hears of the orders that changed shortly before, as clocks differ and `env.cfg` is read only now and then.
const LOOK_BACK_MS: u64 = MINUTE_MS;
/// The status with which a receiver asks for no more messages.
const GONE: u16 = 410;

pub(crate) struct OrderWebhook {
    config: Config,
    frontends: Frontends,
    shop: Arc<Shop>,
    clients: Webhooks,
    failure: watch::Sender<Option<CallFailure>>,
}

/// What a frontend knows while it is the one that sends.
struct Sender {
    settings: WebhookSettings,
    /// `None` until it is loaded.
    position: Option<WebhookPosition>,
    /// The ids of the messages after the position that the receiver has taken.
    delivered: BTreeSet<String>,
    failures: u32,
    /// `None` if the receiver wants no more messages.
    next_attempt: Option<Instant>,
}

#[derive(From)]
enum SendError {
    /// With the pause that the receiver has asked for.
    Receiver(CallFailure, Option<Duration>),
    #[from]
    Shop(Problem),
}

impl OrderWebhook {
    pub(crate) fn new(config: Config, frontends: Frontends, shop: Arc<Shop>) -> Self {
        Self { config, frontends, shop, clients: Webhooks::default(), failure: watch::Sender::new(None) }
    }

    /// Why the receiver has not taken the last message.
    pub(crate) fn failure(&self) -> Option<CallFailure> {
        *self.failure.borrow()
    }

    /// Where this frontend has to send now. A rehearsal has the real shop's `env.cfg`, but must not reach its receiver.
    fn settings(&self) -> Option<WebhookSettings> {
        let settings = self.config.roster()?.webhook()?;
        (self.frontends.is_first() && !self.shop.settings.current().is_rehearsal()).then_some(settings)
    }

    pub(crate) async fn keep_sending(self: Arc<Self>) {
        loop {
            tokio::time::sleep(POLL_INTERVAL).await;
            let Some(settings) = self.settings() else { continue };
            let next_attempt = Some(Instant::now());
            let mut sender = Sender { settings, position: None, delivered: BTreeSet::new(), failures: 0, next_attempt };
            while self.settings().as_ref() == Some(&sender.settings) {
                let is_due = sender.next_attempt.is_some_and(|due| due <= Instant::now());
                if !(is_due && self.attempt(&mut sender).await) {
                    tokio::time::sleep(POLL_INTERVAL).await;
                }
            }
            self.failure.send_replace(None);
        }
    }

    /// Sends the next changes, and returns whether more are waiting.
    async fn attempt(&self, sender: &mut Sender) -> bool {
        match self.send_batch(sender).await {
            Ok(has_more) => return has_more,
            // The replicas that are down have their own alarms.
            Err(SendError::Shop(problem)) => {
                tracing::warn!(%problem, "can't follow the changes of orders for webhook_url; will retry");
                sender.next_attempt = Some(Instant::now() + OUTAGE_PAUSE);
            }
            Err(SendError::Receiver(failure, requested)) => {
                tracing::warn!(?failure, "webhook_url did not accept a change of an order");
                self.failure.send_replace(Some(failure));
                let pause = pause(sender.failures, requested);
                sender.failures += 1;
                sender.next_attempt = (failure != CallFailure::Status(GONE)).then(|| Instant::now() + pause);
            }
        }
        false
    }

    async fn send_batch(&self, sender: &mut Sender) -> Result<bool, SendError> {
        let position = match &sender.position {
            Some(position) => position.clone(),
            None => sender.position.insert(self.load_position().await?).clone(),
        };
        if let Some(restore) = self.unannounced_restore(&position).await? {
            self.send(&sender.settings, &Message::from_restore(restore)).await?;
            self.failure.send_replace(None);
            sender.failures = 0;
            let next = WebhookPosition { restore_ms: Some(restore.at_ms), ..position };
            self.shop.webhook_cursor.store(sender.position.insert(next)).await?;
            return Ok(true);
        }
        let changes = self.shop.order_reader.changed_since(&position.cursor, BATCH).await?;
        for listed in &changes.orders {
            let message = Message::new(&listed.order);
            let is_old = position.skip_before_ms.is_some_and(|start_ms| last_activity_ms(&listed.order) < start_ms);
            if !is_old && !sender.delivered.contains(&message.id) {
                self.send(&sender.settings, &message).await?;
                self.failure.send_replace(None);
                sender.failures = 0;
                sender.delivered.insert(message.id);
            }
        }
        let next = WebhookPosition {
            cursor: changes.cursor,
            skip_before_ms: position.skip_before_ms.filter(|_| changes.has_more),
            restore_ms: Some(self.shop.system.check.last_restore().map_or(0, |restore| restore.at_ms)),
        };
        if next != position {
            sender.delivered.clear();
            // If it can't be stored, sending goes on. Another frontend would only repeat more messages.
            self.shop.webhook_cursor.store(sender.position.insert(next)).await?;
        }
        Ok(changes.has_more)
    }

    /// A new position doesn't say what the receiver has heard. Then a restore is news while the shop is checking.
    async fn unannounced_restore(&self, position: &WebhookPosition) -> Result<Option<Restore>, Problem> {
        let check = &self.shop.system.check;
        let Some(restore) = check.last_restore() else { return Ok(None) };
        let is_news = match position.restore_ms {
            Some(at_ms) => at_ms != restore.at_ms,
            None => check.losses().await?.open_losses().any(|loss| loss.at.0 == restore.at_ms),
        };
        Ok(is_news.then_some(restore))
    }

    async fn load_position(&self) -> Result<WebhookPosition, Problem> {
        if let Some(position) = self.shop.webhook_cursor.load().await? {
            return Ok(position);
        }
        let skip_before_ms = Some(clock::now_ms().saturating_sub(LOOK_BACK_MS));
        let position = WebhookPosition { skip_before_ms, ..WebhookPosition::default() };
        self.shop.webhook_cursor.store(&position).await?;
        Ok(position)
    }

    async fn send(&self, settings: &WebhookSettings, message: &Message) -> Result<(), SendError> {
        let client = self.clients.client(&settings.url).await.map_err(|failure| SendError::Receiver(failure, None))?;
        let mut request = client.post(settings.url.expose()).timeout(TIMEOUT).header(CONTENT_TYPE, "application/json");
        for (name, value) in message.headers(&settings.key, clock::now_ms() / 1000) {
            request = request.header(name, value);
        }
        let response = request.body(message.body.clone()).send().await;
        let response = response.map_err(|error| SendError::Receiver(error.into(), None))?;
        if response.status().is_success() {
            return Ok(());
        }
        let seconds = response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse().ok());
        Err(SendError::Receiver(CallFailure::Status(response.status().as_u16()), seconds.map(Duration::from_secs)))
    }
}

/// Returns the pause after a failure that follows so many others.
fn pause(failures: u32, requested: Option<Duration>) -> Duration {
    POLL_INTERVAL.saturating_mul(2_u32.saturating_pow(failures)).max(requested.unwrap_or_default()).min(MAX_PAUSE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_grow_up_to_a_limit() {
        assert_eq!([0, 1, 5, 10, 1_000].map(|failures| pause(failures, None).as_secs()), [1, 2, 32, 600, 600]);
        assert_eq!([30, 86_400].map(|seconds| pause(1, Some(Duration::from_secs(seconds))).as_secs()), [30, 600]);
    }
}
