//! The names of countries. The codes are those of ISO 3166-1 and `XK`, the names those of Unicode CLDR.

use crate::language::Language;
use domain::customer::Country;

/// One line per country: the code, the English and the German name.
const COUNTRIES: &str = include_str!("countries.txt");

/// Whether a country has this code.
pub fn is_known(country: Country) -> bool {
    names(country).is_some()
}

/// Returns the name of a country, or its code if it has none.
pub fn name(country: Country, language: Language) -> String {
    let name = names(country).map(|[english, german]| match language {
        Language::English => english,
        Language::German => german,
    });
    name.map_or_else(|| country.to_string(), str::to_owned)
}

fn names(country: Country) -> Option<[&'static str; 2]> {
    let code = country.to_string();
    let line = COUNTRIES.lines().find(|line| line.starts_with(&code))?;
    let (english, german) = line.get(3..)?.split_once('|')?;
    Some([english, german])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_country_has_a_name_in_each_language() {
        assert_eq!(COUNTRIES.lines().count(), 250);
        for line in COUNTRIES.lines() {
            let country: Country = line[..2].parse().expect("a code");
            let [english, german] = names(country).expect("names");
            assert!(!english.is_empty() && !german.is_empty() && !german.contains('|'), "{line}");
        }
        let austria = "AT".parse().expect("a code");
        assert_eq!(
            [Language::English, Language::German].map(|language| name(austria, language)),
            ["Austria", "Österreich"]
        );
        assert!(!is_known("ZZ".parse().expect("a code")));
    }
}
