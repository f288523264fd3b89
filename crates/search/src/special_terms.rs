//! The terms that the index has beside the words of a book.
//!
//! All begin with `~~`. No word contains that sign, and two of them differ from every word by more than one typing mistake. So a
//! search for unfinished or misspelt words never meets these terms.

use domain::Format;

/// A key of `sounds`.
pub(crate) fn sound(key: &str) -> String {
    format!("~~{key}")
}

/// Another way to type some of the book's words; see `variants`.
pub(crate) fn variant(text: &str) -> String {
    format!("~~={text}")
}

/// The whole name of an author, as a key of [`domain::work`].
pub(crate) fn author(key: &str) -> String {
    format!("~~@{key}")
}

pub(crate) fn surname(key: &str) -> String {
    format!("~~-{key}")
}

pub(crate) fn series(key: &str) -> String {
    format!("~~+{key}")
}

pub(crate) fn format(format: Format) -> String {
    format!("~~#{format}")
}
