//! Members: the replicas that can hold copies, with their hosts and weights. Ring and CRUSH use the same list.

use serde::{Deserialize, Deserializer, de};
use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

/// The share of copies of a member relative to others: 16.16 fixed point, so 65 536 is 1.0.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Weight(u32);

impl Weight {
    /// Holds nothing, because it is being emptied.
    pub const ZERO: Self = Self(0);
    /// The default weight.
    pub const ONE: Self = Self(1 << 16);

    /// A weight in 65 536ths.
    pub const fn from_fixed(fixed: u32) -> Self {
        Self(fixed)
    }

    /// A weight in units, rounded to the nearest 65 536th.
    ///
    /// # Errors
    /// If it is negative, not a number, or too large for 16.16 bits.
    pub fn from_units(units: f64) -> Result<Self, BadWeight> {
        let fixed = (units * f64::from(Self::ONE.0)).round();
        if !(0.0..=f64::from(u32::MAX)).contains(&fixed) {
            return Err(BadWeight(units.to_string()));
        }
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the range is checked above")]
        Ok(Self(fixed as u32))
    }

    /// The weight in 65 536ths.
    pub const fn fixed(self) -> u32 {
        self.0
    }

    pub fn units(self) -> f64 {
        f64::from(self.0) / f64::from(Self::ONE.0)
    }
}

impl fmt::Display for Weight {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.units().fmt(f)
    }
}

impl FromStr for Weight {
    type Err = BadWeight;

    /// Reads a weight in units: `1`, `0.5`.
    fn from_str(text: &str) -> Result<Self, BadWeight> {
        text.parse().map_err(|_| BadWeight(text.to_owned())).and_then(Self::from_units)
    }
}

impl<'de> Deserialize<'de> for Weight {
    /// Reads a weight as in CRUSH maps: a whole number is in 65 536ths, a number with a decimal point is in units.
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let number = serde_json::Number::deserialize(from)?;
        let fixed = || Some(Self(u32::try_from(number.as_u64()?).ok()?));
        let units = || number.as_f64().filter(|_| number.is_f64()).and_then(|units| Self::from_units(units).ok());
        fixed().or_else(units).ok_or_else(|| de::Error::custom(BadWeight(number.to_string())))
    }
}

/// An invalid weight.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0} is not a valid weight: use 0 to 65535.99")]
pub struct BadWeight(String);

/// A replica that can hold copies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Member {
    /// Its name. It must be the same everywhere and never change, because the placement depends on it.
    pub name: String,
    /// Its host, which is its failure domain: copies are on different hosts if there are enough.
    pub host: String,
    /// Its share of copies relative to others.
    pub weight: Weight,
}

/// A member of a [`Placement`](crate::Placement): its index among the members sorted by name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MemberIndex(pub(crate) u16);

impl MemberIndex {
    /// The index in [`Placement::members`](crate::Placement::members).
    pub fn get(self) -> usize {
        usize::from(self.0)
    }
}

/// Why a list of members has no placement.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BadMembers {
    /// No member can hold anything.
    #[error("members: at least one must have a weight above 0")]
    NoMembers,
    /// There are too many members for an index.
    #[error("members: {0} is too many: the maximum is {most}", most = Member::MAX)]
    TooMany(usize),
    /// A member without a name.
    #[error("members: a name is empty")]
    Nameless,
    /// Two members have the same name.
    #[error("members: `{0}` appears twice")]
    Twice(String),
    /// The tokens of a ring, weights included, are zero or too many.
    #[error("tokens: {0} per unit of weight makes {1} in total, but the total must be from 1 to {most}", most = crate::Ring::MAX_TOKENS)]
    Tokens(u32, u64),
    /// A member is not in the map, so it would hold nothing.
    #[error("map: there is no device for the member `{0}`")]
    NotInMap(String),
    /// A device of the map is not a member, so its copies would be lost.
    #[error("map: the device `{0}` is not a member")]
    NotAMember(String),
    /// The map is invalid or does not have this rule.
    #[error("map: {0}")]
    Map(#[from] crate::BadMap),
    /// The rule ends at hosts or racks, which do not store copies themselves.
    #[error("map: the rule `{0}` does not end at devices")]
    NoDevices(String),
}

impl Member {
    /// Maximum members of a list.
    pub const MAX: usize = 4096;

    /// Sorts a list by name and checks it.
    pub(crate) fn sorted(mut members: Vec<Self>) -> Result<Vec<Self>, BadMembers> {
        if members.len() > Self::MAX {
            return Err(BadMembers::TooMany(members.len()));
        }
        members.sort_by(|one, other| one.name.cmp(&other.name));
        if members.first().is_some_and(|member| member.name.is_empty()) {
            return Err(BadMembers::Nameless);
        }
        if let Some(pair) = members.windows(2).find(|pair| pair[0].name == pair[1].name) {
            return Err(BadMembers::Twice(pair[0].name.clone()));
        }
        Ok(members)
    }

    /// Returns a number for each member's host; members on the same host have the same number.
    pub(crate) fn hosts(members: &[Self]) -> Vec<u16> {
        let mut numbers = BTreeMap::new();
        let mut number = |host| {
            let next = u16::try_from(numbers.len()).expect("there are no more hosts than members");
            *numbers.entry(host).or_insert(next)
        };
        members.iter().map(|member| number(member.host.as_str())).collect()
    }
}
