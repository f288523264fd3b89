//! Reads postal codes as people type them, and writes them as the post does.

use crate::characters::{is_invisible, to_half_width};
use crate::customer::Country;

/// The zeros of the Arabic, Persian and Devanagari digits.
const ZEROS: [char; 3] = ['\u{660}', '\u{6f0}', '\u{966}'];

/// What a country calls its postal codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PostalCodeName {
    /// In most countries.
    PostalCode,
    /// In Britain, Australia and New Zealand.
    Postcode,
    /// In the United States.
    Zip,
    /// In Ireland.
    Eircode,
    /// In India.
    Pin,
}

/// The postal codes of a country.
#[derive(Clone, Copy, Debug)]
pub struct PostalCodeFormat {
    pub name: PostalCodeName,
    /// Whether every address has one.
    pub is_required: bool,
    /// A valid code; empty if any text is valid.
    pub example: &'static str,
    /// The valid forms: `#` is a digit, `@` a letter, and `*` either. Without any, every text is valid.
    pub(super) patterns: &'static [&'static str],
}

impl PostalCodeFormat {
    /// Returns a code as the post writes it; `None` if it has none of the country's forms. Case, spaces, dashes and a prefix
    /// for the country make no difference.
    pub fn normalise(&self, country: Country, text: &str) -> Option<String> {
        if self.patterns.is_empty() {
            return Some(text.chars().map(to_ascii).collect());
        }
        let code: String = text.chars().map(to_ascii).filter(|letter| !is_separator(*letter)).collect();
        let code = code.to_ascii_uppercase();
        // In Latvia and Lithuania, the prefix is a part of the code.
        let with_prefix = format!("{country}{code}");
        let spellings = [
            Some(code.as_str()),
            code.strip_prefix(country.as_str()),
            former_prefix(country).and_then(|prefix| code.strip_prefix(prefix)),
            self.patterns.iter().all(|pattern| pattern.starts_with(country.as_str())).then_some(with_prefix.as_str()),
        ];
        spellings.into_iter().flatten().find_map(|code| self.patterns.iter().find_map(|pattern| fill(pattern, code)))
    }
}

/// Returns a typed code as the post of its country writes it; `None` if it has none of that country's forms.
pub fn normal_postal_code(country: Country, text: &str) -> Option<String> {
    super::AddressFormat::from_country(country).postal_code?.normalise(country, text).filter(|code| !code.is_empty())
}

/// Returns the letters of a country on cars, which many still write before a postal code: `D-10115`.
fn former_prefix(country: Country) -> Option<&'static str> {
    Some(match country.as_str() {
        "AT" => "A",
        "BE" => "B",
        "DE" => "D",
        "ES" => "E",
        "FI" => "FIN",
        "FR" => "F",
        "HU" => "H",
        "IT" => "I",
        "LI" => "FL",
        "LU" => "L",
        "NO" => "N",
        "PT" => "P",
        "SE" => "S",
        _ => return None,
    })
}

fn to_ascii(letter: char) -> char {
    let digit = |zero: &char| char::from_digit(u32::from(letter).checked_sub(u32::from(*zero))?, 10);
    ZEROS.iter().find_map(digit).unwrap_or_else(|| to_half_width(letter))
}

fn is_separator(letter: char) -> bool {
    is_invisible(letter) || matches!(letter, '-' | '.' | '\u{2010}'..='\u{2015}' | '\u{2212}' | 'ー' | '〒')
}

/// Returns a code with the separators of a pattern, if it fits.
fn fill(pattern: &str, code: &str) -> Option<String> {
    let mut letters = code.chars();
    let code: Option<String> = pattern.chars().map(|place| fill_place(place, &mut letters)).collect();
    code.filter(|_| letters.next().is_none())
}

/// Returns what stands at a place of a pattern, and takes it from the letters unless it is a separator.
pub(super) fn fill_place(place: char, letters: &mut impl Iterator<Item = char>) -> Option<char> {
    match place {
        ' ' | '-' => Some(place),
        '#' => letters.next().filter(char::is_ascii_digit),
        '@' => letters.next().filter(char::is_ascii_uppercase),
        '*' => letters.next().filter(char::is_ascii_alphanumeric),
        _ => letters.next().filter(|letter| *letter == place),
    }
}

#[cfg(test)]
mod tests {
    use crate::address::AddressFormat;

    fn normalise(country: &str, text: &str) -> Option<String> {
        let country = country.parse().expect("a country");
        AddressFormat::from_country(country).postal_code.expect("it has postal codes").normalise(country, text)
    }

    #[test]
    fn a_code_is_read_as_people_type_it() {
        for (country, text, code) in [
            ("DE", "D-10115", "10115"),
            ("DE", "de 10 115", "10115"),
            ("DE", "１０１１５", "10115"),
            ("DE", "10115\u{200b}", "10115"),
            ("DE", "١٠١١٥", "10115"),
            ("AT", "A–1010", "1010"),
            ("GB", "sw1a1aa", "SW1A 1AA"),
            ("GB", "m1  1ae", "M1 1AE"),
            ("GB", "BFPO 57", "BFPO 57"),
            ("CA", "k1a-0b1", "K1A 0B1"),
            ("US", "62701 1234", "62701-1234"),
            ("NL", "1012ab", "1012 AB"),
            ("IE", "d6w1234", "D6W 1234"),
            ("JP", "〒１００ー０００１", "100-0001"),
            ("LV", "1050", "LV-1050"),
            ("SE", "S-11455", "114 55"),
            ("KE", "any 1", "any 1"),
        ] {
            assert_eq!(normalise(country, text).as_deref(), Some(code), "{country} {text}");
        }
    }

    #[test]
    fn a_code_of_another_form_is_refused() {
        for (country, text) in [
            ("DE", "1011"),
            ("DE", "101155"),
            ("DE", "1O115"),
            ("DE", "A-1010"),
            ("DE", "10115 Berlin"),
            ("GB", "SW1A"),
            ("GB", "1 1AA"),
            ("US", "62701-12"),
            ("NL", "1012"),
        ] {
            assert_eq!(normalise(country, text), None, "{country} {text}");
        }
    }
}
