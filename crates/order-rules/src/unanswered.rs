//! Remembers unanswered requests, in order to decide when a refusal is final.
//!
//! Suppose replica A sells the last copy, but its response is lost. The customer tries again and reaches B, which has
//! not heard of the order and refuses. It would be wrong to tell the customer that nothing was bought. So we call A
//! *silent* for this order, and treat refusals as uncertain until some replica returns the order, or every silent
//! replica has itself said "sold out".
//!
//! The retry may be a new HTTP request, so this knowledge has to outlive the purchase. Frontends keep it about order
//! replicas, and order replicas about catalogs. It is only held in memory, for a limited time and a limited number of
//! orders.

use domain::OrderId;
use domain::sale::Refused;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// How long a request without an answer is remembered.
const REMEMBERED: Duration = Duration::from_mins(1);
/// Maximum number of remembered orders.
const MAX_ORDERS: usize = 10_000;

/// The unanswered requests of one process, by order. `R` names a replica.
#[derive(Debug)]
pub struct Unanswered<R>(Mutex<BTreeMap<OrderId, Silent<R>>>);

/// The replicas that did not answer a request about one order.
#[derive(Clone, Debug)]
struct Silent<R> {
    replicas: BTreeSet<R>,
    since: Duration,
}

/// The requests of one purchase. When it is dropped, the unanswered ones are remembered.
#[derive(Debug)]
pub struct PurchaseRequests<'a, R: Ord + Clone> {
    memory: &'a Unanswered<R>,
    order: OrderId,
    now: Duration,
    /// Whether an earlier attempt left a record in `memory`, which this attempt has to update or remove.
    is_repeated: bool,
    silent: Silent<R>,
    /// The replica of the current request.
    current: Option<R>,
}

impl<R> Default for Unanswered<R> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<R: Ord + Clone> Unanswered<R> {
    /// Starts a purchase of `order`. `now` is the time since any fixed moment.
    pub fn begin(&self, order: OrderId, now: Duration) -> PurchaseRequests<'_, R> {
        let remembered = self.0.lock().get(&order).filter(|silent| silent.is_remembered(now)).cloned();
        let is_repeated = remembered.is_some();
        let silent = remembered.unwrap_or(Silent { replicas: BTreeSet::new(), since: now });
        PurchaseRequests { memory: self, order, now, is_repeated, silent, current: None }
    }

    /// Records that one of `replicas` sold `order`, but that the sale could not be stored here. They all count as
    /// silent, so that a retry doesn't accept a refusal from a replica that hasn't seen the sale.
    pub fn not_stored(&self, order: OrderId, replicas: impl IntoIterator<Item = R>, now: Duration) {
        self.begin(order, now).may_have_asked(replicas);
    }
}

impl<R> Silent<R> {
    fn is_remembered(&self, now: Duration) -> bool {
        now.saturating_sub(self.since) < REMEMBERED
    }
}

impl<R: Ord + Clone> PurchaseRequests<'_, R> {
    /// Records a request to `replica`.
    pub fn record_request(&mut self, replica: R) {
        self.unanswered(false);
        self.current = Some(replica);
    }

    /// Marks these replicas as silent, for when a request may have been sent and forgotten, as before a restart.
    pub fn may_have_asked(&mut self, replicas: impl IntoIterator<Item = R>) {
        for replica in replicas {
            self.note(replica);
        }
    }

    /// Records the response to the current request.
    pub fn answered<T>(&mut self, answer: &Result<T, Refused>) {
        let Some(replica) = self.current.take() else { return };
        match answer {
            // The order exists, so it no longer matters what became of the other requests.
            Ok(_) | Err(Refused::OtherBasket { .. }) => self.silent.replicas.clear(),
            // A replica handles the requests for an order one by one, so earlier ones are done.
            Err(Refused::Short { .. }) => drop(self.silent.replicas.remove(&replica)),
            Err(Refused::Unsure { .. } | Refused::NeedsPatience { unsure: true, .. }) => self.note(replica),
            // The replica has not searched everywhere for the order, so earlier requests stay unanswered.
            Err(
                Refused::HeldElsewhere { .. }
                | Refused::InDoubt { .. }
                | Refused::NeedsPatience { .. }
                | Refused::NotNow { .. },
            ) => (),
        }
    }

    /// Records that the current request got no response. The replica becomes silent, unless it is `certain` that the
    /// request never reached it.
    pub fn unanswered(&mut self, certain: bool) {
        if let Some(replica) = self.current.take().filter(|_| !certain) {
            self.note(replica);
        }
    }

    fn note(&mut self, replica: R) {
        self.silent.replicas.insert(replica);
        self.silent.since = self.now;
    }

    /// Whether a request may still be in transit, so that no refusal is final.
    pub fn has_unanswered(&self) -> bool {
        !self.silent.replicas.is_empty()
    }

    /// Whether an earlier request to `replica` has no answer.
    pub fn is_silent(&self, replica: &R) -> bool {
        self.silent.replicas.contains(replica)
    }

    /// The replicas with an unanswered request.
    pub fn silent(&self) -> impl Iterator<Item = &R> {
        self.silent.replicas.iter()
    }

    /// Turns a refusal into [`Refused::Unsure`] if an unanswered request could still prove it wrong.
    pub fn outcome_of(&self, refused: Refused) -> Refused {
        match refused {
            Refused::Short { .. }
            | Refused::HeldElsewhere { .. }
            | Refused::InDoubt { .. }
            | Refused::NotNow { .. }
                if self.has_unanswered() =>
            {
                Refused::Unsure { reason: "an earlier request for this order has no answer yet".into() }
            }
            refused => refused,
        }
    }

    /// Moves the replicas with unanswered requests to the front: only they can end the doubt.
    pub fn put_first<M>(&self, members: &mut [M], name: impl Fn(&M) -> &R) {
        if self.has_unanswered() {
            members.sort_by_key(|member| !self.is_silent(name(member)));
        }
    }
}

impl<R: Ord + Clone> Drop for PurchaseRequests<'_, R> {
    fn drop(&mut self) {
        // If the purchase was cancelled in the middle of a request, that request may still succeed.
        self.unanswered(false);
        if !self.has_unanswered() && !self.is_repeated {
            return;
        }
        let mut orders = self.memory.0.lock();
        orders.remove(&self.order);
        if orders.len() >= MAX_ORDERS {
            orders.retain(|_, silent| silent.is_remembered(self.now));
        }
        if self.has_unanswered() && orders.len() < MAX_ORDERS {
            orders.insert(self.order, self.silent.clone());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::{ItemId, Quantity};
    use uuid::Uuid;

    const ORDER: OrderId = OrderId(Uuid::from_u128(1));
    const AT_ONCE: Duration = Duration::ZERO;

    fn sold_out() -> Result<(), Refused> {
        Err(Refused::short(ItemId(1), Quantity::ONE, Some(0)))
    }

    /// A purchase that asks each of these, and whether a refusal is final after it.
    fn is_final(memory: &Unanswered<&'static str>, history: &[(&'static str, Option<Result<(), Refused>>)]) -> bool {
        let mut requests = memory.begin(ORDER, AT_ONCE);
        for (replica, answer) in history {
            requests.record_request(*replica);
            match answer {
                Some(answer) => requests.answered(answer),
                None => requests.unanswered(false),
            }
        }
        !requests.has_unanswered()
    }

    #[test]
    fn a_refusal_is_final_once_the_silent_replica_has_found_nothing_either() {
        let memory = Unanswered::default();
        assert!(!is_final(&memory, &[("A", None), ("B", Some(sold_out()))]));
        assert!(!is_final(&memory, &[("B", Some(sold_out()))]), "asked again while A is away");
        let not_now = Err(Refused::NotNow { status: 507, reason: "its disk is full".into() });
        assert!(!is_final(&memory, &[("A", Some(not_now))]), "it did not look for the order");
        assert!(is_final(&memory, &[("A", Some(sold_out()))]));
        assert!(is_final(&memory, &[("B", Some(sold_out()))]));
    }

    #[test]
    fn an_order_that_is_shown_ends_every_doubt() {
        let memory = Unanswered::default();
        assert!(!is_final(&memory, &[("A", None)]));
        assert!(is_final(&memory, &[("B", Some(Ok(())))]));
        assert!(is_final(&memory, &[("B", Some(sold_out()))]));
    }

    #[test]
    fn a_customer_who_leaves_in_the_middle_of_a_question_may_still_buy_by_it() {
        let memory = Unanswered::default();
        memory.begin(ORDER, AT_ONCE).record_request("A");
        let requests = memory.begin(ORDER, AT_ONCE);
        assert!(requests.has_unanswered());
        let mut replicas = ["B", "A"];
        requests.put_first(&mut replicas, |name| name);
        assert_eq!(replicas, ["A", "B"]);
    }

    #[test]
    fn a_question_that_reached_no_replica_leaves_no_doubt_and_an_old_one_is_forgotten() {
        let memory = Unanswered::default();
        let mut requests = memory.begin(ORDER, AT_ONCE);
        requests.record_request("A");
        requests.unanswered(true);
        assert!(!requests.has_unanswered());
        drop(requests);
        assert!(!is_final(&memory, &[("A", None)]));
        assert!(!memory.begin(ORDER, REMEMBERED).has_unanswered());
    }

    #[test]
    fn a_long_outage_fills_no_memory() {
        let memory = Unanswered::default();
        for nth in 0..=MAX_ORDERS as u128 {
            memory.begin(OrderId(Uuid::from_u128(nth)), AT_ONCE).record_request("A");
        }
        assert_eq!(memory.0.lock().len(), MAX_ORDERS);
        memory.begin(OrderId(Uuid::max()), REMEMBERED).record_request("A");
        assert_eq!(memory.0.lock().len(), 1);
    }
}
