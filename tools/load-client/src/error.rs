//! Errors that prevent a run. Failed requests are not among them: they are the result of a run.

use std::fmt::Display;

/// The error of a run that has no outcome: one sentence that says which step failed.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct ClientError(String);

impl ClientError {
    pub(crate) fn new(sentence: impl Into<String>) -> Self {
        Self(sentence.into())
    }

    /// `doing` is the beginning of the sentence, such as `listing the shop's books`.
    pub(crate) fn during(doing: impl Display, reason: impl Display) -> Self {
        Self(format!("{doing}: {reason}"))
    }
}
