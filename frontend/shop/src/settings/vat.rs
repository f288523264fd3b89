//! The VAT rates of books: a line per country, and one more for each change, such as `DE 7` and `DE 9 from 2027-01-01`.

use super::read_country;
use domain::VatRate;
use domain::customer::Country;
use std::str::FromStr;
use time::{Date, Month};

/// The VAT rates of books by country and date.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VatRates(Vec<(Country, Option<Date>, VatRate)>);

impl VatRates {
    /// The rate in this country on this day.
    pub fn rate(&self, country: Country, on: Date) -> Option<VatRate> {
        let valid = self.0.iter().filter(|(of, from, _)| *of == country && from.is_none_or(|from| from <= on));
        valid.max_by_key(|(_, from, _)| *from).map(|(.., rate)| *rate)
    }
}

impl FromStr for VatRates {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
        lines.map(rate).collect::<Result<_, _>>().map(Self)
    }
}

fn rate(line: &str) -> Result<(Country, Option<Date>, VatRate), String> {
    let wrong = || format!("“{line}” is no VAT rate. Write it like “DE 7” or “DE 7 from 2027-01-01”.");
    let (country, rest) = line.split_once(' ').ok_or_else(wrong)?;
    let (rate, from) = rest.split_once(" from ").map_or((rest, None), |(rate, from)| (rate, Some(from)));
    let from = from.map(|from| date(from).ok_or_else(wrong)).transpose()?;
    let rate = rate.trim_end_matches(['%', ' ']).trim().replace(',', ".").parse().map_err(|_| wrong())?;
    Ok((read_country(country)?, from, rate))
}

/// Reads `2027-01-01`.
pub fn date(text: &str) -> Option<Date> {
    let mut parts = text.trim().splitn(3, '-');
    let (year, month, day) = (parts.next()?, parts.next()?, parts.next()?);
    Date::from_calendar_date(year.parse().ok()?, Month::try_from(month.parse::<u8>().ok()?).ok()?, day.parse().ok()?)
        .ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rate_is_valid_from_its_date_on() {
        let rates: VatRates = "DE 7 %\nDE 9,5 from 2027-01-01\nAT 10 from 2000-01-01".parse().expect("rates");
        let on = |country: &str, day: &str| {
            let rate = rates.rate(country.parse().expect("a country"), date(day).expect("a date"));
            rate.map(|rate| rate.to_string())
        };
        assert_eq!(on("DE", "2026-12-31").as_deref(), Some("7"));
        assert_eq!(on("DE", "2027-01-01").as_deref(), Some("9.5"));
        assert_eq!((on("AT", "1999-12-31"), on("FR", "2027-01-01")), (None, None));
    }

    #[test]
    fn a_wrong_line_is_named() {
        for wrong in ["DE", "DE x", "DE 7 from today", "DE 7 from 2027-02-30", "DE 101"] {
            let error = format!("AT 10\n{wrong}").parse::<VatRates>().expect_err(wrong);
            assert!(error.contains(&format!("“{wrong}”")), "{error}");
        }
    }
}
