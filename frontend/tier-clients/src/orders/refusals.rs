//! Order replicas that answer, but can't sell: purchases go to the others first, reads go where they always go.

use config::{Member, ReplicaName};
use domain::order::Outcome;
use domain::sale::Refused;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// Time for which a replica is asked last after such a refusal.
const ASKED_LAST_FOR: Duration = Duration::from_secs(1);

/// Why a replica can't sell, in the order in which such replicas are asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Cause {
    /// It reaches no catalog, or can't use its data.
    Failure,
    FullDisk,
}

/// The last such refusal of each replica.
#[derive(Debug, Default)]
pub(super) struct RecentRefusals(Mutex<BTreeMap<ReplicaName, (Instant, Cause)>>);

impl RecentRefusals {
    /// Records the answer of a replica to a purchase.
    pub(super) fn note(&self, replica: &ReplicaName, outcome: &Outcome, now: Instant) {
        match outcome {
            Err(Refused::NotNow { status: 507, .. }) => {
                self.0.lock().insert(replica.clone(), (now, Cause::FullDisk));
            }
            Err(Refused::NotNow { .. } | Refused::Unsure { .. }) => {
                self.0.lock().insert(replica.clone(), (now, Cause::Failure));
            }
            Ok(_) => drop(self.0.lock().remove(replica)),
            _ => (),
        }
    }

    /// Whether this replica refused a moment ago because its disk was full.
    pub(super) fn is_full(&self, replica: &ReplicaName, now: Instant) -> bool {
        matches!(self.cause(replica, now), Some(Cause::FullDisk))
    }

    /// Whether this replica could not sell a moment ago.
    pub(super) fn has_refused(&self, replica: &ReplicaName, now: Instant) -> bool {
        self.cause(replica, now).is_some()
    }

    fn cause(&self, replica: &ReplicaName, now: Instant) -> Option<Cause> {
        let (at, cause) = *self.0.lock().get(replica)?;
        (now.duration_since(at) < ASKED_LAST_FOR).then_some(cause)
    }

    /// Moves these replicas to the end; the others keep their order.
    pub(super) fn put_last(&self, members: &mut [Member], now: Instant) {
        members.sort_by_key(|member| self.cause(&member.name, now));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use fixtures::receipt_of;
    use std::net::Ipv4Addr;

    fn members() -> Vec<Member> {
        ["orderA", "orderB"]
            .map(|name| {
                let name: ReplicaName = name.parse().expect("a name");
                Member { tier: name.tier(), letter: name.letter(), name, host: Ipv4Addr::LOCALHOST.into(), port: 1 }
            })
            .into()
    }

    #[test]
    fn a_refusing_replica_is_asked_last_until_it_sells_again_or_a_second_has_passed() {
        let (refusals, now) = (RecentRefusals::default(), Instant::now());
        let first_asked = |now| {
            let mut members = members();
            refusals.put_last(&mut members, now);
            members[0].name.to_string()
        };
        let name = &members()[0].name;
        assert_eq!(first_asked(now), "orderA");
        refusals.note(name, &Err(Refused::NotNow { status: 503, reason: "no catalog answers".into() }), now);
        assert_eq!(first_asked(now), "orderB");
        assert!(!refusals.is_full(name, now));
        refusals.note(name, &Err(Refused::NotNow { status: 507, reason: "full".into() }), now);
        assert_eq!([first_asked(now), first_asked(now + ASKED_LAST_FOR)], ["orderB", "orderA"]);
        refusals.note(name, &Ok(receipt_of(1, 1, 1)), now);
        assert_eq!(first_asked(now), "orderA");
    }
}
