//! Labelled fields in a grid, and the reading of their texts with errors in the visitor's language.

use crate::field::{Control, Field};
use crate::form_error::Error;
use askama::Template;
use domain::customer::PersonalText;
use shop::people::customers::one_line;
use text::Texts;

/// Fields with their errors, as a part of a page: `{{ fields|safe }}`.
#[derive(Debug, Template)]
#[template(path = "parts/fields.html")]
pub struct Fields {
    texts: Texts,
    rows: Vec<Field>,
}

impl Fields {
    /// Puts each error beside its field.
    pub fn new(texts: Texts, fields: Vec<Field>, errors: &[Error]) -> Self {
        let with_error = |field: Field| {
            let error = errors.iter().find(|error| error.field == field.name);
            Field { error: error.map_or_default(|error| error.text.clone()), ..field }
        };
        Self { texts, rows: fields.into_iter().map(with_error).collect() }
    }

    /// Keeps browsers from filling in their user's data, for a form in which staff edit a customer.
    #[must_use]
    pub fn without_autocomplete(mut self) -> Self {
        for field in &mut self.rows {
            field.autocomplete.clear();
        }
        self
    }
}

/// Reads fields, and collects their errors.
pub struct FieldReader {
    /// The language of the errors.
    pub texts: Texts,
    /// The errors so far.
    pub errors: Vec<Error>,
}

impl FieldReader {
    /// Creates a reader without errors.
    pub const fn new(texts: Texts) -> Self {
        Self { texts, errors: Vec::new() }
    }

    /// Adds an error.
    pub fn refuse(&mut self, field: &'static str, text: impl Into<String>) {
        self.errors.push(Error::in_field(field, text));
    }

    /// Reads one line that must have a visible character.
    pub fn required<const MAX: usize>(
        &mut self,
        field: &'static str,
        label: &str,
        text: &str,
    ) -> Option<PersonalText<MAX>> {
        if PersonalText::<MAX>::from_input(text) == Ok(None) {
            self.refuse(field, self.texts.addresses().missing(label));
        }
        self.optional(field, label, text)
    }

    /// Reads one line that may be empty.
    pub fn optional<const MAX: usize>(
        &mut self,
        field: &'static str,
        label: &str,
        text: &str,
    ) -> Option<PersonalText<MAX>> {
        self.paragraphs(field, label, &one_line(text))
    }

    /// Reads a text that may be empty, and keeps its line breaks.
    pub fn paragraphs<const MAX: usize>(
        &mut self,
        field: &'static str,
        label: &str,
        text: &str,
    ) -> Option<PersonalText<MAX>> {
        PersonalText::from_input(text).unwrap_or_else(|_| {
            self.refuse(field, self.texts.addresses().too_long(label, MAX));
            None
        })
    }
}
