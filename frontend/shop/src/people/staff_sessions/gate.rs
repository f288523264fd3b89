//! Signs operators in to the desk. An operator needs the operators' token or a staff account, and signs in again when the
//! session expires or the token is replaced.
//!
//! The token itself is in no cookie. A session is signed and has its own expiry time, so every frontend accepts it and none
//! stores it; `sign_outs.rs` knows those that were ended early. Pure, except for the rate limiter.

use crate::people::accounts::staff::StaffAccount;
use actix_web::cookie::time::Duration;
use actix_web::cookie::{Cookie, SameSite};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use domain::{HOUR_S, OperatorName};
use session::rate_limiter::{Address, RateLimited, RateLimiter};
use session::seal::{Purpose, Seal};
use uuid::Uuid;

pub const COOKIE: &str = "bookend-desk";
/// The cookie's path: browsers send it to the desk only.
const PATH: &str = "/desk";
/// Duration of a session in seconds: a working day.
pub(super) const SESSION_S: u64 = 12 * HOUR_S;
/// Rate limit of guesses at the token from one address: burst, and interval of one more guess.
const GUESSES: (u32, std::time::Duration) = (10, std::time::Duration::from_secs(10));

/// Why a sign-in failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DeskSignInError {
    /// The token is wrong.
    #[error("that is not the token of this cluster")]
    Wrong,
    /// Too many attempts.
    #[error(transparent)]
    RateLimited(#[from] RateLimited),
}

/// An operator's session at the desk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperatorSession {
    id: Uuid,
    pub(super) since_s: u64,
    who: OperatorName,
    /// The version of the staff account; `None` after a sign-in with the token.
    pub staff: Option<Uuid>,
}

impl OperatorSession {
    /// Starts a session for a member of staff who has proved who they are. `id` must be random.
    pub fn from_account(account: StaffAccount, id: Uuid, now_ms: u64) -> Self {
        Self { id, since_s: now_ms / 1000, who: account.name, staff: Some(account.version) }
    }

    /// Returns the session's name for the log. The id itself must stay secret, because it signs forms.
    pub fn name(&self) -> String {
        self.digest()[..8].to_owned()
    }

    /// Returns a hash that identifies the session.
    pub(super) fn digest(&self) -> String {
        blake3::hash(self.id.as_bytes()).to_hex()[..32].to_owned()
    }

    /// Returns the name that the operator entered. The record of changes shows it. Only that of a staff account is verified.
    pub fn who(&self) -> &OperatorName {
        &self.who
    }

    /// Returns whether the session has expired.
    pub fn has_ended(&self, now_s: u64) -> bool {
        // If the clock was set back, the session ends, so that it does not last longer.
        now_s < self.since_s || now_s >= self.since_s + SESSION_S
    }

    fn written(&self) -> String {
        let who = URL_SAFE_NO_PAD.encode(self.who.as_str());
        let staff = self.staff.map_or_default(|version| format!(".{version}"));
        format!("{}.{}.{who}{staff}", self.id.simple(), self.since_s)
    }

    fn read(text: &str) -> Option<Self> {
        let (id, rest) = text.split_once('.')?;
        let (since, who) = rest.split_once('.')?;
        let (who, staff) = match who.split_once('.') {
            Some((who, version)) => (who, Some(version.parse().ok()?)),
            None => (who, None),
        };
        let who = String::from_utf8(URL_SAFE_NO_PAD.decode(who).ok()?).ok()?;
        Some(Self { id: Uuid::try_parse(id).ok()?, since_s: since.parse().ok()?, who: who.parse().ok()?, staff })
    }
}

/// Signs operators in and checks their sessions.
pub struct Gate {
    seal: Seal,
    /// The key under which tokens are hashed, so that they are compared in constant time at any length.
    tokens: [u8; 32],
    accepted: blake3::Hash,
    /// The key that signs the links for the first administrator.
    invitations: [u8; 32],
    guesses: RateLimiter,
}

impl Gate {
    /// Creates the gate of a cluster with this operator's token.
    pub fn new(token: &str) -> Self {
        const PURPOSE: Purpose =
            Purpose { cookies: "bookend frontend desk cookie v1", forms: "bookend frontend desk form v1" };
        let tokens = blake3::derive_key("bookend frontend desk token v1", token.as_bytes());
        Self {
            seal: Seal::new(PURPOSE, token),
            accepted: blake3::keyed_hash(&tokens, token.as_bytes()),
            tokens,
            invitations: blake3::derive_key("bookend frontend desk invitation v1", token.as_bytes()),
            guesses: RateLimiter::new(GUESSES.0, GUESSES.1),
        }
    }

    /// Signs in an operator who enters the token and the name `who`. `id` must be random.
    pub fn sign_in(
        &self,
        shown: &str,
        who: OperatorName,
        from: Address,
        id: Uuid,
        now_ms: u64,
        steady_ms: u64,
    ) -> Result<OperatorSession, DeskSignInError> {
        self.guesses.take(&from, steady_ms)?;
        let shown = blake3::keyed_hash(&self.tokens, shown.trim().as_bytes());
        if shown != self.accepted {
            return Err(DeskSignInError::Wrong);
        }
        self.guesses.give_back(&from);
        Ok(OperatorSession { id, since_s: now_ms / 1000, who, staff: None })
    }

    /// Signs in a member of staff whose password was verified after [`sign_in`](Self::sign_in) had counted it as a guess.
    pub fn admit_staff(&self, account: StaffAccount, from: Address, id: Uuid, now_ms: u64) -> OperatorSession {
        self.guesses.give_back(&from);
        OperatorSession::from_account(account, id, now_ms)
    }

    /// Returns the signature of the link for the first administrator that was issued at this time.
    pub(crate) fn sign_invitation(&self, issued_ms: u64) -> blake3::Hash {
        blake3::keyed_hash(&self.invitations, &issued_ms.to_be_bytes())
    }

    /// Returns the session in a browser's cookie; `None` if the cookie is invalid or the session has expired.
    pub fn open(&self, cookie: Cookie<'static>, now_s: u64) -> Option<OperatorSession> {
        let session = OperatorSession::read(&self.seal.open(cookie)?)?;
        Some(session).filter(|session| !session.has_ended(now_s))
    }

    /// Returns the cookie for `session`. `https`: whether the browser's own connection is encrypted.
    pub fn seal(&self, session: &OperatorSession, https: bool) -> Cookie<'static> {
        self.seal.sealed(cookie_with(session.written(), https))
    }

    /// Returns the cookie that deletes the session from a browser.
    pub fn ended(https: bool) -> Cookie<'static> {
        let mut cookie = cookie_with(String::new(), https);
        cookie.make_removal();
        cookie
    }

    /// Returns the token that the forms of this session must send back.
    pub fn form_token(&self, session: &OperatorSession) -> String {
        self.seal.form_token(session.id)
    }

    /// Returns whether `token` is the form token of this session. Compares in constant time.
    pub fn is_form_token(&self, session: &OperatorSession, token: &str) -> bool {
        self.seal.is_form_token(session.id, token)
    }
}

fn cookie_with(value: String, https: bool) -> Cookie<'static> {
    // Strict, because no other site has to link to the desk.
    let cookie = Cookie::build(COOKIE, value).path(PATH).http_only(true).same_site(SameSite::Strict).secure(https);
    cookie.max_age(Duration::seconds(i64::try_from(SESSION_S).unwrap_or(i64::MAX))).finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;
    use std::net::{IpAddr, Ipv4Addr};

    const NOW_MS: u64 = 1_800_000_000_000;

    fn from() -> Address {
        Address::Own(IpAddr::V4(Ipv4Addr::LOCALHOST))
    }

    fn ann() -> OperatorName {
        "Ann O’Neill. 2".parse().expect("a name")
    }

    fn signed_in(gate: &Gate) -> OperatorSession {
        gate.sign_in("the token", ann(), from(), Uuid::from_u128(7), NOW_MS, 0).expect("let in")
    }

    #[test]
    fn the_token_gives_access_to_every_frontend_for_twelve_hours() {
        let session = signed_in(&Gate::new("the token"));
        let other = Gate::new("the token");
        let cookie = other.seal(&session, true);
        for expected in ["HttpOnly", "SameSite=Strict", "Secure", "Path=/desk", "Max-Age=43200"] {
            assert!(cookie.to_string().contains(expected), "{cookie}");
        }
        assert!(!cookie.to_string().contains("token"), "{cookie}");
        let opened = |seconds| other.open(cookie.clone(), NOW_MS / 1000 + seconds);
        assert_eq!(opened(SESSION_S - 1), Some(session));
        assert_eq!(opened(0).expect("let in").who(), &ann(), "whatever stands in a name");
        assert_eq!((opened(SESSION_S), other.open(cookie.clone(), NOW_MS / 1000 - 1)), (None, None));
        assert_eq!(Gate::new("another token").open(cookie.clone(), NOW_MS / 1000), None);
    }

    #[test]
    fn a_cookie_that_was_changed_is_no_session() {
        let gate = Gate::new("the token");
        let cookie = gate.seal(&signed_in(&gate), false);
        for position in 0..cookie.value().len() {
            let mut changed = cookie.value().as_bytes().to_vec();
            changed[position] = if changed[position] == b'0' { b'1' } else { b'0' };
            let changed = Cookie::new(COOKIE, String::from_utf8(changed).expect("ASCII"));
            assert_eq!(gate.open(changed, NOW_MS / 1000), None, "byte {position}");
        }
    }

    #[test]
    fn guesses_at_the_token_are_limited_and_the_right_one_does_not_count() {
        let gate = Gate::new("the token");
        for _ in 0..50 {
            signed_in(&gate);
        }
        for wrong in ["", "the", "the token!", "THE TOKEN"].iter().cycle().take(10) {
            assert_eq!(
                gate.sign_in(wrong, ann(), from(), Uuid::nil(), NOW_MS, 0),
                Err(DeskSignInError::Wrong),
                "{wrong}"
            );
        }
        let slowed = gate.sign_in("the token", ann(), from(), Uuid::nil(), NOW_MS, 0);
        assert_matches!(slowed, Err(DeskSignInError::RateLimited(_)), "also the right one");
        assert!(gate.sign_in("the token", ann(), from(), Uuid::nil(), NOW_MS, 10_000).is_ok());
    }

    #[test]
    fn a_form_token_fits_one_session_only() {
        let gate = Gate::new("the token");
        let (mine, other) =
            (signed_in(&gate), OperatorSession { staff: None, id: Uuid::from_u128(8), since_s: 0, who: ann() });
        let token = gate.form_token(&mine);
        assert!(gate.is_form_token(&mine, &token) && !gate.is_form_token(&other, &token));
        for wrong in ["", "0", &token[1..], &format!("{token}0"), "é"] {
            assert!(!gate.is_form_token(&mine, wrong), "{wrong:?}");
        }
    }
}
