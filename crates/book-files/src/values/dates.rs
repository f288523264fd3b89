//! Dates as people write them.

use domain::Published;
use domain::calendar::{Date, add_days};
use serde::{Deserialize, Serialize};

/// The day from which spreadsheets count. Their 1 is the first day of 1900, but their calendar has a day too many in that year.
const SERIAL_EPOCH: Date = jiff::civil::date(1899, 12, 30);

/// The first letters of the months in the languages of western Europe, without accents. `jiff` knows only the English names.
const MONTHS: [&[&str]; 12] = [
    &["jan", "ene", "gen"],
    &["feb", "fev"],
    &["mar", "mrz", "mrt", "maa"],
    &["apr", "avr", "abr"],
    &["may", "mai", "mag", "mei", "maj"],
    &["jun", "juin", "giu"],
    &["jul", "juil", "lug"],
    &["aug", "aou", "ago"],
    &["sep", "set"],
    &["oct", "okt", "ott", "out"],
    &["nov"],
    &["dec", "dez", "dic"],
];

/// The order of day and month in a date such as `05/06/2025`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DateOrder {
    DayFirst,
    MonthFirst,
}

/// Returns the order that the dates of a file show; `None` if they show none, or both.
pub(crate) fn common_order(texts: impl Iterator<Item = String>) -> Option<DateOrder> {
    let mut orders = texts.filter(|text| !text.contains('.')).filter_map(|text| match parts(&text).as_slice() {
        [first, second, year] if year.len() == 4 => own_order(number(first)?, number(second)?),
        _ => None,
    });
    let first = orders.next()?;
    orders.all(|order| order == first).then_some(first)
}

/// The order that the first two numbers of a date show by themselves.
fn own_order(first: u8, second: u8) -> Option<DateOrder> {
    match (first, second) {
        (13..=31, 1..=12) => Some(DateOrder::DayFirst),
        (1..=12, 13..=31) => Some(DateOrder::MonthFirst),
        _ => None,
    }
}

/// Splits a date into its numbers and words, without a time behind it.
fn parts(text: &str) -> Vec<&str> {
    let time = text.find(':').and_then(|colon| text[..colon].rfind([' ', 'T']));
    let text = text[..time.unwrap_or(text.len())].split('T').next().filter(|day| day.len() >= 8).unwrap_or(text);
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|part| !part.is_empty()).collect()
}

/// Parses `24.12.2025`, `20251224`, `2025/12/24`, `12/24/2025`, `24 December 2025`, `May 2024` and `05/2024`. A date whose day
/// and month could be swapped, such as `05/06/2025`, needs the `order` of its file.
pub(crate) fn written(text: &str, order: impl FnOnce() -> Option<DateOrder>) -> Option<Published> {
    match parts(text).as_slice() {
        [serial] if serial.len() == 5 => {
            published(add_days(SERIAL_EPOCH, serial.parse().ok().filter(|days| *days >= 10_000)?))
        }
        [all] if all.len() == 8 && all.is_ascii() => date(&all[..4], number(&all[4..6])?, number(&all[6..])?),
        [year, month, day] if year.len() == 4 => date(year, month_of(month)?, number(day)?),
        [day, month, year] if month_name(month).is_some() => date(year, month_name(month)?, number(day)?),
        [month, day, year] if month_name(month).is_some() => date(year, month_name(month)?, number(day)?),
        [day, month, year] => {
            let (first, second) = (number(day)?, number(month)?);
            let is_day_first = text.contains('.') || first == second;
            match is_day_first.then_some(DateOrder::DayFirst).or(own_order(first, second)).or_else(order)? {
                DateOrder::DayFirst => date(year, second, first),
                DateOrder::MonthFirst => date(year, first, second),
            }
        }
        [month, year] => date(year, month_of(month)?, 0),
        _ => None,
    }
}

pub(crate) fn published(day: Date) -> Option<Published> {
    Published::new(day.year().try_into().ok()?, day.month().try_into().ok()?, day.day().try_into().ok()?).ok()
}

fn number(text: &str) -> Option<u8> {
    text.parse().ok().filter(|number| *number > 0)
}

fn month_name(text: &str) -> Option<u8> {
    let text = domain::fold::folded(text);
    (1..).zip(MONTHS).find(|(_, names)| names.iter().any(|name| text.starts_with(name))).map(|(month, _)| month)
}

fn month_of(text: &str) -> Option<u8> {
    number(text).or_else(|| month_name(text))
}

fn date(year: &str, month: u8, day: u8) -> Option<Published> {
    let year = year.parse().ok().filter(|_| year.len() == 4)?;
    Published::new(year, month, day).ok().filter(|_| month > 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_are_read_unless_day_and_month_could_be_exchanged() {
        for (text, read) in [
            ("24.12.2025", "2025-12-24"),
            ("5.6.2025", "2025-06-05"),
            ("20251224", "2025-12-24"),
            ("2025/12/24", "2025-12-24"),
            ("12/24/2025", "2025-12-24"),
            ("24/12/2025", "2025-12-24"),
            ("24/12/2025 00:00", "2025-12-24"),
            ("24. Dezember 2025", "2025-12-24"),
            ("Dec 24, 2025", "2025-12-24"),
            ("24-Dec-2025", "2025-12-24"),
            ("May 2024", "2024-05"),
            ("05/2024", "2024-05"),
            ("45429", "2024-05-17"),
            ("05/06/2025", ""),
            ("31.02.2025", ""),
            ("24.12.25", ""),
            ("Spring 2024", ""),
            ("20251324", ""),
            ("2025", ""),
        ] {
            assert_eq!(written(text, || None).map_or_default(|date| date.to_string()), read, "{text}");
        }
    }
}
