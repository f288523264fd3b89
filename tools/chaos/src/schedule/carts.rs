//! The faults of cart replicas and their links. They have a deck and random numbers of their own, so that they don't change
//! the faults of sales.
//!
//! Most of the time only one cart replica has a fault, and every request must be answered. Sometimes several have one, or
//! the shop is partitioned into halves that both accept writes.

use super::{Kind, Planner, meets, near};
use crate::fault::{Caller, Fault, Link, Replica, TimedFault};
use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use std::ops::Range;

/// Time between two faults, in milliseconds.
const FAULT_INTERVAL_MS: Range<u64> = 2_200..5_000;
/// Changes the seed, so that carts and sales get different random numbers.
const SEED_MASK: u64 = 0xCA27;

/// The kinds of faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Card {
    /// A fault of one link, from a frontend or another cart replica.
    OneLink(Kind),
    /// A fault of both links between two cart replicas.
    Apart(Kind),
    /// A fault of all links from and to a replica.
    Island(Kind),
    /// A partition: one frontend and one cart replica on one side, the others on the other.
    Halves(Kind),
    Kill,
    Pause,
    OldData,
    Twice,
    FullDisk,
    Clock,
}

const DECK: [Card; 14] = [
    Card::OneLink(Kind::Cut),
    Card::OneLink(Kind::AnswersHeld),
    Card::OneLink(Kind::HalfOpen),
    Card::Apart(Kind::Blackhole),
    Card::Island(Kind::Cut),
    Card::Island(Kind::Blackhole),
    Card::Halves(Kind::Cut),
    Card::Kill,
    Card::Kill,
    Card::Pause,
    Card::OldData,
    Card::Twice,
    Card::FullDisk,
    Card::Clock,
];

/// Returns the faults of the carts in a run whose `sales` have these faults.
pub(super) fn plan(seed: u64, length_ms: u64, sales: &[TimedFault]) -> Vec<TimedFault> {
    let meets_no_sales =
        |_: &Planner, spell: &TimedFault| !near(sales, spell.from_ms).iter().any(|other| meets(spell, other));
    Planner::begin(seed ^ SEED_MASK, length_ms).deal(&DECK, FAULT_INTERVAL_MS, Planner::spell_of_carts, meets_no_sales)
}

impl Planner {
    fn spell_of_carts(&mut self, card: Card, at: u64) -> TimedFault {
        let replica = self.one_of(&Replica::CARTS);
        let (fault, lasts_ms) = match card {
            Card::OneLink(kind) => {
                let callers = Replica::FRONTENDS.into_iter().chain(Replica::CARTS).filter(|from| *from != replica);
                let from = self.one_of(&callers.collect::<Vec<_>>());
                self.links_for(vec![Link::between(from, replica)], kind, 1_500..6_000)
            }
            Card::Apart(kind) => {
                let peer = replica.peer();
                self.links_for(vec![Link::between(replica, peer), Link::between(peer, replica)], kind, 2_000..7_000)
            }
            Card::Island(kind) => {
                let all = Link::all().into_iter();
                let around = all.filter(|link| link.to == replica || link.from == Caller::Replica(replica)).collect();
                self.links_for(around, kind, 2_000..5_000)
            }
            Card::Halves(kind) => {
                let frontend = self.one_of(&Replica::FRONTENDS);
                self.links_for(between_halves(frontend, replica), kind, 2_500..6_000)
            }
            Card::Kill => (Fault::Kill(replica), 0),
            Card::Pause => (Fault::Pause(replica), self.random.random_range(700..5_000)),
            Card::OldData => (Fault::OldData { replica, age_ms: self.random.random_range(1_500..8_000) }, 0),
            Card::Twice => (Fault::Twice(replica), 0),
            Card::FullDisk => (Fault::FullDisk(replica), self.random.random_range(2_000..5_000)),
            Card::Clock => (Fault::Clock(replica), self.random.random_range(3_000..6_000)),
        };
        TimedFault { fault, from_ms: at, to_ms: at + lasts_ms }
    }

    fn links_for(&mut self, links: Vec<Link>, kind: Kind, lasts_ms: Range<u64>) -> (Fault, u64) {
        (self.links(links, kind), self.random.random_range(lasts_ms))
    }

    fn one_of(&mut self, replicas: &[Replica]) -> Replica {
        *replicas.choose(&mut self.random).expect("not empty")
    }
}

/// Returns the links between the two sides when this frontend and this cart replica are separated from the others.
fn between_halves(frontend: Replica, replica: Replica) -> Vec<Link> {
    let is_here = |one: Replica| one == frontend || one == replica;
    let to_carts = Link::all().into_iter().filter(|link| Replica::CARTS.contains(&link.to));
    let parted = to_carts.filter(|link| match link.from {
        Caller::Replica(from) if Replica::FRONTENDS.contains(&from) || Replica::CARTS.contains(&from) => {
            is_here(from) != is_here(link.to)
        }
        _ => false,
    });
    parted.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::path::carts_in_reach;
    use crate::schedule::{plan, sales};

    const MINUTES: u64 = 3 * 60_000;

    #[test]
    fn halves_leave_each_frontend_the_replicas_of_its_side_and_no_other() {
        let halves = between_halves(Replica::Frontend, Replica::CartB);
        // Two links from one frontend, one from the other, and both directions between two pairs of replicas.
        assert_eq!(halves.len(), 2 + 1 + 2 * 2);
        assert!(!halves.contains(&Link::between(Replica::Frontend, Replica::CartB)));
        assert!(halves.contains(&Link::between(Replica::FrontendB, Replica::CartB)));
        assert!(halves.contains(&Link::between(Replica::CartB, Replica::CartA)));
        assert!(!halves.contains(&Link::between(Replica::CartA, Replica::CartC)));
    }

    #[test]
    fn sales_meet_what_they_would_meet_without_carts_and_carts_are_met_beside_it() {
        for seed in 0..3 {
            let (all, sales) = (plan(seed, MINUTES), sales(seed, MINUTES));
            assert!(sales.iter().all(|spell| all.contains(spell)), "seed {seed}");
            let is_of_carts = |spell: &&TimedFault| {
                !sales.contains(spell) && !matches!(spell.fault, Fault::Provider(_) | Fault::Stop(_))
            };
            let of_carts: Vec<_> = all.iter().filter(is_of_carts).collect();
            assert!((30..80).contains(&of_carts.len()), "seed {seed}: {} faults", of_carts.len());
            assert!(of_carts.iter().any(|spell| matches!(spell.fault, Fault::OldData { .. })), "seed {seed}");
        }
    }

    #[test]
    fn most_of_the_time_two_replicas_are_in_reach_of_a_frontend_and_not_always() {
        let (mut slots, mut enough) = (0, 0);
        for seed in 3..6 {
            for reach in carts_in_reach(&plan(seed, MINUTES), 180).into_values() {
                slots += reach.len();
                enough += reach.iter().filter(|count| **count >= 2).count();
            }
        }
        assert!((slots / 2..slots * 9 / 10).contains(&enough), "{enough} of {slots}");
    }
}
