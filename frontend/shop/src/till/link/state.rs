//! The link's stored state, in the cart tier's table `shop/till-link`, and the rules that read it. Times are Unix milliseconds.

use domain::till::TillLine;
use domain::{DAY_MS, HOUR_MS, MINUTE_MS, Problem};
use records::{Contents, Kind, Store, Table};
use serde::{Deserialize, Serialize};
use text::Texts;

/// Time between two fetches, and the longest pause after failures.
const INTERVAL_MS: u64 = 30_000;
const MAX_PAUSE_MS: u64 = 4 * MINUTE_MS;
/// Time for which other frontends leave the next fetch to the one that made the last.
const TAKEOVER_MS: u64 = 15_000;
/// Square's search can lag, so each fetch begins this long before the checkpoint.
const OVERLAP_MS: u64 = 10 * MINUTE_MS;
/// Once an hour, a fetch goes back far enough for any offline sale.
const REREAD_MS: u64 = 4 * DAY_MS;
const REREAD_INTERVAL_MS: u64 = HOUR_MS;
/// Time without contact that raises an alarm.
const MAX_SILENCE_MS: u64 = 15 * MINUTE_MS;

const PERIOD: Kind<Period> = Kind::json("period ", "json");
const STATUS: Kind<Status> = Kind::json("status", "json");

/// A time in which the link, and no file, brings Square's sales.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Period {
    pub location_id: String,
    pub location_name: String,
    pub begin_ms: u64,
    /// `None` while the link is on.
    pub end_ms: Option<u64>,
    /// When the owner switched the link on.
    pub(super) linked_ms: u64,
}

/// How the fetches of a period have gone. An outdated one only causes more to be read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Status {
    /// The [`Period::linked_ms`] of its period.
    pub(super) linked_ms: u64,
    /// Every order whose last change is earlier has been dealt with.
    pub(super) checkpoint_ms: u64,
    pub(super) reread_ms: u64,
    /// The frontend that has tried last, and when.
    pub(super) frontend: String,
    pub(super) tried_ms: u64,
    /// The start of the last fetch that has read all orders.
    pub contact_ms: Option<u64>,
    pub failure: Option<Failure>,
    /// The lines that wait, because they may be the payments of open orders.
    pub held_lines: u64,
    /// The fetches in a row that Square has broken off.
    pub(super) failures: u32,
}

/// Why a fetch has not brought all sales.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Failure {
    Token,
    /// Square, or a part of the shop, doesn't respond.
    Unavailable,
    /// With a description for the person who runs the server.
    Unreadable(String),
    TooManyQuestions,
}

impl Failure {
    /// Returns what has happened, and what staff can do.
    pub fn describe(&self, texts: Texts) -> String {
        let words = texts.desk_square();
        match self {
            Self::Token => words.token_refused().into(),
            Self::Unavailable => words.unavailable().into(),
            Self::Unreadable(detail) => words.unreadable(detail),
            Self::TooManyQuestions => words.too_many_questions().into(),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct LinkState {
    /// The oldest first.
    pub periods: Vec<Period>,
    status: Status,
}

impl LinkState {
    fn from_table(table: &Contents) -> Self {
        let mut periods: Vec<Period> = table.all(&PERIOD).into_values().collect();
        periods.sort_by_key(|period| period.linked_ms);
        Self { periods, status: table.get(&STATUS, "").unwrap_or_default() }
    }

    /// The period of the link, if that is on.
    pub fn current(&self) -> Option<(&Period, Status)> {
        let period = self.periods.iter().rfind(|period| period.end_ms.is_none())?;
        let first = || Status { linked_ms: period.linked_ms, checkpoint_ms: period.begin_ms, ..Status::default() };
        Some((period, if self.status.linked_ms == period.linked_ms { self.status.clone() } else { first() }))
    }

    /// The latest period that has the time of a line.
    pub fn period_of(&self, line: &TillLine) -> Option<&Period> {
        let has_line =
            |period: &&Period| period.begin_ms <= line.at_ms && period.end_ms.is_none_or(|end_ms| line.at_ms < end_ms);
        self.periods.iter().rfind(has_line)
    }

    /// The failure that staff have to hear of. An outage often ends by itself, so it counts only after a while.
    pub fn alarm(&self, now_ms: u64) -> Option<Failure> {
        let (period, status) = self.current()?;
        let is_silent = status.contact_ms.unwrap_or(period.linked_ms) + MAX_SILENCE_MS <= now_ms;
        let lasting = status.failure.filter(|failure| *failure != Failure::Unavailable);
        lasting.or(is_silent.then_some(Failure::Unavailable))
    }
}

impl Status {
    /// Whether this frontend should fetch now. A time in the future comes from a wrong clock, and must not stop the link.
    pub(super) fn is_due(&self, frontend: &str, now_ms: u64) -> bool {
        let pause_ms = (INTERVAL_MS << self.failures.min(8)).min(MAX_PAUSE_MS);
        let courtesy_ms = if self.frontend == frontend { 0 } else { TAKEOVER_MS };
        self.tried_ms.abs_diff(now_ms) >= pause_ms + courtesy_ms
    }

    pub(super) const fn needs_reread(&self, now_ms: u64) -> bool {
        self.reread_ms.abs_diff(now_ms) >= REREAD_INTERVAL_MS
    }

    /// The time from which a fetch reads changed orders.
    pub(super) fn since_ms(&self, period: &Period, rereads: bool) -> u64 {
        let before_ms = if rereads { REREAD_MS } else { OVERLAP_MS };
        self.checkpoint_ms.saturating_sub(before_ms).max(period.begin_ms)
    }
}

#[derive(Clone)]
pub(in crate::till) struct LinkRecords(Table);

impl LinkRecords {
    pub(in crate::till) fn new(store: &Store) -> Self {
        Self(store.table("shop", "till-link"))
    }

    /// The state as this frontend has last seen it. This sends no request.
    pub(in crate::till) fn last(&self) -> LinkState {
        LinkState::from_table(&self.0.last())
    }

    pub(in crate::till) async fn certain(&self) -> Result<LinkState, Problem> {
        Ok(LinkState::from_table(&self.0.certain().await?))
    }

    /// A file's import must see every period, so this needs a quorum.
    pub(super) async fn save_period(&self, period: &Period) -> Result<(), Problem> {
        Ok(self.0.clone().with_quorum().put(&PERIOD, &period.linked_ms.to_string(), period).await?)
    }

    pub(super) async fn save_status(&self, status: &Status) -> Result<(), Problem> {
        Ok(self.0.put(&STATUS, "", status).await?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failures_lengthen_the_pause_and_another_frontend_waits_longer() {
        let first_second = |frontend: &str, failures| {
            let status = Status { frontend: "A".into(), failures, ..Status::default() };
            (0..1000).find(|second| status.is_due(frontend, second * 1000))
        };
        assert_eq!([0, 1, 2, 3, 99].map(|failures| first_second("A", failures)), [30, 60, 120, 240, 240].map(Some));
        assert_eq!(first_second("B", 0), Some(45));
    }
}
