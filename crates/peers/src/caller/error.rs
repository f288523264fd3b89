//! Errors of calls between replicas, by what the caller can do next.

use config::{Member, ReplicaName};
use domain::{Problem, ProblemKind};
use public_api::classic;
use serve::version::VERSION;
use std::error::Error;
use std::io;
use std::time::Duration;

/// Why a call failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CallError {
    /// No connection, so nothing happened. Ask another replica.
    #[error("{to} cannot be reached: {reason}")]
    Unreachable {
        /// The replica that was called.
        to: ReplicaName,
        /// The error of the operating system.
        reason: String,
    },
    /// No complete response in time. The call may have had an effect: retry with the same key.
    #[error("{to} did not answer within {after_ms} ms")]
    TimedOut {
        /// The replica that was called.
        to: ReplicaName,
        /// The timeout, in milliseconds.
        after_ms: u64,
    },
    /// The connection was lost during the call. The call may have had an effect: retry with the same key.
    #[error("the call to {to} ended without a complete response: {reason}")]
    Broken {
        /// The replica that was called.
        to: ReplicaName,
        reason: String,
    },
    /// An error response. Its problem states whether it is certain that nothing happened.
    #[error("{to} refused: {problem}")]
    Refused {
        /// The replica that was called.
        to: ReplicaName,
        /// The problem in the response, as far as it could be parsed. Boxed to keep results small.
        problem: Box<Problem>,
    },
    /// The replica has refused, because it has another version. It is running, and has its data. Ask another replica.
    #[error("{to} has version {version}, not {VERSION}")]
    OtherVersion {
        /// The replica that was called.
        to: ReplicaName,
        version: String,
    },
    /// An invalid response, such as one from another program. The call may have had an effect.
    #[error("the response sent by {to} cannot be read: {reason}")]
    Malformed {
        /// The replica that was called.
        to: ReplicaName,
        /// What is invalid.
        reason: String,
    },
    /// The caller's queue to that replica is full, so nothing was sent. Ask another replica.
    #[error("too many calls to {to} are waiting")]
    Busy {
        /// The replica that was to be called.
        to: ReplicaName,
    },
}

impl CallError {
    /// Whether the call certainly had no effect. If false, only a retry with the same key is safe.
    pub fn definite(&self) -> bool {
        match self {
            Self::Unreachable { .. } | Self::Busy { .. } | Self::OtherVersion { .. } => true,
            Self::TimedOut { .. } | Self::Broken { .. } | Self::Malformed { .. } => false,
            Self::Refused { problem, .. } => problem.definite,
        }
    }

    /// Whether another replica may succeed. Unless the error is [`Self::definite`], ask it with the same key.
    pub fn worth_another_replica(&self) -> bool {
        match self {
            Self::Unreachable { .. }
            | Self::TimedOut { .. }
            | Self::Broken { .. }
            | Self::Busy { .. }
            | Self::OtherVersion { .. } => true,
            Self::Refused { problem, .. } => problem.status >= 500,
            Self::Malformed { .. } => false,
        }
    }

    /// Whether the error shows that the replica is down or unreachable.
    pub fn shows_it_is_down(&self) -> bool {
        match self {
            Self::Unreachable { .. } | Self::TimedOut { .. } | Self::Broken { .. } => true,
            Self::Refused { .. } | Self::Malformed { .. } | Self::Busy { .. } | Self::OtherVersion { .. } => false,
        }
    }

    /// Whether the replica refused the request because it had arrived too late.
    pub(crate) fn has_expired(&self) -> bool {
        matches!(self, Self::Refused { problem, .. } if problem.kind == ProblemKind::Expired)
    }

    /// The replica that was called.
    pub fn to(&self) -> &ReplicaName {
        match self {
            Self::Unreachable { to, .. }
            | Self::TimedOut { to, .. }
            | Self::Broken { to, .. }
            | Self::Refused { to, .. }
            | Self::OtherVersion { to, .. }
            | Self::Malformed { to, .. }
            | Self::Busy { to } => to,
        }
    }

    pub(super) fn broken(to: &Member, error: reqwest::Error) -> Self {
        Self::Broken { to: to.name.clone(), reason: root_cause(&error.without_url()) }
    }

    /// The error of a call that was abandoned after this time.
    pub fn timed_out(to: &Member, deadline: Duration) -> Self {
        Self::TimedOut { to: to.name.clone(), after_ms: u64::try_from(deadline.as_millis()).unwrap_or(u64::MAX) }
    }

    pub(crate) fn malformed(to: &Member, reason: &impl ToString) -> Self {
        Self::Malformed { to: to.name.clone(), reason: reason.to_string() }
    }

    pub(super) fn refused(to: &Member, status: u16, body: &[u8]) -> Self {
        let (to, problem) = (to.name.clone(), problem(status, body));
        // The reason is logged. The detail of a client error may contain input of a customer, so it is left out.
        let reason = if status < 500 { format!("{to} refused") } else { format!("{to} refused: {problem}") };
        Self::Refused { to, problem: Box::new(problem.because(reason)) }
    }
}

/// A failed exchange, with what a prober needs to know.
pub(crate) struct Failure {
    pub(crate) error: CallError,
    /// Whether the machine said that nothing listens at the port. Such an attempt costs neither side a handshake.
    pub(crate) is_refusal: bool,
}

impl Failure {
    /// An error before the head of a response.
    pub(super) fn unsent(to: &Member, error: reqwest::Error) -> Self {
        // This includes a connection timeout, after which nothing was sent.
        if !error.is_connect() && !error.is_builder() {
            return CallError::broken(to, error).into();
        }
        let kind = causes(&error).find_map(|cause| cause.downcast_ref::<io::Error>()).map(io::Error::kind);
        let reason = if causes(&error).any(|cause| cause.to_string() == "dns error") {
            format!("the name {} has no address ({})", to.host, root_cause(&error))
        } else {
            root_cause(&error)
        };
        let is_refusal = kind == Some(io::ErrorKind::ConnectionRefused);
        Self { error: CallError::Unreachable { to: to.name.clone(), reason }, is_refusal }
    }
}

impl From<CallError> for Failure {
    fn from(error: CallError) -> Self {
        Self { error, is_refusal: false }
    }
}

/// Converts a failed call to a problem: the other replica's own, or 503 if it sent none.
impl From<CallError> for Problem {
    fn from(error: CallError) -> Self {
        let text = error.to_string();
        match error {
            CallError::Refused { problem, .. } => *problem,
            CallError::Unreachable { .. } => Self::definite(ProblemKind::Unreachable, text),
            CallError::OtherVersion { .. } => Self::definite(ProblemKind::OtherVersion, text),
            CallError::Busy { .. } => Self::definite(ProblemKind::Busy, text),
            CallError::TimedOut { .. } | CallError::Broken { .. } | CallError::Malformed { .. } => {
                Self::uncertain(ProblemKind::NoAnswer, text)
            }
        }
    }
}

/// Parses the body of an error response: a problem, a classic envelope, or anything else.
fn problem(status: u16, body: &[u8]) -> Problem {
    if let Ok(problem) = serde_json::from_slice::<Problem>(body) {
        return Problem { status, ..problem };
    }
    let detail = serde_json::from_slice::<classic::Failure>(body)
        .map_or_else(|_| format!("It answered {status} without saying why."), |failure| failure.message);
    // Neither states whether the call had an effect. After a client error it had none; after a server error it may have.
    let definite = status < 500;
    Problem { definite, ..Problem::definite(ProblemKind::Refused, detail).with_status(status) }
}

/// Returns the innermost error; the outer ones only repeat it.
fn root_cause(error: &reqwest::Error) -> String {
    causes(error).last().map_or_default(ToString::to_string)
}

fn causes(error: &reqwest::Error) -> impl Iterator<Item = &(dyn Error + 'static)> {
    std::iter::successors(Some::<&(dyn Error + 'static)>(error), |&cause| cause.source())
}

#[cfg(test)]
mod tests {
    use super::{CallError, problem};
    use domain::{Problem, ProblemKind};

    #[test]
    fn a_problem_is_parsed_and_gets_the_status_of_the_response() {
        let body = br#"{"type":"held-elsewhere","status":409,"detail":"catalogB holds it","definite":true}"#;
        let read = problem(503, body);
        assert_eq!((read.status, read.kind.as_str(), read.definite), (503, "held-elsewhere", true));
    }

    #[test]
    fn a_classic_failure_is_definite_unless_it_is_a_server_error() {
        let body = br#"{"message":"none left","status":"Failed","validation_code":404}"#;
        let refused = problem(404, body);
        assert_eq!((refused.status, refused.detail.as_str(), refused.definite), (404, "none left", true));
        assert!(!problem(503, body).definite);
    }

    #[test]
    fn an_unreadable_error_response_becomes_a_problem() {
        let silent = problem(502, b"<html>");
        assert_eq!((silent.status, silent.definite), (502, false));
        assert!(silent.detail.contains("502"));
    }

    #[test]
    fn calls_that_were_not_sent_are_definite_and_interrupted_ones_are_not() {
        let to = || "orderB".parse().expect("a name");
        let reason = || "why".to_owned();
        let refused = |status, definite| CallError::Refused {
            to: to(),
            problem: Box::new(Problem { definite, ..Problem::definite(ProblemKind::Refused, "x").with_status(status) }),
        };
        // error, definite, worth another replica, shows it is down
        let table = [
            (CallError::Unreachable { to: to(), reason: reason() }, true, true, true),
            (CallError::TimedOut { to: to(), after_ms: 1 }, false, true, true),
            (CallError::Broken { to: to(), reason: reason() }, false, true, true),
            (CallError::Malformed { to: to(), reason: reason() }, false, false, false),
            (CallError::OtherVersion { to: to(), version: "9.0.0".into() }, true, true, false),
            (CallError::Busy { to: to() }, true, true, false),
            (refused(404, true), true, false, false),
            (refused(503, true), true, true, false),
            (refused(503, false), false, true, false),
        ];
        for (error, definite, another, down) in table {
            assert_eq!(error.definite(), definite, "{error}");
            assert_eq!(error.worth_another_replica(), another, "{error}");
            assert_eq!(error.shows_it_is_down(), down, "{error}");
            assert_eq!(Problem::from(error.clone()).definite, definite, "{error}");
        }
    }
}
