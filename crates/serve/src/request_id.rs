//! Request ids, which connect the log entries of one request in all tiers.
//!
//! The id is in the header `X-Request-Id`. A valid id of the client is kept, otherwise a new one is created. It is a task-local
//! value, so that log lines, error bodies and calls to other tiers include it. A spawned task has none unless its future is
//! wrapped in [`carried`]. The access log is in `access`.

use actix_web::http::header::HeaderValue;
use derive_more::Display;
use std::cell::Cell;
use std::fmt;
use std::future::Future;
use std::str::FromStr;
use uuid::Uuid;

pub const HEADER: &str = "x-request-id";

/// Maximum length of an id, in bytes.
const MAX_LENGTH: usize = 64;

/// The id of a request: 1 to 64 of `A-Z a-z 0-9 . _ -`, which need no escaping in logs and headers.
///
/// Stored as a header value, because nearly all ids are received and sent in headers.
#[derive(Clone, PartialEq, Eq, Display)]
#[display("{}", self.as_str())]
pub struct RequestId(HeaderValue);

tokio::task_local! {
    static CURRENT: RequestId;
}

thread_local! {
    /// The prefix of the ids of this thread, and their number.
    static PREFIX_AND_COUNT: Cell<(u64, u64)> = Cell::new((Uuid::new_v4().as_u64_pair().0, 0));
}

impl RequestId {
    /// Creates an id of 32 hexadecimal digits: a random prefix for each thread, then a counter. It is unique but not secret,
    /// and needs no system call.
    pub fn fresh() -> Self {
        const HEX: &[u8; 16] = b"0123456789abcdef";
        let (thread, count) = PREFIX_AND_COUNT.get();
        PREFIX_AND_COUNT.set((thread, count + 1));
        let bits = (u128::from(thread) << 64) | u128::from(count);
        let digits: [u8; 32] = std::array::from_fn(|at| HEX[(bits >> (124 - 4 * at)) as usize & 15]);
        Self(HeaderValue::from_bytes(&digits).expect("digits are a header's value"))
    }

    /// Returns the client's id if it is valid, otherwise a new one.
    pub fn choose(inbound: Option<&HeaderValue>) -> Self {
        let sane = inbound.filter(|value| value.to_str().is_ok_and(is_sane));
        sane.map_or_else(Self::fresh, |value| Self(value.clone()))
    }

    pub fn as_str(&self) -> &str {
        self.0.to_str().expect("a request id is sane")
    }

    pub fn header(&self) -> HeaderValue {
        self.0.clone()
    }
}

/// The error for an invalid request id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a request id is 1 to {MAX_LENGTH} of A-Z a-z 0-9 . _ -")]
pub struct InvalidRequestId;

impl FromStr for RequestId {
    type Err = InvalidRequestId;

    fn from_str(text: &str) -> Result<Self, InvalidRequestId> {
        let value = HeaderValue::from_str(text).ok().filter(|_| is_sane(text));
        value.map(Self).ok_or(InvalidRequestId)
    }
}

impl fmt::Debug for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Returns the id of the request that the current task handles.
pub fn current() -> Option<RequestId> {
    CURRENT.try_with(Clone::clone).ok()
}

/// Whether a text is safe in a log line and a header: 1 to 64 of `A-Z a-z 0-9 . _ -`.
pub fn is_sane(text: &str) -> bool {
    let harmless = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'_' | b'-');
    (1..=MAX_LENGTH).contains(&text.len()) && text.bytes().all(harmless)
}

/// Runs `work` with `id` as the current request id.
pub fn with_request_id<F: Future>(id: RequestId, work: F) -> impl Future<Output = F::Output> {
    CURRENT.scope(id, work)
}

/// Like [`with_request_id`], for work that does not wait.
pub(crate) fn within(id: RequestId, work: impl FnOnce()) {
    CURRENT.sync_scope(id, work);
}

/// Wraps a future that is about to be spawned, so that it keeps the current request id.
pub fn carried<F: Future>(work: F) -> impl Future<Output = F::Output> {
    let id = current();
    async move {
        match id {
            Some(id) => with_request_id(id, work).await,
            None => work.await,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{RequestId, carried, current, is_sane, with_request_id};
    use actix_web::http::header::HeaderValue;
    use std::collections::BTreeSet;

    fn chosen(inbound: &[u8]) -> RequestId {
        RequestId::choose(HeaderValue::from_bytes(inbound).ok().as_ref())
    }

    #[test]
    fn a_valid_id_is_kept() {
        for id in ["a", "client-7.retry_2", &"x".repeat(64)] {
            assert_eq!(chosen(id.as_bytes()).as_str(), id);
        }
    }

    #[test]
    fn an_invalid_id_is_replaced_by_a_new_one() {
        for id in ["", "with space", "line\nbreak", "\"}{", "ünïcode", &"x".repeat(65)] {
            let chosen = chosen(id.as_bytes());
            assert_ne!(chosen.as_str(), id);
            assert!(is_sane(chosen.as_str()));
        }
    }

    #[test]
    fn new_ids_are_unique_across_threads() {
        let spawn = || std::thread::spawn(|| (0..1000).map(|_| RequestId::fresh().to_string()).collect::<Vec<_>>());
        let makers: Vec<_> = (0..4).map(|_| spawn()).collect();
        let made: Vec<String> = makers.into_iter().flat_map(|maker| maker.join().expect("no panic")).collect();
        assert!(made.iter().all(|id| id.len() == 32));
        assert_eq!(made.iter().collect::<BTreeSet<_>>().len(), made.len());
    }

    #[tokio::test]
    async fn the_id_is_available_in_a_request_and_in_its_carried_tasks() {
        let id = RequestId::fresh();
        assert_eq!(current(), None);
        let (inside, carried, spawned) = with_request_id(id.clone(), async {
            let carried = tokio::spawn(carried(async { current() }));
            let spawned = tokio::spawn(async { current() });
            (current(), carried.await.expect("no panic"), spawned.await.expect("no panic"))
        })
        .await;
        assert_eq!(inside, Some(id.clone()));
        assert_eq!(carried, Some(id));
        assert_eq!(spawned, None);
    }
}
