//! Converts the cookies of release 0.7 and earlier to today's formats. A browser keeps them until it gets a new one.

use crate::{bytes, lists};

/// A session without the list of former guests, which follows the joins today.
const SESSION_FORMAT_3: u8 = 3;
/// Lists without the byte after each id that says whether this browser has made the list.
const LISTS_FORMAT_1: u8 = 1;

const ID_BYTES: usize = 16;
/// The account, the name, the fingerprint and the time of signing in.
const MEMBER_BYTES: usize = ID_BYTES + 32 + 8 + 8;

/// Returns the bytes of a session in today's format; `None` if they end too early.
pub(crate) fn convert_session(cookie: Vec<u8>) -> Option<Vec<u8>> {
    let Some(fields) = cookie.strip_prefix(&[SESSION_FORMAT_3]) else { return Some(cookie) };
    let member_bytes = if *fields.get(ID_BYTES)? == 1 { MEMBER_BYTES } else { 0 };
    let joins_start = ID_BYTES + 1 + member_bytes;
    let joins_end = joins_start + 1 + ID_BYTES * usize::from(*fields.get(joins_start)?);
    let (before_guests, after_guests) = fields.split_at_checked(joins_end)?;
    Some([&[bytes::FORMAT], before_guests, &[0], after_guests].concat())
}

/// Returns the bytes of a browser's lists in today's format. Such a cookie may be the only place with the address of a list.
pub(crate) fn convert_lists(cookie: Vec<u8>) -> Vec<u8> {
    let [LISTS_FORMAT_1, day_high, day_low, ids @ ..] = cookie.as_slice() else { return cookie };
    let entries = ids.chunks(ID_BYTES).flat_map(|id| [id, &[0]].concat());
    [lists::FORMAT, *day_high, *day_low].into_iter().chain(entries).collect()
}

#[cfg(test)]
mod tests {
    use crate::{ListCookie, Session};
    use base64::{Engine as _, prelude::BASE64_URL_SAFE_NO_PAD};
    use uuid::Uuid;

    fn cookie(parts: &[&[u8]]) -> String {
        BASE64_URL_SAFE_NO_PAD.encode(parts.concat())
    }

    #[test]
    fn a_session_of_format_3_keeps_its_cart_and_its_member() {
        let guest = Session::decode(&cookie(&[&[3], &[7; 16], &[0], &[0], &[3], &[0]])).expect("a guest");
        assert_eq!((guest.id, guest.member(), guest.in_cart()), (Uuid::from_bytes([7; 16]), None, Some(2)));

        let member = cookie(&[&[3], &[7; 16], &[1], &[8; 64], &[1], &[9; 16], &[3], &[0]]);
        let session = Session::decode(&member).expect("a member");
        assert_eq!(session.member().map(|member| member.account), Some(Uuid::from_bytes([8; 16])));
        assert_eq!((session.joins(), session.in_cart()), (&[Uuid::from_bytes([9; 16])][..], Some(2)));
    }

    #[test]
    fn lists_of_format_1_stay_and_none_counts_as_made_here() {
        let lists = ListCookie::decode(&cookie(&[&[1, 0, 9], &[7; 16], &[8; 16]])).expect("lists");
        assert_eq!(lists.lists(), [[7; 16], [8; 16]].map(Uuid::from_bytes));
        assert!(lists.made_lists().is_empty());
    }
}
