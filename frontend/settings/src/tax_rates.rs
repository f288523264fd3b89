//! The shop's tax rates by place, class and day, and which of them applies to a supply.

pub(crate) mod line;

use super::{Destination, typed};
use domain::calendar::Date;
use domain::customer::Country;
use domain::tax::{Exemption, Tax, TaxClass, TaxRate};
use line::{RateLine, Start};
use std::collections::{BTreeMap, BTreeSet};
use text::Texts;

/// The member states of the European Union.
const EU: [&str; 27] = [
    "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE", "IT", "LT", "LU", "LV",
    "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK",
];

/// The tax rates of a shop.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct TaxRates(Vec<RateLine>);

/// A supply whose rates are looked up.
#[derive(Clone, Copy)]
pub(super) struct Supply<'a> {
    /// Where the shop is.
    pub(super) home: Option<&'a Destination>,
    /// Where the goods go.
    pub(super) place: &'a Destination,
    pub(super) day: Date,
    pub(super) is_tax_added: bool,
}

impl TaxRates {
    pub(super) fn read(text: &str, texts: Texts) -> Result<Self, String> {
        typed::lines(text).map(|line| RateLine::read(line, texts)).collect::<Result<_, _>>().map(Self)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// `books`, `standard`, and the shop's own classes.
    pub(super) fn classes(&self) -> Vec<TaxClass> {
        let mut classes = vec![TaxClass::BOOKS, TaxClass::STANDARD];
        let own: BTreeSet<&TaxClass> =
            self.0.iter().map(|line| &line.class).filter(|class| !classes.contains(class)).collect();
        classes.extend(own.into_iter().cloned());
        classes
    }

    /// Whether the rates differ within this country.
    pub(super) fn has_regions(&self, country: Country) -> bool {
        self.0.iter().any(|line| line.place.country == country && line.place.region.is_some())
    }

    /// The rate of each class that has one for this supply.
    pub(super) fn for_supply(&self, supply: Supply<'_>) -> BTreeMap<TaxClass, Tax> {
        let with_tax = |class: TaxClass| self.tax(supply, &class).map(|tax| (class, tax));
        self.classes().into_iter().filter_map(with_tax).collect()
    }

    /// A place without a rate gets that of the shop's own place, unless tax is added: that is owed only where the goods go,
    /// and goods for another country are an export.
    fn tax(&self, supply: Supply<'_>, class: &TaxClass) -> Option<Tax> {
        let at = |place: &Destination| {
            let own = self.line(place, class, supply.day).map(|line| with_reason(line, supply));
            // An export or a small business has no tax on any goods.
            let of_books = || self.line(place, &TaxClass::BOOKS, supply.day).map(|line| with_reason(line, supply));
            own.or_else(|| of_books().filter(|tax| tax.exemption.is_some_and(|reason| reason != Exemption::ZeroRated)))
        };
        let otherwise = |home: &Destination| match (supply.is_tax_added, home.country == supply.place.country) {
            (false, _) => at(home),
            (true, false) => (class.is_books() && !self.is_empty()).then(|| Exemption::Export.into()),
            (true, true) => None,
        };
        at(supply.place).or_else(|| otherwise(supply.home?))
    }

    /// The line of the region, or else of the country. A region that taxes books taxes other goods like them, unless it has a
    /// line for those.
    fn line(&self, place: &Destination, class: &TaxClass, day: Date) -> Option<&RateLine> {
        let latest = |region: Option<&String>, class: &TaxClass| {
            let is_there =
                |line: &&RateLine| line.place.country == place.country && line.place.region.as_ref() == region;
            let lines = self.0.iter().filter(is_there).filter(|line| line.class == *class && line.has_begun(day));
            lines.max_by_key(|line| line.start)
        };
        let fallbacks: &[TaxClass] = if class.is_books() { &[] } else { &[TaxClass::STANDARD, TaxClass::BOOKS] };
        let in_region = |region| std::iter::once(class).chain(fallbacks).find_map(|class| latest(Some(region), class));
        place.region.as_ref().and_then(in_region).or_else(|| latest(None, class))
    }

    /// Whether a class has a rate of its own at this place.
    pub(super) fn has_rate(&self, place: &Destination, class: &TaxClass, day: Date) -> bool {
        self.line(place, class, day).is_some()
    }

    /// Whether books have the rate zero at this place, and the line does not say why.
    pub(super) fn has_zero_without_reason(&self, place: &Destination, day: Date) -> bool {
        self.line(place, &TaxClass::BOOKS, day).is_some_and(|line| line.tax == TaxRate::ZERO.into())
    }

    /// Returns the first line that can't be meant, with the cause.
    pub(super) fn mistake(&self, texts: Texts) -> Option<String> {
        let mut seen = BTreeMap::new();
        self.0.iter().find_map(|line| {
            if line.start == Start::Unclear {
                return Some(texts.setup().short_year(&line.text));
            }
            if let Some(percent) = line.rate_as_fraction() {
                return Some(texts.setup().fraction(&line.text, percent, line.tax.rate));
            }
            let other = seen.insert((line.place.country, &line.place.region, &line.class, line.start), &line.text)?;
            Some(texts.setup().two_rates(&line.place, other, &line.text))
        })
    }
}

/// A rate of zero without a reason is an export if the goods leave the shop's country and the EU. Otherwise the goods are
/// zero-rated. A state without sales tax needs no reason.
fn with_reason(line: &RateLine, supply: Supply<'_>) -> Tax {
    if line.tax != TaxRate::ZERO.into() {
        return line.tax;
    }
    let is_in_eu = |country: Country| EU.contains(&country.to_string().as_str());
    let there = line.place.country;
    match supply.home.map(|home| home.country) {
        Some(home) if home != there && !(is_in_eu(home) && is_in_eu(there)) => Exemption::Export.into(),
        _ if supply.is_tax_added => line.tax,
        _ => Exemption::ZeroRated.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::ItemId;
    use domain::calendar::parse_day;
    use domain::tax::Taxes;
    use text::ENGLISH;

    fn place(text: &str) -> Destination {
        Destination { country: text[..2].parse().expect("a country"), region: text.get(3..).map(str::to_owned) }
    }

    /// Returns the tax of books, standard goods and e-books that go from `home` to a place. Shops in the US add tax.
    fn taxes(lines: &str, home: &str, to: &str, day: &str) -> [String; 3] {
        let rates = TaxRates::read(lines, ENGLISH).expect("rates");
        let day = parse_day(day).expect("a day");
        let supply = Supply { home: Some(&place(home)), place: &place(to), day, is_tax_added: home.starts_with("US") };
        ["books", "standard", "e-books"].map(|class| {
            let classes = vec![(ItemId(1), class.parse().expect("a class"))];
            let tax = Taxes { rates: rates.for_supply(supply), classes, ..Taxes::default() }.tax(ItemId(1));
            tax.map_or("none".into(), |tax| tax.exemption.map_or(tax.rate.to_string(), |reason| reason.as_str().into()))
        })
    }

    #[test]
    fn a_rate_applies_from_its_first_day() {
        let lines = "DE 9,5 ab 1.1.2027\nDE 7 %\nDE standard 19\nDE e-books 5 from 2027-01-01";
        assert_eq!(taxes(lines, "DE", "DE", "2026-12-31"), ["7", "19", "19"]);
        assert_eq!(taxes(lines, "DE", "DE", "2027-01-01"), ["9.5", "19", "5"]);
    }

    #[test]
    fn a_country_without_a_rate_gets_that_of_the_shop() {
        let to = |country| taxes("DE 7\nDE standard 19\nAT 10\nAT standard 20\nFR 5,5", "DE", country, "2027-01-01");
        assert_eq!([to("AT"), to("FR"), to("PL")], [["10", "20", "20"], ["5.5", "19", "19"], ["7", "19", "19"]]);
    }

    #[test]
    fn a_rate_of_zero_has_a_reason() {
        let to = |country| taxes("DE 7\nDE standard 19\nCH 0\nIE 0", "DE", country, "2027-01-01");
        assert_eq!([to("CH"), to("IE")], [["export"; 3], ["zero-rated", "19", "19"]]);
        assert_eq!(taxes("GB 0\nGB standard 20", "GB", "GB", "2027-01-01"), ["zero-rated", "20", "20"]);
        assert_eq!(taxes("de 0 Kleinunternehmer", "DE", "AT", "2027-01-01"), ["small-business"; 3]);
    }

    #[test]
    fn added_tax_is_that_of_the_state() {
        let lines = "US New York 8.875\nus-il\t6,25 %\nUS IL e-books 1\nUS-OR 0";
        let to = |state| taxes(lines, "US-NY", state, "2027-01-01");
        assert_eq!([to("US-NY"), to("US-IL")], [["8.875"; 3], ["6.25", "6.25", "1"]]);
        assert_eq!([to("US-OR"), to("US-TX"), to("CA-ON")], [["0"; 3], ["none"; 3], ["export"; 3]]);
    }

    #[test]
    fn an_unreadable_line_is_named() {
        for wrong in
            ["DE", "DE x", "DE 7 from today", "DE 7 from 2027-02-30", "DE 101", "DE 7 export", "DE 0 why", "DE -7"]
        {
            let error = TaxRates::read(&format!("AT 10\n{wrong}"), ENGLISH).expect_err(wrong);
            assert!(error.contains(&format!("“{wrong}”")), "{error}");
        }
    }

    #[test]
    fn lines_that_can_not_be_meant_are_found() {
        let mistake = |lines| TaxRates::read(lines, ENGLISH).expect("rates").mistake(ENGLISH).unwrap_or_default();
        for (lines, cause) in [
            ("DE 7\nDE 19", "DE has two lines"),
            ("US-NY 4 from 2027-01-01\nUS-NY books 5 from 1.1.2027", "US-NY has two lines"),
            ("DE 7\nDE 9 from 01-01-27", "four digits"),
            ("DE 7\nDE 9 ab 1.1.27", "four digits"),
            ("DE 0.07", "Is 7\u{a0}% meant?"),
            ("FR 0,055", "Is 5.5\u{a0}% meant?"),
        ] {
            assert!(mistake(lines).contains(cause), "{lines}: {}", mistake(lines));
        }
        assert_eq!(mistake("DE 7\nDE standard 19\nDE 9 from 2027-01-01\nUS-NY 0.5 %"), "");
    }
}
