//! Catalog actors that are being retired, whose new sales are refused.
//!
//! A retirement asks each order replica for the last sales of an actor, and adopts them. If a further answer of that actor
//! became an order after that, its units would be sold again. So that answer is refused; its customer asks again, and another
//! catalog sells. The same applies to a retired actor that continues, as soon as a catalog reports its retirement. This is in
//! memory only: an answer in transit ends with the process.

use domain::sale::SaleRef;
use journal::{ActorId, Head, Retired};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::{RwLock, RwLockReadGuard};

/// After this time without a retirement, an actor is accepted again: the retirement was given up.
const REOPEN_AFTER: Duration = Duration::from_mins(1);

type Closed = BTreeMap<ActorId, (u64, Instant)>;

/// The closed actors. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClosedActors(Arc<RwLock<Closed>>);

/// Held while a sale is written, so that closing an actor waits for it.
pub(crate) struct SaleGuard<'a>(RwLockReadGuard<'a, Closed>);

impl ClosedActors {
    /// Refuses sales of `actor` after entry `after`. Returns when none is being written any more.
    pub(crate) async fn close(&self, actor: ActorId, after: u64) {
        let mut closed = self.0.write().await;
        // A repeated call may raise the limit: a sale that any catalog holds is not too late.
        let before = closed.get(&actor).map_or(0, |(before, _)| *before);
        closed.insert(actor, (after.max(before), Instant::now()));
    }

    /// Accepts sales of `actor` again.
    pub(crate) async fn reopen(&self, actor: ActorId) {
        self.0.write().await.remove(&actor);
    }

    /// Handles a report of `retired` actors: their sales are refused. Actors that were closed a while ago and are not among
    /// them are accepted again.
    pub(crate) async fn apply_retirements(&self, retired: &Retired) {
        let is_known = |closed: &Closed| {
            let is_applied =
                |(actor, end): (&ActorId, &Head)| closed.get(actor).is_some_and(|(after, _)| *after == end.seq);
            retired.iter().all(is_applied) && closed.len() == retired.len()
        };
        if is_known(&*self.0.read().await) {
            return;
        }
        let mut closed = self.0.write().await;
        closed.retain(|actor, (_, since)| retired.contains_key(actor) || since.elapsed() < REOPEN_AFTER);
        closed.extend(retired.iter().map(|(actor, end)| (*actor, (end.seq, Instant::now()))));
    }

    /// Returns a guard that keeps actors from being closed while a sale is stored.
    pub(crate) async fn lock_for_sale(&self) -> SaleGuard<'_> {
        SaleGuard(self.0.read().await)
    }
}

impl SaleGuard<'_> {
    /// Whether the sale's actor is closed, and the sale comes after its last accepted entry.
    pub(crate) fn is_after_cutoff(&self, at: SaleRef) -> bool {
        self.0.get(&at.actor).is_some_and(|(after, _)| at.seq > *after)
    }
}

#[cfg(test)]
mod tests {
    use super::ClosedActors;
    use domain::sale::SaleRef;
    use journal::{ActorId, Head, Retired};

    const ACTOR: ActorId = ActorId::from_bits(1);

    #[tokio::test]
    async fn a_sale_after_the_end_comes_too_late_until_the_actor_is_open_again() {
        let closed_actors = ClosedActors::default();
        let late = async |seq| closed_actors.lock_for_sale().await.is_after_cutoff(SaleRef { actor: ACTOR, seq });
        assert!(!late(8).await);
        closed_actors.close(ACTOR, 7).await;
        assert_eq!((late(7).await, late(8).await), (false, true));
        closed_actors.apply_retirements(&Retired::default()).await;
        assert!(late(8).await, "not given up yet");
        closed_actors.reopen(ACTOR).await;
        assert!(!late(8).await);
        closed_actors.apply_retirements(&Retired::from([(ACTOR, Head { seq: 7, ..Head::genesis(ACTOR) })])).await;
        assert_eq!((late(7).await, late(8).await), (false, true));
    }

    #[tokio::test]
    async fn a_closing_waits_for_the_sale_that_is_being_written() {
        let closed_actors = ClosedActors::default();
        let guard = closed_actors.lock_for_sale().await;
        let closing = closed_actors.close(ACTOR, 7);
        tokio::pin!(closing);
        assert!(futures::poll!(&mut closing).is_pending());
        drop(guard);
        closing.await;
    }
}
