//! The state of each replica, and the sentence that sums them up. Pure.

use crate::events::{Cause, Event, EventKind};
use config::{ReplicaName, Tier};
use peers::stand_in::stand_in_for;
use peers::{Seen, State};
use text::Texts;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Condition {
    Up,
    /// It is starting or stopping, and may have given a reason.
    NotReady(Option<String>),
    Down(Cause),
    /// It is stopped, and this catalog does its work.
    HandedOver(ReplicaName),
}

impl Condition {
    /// Returns the condition of one replica of a `tier`. `events` has the newest first.
    pub(super) fn new(seen: &Seen, tier: &[Seen], events: &[Event]) -> Self {
        let name = seen.member.name.as_str();
        let cause = |event: &Event| match &event.kind {
            EventKind::Outage(outage) if event.replica == name && !outage.is_over => Some(outage.cause),
            _ => None,
        };
        match (&seen.state, stand_in_for(tier, name)) {
            (State::Ready, _) => Self::Up,
            (State::NotReady(reason), _) => Self::NotReady(Some(reason.clone())),
            (State::Unknown, _) => Self::NotReady(None),
            (State::Down(_), Some(stand_in)) => Self::HandedOver(stand_in.name.clone()),
            (State::Down(_), None) => Self::Down(events.iter().find_map(cause).unwrap_or_default()),
        }
    }

    pub(super) const fn tone(&self) -> &'static str {
        match self {
            Self::Up => "good",
            Self::NotReady(_) | Self::HandedOver(_) | Self::Down(Cause::Stopped) => "wait",
            Self::Down(Cause::Killed | Cause::Unknown) => "bad",
        }
    }
}

/// The facts that decide the sentence.
pub(super) struct ShopState {
    pub(super) replicas: Vec<(ReplicaName, Condition)>,
    /// Whether a catalog that is up can't reach the copies of another one.
    pub(super) misses_copies: bool,
    /// Whether so many cart replicas are away that some objects have no quorum.
    pub(super) lacks_quorum: bool,
    pub(super) recent_failures: u64,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Summary {
    pub(super) tone: &'static str,
    pub(super) sentence: &'static str,
    /// A sentence about each replica that is not up.
    pub(super) details: String,
}

impl ShopState {
    fn lacks(&self, tier: Tier) -> bool {
        let mut own = self.replicas.iter().filter(|(name, _)| name.tier() == tier).peekable();
        own.peek().is_some() && own.all(|(_, condition)| *condition != Condition::Up)
    }

    pub(super) fn summary(&self, texts: Texts) -> Summary {
        let words = texts.desk_overview();
        let (tone, sentence) = match () {
            () if self.lacks(Tier::Catalog) || self.lacks(Tier::Order) => ("bad", words.cannot_sell()),
            () if self.recent_failures > 0 => ("bad", words.some_fail()),
            () if self.lacks(Tier::Cart) => ("wait", words.sells_without_carts()),
            () if self.misses_copies => ("wait", words.sells_some()),
            () if self.lacks_quorum => ("wait", words.sells_without_quorum()),
            () => ("good", words.sells_as_usual()),
        };
        let detail = |(name, condition): &(ReplicaName, Condition)| match condition {
            Condition::Up => None,
            Condition::NotReady(None) => Some(words.is_not_ready(name)),
            Condition::NotReady(Some(reason)) => Some(words.is_not_ready_because(name, reason.trim_end_matches('.'))),
            Condition::HandedOver(stand_in) => Some(words.has_stand_in(name, stand_in)),
            Condition::Down(_) if self.lacks(name.tier()) => Some(words.is_down(name)),
            Condition::Down(_) if name.tier() == Tier::Catalog && self.misses_copies => Some(words.holds_copies(name)),
            Condition::Down(_) => Some(words.is_skipped(name)),
        };
        Summary { tone, sentence, details: self.replicas.iter().filter_map(detail).collect::<Vec<_>>().join(" ") }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sentences(down: &[&str], misses_copies: bool, recent_failures: u64) -> String {
        let replica = |name: &str| {
            let condition = if down.contains(&name) { Condition::Down(Cause::Unknown) } else { Condition::Up };
            (name.parse().expect("a name"), condition)
        };
        let replicas = ["orderA", "orderB", "catalogA", "catalogB"].map(replica).into();
        let summary =
            ShopState { replicas, misses_copies, lacks_quorum: false, recent_failures }.summary(text::ENGLISH);
        format!("{} {}", summary.sentence, summary.details)
    }

    #[test]
    fn the_sentence_says_what_an_outage_means_for_customers() {
        assert_eq!(sentences(&[], false, 0), "The shop is selling as usual. ");
        assert_eq!(sentences(&[], false, 1), "Some purchases have just failed. ");
        assert_eq!(
            sentences(&["orderA"], false, 0),
            "The shop is selling as usual. orderA is down, so requests skip it."
        );
        assert_eq!(sentences(&["orderA", "orderB"], false, 9), "The shop can’t sell. orderA is down. orderB is down.");
        assert_eq!(
            sentences(&["catalogB"], true, 0),
            "The shop is selling, but not every copy. catalogB is down, and its copies wait until it’s back."
        );
    }
}
