//! Converts language codes: ONIX uses three letters (ISO 639-2/B), the shop two (ISO 639-1) where they exist.

use crate::optional::{Taken, partly};
use domain::language::LANGUAGES;
use domain::message::ValueError;

/// Codes of ISO 639-2/T, another list for the same languages. Some senders confuse the two.
const MISTAKEN: [(&str, &str); 20] = [
    ("bod", "bo"),
    ("ces", "cs"),
    ("cym", "cy"),
    ("deu", "de"),
    ("ell", "el"),
    ("eus", "eu"),
    ("fas", "fa"),
    ("fra", "fr"),
    ("hye", "hy"),
    ("isl", "is"),
    ("kat", "ka"),
    ("mkd", "mk"),
    ("mri", "mi"),
    ("msa", "ms"),
    ("mya", "my"),
    ("nld", "nl"),
    ("ron", "ro"),
    ("slk", "sk"),
    ("sqi", "sq"),
    ("zho", "zh"),
];

/// Returns our code for a code of ONIX list 74, or for one of ours. A language whose name the pages don't know is omitted.
pub(crate) fn of_onix(code: &str) -> Taken<String> {
    let small = code.to_ascii_lowercase();
    // Unknown, several or no language: not an error.
    if matches!(small.as_str(), "" | "und" | "mul" | "zxx") {
        return (None, None);
    }
    match LANGUAGES.iter().chain(&MISTAKEN).find(|(theirs, ours)| *theirs == small || *ours == small) {
        Some((_, ours)) => (Some((*ours).to_owned()), None),
        None => partly(code, None, ValueError::Language),
    }
}

/// Returns the ONIX code for one of ours.
pub(super) fn to_onix(code: &str) -> &str {
    LANGUAGES.iter().find(|(_, ours)| *ours == code).map_or(code, |(theirs, _)| theirs)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_are_converted_and_unknown_ones_omitted() {
        for (theirs, ours) in LANGUAGES {
            assert_eq!((of_onix(theirs), to_onix(ours)), ((Some(ours.to_owned()), None), theirs));
        }
        for (code, ours) in [("ENG", "en"), ("en", "en"), ("haw", "haw"), ("deu", "de"), ("fra", "fr")] {
            assert_eq!(of_onix(code).0.as_deref(), Some(ours));
        }
        for (code, warns) in [("und", false), ("", false), ("xxx", true), ("engl", true)] {
            let (taken, warning) = of_onix(code);
            assert_eq!((taken, warning.is_some()), (None, warns), "{code}");
        }
    }
}
