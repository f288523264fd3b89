//! Accounts: sign-up, sign-in and password changes, shared by the pages and the JSON API.
//!
//! An account is a table in the cart tier. Its name is a keyed hash of the e-mail address, so it does not reveal the
//! address. Accounts are read at a quorum only: a replica that missed a password change must not accept the old password,
//! and an address must not get two accounts. Guests need no account to buy.
//!
//! `accounts/directory.rs` finds the table of an address, however it is spelled.

mod common_passwords;
mod directory;
pub mod invitation;
mod listing;
mod password;
mod record;
mod reset;
mod sign_outs;
mod spelling;
pub mod staff;
pub mod tokens;

use super::customers::email;
use directory::Directory;
use domain::account::{Credentials, Email, NewPassword, Password, Visitor};
use domain::{Problem, ProblemKind};
use moka::sync::Cache;
use password::{Busy, Passwords, StoredPassword};
use record::Record;
use records::{Contents, Edit, ObjectsError, Store, StoreError};
use serve::{ClassicRefusal, clock};
use session::Member;
use session::rate_limiter::{Address, GuessLimiter, RateLimited};
use settings::SettingsStore;
use std::sync::Arc;
use std::time::Duration;
use uuid::Uuid;

pub use common_passwords::is_common_password;
pub(crate) use spelling::comparison_form;
pub use spelling::is_same_address;

/// Rate limit of password guesses from one network address: burst, and interval of one more guess.
const GUESSES_PER_ADDRESS: (u32, Duration) = (60, Duration::from_secs(1));
/// Rate limit of guesses at one account from one network address.
const GUESSES_PER_ACCOUNT_AND_ADDRESS: (u32, Duration) = (10, Duration::from_secs(10));
/// Rate limit of guesses at one account from all addresses. To lock a member out, an attacker needs more than five addresses.
const GUESSES_PER_ACCOUNT: (u32, Duration) = (100, Duration::from_secs(2));
/// How long a session is valid without reading its account again. Old sessions end this long after a password change or
/// a sign-out at the latest.
const SESSION_CACHE_TTL: Duration = Duration::from_secs(30);
/// Maximum sessions in the cache of valid sessions.
const MAX_CACHED_SESSIONS: u64 = 10_000;
/// The pause between two reads of a table while others claim the same address or link.
const LOOK_PAUSE: Duration = Duration::from_millis(25);

/// Why a sign-up, sign-in or password change failed. Nothing has changed, except possibly with [`AccountError::Unsure`] and
/// [`ObjectsError::Uncertain`].
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AccountError {
    /// The address already has an account.
    #[error("an account with this address already exists")]
    Taken,
    /// The address has no account, or the password is wrong. The error does not say which.
    #[error("the address or the password is wrong")]
    Wrong,
    #[error("the new password is too easy to guess")]
    CommonPassword,
    /// The visitor is not signed in.
    #[error("the visitor is not signed in")]
    NotSignedIn,
    /// Too many attempts.
    #[error(transparent)]
    RateLimited(#[from] RateLimited),
    /// Too many concurrent requests, at this frontend or for this address.
    #[error("too many sign-ins at once")]
    Busy,
    /// The cart tier does not answer, or no quorum of it.
    #[error(transparent)]
    Objects(#[from] ObjectsError),
    /// The write was sent, but no quorum has confirmed it.
    #[error("no quorum has confirmed that it was stored")]
    Unsure,
}

impl From<Busy> for AccountError {
    fn from(Busy: Busy) -> Self {
        Self::Busy
    }
}

impl From<StoreError> for AccountError {
    fn from(error: StoreError) -> Self {
        match error {
            StoreError::Objects(error) => error.into(),
            StoreError::NoQuorum => Self::Unsure,
            StoreError::TooLarge(limit) => {
                tracing::error!(limit, "an account can't be written");
                Self::Busy
            }
        }
    }
}

impl From<AccountError> for ClassicRefusal {
    fn from(error: AccountError) -> Self {
        Self(error.into())
    }
}

impl From<AccountError> for Problem {
    fn from(error: AccountError) -> Self {
        match error {
            AccountError::Taken => {
                Self::definite(ProblemKind::AccountExists, "An account with this email address already exists.")
                    .at("email")
            }
            AccountError::Wrong => {
                Self::definite(ProblemKind::WrongPassword, "The email address or password is incorrect.")
            }
            AccountError::CommonPassword => Self::invalid(
                "password",
                "This password is too easy to guess. Choose another, such as three unrelated words.",
            ),
            AccountError::NotSignedIn => {
                Self::definite(ProblemKind::NotSignedIn, "You are not signed in; sign in first.")
            }
            AccountError::RateLimited(error) => error.into(),
            AccountError::Busy => {
                Self::definite(ProblemKind::Busy, "Too many people are signing in; nothing was done. Try again.")
            }
            AccountError::Objects(ObjectsError::None) => {
                Self::definite(ProblemKind::NoAccounts, "This shop has no accounts; customers buy as guests.")
            }
            AccountError::Objects(error @ ObjectsError::Full) => error.into(),
            AccountError::Objects(ObjectsError::Unreachable) => Self::definite(
                ProblemKind::AccountsUnavailable,
                "Accounts are unavailable at the moment; nothing was done. Try again in a moment.",
            ),
            AccountError::Objects(ObjectsError::Uncertain) | AccountError::Unsure => Self::uncertain(
                ProblemKind::NoAnswer,
                "No response was received, but it may have succeeded. Try signing in before you send it again.",
            ),
        }
    }
}

pub struct Accounts {
    store: Store,
    settings: Arc<SettingsStore>,
    directory: Directory,
    fingerprint_key: [u8; 32],
    passwords: Passwords,
    guesses: GuessLimiter,
    reset_key: [u8; 32],
    valid_sessions: Cache<[u8; 32], Member>,
}

impl Accounts {
    /// Creates the accounts of the cluster with this token.
    pub(crate) fn new(store: &Store, settings: &Arc<SettingsStore>, token: &str) -> Self {
        let key = |context| blake3::derive_key(context, token.as_bytes());
        Self {
            store: store.clone(),
            settings: Arc::clone(settings),
            directory: Directory::new(store.clone(), key("bookend frontend account name v1")),
            fingerprint_key: key("bookend frontend account fingerprint v1"),
            passwords: Passwords::default(),
            reset_key: key("bookend frontend password reset v1"),
            guesses: GuessLimiter::new(GUESSES_PER_ADDRESS, GUESSES_PER_ACCOUNT_AND_ADDRESS, GUESSES_PER_ACCOUNT),
            valid_sessions: Cache::builder().max_capacity(MAX_CACHED_SESSIONS).time_to_live(SESSION_CACHE_TTL).build(),
        }
    }

    /// Creates an account. Without a password, the member can't sign in until one is set.
    pub async fn sign_up(&self, email: Email, password: Option<Password>) -> Result<Member, AccountError> {
        if self.directory.find(&email).await?.is_some() {
            return Err(AccountError::Taken);
        }
        let password = match password {
            Some(password) => Some(self.hash_new_password(&email, password).await?),
            None => None,
        };
        // Take the time after hashing, which may have waited for its turn: an attempt expires soon after this time.
        let mine = Record { id: Uuid::new_v4(), email, password, created_ms: clock::now_ms(), sure: false };
        let name = self.directory.add(&mine).await?;
        Ok(self.member(name, &mine))
    }

    /// Signs a member in.
    ///
    /// # Errors
    /// [`AccountError`]. Neither the error nor the response time reveals whether the address has an account.
    pub async fn sign_in(&self, given: Credentials, from: Address) -> Result<Member, AccountError> {
        // The address is looked up as typed, and then without the invisible characters that a sign-up drops.
        let visible = email::parse(given.email.as_str()).filter(|visible| *visible != given.email);
        let guessed = self.directory.common_name(visible.as_ref().unwrap_or(&given.email));
        self.guesses.take(&guessed, from, clock::steady_ms())?;
        let mut found = self.directory.find(&given.email).await?;
        if let Some(visible) = &visible {
            found = found.or(self.directory.find(visible).await?);
        }
        let kept = found.as_ref().and_then(|(_, account)| account.password.clone());
        let is_right = self.passwords.is_right(given.password, kept).await?;
        let (name, account) = found.filter(|_| is_right).ok_or(AccountError::Wrong)?;
        self.guesses.give_back(&guessed, from);
        Ok(self.member(name, &account))
    }

    /// Returns the id of the account with this address, for an operator who knows the address.
    pub async fn find(&self, email: &Email) -> Result<Option<Uuid>, AccountError> {
        Ok(self.directory.find(email).await?.map(|(_, account)| account.id))
    }

    /// Returns the member with this address, for an administrator who acts on their request.
    pub async fn find_member(&self, email: &Email) -> Result<Option<Member>, AccountError> {
        Ok(self.directory.find(email).await?.map(|(name, account)| self.member(name, &account)))
    }

    /// Makes sure that the account with exactly this address is found under every spelling.
    pub(crate) async fn add_reference(&self, email: &Email) -> Result<(), AccountError> {
        self.directory.add_reference(email).await
    }

    /// Returns the member as a visitor.
    ///
    /// # Errors
    /// [`AccountError::NotSignedIn`] if the session has ended; [`AccountError::Objects`].
    pub async fn who(&self, member: &Member) -> Result<Visitor, AccountError> {
        let table = self.directory.table(member.name).read().await?;
        match self.account_of(member, &table) {
            Some(account) => Ok(Visitor::member(account.email)),
            // Without a quorum, the table may be older than the session.
            None if !table.is_certain() => Err(ObjectsError::Unreachable.into()),
            None => Err(AccountError::NotSignedIn),
        }
    }

    /// Returns whether a session is valid. A guest's always is; a member's is until they sign out or the account's password
    /// changes. The last valid session of an account is remembered for `SESSION_CACHE_TTL`.
    pub async fn session_is_valid(&self, member: Option<&Member>) -> Result<bool, ObjectsError> {
        let Some(member) = member else { return Ok(true) };
        if self.valid_sessions.get(&member.name) == Some(*member) {
            return Ok(true);
        }
        let table = self.directory.table(member.name).certain().await?;
        let holds = self.account_of(member, &table).is_some();
        if holds {
            self.valid_sessions.insert(member.name, *member);
        }
        Ok(holds)
    }

    /// Like [`Self::session_is_valid`], but a member's session counts as valid if no quorum answers. That is right for carts, which
    /// are as unavailable as the accounts then, and for purchases, which must go on. Never use it to show what a member has
    /// bought.
    pub async fn session_is_valid_or_unknown(&self, member: Option<&Member>) -> bool {
        self.session_is_valid(member).await.unwrap_or(true)
    }

    /// Ends a member's session, also for copies of its cookie. Other frontends refuse it within `SESSION_CACHE_TTL`. A failure is
    /// only logged, because the browser has to lose its cookie in any case.
    pub async fn sign_out(&self, member: &Member) {
        let end = |edit: &mut Edit| {
            // The table of a deleted account must stay empty.
            if edit.has(&record::RECORD, &member.account.to_string()) && !sign_outs::contains(edit, member) {
                sign_outs::add(edit, member, clock::now_ms() / 1000);
            }
        };
        if let Err(error) = self.directory.table(member.name).change(end).await {
            tracing::warn!(%error, "a sign-out may not be stored: a copy of the member's cookie may still be valid");
        }
        self.valid_sessions.invalidate(&member.name);
    }

    /// Sets a new password, or the first one. Other sessions of the account end within `SESSION_CACHE_TTL`.
    pub async fn set_password(
        &self,
        member: &Member,
        given: NewPassword,
        from: Address,
    ) -> Result<Member, AccountError> {
        let account = self.verified(member, given.old, from).await?;
        Ok(Member { since_s: member.since_s, ..self.store_password(member.name, account, given.new).await? })
    }

    /// Checks a member's password before a step that can't be undone.
    ///
    /// # Errors
    /// [`AccountError::Wrong`] for a wrong password; another [`AccountError`] if it can't be checked now.
    pub async fn confirm(
        &self,
        member: &Member,
        password: Option<Password>,
        from: Address,
    ) -> Result<(), AccountError> {
        self.verified(member, password, from).await.map(drop)
    }

    /// Deletes an account. Its sessions end within `SESSION_CACHE_TTL`.
    pub(crate) async fn delete(&self, member: &Member) -> Result<(), AccountError> {
        self.directory.remove(&self.load(member).await?).await?;
        self.valid_sessions.invalidate(&member.name);
        Ok(())
    }

    async fn load(&self, member: &Member) -> Result<Record, AccountError> {
        self.account_of(member, &self.directory.see(member.name).await?).ok_or(AccountError::NotSignedIn)
    }

    /// Returns a member's account, if this is its password.
    async fn verified(
        &self,
        member: &Member,
        password: Option<Password>,
        from: Address,
    ) -> Result<Record, AccountError> {
        let account = self.load(member).await?;
        let guessed = self.directory.common_name(&account.email);
        self.guesses.take(&guessed, from, clock::steady_ms())?;
        let is_right = match (password, account.password.clone()) {
            (None, None) => true,
            (Some(old), Some(kept)) => self.passwords.is_right(old, Some(kept)).await?,
            _ => false,
        };
        if !is_right {
            return Err(AccountError::Wrong);
        }
        self.guesses.give_back(&guessed, from);
        Ok(account)
    }

    async fn store_password(&self, name: [u8; 32], account: Record, new: Password) -> Result<Member, AccountError> {
        let kept = self.hash_new_password(&account.email, new).await?;
        self.directory.table(name).change(|edit| record::set_password(edit, account.id, &kept)).await?;
        self.valid_sessions.invalidate(&name);
        Ok(self.member(name, &Record { password: Some(kept.clone()), ..account }))
    }

    /// Refuses a password that a stranger would guess from the address or the shop's name, or without either.
    async fn hash_new_password(&self, email: &Email, password: Password) -> Result<StoredPassword, AccountError> {
        let mailbox = email.as_str().split('@').next().unwrap_or_default();
        if is_common_password(password.expose(), &[email.as_str(), mailbox, self.settings.current().name()]) {
            return Err(AccountError::CommonPassword);
        }
        Ok(self.passwords.hash(password).await?)
    }

    fn member(&self, name: [u8; 32], account: &Record) -> Member {
        let since_s = clock::now_ms() / 1000;
        Member { account: account.id, name, fingerprint: self.fingerprint(account), since_s, session: Uuid::nil() }
    }

    /// Returns the account of a member, if `table` has it with the password that the member signed in with, and the member
    /// has not signed out.
    fn account_of(&self, member: &Member, table: &Contents) -> Option<Record> {
        if sign_outs::contains(table, member) {
            return None;
        }
        let is_theirs = |one: &Record| one.id == member.account && self.fingerprint(one) == member.fingerprint;
        self.directory.account_in(member.name, table).filter(is_theirs)
    }

    fn fingerprint(&self, account: &Record) -> [u8; 8] {
        let kept = account.password.as_ref().map_or_default(|kept| kept.hash.as_str());
        let hash = blake3::keyed_hash(&self.fingerprint_key, kept.as_bytes());
        let mut short = [0; 8];
        short.copy_from_slice(&hash.as_bytes()[..8]);
        short
    }
}

/// Whether a link has not expired. One that a clock far ahead has issued must not outlast its lifetime.
pub(super) fn is_link_valid(expires_ms: u64, lifetime_ms: u64) -> bool {
    (1..=lifetime_ms + domain::DAY_MS).contains(&expires_ms.saturating_sub(clock::now_ms()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_from_a_clock_that_was_ahead_is_not_valid() {
        let hour_ms = 3_600_000;
        let is_valid = |hours: u64| is_link_valid(clock::now_ms() + hours * hour_ms, hour_ms);
        assert_eq!([0, 1, 2, 9000].map(is_valid), [false, true, true, false]);
    }
}
