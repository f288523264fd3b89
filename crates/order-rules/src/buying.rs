//! The frontend's side of a purchase: which order replica to ask next, and when to give up.
//!
//! [`Buying`] is a state machine without I/O. It returns a [`BuyingStep`], which its *driver* carries out before
//! reporting back what happened. The shop's driver is `frontend/tier-clients/src/orders.rs`, and tests can play any
//! sequence of failures without a network. `R` is whatever the driver uses to identify a replica.
//!
//! A purchase carries its order's id, so it is safe to repeat at any replica. The hard part is to report a failure
//! truthfully. If a connection was refused, nothing was bought. But a request that timed out may have bought the book,
//! or may still do so. After such a request, another replica's "sold out" proves nothing, and the result is
//! [`PurchaseError::Uncertain`].

use crate::{Pace, PurchaseRequests};
use domain::order::{Outcome, Receipt};
use domain::sale::Refused;
use domain::{Problem, ProblemKind, VisitorLimit, timeouts};
use std::collections::VecDeque;
use std::time::Duration;

/// Maximum time after the start at which a purchase still waits for a replica.
const MAX_WAIT: Duration = Duration::from_millis(800);
/// HTTP status of a replica whose disk is full.
const NO_ROOM: u16 = 507;

/// Why a purchase ended without a receipt.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PurchaseError {
    /// The shop refused. Nothing was bought.
    #[error("{0:?}")]
    Refused(Refused),
    /// No order replica could be reached. Nothing was bought.
    #[error("no order replica is responding: {0}")]
    Unreachable(String),
    /// An order replica did not answer, so the purchase may have happened. Ask again with the same key.
    #[error("an order replica did not answer: {0}")]
    Uncertain(String),
    /// The visitor may not order more today, or is blocked. Nothing was bought.
    #[error("the visitor has reached a limit")]
    OverLimit(VisitorLimit),
}

impl From<&PurchaseError> for Problem {
    fn from(error: &PurchaseError) -> Self {
        let problem = match error {
            PurchaseError::Refused(refused) => refused.problem(),
            PurchaseError::OverLimit(_) => Self::definite(
                ProblemKind::OrderLimit,
                "The shop can't accept any more unpaid orders from you today: nothing was bought. Please contact the shop. Callers \
                 with an API token have no limit.",
            ),
            PurchaseError::Unreachable(_) => Self::definite(
                ProblemKind::CheckoutUnavailable,
                "Checkout is paused: nothing was bought. Try again in a moment, with the same Idempotency-Key.",
            ),
            PurchaseError::Uncertain(_) => Self::uncertain(
                ProblemKind::NoAnswer,
                "No response was received, but the purchase may have gone through. Retry with the same \
                 Idempotency-Key: the order will only be placed once.",
            ),
        };
        match error {
            PurchaseError::Refused(_) | PurchaseError::OverLimit(_) => problem,
            PurchaseError::Unreachable(error) | PurchaseError::Uncertain(error) => problem.because(error.as_str()),
        }
    }
}

impl PurchaseError {
    /// Turns a failure that is not final into `Uncertain` while a request for the same order is unanswered.
    #[must_use]
    pub fn uncertain_if_unanswered<R: Ord + Clone>(self, requests: &PurchaseRequests<'_, R>) -> Self {
        match self {
            Self::Refused(refused) => match requests.outcome_of(refused) {
                Refused::Unsure { reason } => Self::Uncertain(reason),
                refused => Self::Refused(refused),
            },
            Self::Unreachable(reason) if requests.has_unanswered() => Self::Uncertain(reason),
            Self::OverLimit(_) if requests.has_unanswered() => Self::Uncertain(self.to_string()),
            failure => failure,
        }
    }
}

/// The next step of the driver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BuyingStep<R> {
    /// Ask this order replica.
    Ask {
        replica: R,
        /// Whether the purchase travels in a batch, or alone so that it can wait for units.
        pace: Pace,
        /// Whether the request counts against the retry budget. If it does and the budget is used up, call
        /// [`Buying::give_up`] instead.
        again: bool,
    },
    /// Wait until an order replica is ready, for this time at most.
    Wait(Duration),
    Done(Result<Box<Receipt>, PurchaseError>),
}

/// The state of one attempt at a purchase.
#[derive(Clone, Debug)]
pub struct Buying<R> {
    to_ask: VecDeque<R>,
    pending: Option<(R, Pace)>,
    rounds: u32,
    failures: Failures,
}

/// The latest failure of each kind. [`Buying::give_up`] chooses which one to report.
#[derive(Clone, Debug, Default)]
struct Failures {
    /// A replica's disk is full. It refused at once.
    full: Option<String>,
    unreachable: Option<String>,
    uncertain: Option<String>,
    refused: Option<Refused>,
}

impl<R: Clone> Buying<R> {
    /// Starts a purchase. `ranked` are the order replicas that can be asked, the preferred one first.
    pub fn begin(ranked: Vec<R>) -> (Self, BuyingStep<R>) {
        let mut buying = Self { to_ask: ranked.into(), pending: None, rounds: 0, failures: Failures::default() };
        let step = buying.next(Duration::ZERO);
        (buying, step)
    }

    /// Returns the replicas that would be asked if the current one didn't answer.
    pub fn alternatives(&self) -> impl Iterator<Item = &R> {
        self.to_ask.iter()
    }

    /// Handles an answer, `elapsed` after the start.
    pub fn answered(&mut self, outcome: Outcome, elapsed: Duration) -> BuyingStep<R> {
        let refused = match outcome {
            Ok(receipt) => return BuyingStep::Done(Ok(Box::new(receipt))),
            Err(refused) => refused,
        };
        match (refused, self.pending.take()) {
            // The sale would have held up its batch. Send it to the same replica again, this time on its own.
            (Refused::NeedsPatience { unsure, .. }, Some((replica, Pace::Quick))) => {
                if unsure {
                    self.failures.uncertain = Some("a catalog replica did not answer".into());
                }
                self.pending = Some((replica.clone(), Pace::Patient));
                return BuyingStep::Ask { replica, pace: Pace::Patient, again: false };
            }
            (Refused::Unsure { reason }, _) => self.failures.uncertain = Some(reason),
            (Refused::NotNow { status: NO_ROOM, reason }, _) => self.failures.full = Some(reason),
            // The key already belongs to an order for other books. No unanswered request can change that.
            (refused @ Refused::OtherBasket { .. }, _) => {
                return BuyingStep::Done(Err(PurchaseError::Refused(refused)));
            }
            // Try the next replica. It may be able to sell, or may have the order that an unanswered request created.
            (refused, _) if elsewhere_may_help(&refused) || self.failures.uncertain.is_some() => {
                self.failures.refused = Some(refused);
            }
            (refused, _) => return BuyingStep::Done(Err(PurchaseError::Refused(refused))),
        }
        self.next(elapsed)
    }

    /// Handles a request that got no response. `certain` means that the request can't have bought anything, for example
    /// because the connection was refused. `elsewhere` means that another replica is worth trying.
    pub fn unanswered(&mut self, certain: bool, elsewhere: bool, reason: String, elapsed: Duration) -> BuyingStep<R> {
        let slot = if certain { &mut self.failures.unreachable } else { &mut self.failures.uncertain };
        *slot = Some(reason);
        if elsewhere { self.next(elapsed) } else { self.give_up() }
    }

    /// Handles the end of a wait. `came` is whether a replica is ready; `ranked` are the replicas that can be asked now.
    pub fn waited(&mut self, came: bool, ranked: Vec<R>, elapsed: Duration) -> BuyingStep<R> {
        if !came {
            return self.give_up();
        }
        self.rounds += 1;
        self.to_ask = ranked.into();
        self.next(elapsed)
    }

    /// Ends the purchase with an error. Uncertainty outweighs every refusal: a customer who is wrongly told that
    /// nothing was bought may order again with a new key, and get the books twice.
    pub fn give_up(&self) -> BuyingStep<R> {
        BuyingStep::Done(Err(match self.failures.clone() {
            Failures { uncertain: Some(error), .. } => PurchaseError::Uncertain(error),
            Failures { refused: Some(refused), .. } => PurchaseError::Refused(refused),
            Failures { full: Some(reason), unreachable: None, .. } => {
                PurchaseError::Refused(Refused::NotNow { status: NO_ROOM, reason })
            }
            Failures { unreachable, .. } => {
                PurchaseError::Unreachable(unreachable.unwrap_or_else(|| "none is ready".into()))
            }
        }))
    }

    fn next(&mut self, elapsed: Duration) -> BuyingStep<R> {
        // A frontend that wakes from a long pause must not buy for a customer who was refused elsewhere, and has left.
        if elapsed > timeouts::PURCHASE {
            return self.give_up();
        }
        let Failures { unreachable, uncertain, refused, full: _ } = &self.failures;
        if let Some(replica) = self.to_ask.pop_front() {
            // A replica with a full disk refuses without work, so asking the next one adds no load.
            let again = unreachable.is_some() || uncertain.is_some() || refused.is_some();
            self.pending = Some((replica.clone(), Pace::Quick));
            return BuyingStep::Ask { replica, pace: Pace::Quick, again };
        }
        // There is nobody left to ask. Wait for one more round, since a replica may be restarting. Don't wait after a
        // refusal, which would only be repeated.
        let left = MAX_WAIT.saturating_sub(elapsed);
        if self.rounds > 0 || refused.is_some() || left.is_zero() {
            return self.give_up();
        }
        BuyingStep::Wait(left)
    }
}

/// Whether another order replica may be able to sell.
fn elsewhere_may_help(refused: &Refused) -> bool {
    match refused {
        // It may reach a catalog that this replica can't reach.
        Refused::HeldElsewhere { .. }
        | Refused::NeedsPatience { .. }
        | Refused::NotNow { .. }
        | Refused::Unsure { .. } => true,
        Refused::Short { .. } | Refused::OtherBasket { .. } | Refused::InDoubt { .. } => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::{ItemId, Quantity};
    use std::assert_matches;

    const AT_ONCE: Duration = Duration::ZERO;

    fn sold_out() -> Refused {
        Refused::short(ItemId(1), Quantity::ONE, Some(0))
    }

    fn no(refused: Refused) -> PurchaseError {
        PurchaseError::Refused(refused)
    }

    fn quickly(replica: &'static str, again: bool) -> BuyingStep<&'static str> {
        BuyingStep::Ask { replica, pace: Pace::Quick, again }
    }

    #[test]
    fn a_buyer_hears_of_the_doubt_before_anything_else() {
        let (mut buying, step) = Buying::begin(vec!["A", "B"]);
        assert_eq!(step, quickly("A", false));
        assert_eq!(buying.unanswered(false, true, "A is silent".into(), AT_ONCE), quickly("B", true));
        let not_now = Refused::NotNow { status: 503, reason: "full".into() };
        let BuyingStep::Done(Err(error)) = buying.answered(Err(not_now), AT_ONCE) else {
            panic!("no replica is left to ask")
        };
        assert_eq!(error, PurchaseError::Uncertain("A is silent".into()));
        let problem = Problem::from(&error);
        assert_eq!((problem.status, problem.definite), (503, false));
        assert!(problem.detail.contains("same Idempotency-Key"));
    }

    #[test]
    fn sold_out_after_a_silence_is_uncertain_since_the_first_question_may_still_buy() {
        let (mut buying, _) = Buying::begin(vec!["A", "B", "C"]);
        assert_eq!(buying.unanswered(false, true, "A is silent".into(), AT_ONCE), quickly("B", true));
        assert_eq!(buying.answered(Err(sold_out()), AT_ONCE), quickly("C", true), "it may know the order");
        let BuyingStep::Done(Err(error)) = buying.answered(Err(sold_out()), AT_ONCE) else {
            panic!("no replica is left")
        };
        let problem = Problem::from(&error);
        assert_eq!((problem.status, problem.definite), (503, false));
        assert!(problem.detail.contains("same Idempotency-Key"));
    }

    #[test]
    fn sold_out_after_a_replica_that_could_not_be_reached_is_certain() {
        let (mut buying, _) = Buying::begin(vec!["A", "B"]);
        assert_eq!(buying.unanswered(true, true, "A is gone".into(), AT_ONCE), quickly("B", true));
        assert_eq!(buying.answered(Err(sold_out()), AT_ONCE), BuyingStep::Done(Err(no(sold_out()))));
    }

    #[test]
    fn a_suspended_frontend_asks_no_other_replica_for_a_customer_who_has_left() {
        let (mut buying, _) = Buying::begin(vec!["A", "B"]);
        let step = buying.unanswered(false, true, "A is silent".into(), timeouts::PURCHASE * 2);
        assert_eq!(step, BuyingStep::Done(Err(PurchaseError::Uncertain("A is silent".into()))));
    }

    #[test]
    fn a_shop_that_can_not_be_reached_has_sold_nothing() {
        let (mut buying, _) = Buying::begin(vec!["A"]);
        assert_eq!(buying.unanswered(true, true, "A is gone".into(), AT_ONCE), BuyingStep::Wait(MAX_WAIT));
        let BuyingStep::Done(Err(error)) = buying.waited(false, vec![], MAX_WAIT) else { panic!("no replica came") };
        let problem = Problem::from(&error);
        assert_eq!((problem.status, problem.definite), (503, true));
    }

    #[test]
    fn buyer_waits_for_another_replica_when_the_only_one_is_silent() {
        let (mut buying, _) = Buying::begin(vec!["A"]);
        assert_eq!(buying.unanswered(false, true, "A broke off".into(), AT_ONCE), BuyingStep::Wait(MAX_WAIT));
        assert_eq!(buying.waited(true, vec!["B"], AT_ONCE), quickly("B", true));
        let step = buying.unanswered(true, true, "B is gone".into(), AT_ONCE);
        assert_eq!(
            step,
            BuyingStep::Done(Err(PurchaseError::Uncertain("A broke off".into()))),
            "there is one more round, not two"
        );
    }

    #[test]
    fn a_silence_that_took_all_the_patience_is_the_end() {
        let (mut buying, _) = Buying::begin(vec!["A"]);
        let step = buying.unanswered(false, true, "A is silent".into(), MAX_WAIT);
        assert_eq!(step, BuyingStep::Done(Err(PurchaseError::Uncertain("A is silent".into()))));
    }

    #[test]
    fn undecided_quick_purchase_is_retried_alone_and_stays_uncertain() {
        let (mut buying, _) = Buying::begin(vec!["A"]);
        let step = buying.answered(Err(Refused::NeedsPatience { item: ItemId(1), unsure: true }), AT_ONCE);
        assert_eq!(step, BuyingStep::Ask { replica: "A", pace: Pace::Patient, again: false });
        let step = buying.answered(Err(sold_out()), AT_ONCE);
        assert_matches!(step, BuyingStep::Done(Err(PurchaseError::Uncertain(_))));
    }

    #[test]
    fn a_refusal_that_no_other_replica_would_change_is_final() {
        let (mut buying, _) = Buying::begin(vec!["A", "B"]);
        assert_eq!(buying.answered(Err(sold_out()), AT_ONCE), BuyingStep::Done(Err(no(sold_out()))));
    }

    #[test]
    fn a_refusal_that_another_replica_may_change_is_tried_there_once() {
        let (mut buying, _) = Buying::begin(vec!["A", "B"]);
        let not_now = Refused::NotNow { status: 503, reason: "no catalog replica answers".into() };
        assert_eq!(buying.answered(Err(not_now.clone()), AT_ONCE), quickly("B", true));
        assert_eq!(buying.answered(Err(not_now.clone()), AT_ONCE), BuyingStep::Done(Err(no(not_now))));
    }

    #[test]
    fn full_replica_is_skipped_without_ending_the_purchase() {
        let full = || Err(Refused::NotNow { status: NO_ROOM, reason: "A is full".into() });
        let (mut buying, _) = Buying::begin(vec!["A", "B"]);
        assert_eq!(buying.answered(full(), AT_ONCE), quickly("B", false));
        assert_eq!(buying.unanswered(true, true, "B is gone".into(), AT_ONCE), BuyingStep::Wait(MAX_WAIT));
        assert_eq!(buying.waited(true, vec!["B", "A"], AT_ONCE), quickly("B", true));
        let (mut buying, _) = Buying::begin(vec!["A"]);
        assert_eq!(buying.answered(full(), AT_ONCE), BuyingStep::Wait(MAX_WAIT));
        let BuyingStep::Done(Err(error)) = buying.waited(false, vec![], MAX_WAIT) else {
            panic!("no other replica came")
        };

        let problem = Problem::from(&error);
        assert_eq!((problem.status, problem.definite), (507, true));
    }
}
