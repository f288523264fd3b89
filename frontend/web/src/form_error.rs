//! An error that a form shows beside its field.

#[derive(Debug)]
pub struct Error {
    /// The id of the field; empty if the error is not about one.
    pub field: &'static str,
    /// The error message.
    pub text: String,
}

impl Error {
    /// Creates an error about a field.
    pub fn in_field(field: &'static str, text: impl Into<String>) -> Self {
        Self { field, text: text.into() }
    }
}
