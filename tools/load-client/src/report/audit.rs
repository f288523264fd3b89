//! The result of the audit as text, and its checks with the failed ones first.

use super::words;
use crate::outcome::{Audit, Check};

/// The result of all checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    /// Every check passed.
    Holds,
    /// At least one check failed.
    Broken,
    /// There were no checks, so the result is unknown.
    Unchecked,
}

impl Verdict {
    /// Returns the verdict on `audit`.
    pub(super) fn from_audit(audit: &Audit) -> Self {
        match audit.holds() {
            _ if audit.checks.is_empty() => Self::Unchecked,
            true => Self::Holds,
            false => Self::Broken,
        }
    }

    pub(super) fn word(self) -> &'static str {
        match self {
            Self::Holds => "passed",
            Self::Broken => "FAILED",
            Self::Unchecked => "not checked",
        }
    }

    /// Returns the name of its style.
    pub(super) fn style(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Broken => "broken",
            Self::Unchecked => "unchecked",
        }
    }
}

/// Returns the result of one check as text.
pub(super) fn word(check: &Check) -> &'static str {
    if check.held { Verdict::Holds.word() } else { Verdict::Broken.word() }
}

/// Returns the verdict as a sentence.
pub(super) fn sentence(audit: &Audit) -> String {
    let all = audit.checks.len();
    let held = audit.checks.iter().filter(|check| check.held).count();
    match Verdict::from_audit(audit) {
        Verdict::Holds if all == 1 => "The audit passed: its only check passed.".to_owned(),
        Verdict::Holds => format!("The audit passed: all {all} checks passed."),
        Verdict::Broken => format!("The audit FAILED: {} of {all} checks failed.", all - held),
        Verdict::Unchecked => "There was no audit.".to_owned(),
    }
}

/// Describes the purchases in one sentence.
pub(super) fn purchases(audit: &Audit) -> String {
    let orders = words::counted(audit.orders, "order", "orders");
    let units = words::counted(audit.units, "unit", "units");
    let copies = match audit.orders {
        0 => String::new(),
        orders => format!(", {} stored by several replicas when confirmed", words::percent(audit.replicated, orders)),
    };
    match audit.unsure {
        0 => format!("{orders} confirmed, {units}{copies}; every purchase got a definite answer."),
        unsure => format!(
            "{orders} confirmed, {units}{copies}; {} got no definite answer.",
            words::counted(unsure, "purchase", "purchases")
        ),
    }
}

/// Returns the checks, the failed ones first.
pub(super) fn ordered(audit: &Audit) -> Vec<&Check> {
    let mut checks: Vec<&Check> = audit.checks.iter().collect();
    checks.sort_by_key(|check| check.held);
    checks
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::testing::{broken, failover};

    #[test]
    fn no_check_is_no_verdict() {
        assert_eq!(Verdict::from_audit(&Audit::default()), Verdict::Unchecked);
        assert_eq!(Verdict::from_audit(&failover().audit), Verdict::Holds);
    }

    #[test]
    fn what_is_broken_comes_first_and_the_rest_keeps_its_order() {
        let audit = broken().audit;
        let held: Vec<bool> = ordered(&audit).iter().map(|check| check.held).collect();
        assert_eq!(held, [false, true, true, true]);
        assert_eq!(ordered(&audit)[1].says, audit.checks[0].says);
        assert_eq!(sentence(&audit), "The audit FAILED: 1 of 4 checks failed.");
    }

    #[test]
    fn purchases_that_may_have_happened_are_named() {
        let mut audit = failover().audit;
        assert!(purchases(&audit).contains("2 purchases got no definite answer"));
        audit.unsure = 0;
        assert!(!purchases(&audit).contains("no definite answer"));
    }
}
