//! What a library knows about an edition.

use unicode_normalization::UnicodeNormalization;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Library {
    Dnb,
    OpenLibrary,
}

impl Library {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Dnb => "Deutsche Nationalbibliothek",
            Self::OpenLibrary => "Open Library",
        }
    }
}

/// The details of an edition. Unknown ones are empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    pub title: String,
    pub authors: String,
    pub publisher: String,
    pub year: String,
    pub language: String,
}

impl Record {
    /// Tidies the texts of a library. `date` may be `[2019]` or `March 4, 2019`, and `language` is a MARC code.
    pub(crate) fn new(title: &[&str], authors: &[String], publisher: &str, date: &str, language: &str) -> Self {
        let year = date.split(|letter: char| !letter.is_ascii_digit()).find(|digits| digits.len() == 4);
        Self {
            title: line(&title.join(": ")),
            authors: line(&authors.join("; ")),
            publisher: line(publisher),
            year: year.unwrap_or_default().into(),
            language: book_files::language_code(language).unwrap_or_default(),
        }
    }
}

/// The DNB writes accents apart from their letters, and control characters around words that are not sorted.
fn line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ").nfc().filter(|letter| !letter.is_control()).collect()
}
