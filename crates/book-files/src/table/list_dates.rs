//! The dates in a row of a supplier's list. One that is not understood, and may lie ahead, takes the title's date away.

use super::columns::Columns;
use super::list_columns::cell;
use super::names::folded;
use crate::availability::{Dates, Report};
use crate::source::Row;
use crate::{FiledBook, ReadOptions, Wrong};
use domain::Published;
use domain::calendar::Date;
use domain::message::{FieldName, Message, ValueError};
use domain::supply::Availability;

const ORDER_TIMES: [&str; 7] =
    ["ordertime", "leadtime", "leadtimedays", "deliverydays", "deliverytime", "lieferzeit", "lieferzeittage"];
const NOT_YET_DATED: [&str; 6] = ["tba", "tbc", "tbd", "forthcoming", "demnächst", "folgt"];
/// The years after this one that a year of two digits can mean, and not the last century.
const YEARS_AHEAD: i16 = 5;

pub(super) struct ListDates {
    /// The place of the column with the time that the supplier needs to get a title.
    pub(super) order_time: Option<usize>,
    today: Option<Date>,
}

fn first_cell<'a>(row: &'a Row, columns: &Columns, name: &str) -> Option<&'a str> {
    cell(row, *columns.places(name).first()?)
}

/// Whether a row expects its title, also if that is only `TBA`.
pub(super) fn is_awaited(row: &Row, columns: &Columns) -> bool {
    first_cell(row, columns, "expected").is_some_and(|cell| !cell.trim_matches(['0', '.', '-', '/']).is_empty())
}

fn numbers(text: &str) -> Vec<&str> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter(|part| !part.is_empty()).collect()
}

/// Reads `20`, `3-5 days`, `2 Wochen` or `48h` as working days, by the last number.
fn working_days(text: &str) -> Option<u8> {
    let text = text.to_lowercase();
    let number: u8 = match numbers(&text)[..] {
        [] => return ["sofort", "immediate"].iter().any(|word| text.starts_with(word)).then_some(0),
        [last] | [_, last] => last.parse().ok()?,
        _ => return None,
    };
    match text.rsplit(|letter: char| letter.is_ascii_digit()).next()?.trim() {
        unit if unit.contains("week") || unit.contains("woche") => number.checked_mul(5),
        unit if unit.is_empty() || unit.contains("day") || unit.contains("tag") => Some(number),
        // The supplier's own working days include the first one.
        unit if unit.starts_with('h') || unit.starts_with("st") => Some(number.saturating_sub(1) / 24),
        _ => None,
    }
}

/// Whether a text that was not read as a month may name a time after today: `Q4 2027`, `28.06.29`, `TBA`.
fn may_be_ahead(text: &str, today: Date) -> bool {
    let year = |number: &str| number.parse::<i16>().unwrap_or_default();
    match numbers(text)[..] {
        [] => NOT_YET_DATED.contains(&folded(text).as_str()),
        // Most lists give only the year of their titles.
        [only] if only == text => only.len() == 4 && year(only) > today.year(),
        [_, _, short] if short.len() == 2 && text.len() <= 8 => {
            (0..=YEARS_AHEAD).contains(&(2000 + year(short) - today.year()))
        }
        ref all => all.iter().any(|number| number.len() == 4 && year(number) >= today.year()),
    }
}

impl ListDates {
    pub(super) fn new(names: &[String], reading: &ReadOptions, is_ignored: impl Fn(usize) -> bool) -> Self {
        let order_time = names.iter().position(|name| ORDER_TIMES.contains(&folded(name).as_str()));
        Self {
            order_time: order_time.filter(|place| !is_ignored(*place)),
            today: reading.today.and_then(Published::first_day),
        }
    }

    pub(super) fn availability(
        &self,
        report: Report,
        row: &Row,
        columns: &Columns,
        book: &FiledBook,
        lost: &mut Vec<Wrong>,
    ) -> Availability {
        let expected = book.fields.expected.flatten();
        let published = book.fields.published.filter(|date| date.has_month()).and_then(Published::first_day);
        let is_unread_and_ahead = |(name, date): (&str, Option<Date>)| {
            let unread = first_cell(row, columns, name).filter(|_| date.is_none());
            unread.zip(self.today).is_some_and(|(text, today)| may_be_ahead(text, today))
        };
        let is_undated =
            [("published", published), ("on_sale", book.fields.on_sale.flatten())].into_iter().any(is_unread_and_ahead);
        // With copies in stock, the day is that of the supplier's next delivery.
        let is_expected_later = expected > self.today && self.today.is_some() && book.units.unwrap_or(0) == 0;
        let report = if is_undated || is_expected_later { report.max(Report::Missing) } else { report };
        let order_time = self.order_time.and_then(|place| Some((place, cell(row, place)?)));
        let order_days = order_time.and_then(|(_, text)| working_days(text));
        let Some((place, text)) = order_time.filter(|_| order_days.is_none()) else {
            return report.availability(Dates { expected, published, order_days });
        };
        let reason = Message::LeftOut(format!("{text:.60}"), Box::new(ValueError::OrderTime.into()));
        lost.push((Some(FieldName::in_column("availability", place + 1)), reason));
        report.max(Report::ToOrder).availability(Dates { expected, published, order_days })
    }
}
