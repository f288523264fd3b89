//! Reads the shop's tax rates, and finds lines that can't be meant.

pub(crate) mod line;

use super::typed;
use line::read_line;
use pricing::{Start, TaxRates};
use std::collections::BTreeMap;
use text::Texts;

pub(super) fn read_rates(text: &str, texts: Texts) -> Result<TaxRates, String> {
    typed::lines(text).map(|line| read_line(line, texts)).collect::<Result<_, _>>().map(TaxRates)
}

/// Returns the first line that can't be meant, with the cause.
pub(super) fn mistake(rates: &TaxRates, texts: Texts) -> Option<String> {
    let mut seen = BTreeMap::new();
    rates.0.iter().find_map(|line| {
        if line.start == Start::Unclear {
            return Some(texts.setup().short_year(&line.text));
        }
        if let Some(percent) = line::rate_as_fraction(line) {
            return Some(texts.setup().fraction(&line.text, percent, line.tax.rate));
        }
        if rates.0.iter().any(|other| other.contradicts(line)) {
            return Some(texts.rates().other_choices().into());
        }
        let other = seen.insert((line.place.country, &line.place.region, &line.class, line.start), &line.text)?;
        Some(texts.setup().two_rates(&line.place, other, &line.text))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Setting, ShopSettings};
    use domain::ItemId;
    use domain::calendar::parse_day;
    use domain::tax::TaxClass;
    use domain::tax::Taxes;
    use pricing::{Destination, Supply, TaxInPrices};
    use text::ENGLISH;

    fn place(text: &str) -> Destination {
        Destination::new(text[..2].parse().expect("a country"), text.get(3..))
    }

    /// Returns the tax of books, standard goods and e-books that go from `home` to a place. Shops in the US add tax.
    fn taxes(lines: &str, home: &str, to: &str, day: &str) -> [String; 3] {
        let rates = read_rates(lines, ENGLISH).expect("rates");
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
            let error = read_rates(&format!("AT 10\n{wrong}"), ENGLISH).expect_err(wrong);
            assert!(error.contains(&format!("“{wrong}”")), "{error}");
        }
    }

    #[test]
    fn lines_that_can_not_be_meant_are_found() {
        let mistake = |lines| mistake(&read_rates(lines, ENGLISH).expect("rates"), ENGLISH).unwrap_or_default();
        for (lines, cause) in [
            ("DE 7\nDE 19", "DE has two rates"),
            ("US-NY 4 from 2027-01-01\nUS-NY books 5 from 1.1.2027", "US-NY has two rates"),
            ("DE 7\nDE 9 from 01-01-27", "four digits"),
            ("DE 7\nDE 9 ab 1.1.27", "four digits"),
            ("DE 0.07", "did you mean 7%?"),
            ("FR 0,055", "did you mean 5.5%?"),
        ] {
            assert!(mistake(lines).contains(cause), "{lines}: {}", mistake(lines));
        }
        assert_eq!(mistake("DE 7\nDE standard 19\nDE 9 from 2027-01-01\nUS-NY 0.5 %"), "");
    }

    #[test]
    fn tax_is_named_only_where_it_is_charged() {
        let (books, both) = (&[TaxClass::BOOKS][..], &[TaxClass::BOOKS, TaxClass::STANDARD][..]);
        for (country, vat, mode, classes, expected) in [
            ("DE", "", "", both, TaxInPrices::NotCharged),
            ("DE", "DE 7", "", books, TaxInPrices::Included),
            ("GB", "GB 0\nGB standard 20", "", books, TaxInPrices::NotCharged),
            ("GB", "GB 0\nGB standard 20", "", both, TaxInPrices::Included),
            ("US", "US 0", "added", books, TaxInPrices::NotCharged),
            ("US", "US 0\nUS-NY 8.875", "added", books, TaxInPrices::Added),
        ] {
            let delivery = format!("{country} 5");
            let texts = [("country", country), ("vat", vat), ("tax_mode", mode), ("delivery", delivery.as_str())];
            let texts = texts.map(|(name, text)| (Setting::named(name).expect("a setting"), text.to_owned()));
            let settings = ShopSettings::read(texts.into(), ENGLISH).expect("valid settings");
            assert_eq!(settings.pricing.tax_in_prices(classes, settings.today(), "$"), expected, "{vat}");
        }
    }
}
