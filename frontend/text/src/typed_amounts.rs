//! Amounts in the fields of forms, as people of any language type them.

use crate::Texts;
use domain::Money;
use domain::money::{currency_code, currency_sign, has_decimals};

impl Texts {
    /// Formats an amount for a field, without a sign and without groups: `1250,00`.
    pub fn typed_amount(self, cents: u64, currency: &str) -> String {
        if cents.is_multiple_of(100) && !has_decimals(currency) {
            return (cents / 100).to_string();
        }
        format!("{}{}{:02}", cents / 100, self.formats().decimal_separator(), cents % 100)
    }
}

/// Reads `12.5`, `12,50 €`, `€1,234.50`, `1.234,50` or `1 234`. Three digits after a separator are thousands. A currency without a
/// minor unit has whole amounts only.
pub fn parse_amount(text: &str, currency: &str) -> Option<Money> {
    let text = text.trim();
    let signs = [currency, currency_sign(currency), currency_code(currency).unwrap_or(currency)];
    let without_sign = signs.into_iter().find_map(|sign| text.strip_prefix(sign).or_else(|| text.strip_suffix(sign)));
    let number = without_sign.unwrap_or(text).trim();
    let (whole, decimals) = match number.rsplit_once(['.', ',']) {
        Some((whole, decimals)) if decimals.len() <= 2 => (whole, decimals),
        _ => (number, "0"),
    };
    let groups: Vec<&str> = whole.split(['.', ',', '\'', '’', ' ', '\u{a0}', '\u{202f}']).collect();
    let (first, thousands) = groups.split_first()?;
    let begins_groups = (1..=3).contains(&first.len()) && !first.starts_with('0');
    if !thousands.is_empty() && (!begins_groups || thousands.iter().any(|group| group.len() != 3)) {
        return None;
    }
    let amount: Money = format!("{}.{decimals}", groups.concat()).parse().ok()?;
    (has_decimals(currency) || amount.cents().is_multiple_of(100)).then_some(amount)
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
        assert_eq!(["5", "1,234", "0,05"].map(|text| cents(text, "EUR")), [Some(500), Some(123_400), Some(5)]);
        for wrong in
            ["", "€", "-5", "$5", "five", "0.125", "12.3456", "1,2,3", "1234.567", "5 50", "1e3", "99999999999"]
        {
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
