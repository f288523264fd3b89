//! Limits how many wrong discount codes and gift cards a visitor can try.

use parking_lot::Mutex;
use serve::clock;
use session::rate_limiter::{Address, RateLimited, RateLimiter};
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
    forgiven: RateLimiter,
}

impl Guesses {
    pub(crate) fn new() -> Self {
        Self {
            own: RateLimiter::new(OWN_GUESSES.0, OWN_GUESSES.1),
            shared: RateLimiter::new(SHARED_GUESSES.0, SHARED_GUESSES.1),
            repeats: Mutex::new(RateLimiter::new(1, REPEAT_TIME)),
            forgiven: RateLimiter::new(1, REPEAT_TIME),
        }
    }

    /// Counts a code before it is looked up. Otherwise the refusal of a visitor who has guessed too often would say that it is wrong.
    /// `from` is `None` for a program with a token, which may serve many customers.
    pub(crate) fn count(&self, typed: &str, from: Option<Address>) -> Result<(), RateLimited> {
        let Some(from) = from else { return Ok(()) };
        let (guess, now_ms) = ((from, letters(typed)), clock::steady_ms());
        let repeats = self.repeats.lock();
        if repeats.take(&guess, now_ms).is_err() {
            return Ok(());
        }
        self.limiter(from).take(&from, now_ms).inspect_err(|_| repeats.give_back(&guess))
    }

    /// Takes back the count of a code that exists. Its repeats were not counted, so they give nothing back.
    pub(crate) fn forgive(&self, typed: &str, from: Option<Address>) {
        let is_first = |from: &Address| self.forgiven.take(&(from, letters(typed)), clock::steady_ms()).is_ok();
        if let Some(from) = from.filter(is_first) {
            self.limiter(from).give_back(&from);
        }
    }

    const fn limiter(&self, from: Address) -> &RateLimiter {
        match from {
            Address::Own(_) => &self.own,
            Address::Shared(_) => &self.shared,
        }
    }
}

/// What makes a text one guess, also if it is tried both as a discount code and as a gift card.
fn letters(typed: &str) -> String {
    typed.chars().filter(|sign| sign.is_alphanumeric()).flat_map(char::to_uppercase).collect()
}
