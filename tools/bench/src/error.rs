//! The errors of a run: one sentence that says which step failed.

use std::fmt::Display;

/// The error of a run, or of a part of it.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct BenchError(String);

impl BenchError {
    /// Creates an error from a sentence.
    pub(crate) fn new(sentence: impl Into<String>) -> Self {
        Self(sentence.into())
    }
}

impl From<pg_cluster::ClusterError> for BenchError {
    fn from(error: pg_cluster::ClusterError) -> Self {
        Self(error.to_string())
    }
}

impl From<user_agent::DeskError> for BenchError {
    fn from(error: user_agent::DeskError) -> Self {
        Self(error.to_string())
    }
}

/// Adds the failed step to an error.
pub(crate) trait While<T> {
    /// `doing` is the beginning of the sentence, such as `starting the standby`.
    fn during(self, doing: impl Display) -> Result<T, BenchError>;
}

impl<T, E: Display> While<T> for Result<T, E> {
    fn during(self, doing: impl Display) -> Result<T, BenchError> {
        self.map_err(|error| BenchError(format!("{doing}: {error}")))
    }
}
