//! Finds words with one typing mistake, and suggests the correct spelling.

use crate::document::Document;
use crate::query::{Query, Weight};
use crate::sounds::is_alike;

/// Whether the words are equal, or differ by one changed, added or missing letter, or by two swapped neighbours.
pub(crate) fn is_close(one: &str, other: &str) -> bool {
    let (one, other): (Vec<char>, Vec<char>) = (one.chars().collect(), other.chars().collect());
    let (short, long) = if one.len() <= other.len() { (&one, &other) } else { (&other, &one) };
    let same = short.iter().zip(long).take_while(|(a, b)| a == b).count();
    let (short, long) = (&short[same..], &long[same..]);
    match long.len() - short.len() {
        0 if short.is_empty() => true,
        0 => {
            let swapped = short.len() > 1 && short[0] == long[1] && short[1] == long[0] && short[2..] == long[2..];
            short[1..] == long[1..] || swapped
        }
        1 => short == &long[1..],
        _ => false,
    }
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
        match (as_typed, close()) {
            (false, Some(other)) => {
                changed = true;
                suggestion.push(other.clone());
            }
            _ => suggestion.push(word.text.clone()),
        }
    }
    changed.then(|| suggestion.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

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

    /// The textbook algorithm (optimal string alignment), for comparison.
    fn distance(one: &[char], other: &[char]) -> usize {
        let mut table = vec![vec![0; other.len() + 1]; one.len() + 1];
        for (i, row) in table.iter_mut().enumerate() {
            row[0] = i;
        }
        for (j, cell) in table[0].iter_mut().enumerate() {
            *cell = j;
        }
        for i in 1..=one.len() {
            for j in 1..=other.len() {
                let change = usize::from(one[i - 1] != other[j - 1]);
                let mut least = (table[i - 1][j] + 1).min(table[i][j - 1] + 1).min(table[i - 1][j - 1] + change);
                if i > 1 && j > 1 && one[i - 1] == other[j - 2] && one[i - 2] == other[j - 1] {
                    least = least.min(table[i - 2][j - 2] + 1);
                }
                table[i][j] = least;
            }
        }
        table[one.len()][other.len()]
    }

    proptest! {
        #[test]
        fn close_words_have_a_distance_of_at_most_one_by_the_textbook_algorithm(one in "[ab]{0,5}", other in "[ab]{0,5}") {
            let letters = |text: &str| text.chars().collect::<Vec<_>>();
            prop_assert_eq!(is_close(&one, &other), distance(&letters(&one), &letters(&other)) <= 1);
        }
    }
}
