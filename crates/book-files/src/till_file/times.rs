//! The dates and times of sales, as tills and spreadsheets write them.

use super::{DateEvidence, DateOrder};
use crate::values::dates::{common_order, written};
use domain::calendar::{Date, Zone, parse_day};

const DAY_SECONDS: f64 = 86_400.0;

/// When a sale happened: its day as the file names it, and its first and last possible moment in Unix milliseconds.
pub(super) struct RowTime {
    pub(super) day: Date,
    pub(super) at_ms: u64,
    pub(super) until_ms: u64,
}

/// Reads a moment that a person has typed, such as `2027-01-04` or `2027-01-04 09:30`, as Unix milliseconds.
pub fn parse_moment(text: &str, zone: &Zone) -> Option<u64> {
    read(text.trim(), "", None, zone).map(|time| time.at_ms)
}

/// Reads the cell of a date, which may include the time, and that of a time, which may be empty.
pub(super) fn read(date: &str, time: &str, order: Option<DateOrder>, zone: &Zone) -> Option<RowTime> {
    let (date, own_time) = split(date);
    let day = read_day(&date, order)?;
    // A workbook gives a time of day an arbitrary date.
    let time = if time.is_empty() { own_time } else { time_alone(time) };
    if time.is_empty() {
        return Some(RowTime { day, at_ms: zone.start_ms(day), until_ms: zone.end_ms(day).checked_sub(1)? });
    }
    let at_ms = match read_clock(&time)? {
        (clock, None) => zone.moment_ms(day, clock)?,
        (clock, Some(offset_minutes)) => {
            Zone::UTC.moment_ms(day, clock)?.checked_add_signed(-offset_minutes * 60_000)?
        }
    };
    // The seconds may be missing.
    Some(RowTime { day, at_ms, until_ms: at_ms - at_ms % 60_000 + 59_999 })
}

/// Returns hour, minute and second, if a cell has only a time, or a date and a time.
pub(super) fn time_of_day(cell: &str) -> Option<[i8; 3]> {
    let (date, time) = Some(cell).filter(|cell| cell.contains(':')).map(split)?;
    let is_date = read_day(&date, Some(DateOrder::DayFirst)).is_some() || cell.starts_with(&time) && time.len() <= 11;
    read_clock(&time).map(|(clock, _)| clock).filter(|[hour, ..]| is_date && *hour < 24)
}

/// Reads the day in a cell, and ignores its time. `evidence` is that of the cell's column.
pub(crate) fn read_day_cell(cell: &str, evidence: &DateEvidence) -> Option<Date> {
    let order = match evidence {
        DateEvidence::Shows(order) => Some(*order),
        DateEvidence::Clear | DateEvidence::Ambiguous(_) => None,
    };
    read_day(&split(cell).0, order)
}

pub(crate) fn evidence(cells: &[String]) -> DateEvidence {
    let dates = || cells.iter().map(|cell| split(cell).0);
    if let Some(order) = common_order(dates()) {
        return DateEvidence::Shows(order);
    }
    let is_ambiguous =
        |date: &String| read_day(date, None).is_none() && read_day(date, Some(DateOrder::DayFirst)).is_some();
    dates().find(is_ambiguous).map_or(DateEvidence::Clear, DateEvidence::Ambiguous)
}

fn read_day(date: &str, order: Option<DateOrder>) -> Option<Date> {
    parse_day(&written(date, || order)?.to_string())
}

/// Splits a cell into its date, with a year of four digits, and its time.
fn split(cell: &str) -> (String, String) {
    // A spreadsheet counts days, and a time is a part of one.
    if let Some((days, part)) = cell.split_once(['.', ',']).filter(|(days, _)| days.len() == 5)
        && days.parse::<u32>().is_ok()
    {
        return (days.into(), time_alone(&format!("0.{part}")));
    }
    let start =
        cell.find(':').map(|colon| cell[..colon].trim_end_matches(|letter: char| letter.is_ascii_digit()).len());
    let (date, time) = cell.split_at(start.unwrap_or(cell.len()));
    let date = date.trim_end_matches(|letter: char| !letter.is_ascii_digit());
    let parts: Vec<&str> =
        date.split(|letter: char| !letter.is_alphanumeric()).filter(|part| !part.is_empty()).collect();
    match parts[..] {
        [first, _, year] if first.len() < 4 && year.len() == 2 => {
            (format!("{}20{year}", &date[..date.len() - 2]), time.into())
        }
        [weekday, _, _, _] if weekday.chars().all(char::is_alphabetic) => {
            (date.split_once(weekday).unwrap_or_default().1.trim_start_matches(['.', ',', ' ']).into(), time.into())
        }
        _ => (date.into(), time.into()),
    }
}

/// Returns a time of day with colons. It may have come as `PT09H05M00S`, as a part of a day, or after a date.
fn time_alone(cell: &str) -> String {
    if let Some(duration) = cell.strip_prefix("PT") {
        return duration.trim_end_matches('S').replace(['H', 'M'], ":");
    }
    let is_days = |days: &f64| (0.0..1.0).contains(days) || (10_000.0..100_000.0).contains(days) && days.fract() > 0.0;
    if let Some(days) = cell.replace(',', ".").parse::<f64>().ok().filter(is_days) {
        let seconds = (days.fract() * DAY_SECONDS).round().min(DAY_SECONDS - 1.0);
        return format!("{}:{}:{}", (seconds / 3600.0).floor(), (seconds / 60.0).floor() % 60.0, seconds % 60.0);
    }
    if cell.contains(':') { split(cell).1 } else { cell.replace('.', ":") }
}

/// Reads `14:05`, `2:05:30 PM` and `14:05:30.120+01:00`. Returns hour, minute and second, and the minutes ahead of UTC if it names them.
fn read_clock(time: &str) -> Option<([i8; 3], Option<i64>)> {
    let end = time.find(|letter: char| !letter.is_ascii_digit() && !":.".contains(letter)).unwrap_or(time.len());
    let mut numbers = time[..end].split([':', '.']).map(|number| number.parse::<i8>().ok());
    let (mut hour, minute, second) = (numbers.next()??, numbers.next()??, numbers.next().unwrap_or(Some(0))?);
    let rest = time[end..].to_lowercase().replace(|letter: char| letter.is_whitespace() || letter == '.', "");
    let mut rest = rest.as_str();
    for (half, hours) in [("am", 0), ("pm", 12)] {
        if let Some(after) = rest.strip_prefix(half).filter(|_| hour <= 12) {
            (hour, rest) = (hour % 12 + hours, after);
        }
    }
    let offset = match rest.find(['+', '-']) {
        Some(sign) => {
            let digits = format!("{:0<4}", rest[sign + 1..].replace(':', "")).parse::<i16>().ok()?;
            let minutes = i64::from(digits / 100 * 60 + digits % 100);
            Some(if rest[sign..].starts_with('-') { -minutes } else { minutes })
        }
        // Any other word, such as `EST` or `Uhr`, goes with the shop's own time.
        None => ["z", "utc"].contains(&rest).then_some(0),
    };
    Some(([hour, minute, second], offset))
}
