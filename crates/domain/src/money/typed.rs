//! Reads amounts as people write them, in forms and in files: with currencies, decimal commas and groups of thousands.

use super::Money;
use crate::message::ValueError;

/// Signs of currencies.
const SIGNS: [char; 14] = ['€', '$', '£', '¥', '₹', '₽', '₩', '₺', '₴', '₫', '฿', '₪', '₦', '¢'];
/// Other names of currencies, in lower case. Three letters are always a code.
const NAMES: [&str; 14] = ["euro", "euros", "us", "a", "c", "r", "nz", "hk", "fr", "sfr", "kr", "kč", "zł", "rs"];
/// Separators of thousands only.
pub const GROUPS: [char; 7] = ['\'', '’', ' ', '\u{a0}', '\u{2009}', '\u{202f}', '_'];

impl Money {
    /// Parses `9,50 €`, `EUR 9.50`, `12,-`, `1.249,99` or `1'249.99`. The caller checks that the currency is the shop's.
    ///
    /// # Errors
    /// The reason, also for the ambiguous `1.249`, whose point may separate thousands or decimals.
    pub fn typed(text: &str) -> Result<Self, ValueError> {
        let number = without_currency(text.trim()).ok_or(ValueError::Price)?;
        let (whole, decimals) = parts(number).ok_or(ValueError::Price)?;
        let has_one_separator = number.matches(['.', ',']).count() == 1 && !number.contains(GROUPS);
        if has_one_separator && decimals.len() == 3 && (1..=3).contains(&whole.len()) && whole != "0" {
            let (thousands, fraction) = (format!("{whole}{decimals}"), format!("{whole}.{decimals}"));
            return Err(ValueError::AmbiguousPrice(format!("{text:.40}"), thousands, fraction));
        }
        let written = format!("{whole:0>1}.{:0<2}", decimals.trim_end_matches('0'));
        written.parse().map_err(|_| ValueError::Price)
    }
}

/// Returns the number in a text, if nothing but a currency stands around it.
fn without_currency(text: &str) -> Option<&str> {
    let begin = text.find(|letter: char| letter.is_ascii_digit())?;
    let end = text.rfind(|letter: char| letter.is_ascii_digit())? + 1;
    // Include a leading decimal separator, as in `.50`.
    let begin = if text[..begin].ends_with(['.', ',']) && !text[..begin].ends_with("s.") { begin - 1 } else { begin };
    let behind = text[end..].trim_start_matches([',', '.', '-', '–', '—']);
    (is_currency(&text[..begin]) && is_currency(behind)).then(|| &text[begin..end])
}

fn is_currency(text: &str) -> bool {
    let name: String = text.chars().filter(|letter| !SIGNS.contains(letter) && !letter.is_whitespace()).collect();
    let name = name.trim_end_matches('.');
    name.is_empty()
        || (name.len() == 3 && name.bytes().all(|letter| letter.is_ascii_alphabetic()))
        || NAMES.contains(&name.to_lowercase().as_str())
}

/// Divides a number into its whole part, without separators, and its decimals.
fn parts(number: &str) -> Option<(String, &str)> {
    let points = [number.matches('.').count(), number.matches(',').count()];
    let last = number.rfind(['.', ',']);
    // A sign that occurs twice separates thousands.
    let decimal = last.filter(|last| points[usize::from(number[*last..].starts_with(','))] == 1);
    let (whole, decimals) = decimal.map_or((number, ""), |at| (&number[..at], &number[at + 1..]));
    let groups: Vec<&str> = whole.split(|letter| GROUPS.contains(&letter) || matches!(letter, '.' | ',')).collect();
    let is_grouped = groups.len() == 1 || (groups[0].len() <= 3 && groups[1..].iter().all(|group| group.len() == 3));
    let is_number = groups.iter().chain([&decimals]).all(|part| part.bytes().all(|digit| digit.is_ascii_digit()));
    (is_grouped && is_number).then(|| (groups.concat(), decimals))
}
