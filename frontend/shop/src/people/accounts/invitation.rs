//! The link that `bookend up` prints while the shop has no administrator, and that creates the first one.
//!
//! Its code is the time of its issue with a signature, so every frontend accepts it and none stores it. Its use is a
//! [claim] in one table for all links: of two people, at most one gets in, and that ends every link that was issued before.

use super::staff::{self, Role, StaffAccount, StaffError};
use super::{AccountError, LOOK_PAUSE};
use crate::Shop;
use crate::common::claim::{self, ATTEMPT, Attempt, ClaimStep};
use domain::account::Password;
use domain::{DAY_MS, OperatorName, Problem};
use records::{Edit, ObjectsError, Table};
use serve::clock;
use std::time::{Duration, Instant};
use uuid::Uuid;

/// The page that a link opens.
pub const PATH: &str = "/desk/welcome";
/// Lifetime of a link, in milliseconds.
const LIFETIME_MS: u64 = DAY_MS;
/// Maximum wait for others who use a link.
const CLAIM_TIMEOUT: Duration = Duration::from_secs(8);
/// Hexadecimal digits of the time and of the signature in a code.
const DIGITS: (usize, usize) = (12, 32);

/// Why a link creates no administrator.
#[derive(Clone, Debug)]
pub enum InvitationError {
    /// The code is incomplete, expired, or of another shop.
    Invalid,
    /// The link has been used, or the shop has an administrator.
    Used,
    /// The accounts can't be read or written now.
    Unavailable(Problem),
}

impl From<AccountError> for InvitationError {
    fn from(error: AccountError) -> Self {
        Self::Unavailable(error.into())
    }
}

/// A valid link that has not been used.
pub struct Invitation {
    claims: Table,
    issued_ms: u64,
}

/// Returns the path and query of a new link; `None` if the shop has an administrator, or can't have accounts.
///
/// # Errors
/// [`AccountError`] if no quorum can tell.
pub async fn issue(shop: &Shop) -> Result<Option<String>, AccountError> {
    if shop.people.accounts.store.is_none() || has_administrator(shop).await? {
        return Ok(None);
    }
    Ok(Some(format!("{PATH}?code={}", code(shop, clock::now_ms()))))
}

fn code(shop: &Shop, issued_ms: u64) -> String {
    let signature = shop.people.staff.gate.sign_invitation(issued_ms).to_hex();
    format!("{issued_ms:0width$x}{}", &signature[..DIGITS.1], width = DIGITS.0)
}

async fn has_administrator(shop: &Shop) -> Result<bool, AccountError> {
    let is_certain = shop.settings.refresh().await;
    let is_found = shop.settings.contents().is_some_and(|table| staff::has_administrator(&table));
    if is_found || is_certain { Ok(is_found) } else { Err(ObjectsError::Unreachable.into()) }
}

impl Invitation {
    /// Checks the code of a link. Changes nothing, so a preview of the link does not use it up.
    pub async fn open(shop: &Shop, shown: &str) -> Result<Self, InvitationError> {
        let issued_ms = shown.get(..DIGITS.0).and_then(|time| u64::from_str_radix(time, 16).ok());
        // Hashes compare in constant time.
        let is_signed = |ms: &u64| blake3::hash(code(shop, *ms).as_bytes()) == blake3::hash(shown.as_bytes());
        let issued_ms = issued_ms.filter(is_signed).ok_or(InvitationError::Invalid)?;
        if has_administrator(shop).await? {
            return Err(InvitationError::Used);
        }
        if !super::is_link_valid(issued_ms + LIFETIME_MS, LIFETIME_MS) {
            return Err(InvitationError::Invalid);
        }
        let claims = shop.people.accounts.store.table("invitation", "all").with_quorum();
        let invitation = Self { claims, issued_ms };
        let is_used = invitation.attempts().await?.iter().any(|attempt| attempt.sure);
        if is_used { Err(InvitationError::Used) } else { Ok(invitation) }
    }

    /// Uses the link up, and creates the administrator. If only the first succeeds, `bookend up` prints another link.
    pub async fn accept(
        self,
        shop: &Shop,
        name: OperatorName,
        password: Password,
    ) -> Result<StaffAccount, InvitationError> {
        let account = StaffAccount::new(shop, name, Role::Administrator, password).await?;
        let mine = Uuid::new_v4();
        if let Err(error) = self.claim(mine).await {
            // An attempt that stays behind would make the next one wait until it counts as abandoned.
            drop(self.change(|edit| claim::remove(edit, &mine.to_string(), mine)).await);
            return Err(error);
        }
        match staff::set(shop, &account.name, Some(&account), &account.name).await {
            Ok(_) => Ok(account),
            Err(StaffError::Store(problem)) => Err(InvitationError::Unavailable(problem)),
            Err(StaffError::LastAdministrator) => unreachable!("the account is an administrator"),
        }
    }

    async fn claim(&self, mine: Uuid) -> Result<(), InvitationError> {
        let item = mine.to_string();
        let began = Instant::now();
        while began.elapsed() < CLAIM_TIMEOUT {
            match claim::next(&self.attempts().await?, mine, clock::now_ms()) {
                ClaimStep::Done => return Ok(()),
                ClaimStep::Taken => return Err(InvitationError::Used),
                ClaimStep::Wait => tokio::time::sleep(LOOK_PAUSE).await,
                ClaimStep::Write => {
                    let attempt = Attempt { id: mine, created_ms: clock::now_ms().max(self.issued_ms), sure: false };
                    self.change(|edit| edit.put(&ATTEMPT, &item, &attempt)).await?;
                }
                ClaimStep::Confirm => self.change(|edit| claim::confirm(edit, &item)).await?,
                ClaimStep::Remove(id) => self.change(|edit| claim::remove(edit, &id.to_string(), mine)).await?,
            }
        }
        Err(AccountError::Busy.into())
    }

    /// Returns the attempts to use the link as a quorum knows them, the earliest first.
    async fn attempts(&self) -> Result<Vec<Attempt>, AccountError> {
        let mut attempts: Vec<Attempt> = self.claims.certain().await?.all(&ATTEMPT).into_values().collect();
        // A link that was issued after a use is for a shop whose administrator was not saved.
        attempts.retain(|attempt| !attempt.sure || attempt.created_ms >= self.issued_ms);
        attempts.sort_by_key(Attempt::rank);
        Ok(attempts)
    }

    async fn change(&self, change: impl FnOnce(&mut Edit)) -> Result<(), AccountError> {
        Ok(self.claims.change(change).await?)
    }
}
