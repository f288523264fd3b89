//! The list of what has happened to the replicas, made from what this frontend sees of them. Pure: takes the sightings and the time.

use std::collections::{BTreeMap, VecDeque};
use wire::readiness::CatchUp;

/// Number of events that are kept.
const MAX_EVENTS: usize = 100;
/// Repairs on one replica within this time are one event, in milliseconds.
const REPAIR_SPAN_MS: u64 = 10 * domain::MINUTE_MS;

/// The purchases at this frontend since it started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Purchases {
    pub(crate) sold: u64,
    pub(crate) failed: u64,
}

/// Why a replica is away. A frontend can't tell a stop from a crash, unless it has caused it or another catalog stands in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Cause {
    #[default]
    Unknown,
    Stopped,
    Killed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Outage {
    pub(crate) cause: Cause,
    pub(crate) stand_in: Option<String>,
    /// The purchases while the replica was away.
    pub(crate) purchases: Purchases,
    pub(crate) is_over: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum EventKind {
    Outage(Outage),
    /// It is ready again. Only a new process has had to catch up.
    Return(Option<CatchUp>),
    /// It has a new process, and no probe has failed in between.
    Restart,
    /// Reads have repaired so many copies on it.
    Repairs(u64),
    TrafficStart,
    TrafficStop,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Event {
    /// Its mark in the charts. Repairs have none, because they go on for some time.
    pub(crate) number: Option<u64>,
    /// By the steady clock.
    pub(crate) at_ms: u64,
    /// Empty if it is about the whole shop.
    pub(crate) replica: String,
    pub(crate) kind: EventKind,
}

/// The state of a replica, as the frontend sees it now.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sighting {
    pub(crate) replica: String,
    pub(crate) is_ready: bool,
    pub(crate) uptime_ms: u64,
    pub(crate) catch_up: Option<CatchUp>,
    pub(crate) stand_in: Option<String>,
    pub(crate) repairs: u64,
}

/// The last known state of a replica that has been ready.
#[derive(Debug, Default)]
struct History {
    is_away: bool,
    /// When it was last ready.
    uptime_ms: u64,
    repairs: u64,
    /// The cause of its next outage.
    next_cause: Cause,
}

#[derive(Debug, Default)]
pub(crate) struct EventLog {
    /// The oldest first.
    events: VecDeque<Event>,
    last_number: u64,
    replicas: BTreeMap<String, History>,
    purchases: Purchases,
}

impl EventLog {
    /// Returns the events, the newest first.
    pub(crate) fn latest(&self) -> Vec<Event> {
        self.events.iter().rev().cloned().collect()
    }

    /// Records why a replica is about to go away.
    pub(crate) fn expect_outage(&mut self, replica: &str, cause: Cause) {
        if let Some(history) = self.replicas.get_mut(replica).filter(|history| !history.is_away) {
            history.next_cause = cause;
        }
    }

    pub(crate) fn add(&mut self, at_ms: u64, replica: &str, kind: EventKind) {
        let number = (!matches!(kind, EventKind::Repairs(_))).then(|| {
            self.last_number += 1;
            self.last_number
        });
        self.events.push_back(Event { number, at_ms, replica: replica.to_owned(), kind });
        if self.events.len() > MAX_EVENTS {
            self.events.pop_front();
        }
    }

    pub(crate) fn observe(&mut self, now_ms: u64, sightings: &[Sighting], purchases: Purchases) {
        // The purchases since the last look count for an outage that has begun in that time, and for one that has ended in it.
        for sighting in sightings.iter().filter(|sighting| !sighting.is_ready) {
            self.observe_absence(now_ms, sighting);
        }
        let before = std::mem::replace(&mut self.purchases, purchases);
        for (_, outage) in self.open_outages() {
            outage.purchases.sold += purchases.sold - before.sold;
            outage.purchases.failed += purchases.failed - before.failed;
        }
        for sighting in sightings.iter().filter(|sighting| sighting.is_ready) {
            self.observe_presence(now_ms, sighting);
        }
    }

    fn open_outages(&mut self) -> impl Iterator<Item = (&str, &mut Outage)> {
        self.events.iter_mut().filter_map(|event| match &mut event.kind {
            EventKind::Outage(outage) if !outage.is_over => Some((event.replica.as_str(), outage)),
            _ => None,
        })
    }

    fn open_outage(&mut self, replica: &str) -> Option<&mut Outage> {
        self.open_outages().find(|(name, _)| *name == replica).map(|(_, outage)| outage)
    }

    fn observe_absence(&mut self, now_ms: u64, sighting: &Sighting) {
        // A replica that has never been ready is still starting with the shop.
        let Some(history) = self.replicas.get_mut(&sighting.replica) else { return };
        if !std::mem::replace(&mut history.is_away, true) {
            let cause = std::mem::take(&mut history.next_cause);
            let outage = Outage { cause, stand_in: None, purchases: Purchases::default(), is_over: false };
            self.add(now_ms, &sighting.replica, EventKind::Outage(outage));
        }
        if let Some(outage) = self.open_outage(&sighting.replica).filter(|_| sighting.stand_in.is_some()) {
            outage.cause = Cause::Stopped;
            outage.stand_in.clone_from(&sighting.stand_in);
        }
    }

    fn observe_presence(&mut self, now_ms: u64, sighting: &Sighting) {
        let history = self.replicas.entry(sighting.replica.clone()).or_default();
        let was_away = std::mem::take(&mut history.is_away);
        let has_restarted = std::mem::replace(&mut history.uptime_ms, sighting.uptime_ms) > sighting.uptime_ms;
        let repairs = sighting.repairs.saturating_sub(std::mem::replace(&mut history.repairs, sighting.repairs));
        if was_away {
            if let Some(outage) = self.open_outage(&sighting.replica) {
                outage.is_over = true;
            }
            self.add(now_ms, &sighting.replica, EventKind::Return(sighting.catch_up.filter(|_| has_restarted)));
        } else if has_restarted {
            self.add(now_ms, &sighting.replica, EventKind::Restart);
        }
        if repairs > 0 {
            self.add_repairs(now_ms, &sighting.replica, repairs);
        }
    }

    fn add_repairs(&mut self, now_ms: u64, replica: &str, repairs: u64) {
        let last = self.events.iter_mut().rev().find(|event| event.replica == replica);
        match last.filter(|event| now_ms < event.at_ms + REPAIR_SPAN_MS).map(|event| &mut event.kind) {
            Some(EventKind::Repairs(copies)) => *copies += repairs,
            _ => self.add(now_ms, replica, EventKind::Repairs(repairs)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CATCH_UP: CatchUp = CatchUp { entries: 7, took_ms: 30 };

    fn ready(uptime_ms: u64) -> Sighting {
        Sighting { is_ready: true, uptime_ms, catch_up: Some(CATCH_UP), ..away() }
    }

    fn away() -> Sighting {
        Sighting { replica: "orderA".into(), ..Sighting::default() }
    }

    fn kinds(log: &EventLog) -> Vec<EventKind> {
        log.events.iter().map(|event| event.kind.clone()).collect()
    }

    #[test]
    fn an_outage_has_its_cause_and_the_purchases_of_its_time() {
        let mut log = EventLog::default();
        log.observe(0, &[away()], Purchases::default());
        log.observe(1, &[ready(900)], Purchases { sold: 10, failed: 2 });
        log.expect_outage("orderA", Cause::Killed);
        log.observe(2, &[ready(901)], Purchases { sold: 11, failed: 2 });
        log.observe(3, &[away()], Purchases { sold: 12, failed: 3 });
        log.observe(4, &[ready(5)], Purchases { sold: 15, failed: 3 });
        log.observe(5, &[ready(6)], Purchases { sold: 99, failed: 9 });
        let purchases = Purchases { sold: 4, failed: 1 };
        let outage = Outage { cause: Cause::Killed, stand_in: None, purchases, is_over: true };
        assert_eq!(kinds(&log), [EventKind::Outage(outage), EventKind::Return(Some(CATCH_UP))]);
    }

    #[test]
    fn a_pause_needs_no_catching_up_and_a_quick_restart_is_noticed() {
        let mut log = EventLog::default();
        let repaired = |repairs| Sighting { repairs, ..ready(50) };
        for sighting in [ready(100), away(), ready(900), ready(50), repaired(1), repaired(3)] {
            log.observe(0, &[sighting], Purchases::default());
        }
        assert_eq!(kinds(&log)[1..], [EventKind::Return(None), EventKind::Restart, EventKind::Repairs(3)]);
    }
}
