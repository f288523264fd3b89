//! A rate of VAT or sales tax.

use crate::NotValid;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use std::fmt;
use std::str::FromStr;

const EXPECTED: NotValid =
    NotValid("a tax rate must be a percentage from 0 to 100 with at most three decimals, such as 5.5");
/// 100 % in thousandths of a percent.
const WHOLE: u32 = 100_000;

/// A rate in thousandths of a percent.
///
/// In JSON it is a number of hundredths of a percent: 7 % are `700`, 8.875 % are `887.5`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TaxRate(u32);

impl TaxRate {
    pub const ZERO: Self = Self(0);

    /// The rate in thousandths of a percent: 5500 is 5.5 %.
    pub const fn thousandths(self) -> u32 {
        self.0
    }

    /// The tax that a price with tax contains, as a multiple of `unit`. A half is rounded up.
    pub fn within(self, cents: u64, unit: u64) -> u64 {
        rounded_fraction(cents, self.0, WHOLE + self.0, unit)
    }

    /// The tax on a price without tax, as a multiple of `unit`. A half is rounded up.
    pub fn on_top_of(self, cents: u64, unit: u64) -> u64 {
        rounded_fraction(cents, self.0, WHOLE, unit)
    }
}

fn rounded_fraction(cents: u64, numerator: u32, denominator: u32, unit: u64) -> u64 {
    let divisor = u128::from(denominator) * u128::from(unit);
    let units = (u128::from(cents) * u128::from(numerator) * 2 + divisor) / (divisor * 2);
    u64::try_from(units * u128::from(unit)).unwrap_or(cents)
}

/// Reads a number with at most `places` decimals, as a multiple of its last place.
fn scaled(text: &str, places: usize) -> Result<TaxRate, NotValid> {
    let (whole, decimals) = text.split_once('.').unwrap_or((text, "0"));
    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    if !is_number(whole) || !is_number(decimals) || decimals.len() > places {
        return Err(EXPECTED);
    }
    format!("{whole}{decimals:0<places$}").parse().ok().filter(|rate| *rate <= WHOLE).map(TaxRate).ok_or(EXPECTED)
}

impl Serialize for TaxRate {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if self.0.is_multiple_of(10) {
            to.serialize_u32(self.0 / 10)
        } else {
            to.serialize_f64(f64::from(self.0) / 10.0)
        }
    }
}

impl<'de> Deserialize<'de> for TaxRate {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        scaled(&serde_json::Number::deserialize(from)?.to_string(), 1).map_err(de::Error::custom)
    }
}

/// Without zeros at the end: `7`, `5.5`.
impl fmt::Display for TaxRate {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:03}", self.0 / 1000, self.0 % 1000);
        to.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}

impl FromStr for TaxRate {
    type Err = NotValid;
    fn from_str(text: &str) -> Result<Self, NotValid> {
        scaled(text, 3)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rate(text: &str) -> TaxRate {
        text.parse().expect("a rate")
    }

    #[test]
    fn a_rate_is_read_and_written_as_a_percentage() {
        for text in ["7", "5.5", "0", "8.875", "100"] {
            assert_eq!(rate(text).to_string(), text);
        }
        assert_eq!(rate("20.00"), rate("20"));
        for wrong in ["", "-1", "100.01", "7.1255", "seven", "7.", "99999999999"] {
            assert!(wrong.parse::<TaxRate>().is_err(), "{wrong:?}");
        }
    }

    #[test]
    fn every_rate_survives_json_as_hundredths() {
        assert_eq!(serde_json::json!([rate("7"), rate("8.875")]).to_string(), "[700,887.5]");
        for rate in (0..=WHOLE).map(TaxRate) {
            let json = serde_json::to_string(&rate).expect("a number");
            assert_eq!(serde_json::from_str::<TaxRate>(&json).expect("a rate"), rate);
        }
        assert!(serde_json::from_str::<TaxRate>("10001").is_err());
    }

    #[test]
    fn tax_is_rounded_to_the_smallest_coin() {
        assert_eq!([rate("7").within(10_700, 1), rate("19").within(1_000, 1), rate("100").within(7, 1)], [700, 160, 4]);
        assert_eq!(rate("8.875").on_top_of(1_299, 1), 115);
        assert_eq!(rate("10").within(123_400, 100), 11_200, "1,234 yen contain 112 yen");
    }
}
