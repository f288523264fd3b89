//! Turns titles and typed text into the last part of a web address.

use domain::fold::slug;

/// Maximum bytes of an address.
const MAX_BYTES: usize = 120;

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
