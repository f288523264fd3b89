//! The order replica's side of a purchase: which catalog to ask next, and when to give up.
//!
//! Like [`crate::buying`], this is a state machine without I/O. Its driver is `order/src/catalogs.rs`, and `R` is
//! whatever the driver uses to identify a catalog. A request carries its order's id, so it can be repeated at any
//! catalog.
//!
//! A *quick* sale is part of a batch, and delays the whole batch if it waits. It therefore tries the catalogs twice at
//! most. A *patient* sale travels alone, and can afford to wait while the catalog that owns the last copies restarts.

use crate::Pace;
use domain::sale::{CommittedSale, Refused};
use domain::{Uncertainty, timeouts};
use std::collections::VecDeque;
use std::time::Duration;

/// Maximum time that a purchase waits for the replica that holds the units. A supervisor restarts a failed one within a second.
const MAX_WAIT: Duration = Duration::from_millis(3200);
/// Time within which a probe notices that a replica has returned.
const PROBE_WAIT: Duration = Duration::from_millis(200);
/// Maximum wait if all catalogs are gone. It is short, because the frontend then asks the next order replica, which waits too.
const MAX_CATALOG_WAIT: Duration = Duration::from_millis(250);
/// Delay between two rounds of a sale that may wait.
const PAUSE: Duration = Duration::from_millis(100);

/// The next step of the driver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SellingStep<R> {
    /// Ask this catalog.
    Ask(R),
    /// Wait, then start a new round.
    Wait(Wait),
    Done(Result<CommittedSale, Refused>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    /// The replica to wait for; any if it is `None`.
    pub holder: Option<String>,
    pub most: Duration,
    /// Additional delay afterwards.
    pub pause: Duration,
}

impl Wait {
    /// Returns how long to wait for a holder that has already been down for `downtime`.
    ///
    /// A restart is likely in the first seconds of an outage, so the wait counts from the start of the outage.
    /// Otherwise every customer would wait in full for a machine that is gone. Later purchases only wait for the next
    /// probe.
    pub fn time_for_restart(&self, downtime: Duration) -> Duration {
        MAX_WAIT.saturating_sub(downtime).max(PROBE_WAIT).min(self.most)
    }
}

/// A sale, as the order replica sees it.
#[derive(Clone, Debug)]
pub struct Selling<R> {
    pace: Pace,
    rounds: u32,
    /// When the first round ended. Waiting counts from there, so that slow answers don't use it up.
    first_wait: Option<Duration>,
    to_ask: VecDeque<R>,
    last_refusal: Refused,
    doubt: Uncertainty,
}

impl<R> Selling<R> {
    /// Starts a sale. `ranked` are the catalogs that can be asked, the basket's home first.
    pub fn begin(pace: Pace, ranked: Vec<R>) -> (Self, SellingStep<R>) {
        let mut selling = Self {
            pace,
            rounds: 0,
            first_wait: None,
            to_ask: ranked.into(),
            last_refusal: no_catalog_answered(),
            doubt: Uncertainty::default(),
        };
        let step = selling.next(Duration::ZERO);
        (selling, step)
    }

    /// Returns the catalogs that would be asked if the current one didn't answer.
    pub fn alternatives(&self) -> impl Iterator<Item = &R> {
        self.to_ask.iter()
    }

    /// Handles an answer, `elapsed` after the start.
    pub fn answered(&mut self, answer: Result<CommittedSale, Refused>, elapsed: Duration) -> SellingStep<R> {
        match answer {
            Err(not_now @ Refused::NotNow { .. }) => self.last_refusal = not_now,
            Err(away @ Refused::HeldElsewhere { .. }) if self.pace == Pace::Patient => self.last_refusal = away,
            Err(Refused::Unsure { reason }) if self.pace == Pace::Patient => self.doubt.note(reason),
            answer => return SellingStep::Done(self.doubt.apply_to(answer)),
        }
        self.next(elapsed)
    }

    /// Handles a request that got no response. `certain` means that the catalog can't have sold anything.
    pub fn unanswered(&mut self, certain: bool, reason: String, elapsed: Duration) -> SellingStep<R> {
        if !certain {
            self.doubt.note(reason);
        }
        self.next(elapsed)
    }

    /// Handles the end of a wait. `came` is whether the awaited catalog is ready; `ranked` are the catalogs that can be asked now.
    pub fn waited(&mut self, came: bool, ranked: Vec<R>, elapsed: Duration) -> SellingStep<R> {
        if !came {
            return self.give_up();
        }
        self.rounds += 1;
        self.to_ask = ranked.into();
        if self.pace == Pace::Patient {
            self.last_refusal = no_catalog_answered();
        }
        self.next(elapsed)
    }

    /// Ends the sale, because waiting would not help.
    pub fn give_up(&self) -> SellingStep<R> {
        SellingStep::Done(self.doubt.apply_to(Err(self.last_refusal.clone())))
    }

    fn next(&mut self, elapsed: Duration) -> SellingStep<R> {
        // Every frontend has stopped waiting by then, and the customer may have been refused elsewhere.
        if elapsed > timeouts::PURCHASE {
            return self.give_up();
        }
        if let Some(catalog) = self.to_ask.pop_front() {
            return SellingStep::Ask(catalog);
        }
        let left = (*self.first_wait.get_or_insert(elapsed) + MAX_WAIT).saturating_sub(elapsed);
        let more = match self.pace {
            Pace::Quick => self.rounds == 0,
            Pace::Patient => !left.is_zero(),
        };
        if !more {
            return self.give_up();
        }
        let pause = if self.pace == Pace::Patient { PAUSE.min(left) } else { Duration::ZERO };
        SellingStep::Wait(match &self.last_refusal {
            Refused::HeldElsewhere { holder, .. } => Wait { holder: Some(holder.clone()), most: left, pause },
            _ => Wait { holder: None, most: MAX_CATALOG_WAIT.min(left), pause },
        })
    }
}

fn no_catalog_answered() -> Refused {
    Refused::NotNow {
        status: 503,
        reason: "no catalog replica is responding; nothing was bought; try again in a moment".into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::{ItemId, Quantity};
    use std::assert_matches;

    const AT_ONCE: Duration = Duration::ZERO;

    #[test]
    fn a_catalog_that_broke_off_makes_every_refusal_after_it_uncertain() {
        let (mut selling, step) = Selling::begin(Pace::Quick, vec!["A", "B"]);
        assert_eq!(step, SellingStep::Ask("A"));
        assert_eq!(selling.unanswered(false, "A broke off".into(), AT_ONCE), SellingStep::Ask("B"));
        let sold_out = Err(Refused::short(ItemId(1), Quantity::ONE, Some(0)));
        assert_eq!(
            selling.answered(sold_out, AT_ONCE),
            SellingStep::Done(Err(Refused::Unsure { reason: "A broke off".into() }))
        );
    }

    #[test]
    fn a_catalog_that_could_not_be_reached_leaves_no_doubt() {
        let (mut selling, _) = Selling::begin(Pace::Quick, vec!["A", "B"]);
        assert_eq!(selling.unanswered(true, "A is gone".into(), AT_ONCE), SellingStep::Ask("B"));
        let sold_out = Err(Refused::short(ItemId(1), Quantity::ONE, Some(0)));
        assert_eq!(selling.answered(sold_out.clone(), AT_ONCE), SellingStep::Done(sold_out));
    }

    #[test]
    fn a_suspended_order_replica_asks_no_other_catalog_for_a_customer_who_has_left() {
        for pace in [Pace::Quick, Pace::Patient] {
            let (mut selling, _) = Selling::begin(pace, vec!["A", "B"]);
            let step = selling.unanswered(false, "A broke off".into(), timeouts::PURCHASE * 2);
            assert_eq!(step, SellingStep::Done(Err(Refused::Unsure { reason: "A broke off".into() })));
        }
    }

    #[test]
    fn a_patient_sale_waits_for_the_holder_until_its_patience_is_over() {
        let (mut selling, _) = Selling::begin(Pace::Patient, vec!["A"]);
        let away = || Err(Refused::HeldElsewhere { item: ItemId(1), holder: "catalogB".into() });
        let step = selling.answered(away(), AT_ONCE);
        let wait = Wait { holder: Some("catalogB".into()), most: MAX_WAIT, pause: PAUSE };
        assert_eq!(step, SellingStep::Wait(wait));
        assert_eq!(selling.clone().waited(false, vec!["A"], AT_ONCE), SellingStep::Done(away()));
        assert_eq!(selling.waited(true, vec!["B", "A"], MAX_WAIT), SellingStep::Ask("B"));
        assert_eq!(selling.answered(away(), MAX_WAIT), SellingStep::Ask("A"));
        assert_eq!(selling.answered(away(), MAX_WAIT), SellingStep::Done(away()));
    }

    #[test]
    fn a_holder_is_waited_for_only_at_the_start_of_its_outage() {
        let second = Duration::from_secs(1);
        let wait = Wait { holder: Some("catalogB".into()), most: second * 2, pause: PAUSE };
        assert_eq!(wait.time_for_restart(Duration::ZERO), second * 2);
        assert_eq!(wait.time_for_restart(MAX_WAIT.saturating_sub(second)), second);
        assert_eq!(wait.time_for_restart(MAX_WAIT + second), PROBE_WAIT);
    }

    #[test]
    fn a_sale_whose_holder_can_not_return_can_be_given_up_at_once() {
        let (mut selling, _) = Selling::begin(Pace::Patient, vec!["A"]);
        let lost = Err(Refused::HeldElsewhere { item: ItemId(1), holder: "the lost data of catalogB".into() });
        assert_matches!(selling.answered(lost.clone(), AT_ONCE), SellingStep::Wait(_));
        assert_eq!(selling.give_up(), SellingStep::Done(lost));
    }

    #[test]
    fn a_quick_sale_has_two_rounds_and_waits_for_any_catalog() {
        let (mut selling, _) = Selling::begin(Pace::Quick, vec!["A"]);
        let step = selling.unanswered(true, "gone".into(), AT_ONCE);
        assert_eq!(step, SellingStep::Wait(Wait { holder: None, most: MAX_CATALOG_WAIT, pause: Duration::ZERO }));
        assert_eq!(selling.waited(true, vec!["B"], AT_ONCE), SellingStep::Ask("B"));
        assert_eq!(selling.unanswered(true, "gone".into(), AT_ONCE), SellingStep::Done(Err(no_catalog_answered())));
    }
}
