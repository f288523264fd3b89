//! Writes the rows of all CSV files (RFC 4180), so that no spreadsheet runs a text as a formula.
//!
//! Quotes are not enough for that: a spreadsheet that splits at another separator takes them for text. So an apostrophe goes
//! before each place at which a formula could begin, and [`unguarded`] takes it out again.

use crate::{Isbn, Money};
use serde::Deserialize;

/// The start of a file, by which Excel recognises UTF-8.
pub const BYTE_ORDER_MARK: &str = "\u{feff}";
/// The characters at which a spreadsheet may begin a new cell.
const BREAKS: [char; 5] = [',', ';', '\t', '\r', '\n'];

/// How a file separates cells and writes numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Dialect {
    /// Commas between cells, and decimal points.
    #[default]
    Comma,
    /// Semicolons and decimal commas, which Excel expects in most of Europe.
    Semicolon,
}

impl Dialect {
    /// Returns a row with its line break. A negative amount stays a number.
    pub fn row(self, cells: impl IntoIterator<Item = impl AsRef<str>>) -> String {
        let cells: Vec<String> = cells.into_iter().map(|text| self.cell(text.as_ref())).collect();
        cells.join(self.separator()) + "\r\n"
    }

    /// Converts a number with a decimal point.
    pub fn number(self, number: &str) -> String {
        match self {
            Self::Comma => number.to_owned(),
            Self::Semicolon => number.replace('.', ","),
        }
    }

    const fn separator(self) -> &'static str {
        match self {
            Self::Comma => ",",
            Self::Semicolon => ";",
        }
    }

    fn cell(self, text: &str) -> String {
        let is_amount = text.strip_prefix('-').is_some_and(|digits| digits.replace(',', ".").parse::<Money>().is_ok());
        let mut guarded = String::with_capacity(text.len());
        let mut previous = "";
        for part in text.split_inclusive(BREAKS) {
            // An item of a list needs no guard unless it could call a function or a program.
            let is_item = previous.ends_with('\n') && part.starts_with("- ") && !part.contains(['(', '|', '+']);
            // Quotes protect the file's own separator.
            let is_safe = is_amount || is_item || previous.ends_with(self.separator());
            if is_formula(part) && (!is_safe || part.starts_with('\'')) {
                guarded.push('\'');
            }
            guarded.push_str(part);
            previous = part;
        }
        if guarded == text && !text.contains(['"', ';', '\t', '\r', '\n']) && !text.contains(self.separator()) {
            return guarded;
        }
        format!("\"{}\"", guarded.replace('"', "\"\""))
    }
}

/// Whether a text is a formula, perhaps after guards or quotes.
fn is_formula(text: &str) -> bool {
    text.trim_start_matches(['\'', '"']).starts_with(['=', '+', '-', '@'])
}

/// Returns the text of a cell without the apostrophes that guard it.
pub fn unguarded(cell: &str) -> String {
    cell.split_inclusive(BREAKS)
        .map(|part| part.strip_prefix('\'').filter(|rest| is_formula(rest)).unwrap_or(part))
        .collect()
}

/// Returns the cell of an ISBN. Without a hyphen, spreadsheets shorten it to 9.78E+12, also in the file that they save.
pub fn isbn_cell(isbn: Option<Isbn>) -> String {
    isbn.map(String::from).map_or_default(|isbn| format!("{}-{}", &isbn[..3], &isbn[3..]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn texts_are_quoted_and_guarded_and_amounts_are_not() {
        let row = Dialect::Comma.row(["x;=2+2;y", "=1", "a \"b\", c", "-12.50", "plain"]);
        assert_eq!(row, "\"x;'=2+2;y\",\"'=1\",\"a \"\"b\"\", c\",-12.50,plain\r\n");
        assert_eq!(Dialect::Semicolon.row(["x;=2+2;y", "x,@y", "-12,50"]), "\"x;=2+2;y\";\"x,'@y\";-12,50\r\n");
    }

    proptest! {
        #[test]
        fn no_other_separator_frees_a_formula_and_the_text_returns(text in "['\"=+@a,;\t\n-]{1,8}") {
            for (dialect, other) in [(Dialect::Comma, ';'), (Dialect::Semicolon, ',')] {
                let cell = dialect.cell(&text);
                let mut parts = cell.split([other, '\t', '\n']);
                prop_assert!(parts.all(|part| !part.trim_start_matches('"').starts_with(['=', '+', '-', '@'])));
                let inner = cell.strip_prefix('"').and_then(|cell| cell.strip_suffix('"')).unwrap_or(&cell);
                prop_assert_eq!(&unguarded(&inner.replace("\"\"", "\"")), &text);
            }
        }
    }
}
