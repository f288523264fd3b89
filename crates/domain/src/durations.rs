//! Units of time, for times that are numbers of milliseconds (`_MS`) or seconds (`_S`). A `Duration` has its own constructors.

pub const MINUTE_S: u64 = 60;
pub const HOUR_S: u64 = 60 * MINUTE_S;
pub const DAY_S: u64 = 24 * HOUR_S;

pub const SECOND_MS: u64 = 1000;
pub const MINUTE_MS: u64 = MINUTE_S * SECOND_MS;
pub const HOUR_MS: u64 = HOUR_S * SECOND_MS;
pub const DAY_MS: u64 = DAY_S * SECOND_MS;
pub const WEEK_MS: u64 = 7 * DAY_MS;

/// A point in time, in milliseconds since 1970 began in UTC.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
#[serde(transparent)]
pub struct UnixMs(pub u64);
