//! Prices in files: as people write them, and as spreadsheets compute them.

use super::optional::Taken;
use domain::message::{Message, ValueError};
use domain::{Money, NotValid};

/// The part of a cent that is an error of binary fractions.
const NOISE: f64 = 1e-6;

/// Parses a price. `table::prices` checks that its currency is the shop's.
pub(crate) fn price(text: &str) -> Result<Money, Message> {
    let invalid = || Message::quoted(format!("{text:.40}"), ValueError::Price);
    if let Some(price) = of_exponent(text) {
        return price.map_err(|_| invalid());
    }
    match Money::typed(text) {
        Ok(price) => Ok(price),
        Err(ambiguous @ ValueError::AmbiguousPrice(..)) => Err(ambiguous.into()),
        // Programs write the error of binary fractions too: `10.700000000000001`.
        Err(_) => match computed_price(&text.replace(',', ".")) {
            Ok((Some(price), None)) => Ok(price),
            _ => Err(invalid()),
        },
    }
}

/// Rounds a number of a workbook to cents, as a cell shows a price from a formula. Returns a message if it had more decimals.
pub(crate) fn computed_price(text: &str) -> Result<Taken<Money>, Message> {
    let invalid = || Message::quoted(format!("{text:.40}"), ValueError::ComputedPrice);
    let cents = text.parse::<f64>().map_err(|_| invalid())? * 100.0;
    // Half a cent is rounded up, also if its binary fraction is a little less.
    let rounded = (cents + NOISE).round();
    let price: Money = format!("{:.2}", rounded / 100.0).parse().map_err(|_| invalid())?;
    Ok((
        Some(price),
        ((cents - rounded).abs() > NOISE).then(|| ValueError::RoundedPrice(text.to_string(), price).into()),
    ))
}

/// The sign before the cents of a price, if it has any.
pub(crate) fn decimal_sign(text: &str) -> Option<char> {
    let number = text.trim_end_matches(|letter: char| !letter.is_ascii_digit());
    let rest = number.trim_end_matches(|letter: char| letter.is_ascii_digit());
    rest.chars().next_back().filter(|sign| matches!(sign, '.' | ',') && number.len() - rest.len() <= 2)
}

/// Parses `1.24999E+03`, as spreadsheets write large numbers; `None` for other forms.
fn of_exponent(text: &str) -> Option<Result<Money, NotValid>> {
    let (digits, power) = text.split_once(['e', 'E'])?;
    let is_number = digits.starts_with(|first: char| first.is_ascii_digit()) && power.parse::<i8>().is_ok();
    let value: f64 = text.parse().ok().filter(|_| is_number)?;
    // The shortest form of the number, as it was typed.
    Some(value.to_string().parse())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prices_are_read_as_people_write_them() {
        for text in [
            "9.50",
            "9,5",
            "9,50 €",
            "€9.50",
            "EUR 9.50",
            "£9.50",
            "US$ 9.50",
            "9.5000",
            "9.500000000000002",
            "9,499999999999998",
            "CHF 9.50",
            "9,50 Euro",
            "Rs. 9.50",
        ] {
            assert_eq!(price(text).map(Money::cents), Ok(950), "{text}");
        }
        for text in ["1,249.99", "1.24999E+03", "1.249,99", "1'249.99", "1 249,99 €", "1249.99"] {
            assert_eq!(price(text).map(Money::cents), Ok(124_999), "{text}");
        }
        for (text, cents) in [
            ("12", 1200),
            ("12,-", 1200),
            ("12.– Fr.", 1200),
            (".5", 50),
            ("0", 0),
            ("1.249.000", 124_900_000),
            ("0.500", 50),
        ] {
            assert_eq!(price(text).map(Money::cents), Ok(cents), "{text}");
        }
    }

    #[test]
    fn computed_prices_are_rounded_to_cents() {
        for (text, cents, message) in [("10.7", 1070, None), ("10.165", 1017, Some("10.165 was rounded to 10.17"))] {
            let (price, remark) = computed_price(text).expect(text);
            assert_eq!(
                (price, remark.map(|remark| remark.to_string()).as_deref()),
                (Money::from_cents(cents).ok(), message)
            );
        }
        let _ = computed_price("-1").expect_err("negative");
    }

    #[test]
    fn ambiguous_and_other_texts_are_refused() {
        for text in ["1.249", "1,249", "9.500"] {
            assert!(price(text).expect_err(text).to_string().contains("could mean"), "{text}");
        }
        for text in [
            "",
            "free",
            "-9.50",
            "- 9",
            "(9.50)",
            "9.505",
            "1.24.99",
            "9 or 10",
            "about 9",
            "9.50 each",
            "12.34,5,6",
            "99999999",
        ] {
            let _ = price(text).expect_err(text);
        }
    }
}
