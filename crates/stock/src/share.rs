//! Rebalancing: how many units of a book each replica should hold.
//!
//! This affects availability, not correctness. Units are spread evenly, so the shop keeps selling when a replica fails. The
//! rest is at the book's home, which gets its sales first, so that the last copy is sold without asking others.

use crate::account::{Account, Accounts};
use journal::ActorId;

/// A request for units of another actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShareRequest {
    /// The actor that holds them.
    pub from: ActorId,
    pub units: u64,
    /// The number of units that the giver should keep.
    pub keep: u64,
}

/// Returns one replica's share of `total` units among `members` replicas: an equal part, plus the remainder at the home.
pub fn share(total: u64, members: u64, at_home: bool) -> u64 {
    let members = members.max(1);
    total / members + if at_home { total % members } else { 0 }
}

/// Returns the units of a book that `me` should request, and from which actor: the one of `members` with most units above its
/// share.
///
/// `members` are the actors that can give, this one included, each with whether it is the book's home. Small differences are
/// ignored where there are many units.
pub fn share_request(accounts: &Accounts, me: ActorId, members: &[(ActorId, bool)]) -> Option<ShareRequest> {
    let held = |actor: ActorId| accounts.get(&actor).map_or(0, Account::units);
    let total: u64 = members.iter().map(|(actor, _)| held(*actor)).sum();
    let count = members.len() as u64;
    let (_, at_home) = members.iter().find(|(actor, _)| *actor == me)?;
    let target = share(total, count, *at_home);
    let mine = held(me);
    let enough = if target >= 4 { target / 2 } else { target };
    if mine >= enough {
        return None;
    }
    let spare = |(actor, home): &(ActorId, bool)| {
        let keep = share(total, count, *home);
        (held(*actor).saturating_sub(keep), *actor, keep)
    };
    let (spare, from, keep) = members.iter().filter(|(actor, _)| *actor != me).map(spare).max()?;
    let units = spare.min(target - mine);
    (units > 0).then_some(ShareRequest { from, units, keep })
}
