//! Order replicas whose disk is full: purchases go to the others first, reads go where they always go.

use cluster::{Member, ReplicaName};
use domain::order::Outcome;
use domain::sale::Refused;
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// Time for which a replica is asked last after it refused because its disk was full.
const ASKED_LAST_FOR: Duration = Duration::from_secs(1);

/// When each replica last refused a purchase because its disk was full.
#[derive(Debug, Default)]
pub(super) struct FullReplicas(Mutex<BTreeMap<ReplicaName, Instant>>);

impl FullReplicas {
    /// Records the answer of a replica to a purchase.
    pub(super) fn note(&self, replica: &ReplicaName, outcome: &Outcome, now: Instant) {
        match outcome {
            Err(Refused::NotNow { status: 507, .. }) => drop(self.refused_at().insert(replica.clone(), now)),
            Ok(_) => drop(self.refused_at().remove(replica)),
            _ => (),
        }
    }

    /// Whether this replica refused a moment ago because its disk was full.
    pub(super) fn contains(&self, replica: &ReplicaName, now: Instant) -> bool {
        self.refused_at().get(replica).is_some_and(|at| now.duration_since(*at) < ASKED_LAST_FOR)
    }

    /// Moves the full replicas to the end; the others keep their order.
    pub(super) fn put_last(&self, members: &mut [Member], now: Instant) {
        members.sort_by_key(|member| self.contains(&member.name, now));
    }

    fn refused_at(&self) -> MutexGuard<'_, BTreeMap<ReplicaName, Instant>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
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
                Member { tier: name.tier(), letter: name.letter(), name, ip: Ipv4Addr::LOCALHOST.into(), port: 1 }
            })
            .into()
    }

    #[test]
    fn a_full_replica_is_asked_last_until_it_sells_again_or_a_second_has_passed() {
        let (full, now) = (FullReplicas::default(), Instant::now());
        let first_asked = |now| {
            let mut members = members();
            full.put_last(&mut members, now);
            members[0].name.to_string()
        };
        let name = &members()[0].name;
        assert_eq!(first_asked(now), "orderA");
        full.note(name, &Err(Refused::NotNow { status: 503, reason: "no catalog answers".into() }), now);
        assert_eq!(first_asked(now), "orderA");
        full.note(name, &Err(Refused::NotNow { status: 507, reason: "full".into() }), now);
        assert_eq!([first_asked(now), first_asked(now + ASKED_LAST_FOR)], ["orderB", "orderA"]);
        full.note(name, &Ok(receipt_of(1, 1, 1)), now);
        assert_eq!(first_asked(now), "orderA");
    }
}
