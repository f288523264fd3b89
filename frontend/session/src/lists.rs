//! The cookie with the lists that a browser has opened.
//!
//! The address of a list is its only key, and browsers delete what scripts have stored: Safari does so after seven days without
//! a visit. A cookie that the server sets is kept. It is separate from the session cookie because it lasts longer and is seldom
//! sent. This module does no I/O; `own_lists.rs` reads and writes the cookie.

use super::{Signer, take, uuid};
use actix_web::cookie::time::Duration;
use actix_web::cookie::{Cookie, SameSite};
use base64::{Engine as _, prelude::BASE64_URL_SAFE_NO_PAD};
use uuid::Uuid;

pub const LISTS_COOKIE: &str = "bookend-lists";
/// Maximum lists that are remembered for one visitor. They fit into a cookie of 4,096 characters.
pub const MAX_LISTS: usize = 100;
/// Lifetime of the cookie: the longest that browsers allow.
const LIFETIME: Duration = Duration::days(400);
/// Age at which the cookie is set again, in days. It is not set with every answer, because a late answer would undo a newer
/// change.
const RENEWED_AFTER: u16 = 7;
/// The cookie's first byte. Each id is followed by a byte that says whether this browser has made the list.
pub(crate) const FORMAT: u8 = 2;

/// The lists that a browser has opened, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ListCookie {
    lists: Vec<Uuid>,
    /// Those of the lists that this browser has made.
    made: Vec<Uuid>,
    /// The day on which the cookie was set, as days since 1970.
    set_on: u16,
}

impl ListCookie {
    /// Returns the ids of the lists.
    pub fn lists(&self) -> &[Uuid] {
        &self.lists
    }

    /// Adds a list if there is room. It never replaces another list: the cookie may be the only place that still has its
    /// address.
    pub fn add(&mut self, list: Uuid) {
        if self.lists.len() < MAX_LISTS && !self.lists.contains(&list) {
            self.lists.push(list);
        }
    }

    pub fn made_lists(&self) -> &[Uuid] {
        &self.made
    }

    /// Like [`Self::add`], for a list that this browser has made.
    pub fn add_made(&mut self, list: Uuid) {
        self.add(list);
        if self.lists.contains(&list) && !self.made.contains(&list) {
            self.made.push(list);
        }
    }

    pub fn remove(&mut self, lists: &[Uuid]) {
        self.made.retain(|list| !lists.contains(list));
        self.lists.retain(|list| !lists.contains(list));
    }

    /// Whether the cookie must be set again before it expires.
    pub fn is_due(&self, now_s: u64) -> bool {
        !self.lists.is_empty() && day(now_s).saturating_sub(self.set_on) >= RENEWED_AFTER
    }

    fn encode(&self, now_s: u64) -> String {
        let mut bytes = vec![FORMAT];
        bytes.extend_from_slice(&day(now_s).to_be_bytes());
        for list in &self.lists {
            bytes.extend_from_slice(list.as_bytes());
            bytes.push(self.made.contains(list).into());
        }
        BASE64_URL_SAFE_NO_PAD.encode(bytes)
    }

    pub(crate) fn decode(text: &str) -> Option<Self> {
        let bytes = crate::old_formats::convert_lists(BASE64_URL_SAFE_NO_PAD.decode(text).ok()?);
        let mut rest = bytes.strip_prefix(&[FORMAT])?;
        let mut cookie = Self { set_on: u16::from_be_bytes(*take(&mut rest)?), ..Self::default() };
        while !rest.is_empty() {
            let list = uuid(&mut rest)?;
            if take(&mut rest)? == &[1] { cookie.add_made(list) } else { cookie.add(list) }
        }
        Some(cookie)
    }
}

fn day(now_s: u64) -> u16 {
    u16::try_from(now_s / domain::DAY_S).unwrap_or(u16::MAX)
}

impl Signer {
    /// Reads the lists from a browser's cookie. There are none if the signature is not valid.
    pub fn open_lists(&self, cookie: Cookie<'static>) -> ListCookie {
        self.lists.open(cookie).and_then(|text| ListCookie::decode(&text)).unwrap_or_default()
    }

    /// Returns the cookie with these lists, or one that deletes the cookie if there are none. `https` says whether the
    /// browser's own connection is encrypted.
    pub fn seal_lists(&self, lists: &ListCookie, https: bool, now_s: u64) -> Cookie<'static> {
        let is_empty = lists.lists.is_empty();
        let text = if is_empty { String::new() } else { lists.encode(now_s) };
        let cookie = Cookie::build(LISTS_COOKIE, text).path("/").http_only(true).same_site(SameSite::Lax).secure(https);
        if is_empty {
            cookie.max_age(Duration::ZERO).finish()
        } else {
            self.lists.sealed(cookie.max_age(LIFETIME).finish())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: u64 = 1_800_000_000;

    fn signer() -> Signer {
        Signer::new("a token")
    }

    fn lists(numbers: std::ops::Range<u128>) -> ListCookie {
        let mut lists = ListCookie::default();
        numbers.for_each(|number| lists.add(Uuid::from_u128(u128::MAX - number)));
        lists
    }

    #[test]
    fn lists_are_read_back_from_their_cookie_but_not_from_a_changed_one() {
        let cookie = signer().seal_lists(&lists(0..3), false, NOW);
        assert_eq!(signer().open_lists(cookie.clone()).lists(), lists(0..3).lists());
        assert_eq!(Signer::new("another token").open_lists(cookie.clone()), ListCookie::default());
        let shorter = cookie.value()[..cookie.value().len() - 1].to_owned();
        assert_eq!(signer().open_lists(Cookie::new(LISTS_COOKIE, shorter)), ListCookie::default());
        // The session cookie is signed with another key.
        let session = signer().seal(&super::super::Session::new(Uuid::from_u128(7)), false).value().to_owned();
        assert_eq!(signer().open_lists(Cookie::new(LISTS_COOKIE, session)), ListCookie::default());
    }

    #[test]
    fn scripts_cannot_read_the_cookie_and_it_lasts_as_long_as_browsers_allow() {
        let set = signer().seal_lists(&lists(0..1), true, NOW).to_string();
        for expected in ["HttpOnly", "SameSite=Lax", "Path=/", "Max-Age=34560000", "Secure"] {
            assert!(set.contains(expected), "{set}");
        }
        assert!(signer().seal_lists(&lists(0..0), false, NOW).to_string().contains("Max-Age=0"));
    }

    #[test]
    fn the_maximum_of_lists_fits_into_a_cookie_and_no_list_replaces_another() {
        let mut full = lists(0..200);
        assert_eq!((full.lists().len(), full.lists()[0]), (MAX_LISTS, Uuid::from_u128(u128::MAX)));
        assert!(signer().seal_lists(&full, true, NOW).to_string().len() < 4096);
        full.remove(&[Uuid::from_u128(u128::MAX)]);
        full.add(Uuid::from_u128(7));
        assert_eq!(full.lists().last(), Some(&Uuid::from_u128(7)));
    }

    #[test]
    fn a_cookie_is_renewed_after_a_week() {
        let read = signer().open_lists(signer().seal_lists(&lists(0..1), true, NOW));
        assert!(!read.is_due(NOW + 6 * 24 * 60 * 60) && read.is_due(NOW + 8 * 24 * 60 * 60));
    }
}
