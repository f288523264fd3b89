//! Which codes stay on a list although no book has them. This module does no I/O.

use domain::code::Code;

/// Maximum characters of such a code.
pub(super) const MAX_CODE_LENGTH: usize = 40;

/// Returns what stays on the list; `None` for words, which a person has typed and can correct.
pub(super) fn to_keep(code: Code<'_>) -> Option<String> {
    let text = code.to_string();
    Some(if code.is_number() { text.replace(' ', "") } else { text })
        .filter(|text| text.contains(|letter: char| letter.is_ascii_digit()) && is_keepable(text))
}

/// Whether a list can hold this code.
pub(super) fn is_keepable(code: &str) -> bool {
    (1..=MAX_CODE_LENGTH).contains(&code.chars().count())
        && !code.contains(|letter: char| letter.is_whitespace() || letter.is_control())
}
