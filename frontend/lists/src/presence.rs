//! Counts the browsers that have a list open. Each browser with a copy polls for changes every few seconds and sends the actor
//! that it writes as. The counts cover the visitors of this frontend only, and are kept in memory.

use crdt::Actor;
use moka::sync::Cache;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use uuid::Uuid;

/// How long a browser counts after its last poll, in milliseconds. Longer than the pause between two polls.
const BROWSER_TTL_MS: u64 = domain::MINUTE_MS;
/// How long a list is kept after its last poll.
const LIST_TTL: Duration = Duration::from_millis(BROWSER_TTL_MS);
/// Maximum lists that are counted at the same time.
const MAX_LISTS: u64 = 10_000;
/// Maximum browsers that are counted for one list.
const MAX_BROWSERS: usize = 100;

/// The time of each browser's last poll of a list.
type Polls = Arc<Mutex<BTreeMap<Actor, u64>>>;

/// The browsers that have each list open.
pub(super) struct Presence(Cache<Uuid, Polls>);

impl Presence {
    /// Creates the counts, all zero.
    pub(super) fn new() -> Self {
        Self(Cache::builder().max_capacity(MAX_LISTS).time_to_idle(LIST_TTL).build())
    }

    /// Records a poll at `now_ms` by the browser that writes as `actor`. Returns how many others polled within the last minute.
    pub(super) fn asks(&self, list: Uuid, actor: Actor, now_ms: u64) -> usize {
        let polls = self.0.get_with(list, Polls::default);
        let polls = &mut *polls.lock();
        polls.retain(|_, at_ms| now_ms.saturating_sub(*at_ms) < BROWSER_TTL_MS);
        if polls.len() < MAX_BROWSERS || polls.contains_key(&actor) {
            polls.insert(actor, now_ms);
        }
        polls.keys().filter(|other| **other != actor).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIST: Uuid = Uuid::from_u128(1);

    #[test]
    fn presence_counts_other_browsers_of_the_last_minute() {
        let (presence, ann, ben) = (Presence::new(), Actor::from_bits(1), Actor::from_bits(2));
        assert_eq!(presence.asks(LIST, ann, 0), 0);
        assert_eq!(presence.asks(LIST, ann, 1_000), 0);
        assert_eq!(presence.asks(LIST, ben, 2_000), 1);
        assert_eq!(presence.asks(Uuid::from_u128(2), ben, 2_000), 0, "of another list");
        assert_eq!(presence.asks(LIST, ben, 60_999), 1);
        assert_eq!(presence.asks(LIST, ben, 61_000), 0, "Ann has gone");
    }

    #[test]
    fn however_many_browsers_poll_a_list_counts_at_most_the_maximum() {
        let presence = Presence::new();
        for bits in 0..500 {
            assert!(presence.asks(LIST, Actor::from_bits(bits), 0) <= MAX_BROWSERS);
        }
        assert_eq!(presence.asks(LIST, Actor::from_bits(0), 0), MAX_BROWSERS - 1);
    }
}
