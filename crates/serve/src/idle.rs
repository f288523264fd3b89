//! Slows down the probes and polls of a shop that nobody uses.
//!
//! A request from outside wakes its process, whose calls then wake the replicas that it probes. Those don't pass it on, or they would
//! keep each other awake. A process also wakes when it stores an entry, and while a replica that it watches is not ready.
//!
//! While idle, a hanging replica is noticed after up to 1.4 s instead of 0.65 s, and scheduled work begins up to 3 s later. Settings
//! and sign-outs keep their full rate, for the first visitor. A successful call can't replace a probe, which carries what alarms need.

use crate::clock;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::Notify;
use tokio::time::{Instant, sleep, sleep_until, timeout};

/// The header of calls that do not wake their receiver.
pub const HEADER: &str = "bookend-idle";
/// Time without work after which a process is idle, in seconds.
const IDLE_AFTER_S: u64 = 4;
/// The factor by which an idle process lengthens its pauses.
const SLOWDOWN: u32 = 4;

/// Unset in a command, which is never idle.
static ACTIVITY: OnceLock<Activity> = OnceLock::new();

/// The times of the last work, in whole seconds since the start. Finer ones would make all threads write for each request.
struct Activity {
    start: Instant,
    visit_s: AtomicU64,
    work_s: AtomicU64,
    wake_up: Notify,
}

impl Activity {
    fn new() -> Self {
        Self { start: Instant::now(), visit_s: 0.into(), work_s: 0.into(), wake_up: Notify::new() }
    }

    fn record(&self, now: Instant, is_visit: bool) {
        let now_s = (now - self.start).as_secs();
        if is_visit && self.visit_s.load(Ordering::Relaxed) < now_s {
            self.visit_s.store(now_s, Ordering::Relaxed);
        }
        if self.work_s.load(Ordering::Relaxed) < now_s {
            self.work_s.store(now_s, Ordering::SeqCst);
            self.wake_up.notify_waiters();
        }
    }

    fn is_recent(&self, time_s: &AtomicU64) -> bool {
        self.start.elapsed().as_secs() < time_s.load(Ordering::SeqCst) + IDLE_AFTER_S
    }

    async fn pause(&self, interval: Duration, wall_ms: u64) {
        let earliest = Instant::now() + interval;
        let wake_up = self.wake_up.notified();
        if !self.is_recent(&self.work_s) {
            // All pauses of a machine end together, because waking a thread costs more than a probe.
            let period_ms = u64::try_from((interval * SLOWDOWN).as_millis()).unwrap_or(u64::MAX).max(1);
            let _ = timeout(Duration::from_millis(period_ms - wall_ms % period_ms), wake_up).await;
        }
        sleep_until(earliest).await;
    }
}

/// Lets this process become idle.
pub(crate) fn enable() {
    ACTIVITY.get_or_init(Activity::new);
}

/// Wakes this process for a request. A visit is one that comes from no replica.
pub(crate) fn record_request(now: std::time::Instant, is_visit: bool) {
    if let Some(activity) = ACTIVITY.get() {
        activity.record(now.into(), is_visit);
    }
}

/// Wakes this process, because something has changed.
pub fn wake() {
    record_request(std::time::Instant::now(), false);
}

/// Whether the calls of this process wake their receivers.
pub fn wakes_others() -> bool {
    ACTIVITY.get().is_none_or(|activity| activity.is_recent(&activity.visit_s))
}

/// Waits for as long as this process is idle.
pub async fn until_awake() {
    let Some(activity) = ACTIVITY.get() else { return };
    let wake_up = activity.wake_up.notified();
    if !activity.is_recent(&activity.work_s) {
        wake_up.await;
    }
}

/// Waits between two polls: for `interval`, and longer while the process is idle.
pub async fn pause(interval: Duration) {
    match ACTIVITY.get() {
        Some(activity) => activity.pause(interval, clock::now_ms()).await,
        None => sleep(interval).await,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn work_ends_the_long_pause_of_an_idle_process() {
        let interval = Duration::from_millis(50);
        let began = Instant::now();
        let activity = Activity { start: began - Duration::from_secs(IDLE_AFTER_S), ..Activity::new() };
        activity.pause(interval, 0).await;
        assert!(began.elapsed() >= interval * SLOWDOWN);

        let work = async {
            activity.record(Instant::now(), false);
            sleep(interval * 2).await;
        };
        tokio::select! {
            biased;
            () = activity.pause(interval, 0) => (),
            () = work => panic!("the pause goes on"),
        }
        assert!(!activity.is_recent(&activity.visit_s), "only a visit wakes other replicas");
    }
}
