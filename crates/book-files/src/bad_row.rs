//! Errors in a file, and their positions.

use crate::source::Broken;
use domain::message::{FieldName, Message, Position};
use std::borrow::Borrow;
use std::{fmt, io};

/// An error in a file, a book or a field, or a message about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadRow {
    /// The row or record.
    pub at: Position,
    /// The field with the error: `column 7 (price)`, `ISBN`.
    pub field: Option<FieldName>,
    /// The message for the operator.
    pub reason: Message,
    /// Whether the rest of the file can't be read.
    pub ends_file: bool,
}

impl BadRow {
    pub(crate) fn at(at: Position, reason: Message) -> Self {
        Self { at, field: None, reason, ends_file: false }
    }

    /// Returns the reason with its place.
    pub fn message(&self) -> Message {
        match &self.field {
            _ if self.at == Position::default() => self.reason.clone(),
            Some(field) => Message::InField(self.at.clone(), field.clone(), Box::new(self.reason.clone())),
            None => Message::at(&self.at, self.reason.clone()),
        }
    }

    /// An error of the whole file.
    pub(crate) fn of_file(reason: Message) -> Self {
        Self { ends_file: true, ..Self::at(Position::default(), reason) }
    }
}

impl From<Broken> for BadRow {
    fn from(Broken { line, reason }: Broken) -> Self {
        Self { ends_file: true, ..Self::at(Position::Line(line), reason) }
    }
}

impl fmt::Display for BadRow {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.message().fmt(to)
    }
}

/// Returns the message that one of this crate's readers has put into an error, or else the error's text.
pub(crate) fn io_message(error: impl Borrow<io::Error>) -> Message {
    let error = error.borrow();
    error.get_ref().and_then(|inner| inner.downcast_ref().cloned()).unwrap_or_else(|| Message::text(error))
}

/// Returns what is wrong with a file's XML. The error's own text says no more than "ill-formed XML".
pub(crate) fn xml_message(error: &quick_xml::Error) -> Message {
    match error {
        quick_xml::Error::Io(error) => io_message(&**error),
        _ => Message::text(std::error::Error::source(error).unwrap_or(error)),
    }
}
