//! The places in a file that messages name.

use serde::{Deserialize, Serialize};
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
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

impl fmt::Display for Position {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Line(line) => write!(to, "line {line}"),
            Self::Record(number, name) if name.is_empty() => write!(to, "record {number}"),
            Self::Record(number, name) => write!(to, "record {number} ({name})"),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldName {
    /// The name of a [`BookField`](crate::BookField), or of an element of ONIX.
    pub name: String,
    /// Its column in a table, from 1.
    pub column: Option<usize>,
}

impl FieldName {
    pub fn new(name: &str) -> Self {
        Self { name: name.into(), column: None }
    }

    pub fn in_column(name: &str, column: usize) -> Self {
        Self { name: name.into(), column: Some(column) }
    }
}

impl fmt::Display for FieldName {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.column {
            Some(column) => write!(to, "column {column} ({})", self.name),
            None => to.write_str(&self.name),
        }
    }
}
