//! Starts background work. If it panics, the process ends and its supervisor restarts it.
//!
//! Otherwise a replica would stay ready without its outbox, its alarms or its replication. Work for one request may use
//! `tokio::spawn`: its panic fails only that request.

use futures::FutureExt as _;
use std::any::Any;
use std::panic::{AssertUnwindSafe, Location, catch_unwind, resume_unwind};
use std::sync::atomic::{AtomicBool, Ordering};
use std::{io, process, thread};
use tokio::task::JoinHandle;

/// False while the runtime shuts down, and where replicas share a process, as in tests.
static OWNS_PROCESS: AtomicBool = AtomicBool::new(false);

/// Chooses whether a panic ends the process.
pub fn set_owns_process(owns_process: bool) {
    OWNS_PROCESS.store(owns_process, Ordering::Relaxed);
}

/// Starts a task on the current runtime.
#[track_caller]
pub fn spawn(work: impl Future<Output = ()> + Send + 'static) -> JoinHandle<()> {
    tokio::spawn(essential(work.boxed()))
}

/// Prepares work for a `JoinSet` or another runtime.
#[track_caller]
pub fn essential<F: Future>(work: F) -> impl Future<Output = F::Output> {
    let origin = Location::caller();
    AssertUnwindSafe(work).catch_unwind().map(move |result| result.unwrap_or_else(|panic| end_process(origin, panic)))
}

/// Starts a thread.
///
/// # Errors
/// If the system has none left.
#[track_caller]
pub fn spawn_thread(name: &str, work: impl FnOnce() + Send + 'static) -> io::Result<thread::JoinHandle<()>> {
    let origin = Location::caller();
    let run = move || catch_unwind(AssertUnwindSafe(work)).unwrap_or_else(|panic| end_process(origin, panic));
    thread::Builder::new().name(name.to_owned()).spawn(run)
}

fn end_process(origin: &Location<'_>, panic: Box<dyn Any + Send>) -> ! {
    if !OWNS_PROCESS.load(Ordering::Relaxed) {
        resume_unwind(panic);
    }
    tracing::error!(%origin, "a background task failed; this process ends");
    process::exit(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Runs itself in a child process, which gets the kind of work in `FAILING_WORK`.
    #[tokio::test]
    async fn a_panic_ends_the_process() {
        match std::env::var("FAILING_WORK") {
            Ok(kind) => {
                set_owns_process(true);
                if kind == "task" {
                    drop(spawn(async { panic!("planted") }).await);
                } else {
                    drop(spawn_thread("failing", || panic!("planted")).expect("a thread").join());
                }
            }
            Err(_) => {
                for kind in ["task", "thread"] {
                    let mut child = process::Command::new(std::env::current_exe().expect("a path"));
                    let output = child.arg("a_panic_ends_the_process").env("FAILING_WORK", kind).output();
                    assert_eq!(output.expect("it runs").status.code(), Some(1), "{kind}");
                }
            }
        }
    }
}
