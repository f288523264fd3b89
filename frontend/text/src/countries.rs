//! The names of countries.

use crate::Language;
use crate::names::COUNTRIES;
use domain::customer::Country;

/// Whether a country has this code.
pub fn is_known(country: Country) -> bool {
    COUNTRIES.name(&country.to_string(), Language::default()).is_some()
}

/// Returns the country with this name in one of the shop's languages.
pub fn find(name: &str) -> Option<Country> {
    COUNTRIES.code(name)?.parse().ok()
}

/// Returns the name of a country, or its code if it has none.
pub fn name(country: Country, language: Language) -> String {
    let code = country.to_string();
    COUNTRIES.name(&code, language).map_or(code, str::to_owned)
}

/// Returns all countries in the order of their names.
pub fn all(language: Language) -> Vec<Country> {
    let mut countries: Vec<_> = COUNTRIES.all(language).collect();
    countries.sort_by_cached_key(|(_, name)| domain::fold::folded(name));
    countries.into_iter().filter_map(|(code, _)| code.parse().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_country_is_named_in_the_readers_language() {
        let austria = "AT".parse().expect("a code");
        assert_eq!(name(austria, Language::English), "Austria");
        assert_eq!(name(austria, Language::German), "Österreich");
    }

    #[test]
    fn an_umlaut_sorts_like_its_vowel() {
        let names: Vec<String> = all(Language::German).into_iter().map(|code| name(code, Language::German)).collect();
        assert_eq!(names[..2], ["Afghanistan", "Ägypten"]);
        assert_eq!((names.len(), names[249].as_str()), (250, "Zypern"));
    }

    #[test]
    fn an_unknown_country_is_shown_by_its_code() {
        let unknown = "ZZ".parse().expect("a code");
        assert!(!is_known(unknown));
        assert_eq!(name(unknown, Language::German), "ZZ");
    }
}
