//! Hashes and checks passwords: argon2id with the parameters of OWASP's Password Storage Cheat Sheet (19 MiB, two passes, one
//! lane), stored as a PHC string.
//!
//! The work runs on blocking threads, with a limit on concurrent hashes. Further callers wait, and get [`Busy`] after a
//! timeout.

use super::spelling::normalised;
use crate::old_formats::{AnyPassword, password_forms};
use argon2::password_hash::Error;
use argon2::{Argon2, PasswordHash, PasswordHasher as _, PasswordVerifier as _};
use domain::account::Password;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;
use uuid::Uuid;

/// Maximum concurrent hashes. Each needs 19 MiB.
const MAX_CONCURRENT_HASHES: usize = 2;
/// Maximum time to wait for a turn.
const TURN_TIMEOUT: Duration = Duration::from_secs(3);

/// The hash to compare with if there is no account. The comparison takes the same time and always fails, because no known
/// password has this hash.
const DUMMY_HASH: &str =
    "$argon2id$v=19$m=19456,t=2,p=1$Ym9va2VuZCBhY2NvdW50$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

/// Too many passwords are being hashed. Nothing was done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Busy;

#[derive(Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(from = "AnyPassword")]
pub(super) struct StoredPassword {
    /// The hash of the password's normalised form.
    pub(super) hash: String,
}

impl From<AnyPassword> for StoredPassword {
    fn from(password: AnyPassword) -> Self {
        Self { hash: password.into_hash() }
    }
}

/// Hashes and checks passwords, with a limit on concurrent work.
pub(super) struct Passwords(Arc<Semaphore>);

impl Default for Passwords {
    fn default() -> Self {
        Self(Arc::new(Semaphore::new(MAX_CONCURRENT_HASHES)))
    }
}

impl Passwords {
    /// Hashes a password with a new salt.
    pub(super) async fn hash(&self, password: Password) -> Result<StoredPassword, Busy> {
        self.work(move || hash(&password)).await?.map_err(|error| {
            tracing::error!(%error, "a password could not be hashed");
            Busy
        })
    }

    /// Returns whether the password matches `kept`. `None` never matches, and takes the same time.
    pub(super) async fn is_right(&self, password: Password, kept: Option<StoredPassword>) -> Result<bool, Busy> {
        let kept = kept.unwrap_or_else(|| StoredPassword { hash: DUMMY_HASH.into() });
        let is_right = move || is_right(&password, &kept);
        self.work(is_right).await?.map_err(|error| {
            tracing::error!(%error, "a stored password hash could not be compared");
            Busy
        })
    }

    async fn work<T: Send + 'static>(&self, work: impl FnOnce() -> T + Send + 'static) -> Result<T, Busy> {
        let turn = tokio::time::timeout(TURN_TIMEOUT, Arc::clone(&self.0).acquire_owned()).await;
        let turn = turn.ok().and_then(Result::ok).ok_or(Busy)?;
        let done = tokio::task::spawn_blocking(move || {
            // Held until the work is done, even if the caller has stopped waiting.
            let _turn = turn;
            work()
        });
        done.await.map_err(|_| Busy)
    }
}

fn hash(password: &Password) -> Result<StoredPassword, Error> {
    let salt = Uuid::new_v4().into_bytes();
    let hash = Argon2::default().hash_password_with_salt(normalised(password.expose()).as_bytes(), &salt)?;
    Ok(StoredPassword { hash: hash.to_string() })
}

fn is_right(password: &Password, kept: &StoredPassword) -> Result<bool, Error> {
    let kept = PasswordHash::new(&kept.hash)?;
    let normalised = normalised(password.expose());
    for form in std::iter::once(&normalised).chain(&password_forms(password.expose(), &normalised)) {
        // The parameters come from the stored hash, so that the cost of new hashes can be raised.
        match Argon2::default().verify_password(form.as_bytes(), &kept) {
            Ok(()) => return Ok(true),
            Err(Error::PasswordInvalid) => (),
            Err(error) => return Err(error),
        }
    }
    Ok(false)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::{AtomicUsize, Ordering};

    fn password(text: &str) -> Password {
        text.to_owned().try_into().expect("a password")
    }

    /// Hashes a password without normalising it.
    fn hash_as_typed(text: &str) -> StoredPassword {
        let hash = Argon2::default().hash_password_with_salt(text.as_bytes(), b"a salt for tests").expect("hashed");
        StoredPassword { hash: hash.to_string() }
    }

    #[test]
    fn only_the_same_password_is_right_and_no_two_hashes_are_alike() {
        let kept = hash(&password("correct horse")).expect("hashed");
        assert!(kept.hash.starts_with("$argon2id$v=19$m=19456,t=2,p=1$") && !kept.hash.contains("horse"));
        assert!(hash(&password("correct horse")).expect("hashed") != kept);
        assert_eq!(is_right(&password("correct horse"), &kept), Ok(true));
        assert_eq!(is_right(&password("Correct horse"), &kept), Ok(false));
    }

    #[test]
    fn stored_hashes_are_those_of_the_reference_implementation() {
        let hash = "$argon2id$v=19$m=19456,t=2,p=1$YSBzYWx0IGZvciB0ZXN0cw$fkpkEnY9vZPzLjZrdqTGDEJ9LyUQnrfIFV73nkfsI5E";
        assert_eq!(hash_as_typed("correct horse").hash, hash);
        let kept = StoredPassword { hash: hash.into() };
        assert_eq!(is_right(&password("correct horse"), &kept), Ok(true));
    }

    #[test]
    fn the_dummy_hash_has_the_parameters_of_real_ones_and_never_matches() {
        let parameters = |kept: &str| PasswordHash::new(kept).expect("a hash").params.to_string();
        assert_eq!(parameters(DUMMY_HASH), parameters(&hash(&password("correct horse")).expect("hashed").hash));
        let dummy = StoredPassword { hash: DUMMY_HASH.into() };
        assert_eq!(is_right(&password("correct horse"), &dummy), Ok(false));
    }

    const COMPOSED: &str = "cr\u{e8}me br\u{fb}l\u{e9}e";
    const MIXED: &str = "cr\u{e8}me\u{a0}bru\u{302}le\u{301}e";
    const DECOMPOSED: &str = "cre\u{300}me bru\u{302}le\u{301}e";

    #[test]
    fn a_password_is_right_however_a_system_composes_its_letters() {
        for kept in [COMPOSED, MIXED, DECOMPOSED].map(|typed| hash(&password(typed)).expect("hashed")) {
            for typed in [COMPOSED, MIXED, DECOMPOSED] {
                assert_eq!(is_right(&password(typed), &kept), Ok(true), "{typed:?}");
            }
            assert_eq!(is_right(&password("creme brulee"), &kept), Ok(false));
        }
        for (before, typed) in [(COMPOSED, DECOMPOSED), (DECOMPOSED, COMPOSED), (MIXED, MIXED)] {
            assert_eq!(is_right(&password(typed), &hash_as_typed(before)), Ok(true), "{before:?} {typed:?}");
        }
    }

    #[tokio::test]
    async fn no_more_than_the_maximum_are_hashed_at_once() {
        let passwords = Arc::new(Passwords::default());
        let (running, most) = (Arc::new(AtomicUsize::new(0)), Arc::new(AtomicUsize::new(0)));
        let many = (0..3 * MAX_CONCURRENT_HASHES).map(|_| {
            let (passwords, running, most) = (Arc::clone(&passwords), Arc::clone(&running), Arc::clone(&most));
            async move {
                let work = move || {
                    most.fetch_max(running.fetch_add(1, Ordering::SeqCst) + 1, Ordering::SeqCst);
                    std::thread::yield_now();
                    running.fetch_sub(1, Ordering::SeqCst);
                };
                passwords.work(work).await
            }
        });
        assert!(futures::future::join_all(many).await.iter().all(Result::is_ok));
        assert!((1..=MAX_CONCURRENT_HASHES).contains(&most.load(Ordering::SeqCst)));
    }
}
