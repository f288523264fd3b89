//! Keeps one visitor of a public shop from reserving its stock, or from making it mail strangers.
//!
//! [`Allowances`] does the counting. Networks and mailboxes appear only as keyed hashes, also where they are stored: with the
//! customer's encrypted data, and in the list of blocked senders.

use crate::mails::mailbox;
use crate::order_reader::{OrderLookupError, OrderReader};
use domain::account::Email;
use domain::event::EventKind;
use domain::order::Order;
use domain::{DAY_MS, Fulfilment, HOUR_MS, MINUTE_MS, OrderId, VisitorLimit};
use futures::future::join_all;
use order_rules::unpaid::unpaid_copies;
use parking_lot::Mutex;
use serve::clock;
use session::allowances::{Allowances, Demand, EntryId, Holding, SenderCode};
use session::rate_limiter::{Address, RateLimiter};
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

/// How often one visitor at a limit can make the shop look up their orders: burst, and interval of one more time.
const LOOKUPS: (u32, Duration) = (30, Duration::from_secs(5));
/// Time after which a purchase without an order is taken to have failed.
const PURCHASE_MS: u64 = MINUTE_MS;
/// Orders from shared addresses that raise the alarm. One or two may be the operator's own.
const MIN_SHARED_ORDERS: u32 = 3;
/// Time for which such an order counts.
const SHARED_ORDER_MS: u64 = DAY_MS;

/// Time for which staff are told that a visitor has met a limit.
const REFUSAL_MS: u64 = 4 * HOUR_MS;
/// Stands for an e-mail address that a visitor has not typed yet. No real code is so large.
const NEW_MAILBOX: SenderCode = SenderCode(u64::MAX);

/// The last time that earlier orders have kept a visitor from ordering.
#[derive(Clone, Copy)]
struct Refusal {
    at_ms: u64,
    max_copies: u32,
}

/// The orders that have come from shared addresses, without a day's break.
#[derive(Clone, Copy)]
struct SharedOrders {
    count: u32,
    last_ip: IpAddr,
    last_ms: u64,
}

/// The limits of one frontend.
pub struct VisitorLimits {
    key: [u8; 32],
    reader: Arc<OrderReader>,
    allowances: Mutex<Allowances>,
    lookups: RateLimiter,
    shared_orders: Mutex<Option<SharedOrders>>,
    last_refusal: Mutex<Option<Refusal>>,
}

impl VisitorLimits {
    pub(crate) fn new(reader: Arc<OrderReader>, secret: &str) -> Self {
        Self {
            key: blake3::derive_key("bookend frontend sender code v1", secret.as_bytes()),
            reader,
            allowances: Mutex::default(),
            lookups: RateLimiter::new(LOOKUPS.0, LOOKUPS.1),
            shared_orders: Mutex::default(),
            last_refusal: Mutex::default(),
        }
    }

    /// Counts an order, unless it exceeds a limit or its sender is blocked.
    pub(crate) async fn take_order(
        &self,
        from: Address,
        email: Option<&Email>,
        order: OrderId,
        copies: u32,
    ) -> Result<EntryId, VisitorLimit> {
        if let Address::Shared(ip) = from {
            self.record_shared_order(ip);
        }
        let mailbox = email.map(|email| self.mailbox_code(email));
        let demand = Demand { network: self.network_code(from), mailbox, order: Some(order), copies };
        if self.is_blocked(demand.network) || self.is_blocked(mailbox) {
            return Err(VisitorLimit::Blocked);
        }
        let taken = self.decide(&demand, |all, max_copies, now_ms| all.take(demand, max_copies, now_ms)).await;
        taken.inspect_err(|limit| self.record_refusal(*limit))
    }

    /// Returns the limit that an order of so many copies would meet, if it came with a new e-mail address. It counts nothing.
    pub async fn limit_ahead(&self, from: Address, copies: u32) -> Option<VisitorLimit> {
        let demand = Demand { network: self.network_code(from), mailbox: Some(NEW_MAILBOX), order: None, copies };
        let limit =
            self.decide(&demand, |all, max_copies, now_ms| all.check(&demand, max_copies, now_ms)).await.err()?;
        // A customer who reads that nothing more can be ordered does not try.
        if matches!(limit, VisitorLimit::Network { ordered } if ordered >= self.max_copies()) {
            self.record_refusal(limit);
        }
        Some(limit)
    }

    /// Whether earlier orders have kept a visitor from ordering in the last hours, and the limit has not been raised since.
    pub fn has_refused_lately(&self) -> bool {
        self.last_refusal.lock().is_some_and(|refusal| {
            clock::steady_ms() < refusal.at_ms + REFUSAL_MS && self.max_copies() <= refusal.max_copies
        })
    }

    /// Ends the count of an order, unless its purchase may have succeeded.
    pub(crate) fn finish_order(&self, entry: EntryId, may_exist: bool) {
        if may_exist {
            self.allowances.lock().keep(entry);
        } else {
            self.allowances.lock().give_back(entry);
        }
    }

    /// Counts a mail that a visitor of a public shop asks for without an order, such as the link for a new password.
    pub async fn take_recipient(&self, from: Address, to: &Email) -> Result<(), VisitorLimit> {
        let is_public = self.reader.settings.current().is_public();
        let Some(network) = self.network_code(from).filter(|_| is_public) else { return Ok(()) };
        if self.is_blocked(Some(network)) {
            return Err(VisitorLimit::Blocked);
        }
        let demand = Demand { network: Some(network), mailbox: Some(self.mailbox_code(to)), order: None, copies: 0 };
        let entry = self.decide(&demand, |all, max_copies, now_ms| all.take(demand, max_copies, now_ms)).await?;
        self.allowances.lock().keep(entry);
        Ok(())
    }

    /// Returns an address that several of the last day's customers have shared.
    pub fn shared_address(&self) -> Option<IpAddr> {
        let orders = (*self.shared_orders.lock())?;
        let is_recent = clock::steady_ms() < orders.last_ms + SHARED_ORDER_MS;
        (is_recent && orders.count >= MIN_SHARED_ORDERS).then_some(orders.last_ip)
    }

    /// `None` for a shared address.
    pub(crate) fn network_code(&self, from: Address) -> Option<SenderCode> {
        match from {
            Address::Own(network) => Some(self.code(&format!("network:{network}"))),
            Address::Shared(_) => None,
        }
    }

    pub(crate) fn mailbox_code(&self, email: &Email) -> SenderCode {
        self.code(&format!("mailbox:{}", mailbox(email)))
    }

    fn code(&self, text: &str) -> SenderCode {
        let hash = blake3::keyed_hash(&self.key, text.as_bytes());
        SenderCode(hash.as_bytes().first_chunk().copied().map_or(0, u64::from_be_bytes) >> 16)
    }

    fn is_blocked(&self, code: Option<SenderCode>) -> bool {
        code.is_some_and(|code| self.reader.settings.current().blocks_sender(&code.to_string(), clock::now_ms()))
    }

    fn max_copies(&self) -> u32 {
        self.reader.settings.current().max_unpaid_copies()
    }

    /// Applies a rule to the counts. If it refuses, looks up which orders still count, and applies it again.
    async fn decide<T>(
        &self,
        demand: &Demand,
        rule: impl Fn(&mut Allowances, u32, u64) -> Result<T, VisitorLimit>,
    ) -> Result<T, VisitorLimit> {
        let apply = || rule(&mut self.allowances.lock(), self.max_copies(), clock::steady_ms());
        let result = apply();
        // A warning must not use up the lookups that an order needs.
        let key = (demand.network.or(demand.mailbox), demand.order.is_some());
        if result.is_ok() || self.lookups.take(&key, clock::steady_ms()).is_err() {
            return result;
        }
        let orders = self.allowances.lock().orders_against(demand);
        join_all(orders.into_iter().map(|order| self.update(order))).await;
        apply()
    }

    /// A single large order is no news for staff: its customer is asked to contact them.
    fn record_refusal(&self, limit: VisitorLimit) {
        let max_copies = self.max_copies();
        if matches!(limit, VisitorLimit::Recipients | VisitorLimit::Network { .. } | VisitorLimit::Mailbox) {
            *self.last_refusal.lock() = Some(Refusal { at_ms: clock::steady_ms(), max_copies });
        }
    }

    /// Finds out whether an order still counts. It does while no replica can tell.
    async fn update(&self, id: OrderId) {
        match self.reader.orders.order(id).await {
            Ok(receipt) => {
                let holding = self.holding(&receipt.order).await;
                self.allowances.lock().update(id, holding);
            }
            Err(OrderLookupError::Unknown) => {
                self.allowances.lock().forget_unknown(id, clock::steady_ms().saturating_sub(PURCHASE_MS));
            }
            Err(OrderLookupError::Unreachable) => (),
        }
    }

    /// The orders that were split off count too. Otherwise cancelling the first part would hide the rest.
    async fn holding(&self, order: &Order) -> Holding {
        let parts = self.reader.second_orders(order).await;
        let later = order.later_order().filter(|_| !order.has_event(&EventKind::LaterOrderPlaced));
        let unplaced = later.into_iter().flat_map(|later| &later.lines).map(|one| one.line.quantity.units());
        match parts.iter().chain([order]).map(unpaid_copies).chain(unplaced).sum() {
            0 if order.fulfilment() == Fulfilment::Cancelled => Holding::Cancelled,
            0 => Holding::Honoured,
            copies => Holding::Unpaid(copies),
        }
    }

    fn record_shared_order(&self, ip: IpAddr) {
        let now_ms = clock::steady_ms();
        let mut orders = self.shared_orders.lock();
        let earlier = orders.filter(|orders| now_ms < orders.last_ms + SHARED_ORDER_MS);
        let count = earlier.map_or(1, |orders| orders.count.saturating_add(1));
        if count == MIN_SHARED_ORDERS {
            tracing::warn!(%ip, "customers share one address, so it has no limits: see trusted_proxies in docs/server/https.md");
        }
        *orders = Some(SharedOrders { count, last_ip: ip, last_ms: now_ms });
    }
}
