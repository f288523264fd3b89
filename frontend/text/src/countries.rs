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
    fn an_unknown_country_is_shown_by_its_code() {
        let unknown = "ZZ".parse().expect("a code");
        assert!(!is_known(unknown));
        assert_eq!(name(unknown, Language::German), "ZZ");
    }
}
