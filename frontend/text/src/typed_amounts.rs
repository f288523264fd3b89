//! Amounts in the fields of forms, as people of any language type them.

use crate::Texts;
use domain::Money;
use domain::message::ValueError;
use domain::money::{check_price, currency_code, currency_sign, has_decimals};

impl Texts {
    /// Formats an amount for a field, without a sign and without groups: `1250,00`.
    pub fn typed_amount(self, cents: u64, currency: &str) -> String {
        if cents.is_multiple_of(100) && !has_decimals(currency) {
            return (cents / 100).to_string();
        }
        format!("{}{}{:02}", cents / 100, self.formats().decimal_separator(), cents % 100)
    }
}

/// Reads a field with [`Money::typed`], and accepts only an amount that can be paid in the shop's currency.
pub fn parse_amount(text: &str, currency: &str) -> Option<Money> {
    let text = text.trim();
    let sign = currency_sign(currency);
    let short_sign = if sign.ends_with('$') { "$" } else { sign };
    let signs = [currency, sign, currency_code(currency).unwrap_or(currency), short_sign];
    let without_sign = signs.into_iter().find_map(|sign| text.strip_prefix(sign).or_else(|| text.strip_suffix(sign)));
    let number = without_sign.unwrap_or(text).trim();
    let is_bare = number.starts_with(|first: char| first.is_ascii_digit() || matches!(first, '.' | ','))
        && number.ends_with(|last: char| last.is_ascii_digit() || matches!(last, '-' | '–'));
    let amount = match Money::typed(number) {
        Err(ValueError::AmbiguousPrice(_, thousands, _)) if !has_decimals(currency) => thousands.parse().ok(),
        amount => amount.ok(),
    };
    amount.filter(|amount| is_bare && check_price(*amount, currency).is_ok())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Language;

    fn cents(text: &str, currency: &str) -> Option<u32> {
        parse_amount(text, currency).map(Money::cents)
    }

    #[test]
    fn amounts_are_read_with_any_separators_and_the_shops_sign() {
        for text in ["1234.5", " 1234,50 ", "1.234,50\u{a0}€", "€1,234.50", "1 234,50 EUR", "1'234.50"] {
            assert_eq!(cents(text, "€"), Some(123_450), "{text}");
        }
        assert_eq!(["5", "5,-", "0,05"].map(|text| cents(text, "EUR")), [Some(500), Some(500), Some(5)]);
        for wrong in [
            "",
            "€",
            "-5",
            "$5",
            "five",
            "0.125",
            "1.249",
            "1,249",
            "50p",
            "12.3456",
            "1,2,3",
            "1234.567",
            "5 50",
            "1e3",
            "99999999999",
        ] {
            assert_eq!(cents(wrong, "€"), None, "{wrong}");
        }
    }

    #[test]
    fn yen_are_whole() {
        assert_eq!(
            ["¥1,234", "1234.00", "1234.50"].map(|text| cents(text, "JPY")),
            [Some(123_400), Some(123_400), None]
        );
    }

    #[test]
    fn a_prefilled_amount_reads_as_itself() {
        for language in Language::ALL {
            for (amount, currency) in [(123_405, "€"), (123_400, "JPY")] {
                assert_eq!(cents(&language.texts().typed_amount(amount.into(), currency), currency), Some(amount));
            }
        }
    }
}
