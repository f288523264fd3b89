//! The texts of all pages in each language, and the formats of numbers and dates.

#![expect(missing_docs, reason = "a text is its own description")]

pub mod countries;
pub mod desk;
pub mod language;
pub mod mails;
mod pairs;
pub mod say;
pub mod service;
pub mod words;

/// The font of covers and invoices.
pub static FONT_FILE: &[u8] = include_bytes!("../../fonts/DejaVuSerifCondensed.ttf");
