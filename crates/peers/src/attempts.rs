//! The rule of every loop that sends a message again, or to another replica: doubt about an attempt outlives later refusals.
//!
//! Suppose catalogA cancels an order and is killed before it responds. catalogB then refuses, and is sure that it has done nothing.
//! But the order is cancelled, so the loop's error must not be definite.
//!
//! A purchase has to remember its doubt from one HTTP request to the next, and uses `order_rules::Unanswered` instead.

use crate::caller::CallError;
use domain::Problem;
use wire::call::Effect;

/// The error of one attempt.
pub trait AttemptError: Clone {
    /// Whether the attempt certainly had no effect.
    fn is_definite(&self) -> bool;

    /// Returns the problem in this error, if it has one.
    fn problem_mut(&mut self) -> Option<&mut Problem> {
        None
    }
}

impl AttemptError for Problem {
    fn is_definite(&self) -> bool {
        self.definite
    }

    fn problem_mut(&mut self) -> Option<&mut Problem> {
        Some(self)
    }
}

impl AttemptError for CallError {
    fn is_definite(&self) -> bool {
        self.definite()
    }

    fn problem_mut(&mut self) -> Option<&mut Problem> {
        if let Self::Refused { problem, .. } = self { Some(problem) } else { None }
    }
}

/// The failed attempts to deliver one message.
#[derive(Debug)]
pub struct Attempts<E> {
    effect: Effect,
    /// The error of the first attempt that may have had an effect.
    doubt: Option<E>,
}

impl<E: AttemptError> Attempts<E> {
    pub fn new(effect: Effect) -> Self {
        Self { effect, doubt: None }
    }

    /// Records the error of an attempt, and returns the error of all attempts so far.
    ///
    /// A problem keeps its kind and its status, because callers branch on them. It is definite only if no attempt can have had an
    /// effect. An error without a problem gives way to the doubt. So does a full disk, which pages explain as "nothing was changed".
    pub fn record(&mut self, mut error: E) -> E {
        if !error.is_definite() && !matches!(self.effect, Effect::Read) {
            self.doubt.get_or_insert_with(|| error.clone());
        }
        match error.problem_mut() {
            Some(problem) if problem.status != 507 || self.doubt.is_none() => {
                problem.definite = self.doubt.is_none();
                error
            }
            Some(_) | None => self.doubt.clone().unwrap_or(error),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::ProblemKind;

    #[test]
    fn doubt_outlives_later_errors() {
        let to = || "catalogA".parse().expect("a name");
        let unreachable = CallError::Unreachable { to: to(), reason: "refused".into() };
        let timeout = CallError::TimedOut { to: to(), after_ms: 1 };
        let refusal = |definite| {
            let problem = Problem { definite, ..Problem::definite(ProblemKind::StepNotAllowed, "It is cancelled.") };
            CallError::Refused { to: to(), problem: Box::new(problem) }
        };
        let mut attempts = Attempts::new(Effect::Change);
        assert_eq!(attempts.record(refusal(true)), refusal(true));
        assert_eq!(attempts.record(timeout.clone()), timeout);
        assert_eq!(attempts.record(unreachable), timeout);
        assert_eq!(attempts.record(refusal(true)), refusal(false));
    }

    #[test]
    fn a_failed_read_is_definite() {
        assert!(Attempts::new(Effect::Read).record(Problem::uncertain(ProblemKind::NoAnswer, "No response.")).definite);
    }
}
