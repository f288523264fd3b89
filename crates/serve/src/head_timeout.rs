//! Gives the head of every request a deadline.
//!
//! actix-web has one only for the first request of a connection, and ends its idle timer at the first byte of the next. A client
//! that stalls there would keep the connection for ever.
//!
//! The same timer wakes a connection once after a response. If a request's body wasn't read, actix-http 3.20 closes the connection
//! a moment later, by a clock that it updates twice a second. On a busy thread, that moment is already past when its timer is set,
//! and the timer then wakes nobody.

use crate::Limits;
use crate::connection_slots::Connection;
use actix_web::body::{BodySize, BoxBody, MessageBody as _};
use actix_web::dev::ServiceResponse;
use std::future::Future as _;
use std::pin::Pin;
use std::rc::Rc;
use std::task::Context;
use std::time::Duration;
use tokio::time::{Instant, Sleep, sleep};

/// What a connection is waiting for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Phase {
    /// For the first head, or for a handler or its stream. Those have timeouts of their own.
    #[default]
    Busy,
    /// For the next request, since the last bytes of a response were sent.
    Idle(Instant),
    /// For the rest of a head that has begun at this time.
    Head(Instant),
}

/// Keeps a connection [`Phase::Busy`] until it is dropped.
pub(crate) struct Exchange(Rc<Connection>);

impl Exchange {
    pub(crate) fn begin(connection: Rc<Connection>) -> Self {
        connection.phase.set(Phase::Busy);
        Self(connection)
    }

    /// Ends now, or with the last part of a stream, which may have long pauses.
    pub(crate) fn end_with(self, response: ServiceResponse<BoxBody>) -> ServiceResponse<BoxBody> {
        match response.response().body().size() {
            BodySize::Stream => crate::arriving::keep_while_sending(response, self),
            BodySize::None | BodySize::Sized(_) => response,
        }
    }
}

impl Drop for Exchange {
    fn drop(&mut self) {
        self.0.phase.set(Phase::Idle(Instant::now()));
    }
}

/// The timer of one connection.
pub(crate) struct HeadTimeout {
    connection: Rc<Connection>,
    head: Duration,
    /// For a head that has begun together with the request before it. Otherwise actix-web closes an idle connection first.
    idle: Duration,
    disconnect: Duration,
    /// When the timer last fired.
    fired: Instant,
    timer: Pin<Box<Sleep>>,
}

impl HeadTimeout {
    pub(crate) fn new(connection: Rc<Connection>, limits: Limits) -> Self {
        let idle = limits.keep_alive + limits.head;
        let Limits { head, disconnect, .. } = limits;
        Self { connection, head, idle, disconnect, fired: Instant::now(), timer: Box::pin(sleep(idle)) }
    }

    pub(crate) const fn connection(&self) -> &Rc<Connection> {
        &self.connection
    }

    pub(crate) fn record_read(&self) {
        if let Phase::Idle(_) = self.connection.phase.get() {
            self.connection.phase.set(Phase::Head(Instant::now()));
        }
    }

    /// A large response may take long, and the client may send its next request meanwhile.
    pub(crate) fn record_write(&self) {
        if self.connection.phase.get() != Phase::Busy {
            self.connection.phase.set(Phase::Idle(Instant::now()));
        }
    }

    /// Whether the deadline has passed. If not, the task is woken by then.
    pub(crate) fn has_expired(&mut self, context: &mut Context<'_>) -> bool {
        // A timer that is too early is left alone until it fires: setting it for each request would slow cached answers down.
        if let Some(alarm) = self.next_alarm().filter(|alarm| *alarm < self.timer.deadline()) {
            self.timer.as_mut().reset(alarm);
        }
        while self.timer.as_mut().poll(context).is_ready() {
            self.fired = Instant::now();
            if self.deadline().is_some_and(|deadline| deadline <= self.fired) {
                return true;
            }
            let alarm = self.next_alarm().unwrap_or(self.fired + self.idle);
            self.timer.as_mut().reset(alarm);
        }
        false
    }

    fn deadline(&self) -> Option<Instant> {
        match self.connection.phase.get() {
            Phase::Busy => None,
            Phase::Idle(since) => Some(since + self.idle),
            Phase::Head(since) => Some(since + self.head),
        }
    }

    fn next_alarm(&self) -> Option<Instant> {
        match self.connection.phase.get() {
            Phase::Idle(since) if self.fired < since + self.disconnect => Some(since + self.disconnect),
            Phase::Busy | Phase::Idle(_) | Phase::Head(_) => self.deadline(),
        }
    }
}
