//! Round robin: the ready replicas of a tier take turns.
//!
//! A client that sends one request at a time sees strict alternation: A, B, A, B. Under load, that would be wasteful.
//! Requests that wait for the same replica travel in one batch and share one commit, and alternating would split every
//! batch in two. So the turn passes from batch to batch instead.
//!
//! Batches differ in size, so we count each replica's requests, and a replica that is behind keeps the turn until it
//! has caught up. If A gets a batch of five, B gets at least the next five requests, even if they travel in several
//! batches. This holds while the load lasts.
//!
//! The turn only decides which replica is asked first. `orders.rs` moves on to the others if that replica fails.

use config::Member;

/// How many requests a replica may get ahead of the next replica. At this lead the turn passes even within a batch, so
/// that one replica doesn't get the whole of a burst.
const MAX_LEAD: u64 = 32;

/// The position, among the ready replicas, of the replica to ask first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Turn(usize);

impl Turn {
    /// Moves the replica whose turn it is to the front. The others follow, in case it fails.
    pub(crate) fn apply(self, members: &mut [Member]) {
        members.rotate_left(self.0 % members.len().max(1));
    }

    /// Returns the replica whose turn it is.
    pub(crate) fn member(self, members: &[Member]) -> Option<&Member> {
        members.get(self.0 % members.len().max(1))
    }
}

/// What the other requests are doing when a new request arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Traffic {
    /// No other request is in progress.
    Alone,
    /// A batch is waiting to be sent to the replica whose turn it is, and the new request can join it.
    Gathering,
    /// Other requests are in progress, but there is no batch to join.
    Sent,
}

#[derive(Debug, Default)]
pub(crate) struct RoundRobin {
    /// `None` before the first request.
    turn: Option<Turn>,
    /// How many requests each ready replica has been given, by position.
    requests: Vec<u64>,
    /// Whether the last request was the only one in progress.
    was_alone: bool,
}

impl RoundRobin {
    /// Returns the turn of the last request.
    pub(crate) fn turn(&self) -> Option<Turn> {
        self.turn
    }

    /// Chooses the replica for a new request. `replicas` is the number of replicas that are ready.
    pub(crate) fn next_turn(&mut self, replicas: usize, traffic: Traffic) -> Turn {
        let replicas = replicas.max(1);
        // One lone request may be the start of a burst, but two in a row suggest a single client. That client
        // alternates strictly, even if earlier batches have left the counts uneven.
        let is_single_client = traffic == Traffic::Alone && self.was_alone;
        self.was_alone = traffic == Traffic::Alone;
        // A replica has failed or returned, so the positions have shifted and the counts no longer apply.
        if self.requests.len() != replicas {
            self.requests = vec![0; replicas];
        }
        let position = self.turn.map_or(0, |Turn(current)| {
            let (current, next) = (current % replicas, (current + 1) % replicas);
            // Stay with a batch that is still gathering. Otherwise, pass the turn once this replica has caught up.
            let lead_to_pass = if traffic == Traffic::Gathering { MAX_LEAD } else { 0 };
            let is_ahead = self.requests[current] >= self.requests[next] + lead_to_pass;
            if is_single_client || is_ahead { next } else { current }
        });
        self.requests[position] += 1;
        *self.turn.insert(Turn(position))
    }
}

#[cfg(test)]
mod tests {
    use super::Traffic::{Alone, Gathering, Sent};
    use super::*;
    use proptest::prelude::*;
    use std::iter::{once, repeat_n};

    /// Returns the letter of the replica that gets each request.
    fn letters(replicas: usize, traffic: impl IntoIterator<Item = Traffic>) -> String {
        let mut round_robin = RoundRobin::default();
        traffic.into_iter().map(|traffic| ['A', 'B', 'C'][round_robin.next_turn(replicas, traffic).0]).collect()
    }

    /// Returns the traffic of batches of these sizes. `first` is what the first request of each finds.
    fn batches(first: Traffic, sizes: Vec<usize>) -> impl Iterator<Item = Traffic> {
        sizes.into_iter().flat_map(move |size| once(first).chain(repeat_n(Gathering, size - 1)))
    }

    #[test]
    fn a_single_client_alternates_strictly() {
        assert_eq!(letters(2, [Alone; 6]), "ABABAB");
        assert_eq!(letters(3, [Alone; 6]), "ABCABC");
    }

    #[test]
    fn the_turn_passes_with_each_batch() {
        assert_eq!(letters(2, batches(Sent, vec![3, 4, 3])), "AAABBBBAAA");
    }

    #[test]
    fn a_replica_that_is_behind_keeps_its_turn() {
        assert_eq!(letters(2, batches(Sent, vec![5, 2, 3, 1])), "AAAAABBBBBA");
    }

    #[test]
    fn a_single_client_alternates_after_a_crowd() {
        assert_eq!(letters(2, batches(Sent, vec![5]).chain([Alone; 4])), "AAAAABABA");
    }

    #[test]
    fn bursts_between_single_requests_are_shared() {
        let letters = letters(2, batches(Alone, [1, 20].repeat(50)));
        assert!(
            letters.matches('A').count().abs_diff(letters.matches('B').count()) as u64 <= MAX_LEAD + 1,
            "{letters}"
        );
    }

    proptest! {
        #[test]
        fn shares_stay_equal_for_batches_of_any_size(
            first in prop::sample::select(&[Alone, Sent][..]),
            sizes in prop::collection::vec(prop_oneof![Just(1), 2..=200_usize], 0..50),
        ) {
            let letters = letters(2, batches(first, sizes));
            prop_assert!(letters.matches('A').count().abs_diff(letters.matches('B').count()) as u64 <= MAX_LEAD + 1);
        }
    }
}
