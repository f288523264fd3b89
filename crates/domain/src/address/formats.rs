//! The table of address formats. A country that it lacks gets a free form, which needs only a street and a town.

use super::AddressPart::{City, Line2, PostalCode, Region, Street};
use super::{AddressFormat, AddressPart, PostalCodeFormat, PostalCodeName, RegionFormat, RegionName};
use crate::customer::Country;

type Lines = &'static [&'static [AddressPart]];

/// `10115 Berlin`, with the street directly above it.
const LINE2_FIRST: Lines = &[&[Line2], &[Street], &[PostalCode, City], &[Region]];
/// `28039 Madrid`.
const CODE_FIRST: Lines = &[&[Street], &[Line2], &[PostalCode, City], &[Region]];
/// `00144 Roma RM`.
const REGION_LAST: Lines = &[&[Street], &[Line2], &[PostalCode, City, Region]];
/// `Springfield IL 62701`.
const CODE_LAST: Lines = &[&[Street], &[Line2], &[City, Region, PostalCode]];
/// `New Delhi 110001`.
const CITY_FIRST: Lines = &[&[Street], &[Line2], &[City, PostalCode], &[Region]];
/// `London`, and below it `SW1A 1AA`.
const CODE_BELOW: Lines = &[&[Street], &[Line2], &[City], &[Region], &[PostalCode]];

const BRITISH_POSTCODES: &[&str] = &[
    "@# #@@",
    "@## #@@",
    "@#@ #@@",
    "@@# #@@",
    "@@## #@@",
    "@@#@ #@@",
    "GIR 0AA",
    "BFPO #",
    "BFPO ##",
    "BFPO ###",
    "BFPO ####",
];

impl AddressFormat {
    /// The format of countries that the table lacks.
    pub const FREE: Self = Self::new(CODE_FIRST, &[], "").with_optional_code().with_optional_region(RegionName::Region);

    pub fn from_country(country: Country) -> Self {
        use PostalCodeName::{Eircode, Pin, Postcode, Zip};
        use RegionName::{County, Emirate, Prefecture, Province, State};
        match country.as_str() {
            "AE" => Self::without_code().with_optional_region(Emirate),
            "AT" => Self::new(LINE2_FIRST, &["####"], "1010"),
            "AU" => Self::new(CODE_LAST, &["####"], "2000").with_code_name(Postcode).with_region(State),
            "BE" => Self::new(LINE2_FIRST, &["####"], "1000"),
            "BG" | "CY" | "SI" => Self::new(CODE_FIRST, &["####"], "1000"),
            "BR" => Self::new(CODE_BELOW, &["#####-###"], "01310-100").with_optional_region(State),
            "CA" => Self::new(CODE_LAST, &["@#@ #@#"], "K1A 0B1").with_region(Province),
            "CH" => Self::new(LINE2_FIRST, &["####"], "8001"),
            "CN" => Self::new(CODE_LAST, &["######"], "100000").with_optional_region(Province),
            "CZ" | "GR" | "SK" => Self::new(CODE_FIRST, &["### ##"], "110 00"),
            "DE" => Self::new(LINE2_FIRST, &["#####"], "10115"),
            "DK" | "LU" | "NO" => Self::new(LINE2_FIRST, &["####"], "1450"),
            "EE" | "HR" => Self::new(CODE_FIRST, &["#####"], "10111"),
            "ES" => Self::new(CODE_FIRST, &["#####"], "28013").with_optional_region(Province),
            "FI" => Self::new(LINE2_FIRST, &["#####"], "00100"),
            "FR" => Self::new(LINE2_FIRST, &["#####"], "75001"),
            "GB" | "GG" | "IM" | "JE" => Self::new(CODE_BELOW, BRITISH_POSTCODES, "SW1A 1AA").with_code_name(Postcode),
            "HK" | "MO" | "QA" => Self::without_code(),
            "HU" => Self::new(CODE_FIRST, &["####"], "1051"),
            "IE" => Self::new(CODE_BELOW, &["@#* ****"], "A65 F4E2")
                .with_code_name(Eircode)
                .with_optional_code()
                .with_optional_region(County),
            "IL" => Self::new(CITY_FIRST, &["#######", "#####"], "9614303").with_optional_code(),
            "IN" => Self::new(CITY_FIRST, &["######"], "110001").with_code_name(Pin).with_optional_region(State),
            "IS" => Self::new(CODE_FIRST, &["###"], "101"),
            "IT" => Self::new(REGION_LAST, &["#####"], "00144").with_optional_region(Province),
            "JP" => Self::new(CODE_LAST, &["###-####"], "100-0001").with_optional_region(Prefecture),
            "KR" => Self::new(CODE_LAST, &["#####"], "03051").with_optional_region(Province),
            "LI" => Self::new(LINE2_FIRST, &["94##"], "9490"),
            "LT" => Self::new(CODE_FIRST, &["LT-#####"], "LT-01100"),
            "LV" => Self::new(CITY_FIRST, &["LV-####"], "LV-1050"),
            "MC" => Self::new(LINE2_FIRST, &["980##"], "98000"),
            "MT" => Self::new(CODE_BELOW, &["@@@ ####", "@@@ ###", "@@@ ##", "@@ ####"], "VLT 1117"),
            "MX" => Self::new(REGION_LAST, &["#####"], "06000").with_optional_region(State),
            "NL" => Self::new(LINE2_FIRST, &["#### @@"], "1012 AB"),
            "NZ" => Self::new(CITY_FIRST, &["####"], "6011").with_code_name(Postcode),
            "PL" => Self::new(CODE_FIRST, &["##-###"], "00-950"),
            "PT" => Self::new(CODE_FIRST, &["####-###"], "1100-148"),
            "RO" => Self::new(CODE_FIRST, &["######"], "010011").with_optional_region(County),
            "SE" => Self::new(LINE2_FIRST, &["### ##"], "114 55"),
            "SG" => Self::new(CITY_FIRST, &["######"], "238880"),
            "TR" => Self::new(REGION_LAST, &["#####"], "06100").with_optional_region(Province),
            "UA" => Self::new(CODE_BELOW, &["#####"], "01001").with_optional_region(RegionName::Region),
            "US" => Self::new(CODE_LAST, &["#####", "#####-####"], "62701").with_code_name(Zip).with_region(State),
            "ZA" => Self::new(CODE_BELOW, &["####"], "0083"),
            _ => Self::FREE,
        }
    }

    const fn new(lines: Lines, patterns: &'static [&'static str], example: &'static str) -> Self {
        let postal_code = PostalCodeFormat { name: PostalCodeName::PostalCode, is_required: true, example, patterns };
        Self { lines, postal_code: Some(postal_code), region: None }
    }

    const fn without_code() -> Self {
        Self { lines: CODE_BELOW, postal_code: None, region: None }
    }

    const fn with_code_name(mut self, name: PostalCodeName) -> Self {
        if let Some(postal_code) = &mut self.postal_code {
            postal_code.name = name;
        }
        self
    }

    const fn with_optional_code(mut self) -> Self {
        if let Some(postal_code) = &mut self.postal_code {
            postal_code.is_required = false;
        }
        self
    }

    const fn with_region(self, name: RegionName) -> Self {
        Self { region: Some(RegionFormat { name, is_required: true }), ..self }
    }

    const fn with_optional_region(self, name: RegionName) -> Self {
        Self { region: Some(RegionFormat { name, is_required: false }), ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::address::has_regions;

    fn countries() -> impl Iterator<Item = Country> {
        let codes = ('A'..='Z').flat_map(|first| ('A'..='Z').map(move |second| format!("{first}{second}")));
        codes.map(|code| code.parse().expect("two capitals"))
    }

    #[test]
    fn every_label_has_each_part_once() {
        for country in countries() {
            let parts = AddressFormat::from_country(country).lines.concat();
            assert_eq!(parts.len(), 5, "{country}");
            assert!([Street, Line2, PostalCode, City, Region].iter().all(|part| parts.contains(part)), "{country}");
        }
    }

    #[test]
    fn every_example_is_a_postal_code_of_its_country() {
        for country in countries() {
            let Some(format) = AddressFormat::from_country(country).postal_code else { continue };
            assert_eq!(format.normalise(country, format.example).as_deref(), Some(format.example), "{country}");
        }
    }

    #[test]
    fn a_region_is_required_where_there_is_a_list() {
        for country in countries() {
            let is_required = AddressFormat::from_country(country).region.is_some_and(|region| region.is_required);
            assert_eq!(is_required, has_regions(country), "{country}");
        }
    }
}
