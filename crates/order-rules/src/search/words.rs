//! Splits names and titles into words that are the same in every spelling.

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

/// Maximum letters of a word that count.
const MAX_LETTERS: usize = 16;

/// Returns the words of a query. Text in a script without spaces becomes its pairs of letters.
pub fn query_words(text: &str) -> Vec<String> {
    let mut words = Vec::new();
    for run in runs(&fold(text)) {
        match run.as_slice() {
            [first, _, ..] if is_unspaced(*first) => words.extend(run.windows(2).map(String::from_iter)),
            letters => words.push(word(letters)),
        }
    }
    words
}

/// Returns the words of a name or a title. Each word of a query has to be the beginning of one of them.
pub fn text_words(text: &str) -> Vec<String> {
    let folded = fold(text);
    // "O'Brien" is also typed as one word.
    let joined: String = folded.chars().filter(|letter| letter.is_alphanumeric() || letter.is_whitespace()).collect();
    let spaced = runs(&folded).into_iter().chain(runs(&joined)).filter(|run| !run.iter().copied().any(is_unspaced));
    let mut words: Vec<String> = spaced.map(|run| word(&run)).collect();
    // A space between family name and given name is optional in these scripts.
    let unspaced: Vec<char> = joined.chars().filter(|letter| is_unspaced(*letter)).collect();
    words.extend(unspaced.windows(2).map(String::from_iter));
    words.extend(unspaced.last().map(char::to_string));
    words.sort();
    words.dedup();
    words
}

/// Whether every word of a query is the beginning of a word of `text`.
pub fn has_words(text: &str, query: &[String]) -> bool {
    let words = text_words(text);
    !query.is_empty() && query.iter().all(|prefix| words.iter().any(|word| word.starts_with(prefix.as_str())))
}

/// Returns a text in small letters without accents.
pub(super) fn fold(text: &str) -> String {
    let plain = text.nfkd().flat_map(char::to_lowercase).filter(|letter| !is_combining_mark(*letter));
    let mut folded = String::with_capacity(text.len());
    // Composing joins the letters of Korean syllables again.
    for letter in plain.nfc() {
        match letter {
            'ß' => folded.push_str("ss"),
            'þ' => folded.push_str("th"),
            'æ' => folded.push('a'),
            'ø' | 'œ' => folded.push('o'),
            'đ' | 'ð' => folded.push('d'),
            'ł' => folded.push('l'),
            'ı' => folded.push('i'),
            'ς' => folded.push('σ'),
            // Joiners and soft hyphens are invisible parts of a word.
            '\u{ad}' | '\u{200c}' | '\u{200d}' => (),
            _ => folded.push(letter),
        }
    }
    folded
}

/// Splits a text at everything but letters and digits, and where a script without spaces begins or ends.
fn runs(text: &str) -> Vec<Vec<char>> {
    let mut runs = Vec::new();
    for part in text.split(|letter: char| !letter.is_alphanumeric()) {
        let letters: Vec<char> = part.chars().collect();
        runs.extend(letters.chunk_by(|one, next| is_unspaced(*one) == is_unspaced(*next)).map(<[char]>::to_vec));
    }
    runs
}

/// Drops the second letter of "ae", "oe", "ue" and "aa", so that Mueller, Müller and Muller are one word.
fn word(letters: &[char]) -> String {
    let mut kept: Vec<char> = Vec::new();
    for letter in letters.iter().copied() {
        if !matches!((kept.last(), letter), (Some('a' | 'o' | 'u'), 'e') | (Some('a'), 'a')) {
            kept.push(letter);
        }
    }
    kept.into_iter().take(MAX_LETTERS).collect()
}

/// Whether names in the script of this letter are written without spaces: Thai, Lao, Tibetan, Burmese, Khmer, Japanese,
/// Chinese and Korean.
const fn is_unspaced(letter: char) -> bool {
    matches!(letter,
        '\u{e00}'..='\u{109f}'
        | '\u{1780}'..='\u{17ff}'
        | '\u{3005}'..='\u{30ff}'
        | '\u{3400}'..='\u{9fff}'
        | '\u{ac00}'..='\u{d7af}'
        | '\u{f900}'..='\u{faff}'
        | '\u{20000}'..='\u{3ffff}')
}
