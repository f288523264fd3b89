//! Records when each catalog received the latest writes of the others. This frontend polls all catalogs several times a second
//! anyway, and each reports how much of every journal it has. Pure: takes the reports and the time.
//!
//! Times are those of the polls, so a catalog may have received a write up to one poll earlier. Of the writes of one catalog
//! within a second, only the last is followed. Otherwise the trails of a busy shop would disappear before an operator saw them.

use parking_lot::Mutex;
use peers::{Seen, State};
use std::collections::{BTreeMap, VecDeque};
use wire::readiness::JournalDetail;

/// Number of writes that are kept.
const MAX_TRAILS: usize = 8;
/// Writes to the same journal within this time share one trail, which follows the latest of them.
const SHARED_TRAIL_MS: u64 = 1_000;
/// Maximum journals that are watched. Each actor of a catalog has one.
const MAX_JOURNALS: usize = 1_000;

/// A write, and the catalogs that have it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Trail {
    /// The replica that wrote the entry.
    pub(crate) writer: String,
    /// The actor whose journal has the entry.
    actor: String,
    entry: u64,
    /// When the first write of this trail was seen, in Unix milliseconds.
    began_ms: u64,
    /// When the entry was first seen at any replica, in Unix milliseconds.
    pub(crate) at_ms: u64,
    /// When each other replica was first seen to have the entry.
    pub(crate) had_ms: BTreeMap<String, u64>,
}

/// The latest writes of the catalogs.
#[derive(Debug, Default)]
pub(crate) struct Trails(Mutex<Inner>);

#[derive(Debug, Default)]
struct Inner {
    /// The number of the last known entry of each journal.
    ends: BTreeMap<String, u64>,
    trails: VecDeque<Trail>,
}

/// A catalog's report on the journals.
struct Report<'a> {
    name: &'a str,
    /// The actor that it writes as.
    actor: Option<String>,
    /// The last entry that it has of each journal.
    heads: BTreeMap<String, u64>,
}

impl Trail {
    /// Creates the trail of a write that was seen at `at_ms`, with the times of the other replicas. For tests of the pages.
    #[cfg(test)]
    pub(crate) fn seen(writer: &str, at_ms: u64, had: &[(&str, u64)]) -> Self {
        let had_ms = had.iter().map(|(name, ms)| ((*name).to_owned(), *ms)).collect();
        Self { writer: writer.to_owned(), actor: String::new(), entry: 1, began_ms: at_ms, at_ms, had_ms }
    }
}

impl<'a> Report<'a> {
    /// Reads a catalog's report; `None` if it does not answer, since its last report is outdated.
    fn from_seen(seen: &'a Seen) -> Option<Self> {
        if !matches!(seen.state, State::Ready | State::NotReady(_)) {
            return None;
        }
        let JournalDetail { actor, heads, .. } = JournalDetail::from_json(&seen.detail);
        Some(Self { name: seen.member.name.as_str(), actor, heads })
    }
}

impl Trails {
    /// Records the catalogs' reports at `now_ms`.
    pub(crate) fn look(&self, now_ms: u64, seen: &[Seen]) {
        let reports: Vec<Report<'_>> = seen.iter().filter_map(Report::from_seen).collect();
        let inner = &mut *self.0.lock();
        for one in &reports {
            for (actor, seq) in &one.heads {
                let writer = reports.iter().find(|other| other.actor.as_ref() == Some(actor)).map(|other| other.name);
                inner.reaches(actor, *seq, writer, now_ms);
            }
        }
        for trail in &mut inner.trails {
            let has = |one: &&Report<'_>| one.heads.get(trail.actor.as_str()).is_some_and(|seq| *seq >= trail.entry);
            for one in reports.iter().filter(has).filter(|one| one.name != trail.writer) {
                trail.had_ms.entry(one.name.to_owned()).or_insert(now_ms);
            }
        }
    }

    /// Returns the latest writes, the newest first.
    pub(crate) fn latest(&self) -> Vec<Trail> {
        self.0.lock().trails.iter().rev().cloned().collect()
    }
}

impl Inner {
    /// Records that a catalog has a journal up to the entry `seq`.
    fn reaches(&mut self, actor: &str, seq: u64, writer: Option<&str>, now_ms: u64) {
        let Some(end) = self.ends.get_mut(actor) else {
            // The time of earlier writes is unknown, so they get no trail.
            if self.ends.len() < MAX_JOURNALS {
                self.ends.insert(actor.to_owned(), seq);
            }
            return;
        };
        if seq <= *end {
            return;
        }
        *end = seq;
        let last = self.trails.iter_mut().rev().find(|trail| trail.actor == actor);
        if let Some(last) = last.filter(|last| now_ms < last.began_ms + SHARED_TRAIL_MS) {
            (last.entry, last.at_ms) = (seq, now_ms);
            last.had_ms.clear();
            return;
        }
        // The journal has no writer any more, so this is an old entry that arrives late.
        let Some(writer) = writer else { return };
        self.trails.push_back(Trail {
            writer: writer.to_owned(),
            actor: actor.to_owned(),
            entry: seq,
            began_ms: now_ms,
            at_ms: now_ms,
            had_ms: BTreeMap::new(),
        });
        if self.trails.len() > MAX_TRAILS {
            self.trails.pop_front();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use config::{Member, ReplicaName};
    use serde_json::json;
    use std::net::Ipv4Addr;

    /// Creates the report of a catalog that writes as `actor` and has these journals.
    fn says(name: &str, actor: &str, heads: &[(&str, u64)]) -> Seen {
        let name: ReplicaName = name.parse().expect("a name");
        let (tier, letter) = (name.tier(), name.letter());
        let member = Member { name, tier, letter, host: Ipv4Addr::LOCALHOST.into(), port: 8011 };
        let heads: BTreeMap<_, _> = heads.iter().copied().collect();
        let detail = json!({"actor": actor, "heads": heads});
        Seen {
            member,
            state: State::Ready,
            may_be_slow: false,
            since_ms: 0,
            uptime_ms: None,
            detail,
            disk: None,
            certificate: None,
            clock_jump: None,
            rtt_us: None,
        }
    }

    fn both(a: u64, b_of_a: u64, b: u64, a_of_b: u64) -> [Seen; 2] {
        [says("catalogA", "0a", &[("0a", a), ("0b", a_of_b)]), says("catalogB", "0b", &[("0a", b_of_a), ("0b", b)])]
    }

    #[test]
    fn a_write_is_followed_until_every_catalog_has_it() {
        let trails = Trails::default();
        trails.look(1_000, &both(5, 5, 7, 7));
        assert_eq!(trails.latest(), [], "earlier writes have no trail");
        trails.look(1_100, &both(6, 5, 7, 7));
        trails.look(1_200, &both(6, 5, 7, 7));
        let trail = &trails.latest()[0];
        assert_eq!((trail.writer.as_str(), trail.entry, trail.at_ms), ("catalogA", 6, 1_100));
        assert!(trail.had_ms.is_empty());
        trails.look(3_500, &both(6, 6, 7, 7));
        trails.look(3_600, &both(6, 6, 7, 7));
        assert_eq!(trails.latest()[0].had_ms, BTreeMap::from([("catalogB".into(), 3_500)]));
    }

    #[test]
    fn the_first_catalog_that_reports_an_entry_is_not_its_writer() {
        let trails = Trails::default();
        trails.look(1_000, &both(5, 5, 7, 7));
        trails.look(1_100, &both(5, 6, 7, 7));
        let trail = &trails.latest()[0];
        assert_eq!((trail.writer.as_str(), trail.had_ms.get("catalogB")), ("catalogA", Some(&1_100)));
    }

    #[test]
    fn the_last_write_of_a_busy_second_has_a_trail_and_the_last_ones_are_remembered() {
        let trails = Trails::default();
        for tenth in 0..=200 {
            trails.look(tenth * 100, &both(tenth, tenth, 7, 7));
        }
        let moments: Vec<u64> = trails.latest().iter().map(|trail| trail.at_ms).collect();
        assert_eq!(moments.len(), MAX_TRAILS);
        assert!(moments.array_windows().all(|[a, b]| *a == b + SHARED_TRAIL_MS), "{moments:?}");
        assert!(trails.latest().iter().all(|trail| trail.had_ms["catalogB"] == trail.at_ms));
        trails.look(20_050, &both(201, 200, 7, 7));
        let latest = &trails.latest()[0];
        assert_eq!((latest.entry, latest.had_ms.len()), (201, 0), "who had the one before does not have this one");
    }

    #[test]
    fn the_last_report_of_a_failed_catalog_is_ignored() {
        let trails = Trails::default();
        trails.look(1_000, &both(5, 5, 7, 7));
        let mut seen = both(6, 6, 7, 7);
        seen[1].state = State::Down("it does not answer".into());
        trails.look(1_100, &seen);
        assert!(trails.latest()[0].had_ms.is_empty());
        for strange in [json!({}), json!(null), json!({"actor": 3, "heads": {"0a": "many"}}), json!({"heads": 3})] {
            seen[0].detail = strange;
            trails.look(9_000, &seen);
        }
        assert_eq!(trails.latest().len(), 1);
    }
}
