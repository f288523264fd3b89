//! Prices with currencies, decimal commas and groups of thousands.

use super::optional::Taken;
use domain::message::{Message, ValueError};
use domain::{Money, NotValid};

/// Signs of currencies. `table::prices` checks that they are the shop's.
const SIGNS: [char; 14] = ['€', '$', '£', '¥', '₹', '₽', '₩', '₺', '₴', '₫', '฿', '₪', '₦', '¢'];
/// Other names of currencies, in lower case. Three letters are always a code.
const NAMES: [&str; 14] = ["euro", "euros", "us", "a", "c", "r", "nz", "hk", "fr", "sfr", "kr", "kč", "zł", "rs"];
/// Separators of thousands only.
pub(super) const GROUPS: [char; 7] = ['\'', '’', ' ', '\u{a0}', '\u{2009}', '\u{202f}', '_'];
/// The part of a cent that is an error of binary fractions.
const NOISE: f64 = 1e-6;

/// Parses a price: `9,50 €`, `EUR 9.50`, `1.249,99`, `1'249.99`.
///
/// # Errors
/// The reason, also for the ambiguous `1.249`, whose point may separate thousands or decimals.
pub(crate) fn price(text: &str) -> Result<Money, Message> {
    let shown = || text.chars().take(40).collect::<String>();
    let other = || Message::quoted(shown(), ValueError::Price);
    if let Some(price) = of_exponent(text) {
        return price.map_err(|_| other());
    }
    let begin = text.find(|letter: char| letter.is_ascii_digit()).ok_or_else(other)?;
    let end = text.rfind(|letter: char| letter.is_ascii_digit()).map_or(text.len(), |end| end + 1);
    // Include a leading decimal separator, as in `.50`.
    let begin = if text[..begin].ends_with(['.', ',']) && !text[..begin].ends_with("s.") { begin - 1 } else { begin };
    let behind = text[end..].trim_start_matches([',', '.', '-', '–', '—']);
    if !is_currency(&text[..begin]) || !is_currency(behind) {
        return Err(other());
    }
    let number = &text[begin..end];
    let (whole, decimals) = parts(number).ok_or_else(other)?;
    if decimals.len() == 3
        && !number.contains(GROUPS)
        && (1..=3).contains(&whole.len())
        && whole != "0"
        && is_alone(number)
    {
        let thousands = format!("{whole}{decimals}");
        return Err(ValueError::AmbiguousPrice(shown(), thousands, format!("{whole}.{decimals}")).into());
    }
    let whole = if whole.is_empty() { "0" } else { whole.as_str() };
    // Programs write the error of binary fractions too: `10.700000000000001`.
    if decimals.len() > 2
        && let Ok((Some(price), None)) = computed_price(&format!("{whole}.{decimals}"))
    {
        return Ok(price);
    }
    let written = if decimals.is_empty() { whole.to_owned() } else { format!("{whole}.{decimals}") };
    written.parse().map_err(|_| other())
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

/// Whether a point or comma is the only separator.
fn is_alone(number: &str) -> bool {
    number.matches(['.', ',']).count() == 1
}

fn is_currency(text: &str) -> bool {
    let name: String = text.chars().filter(|letter| !SIGNS.contains(letter) && !letter.is_whitespace()).collect();
    let name = name.trim_end_matches('.');
    name.is_empty()
        || (name.len() == 3 && name.bytes().all(|letter| letter.is_ascii_alphabetic()))
        || NAMES.contains(&name.to_lowercase().as_str())
}

/// Divides a number into its whole part, without separators, and its decimals.
fn parts(number: &str) -> Option<(String, String)> {
    let points = [number.matches('.').count(), number.matches(',').count()];
    let last = number.rfind(['.', ',']);
    // A sign that occurs twice separates thousands.
    let decimal = last.filter(|last| points[usize::from(number[*last..].starts_with(','))] == 1);
    let (whole, decimals) = decimal.map_or((number, ""), |at| (&number[..at], &number[at + 1..]));
    let groups: Vec<&str> = whole.split(|letter| GROUPS.contains(&letter) || matches!(letter, '.' | ',')).collect();
    let is_grouped = groups.len() == 1 || (groups[0].len() <= 3 && groups[1..].iter().all(|group| group.len() == 3));
    let is_number = groups.iter().chain([&decimals]).all(|part| part.bytes().all(|digit| digit.is_ascii_digit()));
    (is_grouped && is_number).then(|| (groups.concat(), decimals.to_owned()))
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
