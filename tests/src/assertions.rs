//! Assertions about texts. Those about responses are methods of [`Answer`](crate::Answer).

use crate::repository;
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

/// The sources of all texts and templates.
static WORDING: LazyLock<String> = LazyLock::new(|| {
    ["frontend/text/src", "crates/domain/src", "templates"].map(|folder| read_all(&repository().join(folder))).concat()
});

/// Fails unless a text has all these parts.
#[track_caller]
pub fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part:?} is missing in:\n{text}");
    }
}

/// Fails if a text has one of these values, such as a secret or a title. For the shop's own words, use [`assert_lacks_wording`].
#[track_caller]
pub fn assert_lacks(text: &str, values: &[&str]) {
    for value in values {
        assert!(!text.contains(value), "{value:?} is in:\n{text}");
    }
}

/// Fails if a text has one of these phrases of the shop. It also fails if the shop no longer has that phrase anywhere: the
/// assertion would pass for ever once a button is renamed.
#[track_caller]
pub fn assert_lacks_wording(text: &str, phrases: &[&str]) {
    for phrase in phrases {
        assert!(is_wording(phrase), "no text or template has {phrase:?}: give this test the new wording");
    }
    assert_lacks(text, phrases);
}

/// Whether the sources have this phrase outside their comments, and not only as the beginning of a longer word.
fn is_wording(phrase: &str) -> bool {
    let mut lines = WORDING.lines().filter(|line| !line.trim_start().starts_with("//"));
    lines.any(|line| line.split(phrase).skip(1).any(|rest| !rest.starts_with(char::is_alphabetic)))
}

fn read_all(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().map(|entry| read_all(&entry.path())).collect(),
        Err(_) => fs::read_to_string(path).unwrap_or_default(),
    }
}
