//! The sessions that a member has ended, so that a copy of their cookie is refused. Pure.
//!
//! Each is an item `<account>/out/<start>/<digest>` in the account's object, until the session would have expired.

use crdt::{Actor, CounterMap, EditError};
use session::{MAX_SIGNED_IN_S, Member};
use uuid::Uuid;

/// Maximum sign-outs of an account. Beyond that, the oldest is replaced by one that ends all sessions up to its start.
const MAX_SIGN_OUTS: usize = 100;
/// Stands for the digests of all sessions that began at that time or earlier.
const ALL: &str = "all";

fn item(account: Uuid, since_s: u64, digest: &str) -> String {
    format!("{account}/out/{since_s}/{digest}")
}

/// The id of a session signs its forms, so it is not stored.
fn digest(member: &Member) -> String {
    blake3::hash(member.session.as_bytes()).to_hex()[..32].to_owned()
}

/// Returns the start and digest of each ended session, the oldest first.
fn ended(map: &CounterMap, account: Uuid) -> Vec<(u64, String)> {
    let prefix = format!("{account}/out/");
    let parse = |name: String| {
        let (since_s, digest) = name.strip_prefix(&prefix)?.split_once('/')?;
        Some((since_s.parse().ok()?, digest.to_owned()))
    };
    let mut ended: Vec<_> = map.lines().into_keys().filter_map(parse).collect();
    ended.sort_unstable();
    ended
}

/// Whether the member's session was ended.
pub(super) fn contains(map: &CounterMap, member: &Member) -> bool {
    let own = digest(member);
    ended(map, member.account)
        .iter()
        .any(|(since_s, digest)| *digest == own || digest == ALL && member.since_s <= *since_s)
}

/// Ends the member's session, and forgets those that have expired.
pub(super) fn add(map: &mut CounterMap, actor: Actor, member: &Member, now_s: u64) -> Result<(), EditError> {
    let ended = ended(map, member.account);
    let surplus = ended.len().saturating_sub(MAX_SIGN_OUTS - 2);
    let expired = ended.partition_point(|(since_s, _)| since_s + MAX_SIGNED_IN_S <= now_s);
    for (since_s, digest) in &ended[..surplus.max(expired)] {
        map.remove(actor, &item(member.account, *since_s, digest))?;
    }
    if surplus > expired {
        map.add(actor, &item(member.account, ended[surplus - 1].0, ALL), 1)?;
    }
    map.add(actor, &item(member.account, member.since_s, &digest(member)), 1).map(drop)
}

/// Forgets the sign-outs of an account that is removed.
pub(super) fn clear(map: &mut CounterMap, actor: Actor, account: Uuid) -> Result<(), EditError> {
    ended(map, account)
        .iter()
        .try_for_each(|(since_s, digest)| map.remove(actor, &item(account, *since_s, digest)).map(drop))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ACTOR: Actor = Actor::from_bits(1);

    fn member(session: u128, since_s: u64) -> Member {
        Member { account: Uuid::nil(), name: [0; 32], fingerprint: [0; 8], since_s, session: Uuid::from_u128(session) }
    }

    #[test]
    fn a_sign_out_ends_one_session_and_is_forgotten_when_that_expires() {
        let mut map = CounterMap::new();
        add(&mut map, ACTOR, &member(1, 10), 10).expect("written");
        assert_eq!([contains(&map, &member(1, 10)), contains(&map, &member(2, 10))], [true, false]);
        add(&mut map, ACTOR, &member(3, 20), 10 + MAX_SIGNED_IN_S).expect("written");
        assert_eq!(map.lines().len(), 1);
        clear(&mut map, ACTOR, Uuid::nil()).expect("written");
        assert!(map.has_no_visible_content());
    }

    #[test]
    fn many_sign_outs_stay_in_effect_in_limited_room() {
        let mut map = CounterMap::new();
        let members: Vec<Member> = (1..=300).map(|nth| member(nth.into(), nth)).collect();
        for member in &members {
            add(&mut map, ACTOR, member, 300).expect("written");
        }
        assert!(members.iter().all(|member| contains(&map, member)) && !contains(&map, &member(0, 300)));
        assert_eq!(map.lines().len(), MAX_SIGN_OUTS);
    }
}
