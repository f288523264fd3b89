//! Timeouts and intervals for ZooKeeper.

use std::time::Duration;

/// The timeouts and intervals of a process. The defaults are for production; tests use shorter ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timing {
    /// Session timeout, after which ZooKeeper deletes the node of a replica that is not connected. The server may change it.
    pub session: Duration,
    /// Timeout for a response, for a connection, and for closing a session. It should be at most half of `session`, so that
    /// there is time to try another server.
    pub answer: Duration,
    /// Pause after the first failure. It doubles with each further one.
    pub first_pause: Duration,
    pub longest_pause: Duration,
    /// Delay after a change before the list is read again, so that frequent changes cause few reads.
    pub settle: Duration,
    /// Interval in which the list is read again without a change.
    pub refresh: Duration,
}

impl Default for Timing {
    fn default() -> Self {
        Self {
            session: Duration::from_secs(6),
            answer: Duration::from_secs(3),
            first_pause: Duration::from_millis(100),
            longest_pause: Duration::from_secs(10),
            settle: Duration::from_millis(50),
            refresh: Duration::from_secs(30),
        }
    }
}
