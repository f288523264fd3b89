//! The names of the currencies that a shop can choose.

use crate::Language;
use crate::names::CURRENCIES;

/// Returns the ISO 4217 codes with their names, in the order of the codes.
pub fn all(language: Language) -> Vec<(&'static str, &'static str)> {
    CURRENCIES.all(language).collect()
}
