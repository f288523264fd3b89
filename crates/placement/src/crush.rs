//! CRUSH: computes where copies are stored, only from an input and a map of failure domains.
//!
//! The algorithm of Weil et al., "CRUSH: Controlled, Scalable, Decentralized Placement of Replicated Data", SC '06: a rule
//! takes a bucket of the map, chooses some distinct items of a type below it, and continues from those. If a choice ends at an
//! item that was chosen already, or at a device that is out, it is repeated from the top with another number. Hash, straw2 and
//! retries agree bit by bit with Ceph's at its current tunables (`chooseleaf_descend_once`, `_vary_r` and `_stable` are 1; no
//! local retries), with one exception: an item of weight 0 is never chosen, not even if all items of a bucket have weight 0.
//!
//! `crush/json.rs` reads and checks maps; `crush/straw.rs` has the hash and the logarithm. A *bucket* here is the paper's: a
//! node that contains items. The buckets of keys are in `bucket.rs`.

mod json;
mod ln_table;
mod straw;

use crate::Weight;
use straw::{draw, hash2, hash3};

pub use json::BadMap;

/// A CRUSH map: a tree of buckets down to devices, and the rules that choose among them. It was checked when it was read.
#[derive(Debug, Clone)]
pub struct Map {
    buckets: Vec<Bucket>,
    devices: Vec<Device>,
    rules: Vec<Rule>,
    tries: u32,
}

/// A node that contains items, such as a rack or a host. The properties of its items are in separate lists, for a fast loop.
#[derive(Debug, Clone)]
struct Bucket {
    id: i32,
    name: String,
    kind: Kind,
    algorithm: Algorithm,
    /// The sum of its items' weights, in 65 536ths.
    weight: u32,
    items: Vec<Item>,
    /// The ids of the items, as they are hashed.
    ids: Vec<u32>,
    weights: Vec<u32>,
}

/// A device, which stores copies.
#[derive(Debug, Clone)]
struct Device {
    id: i32,
    name: String,
    weight: u32,
    /// The share of its copies that stays here, in 65 536ths: the paper's test for overload and failure.
    kept: u32,
}

/// The index of an item in [`Map::buckets`] or [`Map::devices`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Item {
    Bucket(u32),
    Device(u32),
}

/// A type of the hierarchy as a number; 0 is a device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Kind(u16);

const DEVICE: Kind = Kind(0);

/// How a bucket chooses one of its items.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Deserialize)]
#[serde(rename_all = "lowercase")]
enum Algorithm {
    /// Each item draws a straw, and a larger weight makes longer ones more likely. A new item only takes copies over; none move
    /// between the others.
    Straw2,
    /// A pseudorandom permutation, for items of equal weight.
    Uniform,
}

#[derive(Debug, Clone)]
struct Rule {
    name: String,
    steps: Vec<RuleStep>,
    /// Whether it emits only devices.
    ends_at_devices: bool,
}

#[derive(Debug, Clone, Copy)]
enum RuleStep {
    Take(Item),
    /// `firstn`. A `count` of 0 or less is added to the number of replicas. With `leaf`, a device below each item is chosen.
    Choose {
        count: i32,
        kind: Kind,
        leaf: bool,
    },
    Emit,
}

/// The index of a rule. It is only valid for the map that returned it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RuleIndex(usize);

/// Buffers for placements. If they are reused, a placement allocates nothing.
#[derive(Debug, Clone, Default)]
pub struct Scratch {
    from: Vec<Item>,
    chosen: Vec<Item>,
    leaves: Vec<Item>,
    emitted: Vec<Item>,
}

/// The result of descending from a bucket.
enum Descent {
    Found(Item),
    /// A bucket without an item that can be chosen.
    Empty,
    /// A device, although another type was wanted.
    WrongType,
}

/// The parameters of a choice, which stay the same when it is repeated.
#[derive(Clone, Copy)]
struct Choice {
    from: u32,
    kind: Kind,
    leaf: bool,
    input: u32,
}

impl Map {
    /// Maximum replicas of a placement; larger requests are reduced to it.
    pub const MAX_REPLICAS: usize = 4096;

    /// The rule with this name.
    ///
    /// # Errors
    /// If the map has none. The error lists the existing rules.
    pub fn rule(&self, name: &str) -> Result<RuleIndex, BadMap> {
        let rule_names = || self.rules.iter().map(|rule| rule.name.as_str()).collect::<Vec<_>>().join(", ");
        let index = self.rules.iter().position(|rule| rule.name == name);
        index
            .map(RuleIndex)
            .ok_or_else(|| BadMap::new("rules", format!("there is no `{name}`, only: {}", rule_names())))
    }

    /// Returns the ids of the items that store the copies of an input by this rule, first copy first. These are devices, or
    /// buckets (negative ids) if the rule emits them. There are fewer than `replicas` if the map has no more or the tries are
    /// used up.
    pub fn place(&self, rule: RuleIndex, input: u32, replicas: usize) -> Vec<i32> {
        let mut scratch = Scratch::default();
        self.place_into(rule, input, replicas, &mut scratch).collect()
    }

    /// Like [`Map::place`], without allocating once `scratch` has been used.
    pub fn place_into<'a>(
        &'a self,
        rule: RuleIndex,
        input: u32,
        replicas: usize,
        scratch: &'a mut Scratch,
    ) -> impl Iterator<Item = i32> + 'a {
        self.items(rule, input, replicas, scratch).iter().map(|item| self.id(*item))
    }

    /// The name of the item with this id.
    pub fn name(&self, id: i32) -> Option<&str> {
        let bucket = || self.buckets.iter().find(|bucket| bucket.id == id).map(|bucket| bucket.name.as_str());
        self.devices.iter().find(|device| device.id == id).map(|device| device.name.as_str()).or_else(bucket)
    }

    /// Sets the share of its copies that a device keeps: all with a weight of 1 or more, none with 0. The rest is placed again
    /// among all others, and nothing else moves. Operators use this for a device that will be back.
    ///
    /// # Errors
    /// If no device has this id.
    pub fn reweight(&mut self, device: i32, kept: Weight) -> Result<(), BadMap> {
        let found = self.devices.iter_mut().find(|candidate| candidate.id == device);
        let found = found.ok_or_else(|| BadMap::new("device", format!("there is no device with the id {device}")))?;
        found.kept = kept.fixed();
        Ok(())
    }

    /// The names and weights of the devices, in the order of [`Item::Device`].
    pub(crate) fn devices(&self) -> impl Iterator<Item = (&str, Weight)> {
        self.devices.iter().map(|device| (device.name.as_str(), Weight::from_fixed(device.weight)))
    }

    pub(crate) fn ends_at_devices(&self, rule: RuleIndex) -> bool {
        self.rules.get(rule.0).is_some_and(|rule| rule.ends_at_devices)
    }

    /// The straw that this device draws for an input, independent of its bucket. The smallest is the best.
    pub(crate) fn straw(&self, device: u32, input: u32) -> u64 {
        let device = &self.devices[device as usize];
        draw(input, device.id.cast_unsigned(), 0, device.weight)
    }

    /// Executes a rule: the algorithm's outermost loop.
    pub(crate) fn items<'a>(&self, rule: RuleIndex, input: u32, replicas: usize, on: &'a mut Scratch) -> &'a [Item] {
        let replicas = replicas.min(Self::MAX_REPLICAS);
        on.emitted.clear();
        on.from.clear();
        for step in self.rules.get(rule.0).map_or(&[][..], |rule| &rule.steps) {
            match *step {
                RuleStep::Take(item) => {
                    on.from.clear();
                    on.from.push(item);
                }
                RuleStep::Choose { count, kind, leaf } => self.choose(count, (kind, leaf), input, replicas, on),
                RuleStep::Emit => {
                    let room = replicas - on.emitted.len();
                    on.emitted.extend(on.from.drain(..).take(room));
                }
            }
        }
        &on.emitted
    }

    /// Executes a `choose` or `chooseleaf` step: chooses items below each of the items from the previous step.
    fn choose(&self, count: i32, (kind, leaf): (Kind, bool), input: u32, replicas: usize, on: &mut Scratch) {
        let count = match usize::try_from(count) {
            Ok(count) if count > 0 => count,
            _ => replicas.saturating_sub(count.unsigned_abs() as usize),
        };
        on.chosen.clear();
        on.leaves.clear();
        for item in &on.from {
            let Item::Bucket(from) = *item else { continue };
            let choice = Choice { from, kind, leaf, input };
            // Items that were chosen below another item do not count as taken.
            let (first, room) = (on.chosen.len(), replicas - on.chosen.len());
            for replica in (0_u32..).take(count) {
                if on.chosen.len() - first == room {
                    break;
                }
                if let Some((item, leaf)) = self.choose_one(choice, replica, &on.chosen[first..]) {
                    on.chosen.push(item);
                    on.leaves.push(leaf);
                }
            }
        }
        std::mem::swap(&mut on.from, if leaf { &mut on.leaves } else { &mut on.chosen });
    }

    /// Chooses an item that is not taken, and the device below it if that is wanted. Repeats with the next number until it
    /// succeeds or the tries are used up.
    ///
    /// Two items never have the same device below them, because every item of a map is in one bucket only.
    fn choose_one(&self, choice: Choice, replica: u32, taken: &[Item]) -> Option<(Item, Item)> {
        for failed in 0..self.tries {
            let number = replica + failed;
            let item = match self.descend(choice, number) {
                Descent::Found(item) if !taken.contains(&item) => item,
                Descent::Found(_) | Descent::Empty => continue,
                Descent::WrongType => return None,
            };
            let below = match item {
                // Only one try: if this bucket yields no device, another bucket is tried.
                Item::Bucket(from) if choice.leaf => self.descend(Choice { from, kind: DEVICE, ..choice }, number),
                _ => Descent::Found(item),
            };
            match below {
                Descent::Found(Item::Device(device)) if self.is_out(device, choice.input) => {}
                Descent::Found(below) => return Some((item, below)),
                Descent::Empty | Descent::WrongType => {}
            }
        }
        None
    }

    /// Descends from a bucket, choosing an item in each, to the first item of the wanted type.
    fn descend(&self, choice: Choice, number: u32) -> Descent {
        let mut bucket = &self.buckets[choice.from as usize];
        loop {
            let Some(item) = bucket.choose(choice.input, number) else { return Descent::Empty };
            match item {
                Item::Device(_) if choice.kind == DEVICE => return Descent::Found(item),
                Item::Device(_) => return Descent::WrongType,
                Item::Bucket(index) => bucket = &self.buckets[index as usize],
            }
            if bucket.kind == choice.kind {
                return Descent::Found(item);
            }
        }
    }

    fn is_out(&self, device: u32, input: u32) -> bool {
        let device = &self.devices[device as usize];
        device.kept < Weight::ONE.fixed() && hash2(input, device.id.cast_unsigned()) & 0xffff >= device.kept
    }

    fn id(&self, item: Item) -> i32 {
        match item {
            Item::Bucket(index) => self.buckets[index as usize].id,
            Item::Device(index) => self.devices[index as usize].id,
        }
    }
}

impl Bucket {
    fn choose(&self, input: u32, number: u32) -> Option<Item> {
        if self.weight == 0 {
            return None;
        }
        let index = match self.algorithm {
            Algorithm::Straw2 if self.items.len() == 1 => 0,
            Algorithm::Straw2 => self.straw2(input, number),
            Algorithm::Uniform => self.uniform(input, number),
        };
        Some(self.items[index])
    }

    /// The index of the item with the best straw; the first one if several are equal.
    fn straw2(&self, input: u32, number: u32) -> usize {
        let mut best = (u64::MAX, 0);
        for (index, (id, weight)) in self.ids.iter().zip(&self.weights).enumerate() {
            let draw = draw(input, *id, number, *weight);
            if draw < best.0 {
                best = (draw, index);
            }
        }
        best.1
    }

    /// The index at position `number` of a permutation that depends on the input.
    ///
    /// The permutation swaps position 0, 1, 2 … with itself or a later one. Following the position backwards through the swaps
    /// needs no list.
    fn uniform(&self, input: u32, number: u32) -> usize {
        let size = u32::try_from(self.items.len()).expect("the size of a map is limited");
        let mut place = number % size;
        for swap in (0..=place).rev().filter(|swap| *swap < size - 1) {
            let with = swap + hash3(input, self.id.cast_unsigned(), swap) % (size - swap);
            if place == swap {
                place = with;
            } else if place == with {
                place = swap;
            }
        }
        place as usize
    }
}
