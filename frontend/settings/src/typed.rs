//! Reads countries, amounts and time zones as people type and paste them. Errors are in the reader's language.

use domain::Money;
use domain::address::region_code;
use domain::calendar::Zone;
use domain::customer::Country;
use std::str::FromStr;
use text::{Texts, countries};

/// Returns the lines that are not empty, with one plain space between their words.
pub(super) fn lines(text: &str) -> impl Iterator<Item = String> {
    let is_space = |letter: char| letter.is_whitespace() || matches!(letter, '\u{200b}' | '\u{feff}');
    let words = move |line: &str| line.split(is_space).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    text.lines().map(words).filter(|line| !line.is_empty())
}

/// Splits a line into its leading letters and the rest, without the separator between them.
pub(super) fn split_country(line: &str) -> (&str, &str) {
    let (country, rest) = line.split_at(line.find(|letter: char| !letter.is_alphabetic()).unwrap_or(line.len()));
    (country, rest.trim_start_matches([' ', ':', ';', ',', '=']))
}

/// Whether a word is `from` in one of the shop's languages.
pub(super) fn is_from(word: &str) -> bool {
    ["from", "ab"].iter().any(|from| word.eq_ignore_ascii_case(from))
}

/// Reads the code of a country in any letter case. For a name or another usual code, the error suggests the right one.
pub(super) fn country(text: &str, texts: Texts) -> Result<Country, String> {
    let code = text.to_uppercase();
    if let Some(country) = code.parse().ok().filter(|country| countries::is_known(*country)) {
        return Ok(country);
    }
    let usual = match code.as_str() {
        "UK" | "GBR" | "ENGLAND" | "SCOTLAND" | "WALES" | "GREAT BRITAIN" => "GB",
        "USA" => "US",
        "D" | "DEU" => "DE",
        "A" | "AUT" => "AT",
        "EL" => "GR",
        _ => "",
    };
    Err(match usual.parse().ok().or_else(|| countries::find(text)) {
        Some(country) => texts.setup().country_suggestion(text, country, countries::name(country, texts.language)),
        None => texts.setup().no_country(text),
    })
}

/// Reads the code or name of a state or province, and returns its code.
pub(super) fn region(country: Country, text: &str, texts: Texts) -> Result<String, String> {
    let wrong = || texts.setup().no_region(text, countries::name(country, texts.language));
    region_code(country, text).map(str::to_owned).ok_or_else(wrong)
}

pub(super) fn is_free(text: &str) -> bool {
    ["free", "frei", "kostenlos", "gratis"].iter().any(|word| text.trim().eq_ignore_ascii_case(word))
}

/// Reads an amount in the text of a setting, which may be stored with any short currency: `3,90 €`, `990 Ft`, `free`.
pub(super) fn amount(text: &str) -> Option<Money> {
    if is_free(text) {
        return Some(Money::default());
    }
    let is_number = |letter: char| letter.is_ascii_digit() || matches!(letter, '-' | '.' | ',' | '%');
    let number = text.trim_matches(|letter| !is_number(letter));
    let currency_letters =
        text.chars().filter(|letter| *letter != ' ').count() - number.replace(' ', "").chars().count();
    Money::typed(number).ok().filter(|_| currency_letters <= 3)
}

/// Reads a whole number, also with its unit: `14 days`, `14 Tage`.
pub(super) fn number<T: FromStr>(text: &str) -> Option<T> {
    let (number, unit) = text.split_at(text.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(text.len()));
    let is_unit =
        ["", "day", "days", "tag", "tage", "year", "years", "jahr", "jahre"].contains(&&*unit.trim().to_lowercase());
    number.parse().ok().filter(|_| is_unit)
}

/// Reads the name of a time zone, or of the city in it.
pub(super) fn zone(text: &str, texts: Texts) -> Result<Zone, String> {
    let name = text.replace(' ', "_");
    let has_city = |zone: &String| zone.rsplit('/').next().is_some_and(|city| city.eq_ignore_ascii_case(&name));
    let by_city = || Zone::names().find(has_city)?.parse().ok();
    name.parse().ok().or_else(by_city).ok_or_else(|| texts.setup().no_zone(text))
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::ENGLISH;

    #[test]
    fn an_amount_may_have_its_currency() {
        for text in ["3,90", "3.90 €", "€3.90", "EUR 3,90", "3,90EUR"] {
            assert_eq!(amount(text).map(Money::cents), Some(390), "{text}");
        }
        assert_eq!(["3,-", "Frei"].map(|text| amount(text).map(Money::cents)), [Some(300), Some(0)]);
        for wrong in ["", "three", "-3", "3 %", "1,000", "3.90 from 30", "3.90 per book"] {
            assert_eq!(amount(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn the_code_of_a_country_is_suggested() {
        assert_eq!(country("de", ENGLISH).map(String::from).as_deref(), Ok("DE"));
        for (text, code) in [("UK", "GB"), ("usa", "US"), ("Österreich", "AT"), ("germany", "DE")] {
            let error = country(text, ENGLISH).expect_err(text);
            assert!(error.contains(&format!("Use {code} for")), "{error}");
        }
        assert!(country("ZZ", ENGLISH).is_err());
    }

    #[test]
    fn a_number_may_have_its_unit() {
        assert_eq!(
            ["14", "14 Tage", "14days", "2 weeks", "1.5", ""].map(number::<u8>),
            [Some(14), Some(14), Some(14), None, None, None]
        );
    }

    #[test]
    fn a_zone_is_found_by_its_city() {
        assert_eq!(zone("new york", ENGLISH).map(String::from).as_deref(), Ok("America/New_York"));
        assert!(zone("Atlantis", ENGLISH).is_err());
    }
}
