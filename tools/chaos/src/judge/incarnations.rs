//! Identities: a replica keeps its actor unless it lost data, a second process on the same data refuses to run, and a copy
//! that writes is noticed.

use super::{Case, Verdict};
use crate::closing::OrderOp;
use crate::fault::{Fault, Replica};
use crate::inject::{InjectedFault, Outcome};
use journal::ActorId;
use std::collections::{BTreeMap, BTreeSet};
use stock::Op;

const SAME_IDENTITY: &str = "a replica keeps its identity unless it lost data";
const SECOND_REFUSED: &str = "a second process on the same data refuses to run";
const COPY_STOPPED: &str = "a copy that writes with the same identity is detected and stopped";

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let actors_by_replica = actors_by_replica(case);
    let mut strangers = Vec::new();
    for replica in Replica::KEEPERS {
        let lost = |deed: &&InjectedFault| deed.spell.fault.loses_data() && deed.spell.fault.replica() == Some(replica);
        let losses = case.deeds.iter().filter(lost).count();
        let lives = actors_by_replica.get(replica.as_str()).map_or(0, BTreeSet::len);
        if lives > losses + 1 {
            strangers.push(format!("{replica} had {lives} identities, but lost its data {losses} times"));
        }
    }
    let incarnations: usize = actors_by_replica.values().map(BTreeSet::len).sum();
    let looked = format!("{incarnations} identities of {} replicas", actors_by_replica.len());
    verdict.check(SAME_IDENTITY, &strangers, looked);
    let of = |is_relevant: fn(&Fault) -> bool| case.deeds.iter().filter(move |deed| is_relevant(&deed.spell.fault));
    let unnoticed = |is_relevant: fn(&Fault) -> bool| -> (Vec<String>, usize) {
        let words = of(is_relevant).filter_map(|deed| match &deed.result {
            Outcome::Unnoticed(words) => Some(words.clone()),
            _ => None,
        });
        (words.collect(), of(is_relevant).filter(|deed| matches!(deed.result, Outcome::Noticed(_))).count())
    };
    let (twice, refused) = unnoticed(|fault| matches!(fault, Fault::Twice(_)));
    verdict.check(SECOND_REFUSED, &twice, format!("{refused} refused"));
    let (copied, frozen) = unnoticed(|fault| matches!(fault, Fault::Copied(_)));
    verdict.check(COPY_STOPPED, &copied, format!("{frozen} detected"));
}

/// Returns the actors that each replica has had, according to the journals.
fn actors_by_replica(case: &Case) -> BTreeMap<&str, BTreeSet<ActorId>> {
    let mut actors_by_replica: BTreeMap<&str, BTreeSet<ActorId>> = BTreeMap::new();
    for entry in case.closing.catalogs.iter().flat_map(|view| &view.journal) {
        if let Op::Open { replica } = &entry.body {
            actors_by_replica.entry(replica).or_default().insert(entry.actor);
        }
    }
    for entry in case.closing.orders.iter().flat_map(|view| &view.journal) {
        if let OrderOp::Open { replica } = &entry.body {
            actors_by_replica.entry(replica).or_default().insert(entry.actor);
        }
    }
    actors_by_replica
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::closing::Entry;
    use crate::fault::TimedFault;
    use crate::judge::testing::{Story, breaks, holds};

    fn deed(fault: Fault, result: Outcome) -> InjectedFault {
        InjectedFault { spell: TimedFault { fault, from_ms: 0, to_ms: 0 }, result }
    }

    #[test]
    fn a_new_actor_is_as_it_should_be_after_a_loss_and_a_breach_without_one() {
        let mut case = Story::new(100, |story| story.sells(1, 30)).case();
        let body = Op::Open { replica: "catalogB".to_owned() };
        case.closing.catalogs[0].journal.push(Entry { actor: ActorId::from_bits(99), seq: 1, body });
        breaks(&case, SAME_IDENTITY, "catalogB had 2 identities, but lost its data 0 times");
        case.deeds.push(deed(Fault::OldData { replica: Replica::CatalogB, age_ms: 1 }, Outcome::Done));
        holds(&case);
    }

    #[test]
    fn what_should_have_been_refused_or_noticed_and_was_not_is_found_out() {
        let mut case = Story::new(10, |story| story.sells(1, 1)).case();
        case.deeds.push(deed(Fault::Twice(Replica::OrderA), Outcome::Unnoticed("it runs".to_owned())));
        breaks(&case, SECOND_REFUSED, "it runs");
        case.deeds[0] = deed(Fault::Copied(Replica::OrderA), Outcome::Unnoticed("not frozen".to_owned()));
        breaks(&case, COPY_STOPPED, "not frozen");
        case.deeds[0].result = Outcome::Noticed("frozen".to_owned());
        case.deeds[0].spell.to_ms = 0;
        holds(&case);
    }
}
