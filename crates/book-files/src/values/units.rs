//! Numbers of units, with groups of thousands or with decimals that are zeros.

use super::optional::Taken;
use domain::message::{Message, ValueError};
use domain::money::GROUPS;
use stock::command::MAX_UNITS;

/// Parses a number of units: `3`, `3.00`, `1,200`, `1 200`. Returns it with a message if it is a guess.
///
/// `decimal_sign` is that of the row's price. It decides on `3.000`, which stock systems also write for three copies.
pub(crate) fn units(text: &str, decimal_sign: Option<char>) -> Result<Taken<u64>, Message> {
    let invalid = || Message::quoted(format!("{text:.40}"), ValueError::Units(MAX_UNITS));
    let whole = match text.rsplit_once(['.', ',']) {
        Some((whole, "0" | "00" | "0000") | (whole @ "0", "000")) => whole,
        _ => text,
    };
    let is_separator = |letter: char| GROUPS.contains(&letter) || matches!(letter, '.' | ',');
    let separator = whole.chars().find(|letter| is_separator(*letter));
    let groups: Vec<&str> = whole.split(|letter| Some(letter) == separator).collect();
    let is_grouped = match groups.as_slice() {
        [first, others @ ..] if !others.is_empty() => {
            (1..=3).contains(&first.len()) && !first.starts_with('0') && others.iter().all(|group| group.len() == 3)
        }
        _ => true,
    };
    let digits = groups.concat();
    let is_number = is_grouped && digits.bytes().all(|digit| digit.is_ascii_digit());
    let units = digits.parse().ok().filter(|units| is_number && *units <= MAX_UNITS).ok_or_else(invalid)?;
    let ([few, "000"], Some('.' | ','), true) = (groups.as_slice(), separator, whole == text) else {
        return Ok((Some(units), None));
    };
    match decimal_sign {
        Some(_) if decimal_sign == separator => {
            Err(ValueError::AmbiguousUnits(text.to_string(), units, few.to_string()).into())
        }
        Some(_) => Ok((Some(units), None)),
        None => Ok((Some(units), Some(ValueError::GuessedUnits(text.to_string(), units, few.to_string()).into()))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn units_have_thousands_but_no_decimals() {
        for text in ["1200", "1,200", "1.200", "1 200", "1\u{a0}200", "1'200", "1200.0", "1,200.00", "1.200,00"] {
            assert_eq!(units(text, Some('.')), Ok((Some(1200), None)), "{text}");
        }
        for text in ["-1", "+1", "1.5", "1,20", "12 00", "0.500", "1,200.500", "1200.000", "many", "99999999999"] {
            let _ = units(text, None).expect_err(text);
        }
    }

    #[test]
    fn the_price_decides_on_three_zeros() {
        assert_eq!(units("3.000", Some(',')), Ok((Some(3000), None)));
        assert_eq!(units("3.000", Some('.')), Err(ValueError::AmbiguousUnits("3.000".into(), 3000, "3".into()).into()));
        assert_eq!(
            units("3,000", None),
            Ok((Some(3000), Some(ValueError::GuessedUnits("3,000".into(), 3000, "3".into()).into())))
        );
    }
}
