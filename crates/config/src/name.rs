//! The names of tiers and replicas. To add a tier, add a variant to [`Tier`] and to its start order: the keys of `env.cfg`, the
//! names and the messages follow from these.
//!
//! A name is a tier and a letter. The first frontend is `frontend`, because operators type it often. No name has a second
//! spelling, so it also identifies the replica.

use std::fmt;
use std::str::FromStr;
use strum::{Display, IntoStaticStr};

use thiserror::Error;

/// A kind of process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Display, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Tier {
    /// Web pages and the JSON API. It stores no data.
    Frontend,
    /// Books and stock.
    Catalog,
    Order,
    /// Carts and lists, and the shop's own records: settings, staff, accounts and discount codes.
    Cart,
}

impl Tier {
    /// All tiers in start order: servers before their clients.
    pub const START_ORDER: [Self; 4] = [Self::Catalog, Self::Order, Self::Cart, Self::Frontend];

    /// Returns the name in `env.cfg`, file names and commands: `frontend`, `catalog`, `order` or `cart`.
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Whether the name of the first replica has no letter.
    const fn first_is_plain(self) -> bool {
        match self {
            Self::Frontend => true,
            Self::Catalog | Self::Order | Self::Cart => false,
        }
    }

    /// Whether a shop can sell without this tier.
    pub(crate) const fn is_optional(self) -> bool {
        match self {
            Self::Cart => true,
            Self::Frontend | Self::Catalog | Self::Order => false,
        }
    }

    /// Returns the name of this tier's first replica, which error messages suggest.
    pub fn first(self) -> ReplicaName {
        ReplicaName::new(self, 'A')
    }

    /// Returns the valid names of this tier's replicas, as a range for messages.
    fn valid_names(self) -> String {
        let tier = self.as_str();
        if self.first_is_plain() {
            format!("`{tier}`, `{tier}B` to `{tier}Z`")
        } else {
            format!("`{tier}A` to `{tier}Z`")
        }
    }
}

/// The name of one replica: `catalogA`, `orderB`, `frontend`, `frontendB`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ReplicaName {
    tier: Tier,
    letter: char,
    text: String,
}

impl ReplicaName {
    /// Returns the name of the replica of `tier` with this letter, `A` to `Z`.
    pub(crate) fn new(tier: Tier, letter: char) -> Self {
        let text = if letter == 'A' && tier.first_is_plain() {
            tier.as_str().to_owned()
        } else {
            format!("{}{letter}", tier.as_str())
        };
        Self { tier, letter, text }
    }

    /// Returns all possible names, in start order.
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        Tier::START_ORDER.into_iter().flat_map(Self::all_in_tier)
    }

    /// Returns all possible names of a tier, by letter.
    pub fn all_in_tier(tier: Tier) -> impl Iterator<Item = Self> {
        ('A'..='Z').map(move |letter| Self::new(tier, letter))
    }

    /// Returns the name as in `env.cfg`.
    pub fn as_str(&self) -> &str {
        &self.text
    }

    pub fn tier(&self) -> Tier {
        self.tier
    }

    /// Returns the letter, `A` to `Z`; `A` for `frontend`.
    pub fn letter(&self) -> char {
        self.letter
    }
}

impl fmt::Display for ReplicaName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.text)
    }
}

impl FromStr for ReplicaName {
    type Err = InvalidReplicaName;

    fn from_str(text: &str) -> Result<Self, InvalidReplicaName> {
        let of_tier = |tier: Tier| {
            let letter = match text.strip_prefix(tier.as_str())?.as_bytes() {
                [] => 'A',
                [letter @ b'A'..=b'Z'] => char::from(*letter),
                _ => return None,
            };
            // Rejects `frontendA` and names such as `catalog` without a letter.
            Some(Self::new(tier, letter)).filter(|name| name.text == text)
        };
        Tier::START_ORDER.into_iter().find_map(of_tier).ok_or_else(|| InvalidReplicaName(text.to_owned()))
    }
}

/// The text is not the name of a replica. The message lists the valid names.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{0:?} is not the name of a replica: use {forms}", forms = accepted_names())]
pub struct InvalidReplicaName(String);

/// Returns the valid names of all tiers, for messages.
pub(crate) fn accepted_names() -> String {
    let [first, middle @ .., last] = Tier::START_ORDER.map(Tier::valid_names);
    format!("{}, or {last}", [&[first], middle.as_slice()].concat().join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_equal_after_formatting_and_parsing() {
        for name in ReplicaName::all() {
            let read: ReplicaName = name.as_str().parse().expect("a name that was just written");
            assert_eq!((read.tier(), read.letter()), (name.tier(), name.letter()));
        }
        assert_eq!(ReplicaName::all().count(), 104);
    }

    #[test]
    fn the_first_frontend_has_no_letter_and_no_second_name() {
        let first: ReplicaName = "frontend".parse().expect("the plain frontend");
        assert_eq!((first.tier(), first.letter()), (Tier::Frontend, 'A'));
        assert!("frontendA".parse::<ReplicaName>().is_err());
    }

    #[test]
    fn another_name_is_refused_with_a_list_of_valid_names() {
        for text in ["", "catalog", "catalogAA", "cataloga", "CatalogA", "order1", "catalogA ", "frontendÄ", "stockA"]
        {
            let refusal = text.parse::<ReplicaName>().expect_err(text).to_string();
            assert_eq!(
                refusal,
                format!(
                    "{text:?} is not the name of a replica: use `catalogA` to `catalogZ`, `orderA` to `orderZ`, \
                     `cartA` to `cartZ`, or `frontend`, `frontendB` to `frontendZ`"
                )
            );
        }
    }

    #[test]
    fn a_name_is_padded_like_any_text() {
        assert_eq!(format!("{:<10}|{:>8}|", Tier::Order.first(), Tier::Order), "orderA    |   order|");
    }
}
