//! Reads what a scanner or a person has typed. This module does no I/O.

use domain::Isbn;

/// Maximum characters of a code that stays on a list although no book has it.
pub(super) const MAX_CODE_LENGTH: usize = 40;
/// Digits of the shortest barcode on goods, EAN-8. A shorter number may be a title, such as "1984".
const MIN_BARCODE_DIGITS: usize = 8;
/// Digits of an EAN-13, which every ISBN is.
const EAN_DIGITS: usize = 13;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Code {
    Isbn(Isbn),
    /// The digits of another barcode, or of an ISBN that was misread.
    Barcode(String),
    /// An item number of the shop's own, or words of a title.
    Text(String),
}

impl Code {
    /// Reads a scan; `None` if it is blank.
    pub(super) fn parse(typed: &str) -> Option<Self> {
        let text = without_symbology(typed.trim());
        if text.is_empty() {
            return None;
        }
        if let Ok(isbn) = text.parse() {
            return Some(Self::Isbn(isbn));
        }
        let mut digits = text.replace([' ', '-'], "");
        let is_barcode = (MIN_BARCODE_DIGITS..=MAX_CODE_LENGTH).contains(&digits.len())
            && digits.bytes().all(|byte| byte.is_ascii_digit());
        if !is_barcode {
            return Some(Self::Text(text.into()));
        }
        // The small barcode beside the main one has 5 digits for a price, or 2 for the issue of a magazine.
        if digits.len() == EAN_DIGITS + 2 || digits.len() == EAN_DIGITS + 5 {
            digits.truncate(EAN_DIGITS);
        }
        Some(digits.parse().map_or(Self::Barcode(digits), Self::Isbn))
    }

    /// Returns what stays on the list if no book has this code; `None` for words, which a person has typed and can correct.
    pub(super) fn to_keep(&self) -> Option<String> {
        match self {
            Self::Isbn(isbn) => Some(isbn.to_string()),
            Self::Barcode(digits) => Some(digits.clone()),
            Self::Text(text) => {
                let is_number = text.contains(|letter: char| letter.is_ascii_digit());
                (is_number && is_keepable(text)).then(|| text.clone())
            }
        }
    }
}

/// Whether a list can hold this code.
pub(super) fn is_keepable(code: &str) -> bool {
    (1..=MAX_CODE_LENGTH).contains(&code.chars().count())
        && !code.contains(|letter: char| letter.is_whitespace() || letter.is_control())
}

/// Whether a code looks like an ISBN, but has a wrong check digit.
pub(super) fn is_misread_isbn(code: &str) -> bool {
    let has_prefix = code.starts_with("978") || (code.starts_with("979") && !code.starts_with("9790"));
    code.len() == EAN_DIGITS && has_prefix && code.parse::<Isbn>().is_err()
}

/// Removes the name of the kind of barcode, such as `]E0`, which a scanner can be set to send first.
fn without_symbology(text: &str) -> &str {
    match text.as_bytes() {
        [b']', kind, variant, ..] if kind.is_ascii_alphabetic() && variant.is_ascii_alphanumeric() => &text[3..],
        _ => text,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_isbn_is_read_in_every_form() {
        let isbn = Some(Code::Isbn("9780306406157".parse().expect("an ISBN")));
        for typed in [
            "9780306406157",
            " 978-0-306-40615-7 ",
            "0-306-40615-2",
            "978030640615751299",
            "9780306406157 51299",
            "978030640615707",
            "]E3978030640615751299",
        ] {
            assert_eq!(Code::parse(typed), isbn, "{typed}");
        }
    }

    #[test]
    fn codes_stay_on_the_list_and_words_do_not() {
        let kept = |typed: &str| Code::parse(typed).and_then(|code| code.to_keep());
        assert_eq!(kept("400638133393105").as_deref(), Some("4006381333931"));
        assert_eq!(kept("X-007").as_deref(), Some("X-007"));
        for words in ["", " ", "emma", "Fahrenheit 451", &"7".repeat(41)] {
            assert_eq!(kept(words), None, "{words}");
        }
        assert_eq!(Code::parse("1984"), Some(Code::Text("1984".into())));
    }

    #[test]
    fn a_wrong_check_digit_is_a_misread_isbn() {
        let codes = ["9780306406158", "9780306406157", "4006381333931", "9790260000438"];
        assert_eq!(codes.map(is_misread_isbn), [true, false, false, false]);
    }
}
