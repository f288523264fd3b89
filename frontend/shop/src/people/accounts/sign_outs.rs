//! The sessions that a member has ended, so that a copy of their cookie is refused. Pure.
//!
//! Each is a key `<account>/out/<start>/<digest>` in the account's table, until the session would have expired.

use records::{Contents, Edit, Kind};
use session::{MAX_SIGNED_IN_S, Member};
use uuid::Uuid;

const SIGN_OUT: Kind<()> = Kind::flag("");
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
fn ended(table: &Contents, account: Uuid) -> Vec<(u64, String)> {
    let prefix = format!("{account}/out/");
    let parse = |name: String| {
        let (since_s, digest) = name.strip_prefix(&prefix)?.split_once('/')?;
        Some((since_s.parse().ok()?, digest.to_owned()))
    };
    let mut ended: Vec<_> = table.all(&SIGN_OUT).into_keys().filter_map(parse).collect();
    ended.sort_unstable();
    ended
}

/// Whether the member's session was ended.
pub(super) fn contains(table: &Contents, member: &Member) -> bool {
    let own = digest(member);
    ended(table, member.account)
        .iter()
        .any(|(since_s, digest)| *digest == own || digest == ALL && member.since_s <= *since_s)
}

/// Ends the member's session, and forgets those that have expired.
pub(super) fn add(edit: &mut Edit, member: &Member, now_s: u64) {
    let ended = ended(edit, member.account);
    let surplus = ended.len().saturating_sub(MAX_SIGN_OUTS - 2);
    let expired = ended.partition_point(|(since_s, _)| since_s + MAX_SIGNED_IN_S <= now_s);
    for (since_s, digest) in &ended[..surplus.max(expired)] {
        edit.remove(&SIGN_OUT, &item(member.account, *since_s, digest));
    }
    if surplus > expired {
        edit.put(&SIGN_OUT, &item(member.account, ended[surplus - 1].0, ALL), &());
    }
    edit.put(&SIGN_OUT, &item(member.account, member.since_s, &digest(member)), &());
}

/// Forgets the sign-outs of an account that is removed.
pub(super) fn clear(edit: &mut Edit, account: Uuid) {
    for (since_s, digest) in ended(edit, account) {
        edit.remove(&SIGN_OUT, &item(account, since_s, &digest));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn member(session: u128, since_s: u64) -> Member {
        Member { account: Uuid::nil(), name: [0; 32], fingerprint: [0; 8], since_s, session: Uuid::from_u128(session) }
    }

    #[test]
    fn a_sign_out_ends_one_session_and_is_forgotten_when_that_expires() {
        let mut table = Contents::default();
        table.edit_as(1, |edit| add(edit, &member(1, 10), 10)).expect("room");
        assert_eq!([contains(&table, &member(1, 10)), contains(&table, &member(2, 10))], [true, false]);
        table.edit_as(1, |edit| add(edit, &member(3, 20), 10 + MAX_SIGNED_IN_S)).expect("room");
        assert_eq!(table.all(&SIGN_OUT).len(), 1);
        table.edit_as(1, |edit| clear(edit, Uuid::nil())).expect("room");
        assert!(table.is_empty());
    }

    #[test]
    fn many_sign_outs_stay_in_effect_in_limited_room() {
        let mut table = Contents::default();
        let members: Vec<Member> = (1..=300).map(|nth| member(nth.into(), nth)).collect();
        for member in &members {
            table.edit_as(1, |edit| add(edit, member, 300)).expect("room");
        }
        assert!(members.iter().all(|member| contains(&table, member)) && !contains(&table, &member(0, 300)));
        assert_eq!(table.all(&SIGN_OUT).len(), MAX_SIGN_OUTS);
    }
}
