//! Finds words with one typing mistake, and suggests the correct spelling.

use crate::document::Document;
use crate::query::{Query, Weight};
use crate::sounds::is_alike;

/// Whether the words are equal, or differ by one changed, added or missing letter, or by two swapped neighbours.
pub(crate) fn is_close(one: &str, other: &str) -> bool {
    strsim::osa_distance(one, other) <= 1
}

/// Whether `word` starts with `typed`, with at most one typing mistake.
pub(crate) fn begins_close(word: &str, typed: &str) -> bool {
    let letters = typed.chars().count();
    let ends = word.char_indices().map(|(place, _)| place).chain([word.len()]).enumerate();
    let near = ends.filter(|(length, _)| length.abs_diff(letters) <= 1);
    near.into_iter().any(|(_, end)| is_close(&word[..end], typed))
}

/// Returns the words of `query` as they are spelt in `found`, a book that matched with another spelling.
///
/// `None` if the book has them as typed.
pub fn meant(query: &Query, found: &Document) -> Option<String> {
    let (book_words, special_terms) = (found.words(), found.special_terms());
    let mut changed = false;
    let mut suggestion = Vec::with_capacity(query.words.len());
    for (word, weight) in query.words.iter().zip(query.weights()) {
        let as_typed = weight == Weight::Common
            || book_words.contains_key(&word.text)
            || word.variants.iter().any(|term| book_words.contains_key(term) || special_terms.contains(term))
            || word.open
                && book_words.range(word.text.clone()..).next().is_some_and(|(next, _)| next.starts_with(&word.text));
        let close = || {
            let whole = book_words.keys().find(|other| is_close(&word.text, other));
            let begun = || book_words.keys().find(|other| word.may_begin_misspelt() && begins_close(other, &word.text));
            whole.or_else(|| book_words.keys().find(|other| is_alike(word, other))).or_else(begun)
        };
        let correction = if as_typed { None } else { close() };
        changed |= correction.is_some();
        suggestion.push(correction.unwrap_or(&word.text).as_str());
    }
    changed.then(|| suggestion.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_with_one_mistake_are_close_and_with_two_they_are_not() {
        for (typed, meant) in [
            ("tolstoi", "tolstoy"),
            ("tolsoy", "tolstoy"),
            ("tollstoy", "tolstoy"),
            ("totlsoy", "toltsoy"),
            ("otlstoy", "tolstoy"),
            ("tolsto", "tolstoy"),
            ("", "a"),
            ("same", "same"),
        ] {
            assert!(is_close(typed, meant) && is_close(meant, typed), "{typed} {meant}");
        }
        for (typed, other) in [("tolstoi", "tolsty"), ("totlsyo", "tolstoy"), ("ab", "ba1"), ("", "ab")] {
            assert!(!is_close(typed, other) && !is_close(other, typed), "{typed} {other}");
        }
    }

    #[test]
    fn an_unfinished_word_may_have_one_mistake() {
        for typed in ["shakspea", "shakexp", "hsakes", "shakespeare", "shakespeara", "xshak"] {
            assert!(begins_close("shakespeare", typed), "{typed}");
        }
        for typed in ["shkspea", "speare", "shakespearean s"] {
            assert!(!begins_close("shakespeare", typed), "{typed}");
        }
    }
}
