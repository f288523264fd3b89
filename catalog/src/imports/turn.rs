//! The queue of imports in the whole shop. Pure: the caller passes the time.
//!
//! Two concurrent imports with the same new ISBN would create two books, so only one import runs at a time. The first catalog
//! replica of `env.cfg` keeps the queue in memory, and the imports repeat their requests. An import that stops doing so is
//! removed, so that no other waits for a process that has ended. While that catalog is stopped, its stand-in keeps the queue.

use std::time::{Duration, Instant};
use uuid::Uuid;

/// Time without a request after which a running import loses its turn.
const TURN_TIMEOUT: Duration = Duration::from_secs(30);
/// Time without a request after which a waiting import is removed.
const WAIT_TIMEOUT: Duration = Duration::from_secs(5);
/// Time after a handover within which the running import has renewed its turn at the new keeper of the queue.
const HANDOVER_TIME: Duration = Duration::from_secs(2);

/// The imports in order of arrival. It is the turn of the first one.
#[derive(Debug, Default)]
pub(super) struct Line {
    imports: Vec<WaitingImport>,
    /// When the queue last came to this catalog.
    handover: Option<Instant>,
}

#[derive(Debug)]
struct WaitingImport {
    id: Uuid,
    /// When the place expires without a new request.
    until: Instant,
}

impl Line {
    /// Whether it is this import's turn. A new import is added to the end of the queue.
    pub(super) fn ask(&mut self, who: Uuid, now: Instant) -> bool {
        self.imports.retain(|place| place.until > now);
        let at = self.imports.iter().position(|place| place.id == who).unwrap_or(self.imports.len());
        let is_up = at == 0;
        let until = now + if is_up { TURN_TIMEOUT } else { WAIT_TIMEOUT };
        match self.imports.get_mut(at) {
            Some(place) => place.until = until,
            None => self.imports.push(WaitingImport { id: who, until }),
        }
        is_up
    }

    /// Forgets the places from before the queue came back at this time. Returns whether imports that are not running may ask yet.
    pub(super) fn take_over(&mut self, handover: Instant, now: Instant) -> bool {
        if self.handover.replace(handover) != Some(handover) {
            self.imports.clear();
        }
        now >= handover + HANDOVER_TIME
    }

    /// Removes an import.
    pub(super) fn leave(&mut self, who: Uuid) {
        self.imports.retain(|place| place.id != who);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ANN: Uuid = Uuid::from_u128(1);
    const BOB: Uuid = Uuid::from_u128(2);
    const CAT: Uuid = Uuid::from_u128(3);

    #[test]
    fn the_turn_passes_on_in_order_of_arrival() {
        let (mut line, now) = (Line::default(), Instant::now());
        assert_eq!([ANN, BOB, CAT, ANN, BOB].map(|who| line.ask(who, now)), [true, false, false, true, false]);
        line.leave(ANN);
        assert_eq!([CAT, ANN, BOB].map(|who| line.ask(who, now)), [false, false, true]);
        line.leave(CAT);
        line.leave(BOB);
        assert!(line.ask(ANN, now));
    }

    #[test]
    fn the_turn_is_kept_by_requests_and_lost_without_them() {
        let (mut line, began) = (Line::default(), Instant::now());
        assert!(line.ask(ANN, began));
        let later = began + TURN_TIMEOUT.checked_sub(WAIT_TIMEOUT / 2).expect("a turn is kept longer");
        assert!(!line.ask(BOB, later));
        assert!(line.ask(ANN, later), "it was heard of in time");
        assert!(!line.ask(BOB, later + WAIT_TIMEOUT / 2));
        assert!(line.ask(CAT, later + TURN_TIMEOUT), "both were silent for too long");
        assert!(!line.ask(ANN, later + TURN_TIMEOUT), "it has lost its turn, and waits like the others");
    }

    #[test]
    fn a_handover_ends_old_places_and_gives_the_running_import_time() {
        let (mut line, now) = (Line::default(), Instant::now());
        assert!(line.ask(ANN, now));
        assert!(!line.take_over(now, now));
        assert!(line.ask(BOB, now));
        assert!(line.take_over(now, now + HANDOVER_TIME));
        assert!(!line.ask(CAT, now + HANDOVER_TIME));
    }

    #[test]
    fn a_waiting_import_that_has_ended_blocks_no_other() {
        let (mut line, now) = (Line::default(), Instant::now());
        assert_eq!([ANN, BOB, CAT].map(|who| line.ask(who, now)), [true, false, false]);
        let soon = now + WAIT_TIMEOUT / 2;
        assert!(!line.ask(CAT, soon));
        line.leave(ANN);
        assert!(!line.ask(CAT, soon), "the one before it may still come");
        assert!(line.ask(CAT, now + WAIT_TIMEOUT));
    }
}
