//! Reads a CRUSH map from JSON, or creates one from a list of members. All assumptions of the algorithm are checked here, and
//! errors name the field. Nothing is placed here.

use super::{Algorithm, Bucket, DEVICE, Device, Item, Kind, Map, Rule, RuleStep};
use crate::{Member, Position, Weight};
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;

/// The reason why a map is invalid, and the field.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("`{at}`: {reason}")]
pub struct BadMap {
    at: String,
    reason: String,
}

impl BadMap {
    pub(crate) fn new(at: impl Into<String>, reason: impl Into<String>) -> Self {
        Self { at: at.into(), reason: reason.into() }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MapText {
    trees: Vec<ItemText>,
    rules: BTreeMap<String, Vec<Vec<Value>>>,
    #[serde(default)]
    tunables: BTreeMap<String, u32>,
}

/// A bucket if it has children, otherwise a device.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ItemText {
    #[serde(rename = "type")]
    kind: Option<String>,
    name: String,
    id: i32,
    algorithm: Option<Algorithm>,
    weight: Option<Weight>,
    children: Option<Vec<ItemText>>,
}

impl ItemText {
    fn bucket(kind: &str, name: &str, id: i32, children: Vec<Self>) -> Self {
        let (kind, name) = (Some(kind.to_owned()), name.to_owned());
        Self { kind, name, id, algorithm: None, weight: None, children: Some(children) }
    }
}

/// The map while it is being read.
struct MapReader {
    map: Map,
    /// The names of the types by number; 0 is the device.
    kinds: Vec<String>,
    names: BTreeMap<String, Item>,
    ids: BTreeMap<i32, Item>,
    /// The ids of the buckets that contain the current item.
    parents: Vec<i32>,
}

impl Map {
    /// Maximum bytes of a map's text.
    pub const MAX_BYTES: usize = 16 << 20;
    /// Maximum buckets and devices of a map.
    pub const MAX_ITEMS: usize = 1 << 16;
    /// Maximum depth of nested buckets.
    pub const MAX_DEPTH: usize = 10;
    /// Maximum of `choose_total_tries`.
    pub const MAX_TRIES: u32 = 1000;
    /// Maximum number of types, of rules, and of steps in a rule.
    pub const MAX_NAMED: usize = 64;
    /// The only rule of the maps that [`Map::of_members`] creates.
    pub const RULE: &str = "data";

    /// Reads a map. It has `trees` of items (`type`, `name`, `id`, `children`, `algorithm` for buckets; `name`, `id`, `weight`
    /// for devices), `rules` of steps, and `tunables` if `choose_total_tries` is not the default 50. A whole `weight` is in 65
    /// 536ths, one with a decimal point is in units; the default is 1 unit.
    ///
    /// # Errors
    /// If the text is not JSON, has an unknown field or a duplicate, or is not a valid map.
    pub fn parse(text: &str) -> Result<Self, BadMap> {
        if text.len() > Self::MAX_BYTES {
            return Err(BadMap::new(".", format!("longer than {} bytes", Self::MAX_BYTES)));
        }
        let mut reader = serde_json::Deserializer::from_str(text);
        let read: MapText = serde_path_to_error::deserialize(&mut reader)
            .map_err(|error| BadMap::new(error.path().to_string(), error.inner().to_string()))?;
        reader.end().map_err(|error| BadMap::new(".", error.to_string()))?;
        Self::checked(&read)
    }

    /// Creates the map of a list of members: a root, its hosts, and their members. Its only rule, [`Map::RULE`], places each
    /// copy on another host.
    ///
    /// Ids are computed from names, so adding or removing a member changes no other id, and the order of the list does not
    /// matter.
    ///
    /// # Errors
    /// If two members or two hosts have the same name or id.
    pub fn of_members(members: &[Member]) -> Result<Self, BadMap> {
        let id = |what: &str, name: &str| {
            let top = Position::from_text(&format!("{what} {name}")).0 >> 98;
            i32::try_from(top).expect("30 bits are left")
        };
        let mut hosts: BTreeMap<&str, Vec<&Member>> = BTreeMap::new();
        for member in members {
            hosts.entry(&member.host).or_default().push(member);
        }
        let device = |member: &&Member| ItemText {
            kind: None,
            name: member.name.clone(),
            id: id("device", &member.name),
            algorithm: None,
            weight: Some(member.weight),
            children: None,
        };
        let hosts = hosts.into_iter().map(|(host, mut members)| {
            members.sort_by_key(|member| &member.name);
            // Names are unique across all types, and a host can have the same name as its only member.
            ItemText::bucket(
                "host",
                &format!("host/{host}"),
                -2 - id("host", host),
                members.iter().map(device).collect(),
            )
        });
        let root = ItemText::bucket("root", "root/", -1, hosts.collect());
        let rule = [serde_json::json!(["take", -1]), serde_json::json!(["chooseleaf", "firstn", 0, "type", "host"])];
        let steps = rule.into_iter().chain([serde_json::json!(["emit"])]).filter_map(|step| step.as_array().cloned());
        let rules = BTreeMap::from([(Self::RULE.to_owned(), steps.collect())]);
        Self::checked(&MapText { trees: vec![root], rules, tunables: BTreeMap::new() })
    }

    fn checked(text: &MapText) -> Result<Self, BadMap> {
        let tries = tries(&text.tunables)?;
        let mut map_reader = MapReader {
            map: Self { buckets: Vec::new(), devices: Vec::new(), rules: Vec::new(), tries },
            kinds: vec!["device".to_owned()],
            names: BTreeMap::new(),
            ids: BTreeMap::new(),
            parents: Vec::new(),
        };
        for (index, tree) in text.trees.iter().enumerate() {
            let at = format!("trees[{index}]");
            if tree.children.is_none() {
                return Err(BadMap::new(format!("{at}.children"), "missing: the root must be a bucket"));
            }
            map_reader.item(tree, &at)?;
        }
        if text.rules.len() > Self::MAX_NAMED {
            return Err(BadMap::new("rules", format!("more than {}", Self::MAX_NAMED)));
        }
        for (name, steps) in &text.rules {
            let rule = map_reader.rule(name, steps)?;
            map_reader.map.rules.push(rule);
        }
        Ok(map_reader.map)
    }
}

/// Returns the maximum tries of a choice. Ceph's tunable does not count the first one.
fn tries(tunables: &BTreeMap<String, u32>) -> Result<u32, BadMap> {
    let mut tries = 50;
    for (name, value) in tunables {
        let (least, most) = match name.as_str() {
            "choose_total_tries" => (1, Map::MAX_TRIES),
            "chooseleaf_descend_once" | "chooseleaf_vary_r" | "chooseleaf_stable" => (1, 1),
            "choose_local_tries" | "choose_local_fallback_tries" => (0, 0),
            _ => return Err(BadMap::new(format!("tunables.{name}"), "unknown")),
        };
        if !(least..=most).contains(value) {
            let reason = format!("{value} is not supported: from {least} to {most}");
            return Err(BadMap::new(format!("tunables.{name}"), reason));
        }
        if name == "choose_total_tries" {
            tries = *value;
        }
    }
    Ok(tries + 1)
}

impl MapReader {
    /// Reads an item with all its children. Returns the item and its weight.
    fn item(&mut self, text: &ItemText, at: &str) -> Result<(Item, u32), BadMap> {
        self.check_unused(text, at)?;
        if let Some(children) = &text.children { self.bucket(text, children, at) } else { self.device(text, at) }
    }

    /// Checks that name and id are unused and the map is not full.
    fn check_unused(&self, text: &ItemText, at: &str) -> Result<(), BadMap> {
        let wrong = |field: &str, reason: String| Err(BadMap::new(format!("{at}.{field}"), reason));
        if self.parents.contains(&text.id) {
            return wrong("id", format!("a cycle: {} contains itself", text.id));
        }
        if self.ids.contains_key(&text.id) {
            return wrong("id", format!("{} appears twice", text.id));
        }
        if text.name.is_empty() {
            return wrong("name", "empty".to_owned());
        }
        if self.names.contains_key(&text.name) {
            return wrong("name", format!("`{}` appears twice", text.name));
        }
        if self.ids.len() == Map::MAX_ITEMS {
            return wrong("id", format!("more than {} items", Map::MAX_ITEMS));
        }
        Ok(())
    }

    fn device(&mut self, text: &ItemText, at: &str) -> Result<(Item, u32), BadMap> {
        let wrong = |field: &str, reason: &str| Err(BadMap::new(format!("{at}.{field}"), reason));
        match text.kind.as_deref() {
            None | Some("device") if text.id < 0 => {
                return wrong("id", "negative ids are only for items with `children`");
            }
            None | Some("device") => {}
            Some(_) => return wrong("children", "missing: only a device can have no children"),
        }
        if text.algorithm.is_some() {
            return wrong("algorithm", "a device can't have an algorithm");
        }
        let weight = text.weight.unwrap_or(Weight::ONE).fixed();
        let item = Item::Device(index_u32(self.map.devices.len()));
        self.map.devices.push(Device { id: text.id, name: text.name.clone(), weight, kept: Weight::ONE.fixed() });
        self.register(text, item);
        Ok((item, weight))
    }

    fn bucket(&mut self, text: &ItemText, children: &[ItemText], at: &str) -> Result<(Item, u32), BadMap> {
        let wrong = |field: &str, reason: String| BadMap::new(format!("{at}{field}"), reason);
        if text.id >= 0 {
            return Err(wrong(".id", "a bucket's id must be negative".to_owned()));
        }
        if text.weight.is_some() {
            return Err(wrong(".weight", "a bucket gets its weight from its children".to_owned()));
        }
        if self.parents.len() == Map::MAX_DEPTH {
            return Err(wrong(".children", format!("deeper than {} buckets", Map::MAX_DEPTH)));
        }
        let kind = self.kind(text, at)?;
        let algorithm = text.algorithm.unwrap_or(Algorithm::Straw2);
        self.parents.push(text.id);
        let (mut items, mut ids, mut weights) = (Vec::new(), Vec::new(), Vec::new());
        for (index, child) in children.iter().enumerate() {
            let (item, weight) = self.item(child, &format!("{at}.children[{index}]"))?;
            if algorithm == Algorithm::Uniform && weights.first().is_some_and(|first| *first != weight) {
                return Err(wrong(
                    &format!(".children[{index}].weight"),
                    "all weights in a uniform bucket must be equal".to_owned(),
                ));
            }
            items.push(item);
            ids.push(child.id.cast_unsigned());
            weights.push(weight);
        }
        self.parents.pop();
        let weight = u32::try_from(weights.iter().copied().map(u64::from).sum::<u64>())
            .map_err(|_| wrong(".children", "their weights add up to more than 65535.99".to_owned()))?;
        let item = Item::Bucket(index_u32(self.map.buckets.len()));
        let (id, name) = (text.id, text.name.clone());
        self.map.buckets.push(Bucket { id, name, kind, algorithm, weight, items, ids, weights });
        self.register(text, item);
        Ok((item, weight))
    }

    fn register(&mut self, text: &ItemText, item: Item) {
        self.ids.insert(text.id, item);
        self.names.insert(text.name.clone(), item);
    }

    /// Returns the number of a bucket's type.
    fn kind(&mut self, text: &ItemText, at: &str) -> Result<Kind, BadMap> {
        let kind = match text.kind.as_deref() {
            Some(kind) if !kind.is_empty() && kind != "device" => kind,
            _ => return Err(BadMap::new(format!("{at}.type"), "a bucket needs a type other than `device`")),
        };
        let position = self.kinds.iter().position(|candidate| candidate == kind);
        let number = position.unwrap_or_else(|| {
            self.kinds.push(kind.to_owned());
            self.kinds.len() - 1
        });
        let number = u16::try_from(number).ok().filter(|number| usize::from(*number) <= Map::MAX_NAMED);
        number.map(Kind).ok_or_else(|| BadMap::new(format!("{at}.type"), format!("more than {} types", Map::MAX_NAMED)))
    }

    /// Reads a rule and checks that each step has something to choose from.
    fn rule(&self, name: &str, text: &[Vec<Value>]) -> Result<Rule, BadMap> {
        if text.len() > Map::MAX_NAMED {
            return Err(BadMap::new(format!("rules.{name}"), format!("more than {} steps", Map::MAX_NAMED)));
        }
        let mut steps = Vec::new();
        // The items that the steps so far can choose.
        let mut reached: Vec<Item> = Vec::new();
        let mut ends_at_devices = true;
        for (index, step) in text.iter().enumerate() {
            let wrong = |reason: String| BadMap::new(format!("rules.{name}[{index}]"), reason);
            let step = self.step(step).map_err(wrong)?;
            match step {
                RuleStep::Take(item) => reached = vec![item],
                _ if reached.is_empty() => return Err(wrong("a `take` step must come first".to_owned())),
                RuleStep::Choose { kind, leaf, .. } => {
                    reached = self.below(&reached, kind);
                    if reached.is_empty() {
                        let kind = &self.kinds[usize::from(kind.0)];
                        return Err(wrong(format!("there is no `{kind}` below the items chosen so far")));
                    }
                    if leaf {
                        reached = self.devices_below(&reached);
                    }
                }
                RuleStep::Emit => {
                    ends_at_devices &= reached.iter().all(|item| matches!(item, Item::Device(_)));
                    reached.clear();
                }
            }
            steps.push(step);
        }
        if !matches!(steps.last(), Some(RuleStep::Emit)) {
            return Err(BadMap::new(format!("rules.{name}"), "does not end with `emit`"));
        }
        Ok(Rule { name: name.to_owned(), steps, ends_at_devices })
    }

    /// Returns the items of a type below these; on each path only the nearest one.
    fn below(&self, from: &[Item], kind: Kind) -> Vec<Item> {
        let mut open = from.to_vec();
        let mut found = Vec::new();
        while let Some(item) = open.pop() {
            let Item::Bucket(index) = item else { continue };
            for item in &self.map.buckets[index as usize].items {
                let kind_of = match item {
                    Item::Device(_) => DEVICE,
                    Item::Bucket(index) => self.map.buckets[*index as usize].kind,
                };
                (if kind_of == kind { &mut found } else { &mut open }).push(*item);
            }
        }
        found
    }

    fn devices_below(&self, from: &[Item]) -> Vec<Item> {
        let devices = from.iter().copied().filter(|item| matches!(item, Item::Device(_)));
        self.below(from, DEVICE).into_iter().chain(devices).collect()
    }

    fn step(&self, text: &[Value]) -> Result<RuleStep, String> {
        let words: Vec<&str> = text.iter().map(|word| word.as_str().unwrap_or_default()).collect();
        match words[..] {
            ["take", _] => self.named(&text[1]).map(RuleStep::Take),
            ["choose" | "chooseleaf", "firstn", _, "type", _] => {
                let most = i64::try_from(Map::MAX_REPLICAS).unwrap_or(i64::MAX);
                let count = text[2].as_i64().filter(|count| count.abs() <= most);
                let count = count.and_then(|count| i32::try_from(count).ok());
                let count = count
                    .ok_or_else(|| format!("{} is not a valid number of items: the maximum is {most}", text[2]))?;
                Ok(RuleStep::Choose { count, kind: self.known_kind(&text[4])?, leaf: words[0] == "chooseleaf" })
            }
            ["emit"] => Ok(RuleStep::Emit),
            _ => {
                let text = Value::from(text.to_vec());
                Err(format!(
                    r#"{text} is none of ["take", name], ["choose(leaf)", "firstn", number, "type", type], ["emit"]"#
                ))
            }
        }
    }

    /// Finds an item by name or id.
    fn named(&self, word: &Value) -> Result<Item, String> {
        let by_id = || self.ids.get(&i32::try_from(word.as_i64()?).ok()?);
        let found = word.as_str().map_or_else(by_id, |name| self.names.get(name));
        found.copied().ok_or_else(|| format!("there is no {word} to take"))
    }

    fn known_kind(&self, word: &Value) -> Result<Kind, String> {
        let position = self.kinds.iter().position(|kind| word == kind || (kind == "device" && *word == 0));
        let number = position.and_then(|number| u16::try_from(number).ok());
        number.map(Kind).ok_or_else(|| format!("there is no type {word}"))
    }
}

/// Converts an index in a list of at most [`Map::MAX_ITEMS`] items.
fn index_u32(index: usize) -> u32 {
    u32::try_from(index).expect("the size of a map is limited")
}
