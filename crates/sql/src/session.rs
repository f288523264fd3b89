//! A connection for code that may wait, and the heartbeat of its transactions.
//!
//! The server ends a transaction that is silent for a moment, so that a paused or lost replica releases its locks. A replica that
//! only computes for longer, as in an import, sends heartbeats.

use crate::{Error, Result};
use parking_lot::Mutex;
use sqlx::Connection as _;
use sqlx::postgres::PgConnection;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use tokio::runtime::Runtime;

/// Interval between heartbeats.
const HEARTBEAT_INTERVAL: Duration = Duration::from_millis(200);
/// Maximum wait for the answer to a heartbeat.
const HEARTBEAT_TIMEOUT: Duration = Duration::from_secs(2);
/// Heartbeats end this long after the last statement, so that a writer that hangs releases its locks too.
const MAX_COMPUTATION: Duration = Duration::from_mins(1);

pub(crate) struct Session {
    /// Drives the connection on the calling thread. `None` only during `drop`.
    runtime: Option<Runtime>,
    state: Mutex<State>,
    has_heartbeat: AtomicBool,
}

struct State {
    connection: PgConnection,
    last_statement: Instant,
    in_transaction: bool,
}

impl Drop for Session {
    fn drop(&mut self) {
        // Dropping a runtime would wait for it, which asynchronous code must not do.
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}

impl Session {
    /// `runtime` has made the connection.
    pub(crate) fn new(runtime: Runtime, connection: PgConnection) -> Arc<Self> {
        let state = Mutex::new(State { connection, last_statement: Instant::now(), in_transaction: false });
        Arc::new(Self { runtime: Some(runtime), state, has_heartbeat: AtomicBool::new(false) })
    }

    /// Runs `work` with the connection, and waits for it.
    pub(crate) fn run<T>(&self, work: impl AsyncFnOnce(&mut PgConnection) -> T) -> T {
        let mut state = self.state.lock();
        let result = self.runtime().block_on(work(&mut state.connection));
        state.last_statement = Instant::now();
        result
    }

    /// Sends heartbeats until [`Self::end_transaction`].
    pub(crate) fn begin_transaction(self: &Arc<Self>) -> Result<()> {
        if !self.has_heartbeat.load(Ordering::Relaxed) {
            let session = Arc::downgrade(self);
            let thread = task::spawn_thread("heartbeat", move || {
                while session.upgrade().map(|session| session.send_heartbeat()).is_some() {
                    std::thread::sleep(HEARTBEAT_INTERVAL);
                }
            });
            thread.map_err(|error| Error::NoServer(format!("this process can't start a thread: {error}")))?;
            self.has_heartbeat.store(true, Ordering::Relaxed);
        }
        self.state.lock().in_transaction = true;
        Ok(())
    }

    pub(crate) fn end_transaction(&self) {
        self.state.lock().in_transaction = false;
    }

    fn send_heartbeat(&self) {
        let Some(mut state) = self.state.try_lock() else { return };
        if state.in_transaction && (HEARTBEAT_INTERVAL..MAX_COMPUTATION).contains(&state.last_statement.elapsed()) {
            // After a failure, the next statement fails too.
            drop(
                self.runtime()
                    .block_on(async { tokio::time::timeout(HEARTBEAT_TIMEOUT, state.connection.ping()).await }),
            );
        }
    }

    fn runtime(&self) -> &Runtime {
        self.runtime.as_ref().expect("there is one until this is dropped")
    }
}
