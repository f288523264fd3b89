//! The outcome of a run: all data of the page, the JSON file and the terminal output.

use crate::clerk;
use crate::closing::Agreement;
use crate::fault::Replica;
use crate::inject::InjectedFault;
use crate::judge::Verdict;
use crate::ledger::{Answer, Ask, Entry};
use crate::lists::{ListAnswer, ListEntry};
use crate::operator::Retirement;
use crate::payments::PaymentTally;
use load_client::outcome::Second;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The outcome of one run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// The seed of the plan: the same seed and length give the same plan.
    pub seed: u64,
    /// When the run began, in Unix milliseconds.
    pub began_ms: u64,
    /// Planned length in seconds.
    pub planned_s: f64,
    /// Actual length in seconds.
    pub seconds: f64,
    /// Whether it was ended early.
    pub broken_off: bool,
    /// The customers' purchases in each second.
    pub timeline: Vec<Second>,
    /// The faults that were carried out.
    pub deeds: Vec<InjectedFault>,
    /// The runs of `catalog retire`.
    pub retirements: Vec<Retirement>,
    /// The times in which replicas were not ready.
    pub absences: Vec<Absence>,
    /// Requests of customers and the operator, by result.
    pub tally: Tally,
    /// Requests about lists, by result.
    pub lists: ListTally,
    /// The online orders, by what happened to them.
    #[serde(default)]
    pub payments: PaymentTally,
    /// When all replicas were equal.
    pub agreement: Agreement,
    /// The promises, and whether each held.
    pub verdict: Verdict,
}

/// A time in which a replica did not report that it is ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Absence {
    pub replica: Replica,
    /// The beginning, in milliseconds since the run began.
    pub from_ms: u64,
    pub to_ms: u64,
}

/// Numbers of requests by result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    #[serde(rename = "asked")]
    pub requests: u64,
    /// Confirmed purchases, including repeated requests.
    pub bought: u64,
    /// Those of them at the counter.
    #[serde(default)]
    pub handed_over: u64,
    pub looked_up: u64,
    pub delivered: u64,
    /// Definite refusals, mostly because a title was sold out.
    pub refused: u64,
    pub not_now: u64,
    /// Requests without an answer.
    pub silent: u64,
    pub nonsense: u64,
}

impl Tally {
    /// Adds one request and its answer.
    pub fn add(&mut self, entry: &Entry) {
        self.requests += 1;
        if let (Ask::Buy { key, .. }, Answer::Bought { .. }) = (&entry.ask, &entry.answer) {
            self.handed_over += u64::from(clerk::is_at_counter(*key));
        }
        *match &entry.answer {
            Answer::Bought { .. } => &mut self.bought,
            Answer::Left { .. } => &mut self.looked_up,
            Answer::Delivered => &mut self.delivered,
            Answer::No { .. } => &mut self.refused,
            Answer::NotNow { .. } => &mut self.not_now,
            Answer::Silence { .. } => &mut self.silent,
            Answer::Nonsense { .. } => &mut self.nonsense,
        } += 1;
    }

    /// Returns the number of requests that failed. Definite refusals don't count.
    pub const fn failed(&self) -> u64 {
        self.not_now + self.silent + self.nonsense
    }
}

/// Numbers of requests about lists by result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListTally {
    #[serde(rename = "asked")]
    pub requests: u64,
    /// Acknowledged writes, including new lists.
    pub stored: u64,
    pub shown: u64,
    pub refused: u64,
    /// Requests with an unknown result.
    pub unknown: u64,
}

impl ListTally {
    /// Adds one request and its answer.
    pub fn add(&mut self, entry: &ListEntry) {
        self.requests += 1;
        *match &entry.answer {
            ListAnswer::Stored { .. } => &mut self.stored,
            ListAnswer::Shown(_) => &mut self.shown,
            ListAnswer::Refused { .. } => &mut self.refused,
            ListAnswer::Unknown { .. } => &mut self.unknown,
        } += 1;
    }
}

/// Returns the confirmed and failed purchases of each second.
pub(crate) fn timeline(entries: &[Entry], seconds: usize) -> Vec<Second> {
    let mut took: Vec<Vec<u64>> = vec![Vec::new(); seconds];
    let mut failed = vec![0_u64; seconds];
    for entry in entries.iter().filter(|entry| matches!(entry.ask, Ask::Buy { .. })) {
        let second = usize::try_from(entry.answered_ms() / 1000).unwrap_or(usize::MAX);
        match &entry.answer {
            _ if second >= seconds => {}
            Answer::Bought { .. } => took[second].push(entry.took_ms * 1000),
            Answer::NotNow { .. } | Answer::Silence { .. } | Answer::Nonsense { .. } => failed[second] += 1,
            Answer::No { .. } | Answer::Left { .. } | Answer::Delivered => {}
        }
    }
    let row = |(at, (mut took, failed)): (usize, (Vec<u64>, u64))| {
        took.sort_unstable();
        let percentile = |share: usize| took.get(took.len() * share / 100).copied().unwrap_or(0);
        Second {
            at: u32::try_from(at).unwrap_or(u32::MAX),
            answered: took.len() as u64,
            failed,
            p50: percentile(50),
            p99: percentile(99),
            max: took.last().copied().unwrap_or(0),
        }
    };
    took.into_iter().zip(failed).enumerate().map(row).collect()
}

/// Turns a series of polls into absences. Each poll has its time and the replicas that were ready.
pub(crate) fn absences(looks: &[(u64, BTreeSet<Replica>)]) -> Vec<Absence> {
    let mut absences: Vec<Absence> = Vec::new();
    for replica in Replica::ALL {
        let mut since = None;
        for (at_ms, ready) in looks {
            match (ready.contains(&replica), since) {
                (false, None) => since = Some(*at_ms),
                (true, Some(from_ms)) => {
                    absences.push(Absence { replica, from_ms, to_ms: *at_ms });
                    since = None;
                }
                _ => {}
            }
        }
        if let (Some(from_ms), Some((to_ms, _))) = (since, looks.last()) {
            absences.push(Absence { replica, from_ms, to_ms: *to_ms });
        }
    }
    absences
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_absence_lasts_from_the_first_failed_probe_to_the_first_successful_one() {
        let all: BTreeSet<_> = Replica::ALL.into();
        let but = |replica| all.iter().copied().filter(|other| *other != replica).collect();
        let looks = [
            (0, all.clone()),
            (250, but(Replica::OrderA)),
            (500, but(Replica::OrderA)),
            (750, all.clone()),
            (1000, but(Replica::Frontend)),
        ];
        let expected = [
            Absence { replica: Replica::OrderA, from_ms: 250, to_ms: 750 },
            Absence { replica: Replica::Frontend, from_ms: 1000, to_ms: 1000 },
        ];
        assert_eq!(absences(&looks), expected);
    }
}
