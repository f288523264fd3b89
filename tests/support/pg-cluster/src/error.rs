//! The error of a step: one sentence.

use std::fmt::Display;

/// Why a step failed.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct ClusterError(String);

impl ClusterError {
    pub(crate) fn new(sentence: impl Into<String>) -> Self {
        Self(sentence.into())
    }
}

/// Adds the failed step to an error.
pub(crate) trait While<T> {
    /// `doing` is the beginning of the sentence, such as `starting the standby`.
    fn during(self, doing: impl Display) -> Result<T, ClusterError>;
}

impl<T, E: Display> While<T> for Result<T, E> {
    fn during(self, doing: impl Display) -> Result<T, ClusterError> {
        self.map_err(|error| ClusterError(format!("{doing}: {error}")))
    }
}
