//! The timeline, grouped into at most as many columns as a plot can show: one for each second, or for several seconds of a
//! long run.

use super::scale::Scale;
use super::{Share, Tip};
use crate::outcome::{Outcome, Second};
use crate::report::words::{self, counted, duration, float};

/// Maximum number of columns.
const MAX_COLUMNS: u32 = 240;
/// Minimum length of a column for its rate, in seconds. The last second of a run may be a tiny part, whose rate would be
/// misleading.
const MIN_SECONDS: f64 = 0.25;

/// The timeline of a run, grouped into columns.
#[derive(Clone, Debug, PartialEq)]
pub(in super::super) struct Columns {
    /// Seconds in each column.
    pub(in super::super) seconds: u32,
    /// The time axis.
    pub(super) scale: Scale,
    /// The columns in order of time. Seconds without data have none.
    pub(super) all: Vec<Column>,
}

/// One or more seconds of the run.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Column {
    /// Its beginning, in seconds.
    pub(super) from: f64,
    pub(super) to: f64,
    pub(super) answered: u64,
    pub(super) failed: u64,
    /// The latency of the answers, if there were any.
    pub(super) took: Option<Took>,
}

/// The latency of a column's answers, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Took {
    /// The median. For several seconds, the median of their medians.
    pub(super) p50: u64,
    /// The 99th percentile. For several seconds, the highest.
    pub(super) p99: u64,
    pub(super) max: u64,
}

impl Columns {
    /// Groups the timeline of `outcome`. Returns nothing if it is empty.
    pub(in super::super) fn from_outcome(outcome: &Outcome) -> Option<Self> {
        let mut timeline = outcome.timeline.clone();
        timeline.sort_by_key(|second| second.at);
        let last = timeline.last()?.at;
        let end = if outcome.seconds > f64::from(last) { outcome.seconds } else { f64::from(last) + 1.0 };
        let min_width = last / MAX_COLUMNS + 1;
        let round = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1_200, 1_800, 3_600];
        let seconds = round.into_iter().find(|round| *round >= min_width).unwrap_or(min_width);
        let groups = timeline.chunk_by(|one, other| one.at / seconds == other.at / seconds);
        let all = groups.map(|group| Column::from_seconds(group, f64::from(seconds), end)).collect();
        Some(Self { seconds, scale: Scale::upto(end), all })
    }

    /// Returns the tooltips of all columns.
    pub(super) fn tips(&self) -> Vec<Tip> {
        self.all.iter().map(|column| column.tip(self.scale)).collect()
    }

    /// Returns the positions of the columns with failed requests.
    pub(super) fn crosses(&self) -> Vec<Share> {
        let failed = self.all.iter().filter(|column| column.failed > 0);
        failed.map(|column| Share(self.scale.place(column.middle()))).collect()
    }
}

impl Column {
    /// Creates a column from consecutive rows; there must be at least one.
    fn from_seconds(group: &[Second], wide: f64, end: f64) -> Self {
        let begin = group.first().map_or(0.0, |second| (f64::from(second.at) / wide).floor() * wide);
        let answered: Vec<&Second> = group.iter().filter(|second| second.answered > 0).collect();
        let mut medians: Vec<u64> = answered.iter().map(|second| second.p50).collect();
        medians.sort_unstable();
        let took = medians.get(medians.len() / 2).map(|p50| Took {
            p50: *p50,
            p99: answered.iter().map(|second| second.p99).max().unwrap_or(0),
            max: answered.iter().map(|second| second.max).max().unwrap_or(0),
        });
        Self {
            from: begin,
            to: (begin + wide).min(end),
            answered: group.iter().map(|second| second.answered).fold(0, u64::saturating_add),
            failed: group.iter().map(|second| second.failed).fold(0, u64::saturating_add),
            took,
        }
    }

    /// Returns the middle of the column, in seconds.
    pub(super) fn middle(&self) -> f64 {
        f64::midpoint(self.from, self.to)
    }

    /// Returns a number of requests in this column as a rate per second.
    pub(super) fn rate(&self, count: u64) -> f64 {
        float(count) / (self.to - self.from).max(MIN_SECONDS)
    }

    fn tip(&self, scale: Scale) -> Tip {
        let mut parts = vec![counted(self.answered, "answer", "answers")];
        if let Some(Took { p50, p99, max }) = self.took {
            parts.push(format!("p50 {}, p99 {}, max {}", duration(p50), duration(p99), duration(max)));
        }
        if self.failed > 0 {
            parts.push(format!("{} failed", words::whole(self.failed)));
        }
        let says = format!("{}: {}", words::seconds(self.from), parts.join(", "));
        let from = scale.place(self.from);
        Tip { at: Share(from), wide: Share(scale.place(self.to) - from), says }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::testing::{emptiness, failover, silence};

    #[test]
    fn a_short_run_has_a_column_for_every_second() {
        let columns = Columns::from_outcome(&failover()).expect("a timeline");
        assert_eq!((columns.seconds, columns.all.len()), (1, 60));
        assert_eq!(columns.crosses().len(), 4);
        assert!(columns.tips()[21].says.starts_with("21 s: "), "{:?}", columns.tips()[21]);
        assert!(Columns::from_outcome(&emptiness()).is_none());
    }

    #[test]
    fn a_long_run_loses_no_request_and_no_worst_case() {
        let row =
            |at: u32| Second { at, answered: 10, failed: u64::from(at == 4_321), p50: 900, p99: 2_000, max: 3_000 };
        let mut timeline: Vec<Second> = (0..7_200).map(row).collect();
        timeline[5_000].max = 9_999_999;
        let columns = Columns::from_outcome(&Outcome { timeline, seconds: 7_200.0, ..failover() }).expect("a timeline");
        assert_eq!((columns.seconds, columns.all.len()), (30, 240));
        assert_eq!(columns.all.iter().map(|column| column.answered).sum::<u64>(), 72_000);
        assert_eq!(columns.all.iter().map(|column| column.failed).sum::<u64>(), 1);
        assert!(columns.all.iter().any(|column| column.took.is_some_and(|took| took.max == 9_999_999)));
    }

    #[test]
    fn the_last_part_of_a_second_has_the_rate_of_a_part() {
        let row = |at: u32, answered: u64| Second { at, answered, ..Second::default() };
        let outcome = Outcome { timeline: vec![row(0, 100), row(1, 50)], seconds: 1.5, ..failover() };
        let columns = Columns::from_outcome(&outcome).expect("a timeline");
        assert!(columns.all.iter().all(|column| (column.rate(column.answered) - 100.0).abs() < 1e-9));
    }

    #[test]
    fn seconds_without_an_answer_have_no_latency() {
        let columns = Columns::from_outcome(&silence()).expect("a timeline");
        assert!(columns.all.iter().all(|column| column.took.is_none() && column.failed == 40));
    }
}
