//! Limits how many different codes a visitor can try.

use serve::clock;
use session::rate_limiter::{Address, RateLimited, RateLimiter};
use std::hash::Hash;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// The different codes that one visitor may try at once, and the time after which they may try another one.
const OWN_GUESSES: (u32, Duration) = (10, Duration::from_secs(30));
/// The same for an address that many visitors share.
const SHARED_GUESSES: (u32, Duration) = (200, Duration::from_secs(1));
/// How long a repeated code counts as the same guess. Each change in the checkout sends the code again.
const REPEAT_TIME: Duration = Duration::from_hours(1);

pub(crate) struct Guesses {
    own: RateLimiter,
    shared: RateLimiter,
    /// Locked while a guess is counted, so that a refused one does not pass as its own repeat.
    repeats: Mutex<RateLimiter>,
}

impl Guesses {
    pub(crate) fn new() -> Self {
        Self {
            own: RateLimiter::new(OWN_GUESSES.0, OWN_GUESSES.1),
            shared: RateLimiter::new(SHARED_GUESSES.0, SHARED_GUESSES.1),
            repeats: Mutex::new(RateLimiter::new(1, REPEAT_TIME)),
        }
    }

    /// A valid code counts too. Otherwise the refusal of a visitor who has guessed too often would say that a code is wrong.
    pub(crate) fn count(&self, code: impl Hash, from: Address) -> Result<(), RateLimited> {
        let (guess, now_ms) = ((from, code), clock::steady_ms());
        let repeats = self.repeats.lock().unwrap_or_else(PoisonError::into_inner);
        if repeats.take(&guess, now_ms).is_err() {
            return Ok(());
        }
        let guesses = match from {
            Address::Own(_) => &self.own,
            Address::Shared(_) => &self.shared,
        };
        guesses.take(&from, now_ms).inspect_err(|_| repeats.give_back(&guess))
    }
}
