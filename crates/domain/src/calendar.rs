//! Days in the shop's time zone. The database of zones is part of the program, because containers have none.

use crate::NotValid;
use derive_more::Display;
use jiff::tz::TimeZone;
use jiff::{Span, SpanRound, Unit};
use serde::{Deserialize, Serialize};
use std::str::FromStr;
use std::time::Duration;

pub use jiff::civil::{Date, Weekday};
pub use jiff::{Timestamp, ZonedDateTime};

/// A time zone by its name in the IANA database, such as `Europe/Berlin`. The default is UTC.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, Display)]
#[serde(try_from = "String", into = "String")]
#[display("{}", self.0.iana_name().unwrap_or("UTC"))]
pub struct Zone(TimeZone);

impl Zone {
    /// Coordinated Universal Time.
    pub const UTC: Self = Self(TimeZone::UTC);

    /// The names of UTC and of the zones of cities, sorted.
    pub fn names() -> impl Iterator<Item = String> {
        const AREAS: [&str; 10] =
            ["Africa", "America", "Antarctica", "Asia", "Atlantic", "Australia", "Europe", "Indian", "Pacific", "UTC"];
        let names = jiff::tz::db().available().map(|name| name.to_string());
        let is_city = |name: &String| name.split('/').next().is_some_and(|area| AREAS.contains(&area));
        names.filter(is_city).collect::<std::collections::BTreeSet<_>>().into_iter()
    }

    /// The local time at a time in Unix milliseconds.
    pub fn local_time(&self, ms: u64) -> ZonedDateTime {
        timestamp(ms).to_zoned_datetime(self.0.clone())
    }

    /// The day of a time in Unix milliseconds.
    pub fn day(&self, ms: u64) -> Date {
        self.local_time(ms).date()
    }

    /// The first moment of a day, in Unix milliseconds, limited to the years 1970 to 9999.
    pub fn start_ms(&self, day: Date) -> u64 {
        match day.to_zoned_datetime(self.0.clone()) {
            Ok(start) => start.timestamp().as_millisecond().try_into().unwrap_or(0),
            Err(_) if day.year() < 1970 => 0,
            Err(_) => crate::range::LAST_MS,
        }
    }

    /// The moment at which clocks show this hour, minute and second of a day, in Unix milliseconds; `None` if there is no such time.
    pub fn moment_ms(&self, day: Date, [hour, minute, second]: [i8; 3]) -> Option<u64> {
        let time = jiff::civil::Time::new(hour, minute, second, 0).ok()?;
        day.to_datetime(time).to_zoned_datetime(self.0.clone()).ok()?.timestamp().as_millisecond().try_into().ok()
    }

    /// The first moment after a day, in Unix milliseconds.
    pub fn end_ms(&self, day: Date) -> u64 {
        self.start_ms(add_days(day, 1))
    }
}

impl Default for Zone {
    fn default() -> Self {
        Self::UTC
    }
}

impl FromStr for Zone {
    type Err = NotValid;
    fn from_str(name: &str) -> Result<Self, NotValid> {
        let zone = TimeZone::get(name).ok().filter(|zone| !zone.is_unknown());
        zone.map(Self).ok_or(NotValid("a time zone must be a name such as Europe/Berlin"))
    }
}

impl TryFrom<String> for Zone {
    type Error = NotValid;
    fn try_from(name: String) -> Result<Self, NotValid> {
        name.parse()
    }
}

impl From<Zone> for String {
    fn from(zone: Zone) -> Self {
        zone.to_string()
    }
}

/// Converts Unix milliseconds. A time after the year 9999 comes from a broken clock. It becomes 1970, which is obviously wrong.
///
/// `{:.0}` writes the result as `2026-12-26T19:34:01Z`, and `{:.3}` adds the milliseconds.
pub fn timestamp(ms: u64) -> Timestamp {
    i64::try_from(ms).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok()).unwrap_or_default()
}

/// Writes Unix milliseconds for an operator: `2026-12-26 at 19:34:01 UTC`.
pub fn utc_text(ms: u64) -> String {
    timestamp(ms).strftime("%F at %T UTC").to_string()
}

/// Writes a duration for an operator: `2d 3h 5m`.
pub fn duration_text(duration: Duration) -> String {
    let in_days = SpanRound::new().largest(Unit::Day).days_are_24_hours();
    format!("{:#}", Span::try_from(duration).and_then(|span| span.round(in_days)).unwrap_or_default())
}

/// Returns the day that is this many days later, or earlier.
pub fn add_days(day: Date, days: i32) -> Date {
    day.saturating_add(jiff::SignedDuration::from_hours(i64::from(days) * 24))
}

/// Reads `2027-01-31` or `31.1.2027`. The year needs four digits: `27-01-01` could be two days.
pub fn parse_day(text: &str) -> Option<Date> {
    let parts = |separator| <[&str; 3]>::try_from(text.trim().split(separator).collect::<Vec<_>>()).ok();
    let [year, month, day] = parts('-').or_else(|| parts('.').map(|[day, month, year]| [year, month, day]))?;
    let year = year.parse().ok().filter(|year| *year >= 1000)?;
    Date::new(year, month.parse().ok()?, day.parse().ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn day(text: &str) -> Date {
        parse_day(text).expect("a day")
    }

    #[test]
    fn the_zone_decides_the_day() {
        let last_minute_of_2026 = 1_798_761_540_000;
        let day_in = |zone: &str| zone.parse::<Zone>().expect("a zone").day(last_minute_of_2026).to_string();
        assert_eq!(["UTC", "europe/berlin", "America/Chicago"].map(day_in), ["2026-12-31", "2027-01-01", "2026-12-31"]);
        assert!("Berlin".parse::<Zone>().is_err() && "Etc/Unknown".parse::<Zone>().is_err());
    }

    #[test]
    fn the_day_on_which_summer_time_begins_has_23_hours() {
        let berlin: Zone = "Europe/Berlin".parse().expect("a zone");
        assert_eq!(berlin.end_ms(day("2027-03-28")) - berlin.start_ms(day("2027-03-28")), 23 * 3_600_000);
        assert_eq!((berlin.start_ms(day("1900-01-01")), berlin.end_ms(Date::MAX)), (0, crate::range::LAST_MS));
    }

    #[test]
    fn times_and_durations_are_written_for_operators() {
        assert_eq!(utc_text(1_798_313_641_999), "2026-12-26 at 19:34:01 UTC");
        assert_eq!(format!("{:.0}", timestamp(1_798_313_641_999)), "2026-12-26T19:34:01Z");
        assert_eq!(format!("{:.3}", timestamp(u64::MAX)), "1970-01-01T00:00:00.000Z");
        assert_eq!([0, 3065].map(Duration::from_mins).map(duration_text), ["0s", "2d 3h 5m"]);
    }

    #[test]
    fn a_year_has_four_digits() {
        assert_eq!(parse_day("1.2.2027"), Some(day("2027-02-01")));
        for wrong in ["01-01-27", "27-01-01", "0027-01-01", "1.1.27", "01-01-2027", "01/02/2027", "2027-02-30", ""] {
            assert_eq!(parse_day(wrong), None, "{wrong}");
        }
    }
}
