//! Parses the dates of ONIX records.

use crate::optional::{Taken, date, partly};
use domain::Published;
use domain::message::ValueError;

/// Parses a date in a format of list 55. Longer formats begin like the shorter ones: `2024`, `202405`, `20240517T0900`. If the
/// record names no format, the length decides.
pub(super) fn read(form: &str, text: &str) -> Taken<Published> {
    let (digits, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_digit).count());
    let year = || digits.get(..4).and_then(|year| year.parse().ok());
    match form {
        _ if text.is_empty() => (None, None),
        "20" | "21" | "25" | "32" => partly(text, None, ValueError::OtherCalendar),
        // Weeks, quarters, seasons and ranges of them; ranges of years.
        "02" | "03" | "04" | "08" | "09" | "10" | "11" => partly(text, year(), ValueError::CoarseDate),
        _ if digits.len() == 5 => partly(text, year(), ValueError::CoarseDate),
        // Ranges of months.
        "07" => exact(text, digits.get(..6)),
        _ if rest.is_empty() || rest.starts_with('T') => exact(text, Some(digits)),
        _ => date(text, || None),
    }
}

/// Parses the digits, or else the whole text.
fn exact(text: &str, digits: Option<&str>) -> Taken<Published> {
    let digits = digits.unwrap_or_default();
    let written = match digits.len() {
        4 => digits.to_owned(),
        6 => format!("{}-{}", &digits[..4], &digits[4..]),
        8.. => format!("{}-{}-{}", &digits[..4], &digits[4..6], &digits[6..8]),
        _ => String::new(),
    };
    // Some senders write month or day 00 if they know only the year or month.
    match written.trim_end_matches("-00").parse() {
        Ok(date) => (Some(date), None),
        Err(_) => date(text, || None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_keep_their_precision() {
        for (form, text, date) in [
            ("", "2024", "2024"),
            ("01", "202405", "2024-05"),
            ("00", "20240517", "2024-05-17"),
            ("13", "20240517T0900Z", "2024-05-17"),
            ("", "20240500", "2024-05"),
            ("", "20240000", "2024"),
            ("", "2024-05", "2024-05"),
            ("06", "2024051720240601", "2024-05-17"),
            ("07", "202405202406", "2024-05"),
        ] {
            let (taken, warning) = read(form, text);
            assert_eq!((taken.map(|date| date.to_string()).as_deref(), warning), (Some(date), None), "{form} {text}");
        }
        assert_eq!(read("", ""), (None, None));
    }

    #[test]
    fn other_periods_are_reduced_to_their_year_and_reported() {
        for (form, text, year) in [
            ("03", "20243", Some(2024)),
            ("", "20243", Some(2024)),
            ("02", "202405", Some(2024)),
            ("09", "2024120242", Some(2024)),
            ("11", "20242025", Some(2024)),
            ("12", "Spring 2024", Some(2024)),
            ("12", "soon", None),
            ("00", "20241317", None),
            ("00", "24", None),
            ("20", "14451011", None),
        ] {
            let (taken, warning) = read(form, text);
            assert_eq!((taken.map(Published::year), warning.is_some()), (year, true), "{form} {text}");
        }
    }
}
