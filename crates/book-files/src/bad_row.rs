//! Errors in a file, and their positions.

use std::fmt;

/// A position in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Position {
    /// A line, from 1; 0 for the file as a whole.
    Line(u64),
    /// A record, from 1, with its reference in the file; empty if it has none.
    Record(u64, String),
}

impl Default for Position {
    fn default() -> Self {
        Self::Line(0)
    }
}

/// An error in a file, a book or a field, or a message about it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BadRow {
    /// The row or record.
    pub at: Position,
    /// The field with the error: `column 7 (price)`, `ISBN`.
    pub field: Option<String>,
    /// The message for the operator.
    pub reason: String,
    /// Whether the rest of the file can't be read.
    pub ends_file: bool,
}

impl BadRow {
    pub(crate) fn at(at: Position, reason: impl Into<String>) -> Self {
        Self { at, reason: reason.into(), ..Self::default() }
    }

    /// An error of the whole file.
    pub(crate) fn of_file(reason: impl Into<String>) -> Self {
        Self { ends_file: true, ..Self::at(Position::default(), reason) }
    }
}

impl fmt::Display for Position {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Line(line) => write!(to, "line {line}"),
            Self::Record(number, name) if name.is_empty() => write!(to, "record {number}"),
            Self::Record(number, name) => write!(to, "record {number} ({name})"),
        }
    }
}

impl fmt::Display for BadRow {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.at == Position::default() {
            return to.write_str(&self.reason);
        }
        self.at.fmt(to)?;
        if let Some(field) = &self.field {
            write!(to, ", {field}")?;
        }
        write!(to, ": {}", self.reason)
    }
}
