//! Reads values as people and spreadsheets write them. Ambiguous values are rejected: a guess could sell a book at a hundredth
//! of its price.

mod dates;
mod isbn;
mod language;
pub(super) mod optional;
mod price;

pub(super) use isbn::isbn;
pub(super) use language::language;
pub(super) use price::price;

use stock::command::MAX_UNITS;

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

/// Parses a number of units, also with decimals that are zeros.
pub(super) fn units(text: &str) -> Result<u64, String> {
    let whole = match text.split_once(['.', ',']) {
        // `000` is rejected, because it could be decimals or thousands.
        Some((whole, "0" | "00" | "0000")) => whole,
        _ => text,
    };
    let units = whole.parse().ok().filter(|units| *units <= MAX_UNITS && !whole.starts_with('+'));
    units.ok_or_else(|| format!("{text:?}: units are a whole number from 0 to {MAX_UNITS}"))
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
        assert_eq!([units("3"), units("3.0"), units("3,00")], [const { Ok(3) }; 3]);
        assert!(["-1", "1.000", "+1", "many", "99999999999"].into_iter().all(|text| units(text).is_err()));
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
