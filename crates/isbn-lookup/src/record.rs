//! What a library knows about an edition.

use domain::{Format, work};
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
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    pub title: String,
    pub subtitle: String,
    pub series: String,
    pub volume: String,
    pub authors: String,
    pub publisher: String,
    /// The year of this edition. The libraries do not say reliably when the work first appeared.
    pub published: String,
    pub language: String,
    pub format: Option<Format>,
}

impl Record {
    /// Tidies the texts of a library, where the date may be `[2019]` or `March 4, 2019`, and the language is a MARC code.
    pub(crate) fn tidied(self) -> Self {
        let year = self.published.split(|letter: char| !letter.is_ascii_digit()).find(|digits| digits.len() == 4);
        Self {
            title: line(&self.title),
            subtitle: line(&self.subtitle),
            series: line(&self.series),
            volume: work::bare_volume(&line(&self.volume)).into(),
            authors: line(&self.authors),
            publisher: line(&self.publisher),
            published: year.unwrap_or_default().into(),
            language: book_files::language_code(&self.language).unwrap_or_default(),
            format: self.format,
        }
    }
}

/// Whether a library's series is one that customers read in order. Libraries also list publishers' series, such as `dtv ; 14850`.
pub(crate) fn is_read_in_order(volume: &str) -> bool {
    const MAX_VOLUME: u32 = 200;
    work::volume_order(volume) <= MAX_VOLUME * 100
}

/// The DNB writes accents apart from their letters, and control characters around words that are not sorted. Older records end
/// each part with the sign that introduces the next one.
fn line(text: &str) -> String {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    text.trim_end_matches([' ', ':', ';', '/', '=', ',']).nfc().filter(|letter| !letter.is_control()).collect()
}
