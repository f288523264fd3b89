//! Dates in UTC for the beginning of a run. Uses no clock and no time zones.

use domain::calendar::timestamp;

/// A date and time as text, for people and for programs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Moment {
    /// `21 November 2025, 03:32 UTC`.
    pub(super) shown: String,
    /// `2025-11-21T03:32:09Z`, for the `datetime` of `<time>`.
    pub(super) machine: String,
}

impl Moment {
    pub(super) fn from_ms(ms: u64) -> Self {
        let time = timestamp(ms);
        Self { shown: time.strftime("%-d %B %Y, %H:%M UTC").to_string(), machine: format!("{time:.0}") }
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
}
