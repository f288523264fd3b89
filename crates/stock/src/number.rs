//! Order numbers: short, increasing, and different on replicas that can't communicate.
//!
//! A number is `26 · n + letter`, so each of the replicas A to Z has its own series. Each continues above the highest number
//! that it has seen.

/// Numbers that a new incarnation skips, because its predecessor may have used them unseen.
const RESTART_GAP: u64 = 1000;

/// After a restore, `n` is the time since 2026 began, in steps of [`STEP_MS`].
const EPOCH_MS: u64 = 1_767_225_600_000;
/// A shop that takes longer for an order on average stays behind the clock.
const STEP_MS: u64 = 100;
/// Numbers that a restore skips if the clock is behind them.
const RESTORE_GAP: u64 = 1_000_000;

/// Maximum order number of another replica that this generator continues from. The rest of the range stays free, so a wrong
/// number can't lead to one that other replicas refuse.
const MAX_FOLLOWED: u64 = domain::range::MAX / 2;

/// The generator of order numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Numbers {
    lane: u64,
    highest: u64,
    leap: bool,
}

impl Numbers {
    /// The number of series.
    pub const LANES: u64 = domain::OrderNumber::SERIES;

    /// The series of the replica with this letter: its numbers modulo [`Self::LANES`].
    pub fn lane(letter: char) -> u64 {
        u64::from(u32::from(letter).saturating_sub(u32::from('A'))) % Self::LANES
    }

    /// The generator of the replica with this letter (`A` to `Z`), which has seen `highest`.
    ///
    /// `reborn`: this actor has sold nothing yet, and the replica had another incarnation before.
    pub fn new(letter: char, highest: u64, reborn: bool) -> Self {
        Self { lane: Self::lane(letter), highest, leap: reborn }
    }

    /// The next number.
    pub fn draw(&mut self) -> u64 {
        let leap = if std::mem::take(&mut self.leap) { RESTART_GAP } else { 1 };
        self.highest = (self.highest / Self::LANES + leap) * Self::LANES + self.lane;
        self.highest
    }

    /// The number above which orders continue after a restore of data whose highest one is `highest`.
    ///
    /// It follows from the clock, because the data knows neither later orders nor an earlier restore of the same backup.
    pub fn highest_after_restore(highest: u64, now_ms: u64) -> u64 {
        let highest_count = highest / Self::LANES;
        let by_clock = now_ms.saturating_sub(EPOCH_MS) / STEP_MS;
        // Numbers are also ahead of the clock shortly after a restore. Two restores of such data must still differ.
        let n = if by_clock > highest_count { by_clock } else { highest_count + RESTORE_GAP + by_clock % RESTORE_GAP };
        n.saturating_mul(Self::LANES).min(MAX_FOLLOWED)
    }

    /// Records a number of another replica.
    pub fn seen(&mut self, number: u64) {
        if number <= MAX_FOLLOWED {
            self.highest = self.highest.max(number);
        }
    }

    /// The highest number seen.
    pub fn highest(&self) -> u64 {
        self.highest
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_replicas_that_never_talk_never_draw_the_same_number() {
        let mut a = Numbers::new('A', 0, false);
        let mut b = Numbers::new('B', 0, false);
        let drawn: std::collections::BTreeSet<u64> = (0..100).flat_map(|_| [a.draw(), b.draw()]).collect();
        assert_eq!(drawn.len(), 200);
    }

    #[test]
    fn a_number_is_larger_than_every_number_seen_before() {
        let mut b = Numbers::new('B', 0, false);
        b.seen(260);
        assert!(b.draw() > 260);
    }

    #[test]
    fn a_second_restore_of_one_backup_continues_above_the_orders_of_the_first() {
        let now_ms = EPOCH_MS + 86_400_000;
        let ahead_of_clock = Numbers::highest_after_restore(0, now_ms + 100_000);
        for backup in [260, ahead_of_clock] {
            let mut first = Numbers::new('Z', Numbers::highest_after_restore(backup, now_ms), false);
            let last = (0..500).map(|_| first.draw()).max();
            assert!(Some(Numbers::highest_after_restore(backup, now_ms + 60_000)) > last);
        }
    }

    #[test]
    fn a_restore_skips_numbers_also_if_the_clock_is_behind() {
        assert_eq!(Numbers::highest_after_restore(260, 0), 260 + RESTORE_GAP * Numbers::LANES);
    }

    #[test]
    fn no_number_seen_leads_to_one_beyond_the_range() {
        let mut b = Numbers::new('B', 0, true);
        for seen in [MAX_FOLLOWED, MAX_FOLLOWED + 1, domain::range::MAX, u64::MAX] {
            b.seen(seen);
            assert!(b.draw() < domain::range::MAX, "after {seen}");
        }
    }

    #[test]
    fn a_new_incarnation_stays_away_from_what_the_old_one_may_have_drawn_unseen() {
        let mut old = Numbers::new('A', 0, false);
        let unseen = old.draw();
        let mut new = Numbers::new('A', 0, true);
        assert!(new.draw() > unseen + 500);
        assert_eq!(new.draw() - new.highest(), 0);
    }
}
