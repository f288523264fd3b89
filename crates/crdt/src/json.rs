//! The JSON of states and deltas. Every actor is listed once and then referred to by its index, which keeps a state short and
//! readable. Everything is validated here, and only here: no value can be built that breaks a type's invariants.

use crate::counters::{Entry, Field, Item};
use crate::lww::Word;
use crate::{Actor, CounterMap, Delta, Dot, ElementSet, MAX, MAX_COUNT, VersionVector};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Why a JSON value is not a valid state or delta.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {reason}")]
pub struct NotValid {
    /// The invalid field.
    pub field: String,
    /// The rule that it breaks.
    pub reason: &'static str,
}

fn wrong(field: &str, reason: &'static str) -> NotValid {
    NotValid { field: field.to_owned(), reason }
}

/// Index of the actor, dot, net count, and the stamp and value of each field.
#[derive(Serialize, Deserialize)]
struct EntryJson(
    usize,
    u64,
    i64,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")] BTreeMap<String, (u64, String)>,
);

type ItemsJson = BTreeMap<String, Vec<EntryJson>>;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CounterMapJson {
    vv: Vec<(Actor, u64)>,
    items: ItemsJson,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DeltaJson {
    /// The actor, the last edit that the receiver must have seen, and the last edit of the delta.
    seen: Vec<(Actor, u64, u64)>,
    /// Index of the actor, and its dot.
    live: BTreeMap<String, Vec<(usize, u64)>>,
    items: ItemsJson,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ElementSetJson {
    actors: Vec<Actor>,
    /// Stamp, index of the actor, and whether the element is present.
    elements: BTreeMap<String, (u64, usize, bool)>,
}

fn check_sorted(actors: impl Iterator<Item = Actor>, field: &str) -> Result<Vec<Actor>, NotValid> {
    let actors: Vec<Actor> = actors.collect();
    let ascending = actors.array_windows().all(|[a, b]| a < b);
    if ascending { Ok(actors) } else { Err(wrong(field, "actors must be in order, with no duplicates")) }
}

fn index_of(actors: &[Actor], actor: Actor) -> usize {
    actors.binary_search(&actor).expect("the actor of an entry was seen")
}

fn actor_at(actors: &[Actor], index: usize, field: &str) -> Result<Actor, NotValid> {
    actors.get(index).copied().ok_or_else(|| wrong(field, "there is no actor at that index"))
}

fn items_json(items: BTreeMap<String, Item>, actors: &[Actor]) -> ItemsJson {
    let field_json = |(name, field): (String, Field)| (name, (field.stamp, field.value));
    let entry_json = |(actor, entry): (Actor, Entry)| {
        let fields = entry.fields.into_iter().map(field_json).collect();
        EntryJson(index_of(actors, actor), entry.n, entry.net, fields)
    };
    items.into_iter().map(|(id, item)| (id, item.into_iter().map(entry_json).collect())).collect()
}

/// Reads the entries. The dot of each must be in `vv` and not in `since`.
fn read_items(
    json: ItemsJson,
    actors: &[Actor],
    since: &VersionVector,
    vv: &VersionVector,
) -> Result<BTreeMap<String, Item>, NotValid> {
    let mut items = BTreeMap::new();
    for (id, entries) in json {
        let field = format!("items.{id}");
        let mut item = Item::new();
        for EntryJson(index, n, net, fields) in entries {
            let actor = actor_at(actors, index, &field)?;
            let dot = Dot { actor, n };
            if n == 0 || since.contains(dot) || !vv.contains(dot) {
                return Err(wrong(&field, "an entry's number must be at least 1 and already seen"));
            }
            if !(-MAX_COUNT..=MAX_COUNT).contains(&net) {
                return Err(wrong(&field, "a count must be a whole number from -1000000 to 1000000"));
            }
            if fields.values().any(|(stamp, _)| *stamp > MAX) {
                return Err(wrong(&field, "a stamp must be a whole number from 0 to 9007199254740991"));
            }
            let fields = fields.into_iter().map(|(name, (stamp, value))| (name, Field { stamp, value })).collect();
            if item.insert(actor, Entry { n, net, fields }).is_some() {
                return Err(wrong(&field, "an actor can have only one entry per item"));
            }
        }
        if item.is_empty() {
            return Err(wrong(&field, "an item must have an entry"));
        }
        items.insert(id, item);
    }
    Ok(items)
}

fn version(numbers: impl Iterator<Item = (Actor, u64)>, field: &str) -> Result<VersionVector, NotValid> {
    let seen: BTreeMap<Actor, u64> = numbers.collect();
    seen.try_into().map_err(|_| wrong(field, "a version must be a whole number from 1 to 9007199254740991"))
}

impl From<CounterMap> for CounterMapJson {
    fn from(map: CounterMap) -> Self {
        let vv: Vec<_> = map.vv.iter().map(|dot| (dot.actor, dot.n)).collect();
        let actors: Vec<_> = vv.iter().map(|(actor, _)| *actor).collect();
        Self { items: items_json(map.items, &actors), vv }
    }
}

impl TryFrom<CounterMapJson> for CounterMap {
    type Error = NotValid;
    fn try_from(json: CounterMapJson) -> Result<Self, NotValid> {
        let actors = check_sorted(json.vv.iter().map(|(actor, _)| *actor), "vv")?;
        let vv = version(json.vv.into_iter(), "vv")?;
        Ok(Self { items: read_items(json.items, &actors, &VersionVector::new(), &vv)?, vv })
    }
}

impl From<Delta> for DeltaJson {
    fn from(delta: Delta) -> Self {
        let since = delta.since;
        let seen: Vec<_> = delta.vv.iter().map(|dot| (dot.actor, since.get(dot.actor), dot.n)).collect();
        let actors: Vec<_> = seen.iter().map(|(actor, _, _)| *actor).collect();
        let dots =
            |live: BTreeMap<Actor, u64>| live.into_iter().map(|(actor, n)| (index_of(&actors, actor), n)).collect();
        let live = delta.live.into_iter().map(|(id, live)| (id, dots(live))).collect();
        Self { live, items: items_json(delta.items, &actors), seen }
    }
}

impl TryFrom<DeltaJson> for Delta {
    type Error = NotValid;
    fn try_from(json: DeltaJson) -> Result<Self, NotValid> {
        let actors = check_sorted(json.seen.iter().map(|(actor, _, _)| *actor), "seen")?;
        if json.seen.iter().any(|(_, since, upto)| since > upto) {
            return Err(wrong("seen", "a delta must begin before it ends"));
        }
        let base = json.seen.iter().filter(|(_, since, _)| *since > 0).map(|(actor, since, _)| (*actor, *since));
        let since = version(base, "seen")?;
        let vv = version(json.seen.iter().map(|(actor, _, upto)| (*actor, *upto)), "seen")?;
        let items = read_items(json.items, &actors, &since, &vv)?;
        let live = read_live(json.live, &actors, &since, &items)?;
        Ok(Self { since, vv, live, items })
    }
}

/// Reads the dots of older entries that still exist. Each must be in `since`, and its actor must have no newer entry in the
/// item.
fn read_live(
    json: BTreeMap<String, Vec<(usize, u64)>>,
    actors: &[Actor],
    since: &VersionVector,
    items: &BTreeMap<String, Item>,
) -> Result<BTreeMap<String, BTreeMap<Actor, u64>>, NotValid> {
    let mut all = BTreeMap::new();
    for (id, dots) in json {
        let field = format!("live.{id}");
        let mut live = BTreeMap::new();
        for (index, n) in dots {
            let actor = actor_at(actors, index, &field)?;
            if n == 0 || !since.contains(Dot { actor, n }) {
                return Err(wrong(&field, "an older entry's number must be at least 1 and seen before the delta"));
            }
            let newer = items.get(&id).is_some_and(|item| item.contains_key(&actor));
            if newer || live.insert(actor, n).is_some() {
                return Err(wrong(&field, "an actor can have only one entry per item"));
            }
        }
        if live.is_empty() {
            return Err(wrong(&field, "an item must have an entry"));
        }
        all.insert(id, live);
    }
    Ok(all)
}

impl From<ElementSet> for ElementSetJson {
    fn from(set: ElementSet) -> Self {
        let mut actors: Vec<_> = set.elements.values().map(|word| word.actor).collect();
        actors.sort_unstable();
        actors.dedup();
        let word_json = |word: Word| (word.stamp, index_of(&actors, word.actor), word.present);
        let elements = set.elements.into_iter().map(|(element, word)| (element, word_json(word))).collect();
        Self { actors, elements }
    }
}

impl TryFrom<ElementSetJson> for ElementSet {
    type Error = NotValid;
    fn try_from(json: ElementSetJson) -> Result<Self, NotValid> {
        let actors = check_sorted(json.actors.into_iter(), "actors")?;
        let mut elements = BTreeMap::new();
        for (element, (stamp, index, present)) in json.elements {
            let field = format!("elements.{element}");
            let actor = actor_at(&actors, index, &field)?;
            if !(1..=MAX).contains(&stamp) {
                return Err(wrong(&field, "a stamp must be a whole number from 1 to 9007199254740991"));
            }
            elements.insert(element, Word { stamp, actor, present });
        }
        Ok(Self { elements })
    }
}
