//! Layouts: which replicas hold objects, as an operator decided, and the change from one layout to the next.
//!
//! During a change two layouts are active: writes need a quorum in each, and reads ask both. When every holder of the next
//! layout has complete data, the current one is dropped. Each process does this on its own, without a vote, because the known
//! progress of a change only grows ([`Layouts::join`]). `places.rs` computes the holders of a key; each replica decides itself
//! when its data is complete.
//!
//! Two consecutive epochs always have a layout in common, so a caller that is one epoch behind still meets the quorums of the
//! others. Replicas reject callers that are behind, and answer with the active layouts.

use placement::{BadMembers, Map, Placement, Strategy, Weight};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// A replica that holds objects.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Holder {
    /// The host. Replicas on the same host can fail together.
    pub host: String,
    /// Its share of the objects relative to others, in 65 536ths; 0 while the replica is being emptied.
    pub weight: u32,
}

/// How the holders of a bucket are chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PlacedBy {
    /// On a ring of tokens.
    Ring,
    /// By the CRUSH map that is computed from the holders.
    #[default]
    Crush,
    /// By an operator's CRUSH map. Its devices are the holders, and its weights are used.
    Map {
        /// The map, as JSON text.
        map: String,
        /// The rule to use, which must end at devices.
        rule: String,
    },
}

impl fmt::Display for PlacedBy {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ring => to.write_str("ring"),
            Self::Crush => to.write_str("crush"),
            Self::Map { rule, .. } => write!(to, "crush, using rule {rule} of a custom map"),
        }
    }
}

/// The replicas that hold objects, and how objects are placed on them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Layout {
    /// The version, counted from 1.
    pub version: u32,
    /// The holders by name.
    pub holders: BTreeMap<String, Holder>,
    /// The placement method.
    pub by: PlacedBy,
    /// Replicas that are lost with all their data. A change does not wait for data that only they may have had.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub lost: BTreeSet<String>,
}

impl Layout {
    /// The first layout of a shop: all members, given by name and host, have the same weight.
    pub fn first(members: impl IntoIterator<Item = (String, String)>) -> Self {
        let holder = |(name, host)| (name, Holder { host, weight: Weight::ONE.fixed() });
        Self {
            version: 1,
            holders: members.into_iter().map(holder).collect(),
            by: PlacedBy::default(),
            lost: BTreeSet::new(),
        }
    }

    /// Computes which replicas hold what.
    ///
    /// # Errors
    /// The reason why the holders or the map are invalid.
    pub fn placement(&self) -> Result<Placement, BadMembers> {
        let member = |(name, holder): (&String, &Holder)| placement::Member {
            name: name.clone(),
            host: holder.host.clone(),
            weight: Weight::from_fixed(holder.weight),
        };
        let members: Vec<_> = self.holders.iter().map(member).collect();
        if members.is_empty() {
            return Err(BadMembers::NoMembers);
        }
        let strategy = match &self.by {
            PlacedBy::Ring => Strategy::Ring { tokens: placement::Ring::TOKENS },
            PlacedBy::Crush => Strategy::crush_of(&members)?,
            PlacedBy::Map { map, rule } => Strategy::Crush { map: Map::parse(map)?, rule: rule.clone() },
        };
        Placement::new(members, strategy)
    }

    /// The replicas that must have complete data before the previous layout is dropped.
    fn needed(&self) -> impl Iterator<Item = &String> {
        self.holders.iter().filter(|(_, holder)| holder.weight > 0).map(|(name, _)| name)
    }
}

/// A layout that an operator requests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LayoutRequest {
    /// The replicas that will hold objects, by name.
    pub holders: BTreeMap<String, Holder>,
    /// The placement method.
    #[serde(default)]
    pub by: PlacedBy,
    /// Replicas that are lost with all their data.
    #[serde(default)]
    pub lost: BTreeSet<String>,
}

/// The versions of the current and the next layout, 0 for no next one. Later epochs are larger.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Epoch(u32, u32);

impl fmt::Display for Epoch {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self(now, 0) => write!(to, "{now}"),
            Self(now, next) => write!(to, "{now} to {next}"),
        }
    }
}

/// The active layouts: the current one, and the next one during a change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Layouts {
    /// The current layout, whose holders have complete data.
    now: Layout,
    /// The next layout, during a change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    next: Option<Layout>,
    /// The replicas whose data is complete for the next layout.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    whole: BTreeSet<String>,
    /// Random numbers of the processes that knew of no layout when the first one was created.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    births: BTreeSet<String>,
}

/// Why a change of layout was refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LayoutChangeError {
    /// Nothing can be placed with this layout.
    #[error(transparent)]
    Bad(#[from] BadMembers),
    /// It equals the latest layout.
    #[error("by: this is already the current layout")]
    Same,
    /// A lost replica can't hold objects.
    #[error("lost: {0} can't be marked as lost and still hold objects")]
    LostHolds(String),
    /// The version exceeds 32 bits.
    #[error("version: there have been too many layouts")]
    Spent,
}

impl Layouts {
    /// The first layout, of a shop without any writes under another one. `births` are the random numbers of the processes that
    /// knew of no layout when it was created: their data is complete. A process that starts later has another number, and may
    /// lack data.
    pub fn first(layout: Layout, births: BTreeSet<String>) -> Self {
        Self { now: layout, next: None, whole: BTreeSet::new(), births }
    }

    /// Whether the process with this number was running when the first layout was created, and no other layout exists yet.
    pub fn is_founder(&self, birth: &str) -> bool {
        self.next.is_none() && self.births.contains(birth)
    }

    /// Returns the layouts that a frontend assumes until a replica tells it the actual ones: their version is 0, so every
    /// replica rejects them.
    #[must_use]
    pub fn assumed(mut self) -> Self {
        self.now.version = 0;
        self
    }

    /// The current layout, whose holders have complete data.
    pub fn now(&self) -> &Layout {
        &self.now
    }

    /// The next layout, during a change.
    pub fn next(&self) -> Option<&Layout> {
        self.next.as_ref()
    }

    /// The latest layout: the next one, or else the current one.
    pub fn latest(&self) -> &Layout {
        self.next.as_ref().unwrap_or(&self.now)
    }

    /// The replicas whose data is not yet complete for the next layout.
    pub fn lacking(&self) -> impl Iterator<Item = &String> {
        self.next.iter().flat_map(Layout::needed).filter(|name| !self.whole.contains(*name))
    }

    pub fn epoch(&self) -> Epoch {
        Epoch(self.now.version, self.next.as_ref().map_or(0, |next| next.version))
    }

    /// Starts a change to another layout. An unfinished change is replaced.
    pub fn change(&self, request: LayoutRequest) -> Result<Self, LayoutChangeError> {
        let version = self.latest().version.checked_add(1).ok_or(LayoutChangeError::Spent)?;
        let LayoutRequest { holders, by, lost } = request;
        if let Some(both) = lost.iter().find(|name| holders.contains_key(*name)) {
            return Err(LayoutChangeError::LostHolds(both.clone()));
        }
        let mut layout = Layout { version, holders, by, lost };
        // The weights of an operator's map replace the requested ones.
        let placement = layout.placement()?;
        for member in placement.members() {
            if let Some(holder) = layout.holders.get_mut(&member.name) {
                holder.weight = member.weight.fixed();
            }
        }
        if layout == (Layout { version, ..self.latest().clone() }) {
            return Err(LayoutChangeError::Same);
        }
        Ok(Self { now: self.now.clone(), next: Some(layout), whole: BTreeSet::new(), births: BTreeSet::new() })
    }

    /// Records that the data of `name` is complete for the next layout.
    pub fn note_whole(&mut self, name: &str) {
        if self.next.is_some() {
            self.whole.insert(name.to_owned());
            self.settle();
        }
    }

    /// Merges the layouts that another process knows. Returns whether anything changed.
    pub fn join(&mut self, other: &Self) -> bool {
        let before = self.clone();
        if other.epoch() > self.epoch() {
            *self = other.clone();
        } else if other.epoch() == self.epoch() {
            if (&self.now, &self.next) == (&other.now, &other.next) {
                self.whole.extend(other.whole.iter().cloned());
                self.births.extend(other.births.iter().cloned());
            } else {
                // Two operators changed the layout at two replicas. Either layout is fine if all replicas choose the same one.
                // It gets a later version, so that comparisons under the two conflicting layouts do not count for it.
                let first = if other.text() < self.text() { other } else { &*self };
                *self = first.renewed(self.now == other.now);
            }
        }
        self.settle();
        *self != before
    }

    /// Gives the latest layout a later version. The current layout stays active beside it if both sides have the same one.
    fn renewed(&self, same_current: bool) -> Self {
        let version = self.latest().version.saturating_add(1);
        let latest = Layout { version, ..self.latest().clone() };
        let (now, next) = if same_current { (self.now.clone(), Some(latest)) } else { (latest, None) };
        Self { now, next, whole: BTreeSet::new(), births: BTreeSet::new() }
    }

    fn text(&self) -> (String, String) {
        (format!("{:?}", self.now), format!("{:?}", self.next))
    }

    fn settle(&mut self) {
        if self.next.is_some() && self.lacking().next().is_none() {
            self.now = self.next.take().unwrap_or_else(|| unreachable!("it was there"));
            self.whole.clear();
        }
    }
}

#[cfg(test)]
mod tests;
