//! Reads the prices and percentages that staff type.

use domain::Money;
use domain::money::{AmountKind, has_decimals};
use text::Texts;
use text::typed_amounts::parse_amount;

/// Parses a new price. The error is the message for the operator.
pub fn parse_price(texts: Texts, currency: &str, text: &str) -> Result<Money, &'static str> {
    let message =
        if has_decimals(currency) { texts.desk_books().invalid_price() } else { texts.desk_books().whole_price() };
    parse_amount(text, currency).ok_or(message)
}

/// Returns the question about an amount that looks like a slip. The form asks it once for each amount.
pub fn amount_question(texts: Texts, currency: &str, kind: AmountKind, amount: Money) -> Option<String> {
    let shown = || texts.money(amount.cents().into(), currency);
    kind.is_implausible(amount, currency).then(|| texts.desk_books().unusual_amount(shown()))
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
