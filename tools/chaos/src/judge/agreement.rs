//! Convergence: ten seconds after the last fault has ended, all replicas of a tier are equal.

use super::{Case, Verdict};

const EQUAL: &str = "all replicas of a tier are equal ten seconds after the last fault";

/// Maximum time from the end of the last fault until all replicas are equal, in milliseconds.
const MAX_DELAY_MS: u64 = 10_000;

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let agreement = &case.closing.agreement;
    let took = agreement.agreed_ms.map(|agreed| agreed.saturating_sub(agreement.repaired_ms));
    let late = match took {
        Some(took) if took <= MAX_DELAY_MS => Vec::new(),
        Some(took) => vec![format!("they were equal after {took} ms")],
        None => vec![format!("they still differ: {}", agreement.differs)],
    };
    let looked = format!("they were equal after {} ms", took.unwrap_or(0));
    verdict.check(EQUAL, &late, looked);
}

#[cfg(test)]
mod tests {
    use super::EQUAL;
    use crate::judge::testing::{Story, breaks, holds};

    #[test]
    fn ten_seconds_are_in_time_and_more_are_not() {
        let mut case = Story::new(10, |story| story.sells(1, 1)).case();
        let repaired_ms = case.closing.agreement.repaired_ms;
        case.closing.agreement.agreed_ms = Some(repaired_ms + 10_000);
        holds(&case);
        case.closing.agreement.agreed_ms = Some(repaired_ms + 10_001);
        breaks(&case, EQUAL, "after 10001 ms");
    }

    #[test]
    fn replicas_that_never_agree_are_found_out() {
        let mut case = Story::new(10, |story| story.sells(1, 1)).case();
        case.closing.agreement.agreed_ms = None;
        case.closing.agreement.differs = "1 only at orderA".to_owned();
        breaks(&case, EQUAL, "still differ: 1 only at orderA");
    }
}
