//! The seconds in which a purchase was possible: there was a path from customers through a frontend and an order replica to
//! a catalog with units. `carts` counts the cart replicas that a frontend reached.
//!
//! All functions are pure, and used both for planned faults and for those carried out. Time is divided into slots of a
//! tenth of a second. A second has a path if one chain of replicas was up and connected in each of its slots. After a
//! fault, replicas have time to recover (the constants below). But the shop has no time to find a way around a new fault:
//! it promises to do so at once.

mod carts;

pub(crate) use carts::carts_in_reach;

use crate::fault::{Caller, Fault, Link, Replica, TimedFault};
use std::collections::BTreeMap;

/// Length of a slot, in milliseconds.
pub(crate) const SLOT_MS: u64 = 100;
/// Slots in a second.
const SECOND: usize = 10;
/// Maximum time from the end of a link's fault until probes notice it: two probes, one of which may still wait for its
/// timeout.
const LINK_BACK_MS: u64 = 1_500;
/// Maximum time from SIGCONT until probes notice it.
const PAUSE_BACK_MS: u64 = 1_500;
/// Maximum time from `kill -9` until probes notice that the replica is ready again: 0.1 s until the restart, the start,
/// reading missed entries, and a probe.
pub(crate) const KILL_BACK_MS: u64 = 3_000;
/// Maximum time from the start on old data until the replica is ready. Its witness shows at once that the data is old.
pub(crate) const OLD_DATA_BACK_MS: u64 = 1_000 + KILL_BACK_MS;
/// Slots in which a catalog without units must be connected to the other one before it counts as having units: the first
/// transfer needs one sale, sharing the stock takes some rounds.
const RESTOCK_SLOTS: u32 = 50;

/// The state of all replicas and links in every slot.
struct Picture {
    slots: usize,
    down: BTreeMap<Replica, Vec<bool>>,
    broken: BTreeMap<Link, Vec<bool>>,
    /// Slots in which a catalog comes back as an actor without units.
    emptied: BTreeMap<Replica, Vec<bool>>,
}

impl Picture {
    fn from_faults(spells: &[TimedFault], seconds: usize) -> Self {
        let slots = seconds * SECOND;
        let mut picture = Self { slots, down: BTreeMap::new(), broken: BTreeMap::new(), emptied: BTreeMap::new() };
        for spell in spells {
            picture.add(spell);
        }
        picture
    }

    fn add(&mut self, spell: &TimedFault) {
        let TimedFault { fault, from_ms, to_ms } = spell;
        let (from, to) = (*from_ms, *to_ms);
        match fault {
            Fault::Links { trouble, .. } if trouble.is_bearable() => {}
            Fault::Links { links, .. } => {
                for link in links {
                    mark(self.broken.entry(*link).or_default(), self.slots, from, to + LINK_BACK_MS);
                }
            }
            Fault::Kill(replica) => self.mark_down(*replica, from, from + KILL_BACK_MS),
            Fault::Pause(replica) => self.mark_down(*replica, from, to + PAUSE_BACK_MS),
            Fault::Twice(_) | Fault::Provider(_) => {}
            Fault::Stop(replica) | Fault::FullDisk(replica) => self.mark_down(*replica, from, to + KILL_BACK_MS),
            // It is restarted with the wrong clock, and again with the right one.
            Fault::Clock(replica) => {
                self.mark_down(*replica, from, from + KILL_BACK_MS);
                self.mark_down(*replica, to, to + KILL_BACK_MS);
            }
            Fault::OldData { replica, .. } => {
                self.mark_down(*replica, from, to + OLD_DATA_BACK_MS);
                mark(self.emptied.entry(*replica).or_default(), self.slots, to, to + OLD_DATA_BACK_MS);
            }
            Fault::Copied(replica) => {
                self.mark_down(*replica, from, to + KILL_BACK_MS);
                mark(self.emptied.entry(*replica).or_default(), self.slots, from, to + KILL_BACK_MS);
            }
        }
    }

    fn mark_down(&mut self, replica: Replica, from: u64, to: u64) {
        mark(self.down.entry(replica).or_default(), self.slots, from, to);
    }

    fn up(&self, replica: Replica, slot: usize) -> bool {
        !is_marked(self.down.get(&replica), slot)
    }

    fn whole(&self, link: Link, slot: usize) -> bool {
        !is_marked(self.broken.get(&link), slot)
    }

    /// Returns in which slots a catalog has units: always, except for a while after it came back without any.
    fn stocked(&self, catalog: Replica) -> Vec<bool> {
        let peer = catalog.peer();
        let links = [Link::between(catalog, peer), Link::between(peer, catalog)];
        let (emptied, apart) = (self.emptied.get(&catalog), self.marks(&[catalog, peer], &links));
        let mut in_touch = RESTOCK_SLOTS;
        let slot = |slot| {
            if is_marked(emptied, slot) {
                in_touch = 0;
            } else if !apart.iter().any(|marks| marks[slot]) {
                in_touch = (in_touch + 1).min(RESTOCK_SLOTS);
            }
            in_touch == RESTOCK_SLOTS
        };
        (0..self.slots).map(slot).collect()
    }

    /// Returns in which slots a purchase through these three replicas is possible.
    fn chain(&self, frontend: Replica, order: Replica, catalog: Replica, stocked: &[bool]) -> Vec<bool> {
        let links = [
            Link { from: Caller::Customers, to: frontend },
            Link::between(frontend, order),
            Link::between(order, catalog),
        ];
        let marks = self.marks(&[frontend, order, catalog], &links);
        (0..self.slots).map(|slot| stocked[slot] && !marks.iter().any(|marks| marks[slot])).collect()
    }

    /// Returns the slots in which any of these was down or broken, for those that ever were.
    fn marks(&self, replicas: &[Replica], links: &[Link]) -> Vec<&Vec<bool>> {
        let down = replicas.iter().filter_map(|replica| self.down.get(replica));
        down.chain(links.iter().filter_map(|link| self.broken.get(link))).collect()
    }
}

/// Returns for each of the first `seconds` seconds whether there was a path.
pub(crate) fn seconds_with_a_path(spells: &[TimedFault], seconds: usize) -> Vec<bool> {
    let picture = Picture::from_faults(spells, seconds);
    let mut found = vec![false; seconds];
    for catalog in Replica::CATALOGS {
        let stocked = picture.stocked(catalog);
        for (frontend, order) in Replica::FRONTENDS.into_iter().flat_map(|f| Replica::ORDERS.map(|o| (f, o))) {
            let chain = picture.chain(frontend, order, catalog, &stocked);
            for (second, slots) in chain.chunks(SECOND).enumerate() {
                found[second] |= slots.iter().all(|through| *through);
            }
        }
    }
    found
}

/// Returns the longest time without a path, in seconds.
pub(crate) fn longest_without(path: &[bool]) -> usize {
    path.split(|there| *there).map(<[bool]>::len).max().unwrap_or(0)
}

fn mark(slots: &mut Vec<bool>, count: usize, from_ms: u64, to_ms: u64) {
    slots.resize(count, false);
    let index = |ms: u64| usize::try_from(ms / SLOT_MS).unwrap_or(usize::MAX).min(count);
    let (from, to) = (index(from_ms), index(to_ms + SLOT_MS));
    slots[from..to].fill(true);
}

fn is_marked(slots: Option<&Vec<bool>>, slot: usize) -> bool {
    slots.is_some_and(|slots| slots[slot])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fault::LinkFault;

    fn spell(fault: Fault, from_s: u64, to_s: u64) -> TimedFault {
        TimedFault { fault, from_ms: from_s * 1000, to_ms: to_s * 1000 }
    }

    fn cut(links: &[Link], from_s: u64, to_s: u64) -> TimedFault {
        spell(Fault::Links { links: links.to_vec(), trouble: LinkFault::Cut }, from_s, to_s)
    }

    fn without(spells: &[TimedFault]) -> Vec<usize> {
        let path = seconds_with_a_path(spells, 30);
        (0..30).filter(|second| !path[*second]).collect()
    }

    #[test]
    fn one_of_two_leaves_a_path_whatever_happens_to_it() {
        for replica in Replica::KEEPERS {
            assert!(without(&[spell(Fault::Pause(replica), 5, 9)]).is_empty());
            assert!(without(&[spell(Fault::OldData { replica, age_ms: 1 }, 5, 5)]).is_empty());
        }
    }

    #[test]
    fn both_of_a_tier_leave_none_until_one_had_the_time_to_come_back() {
        let both = Replica::ORDERS.map(|order| spell(Fault::Kill(order), 5, 5));
        assert_eq!(without(&both), [5, 6, 7, 8]);
    }

    #[test]
    fn halves_that_do_not_fit_together_are_no_path() {
        let broken = [
            cut(&[Link::between(Replica::OrderA, Replica::CatalogA)], 5, 8),
            cut(&[Link::between(Replica::OrderA, Replica::CatalogB)], 5, 8),
            spell(Fault::Pause(Replica::OrderB), 5, 8),
        ];
        assert_eq!(without(&broken), [5, 6, 7, 8, 9]);
        assert!(without(&broken[..2]).is_empty());
    }

    #[test]
    fn late_answers_break_a_link_but_slight_delay_does_not() {
        let to_frontends = Replica::FRONTENDS.map(|to| Link { from: Caller::Customers, to });
        let slow = |ms| Fault::Links { links: to_frontends.to_vec(), trouble: LinkFault::Slow { ms, jitter_ms: 20 } };
        assert!(without(&[spell(slow(80), 5, 9)]).is_empty());
        assert!(!without(&[spell(slow(400), 5, 9)]).is_empty());
        let held = Fault::Links { links: to_frontends.to_vec(), trouble: LinkFault::AnswersHeld };
        assert!(!without(&[spell(held, 5, 9)]).is_empty());
    }

    #[test]
    fn emptied_catalog_is_no_path_while_its_peer_is_unreachable() {
        let lost = spell(Fault::OldData { replica: Replica::CatalogA, age_ms: 1 }, 1, 1);
        let away = spell(Fault::Pause(Replica::CatalogB), 6, 25);
        // Catalog A is up from second 5 on, but can't get units from the other one.
        assert_eq!(without(&[lost, away]), (6..27).collect::<Vec<_>>());
    }

    #[test]
    fn longest_stretch_is_reported() {
        assert_eq!(longest_without(&[true, false, false, true, false]), 2);
        assert_eq!(longest_without(&[true, true]), 0);
    }
}
