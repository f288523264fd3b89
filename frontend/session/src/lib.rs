//! The session of a browser: its id, the signed-in member, and the versions of the books that it has seen.
//!
//! The whole session is in one signed cookie, so any frontend can serve any request and none keeps a table. The cookie is
//! signed but not encrypted, so it contains no e-mail address and no password. This module does no I/O, and only the id of a
//! new session is random. The crate `web` adds the cookie to answers; `shop::people::accounts` checks whether the member has signed out
//! or changed the password since.

pub mod allowances;
mod bytes;
pub mod contexts;
mod lists;
mod old_formats;
pub mod rate_limiter;
pub mod seal;
mod seen;

use crate::seal::{Purpose, Seal};
use actix_web::cookie::time::Duration;
use actix_web::cookie::{Cookie, SameSite};
use domain::order::Order;
use domain::{Buyer, DAY_S, HOUR_S};
use uuid::Uuid;
use wire::cart::{GUEST_DAYS, new_session_id};

use bytes::{take, uuid};
pub use lists::{LISTS_COOKIE, ListCookie, MAX_LISTS};
pub use seen::Seen;

/// Name of the session cookie.
pub const COOKIE: &str = "bookend";
/// Lifetime of the cookie after the last answer that set it. Until then a guest finds their cart again.
const COOKIE_LIFETIME: Duration = Duration::days(GUEST_DAYS as i64);
/// Maximum time that a member stays signed in, in seconds. An account remembers a sign-out for so long.
pub const MAX_SIGNED_IN_S: u64 = 30 * DAY_S;
/// Time after signing in during which a guest's cart is merged again, in seconds. Replicas that were down are back by then.
const MERGE_AGAIN_S: u64 = HOUR_S;
/// Maximum units in the cart that the session counts.
const MAX_COUNTED_UNITS: u8 = 254;
/// Maximum guests whose carts wait to be merged, or whose orders are listed.
const MAX_JOINS: usize = 4;

/// A signed-in customer, as the account was when they signed in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member {
    pub account: Uuid,
    /// The name of the account's object: a keyed hash of the e-mail address.
    pub name: [u8; 32],
    /// Changes with the password, and reveals nothing about it.
    pub fingerprint: [u8; 8],
    /// Time of signing in, in Unix seconds.
    pub since_s: u64,
    /// The id of the member's session; nil until a [`Session`] has the member.
    pub session: Uuid,
}

/// The session of one browser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    id: Uuid,
    member: Option<Member>,
    /// Ids of guests whose carts are not yet merged into the member's cart.
    joins: Vec<Uuid>,
    /// Ids under which this browser was a guest before its user signed in. It lists their orders until the user signs out.
    guests: Vec<Uuid>,
    /// Units in the cart when this browser last saw it.
    in_cart: Option<u8>,
    /// Versions of books that the session has seen.
    pub seen: Seen,
}

impl Member {
    /// Returns the customer of the member's cart and orders.
    pub fn buyer(&self) -> Buyer {
        buyer(self.account)
    }
}

/// Returns a random id for a new session.
pub fn new_id() -> Uuid {
    new_session_id(Uuid::new_v4())
}

fn buyer(id: Uuid) -> Buyer {
    // A UUID is 36 visible ASCII characters, and 64 are allowed.
    id.to_string().parse().unwrap_or_default()
}

impl Session {
    /// Creates a session; `id` must be random and unused.
    pub fn new(id: Uuid) -> Self {
        Self { id, member: None, joins: Vec::new(), guests: Vec::new(), in_cart: None, seen: Seen::default() }
    }

    /// Returns this browser's session after its user has signed in. The `id` must be new: a person who knows the old one must
    /// not be signed in too. The guest's cart still has to be merged into the member's cart.
    #[must_use]
    pub fn signed_in(self, id: Uuid, member: Member) -> Self {
        let with_this_guest = |mut ids: Vec<Uuid>| {
            match self.member {
                None => ids.push(self.id),
                // The guests before another account have nothing to do with this one.
                Some(before) if before.account != member.account => ids.clear(),
                Some(_) => (),
            }
            if ids.len() > MAX_JOINS {
                ids.remove(0);
            }
            ids
        };
        let joins = with_this_guest(self.joins);
        let guests = with_this_guest(self.guests);
        Self { id, member: Some(Member { session: id, ..member }), joins, guests, in_cart: None, seen: self.seen }
    }

    /// Returns a new session of the same member, for a changed password. The page header keeps the number of units in the cart.
    #[must_use]
    pub fn renewed(self, id: Uuid, member: Member) -> Self {
        let in_cart = self.in_cart;
        Self { in_cart, ..self.signed_in(id, member) }
    }

    /// Creates the session of a member whose browser had no session.
    pub fn of_member(id: Uuid, member: Member) -> Self {
        Self { member: Some(Member { session: id, ..member }), ..Self::new(id) }
    }

    /// Returns this browser's session after its user has signed out: with a new `id` and without the member's data.
    #[must_use]
    pub fn signed_out(self, id: Uuid) -> Self {
        Self { seen: self.seen, ..Self::new(id) }
    }

    /// Returns the units in the cart when this browser last saw it, at most 254, or `None` if it has not seen the cart. Another
    /// browser of the member may have changed the cart since. The header of a page shows this number, because it must not wait
    /// for the cart tier.
    pub fn in_cart(&self) -> Option<u8> {
        self.in_cart
    }

    /// Records how many units are in the cart.
    pub fn saw_in_cart(&mut self, units: u64) {
        self.in_cart = Some(u8::try_from(units).unwrap_or(MAX_COUNTED_UNITS).min(MAX_COUNTED_UNITS));
    }

    /// Subtracts the units of an order that was made from the cart.
    pub fn bought_of_cart(&mut self, order: &Order) {
        let bought: u64 = order.chosen_lines().iter().map(|line| u64::from(line.quantity.units())).sum();
        self.in_cart = self.in_cart.map(|units| units.saturating_sub(u8::try_from(bought).unwrap_or(u8::MAX)));
    }

    /// Returns the signed-in member.
    pub fn member(&self) -> Option<&Member> {
        self.member.as_ref()
    }

    /// Returns the ids of guests whose carts have to be merged into the member's cart.
    pub fn joins(&self) -> &[Uuid] {
        &self.joins
    }

    /// Records that the guests' carts were merged at `now_s`, as far as a quorum knew them. The ids are kept for a while, so
    /// that the carts are merged again: an edit that only one replica had stored may appear later, and merging twice does no
    /// harm.
    pub fn joined(&mut self, now_s: u64) {
        if self.member.is_none_or(|member| member.since_s + MERGE_AGAIN_S <= now_s) {
            self.joins.clear();
        }
    }

    /// Returns the owner of the cart and the orders: the member, on every device, or else this browser.
    pub fn buyer(&self) -> Buyer {
        buyer(self.member.map_or(self.id, |member| member.account))
    }

    /// Returns the buyers whose orders this browser lists: [`Self::buyer`], and the guests that it was before.
    pub fn buyers(&self) -> impl Iterator<Item = Buyer> {
        std::iter::once(self.buyer()).chain(self.guests.iter().copied().map(buyer))
    }

    fn forget_old(&mut self, now_s: u64) {
        self.seen.forget_old(now_s);
        if self.member.is_some_and(|member| member.since_s + MAX_SIGNED_IN_S <= now_s) {
            // The session had this id while the member was signed in, so no guest's cart is stored under it.
            self.member = None;
            self.joins.clear();
            self.guests.clear();
            self.in_cart = None;
        }
    }
}

/// Signs sessions, the forms of their pages, and the list cookie. All frontends of a cluster derive the same keys from the
/// cluster's token.
pub struct Signer {
    sessions: Seal,
    lists: Seal,
    /// Encrypts the drafts of orders.
    pub drafts: Seal,
}

impl Signer {
    /// Creates the signer for the cluster with this token.
    pub fn new(token: &str) -> Self {
        const PURPOSE: Purpose =
            Purpose { cookies: "bookend frontend session cookie v1", forms: "bookend frontend form token v1" };
        const LISTS: Purpose =
            Purpose { cookies: "bookend frontend lists cookie v1", forms: "bookend frontend lists form v1" };
        const DRAFTS: Purpose = Purpose { cookies: "bookend frontend draft cookie v1", ..PURPOSE };
        Self { sessions: Seal::new(PURPOSE, token), lists: Seal::new(LISTS, token), drafts: Seal::new(DRAFTS, token) }
    }

    /// Reads the session from a browser's cookie; `None` if the signature is not valid.
    pub fn open(&self, cookie: Cookie<'static>, now_s: u64) -> Option<Session> {
        let mut session = Session::decode(&self.sessions.open(cookie)?)?;
        session.forget_old(now_s);
        Some(session)
    }

    /// Returns the cookie with `session`. `https` says whether the browser's own connection is encrypted.
    pub fn seal(&self, session: &Session, https: bool) -> Cookie<'static> {
        let cookie = Cookie::build(COOKIE, session.encode()).path("/").http_only(true).same_site(SameSite::Lax);
        self.sessions.sealed(cookie.secure(https).max_age(COOKIE_LIFETIME).finish())
    }

    /// Returns the token that the forms of this session's pages must send back.
    pub fn form_token(&self, session: &Session) -> String {
        self.sessions.form_token(session.id)
    }

    /// Whether `token` came from a form of this session. Compares in constant time.
    pub fn is_form_token(&self, session: &Session, token: &str) -> bool {
        self.sessions.is_form_token(session.id, token)
    }
}

#[cfg(test)]
mod tests {
    use super::seen::tests::receipt;
    use super::seen::{MAX_BOOKS, REMEMBERED_S};
    use super::*;
    use domain::ItemId;
    use fixtures::state;

    fn signer() -> Signer {
        Signer::new("a token")
    }

    fn session() -> Session {
        let mut session = Session::new(Uuid::from_u128(7));
        session.seen.remember(&state(3, &[(1, 5, 10), (2, 9, -1)]), 1000);
        session.seen.remember(&state(4, &[(2, 10, 4)]), 1001);
        session
    }

    #[test]
    fn any_frontend_reads_the_session_that_another_one_sealed() {
        let cookie = signer().seal(&session(), false);
        assert_eq!(signer().open(cookie, 1002), Some(session()));
    }

    fn member(account: u128) -> Member {
        Member {
            account: Uuid::from_u128(account),
            name: [9; 32],
            fingerprint: [5; 8],
            since_s: 1000,
            session: Uuid::nil(),
        }
    }

    #[test]
    fn signing_in_changes_the_id_and_the_guests_cart_waits_to_be_merged() {
        let signed_in = session().signed_in(Uuid::from_u128(8), member(1));
        assert_ne!(signer().form_token(&signed_in), signer().form_token(&session()));
        assert_eq!(signed_in.joins(), [Uuid::from_u128(7)]);
        assert_eq!(signed_in.buyer().as_str(), Uuid::from_u128(1).to_string());
        let cookie = signer().seal(&signed_in, false);
        assert_eq!(signer().open(cookie, 1002), Some(signed_in.clone()));
        let again = signed_in.clone().signed_in(Uuid::from_u128(9), member(1));
        assert_eq!(
            again.joins(),
            signed_in.joins(),
            "it is still to be joined, and the session of a member has no cart"
        );
        let other = signed_in.clone().signed_in(Uuid::from_u128(9), member(2));
        assert!(other.joins().is_empty(), "another account gets nothing of it");
        let guest = signed_in.signed_out(Uuid::from_u128(10));
        assert_eq!((guest.member(), guest.joins()), (None, [].as_slice()));
        assert_eq!(guest.buyer().as_str(), Uuid::from_u128(10).to_string());
    }

    #[test]
    fn a_guests_cart_is_merged_again_for_an_hour() {
        let mut signed_in = session().signed_in(Uuid::from_u128(8), member(1));
        signed_in.joined(1000 + MERGE_AGAIN_S - 1);
        assert_eq!(signed_in.joins().len(), 1);
        signed_in.joined(1000 + MERGE_AGAIN_S);
        assert!(signed_in.joins().is_empty());
    }

    #[test]
    fn a_session_keeps_the_units_in_its_cart_until_a_user_signs_in() {
        let mut session = session();
        for (seen, expected) in [(0, 0), (3, 3), (254, 254), (255, 254), (u64::MAX, 254)] {
            session.saw_in_cart(seen);
            let read = signer().open(signer().seal(&session, false), 1002).expect("our cookie");
            assert_eq!(read.in_cart(), Some(expected));
        }
        let signed_in = session.signed_in(Uuid::from_u128(8), member(1));
        assert_eq!((signed_in.in_cart(), signed_in.signed_out(Uuid::from_u128(9)).in_cart()), (None, None));
    }

    #[test]
    fn a_member_is_signed_out_after_thirty_days() {
        let cookie = || signer().seal(&session().signed_in(Uuid::from_u128(8), member(1)), false);
        let after = |seconds| signer().open(cookie(), 1000 + seconds).expect("our cookie").member().is_some();
        assert!(after(MAX_SIGNED_IN_S - 1) && !after(MAX_SIGNED_IN_S));
    }

    #[test]
    fn a_changed_cookie_is_rejected() {
        let cookie = signer().seal(&session(), false);
        let value = cookie.value().to_owned();
        for position in 0..value.len() {
            let mut changed = value.clone().into_bytes();
            changed[position] = if changed[position] == b'A' { b'B' } else { b'A' };
            let changed = String::from_utf8(changed).expect("ASCII");
            assert_eq!(signer().open(Cookie::new(COOKIE, changed), 1002), None, "byte {position}");
        }
        assert_eq!(signer().open(Cookie::new(COOKIE, ""), 1002), None);
        assert_eq!(Signer::new("another token").open(cookie, 1002), None);
    }

    #[test]
    fn scripts_and_other_sites_cannot_use_the_cookie() {
        let plain = signer().seal(&session(), false).to_string();
        for expected in ["HttpOnly", "SameSite=Lax", "Path=/", "Max-Age=7776000"] {
            assert!(plain.contains(expected), "{plain}");
        }
        assert!(!plain.contains("Secure"), "{plain}");
        assert!(signer().seal(&session(), true).to_string().contains("Secure"));
    }

    #[test]
    fn the_cookie_of_eight_books_at_two_replicas_stays_small() {
        let mut session = session();
        for item in 0..20 {
            let parts = [(u128::MAX, 1_000_000_000, 1), (u128::MAX - 1, 1_000_000_000, 1)];
            session.seen.remember(&state(1_000_000 + item, &parts), 1_800_000_000);
        }
        assert_eq!(session.seen.items().count(), MAX_BOOKS);
        let length = signer().seal(&session, true).to_string().len();
        assert!(length < 420, "{length} bytes");
        let signed_in = session.signed_in(Uuid::from_u128(u128::MAX), member(u128::MAX));
        let length = signer().seal(&signed_in, true).to_string().len();
        assert!(length < 540, "{length} bytes of a member");
    }

    #[test]
    fn every_line_of_the_longest_order_is_remembered_in_a_cookie_that_browsers_keep() {
        let mut session = session();
        let last = u32::MAX;
        for number in 0..20 {
            let items = last - 99 - number..=last - number;
            let mut receipt = receipt(items.clone(), 1_000_000_000 + u64::from(number));
            // Like a shop with three catalogs that have each had two actors.
            let parts: Vec<_> = (0..6).map(|actor| (u128::MAX - actor, 1_000_000_000 + u64::from(number), 1)).collect();
            receipt.items = items.clone().map(|item| state(item, &parts)).collect();
            session.seen.remember_order(&receipt, 1_800_000_000);
            let cookie = signer().seal(&session, true);
            assert!(COOKIE.len() + cookie.value().len() < 4096, "{} characters", cookie.value().len());
            let read = signer().open(cookie, 1_800_000_000).expect("our cookie");
            assert!(items.into_iter().all(|item| read.seen.knows(ItemId(item))), "order {number}");
        }
    }

    #[test]
    fn old_versions_are_forgotten() {
        let cookie = signer().seal(&session(), false);
        let later = signer().open(cookie, 1000 + REMEMBERED_S).expect("still our cookie");
        assert_eq!(later.seen.items().collect::<Vec<_>>(), [ItemId(4)]);
    }

    #[test]
    fn a_form_token_fits_one_session_only() {
        let (signer, mine, other) = (signer(), session(), Session::new(Uuid::from_u128(8)));
        let token = signer.form_token(&mine);
        assert!(signer.is_form_token(&mine, &token));
        assert!(!signer.is_form_token(&other, &token));
        for wrong in ["", "0", &token[1..], &format!("{token}0"), "é"] {
            assert!(!signer.is_form_token(&mine, wrong), "{wrong:?}");
        }
    }
}
