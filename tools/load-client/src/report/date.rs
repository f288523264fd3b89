//! Dates in UTC for the beginning of a run. Uses no clock and no time zones.

use time::UtcDateTime;

/// A date and time as text, for people and for programs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Moment {
    /// `21 November 2025, 03:32 UTC`.
    pub(super) shown: String,
    /// `2025-11-21T03:32:09Z`, for the `datetime` of `<time>`.
    pub(super) machine: String,
}

impl Moment {
    /// Converts Unix milliseconds. A time after the year 9999 becomes the end of that year.
    pub(super) fn from_ms(ms: u64) -> Self {
        let time = UtcDateTime::from_unix_timestamp((ms / 1000).cast_signed()).unwrap_or(UtcDateTime::MAX);
        let (year, month, day) = time.to_calendar_date();
        let (hour, minute, second) = time.as_hms();
        Self {
            shown: format!("{day} {month} {year}, {hour:02}:{minute:02} UTC"),
            machine: format!("{year:04}-{:02}-{day:02}T{hour:02}:{minute:02}:{second:02}Z", u8::from(month)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moment_is_written_for_people_and_for_machines() {
        let moment = Moment::from_ms(1_763_695_929_000);
        assert_eq!(moment.shown, "21 November 2025, 03:32 UTC");
        assert_eq!(moment.machine, "2025-11-21T03:32:09Z");
    }

    #[test]
    fn a_clock_that_is_wildly_wrong_still_has_a_date() {
        assert!(Moment::from_ms(u64::MAX).shown.ends_with("UTC"));
    }
}
