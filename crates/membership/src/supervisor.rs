//! The state machine of the ZooKeeper session: each event leads to the next step.
//!
//! Pure: waiting is a step, and the end of a wait is an event. `driver` executes the steps one after the other, and handles
//! timeouts and the shutdown.
//!
//! A session is kept as long as possible, because the replica's node lives with it. After a lost connection it may recover. It
//! is replaced only if it has expired, or does not respond for a long time.

use crate::pace::Timing;
use std::time::Duration;

/// Maximum consecutive failures before a session is replaced.
const MAX_FAILURES: u32 = 5;

/// Whether this process registers itself, or only reads the list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    /// It has a node.
    Member,
    /// It has no node.
    Observer,
}

/// The next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SessionStep {
    /// Drop the session, if there is one, and open a new one.
    Connect,
    /// Create the directory, and the own node if this is a member.
    Register,
    /// Read the list and watch it.
    Read,
    /// Wait for a change of the list or the session, at most this long.
    Listen(Duration),
    /// Wait this long, or until the session changes.
    Pause(Duration),
}

/// The result of the last step, or a change of the session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Event {
    /// A new session is open.
    Connected,
    /// The directory and the own node exist.
    Registered,
    /// The list was read.
    Listed {
        /// Whether the own node is in it; true for an observer.
        own: bool,
    },
    /// The directory does not exist.
    Missing,
    /// The list has changed since it was read.
    Changed,
    /// The connection was lost. The session may still exist.
    Lost,
    /// The session is connected again.
    Back,
    /// The session has expired, and its node was deleted.
    Expired,
    /// A step failed or timed out.
    Failed,
    /// The wait is over.
    Elapsed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SessionState {
    /// There is none, or it was dropped.
    Closed,
    /// It has no connection, but may still exist.
    Broken,
    /// It is connected.
    Open,
}

/// The state of the connection to ZooKeeper.
#[derive(Clone, Debug)]
pub(crate) struct Supervisor {
    role: Role,
    pace: Timing,
    /// The step after the current wait.
    after_wait: SessionStep,
    session_state: SessionState,
    /// Whether the directory and the own node were created in this session.
    registered: bool,
    /// Whether the list was read, without a failure since.
    fresh: bool,
    /// Number of failures since the last complete list.
    failures: u32,
}

impl Supervisor {
    /// The initial state. The first step is [`SessionStep::Connect`].
    pub(crate) fn new(role: Role, pace: Timing) -> Self {
        Self {
            role,
            pace,
            after_wait: SessionStep::Connect,
            session_state: SessionState::Closed,
            registered: false,
            fresh: false,
            failures: 0,
        }
    }

    /// Whether the last list is up to date.
    pub(crate) fn healthy(&self) -> bool {
        self.fresh
    }

    /// Whether the session is connected, as far as is known.
    pub(crate) fn connected(&self) -> bool {
        self.session_state == SessionState::Open
    }

    /// Returns the step after `event`.
    pub(crate) fn next(&mut self, event: Event) -> SessionStep {
        match event {
            Event::Connected => {
                self.close();
                self.session_state = SessionState::Open;
                SessionStep::Register
            }
            Event::Registered => {
                self.registered = true;
                SessionStep::Read
            }
            Event::Listed { own } => self.listed(own),
            Event::Changed => self.pause(self.pace.settle, SessionStep::Read),
            Event::Back => {
                self.session_state = SessionState::Open;
                self.proceed()
            }
            Event::Elapsed => {
                if self.after_wait == SessionStep::Connect {
                    self.close();
                }
                self.after_wait
            }
            Event::Lost => self.lost(),
            Event::Missing => {
                self.registered = false;
                self.retry_later(SessionStep::Register)
            }
            Event::Failed => {
                self.fresh = false;
                let retry = self.proceed();
                self.retry_later(retry)
            }
            Event::Expired => {
                self.close();
                self.retry_later(SessionStep::Connect)
            }
        }
    }

    fn listed(&mut self, own: bool) -> SessionStep {
        self.fresh = true;
        if !own && self.role == Role::Member {
            // Another client deleted the node. The backoff also limits how often it is created again.
            self.registered = false;
            return self.retry_later(SessionStep::Register);
        }
        self.failures = 0;
        self.after_wait = SessionStep::Read;
        SessionStep::Listen(self.pace.refresh)
    }

    /// Waits for the session to recover, at most as long as a server could have kept the node.
    fn lost(&mut self) -> SessionStep {
        (self.session_state, self.fresh) = (SessionState::Broken, false);
        self.after_wait = SessionStep::Connect;
        SessionStep::Listen(self.pace.session.saturating_mul(2))
    }

    /// Returns the next step if there is no failure.
    fn proceed(&self) -> SessionStep {
        match (self.session_state, self.registered) {
            (SessionState::Closed, _) => SessionStep::Connect,
            (_, false) => SessionStep::Register,
            (_, true) => SessionStep::Read,
        }
    }

    /// Resets the state of the session.
    fn close(&mut self) {
        (self.session_state, self.registered, self.fresh) = (SessionState::Closed, false, false);
    }

    /// Retries `step` after an exponential backoff. After too many failures, starts with a new session.
    fn retry_later(&mut self, step: SessionStep) -> SessionStep {
        self.failures = self.failures.saturating_add(1);
        let doubled = self.pace.first_pause.saturating_mul(2_u32.saturating_pow(self.failures - 1));
        if self.failures >= MAX_FAILURES {
            self.close();
        }
        let step = if self.session_state == SessionState::Closed { SessionStep::Connect } else { step };
        self.pause(doubled.min(self.pace.longest_pause), step)
    }

    fn pause(&mut self, time: Duration, after_wait: SessionStep) -> SessionStep {
        self.after_wait = after_wait;
        SessionStep::Pause(time)
    }
}

#[cfg(test)]
mod tests;
