//! Money: whole minor units, never a float, with the JSON form of the classic API.

mod plausible;
mod total;
mod typed;

pub use plausible::AmountKind;
pub use total::Total;
pub use typed::GROUPS;

use crate::NotValid;
use crate::message::ValueError;
use derive_more::Display;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use std::str::FromStr;

const EXPECTED: &str = "a price must be a number from 0 to 10000000 with at most two decimals";

/// An amount in hundredths of the shop's currency (cents), 0 to 1,000,000,000. This also applies to currencies without a minor
/// unit: 1500 yen are 150000 cents.
///
/// In JSON it is a number in the major unit: 1250 cents are `12.5`, 1000 cents are `10`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Display)]
#[display("{}.{:02}", self.0 / 100, self.0 % 100)]
pub struct Money(u32);

impl Money {
    /// The highest price, in cents.
    pub const MAX_CENTS: u32 = 1_000_000_000;

    /// Creates an amount from cents.
    ///
    /// # Errors
    /// If it is above [`Money::MAX_CENTS`].
    pub fn from_cents(cents: u64) -> Result<Self, NotValid> {
        match u32::try_from(cents) {
            Ok(cents @ 0..=Self::MAX_CENTS) => Ok(Self(cents)),
            _ => Err(NotValid(EXPECTED)),
        }
    }

    /// The amount in cents.
    pub const fn cents(self) -> u32 {
        self.0
    }

    /// Whether the amount is zero.
    pub const fn is_zero(&self) -> bool {
        self.0 == 0
    }

    /// Returns the price of this many units, in cents. The type is wider, because a total can exceed the highest price.
    pub fn times(self, units: u32) -> u64 {
        u64::from(self.0) * u64::from(units)
    }

    /// Returns the amount less these cents, or zero.
    #[must_use]
    pub fn less(self, cents: u64) -> Self {
        Self(self.0.saturating_sub(cents.try_into().unwrap_or(u32::MAX)))
    }
}

impl FromStr for Money {
    type Err = NotValid;

    /// Reads `12`, `12.5` or `12.50`.
    fn from_str(text: &str) -> Result<Self, NotValid> {
        let digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
        let (major, minor) = text.split_once('.').unwrap_or((text, "0"));
        if !digits(major) || !digits(minor) || major.len() > 9 || minor.len() > 2 {
            return Err(NotValid(EXPECTED));
        }
        let tens = if minor.len() == 1 { 10 } else { 1 };
        let major: u64 = major.parse().map_err(|_| NotValid(EXPECTED))?;
        let minor: u64 = minor.parse().map_err(|_| NotValid(EXPECTED))?;
        Self::from_cents(major * 100 + minor * tens)
    }
}

impl Serialize for Money {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if self.0.is_multiple_of(100) {
            to.serialize_u32(self.0 / 100)
        } else {
            // Every amount in range is written exactly, with at most two decimals.
            to.serialize_f64(f64::from(self.0) / 100.0)
        }
    }
}

impl<'de> Deserialize<'de> for Money {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let number = serde_json::Number::deserialize(from).map_err(|_| de::Error::custom(EXPECTED))?;
        number.to_string().parse().map_err(de::Error::custom)
    }
}

/// Returns the ISO 4217 code for the currency sign or code of a shop; `None` if it is unknown.
pub fn currency_code(sign: &str) -> Option<&str> {
    match sign {
        "€" => Some("EUR"),
        "£" => Some("GBP"),
        "$" => Some("USD"),
        "¥" => Some("JPY"),
        "₩" => Some("KRW"),
        code if code.len() == 3 && code.bytes().all(|letter| letter.is_ascii_uppercase()) => Some(code),
        _ => None,
    }
}

/// Returns what stands beside an amount in this currency: the sign for a code that has a well-known one.
pub fn currency_sign(currency: &str) -> &str {
    match currency {
        "EUR" => "€",
        "GBP" => "£",
        "USD" => "$",
        "JPY" => "¥",
        "KRW" => "₩",
        "INR" => "₹",
        "CAD" => "CA$",
        "AUD" => "A$",
        "NZD" => "NZ$",
        other => other,
    }
}

/// Currencies of ISO 4217 that have no minor unit.
const WITHOUT_DECIMALS: [&str; 17] = [
    "BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "UYI", "VND", "VUV", "XAF", "XOF",
    "XPF",
];
/// Currencies whose minor unit is smaller than a hundredth.
const WITH_MORE_DECIMALS: [&str; 9] = ["BHD", "CLF", "IQD", "JOD", "KWD", "LYD", "OMR", "TND", "UYW"];
/// The Iranian rial: many books cost more than [`Money`] can represent.
const WITH_LARGE_PRICES: &str = "IRR";

/// Whether amounts in this currency are written with decimals. `currency` is a sign or a code.
pub fn has_decimals(currency: &str) -> bool {
    !currency_code(currency).is_some_and(|code| WITHOUT_DECIMALS.contains(&code))
}

/// Returns the cents of the smallest coin of a currency.
pub fn smallest_coin(currency: &str) -> u64 {
    if has_decimals(currency) { 1 } else { 100 }
}

/// Checks that a new price can be paid in `currency`, a sign or a code. Stored prices are never checked.
///
/// # Errors
/// The reason, if the price has decimals and the currency has none.
pub fn check_price(price: Money, currency: &str) -> Result<(), ValueError> {
    if round_price(price, currency) == price {
        return Ok(());
    }
    let code = currency_code(currency).unwrap_or(currency);
    Err(ValueError::Decimals(price, code.into()))
}

/// Rounds a computed price to one that can be paid in `currency`, a sign or a code.
pub fn round_price(price: Money, currency: &str) -> Money {
    if has_decimals(currency) { price } else { Money((price.0 + 50) / 100 * 100) }
}

/// Checks the currency sign or code that the shop shows with its prices (`SHOP_CURRENCY`).
///
/// # Errors
/// If [`Money`] can't represent prices in this currency, with the reason.
pub fn shop_currency(sign: &str) -> Result<String, String> {
    match currency_code(sign) {
        Some(code) if WITH_MORE_DECIMALS.contains(&code) => Err(format!(
            "prices in {code} have more than two decimals, but this shop supports only two: choose another currency"
        )),
        Some(code @ WITH_LARGE_PRICES) => Err(format!(
            "prices in {code} can be higher than {}, the highest price this shop supports: choose another currency",
            Money::MAX_CENTS / 100
        )),
        _ => Ok(sign.to_owned()),
    }
}

impl Money {
    /// Whether a change from this price to another one looks like a lost decimal sign, and has to be confirmed.
    pub fn differs_tenfold(self, new: Self) -> bool {
        let (old, new) = (self.cents(), new.cents());
        old > 0 && old.max(new) / 10 >= old.min(new)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_shows_whole_amounts_without_and_others_with_decimals() {
        for (cents, json) in [(1000, "10"), (1250, "12.5"), (1255, "12.55"), (5, "0.05"), (0, "0")] {
            let money = Money::from_cents(cents).expect("in range");
            assert_eq!(serde_json::to_string(&money).expect("a number"), json);
            assert_eq!(serde_json::from_str::<Money>(json).expect("a price"), money);
        }
    }

    #[test]
    fn every_amount_survives_json() {
        for cents in (0..2_000_000).step_by(7).chain(999_999_000..=1_000_000_000) {
            let money = Money::from_cents(cents).expect("in range");
            let json = serde_json::to_string(&money).expect("a number");
            assert_eq!(serde_json::from_str::<Money>(&json).expect("a price"), money, "{json}");
        }
    }

    #[test]
    fn a_currency_whose_prices_can_not_be_kept_is_refused_with_the_reason() {
        for sign in ["€", "EUR", "$", "¥", "JPY", "KRW", "kr", "Fr.", "XYZ"] {
            assert_eq!(shop_currency(sign).as_deref(), Ok(sign));
        }
        for (code, expected) in
            [("KWD", "more than two decimals"), ("TND", "more than two decimals"), ("IRR", "10000000")]
        {
            let refused = shop_currency(code).expect_err(code);
            assert!(refused.contains(code) && refused.contains(expected), "{refused}");
        }
    }

    #[test]
    fn a_price_in_yen_is_whole() {
        let price = |text: &str| text.parse::<Money>().expect("a price");
        let reason = "1234.56 has decimal places, but prices in JPY must be whole numbers";
        assert_eq!(check_price(price("1234.56"), "¥").map_err(|error| error.to_string()), Err(reason.into()));
        assert_eq!(check_price(price("1234.00"), "JPY"), Ok(()));
        assert_eq!(check_price(price("1234.56"), "€"), Ok(()));
        assert_eq!(round_price(price("1234.50"), "JPY"), price("1235"));
    }

    #[test]
    fn invalid_prices_are_refused() {
        for json in ["-1", "0.001", "1e300", "\"10\"", "null", "10000001", "true"] {
            assert!(serde_json::from_str::<Money>(json).is_err(), "{json}");
        }
    }
}
