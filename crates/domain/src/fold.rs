//! Removes the differences between texts that people do not type: capitals and accents.

use unicode_normalization::UnicodeNormalization as _;

/// Returns the text in lower case without accents: `Brontë` is `bronte`, `Œuvre` is `oeuvre`, `STRASSE` and `Straße` are equal.
pub fn folded(text: &str) -> String {
    if text.is_ascii() {
        // Fast path for most texts, which need no Unicode normalization.
        return text.to_ascii_lowercase();
    }
    let mut folded = String::with_capacity(text.len());
    let letters = text.nfkd().flat_map(char::to_lowercase).nfkd().filter(|letter| !is_accent(*letter));
    for letter in letters {
        match letter {
            'ß' => folded.push_str("ss"),
            'æ' => folded.push_str("ae"),
            'œ' => folded.push_str("oe"),
            'þ' => folded.push_str("th"),
            'ø' => folded.push('o'),
            'đ' | 'ð' => folded.push('d'),
            'ł' => folded.push('l'),
            'ħ' => folded.push('h'),
            'ı' => folded.push('i'),
            'ς' => folded.push('σ'),
            letter => folded.push(letter),
        }
    }
    folded
}

/// Whether this is an accent of a Latin, Greek or Cyrillic letter. The marks of other scripts are significant.
fn is_accent(letter: char) -> bool {
    matches!(letter, '\u{300}'..='\u{36f}')
}

pub fn is_apostrophe(letter: char) -> bool {
    matches!(letter, '\'' | '’' | '‘' | 'ʼ' | '`')
}

/// Returns the words of a text in lower case, joined by hyphens: "Children’s Café" becomes `childrens-cafe`. Shopify and
/// WooCommerce make their addresses in the same way.
pub fn slug(text: &str) -> String {
    let letters = text.nfc().filter(|letter| !matches!(letter, '\'' | '’')).map(without_accent);
    let text = letters.collect::<String>().to_lowercase().replace('ß', "ss");
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-")
}

/// Other scripts keep their marks, which often make another letter.
fn without_accent(letter: char) -> char {
    std::iter::once(letter).nfd().next().filter(char::is_ascii).unwrap_or(letter)
}
