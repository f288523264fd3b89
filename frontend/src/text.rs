//! The texts of all pages in each language, and the formats of numbers and dates.

pub(crate) mod countries;
pub mod language;
pub(crate) mod say;
pub mod words;
