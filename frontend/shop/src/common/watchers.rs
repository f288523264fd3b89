//! Limits how many open pages a frontend updates at the same time, and ends their streams when the server stops.

use parking_lot::Mutex;
use serve::Readiness;
use session::rate_limiter::Address;
use std::collections::HashMap;
use std::sync::Arc;

/// The open pages of one kind that a frontend updates. Clones share the places.
#[derive(Clone)]
pub struct Watchers {
    most: Most,
    taken: Arc<Mutex<Taken>>,
    readiness: Readiness,
}

/// Maximum number of these pages.
#[derive(Clone, Copy, Debug)]
pub struct Most {
    /// At all addresses together.
    pub in_all: usize,
    /// At one address, so that one visitor can't take all places.
    pub at_one_address: usize,
}

/// The places in use.
#[derive(Default)]
struct Taken {
    in_all: usize,
    /// By address. An address without a place has no entry.
    at: HashMap<Address, usize>,
}

/// The place of one page. Dropping it frees the place.
pub struct WatcherPermit {
    taken: Arc<Mutex<Taken>>,
    by: Address,
    readiness: Readiness,
}

impl Watchers {
    /// Creates the places of a server. `readiness` tells when the server stops.
    pub fn new(most: Most, readiness: Readiness) -> Self {
        Self { most, taken: Arc::default(), readiness }
    }

    /// Returns a place for a page that a visitor at this address has opened; `None` if a limit is reached.
    pub fn place(&self, by: Address) -> Option<WatcherPermit> {
        let mut taken = self.taken.lock();
        let at_address = taken.at.get(&by).copied().unwrap_or(0);
        let has_own_share = matches!(by, Address::Own(_)) && at_address >= self.most.at_one_address;
        if taken.in_all >= self.most.in_all || has_own_share {
            return None;
        }
        taken.in_all += 1;
        taken.at.insert(by, at_address + 1);
        Some(WatcherPermit { taken: Arc::clone(&self.taken), by, readiness: self.readiness.clone() })
    }
}

impl Drop for WatcherPermit {
    fn drop(&mut self) {
        let mut taken = self.taken.lock();
        taken.in_all -= 1;
        let left = taken.at.remove(&self.by).map_or(0, |places| places - 1);
        if left > 0 {
            taken.at.insert(self.by, left);
        }
    }
}

impl WatcherPermit {
    /// Whether the server is stopping. All streams must end then, because the server waits for them.
    pub fn is_closing(&self) -> bool {
        self.readiness.reasons().iter().any(|reason| reason.topic == "stopping")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn address(last: u8) -> Address {
        Address::Own(std::net::IpAddr::from([192, 0, 2, last]))
    }

    #[test]
    fn a_closed_page_frees_its_place_and_all_places_close_when_the_server_stops() {
        let readiness = Readiness::new(&"frontend".parse().expect("a name"));
        let watchers = Watchers::new(Most { in_all: 1, at_one_address: 1 }, readiness.clone());
        let place = watchers.place(address(1)).expect("a place");
        assert!(watchers.clone().place(address(2)).is_none() && !place.is_closing());
        readiness.hold("stopping", "the replica is stopping");
        assert!(place.is_closing());
        drop(place);
        assert!(watchers.place(address(2)).is_some());
    }

    #[test]
    fn one_address_cannot_take_all_places() {
        let readiness = Readiness::new(&"frontend".parse().expect("a name"));
        let watchers = Watchers::new(Most { in_all: 3, at_one_address: 2 }, readiness);
        let mut greedy: Vec<WatcherPermit> = (0..5).filter_map(|_| watchers.place(address(1))).collect();
        assert_eq!(greedy.len(), 2);
        let other = watchers.place(address(2));
        assert!(other.is_some() && watchers.place(address(3)).is_none());
        greedy.pop();
        assert!(watchers.place(address(1)).is_some());
    }
}
