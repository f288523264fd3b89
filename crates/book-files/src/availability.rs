//! Reads what a supplier says about a title: a code of ONIX list 65, or words.

use domain::calendar::Date;
use domain::supply::Availability;

const AVAILABLE: [&str; 14] = [
    "yes",
    "y",
    "true",
    "available",
    "in stock",
    "in print",
    "to order",
    "pod",
    "print on demand",
    "ja",
    "j",
    "lieferbar",
    "sofort lieferbar",
    "auf lager",
];
const LATER: [&str; 18] = [
    "no",
    "n",
    "false",
    "out of stock",
    "unavailable",
    "not available",
    "temporarily unavailable",
    "reprinting",
    "not yet published",
    "nyp",
    "forthcoming",
    "backorder",
    "nein",
    "nicht lieferbar",
    "fehlt kurzfristig",
    "nachdruck",
    "noch nicht erschienen",
    "vorbestellbar",
];
const DISCONTINUED: [&str; 8] =
    ["out of print", "op", "o/p", "discontinued", "cancelled", "withdrawn", "vergriffen", "nicht mehr lieferbar"];

/// Returns `None` for an unknown text. `expected` counts only for a title that is missing for a while.
pub(crate) fn parse(text: &str, expected: Option<Date>) -> Option<Availability> {
    let text = text.trim().to_lowercase();
    match text.parse::<u8>() {
        // A plain 1 is a yes or a count, and no code.
        Ok(1) if text == "01" => Some(Availability::Discontinued),
        Ok(1 | 20..=23) => Some(Availability::Available),
        Ok(0 | 9..=12 | 30..=34 | 97..=99) => Some(later(expected)),
        Ok(40..=52) => Some(Availability::Discontinued),
        _ if AVAILABLE.contains(&text.as_str()) => Some(Availability::Available),
        _ if LATER.contains(&text.as_str()) => Some(later(expected)),
        _ => DISCONTINUED.contains(&text.as_str()).then_some(Availability::Discontinued),
    }
}

/// The availability of a title whose row names none. A supplier has what it lists, unless its stock or a date says otherwise.
pub(crate) fn implied(units: Option<u64>, expected: Option<Date>) -> Availability {
    match (units, expected) {
        (Some(1..), _) | (None, None) => Availability::Available,
        (Some(0) | None, _) => later(expected),
    }
}

fn later(expected: Option<Date>) -> Availability {
    expected.map_or(Availability::NoDate, Availability::Expected)
}
