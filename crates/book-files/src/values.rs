//! Reads values as people and spreadsheets write them. Ambiguous values are rejected: a guess could sell a book at a hundredth
//! of its price.

mod dates;
mod isbn;
mod language;
pub(super) mod optional;
mod price;
mod units;

pub(super) use dates::{DateOrder, common_order};
pub(super) use isbn::{check_not_rounded, isbn};
pub(super) use language::language;
pub(super) use price::{computed_price, decimal_sign, price};
pub(super) use units::units;

/// Characters with which a spreadsheet begins a formula.
const FORMULA: [char; 6] = ['=', '+', '-', '@', '\t', '\r'];

/// Placeholders that databases and spreadsheets write for an empty field.
const NOTHING: [&str; 9] = ["null", "nan", "n/a", "#n/a", "\\n", "nil", "none", "(null)", "<null>"];

/// Returns a cell without blanks around it, and without the signs by which a spreadsheet keeps it a text: `="0306"`, `'=1+1`.
pub(super) fn bare(cell: &str) -> &str {
    let cell = cell.trim_matches(|letter: char| letter.is_whitespace() || letter == '\u{feff}');
    if let Some(text) = cell.strip_prefix("=\"").and_then(|text| text.strip_suffix('"')) {
        return text.trim();
    }
    if is_guarded(cell) { &cell[1..] } else { cell }
}

/// Whether the text begins with apostrophes and then a character of [`FORMULA`].
fn is_guarded(text: &str) -> bool {
    text.starts_with('\'') && text.trim_start_matches('\'').starts_with(FORMULA)
}

/// Escapes a text so that spreadsheets do not run it as a formula. [`bare`] restores it.
pub(super) fn guarded(text: &str) -> String {
    let guard = if text.starts_with(FORMULA) || is_guarded(text) { "'" } else { "" };
    format!("{guard}{text}")
}

/// Whether a cell says that it is empty.
pub(super) fn is_nothing(cell: &str) -> bool {
    cell.is_empty() || NOTHING.iter().any(|nothing| nothing.eq_ignore_ascii_case(cell))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn signs_of_spreadsheets_are_removed() {
        for (cell, text) in [
            (" \u{a0}Emma ", "Emma"),
            ("=\"0306406152\"", "0306406152"),
            ("'=1+1 Equals Three", "=1+1 Equals Three"),
            ("'Tis Pity", "'Tis Pity"),
        ] {
            assert_eq!(bare(cell), text);
        }
        assert!(["", "NULL", "nan", "N/A", "\\N"].into_iter().all(is_nothing) && !is_nothing("Nancy"));
    }

    proptest! {
        #[test]
        fn a_guarded_text_is_no_formula_and_is_restored(text in "['=+@a-]{1,4}") {
            let cell = guarded(&text);
            prop_assert!(!cell.starts_with(FORMULA));
            // `="…"` is a text of a spreadsheet.
            prop_assert_eq!(bare(&cell), text);
        }
    }
}
