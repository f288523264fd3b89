//! Other ways to type some words: `x men` as `xmen`, `twenty two` as `22`, and `doctor` as `dr`.
//!
//! Pure. Books and queries both get their variants from here, so each rule works in both directions.

use domain::{Format, work};
use std::ops::Range;

/// Short forms of words and phrases.
const SHORT_FORMS: [(&[&str], &str); 12] = [
    (&["doctor"], "dr"),
    (&["mister"], "mr"),
    (&["saint"], "st"),
    (&["versus"], "vs"),
    (&["c#"], "c"),
    (&["c#"], "csharp"),
    (&["c", "sharp"], "c#"),
    (&["f#"], "fsharp"),
    (&["f", "sharp"], "f#"),
    (&["c++"], "c"),
    (&["c++"], "cpp"),
    (&["c", "plus", "plus"], "c++"),
];
const BELOW_TWENTY: [&str; 19] = [
    "one",
    "two",
    "three",
    "four",
    "five",
    "six",
    "seven",
    "eight",
    "nine",
    "ten",
    "eleven",
    "twelve",
    "thirteen",
    "fourteen",
    "fifteen",
    "sixteen",
    "seventeen",
    "eighteen",
    "nineteen",
];
const TENS: [&str; 8] = ["twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety"];
const ORDINALS: [&str; 10] =
    ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth"];
/// The first letter of the scripts whose words are not joined, because most of them have no spaces.
const FIRST_UNJOINED: char = '\u{0e00}';

/// Another way to type one word, or several neighbours.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Variant {
    /// The places of the words that it stands for.
    pub(crate) words: Range<usize>,
    pub(crate) text: String,
    /// Whether it is only those words without the spaces.
    pub(crate) is_joined: bool,
}

/// Returns the variants of folded words.
pub(crate) fn variants(words: &[String]) -> Vec<Variant> {
    let mut variants = Vec::new();
    let mut number_end = 0;
    for (start, word) in words.iter().enumerate() {
        let rest = &words[start..];
        let mut add = |length: usize, text: String, is_joined| {
            variants.push(Variant { words: start..start + length, text, is_joined });
        };
        if rest.get(1).is_some_and(|next| can_join(word, next)) {
            add(2, rest[..2].concat(), true);
        }
        let initials = rest.iter().take_while(|word| is_initial(word)).count();
        if initials > 2 && (start == 0 || !is_initial(&words[start - 1])) {
            add(initials, rest[..initials].concat(), true);
        }
        for (long, short) in SHORT_FORMS {
            if rest.get(..long.len()).is_some_and(|begin| begin == long) {
                add(long.len(), short.into(), false);
            }
        }
        if let Some((length, digits)) = spelt_number(rest).filter(|_| start >= number_end) {
            add(length, digits, false);
            number_end = start + length;
        }
    }
    variants
}

fn can_join(word: &str, next: &str) -> bool {
    let is_number = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit());
    // "20,000" is one number, but "1-2" is not twelve.
    let are_two_numbers = is_number(word) && is_number(next) && next.len() != 3;
    !are_two_numbers && word.chars().chain(next.chars()).all(|letter| letter < FIRST_UNJOINED)
}

fn is_initial(word: &str) -> bool {
    matches!(word.as_bytes(), [b'a'..=b'z'])
}

/// Reads the number at the start of `words`, and returns how many words it has. Years and codes are spoken in parts, as
/// `nineteen eighty four` and `four five one` are.
pub(crate) fn spelt_number(words: &[String]) -> Option<(usize, String)> {
    let place =
        |names: &[&str], word: &str| (1..).zip(names).find_map(|(place, name)| (*name == word).then_some(place));
    let first = words.first()?;
    // A single I, V or X is more often a word or an initial.
    let roman = work::roman_number(first).filter(|_| first.len() > 1);
    if let Some(number) = roman.map(u64::from).or_else(|| place(&ORDINALS, first)) {
        return Some((1, number.to_string()));
    }
    let (mut parts, mut length) = (Vec::<u64>::new(), 0);
    for word in words {
        let value = place(&BELOW_TWENTY, word).or_else(|| place(&TENS, word).map(|place| (place + 1) * 10));
        match (word.as_str(), value, parts.last_mut()) {
            ("hundred", _, Some(last)) => *last = last.saturating_mul(100),
            ("thousand", _, Some(last)) => *last = last.saturating_mul(1000),
            ("hundred", _, None) => parts.push(100),
            ("thousand", _, None) => parts.push(1000),
            (_, Some(value), Some(last)) if *last >= 20 && last.is_multiple_of(if value < 10 { 10 } else { 100 }) => {
                *last = last.saturating_add(value);
            }
            (_, Some(value), _) => parts.push(value),
            (_, None, _) => break,
        }
        length += 1;
    }
    (length > 0).then(|| (length, parts.iter().map(u64::to_string).collect()))
}

/// Returns the format that a folded word of a query names.
pub(crate) fn named_format(word: &str) -> Option<Format> {
    match word {
        "hardback" | "hardcover" | "hbk" | "gebunden" => Some(Format::Hardback),
        "paperback" | "softcover" | "softback" | "pbk" | "taschenbuch" => Some(Format::Paperback),
        "boardbook" | "pappbilderbuch" => Some(Format::BoardBook),
        "audiobook" | "horbuch" | "hoerbuch" => Some(Format::Audio),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::words;

    fn texts(text: &str, are_joined: bool) -> String {
        let all = variants(&words(text)).into_iter().filter(|variant| variant.is_joined == are_joined);
        all.map(|variant| variant.text).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn neighbours_and_initials_are_joined() {
        for (text, joined) in [
            ("X-Men", "xmen"),
            ("J.R.R. Tolkien", "jr jrr rr rtolkien"),
            ("20,000", "20000"),
            ("1-2", ""),
            ("源氏物語", ""),
        ] {
            assert_eq!(texts(text, true), joined, "{text}");
        }
    }

    #[test]
    fn numbers_become_digits_and_words_their_short_forms() {
        for (text, short) in [
            ("Nineteen Eighty-Four", "1984"),
            ("Twenty Thousand Leagues", "20000"),
            ("One Hundred Years", "100"),
            ("four five one", "451"),
            ("Henry VIII and I", "8"),
            ("Doctor No, the second", "dr 2"),
            ("C sharp", "c#"),
        ] {
            assert_eq!(texts(text, false), short, "{text}");
        }
    }
}
