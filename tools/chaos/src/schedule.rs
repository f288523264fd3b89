//! The plan of a run: its faults and their times, as a pure function of seed and length.
//!
//! Kinds of faults are drawn from a shuffled deck of cards, so that a run of a minute has nearly all of them. Faults may
//! overlap on different links and replicas. A card that would leave buyers without a path for too long is postponed.

mod carts;
mod provider;
pub(crate) mod stops;

use crate::fault::{Caller, Fault, Link, LinkFault, Replica, TimedFault};
use crate::path::{KILL_BACK_MS, OLD_DATA_BACK_MS, longest_without, seconds_with_a_path};
use rand::rngs::StdRng;
use rand::seq::{IndexedRandom as _, SliceRandom as _};
use rand::{RngExt as _, SeedableRng as _};
use std::ops::Range;

/// The longest time without a path that a plan may cause, in seconds.
pub const MAX_SECONDS_WITHOUT_PATH: usize = 6;
/// Time before the first fault, in which all customers begin.
const CALM_MS: u64 = 2_500;
/// Minimum time from the last fault to the end.
const QUIET_END_MS: u64 = 3_000;
/// Minimum time between two losses of data: the first must have been detected before the second.
const MIN_LOSS_INTERVAL_MS: u64 = 25_000;
/// Maximum random variants of a card that are tried at one time.
const ATTEMPTS_PER_CARD: usize = 12;
/// Minimum time between two faults of the same replica.
const MIN_GAP_MS: u64 = 1_000;
/// Minimum time without a fault at the catalogs in which the operator retires lost actors.
const QUIET_MS: u64 = 5_000;
/// Faults that begin further apart than this don't affect each other: the longest one, with its recovery, is shorter.
const REACH_MS: u64 = 30_000;

/// The kinds of faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Card {
    /// A fault of one link.
    OneLink(Kind),
    /// A fault of both links between two replicas.
    Apart(Kind),
    /// A fault of all links from and to a replica.
    Island(Kind),
    /// A fault of all links that leave a machine, with a frontend, a catalog, an order and a cart replica.
    Machine(Kind),
    Kill,
    Stop,
    Pause,
    OldData,
    Twice,
    Copied,
    FullDisk,
    Clock,
}

/// The kinds of link faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Cut,
    Blackhole,
    ALittleSlow,
    VerySlow,
    AnswersHeld,
    RequestsHeld,
    HalfOpen,
}

const DECK: [Card; 21] = [
    Card::OneLink(Kind::Cut),
    Card::OneLink(Kind::Blackhole),
    Card::OneLink(Kind::AnswersHeld),
    Card::OneLink(Kind::RequestsHeld),
    Card::OneLink(Kind::HalfOpen),
    Card::Apart(Kind::Cut),
    Card::Apart(Kind::Blackhole),
    Card::Apart(Kind::ALittleSlow),
    Card::Island(Kind::Blackhole),
    Card::Island(Kind::VerySlow),
    Card::Machine(Kind::Cut),
    Card::Machine(Kind::Blackhole),
    Card::Kill,
    Card::Kill,
    Card::Stop,
    Card::Pause,
    Card::OldData,
    Card::Twice,
    Card::Copied,
    Card::FullDisk,
    Card::Clock,
];

/// Returns the plan of a run of `length_ms` milliseconds, in the order in which the faults begin.
pub fn plan(seed: u64, length_ms: u64) -> Vec<TimedFault> {
    let mut spells = sales(seed, length_ms);
    spells.extend(carts::plan(seed, length_ms, &spells));
    spells.extend(stops::plan(seed, length_ms));
    spells.extend(provider::plan(seed, length_ms));
    spells.sort_by_key(|spell| spell.from_ms);
    spells
}

/// Returns the times in which a plan has no faults at the catalogs and at the links between them. Only then can an operator
/// tell a lost actor from a catalog that is unreachable.
pub(crate) fn quiet_for_catalogs(plan: &[TimedFault], length_ms: u64) -> Vec<Range<u64>> {
    let touches = |spell: &&TimedFault| match &spell.fault {
        Fault::Links { links, .. } => links.iter().any(|link| is_between_catalogs(*link)),
        fault => fault.replica().is_some_and(|replica| Replica::CATALOGS.contains(&replica)),
    };
    let mut busy: Vec<Range<u64>> =
        plan.iter().filter(touches).map(|spell| before(spell)..after(spell) + MIN_GAP_MS).collect();
    busy.push(length_ms..length_ms);
    busy.sort_by_key(|busy| busy.start);
    let (mut quiet, mut from) = (Vec::new(), CALM_MS);
    for busy in busy {
        if busy.start >= from + QUIET_MS {
            quiet.push(from..busy.start);
        }
        from = from.max(busy.end);
    }
    quiet
}

fn is_between_catalogs(link: Link) -> bool {
    let Caller::Replica(from) = link.from else { return false };
    Replica::CATALOGS.contains(&from) && Replica::CATALOGS.contains(&link.to)
}

/// Returns the faults of the replicas that take part in a sale, and of their links.
fn sales(seed: u64, length_ms: u64) -> Vec<TimedFault> {
    Planner::begin(seed, length_ms).deal(&DECK, 1_200..3_600, Planner::spell_of_sales, Planner::leaves_a_path)
}

/// A plan under construction.
struct Planner {
    random: StdRng,
    length_ms: u64,
    spells: Vec<TimedFault>,
}

impl Planner {
    fn begin(seed: u64, length_ms: u64) -> Self {
        Self { random: StdRng::seed_from_u64(seed), length_ms, spells: Vec::new() }
    }

    /// Deals a deck again and again, with a random delay from `pace` between two cards, in milliseconds. `spell` turns a
    /// card into a fault that begins at a given time. `may` decides whether that fault is allowed beside those already
    /// planned.
    fn deal<Card: Copy>(
        mut self,
        deck: &[Card],
        pace: Range<u64>,
        spell: impl Fn(&mut Self, Card, u64) -> TimedFault,
        may: impl Fn(&Self, &TimedFault) -> bool,
    ) -> Vec<TimedFault> {
        let mut hand: Vec<Card> = Vec::new();
        let mut at = CALM_MS;
        while at + QUIET_END_MS < self.length_ms {
            if hand.is_empty() {
                hand = deck.to_vec();
                hand.shuffle(&mut self.random);
            }
            // Takes the first card that fits. The others keep their order.
            let drawn = (0..hand.len()).rev().find_map(|card| {
                let found = (0..ATTEMPTS_PER_CARD).find_map(|_| {
                    let spell = spell(&mut self, hand[card], at);
                    (self.fits(&spell) && may(&self, &spell)).then_some(spell)
                });
                Some((card, found?))
            });
            match drawn {
                Some((card, spell)) => {
                    hand.remove(card);
                    self.spells.push(spell);
                }
                // The cards are kept for the time after the planned stop.
                None if stops::is_disturbed(at..at + QUIET_MS, self.length_ms) => {}
                // No card fits now, so a new deck is shuffled.
                None => hand.clear(),
            }
            at += self.random.random_range(pace.clone());
        }
        self.spells
    }

    /// Whether there is time for the fault, and no planned one conflicts with it.
    fn fits(&self, spell: &TimedFault) -> bool {
        if after(spell) + QUIET_END_MS > self.length_ms && spell.fault.loses_data() {
            return false;
        }
        if let Fault::OldData { age_ms, .. } = spell.fault
            && spell.from_ms < age_ms + CALM_MS / 2
        {
            return false;
        }
        !stops::is_disturbed(before(spell)..after(spell), self.length_ms)
            && !near(&self.spells, spell.from_ms).iter().any(|other| meets(spell, other))
    }

    /// Whether buyers soon have a path again. Checks only the time around the fault, so that planning takes time linear in
    /// the length of the run.
    fn leaves_a_path(&self, spell: &TimedFault) -> bool {
        let begin_s = spell.from_ms.saturating_sub(REACH_MS) / 1000;
        let end_s = (self.length_ms / 1000).min(spell.from_ms.saturating_add(REACH_MS) / 1000);
        let shifted = |spell: &TimedFault| TimedFault {
            fault: spell.fault.clone(),
            from_ms: spell.from_ms - begin_s * 1000,
            to_ms: spell.to_ms - begin_s * 1000,
        };
        let with: Vec<TimedFault> = near(&self.spells, spell.from_ms).iter().chain([spell]).map(shifted).collect();
        let seconds = usize::try_from(end_s.saturating_sub(begin_s)).unwrap_or(usize::MAX);
        longest_without(&seconds_with_a_path(&with, seconds)) <= MAX_SECONDS_WITHOUT_PATH
    }

    fn spell_of_sales(&mut self, card: Card, at: u64) -> TimedFault {
        let keeper = *Replica::KEEPERS.choose(&mut self.random).expect("not empty");
        let anyone = *Replica::SELLERS.choose(&mut self.random).expect("not empty");
        let (fault, lasts_ms) = match card {
            Card::OneLink(kind) => {
                let link = self.link();
                (self.links(vec![link], kind), self.random.random_range(1_500..6_000))
            }
            Card::Apart(kind) => {
                let (one, other) = self.pair();
                let links = vec![Link::between(one, other), Link::between(other, one)];
                (self.links(links, kind), self.random.random_range(2_000..7_000))
            }
            Card::Island(kind) => {
                let all = Link::all().into_iter();
                let around = all.filter(|link| link.to == anyone || link.from == Caller::Replica(anyone)).collect();
                (self.links(around, kind), self.random.random_range(2_000..5_000))
            }
            Card::Machine(kind) => {
                let around = Link::all().into_iter().filter(|link| link.leaves_machine(keeper.machine())).collect();
                (self.links(around, kind), self.random.random_range(2_000..5_000))
            }
            Card::Kill => (Fault::Kill(anyone), 0),
            Card::Stop => (Fault::Stop(keeper), self.random.random_range(1_000..5_000)),
            Card::Pause => (Fault::Pause(anyone), self.random.random_range(700..5_000)),
            Card::OldData => (Fault::OldData { replica: keeper, age_ms: self.random.random_range(1_500..8_000) }, 0),
            Card::Twice => (Fault::Twice(keeper), 0),
            Card::Copied => (Fault::Copied(keeper), 4_000),
            Card::FullDisk => (Fault::FullDisk(keeper), self.random.random_range(3_000..6_000)),
            Card::Clock => (Fault::Clock(keeper), self.random.random_range(4_000..9_000)),
        };
        TimedFault { fault, from_ms: at, to_ms: at + lasts_ms }
    }

    fn links(&mut self, links: Vec<Link>, kind: Kind) -> Fault {
        Fault::Links { links, trouble: trouble(&mut self.random, kind) }
    }

    /// Returns a random link that has traffic.
    fn link(&mut self) -> Link {
        let busy = |link: &Link| !matches!(link.from, Caller::Operator) && is_busy(*link);
        let links: Vec<Link> = Link::all().into_iter().filter(busy).collect();
        *links.choose(&mut self.random).expect("not empty")
    }

    /// Returns two replicas of which at least one calls the other.
    fn pair(&mut self) -> (Replica, Replica) {
        let link = loop {
            let link = self.link();
            if let Caller::Replica(from) = link.from {
                break (from, link.to);
            }
        };
        if self.random.random_bool(0.4) {
            // Peers are chosen more often than by chance, because they exchange stock and journals.
            let keeper = *Replica::KEEPERS.choose(&mut self.random).expect("not empty");
            return (keeper, keeper.peer());
        }
        link
    }
}

fn trouble(random: &mut StdRng, kind: Kind) -> LinkFault {
    match kind {
        Kind::Cut => LinkFault::Cut,
        Kind::Blackhole => LinkFault::Blackhole,
        Kind::ALittleSlow => LinkFault::Slow { ms: random.random_range(10..60), jitter_ms: 40 },
        Kind::VerySlow => LinkFault::Slow { ms: random.random_range(200..600), jitter_ms: 300 },
        Kind::AnswersHeld => LinkFault::AnswersHeld,
        Kind::RequestsHeld => LinkFault::RequestsHeld,
        Kind::HalfOpen => LinkFault::HalfOpen,
    }
}

/// Returns the faults that can affect one that begins at `at_ms`. `spells` must be sorted by beginning.
fn near(spells: &[TimedFault], at_ms: u64) -> &[TimedFault] {
    let from = spells.partition_point(|spell| spell.from_ms + REACH_MS < at_ms);
    let to = spells.partition_point(|spell| spell.from_ms <= at_ms + REACH_MS);
    &spells[from..to]
}

/// Whether two faults conflict.
fn meets(spell: &TimedFault, other: &TimedFault) -> bool {
    let (one, two) = (&spell.fault, &other.fault);
    let both_lose = one.loses_data() && two.loses_data() && is_of_carts(one) == is_of_carts(two);
    if both_lose && spell.from_ms < other.from_ms + MIN_LOSS_INTERVAL_MS {
        return true;
    }
    if stops::could_lose_stand_in(spell, other) || stops::could_lose_stand_in(other, spell) {
        return true;
    }
    if could_hide_copy(spell, other) || could_hide_copy(other, spell) {
        return true;
    }
    let at_once = before(spell) < after(other) + MIN_GAP_MS && before(other) < after(spell) + MIN_GAP_MS;
    if !at_once {
        return false;
    }
    match (one, two) {
        (Fault::Links { links: ours, .. }, Fault::Links { links: theirs, .. }) => {
            ours.iter().any(|link| theirs.contains(link))
        }
        _ => one.replica().is_some() && one.replica() == two.replica(),
    }
}

/// Whether the fault concerns a cart replica.
fn is_of_carts(fault: &Fault) -> bool {
    fault.replica().is_some_and(|replica| Replica::CARTS.contains(&replica))
}

/// Whether the other fault could hide a copy of a replica: its peer must notice the copy.
fn could_hide_copy(copied: &TimedFault, other: &TimedFault) -> bool {
    let Fault::Copied(replica) = copied.fault else { return false };
    let at_once = before(copied) < after(other) + MIN_GAP_MS && before(other) < after(copied) + MIN_GAP_MS;
    let peer = replica.peer();
    at_once
        && match &other.fault {
            Fault::Links { links, .. } => {
                links.contains(&Link::between(replica, peer)) || links.contains(&Link::between(peer, replica))
            }
            other => other.replica() == Some(peer),
        }
}

/// Returns when a fault first affects its replica.
fn before(spell: &TimedFault) -> u64 {
    match spell.fault {
        Fault::OldData { age_ms, .. } => spell.from_ms.saturating_sub(age_ms),
        _ => spell.from_ms,
    }
}

/// Returns when its replica has recovered.
fn after(spell: &TimedFault) -> u64 {
    match spell.fault {
        Fault::Links { .. } | Fault::Twice(_) | Fault::Pause(_) | Fault::Provider(_) => spell.to_ms,
        Fault::Kill(_) | Fault::Stop(_) | Fault::Copied(_) | Fault::FullDisk(_) | Fault::Clock(_) => {
            spell.to_ms + KILL_BACK_MS
        }
        Fault::OldData { .. } => spell.to_ms + OLD_DATA_BACK_MS,
    }
}

/// Whether a link has traffic in normal operation.
fn is_busy(link: Link) -> bool {
    let Caller::Replica(from) = link.from else { return true };
    matches!(
        (from.program(), link.to.program()),
        ("frontend" | "order", "order" | "catalog") | ("catalog", "catalog" | "frontend")
    )
}

#[cfg(test)]
mod tests;
