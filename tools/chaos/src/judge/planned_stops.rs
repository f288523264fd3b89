//! Planned stops: in a shop without other faults, no request fails because a catalog or an order replica stops or comes back.

use super::{Case, Verdict};
use crate::fault::{Fault, Replica, TimedFault};
use crate::ledger::{Answer, Entry};
use crate::schedule::stops::overlaps;
use std::ops::Range;

const NOTHING_REFUSED: &str = "a planned stop refuses nothing";
/// Time before a stop in which the shop has to be without faults, so that all probes have noticed their end.
const CALM_BEFORE_MS: u64 = 2_000;
/// Time after a replica is ready again in which requests are still judged.
const AFTERMATH_MS: u64 = 1_000;

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let stops = case.deeds.iter().map(|deed| &deed.spell).filter(|spell| is_undisturbed_stop(case, spell));
    let stops: Vec<&TimedFault> = stops.collect();
    // The operator calls the catalogs directly, also the stopped one.
    let is_during = |entry: &Entry, stop: &TimedFault| {
        let time = judged_time(stop);
        time.start <= entry.at_ms && entry.answered_ms() < time.end && stop.fault.replica() != Some(entry.of)
    };
    let is_stalled = |entry: &Entry| {
        let second = |ms: u64| usize::try_from(ms / 1000).unwrap_or(usize::MAX);
        case.stalled.range(second(entry.at_ms)..=second(entry.answered_ms())).next().is_some()
    };
    let (mut requests, mut failures) = (0, Vec::new());
    for entry in case.entries.iter().filter(|entry| !is_stalled(entry)) {
        let Some(stop) = stops.iter().find(|stop| is_during(entry, stop)) else { continue };
        requests += 1;
        if is_failure(&entry.answer) {
            failures.push(format!("{}: {:?} at {} ms got {:?}", stop.fault, entry.ask, entry.at_ms, entry.answer));
        }
    }
    verdict.check(NOTHING_REFUSED, &failures, format!("{requests} requests during {} stops", stops.len()));
}

fn judged_time(stop: &TimedFault) -> Range<u64> {
    stop.from_ms..stop.to_ms + AFTERMATH_MS
}

fn is_undisturbed_stop(case: &Case, stop: &TimedFault) -> bool {
    let calm = stop.from_ms.saturating_sub(CALM_BEFORE_MS)..judged_time(stop).end;
    let disturbs = |other: &TimedFault| {
        other != stop && !matches!(other.fault, Fault::Provider(_)) && overlaps(other, calm.clone())
    };
    // The copies of a lost actor are not for sale before its retirement.
    let has_stranded_copies = |(_, loss): (Replica, &TimedFault)| {
        let mut retirements = case.retirements.iter();
        loss.from_ms < stop.from_ms
            && !retirements
                .any(|retirement| retirement.done && loss.to_ms < retirement.from_ms && retirement.to_ms < stop.from_ms)
    };
    matches!(stop.fault, Fault::Stop(_))
        && !case.deeds.iter().any(|deed| disturbs(&deed.spell))
        && !case.losses(|replica| Replica::CATALOGS.contains(&replica)).any(has_stranded_copies)
}

/// "Sold out" is an answer. The checks of the stock say whether it is right.
const fn is_failure(answer: &Answer) -> bool {
    match answer {
        Answer::Bought { .. } | Answer::Left { .. } | Answer::Delivered => false,
        Answer::No { status, .. } => *status >= 500,
        Answer::NotNow { .. } | Answer::Silence { .. } | Answer::Nonsense { .. } => true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inject::{InjectedFault, Outcome};
    use crate::judge::testing::{Story, breaks, holds};

    #[test]
    fn a_failure_counts_during_a_stop_without_other_faults() {
        let deed = |fault| InjectedFault { spell: TimedFault { fault, from_ms: 0, to_ms: 900 }, result: Outcome::Done };
        let mut case = Story::new(100, |story| story.sells(1, 30)).case();
        let answer = Answer::NotNow { status: 503, says: "held elsewhere".into() };
        case.entries.insert(0, Entry { answer, ..case.entries[0].clone() });
        case.deeds.push(deed(Fault::Stop(Replica::CatalogB)));
        breaks(&case, NOTHING_REFUSED, "catalogB stopped");
        case.deeds.push(deed(Fault::Kill(Replica::OrderA)));
        holds(&case);
    }
}
