//! How far each peer holds each journal, as it last reported.
//!
//! A matrix clock. It is slightly out of date, so it only decides how long to wait for copies and what to push next.

use crate::{ActorId, Heads};
use std::collections::BTreeMap;

/// The heads that the peers of one replica reported, by the peer's name.
#[derive(Clone, Debug, Default)]
pub struct Reach {
    reported: BTreeMap<String, BTreeMap<ActorId, u64>>,
    report_counts: BTreeMap<String, u64>,
}

impl Reach {
    /// Records the heads of `peer`. Only the last report counts, because a peer may have lost entries.
    pub fn report(&mut self, peer: &str, heads: &Heads) {
        let held = heads.iter().map(|(actor, head)| (*actor, head.seq)).collect();
        self.reported.insert(peer.to_owned(), held);
        *self.report_counts.entry(peer.to_owned()).or_default() += 1;
    }

    pub fn report_count(&self, peer: &str) -> u64 {
        self.report_counts.get(peer).copied().unwrap_or(0)
    }

    /// Like [`Self::report`], for heads that were requested after `report_count` reports. They are ignored if another report
    /// has overtaken them, because they may lack entries that the peer has confirmed meanwhile.
    pub fn report_unless_overtaken(&mut self, peer: &str, heads: &Heads, report_count: u64) {
        if self.report_count(peer) == report_count {
            self.report(peer, heads);
        }
    }

    /// How far `peer` is known to hold the journal of `actor`.
    pub fn held_by(&self, peer: &str, actor: ActorId) -> u64 {
        self.reported.get(peer).and_then(|heads| heads.get(&actor)).copied().unwrap_or(0)
    }

    /// How many of `peers` are known to hold entry `seq` of `actor`.
    pub fn copies<'a>(&self, peers: impl Iterator<Item = &'a str>, actor: ActorId, seq: u64) -> usize {
        peers.filter(|peer| self.held_by(peer, actor) >= seq).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Body, Head};

    #[test]
    fn a_peer_holds_what_it_last_reported_even_where_that_is_less_than_before() {
        let actor = ActorId::from_bits(1);
        let one = Head::genesis(actor).next(&Body::write(&1).expect("a number is JSON"));
        let two = one.next(&Body::write(&2).expect("a number is JSON"));
        let mut reach = Reach::default();
        reach.report("orderB", &Heads::from([(actor, two)]));
        assert_eq!(reach.copies(["orderB", "orderC"].into_iter(), actor, 2), 1);
        reach.report("orderB", &Heads::from([(actor, one)]));
        assert_eq!(reach.held_by("orderB", actor), 1);
        assert_eq!(reach.copies(["orderB"].into_iter(), actor, 2), 0);
    }

    #[test]
    fn a_report_that_was_overtaken_is_ignored() {
        let actor = ActorId::from_bits(1);
        let one = Head::genesis(actor).next(&Body::write(&1).expect("a number is JSON"));
        let mut reach = Reach::default();
        let report_count = reach.report_count("orderB");
        reach.report("orderB", &Heads::from([(actor, one)]));
        reach.report_unless_overtaken("orderB", &Heads::new(), report_count);
        assert_eq!(reach.held_by("orderB", actor), 1);
        reach.report_unless_overtaken("orderB", &Heads::new(), reach.report_count("orderB"));
        assert_eq!(reach.held_by("orderB", actor), 0);
    }
}
