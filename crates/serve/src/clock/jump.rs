//! Decides whether the wall clock has jumped ahead. Pure; times are milliseconds.
//!
//! A jump is wall time that gains more than a day on the boot clock while a process runs. So a start after holidays is none.

use serde::{Deserialize, Serialize};

/// The most that the wall clock may gain. The correction of a wrong time zone is less.
const MAX_GAIN_MS: u64 = domain::DAY_MS;

/// A jump in a machine's clock, in Unix milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ClockJump {
    /// The time after the jump.
    pub to_ms: u64,
    /// The time before it.
    pub from_ms: u64,
}

impl ClockJump {
    pub(super) const fn gain_ms(self) -> u64 {
        self.to_ms.saturating_sub(self.from_ms)
    }
}

/// Both clocks at one moment.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reading {
    pub(super) wall_ms: u64,
    pub(super) steady_ms: u64,
}

/// Follows the clocks of one process.
#[derive(Debug)]
pub(super) struct JumpDetector {
    trusted: Reading,
    jump: Option<ClockJump>,
}

impl JumpDetector {
    /// Begins with a jump that another process has `recorded`, unless the clock was set back since.
    pub(super) fn new(now: Reading, recorded: Option<ClockJump>) -> Self {
        let jump = recorded.filter(|jump| now.wall_ms >= jump.to_ms - jump.gain_ms() / 2);
        let wall_ms = now.wall_ms.saturating_sub(jump.map_or(0, ClockJump::gain_ms));
        Self { trusted: Reading { wall_ms, ..now }, jump }
    }

    /// Returns the jump that is neither undone nor confirmed.
    pub(super) fn observe(&mut self, now: Reading) -> Option<ClockJump> {
        let from_ms = self.trusted.wall_ms + now.steady_ms.saturating_sub(self.trusted.steady_ms);
        let current = ClockJump { from_ms, to_ms: now.wall_ms };
        if now.wall_ms < from_ms {
            self.trusted = now;
        }
        let unchanged = self.jump.filter(|jump| jump.gain_ms().abs_diff(current.gain_ms()) <= MAX_GAIN_MS);
        self.jump = (current.gain_ms() > MAX_GAIN_MS).then(|| unchanged.unwrap_or(current));
        self.jump
    }

    /// Accepts the jump to this time, but no other that has happened meanwhile.
    pub(super) fn confirm(&mut self, now: Reading, to_ms: u64) {
        if self.observe(now).is_some_and(|jump| jump.to_ms.abs_diff(to_ms) <= MAX_GAIN_MS) {
            *self = Self::new(now, None);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::HOUR_MS;

    fn at(wall_hours: u64, steady_hours: u64) -> Reading {
        Reading { wall_ms: wall_hours * HOUR_MS, steady_ms: steady_hours * HOUR_MS }
    }

    #[test]
    fn a_jump_lasts_until_the_clock_is_back() {
        let mut detector = JumpDetector::new(at(1000, 0), None);
        for usual in [at(1500, 500), at(1499, 500), at(1514, 501)] {
            assert_eq!(detector.observe(usual), None, "{usual:?}");
        }
        let jump = Some(ClockJump { from_ms: 1500 * HOUR_MS, to_ms: 1530 * HOUR_MS });
        assert_eq!(detector.observe(at(1530, 501)), jump);
        assert_eq!(detector.observe(at(1630, 601)), jump);
        assert_eq!(detector.observe(at(1601, 601)), None);
    }

    #[test]
    fn a_jump_outlasts_a_reboot_unless_that_corrects_the_clock() {
        let jump = Some(ClockJump { from_ms: 1000 * HOUR_MS, to_ms: 9000 * HOUR_MS });
        assert_eq!(JumpDetector::new(at(9100, 0), jump).observe(at(9101, 1)), jump);
        assert_eq!(JumpDetector::new(at(1100, 0), jump).observe(at(1101, 1)), None);
    }

    #[test]
    fn a_confirmation_covers_no_later_jump() {
        let mut detector = JumpDetector::new(at(1000, 0), None);
        detector.observe(at(2000, 1));
        detector.confirm(at(9000, 2), 2000 * HOUR_MS);
        assert!(detector.observe(at(9000, 2)).is_some());
        detector.confirm(at(9100, 102), 9000 * HOUR_MS);
        assert_eq!(detector.observe(at(9101, 103)), None);
    }
}
