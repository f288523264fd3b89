//! Turns titles and typed text into the last part of a web address.

use unicode_normalization::UnicodeNormalization as _;

/// Maximum bytes of an address.
const MAX_BYTES: usize = 120;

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

/// Returns the address for what staff have typed, which may be a whole link; empty if it has no letter or digit.
pub(crate) fn from_typed(text: &str) -> String {
    let address = slug(text.rsplit_once("/pages/").map_or(text, |(_, address)| address));
    address[..address.floor_char_boundary(MAX_BYTES)].trim_end_matches('-').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_has_only_words_and_hyphens() {
        for (typed, address) in [
            ("Children’s Café", "childrens-cafe"),
            (" We buy books! ", "we-buy-books"),
            ("https://shop.example/pages/Größen/", "grossen"),
            ("がんばる 本", "がんばる-本"),
            ("../?#", ""),
        ] {
            assert_eq!(from_typed(typed), address);
        }
        assert_eq!(from_typed(&"я".repeat(500)).len(), MAX_BYTES);
    }
}
