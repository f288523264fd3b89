//! The postal codes that a delivery rate is limited to: a whole code, a part up to its space (`OX1`), or a beginning (`537*`).
//!
//! In Britain, an area also covers its districts (`OX`), a district its lettered parts (`EC1`), and a sector its codes (`OX1 2`).

use super::AddressFormat;
use super::postal_code::normal_postal_code;
use crate::customer::Country;

/// Returns an area as it is compared; `None` if no code of the country can lie in it.
pub fn normal_area(country: Country, text: &str) -> Option<String> {
    let text = text.trim().to_uppercase();
    let (start, star) = text.strip_suffix('*').map_or((text.as_str(), ""), |start| (start.trim_end(), "*"));
    let patterns = AddressFormat::from_country(country).postal_code?.patterns;
    if start.is_empty() || start.contains('*') {
        return None;
    }
    if patterns.is_empty() {
        return Some(format!("{start}{star}"));
    }
    let has_space = start.contains([' ', '-']);
    let readings = patterns.iter().filter_map(|pattern| fill_start(pattern, start));
    let is_part = |(filled, rest): &(String, &str)| {
        !star.is_empty() || rest.starts_with([' ', '-']) || is_british_part(country, filled)
    };
    let readings: Vec<String> = readings.filter(is_part).map(|(filled, _)| filled).collect();
    // `OX12` is a district, and not the sector `OX1 2`.
    let reading = readings.iter().find(|filled| *filled == start).or(readings.first().filter(|_| !has_space));
    normal_postal_code(country, start).filter(|_| star.is_empty()).or_else(|| Some(format!("{}{star}", reading?)))
}

/// Whether a beginning is an area, a district or a sector.
fn is_british_part(country: Country, start: &str) -> bool {
    country.as_str() == "GB" && (!start.contains(' ') || start.ends_with(|last: char| last.is_ascii_digit()))
}

/// Returns a beginning with the separators of a pattern, and the rest of that pattern.
fn fill_start<'a>(pattern: &'a str, start: &str) -> Option<(String, &'a str)> {
    let mut letters = start.chars().filter(|letter| !matches!(letter, ' ' | '-')).peekable();
    let mut filled = String::new();
    for (at, place) in pattern.char_indices() {
        if letters.peek().is_none() {
            return Some((filled, &pattern[at..]));
        }
        filled.push(super::postal_code::fill_place(place, &mut letters)?);
    }
    letters.peek().is_none().then_some((filled, ""))
}

/// Whether a code, as the post writes it, lies in an area.
pub fn area_covers(country: Country, area: &str, code: &str) -> bool {
    let code = code.to_uppercase();
    let Some(rest) = code.strip_prefix(area.trim_end_matches('*')) else { return false };
    let is_digit = |letter: Option<char>| letter.is_some_and(|letter| letter.is_ascii_digit());
    let ends_part = is_digit(area.chars().last()) != is_digit(rest.chars().next()) && is_british_part(country, area);
    area.ends_with('*') || rest.is_empty() || rest.starts_with([' ', '-']) || ends_part
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_area_covers_the_codes_that_it_names() {
        for (country, area, inside, outside) in [
            ("GB", "ox1 2*", "OX1 2AB", "OX1 4AA"),
            ("GB", "OX1 2", "OX1 2AB", "OX12 1AB"),
            ("GB", "OX1", "OX1 4AA", "OX14 1AA"),
            ("GB", "OX12", "OX12 1AB", "OX1 2AB"),
            ("GB", "EC1", "EC1A 1BB", "EC2A 1BB"),
            ("GB", "OX", "OX14 1AA", "O1 1AA"),
            ("GB", "N", "N1 1AA", "NW1 1AA"),
            ("NL", "1012A*", "1012 AB", "1012 BA"),
            ("NL", "1012", "1012 AB", "1013 AB"),
            ("CA", "k1a0*", "K1A 0B1", "K1A 1B1"),
            ("US", "53703", "53703-1234", "53704"),
        ] {
            let country = country.parse().expect("a country");
            let area = normal_area(country, area).unwrap_or_else(|| panic!("{area} is refused"));
            assert_eq!([inside, outside].map(|code| area_covers(country, &area, code)), [true, false], "{area}");
        }
    }

    #[test]
    fn an_area_without_codes_is_refused() {
        for (country, area) in [("GB", "2*"), ("GB", "2AB"), ("NL", "101"), ("CA", "K1"), ("US", "AB*"), ("US", "*")] {
            assert_eq!(normal_area(country.parse().expect("a country"), area), None, "{area}");
        }
    }
}
