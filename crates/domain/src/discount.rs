//! Discounts, as an order records them. `pricing::Discount` decides what they take off.
//!
//! A discount lowers the price of each copy before the sale. So tax, cancellations, returns and splits need no rules of their own.

use crate::billing::{Tariff, goods_cents};
use crate::order::Order;
use crate::sale::SoldLine;
use crate::{Money, NotValid};
use derive_more::Display;
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;
use std::str::FromStr;
use strum::{EnumIter, EnumString, IntoStaticStr};
use unicode_normalization::UnicodeNormalization as _;

/// The regular price of a copy that was sold for less.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RegularPrice {
    #[serde(rename = "before-sale")]
    BeforePromotion(Money),
    BeforeDiscount(Money),
}

impl RegularPrice {
    pub const fn price(self) -> Money {
        match self {
            Self::BeforePromotion(price) | Self::BeforeDiscount(price) => price,
        }
    }
}

impl SoldLine {
    /// What a sale price or a discount has taken off all its copies, in cents.
    pub fn reduction_cents(&self) -> u64 {
        self.regular.map_or(0, |regular| regular.price().less(self.cost.cents().into()).times(self.quantity.units()))
    }

    pub const fn is_discounted(&self) -> bool {
        matches!(self.regular, Some(RegularPrice::BeforeDiscount(_)))
    }
}

/// What a code or staff have taken off these lines, in cents.
pub fn discount_cents<'a>(lines: impl IntoIterator<Item = &'a SoldLine>) -> u64 {
    lines.into_iter().filter(|line| line.is_discounted()).map(SoldLine::reduction_cents).sum()
}

/// A discount code in capitals, such as `SPRING-20`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Display)]
#[serde(try_from = "String", into = "String")]
pub struct CodeName(String);

impl CodeName {
    pub const LENGTHS: RangeInclusive<usize> = 3..=30;

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// Reads a code as people type or paste it: in any case, with spaces, and with the quotes or the full stop of a newsletter.
impl FromStr for CodeName {
    type Err = NotValid;

    fn from_str(text: &str) -> Result<Self, NotValid> {
        let text = text.trim_matches(|sign: char| !sign.is_alphanumeric());
        let letters = text.nfkc().filter(|sign| !sign.is_whitespace()).flat_map(char::to_uppercase);
        let name: String = letters.map(|sign| if matches!(sign, '‐' | '–' | '—') { '-' } else { sign }).collect();
        let is_valid = Self::LENGTHS.contains(&name.chars().count())
            && name.chars().all(|sign| sign.is_alphanumeric() || matches!(sign, '-' | '_'));
        is_valid.then_some(Self(name)).ok_or(NotValid("a discount code has 3 to 30 letters, digits or hyphens"))
    }
}

impl TryFrom<String> for CodeName {
    type Error = NotValid;

    fn try_from(text: String) -> Result<Self, NotValid> {
        text.parse()
    }
}

impl From<CodeName> for String {
    fn from(name: CodeName) -> Self {
        name.0
    }
}

/// Why staff have given a discount.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, EnumIter, EnumString, IntoStaticStr,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum DiscountReason {
    Teacher,
    BookGroup,
    RegularCustomer,
    Staff,
    Library,
    School,
    Damaged,
    Other,
}

impl DiscountReason {
    /// Its name in forms and reports.
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DiscountName {
    Code(CodeName),
    Staff(DiscountReason),
}

/// The discount of an order. Its lines have the prices.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SoldDiscount {
    pub name: DiscountName,
    /// What the delivery would have cost without a code for free delivery.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub usual_tariff: Option<Tariff>,
}

impl Order {
    pub fn discount(&self) -> Option<&SoldDiscount> {
        self.terms.as_ref()?.discount.as_deref()
    }

    /// What its discount takes off these of its lines, and off their delivery, in cents.
    pub fn saved_cents(&self, lines: &[SoldLine]) -> u64 {
        let usual_tariff = self.discount().and_then(|discount| discount.usual_tariff.as_ref());
        // A return does not change the price of the delivery.
        let ordered = self.ordered();
        let usual =
            usual_tariff.filter(|_| !lines.is_empty()).map(|tariff| tariff.price_for(goods_cents(&ordered.lines)));
        let delivery = usual.unwrap_or_default().less(ordered.delivery.cents().into());
        discount_cents(lines) + u64::from(delivery.cents())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_read_as_people_paste_it() {
        let read = |text: &str| text.parse::<CodeName>().ok().map(String::from);
        for text in ["spring-20", " Spring – 20\n", "“SPRING-20”.", "ｓｐｒｉｎｇ-２０"] {
            assert_eq!(read(text).as_deref(), Some("SPRING-20"), "{text}");
        }
        assert_eq!(read("bücher10").as_deref(), Some("BÜCHER10"));
        assert_eq!(["", "ab", "a<b>c", &"x".repeat(31)].map(read), [None, None, None, None]);
    }
}
