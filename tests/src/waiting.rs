//! Waits for a condition instead of a fixed time.

use std::time::{Duration, Instant};

/// Minimum pause between two probes. It is short because some conditions must hold within a second.
const MIN_PAUSE: Duration = Duration::from_millis(10);
/// Maximum pause between two probes.
const MAX_PAUSE: Duration = Duration::from_millis(100);

/// Repeats `probe` until it succeeds, and returns its result. A pause lasts a tenth of the time since the start, or twice as
/// long as the last probe, so that the probes do not slow down what they wait for.
///
/// # Panics
/// With `what` and the last error, if `probe` does not succeed within `deadline`.
pub async fn wait_until<T>(deadline: Duration, what: &str, mut probe: impl AsyncFnMut() -> Result<T, String>) -> T {
    let began = Instant::now();
    loop {
        // A probe that starts in time may end after the deadline.
        let probe_began = Instant::now();
        let in_time = probe_began - began <= deadline;
        match probe().await {
            Ok(found) if in_time => return found,
            Ok(_) => panic!("{what}: succeeded, but later than {deadline:?}"),
            Err(error) if !in_time => panic!("{what}: not within {deadline:?}. {error}"),
            Err(_) => {
                let pause = (began.elapsed() / 10).max(probe_began.elapsed() * 2);
                tokio::time::sleep(pause.clamp(MIN_PAUSE, MAX_PAUSE)).await;
            }
        }
    }
}

/// Returns the machine's time of day.
#[expect(clippy::disallowed_methods, reason = "a test has no shop whose clock it could watch")]
pub fn now() -> std::time::SystemTime {
    std::time::SystemTime::now()
}

/// Returns the start of the current second, in Unix milliseconds.
pub fn now_ms() -> u64 {
    std::time::UNIX_EPOCH.elapsed().expect("after 1970").as_secs() * 1000
}
