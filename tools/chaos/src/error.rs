//! Errors that prevent a run. Errors of the shop are not among them: they are the result of a run.

use std::fmt::Display;

/// The error of a run that has no outcome: one sentence that says which step failed.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct ChaosError(String);

impl ChaosError {
    pub(crate) fn new(sentence: impl Into<String>) -> Self {
        Self(sentence.into())
    }
}

/// Adds the failed step to an error.
pub(crate) trait While<T> {
    /// `doing` is the beginning of the sentence, such as `making a directory`.
    fn during(self, doing: impl Display) -> Result<T, ChaosError>;
}

impl<T, E: Display> While<T> for Result<T, E> {
    fn during(self, doing: impl Display) -> Result<T, ChaosError> {
        self.map_err(|error| ChaosError(format!("{doing}: {error}")))
    }
}
