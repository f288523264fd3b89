//! The states and provinces of the countries whose addresses and taxes need them, by the codes of their postal services.

use crate::characters::to_half_width;
use crate::customer::Country;

/// The code and the English name of a region.
pub type Region = (&'static str, &'static str);

/// What a country calls its regions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RegionName {
    State,
    Province,
    County,
    Prefecture,
    Emirate,
    Region,
}

/// The regions in the addresses of a country.
#[derive(Clone, Copy, Debug)]
pub struct RegionFormat {
    pub name: RegionName,
    /// Whether every address names one.
    pub is_required: bool,
}

/// Returns the regions of a country by name; none if the shop has no list of them.
pub fn regions(country: Country) -> &'static [Region] {
    match country.as_str() {
        "AU" => AUSTRALIA,
        "CA" => CANADA,
        "US" => UNITED_STATES,
        _ => &[],
    }
}

/// Whether the shop has a list of the country's regions.
pub fn has_regions(country: Country) -> bool {
    !regions(country).is_empty()
}

/// Returns the code of the region with this code or name: `IL` for `il`, `US-IL` and `Illinois`.
pub fn region_code(country: Country, text: &str) -> Option<&'static str> {
    let key = comparison_key(text);
    let is_named = |(code, name): &&Region| {
        key == *code || key.strip_prefix(country.as_str()) == Some(*code) || key == comparison_key(name)
    };
    regions(country).iter().find(is_named).map(|(code, _)| *code)
}

/// Splits `Springfield IL` or `Portland, Oregon` into the town and the code of its region.
///
/// The name of a region counts only after a comma: Port Washington is not in Washington.
pub fn split_region(country: Country, city: &str) -> Option<(&str, &'static str)> {
    let after_comma = city.rsplit_once(',').and_then(|(town, rest)| Some((town, region_code(country, rest)?)));
    let (town, code) = after_comma.or_else(|| {
        let (town, word) = city.trim_end().rsplit_once(char::is_whitespace)?;
        Some((town, region_code(country, word).filter(|code| *code == comparison_key(word))?))
    })?;
    Some((town.trim(), code)).filter(|(town, _)| !town.is_empty())
}

/// Returns the letters of a text as capitals, without the accent of Québec.
fn comparison_key(text: &str) -> String {
    let letters: String = text.chars().map(to_half_width).filter(|letter| letter.is_alphanumeric()).collect();
    letters.to_uppercase().replace('É', "E")
}

const AUSTRALIA: &[Region] = &[
    ("ACT", "Australian Capital Territory"),
    ("NSW", "New South Wales"),
    ("NT", "Northern Territory"),
    ("QLD", "Queensland"),
    ("SA", "South Australia"),
    ("TAS", "Tasmania"),
    ("VIC", "Victoria"),
    ("WA", "Western Australia"),
];

const CANADA: &[Region] = &[
    ("AB", "Alberta"),
    ("BC", "British Columbia"),
    ("MB", "Manitoba"),
    ("NB", "New Brunswick"),
    ("NL", "Newfoundland and Labrador"),
    ("NT", "Northwest Territories"),
    ("NS", "Nova Scotia"),
    ("NU", "Nunavut"),
    ("ON", "Ontario"),
    ("PE", "Prince Edward Island"),
    ("QC", "Quebec"),
    ("SK", "Saskatchewan"),
    ("YT", "Yukon"),
];

const UNITED_STATES: &[Region] = &[
    ("AL", "Alabama"),
    ("AK", "Alaska"),
    ("AS", "American Samoa"),
    ("AZ", "Arizona"),
    ("AR", "Arkansas"),
    ("AA", "Armed Forces Americas"),
    ("AE", "Armed Forces Europe"),
    ("AP", "Armed Forces Pacific"),
    ("CA", "California"),
    ("CO", "Colorado"),
    ("CT", "Connecticut"),
    ("DE", "Delaware"),
    ("DC", "District of Columbia"),
    ("FL", "Florida"),
    ("GA", "Georgia"),
    ("GU", "Guam"),
    ("HI", "Hawaii"),
    ("ID", "Idaho"),
    ("IL", "Illinois"),
    ("IN", "Indiana"),
    ("IA", "Iowa"),
    ("KS", "Kansas"),
    ("KY", "Kentucky"),
    ("LA", "Louisiana"),
    ("ME", "Maine"),
    ("MH", "Marshall Islands"),
    ("MD", "Maryland"),
    ("MA", "Massachusetts"),
    ("MI", "Michigan"),
    ("FM", "Micronesia"),
    ("MN", "Minnesota"),
    ("MS", "Mississippi"),
    ("MO", "Missouri"),
    ("MT", "Montana"),
    ("NE", "Nebraska"),
    ("NV", "Nevada"),
    ("NH", "New Hampshire"),
    ("NJ", "New Jersey"),
    ("NM", "New Mexico"),
    ("NY", "New York"),
    ("NC", "North Carolina"),
    ("ND", "North Dakota"),
    ("MP", "Northern Mariana Islands"),
    ("OH", "Ohio"),
    ("OK", "Oklahoma"),
    ("OR", "Oregon"),
    ("PW", "Palau"),
    ("PA", "Pennsylvania"),
    ("PR", "Puerto Rico"),
    ("RI", "Rhode Island"),
    ("SC", "South Carolina"),
    ("SD", "South Dakota"),
    ("TN", "Tennessee"),
    ("TX", "Texas"),
    ("UT", "Utah"),
    ("VT", "Vermont"),
    ("VI", "Virgin Islands"),
    ("VA", "Virginia"),
    ("WA", "Washington"),
    ("WV", "West Virginia"),
    ("WI", "Wisconsin"),
    ("WY", "Wyoming"),
];

#[cfg(test)]
mod tests {
    use super::*;

    fn country(code: &str) -> Country {
        code.parse().expect("a country")
    }

    #[test]
    fn a_region_is_found_by_code_or_name() {
        for (land, text, code) in [
            ("US", "il", Some("IL")),
            ("US", " Illinois ", Some("IL")),
            ("US", "US-IL", Some("IL")),
            ("US", "N.Y.", Some("NY")),
            ("US", "new  york", Some("NY")),
            ("CA", "Québec", Some("QC")),
            ("AU", "Vic.", Some("VIC")),
            ("US", "Ontario", None),
            ("US", "", None),
            ("DE", "IL", None),
        ] {
            assert_eq!(region_code(country(land), text), code, "{text}");
        }
    }

    #[test]
    fn a_region_is_split_from_the_end_of_a_town() {
        for (land, city, parts) in [
            ("US", "Springfield IL", Some(("Springfield", "IL"))),
            ("US", "Portland,OR", Some(("Portland", "OR"))),
            ("US", "New York, New York", Some(("New York", "NY"))),
            ("US", "Washington D.C.", Some(("Washington", "DC"))),
            ("AU", "Surry Hills NSW", Some(("Surry Hills", "NSW"))),
            ("US", "Port Washington", None),
            ("US", "Washington", None),
            ("US", ", IL", None),
            ("GB", "London IL", None),
        ] {
            assert_eq!(split_region(country(land), city), parts, "{city}");
        }
    }
}
