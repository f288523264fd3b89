//! Reads the price that staff have typed for a book.

use domain::Money;
use domain::money::{check_price, has_decimals};
use text::Texts;

/// Parses a new price. The error is the message for the operator.
pub fn parse_price(texts: Texts, currency: &str, text: &str) -> Result<Money, &'static str> {
    let message =
        if has_decimals(currency) { texts.desk_books().invalid_price() } else { texts.desk_books().whole_price() };
    Money::typed(text).ok().filter(|price| check_price(*price, currency).is_ok()).ok_or(message)
}

/// Parses a whole percentage from 1 to `most`, with or without its sign.
pub fn parse_percent(text: &str, most: u8) -> Option<u8> {
    text.trim()
        .trim_start_matches('-')
        .trim_end_matches('%')
        .trim()
        .parse()
        .ok()
        .filter(|percent| (1..=most).contains(percent))
}
