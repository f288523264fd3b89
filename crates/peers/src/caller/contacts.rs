//! The connections to each replica, and what probes have shown about the way there.

use config::ReplicaName;
use domain::timeouts::{self, ASSUMED_ROUND_TRIP, MAX_ROUND_TRIP};
use parking_lot::Mutex;
use reqwest::Client;
use std::collections::BTreeMap;
use std::fmt;
use std::time::{Duration, Instant};

/// How long a loss counts if no further probe fails. Perhaps the replica isn't watched any more.
const LOSS_LIFETIME: Duration = timeouts::REQUEST.saturating_mul(2);

pub(crate) struct Contacts {
    new_client: Box<dyn Fn() -> Client + Send + Sync>,
    by_replica: Mutex<BTreeMap<ReplicaName, Contact>>,
}

struct Contact {
    http: Client,
    round_trip: Option<Duration>,
    loss: Option<Loss>,
}

/// The latest probe that has timed out, if none was answered since.
struct Loss {
    reason: String,
    at: Instant,
}

impl Contacts {
    pub(super) fn new(new_client: impl Fn() -> Client + Send + Sync + 'static) -> Self {
        Self { new_client: Box::new(new_client), by_replica: Mutex::default() }
    }

    /// Returns the client that holds the connections to a replica.
    pub(super) fn client(&self, replica: &ReplicaName) -> Client {
        self.with_contact(replica, |contact| contact.http.clone())
    }

    /// Returns why a replica is lost, if it is.
    pub(super) fn loss(&self, replica: &ReplicaName) -> Option<String> {
        let contacts = self.by_replica.lock();
        let loss = contacts.get(replica)?.loss.as_ref()?;
        (loss.at.elapsed() < LOSS_LIFETIME).then(|| loss.reason.clone())
    }

    /// Returns how long a probe of this replica may take before it counts as silent.
    pub(crate) fn probe_patience(&self, replica: &ReplicaName) -> Duration {
        let round_trip = self.by_replica.lock().get(replica).and_then(|contact| contact.round_trip);
        timeouts::probe_patience(round_trip.unwrap_or(ASSUMED_ROUND_TRIP))
    }

    pub(super) fn longest_round_trip(&self) -> Duration {
        self.by_replica.lock().values().filter_map(|contact| contact.round_trip).max().unwrap_or_default()
    }

    /// Records that a probe was answered after this time.
    pub(crate) fn record_answer(&self, replica: &ReplicaName, took: Duration) {
        self.with_contact(replica, |contact| {
            contact.round_trip = Some(smooth(contact.round_trip, took));
            contact.loss = None;
        });
    }

    /// Records that a probe has timed out. The idle connections are dropped, because each would cost a further timeout if the
    /// replica returns at another address.
    pub(crate) fn record_loss(&self, replica: &ReplicaName, reason: String) {
        self.with_contact(replica, |contact| {
            if contact.loss.replace(Loss { reason, at: Instant::now() }).is_none() {
                contact.http = (self.new_client)();
            }
        });
    }

    /// Records that a probe has failed at once. Calls then fail at once too, or find the replica back.
    pub(crate) fn record_refusal(&self, replica: &ReplicaName) {
        self.with_contact(replica, |contact| contact.loss = None);
    }

    fn with_contact<T>(&self, replica: &ReplicaName, action: impl FnOnce(&mut Contact) -> T) -> T {
        let mut contacts = self.by_replica.lock();
        if let Some(contact) = contacts.get_mut(replica) {
            return action(contact);
        }
        let new = Contact { http: (self.new_client)(), round_trip: None, loss: None };
        action(contacts.entry(replica.clone()).or_insert(new))
    }
}

impl fmt::Debug for Contacts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Contacts").finish_non_exhaustive()
    }
}

/// Returns the moving average of a round trip. It falls faster than it rises, so that one slow probe is soon forgotten.
fn smooth(average: Option<Duration>, sample: Duration) -> Duration {
    let sample = sample.min(MAX_ROUND_TRIP);
    match average {
        None => sample,
        Some(average) if sample < average => (average + sample) / 2,
        Some(average) => (average * 3 + sample) / 4,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn average_ms(samples_ms: &[u64]) -> u128 {
        let step = |average, sample: &u64| Some(smooth(average, Duration::from_millis(*sample)));
        samples_ms.iter().fold(None, step).expect("a sample").as_millis()
    }

    #[test]
    fn the_round_trip_follows_the_network_and_soon_forgets_a_pause() {
        assert_eq!(average_ms(&[480, 160, 160, 160, 160, 160, 160]), 165);
        assert_eq!(average_ms(&[0, 4000]), 125);
        assert_eq!(average_ms(&[0, 4000, 0, 0, 0, 0]), 7);
    }
}
