//! Value added tax. All prices of the shop include it.

use crate::NotValid;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

const EXPECTED: &str = "a VAT rate is a percentage from 0 to 100 with at most two decimals, such as 5.5";

/// A rate in hundredths of a percent: 550 is 5.5 %.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "u16", into = "u16")]
pub struct VatRate(u16);

impl VatRate {
    const MAX: u16 = 100 * 100;

    /// The tax that a price with tax contains, in cents. A half cent is rounded up.
    pub fn within(self, cents: u64) -> u64 {
        let (rate, whole) = (u128::from(self.0), u128::from(Self::MAX) + u128::from(self.0));
        let tax = (u128::from(cents) * rate * 2 + whole) / (whole * 2);
        // It is at most half of the price.
        u64::try_from(tax).unwrap_or(cents)
    }
}

impl TryFrom<u16> for VatRate {
    type Error = NotValid;
    fn try_from(hundredths: u16) -> Result<Self, NotValid> {
        if hundredths <= Self::MAX { Ok(Self(hundredths)) } else { Err(NotValid(EXPECTED)) }
    }
}

impl From<VatRate> for u16 {
    fn from(rate: VatRate) -> Self {
        rate.0
    }
}

/// Without zeros at the end: `7`, `5.5`.
impl fmt::Display for VatRate {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:02}", self.0 / 100, self.0 % 100);
        to.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}

impl FromStr for VatRate {
    type Err = NotValid;
    fn from_str(text: &str) -> Result<Self, NotValid> {
        let hundredths = text.parse::<crate::Money>().map_err(|_| NotValid(EXPECTED))?.cents();
        u16::try_from(hundredths).map_err(|_| NotValid(EXPECTED))?.try_into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rate(text: &str) -> VatRate {
        text.parse().expect("a rate")
    }

    #[test]
    fn a_rate_is_read_and_written_as_a_percentage() {
        for (text, shown) in [("7", "7"), ("5.5", "5.5"), ("0", "0"), ("20.00", "20"), ("8.25", "8.25"), ("100", "100")]
        {
            assert_eq!(rate(text).to_string(), shown);
        }
        for wrong in ["", "-1", "100.01", "7.125", "seven"] {
            assert!(wrong.parse::<VatRate>().is_err(), "{wrong:?}");
        }
        assert!(serde_json::from_str::<VatRate>("10001").is_err());
    }

    #[test]
    fn a_price_contains_its_tax() {
        // 107.00 with 7 % are 100.00 and 7.00.
        assert_eq!((rate("7").within(10_700), rate("19").within(1_000), rate("0").within(1_000)), (700, 160, 0));
        // 0.07 with 100 % contain 0.035.
        assert_eq!((rate("100").within(7), rate("100").within(u64::MAX)), (4, u64::MAX / 2 + 1));
    }
}
