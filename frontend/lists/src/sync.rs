//! The rules of `POST /api/v1/lists/{id}/sync`: which edits of a browser's copy are accepted, and what is returned. Pure.
//!
//! A browser edits its copy as an actor of its own, and sends deltas. Only that actor's edits are accepted. Of other actors'
//! edits, a delta says only which ones the browser had seen and removed.

use crdt::{CounterMap, Delta, Gap};
use public_api::v1::{LIST_LIMITS, ListSync, ListSynced};
use wire::cart::is_browser_actor;

/// Maximum lead of a browser's clock, in milliseconds. A field with a stamp far in the future could not be changed by others.
const MAX_CLOCK_LEAD_MS: u64 = 5 * domain::MINUTE_MS;

/// Why a browser's edits are rejected. The message starts with the field.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum SyncError {
    /// The delta has edits of other actors, or the actor is not a browser's.
    #[error("{0}")]
    Actor(&'static str),
    /// A limit is exceeded.
    #[error("delta: {0}")]
    TooMuch(String),
}

/// Checks that a delta has only edits that its sender may make.
pub(super) fn check(request: &ListSync, now_ms: u64) -> Result<(), SyncError> {
    if !is_browser_actor(request.actor) {
        return Err(SyncError::Actor("actor: must begin with a digit from 8 to f for a browser"));
    }
    let Some(delta) = &request.delta else { return Ok(()) };
    let mut advanced = delta.advanced().peekable();
    if advanced.peek().is_none() {
        return Err(SyncError::Actor("delta: contains no edits by this actor"));
    }
    if advanced.any(|actor| actor != request.actor) {
        return Err(SyncError::Actor("delta: contains edits by other actors"));
    }
    delta.fits(&LIST_LIMITS).map_err(|error| SyncError::TooMuch(error.to_string()))?;
    if delta.latest_stamp() > now_ms.saturating_add(MAX_CLOCK_LEAD_MS) {
        return Err(SyncError::TooMuch("a stamp must be in Unix milliseconds and not in the future".into()));
    }
    Ok(())
}

/// Returns whether the list may have begun in this browser: the delta has all edits that were ever made to its copy.
pub(super) fn begins(request: &ListSync) -> bool {
    request.delta.as_ref().is_some_and(|delta| delta.since().is_empty())
}

/// Merges the browser's edits into the list. Fails if earlier edits are missing here.
pub(super) fn take(map: &mut CounterMap, delta: &Delta) -> Result<(), Gap> {
    map.merge_delta(delta).map(|_| ())
}

/// Returns the edits that the browser lacks. The caller adds how many other browsers have the list open.
pub(super) fn answer(map: &CounterMap, request: &ListSync, taken: bool, context: String, acks: usize) -> ListSynced {
    let mut base = request.since.clone();
    if !taken {
        // The browser's edits follow earlier ones that are missing here. It gets the whole list, so that it knows which edits
        // to send.
        return ListSynced { taken, delta: None, object: Some(map.clone()), context, acks, others: 0 };
    }
    if let Some(delta) = &request.delta {
        base.join(delta.version());
    }
    ListSynced { taken, delta: map.delta_since(&base), object: None, context, acks, others: 0 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crdt::{Actor, VersionVector};
    use std::assert_matches;

    const NOW: u64 = 1_700_000_000_000;
    const MINE: Actor = Actor::from_bits(1 << 127);
    const FRONTEND: Actor = Actor::from_bits(7);

    fn sync_request(actor: Actor, since: &CounterMap, copy: &CounterMap) -> ListSync {
        ListSync { actor, since: copy.version().clone(), delta: copy.delta_since(since.version()) }
    }

    fn server() -> CounterMap {
        let mut map = CounterMap::new();
        map.add(FRONTEND, "momo", 1).expect("an edit");
        map
    }

    #[test]
    fn a_browsers_edits_are_merged_and_it_receives_the_edits_of_others() {
        let mut server = server();
        let mut copy = server.clone();
        copy.add(MINE, "emma", 2).expect("an edit");
        copy.remove(MINE, "momo").expect("an edit");
        let request = sync_request(MINE, &server, &copy);
        server.add(FRONTEND, "faust", 1).expect("an edit");
        assert_eq!(check(&request, NOW), Ok(()));
        take(&mut server, request.delta.as_ref().expect("a delta")).expect("no gap");
        let response = answer(&server, &request, true, String::new(), 3);
        copy.merge_delta(response.delta.as_ref().expect("news")).expect("no gap");
        assert_eq!(copy, server);
        assert_eq!(server.lines().keys().collect::<Vec<_>>(), ["emma", "faust"]);
        let again = ListSync { actor: MINE, since: copy.version().clone(), delta: None };
        assert_eq!(answer(&server, &again, true, String::new(), 0).delta, None, "nothing is new");
    }

    #[test]
    fn a_list_begins_in_a_browser_if_the_delta_has_all_edits_and_only_its_own() {
        let mut copy = CounterMap::new();
        assert!(!begins(&sync_request(MINE, &CounterMap::new(), &copy)), "nothing was done to it");
        copy.add(MINE, "emma", 1).expect("an edit");
        assert!(begins(&sync_request(MINE, &CounterMap::new(), &copy)));
        let before = copy.clone();
        copy.add(MINE, "momo", 1).expect("an edit");
        assert!(!begins(&sync_request(MINE, &before, &copy)), "the shop had the first edit");
        let mut theirs = server();
        theirs.add(MINE, "emma", 1).expect("an edit");
        assert!(!begins(&sync_request(MINE, &server(), &theirs)), "another actor has written it");
    }

    #[test]
    fn edits_of_other_actors_are_rejected() {
        let base = server();
        let mut forged = base.clone();
        forged.add(FRONTEND, "emma", 1).expect("an edit");
        let theirs = sync_request(MINE, &base, &forged);
        assert_matches!(check(&theirs, NOW), Err(SyncError::Actor(error)) if error.starts_with("delta"));
        forged.add(MINE, "emma", 1).expect("an edit");
        assert!(check(&sync_request(MINE, &base, &forged), NOW).is_err(), "not beside own ones either");
        assert_matches!(check(&sync_request(FRONTEND, &base, &forged), NOW), Err(SyncError::Actor(error)) if error.starts_with("actor"));
    }

    #[test]
    fn a_delta_without_an_edit_removes_nothing() {
        let text = r#"{"seen":[["00000000000000000000000000000007",1,1]],"live":{},"items":{}}"#;
        let delta = Some(serde_json::from_str(text).expect("a delta"));
        let request = ListSync { actor: MINE, since: VersionVector::new(), delta };
        assert!(check(&request, NOW).is_err());
    }

    #[test]
    fn a_stamp_of_the_future_is_rejected() {
        let edited = |stamp| {
            let mut copy = CounterMap::new();
            copy.add(MINE, "emma", 1).expect("an edit");
            copy.set(MINE, "emma", "note", "for me", stamp).expect("an edit");
            check(&sync_request(MINE, &CounterMap::new(), &copy), NOW)
        };
        assert_eq!(edited(NOW + MAX_CLOCK_LEAD_MS), Ok(()));
        assert!(edited(NOW + MAX_CLOCK_LEAD_MS + 1).is_err());
    }

    #[test]
    fn alternating_writers_may_add_more_than_the_shown_quantity() {
        let (mut copy, mut server) = (CounterMap::new(), CounterMap::new());
        for _ in 0..3 {
            copy.add(MINE, "emma", 100 - copy.count("emma")).expect("an edit");
            let request = sync_request(MINE, &server, &copy);
            assert_eq!(check(&request, NOW), Ok(()));
            take(&mut server, request.delta.as_ref().expect("a delta")).expect("no gap");
            server.add(FRONTEND, "emma", -99).expect("an edit");
            copy.merge(&server);
        }
        assert_eq!(server.count("emma"), 1);
    }

    #[test]
    fn gap_is_answered_with_the_full_state() {
        let (mut server, mut copy) = (server(), server());
        copy.add(MINE, "emma", 1).expect("an edit");
        let lost = copy.clone();
        copy.add(MINE, "faust", 1).expect("an edit");
        let first = sync_request(MINE, &lost, &copy);
        assert!(take(&mut server, first.delta.as_ref().expect("a delta")).is_err());
        let response = answer(&server, &first, false, String::new(), 0);
        let here = response.object.expect("everything");
        let second = sync_request(MINE, &here, &copy);
        take(&mut server, second.delta.as_ref().expect("a delta")).expect("no gap");
        assert_eq!(server, copy);
    }
}
