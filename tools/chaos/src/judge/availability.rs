//! Availability: in every second in which a purchase was possible, at least one succeeded.
//!
//! A second is judged if one chain of a frontend, an order replica and a catalog with units was up and connected during all
//! of it. `path.rs` defines this, with the time that replicas need to recover. Seconds in which this machine stalled are
//! counted, but not judged.

use super::{Case, Verdict};
use crate::inject::Outcome;
use crate::ledger::Answer;
use crate::path::seconds_with_a_path;

const SOLD_EACH_SECOND: &str = "purchases succeed in every second in which a path exists";

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let done = case.deeds.iter().filter(|deed| !matches!(deed.result, Outcome::Skipped(_)));
    let spells: Vec<_> = done.map(|deed| deed.spell.clone()).collect();
    let path = seconds_with_a_path(&spells, case.seconds);
    let mut bought = vec![0_u32; case.seconds];
    for entry in case.entries.iter().filter(|entry| matches!(entry.answer, Answer::Bought { .. })) {
        let second = usize::try_from(entry.answered_ms() / 1000).unwrap_or(usize::MAX);
        if let Some(bought) = bought.get_mut(second) {
            *bought += 1;
        }
    }
    let judged: Vec<usize> =
        (0..case.seconds).filter(|second| path[*second] && !case.stalled.contains(second)).collect();
    let silent: Vec<String> = judged
        .iter()
        .filter(|second| bought[**second] == 0)
        .map(|second| format!("no purchase succeeded in second {second}, although a path existed"))
        .collect();
    let looked = format!("{} of {} seconds had a path", judged.len(), case.seconds);
    verdict.check(SOLD_EACH_SECOND, &silent, looked);
    let without = path.iter().filter(|there| !**there).count();
    verdict.count("seconds without a path from customers to a catalog with units", without as u64);
    let sold_all_the_same = (0..case.seconds).filter(|second| !path[*second] && bought[*second] > 0).count();
    verdict.count("of these, seconds in which a purchase succeeded", sold_all_the_same as u64);
    verdict.count("seconds that are not judged because this machine stalled", case.stalled.len() as u64);
}

#[cfg(test)]
mod tests {
    use super::SOLD_EACH_SECOND;
    use crate::fault::{Fault, Replica, TimedFault};
    use crate::inject::{InjectedFault, Outcome};
    use crate::judge::testing::{Story, breaks, holds};

    fn pause(replica: Replica, from_ms: u64, to_ms: u64) -> InjectedFault {
        InjectedFault { spell: TimedFault { fault: Fault::Pause(replica), from_ms, to_ms }, result: Outcome::Done }
    }

    #[test]
    fn a_second_without_a_purchase_is_found_out_where_there_was_a_path() {
        let mut case = Story::new(100, |story| story.sells(1, 80)).case();
        holds(&case);
        case.entries.retain(|entry| entry.answered_ms() / 1000 != 4);
        breaks(&case, SOLD_EACH_SECOND, "in second 4,");
        case.deeds = vec![pause(Replica::OrderA, 3_000, 6_000)];
        breaks(&case, SOLD_EACH_SECOND, "in second 4,");
        case.deeds.push(InjectedFault {
            result: Outcome::Skipped("not here".to_owned()),
            ..pause(Replica::OrderB, 3_500, 5_500)
        });
        breaks(&case, SOLD_EACH_SECOND, "in second 4,");
        case.deeds[1].result = Outcome::Done;
        assert!(crate::judge::judge(&case).checks.iter().any(|check| check.says == SOLD_EACH_SECOND && check.held));
    }

    #[test]
    fn a_second_in_which_the_machine_stood_still_is_not_judged() {
        let mut case = Story::new(100, |story| story.sells(1, 20)).case();
        case.seconds += 1;
        breaks(&case, SOLD_EACH_SECOND, "no purchase succeeded in second");
        case.stalled.insert(case.seconds - 1);
        holds(&case);
    }
}
