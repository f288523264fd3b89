//! Consistent hashing: members have tokens on a ring, at the hashes of their names. A position belongs to the member with the
//! last token at or before it.
//!
//! A new or removed member only changes the arcs next to its own tokens (Karger et al., "Consistent Hashing and Random Trees",
//! STOC '97). Many tokens for each member make the arcs more even and allow weights. Further copies go to the next distinct
//! members (`DeCandia` et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP '07). This file does not know buckets.

use crate::member::{BadMembers, Member, MemberIndex, Weight};
use md5::{Digest, Md5};

/// A position on the ring: the 128 bits of an MD5.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position(pub u128);

impl Position {
    /// The position of a text: its MD5, read as a big-endian number.
    pub fn from_text(text: &str) -> Self {
        Self(u128::from_be_bytes(Md5::digest(text.as_bytes()).into()))
    }
}

/// The tokens of all members, sorted by position.
#[derive(Debug, Clone)]
pub struct Ring {
    positions: Vec<Position>,
    /// The member that owns the token at the same index of `positions`.
    owners: Vec<MemberIndex>,
    /// Each member's host.
    hosts: Vec<u16>,
    /// Number of hosts with more than 0, 1, 2 … members with tokens.
    hosts_by_depth: Vec<usize>,
    /// Number of members with tokens.
    active: usize,
}

impl Ring {
    /// Default number of tokens of a member of weight 1.
    pub const TOKENS: u32 = 64;
    /// Maximum tokens of all members together.
    pub const MAX_TOKENS: u64 = 1 << 20;

    /// Builds the ring. A member of weight w has w times `tokens` tokens, rounded, but at least one if w is above 0. The i-th
    /// one is at the MD5 of `name#i`, i from 0. The order of `members` only affects their indices.
    ///
    /// # Errors
    /// If there are no tokens or more than [`Ring::MAX_TOKENS`], or too many members.
    pub fn new(members: &[Member], tokens: u32) -> Result<Self, BadMembers> {
        let total = members.iter().map(|member| count(member.weight, tokens)).sum();
        if members.len() > Member::MAX {
            return Err(BadMembers::TooMany(members.len()));
        }
        if tokens == 0 || total > Self::MAX_TOKENS {
            return Err(BadMembers::Tokens(tokens, total));
        }
        let mut ring: Vec<(Position, MemberIndex)> = Vec::new();
        for (index, member) in (0..).zip(members) {
            let token = |i| (Position::from_text(&format!("{}#{i}", member.name)), MemberIndex(index));
            ring.extend((0..count(member.weight, tokens)).map(token));
        }
        ring.sort_unstable_by_key(|(position, owner)| (*position, &members[owner.get()].name));
        let (positions, owners) = ring.into_iter().unzip();
        let hosts = Member::hosts(members);
        let mut members_on_host = vec![0_usize; members.len()];
        for (member, host) in members.iter().zip(&hosts) {
            members_on_host[usize::from(*host)] += usize::from(member.weight > Weight::ZERO);
        }
        let max_on_host = members_on_host.iter().copied().max().unwrap_or_default();
        let hosts_by_depth = (0..max_on_host)
            .map(|depth| members_on_host.iter().filter(|members_on_host| **members_on_host > depth).count())
            .collect();
        Ok(Self { positions, owners, hosts, hosts_by_depth, active: members_on_host.iter().sum() })
    }

    /// Writes the members that hold a position into `found`, in order of preference. Going backwards from the last token at or
    /// before the position, it takes the first member of each host; when there are no more hosts, the second of each, and so
    /// on. The result has `count` members, or all that have tokens.
    pub fn replicas_into(&self, position: Position, count: usize, found: &mut Vec<MemberIndex>) {
        found.clear();
        let count = count.min(self.active);
        let start = self.positions.partition_point(|token| *token <= position);
        let (before, after) = self.owners.split_at(start);
        for (depth, mut open) in self.hosts_by_depth.iter().copied().enumerate() {
            for owner in before.iter().rev().chain(after.iter().rev()) {
                if open == 0 || found.len() == count {
                    break;
                }
                if !found.contains(owner) && self.on_host_of(*owner, found) == depth {
                    found.push(*owner);
                    open -= 1;
                }
            }
        }
    }

    /// The number of members in `among` on the same host as `member`.
    fn on_host_of(&self, member: MemberIndex, among: &[MemberIndex]) -> usize {
        let host = self.hosts[member.get()];
        among.iter().filter(|other| self.hosts[other.get()] == host).count()
    }
}

/// The number of tokens of a member.
fn count(weight: Weight, tokens: u32) -> u64 {
    let one = u64::from(Weight::ONE.fixed());
    let exact = u64::from(weight.fixed()) * u64::from(tokens);
    ((exact + one / 2) / one).max(u64::from(weight > Weight::ZERO))
}

#[cfg(test)]
mod tests {
    use super::{Position, count};
    use crate::Weight;

    #[test]
    fn the_position_of_a_text_is_its_md5() {
        // RFC 1321, A.5.
        assert_eq!(Position::from_text("abc"), Position(0x9001_5098_3cd2_4fb0_d696_3f7d_28e1_7f72));
    }

    #[test]
    fn the_weight_multiplies_the_tokens_and_only_weight_zero_has_none() {
        assert_eq!(count(Weight::ONE, 64), 64);
        assert_eq!(count(Weight::from_fixed(3 << 15), 64), 96);
        assert_eq!(count(Weight::from_fixed(1), 64), 1);
        assert_eq!(count(Weight::ZERO, 64), 0);
    }
}
