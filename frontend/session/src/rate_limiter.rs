//! Rate limiters, kept in the memory of one frontend, with a maximum number of keys.
//!
//! They use the generic cell rate algorithm, which stores one timestamp per key. Each frontend counts for itself and forgets
//! its counts when it restarts. The limits only slow down guessing and flooding; nothing else depends on them.

use domain::Problem;
use moka::policy::EvictionPolicy;
use moka::sync::Cache;
use std::hash::{BuildHasher, Hash, RandomState};
use std::net::IpAddr;
use std::num::NonZeroU16;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

/// Maximum keys of one rate limiter. The least recently used key is evicted first, so a client can reset its own count only
/// with that many other keys.
const MAX: u64 = 50_000;

/// The rate limit is exceeded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("too many attempts; try again in {after_s} s")]
pub struct RateLimited {
    /// Seconds until the next attempt is allowed.
    pub after_s: NonZeroU16,
}

impl From<RateLimited> for Problem {
    fn from(RateLimited { after_s }: RateLimited) -> Self {
        Self::too_often(
            after_s,
            format!("There have been too many attempts; nothing was done. Try again in {after_s} s."),
        )
    }
}

/// A client's network address for rate limiting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Address {
    /// The address or the IPv6 network of one visitor.
    Own(IpAddr),
    /// An address from which many visitors of a public shop come, such as that of a proxy. A limit on it would let one stranger
    /// lock all customers out.
    Shared(IpAddr),
}

/// Limits the rate of an action for each key.
pub struct RateLimiter {
    burst: u64,
    every_ms: u64,
    hasher: RandomState,
    /// The time at which each key has its full burst again. It is stored by the hash of the key, so
    /// limiters of all kinds of keys are one type. Two keys with the same hash would share a limit, which is very unlikely.
    full_at: Cache<u64, Arc<AtomicU64>>,
}

impl RateLimiter {
    /// Allows `burst` actions at once, and then one more in each `every`.
    pub fn new(burst: u32, every: Duration) -> Self {
        let every_ms = u64::try_from(every.as_millis()).unwrap_or(u64::MAX).max(1);
        let full_at = Cache::builder()
            .max_capacity(MAX)
            .eviction_policy(EvictionPolicy::lru())
            .time_to_idle(every.saturating_mul(burst.max(1)))
            .build();
        Self { burst: burst.max(1).into(), every_ms, hasher: RandomState::new(), full_at }
    }

    /// Counts one action at this time of `clock::steady_ms`. With the wall clock, setting it back would lock everyone out.
    ///
    /// # Errors
    /// [`RateLimited`]. A rejected action is not counted.
    pub fn take(&self, key: &impl Hash, steady_ms: u64) -> Result<(), RateLimited> {
        let full_at = self.full_at.get_with(self.hasher.hash_one(key), Arc::default);
        let latest = steady_ms + (self.burst - 1) * self.every_ms;
        let advance = |full_at: u64| (full_at <= latest).then(|| full_at.max(steady_ms) + self.every_ms);
        match full_at.try_update(Ordering::Relaxed, Ordering::Relaxed, advance) {
            Ok(_) => Ok(()),
            Err(full_at) => {
                let seconds = u16::try_from((full_at - latest).div_ceil(1000)).unwrap_or(u16::MAX);
                Err(RateLimited { after_s: NonZeroU16::new(seconds).unwrap_or(NonZeroU16::MIN) })
            }
        }
    }

    /// Like [`Self::take`], for a key that belongs to this address. A shared address has no limit.
    pub fn take_from(&self, from: Address, key: &impl Hash, steady_ms: u64) -> Result<(), RateLimited> {
        match from {
            Address::Own(_) => self.take(key, steady_ms),
            Address::Shared(_) => Ok(()),
        }
    }

    /// Takes back the count of one action, because it was legitimate.
    pub fn give_back(&self, key: &impl Hash) {
        if let Some(full_at) = self.full_at.get(&self.hasher.hash_one(key)) {
            let earlier = |full_at: u64| Some(full_at.saturating_sub(self.every_ms));
            // The closure always returns `Some`.
            let _ = full_at.try_update(Ordering::Relaxed, Ordering::Relaxed, earlier);
        }
    }
}

/// Limits guesses at secrets, such as passwords: per network address, per secret and address, and per secret. The last limit is
/// much higher, so strangers can't lock out the owner of a secret unless they have many addresses.
pub struct GuessLimiter {
    from: RateLimiter,
    at: RateLimiter,
    in_all: RateLimiter,
}

impl GuessLimiter {
    /// Creates the three limiters. Each pair is a burst and the time for one more guess, as in [`RateLimiter::new`].
    pub fn new(from: (u32, Duration), at: (u32, Duration), in_all: (u32, Duration)) -> Self {
        let (from, at, in_all) =
            (RateLimiter::new(from.0, from.1), RateLimiter::new(at.0, at.1), RateLimiter::new(in_all.0, in_all.1));
        Self { from, at, in_all }
    }

    /// Counts a guess at the secret `at` from this address.
    pub fn take(&self, at: &impl Hash, from: Address, steady_ms: u64) -> Result<(), RateLimited> {
        self.from.take_from(from, &from, steady_ms)?;
        self.at.take_from(from, &(at, from), steady_ms)?;
        self.in_all.take(at, steady_ms)
    }

    /// Takes back the count of a guess that was correct.
    pub fn give_back(&self, at: &impl Hash, from: Address) {
        self.from.give_back(&from);
        self.at.give_back(&(at, from));
        self.in_all.give_back(at);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: u64 = 1_700_000_000_000;

    fn wait(seconds: u16) -> Result<(), RateLimited> {
        Err(RateLimited { after_s: NonZeroU16::new(seconds).expect("not now") })
    }

    fn limiter() -> RateLimiter {
        RateLimiter::new(3, Duration::from_secs(10))
    }

    #[test]
    fn after_a_burst_the_rate_is_limited() {
        let limiter = limiter();
        for _ in 0..3 {
            assert_eq!(limiter.take(&"a", NOW), Ok(()));
        }
        assert_eq!(limiter.take(&"a", NOW), wait(10));
        assert_eq!(limiter.take(&"b", NOW), Ok(()), "others are not concerned");
        assert_eq!(limiter.take(&"a", NOW + 9_999), wait(1), "a refusal costs nothing");
        assert_eq!(limiter.take(&"a", NOW + 10_000), Ok(()));
        assert_eq!(limiter.take(&"a", NOW + 10_000), wait(10));
        for _ in 0..3 {
            assert_eq!(limiter.take(&"a", NOW + 100_000), Ok(()), "a burst is saved up, and no more");
        }
        assert!(limiter.take(&"a", NOW + 100_000).is_err());
    }

    #[test]
    fn what_is_given_back_can_be_taken_again() {
        let limiter = limiter();
        for _ in 0..100 {
            assert_eq!(limiter.take(&"a", NOW), Ok(()));
            limiter.give_back(&"a");
        }
    }

    #[test]
    fn guessing_is_slowed_but_owners_of_the_secret_are_not_until_very_many_guess() {
        let every = Duration::from_secs(10);
        let guesses = GuessLimiter::new((5, every), (3, every), (9, every));
        let address = |last: u8| Address::Own(IpAddr::from([192, 0, 2, last]));
        let guess = |at, from| guesses.take(&at, address(from), NOW).is_ok();
        assert_eq!([(); 4].map(|()| guess("ada", 1)), [true, true, true, false]);
        assert!(guess("bob", 1) && !guess("bob", 1), "five of one address in all, the refused one among them");
        for _ in 0..20 {
            assert!(guess("ada", 2), "from elsewhere it is as ever");
            guesses.give_back(&"ada", address(2));
        }
        assert!((3..=8).all(|from| guess("ada", from)) && !guess("ada", 9), "nine from everywhere");
    }

    #[test]
    fn a_clock_that_is_set_back_blocks_no_other_key() {
        let limiter = limiter();
        assert_eq!(limiter.take(&"a", NOW), Ok(()));
        assert!(limiter.take(&"a", 0).is_err());
        assert_eq!(limiter.take(&"b", 0), Ok(()));
    }
}
