//! Why data could not be read or written.

use std::error::Error as StdError;

pub type Result<T, E = Error> = std::result::Result<T, E>;

/// Why data could not be read or written.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Sqlite(#[from] rusqlite::Error),
    /// An error of PostgreSQL, or of the connection to it.
    #[error("{}", described(.0))]
    Postgres(#[from] sqlx::Error),
    /// No server could be used.
    #[error("{0}")]
    NoServer(String),
    /// The server refuses this client, or does not fit. Waiting does not help.
    #[error("{0}")]
    Unusable(String),
    /// The server could be used, but only at a risk that the operator has not accepted. The text says what to set.
    #[error("{0}")]
    Unsafe(String),
    /// A column has a value that this program can't have written.
    #[error("column {column}: {error}")]
    Damaged { column: String, error: Box<dyn StdError + Send + Sync> },
    /// A query returned no row although it always has one.
    #[error("a query returned nothing")]
    NoRow,
    /// The caller's own check prevents a commit.
    #[error(transparent)]
    Refused(Box<dyn StdError + Send + Sync>),
    /// All connections are in use.
    #[error("{0}")]
    Busy(String),
}

/// The server's message with its code, without the names of the driver's types.
fn described(error: &sqlx::Error) -> String {
    match error {
        sqlx::Error::Database(error) => {
            format!("{} ({})", error.message(), error.code().as_deref().unwrap_or("no code"))
        }
        sqlx::Error::Io(error) => format!("the connection to the database failed: {error}"),
        error => error.to_string(),
    }
}

impl Error {
    /// The SQLSTATE code of an error of PostgreSQL.
    pub fn code(&self) -> Option<String> {
        match self {
            Self::Postgres(sqlx::Error::Database(error)) => error.code().map(Into::into),
            _ => None,
        }
    }

    /// Whether PostgreSQL has no room on its disk.
    pub fn is_disk_full(&self) -> bool {
        self.code().as_deref() == Some("53100")
    }

    /// Whether an attempt to connect fails again until an operator changes something, such as a password.
    pub fn is_permanent(&self) -> bool {
        // The classes of refused logins and of unknown databases.
        let is_refusal = |code: String| code.starts_with("28") || code.starts_with("3D");
        matches!(self, Self::Unusable(_) | Self::Unsafe(_)) || self.code().is_some_and(is_refusal)
    }
}
