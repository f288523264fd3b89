//! Waits for a condition instead of a fixed time.

use std::time::{Duration, Instant};

/// Minimum pause between two probes. It is short because some conditions must hold within a second.
const MIN_PAUSE: Duration = Duration::from_millis(10);
/// Maximum pause between two probes.
const MAX_PAUSE: Duration = Duration::from_millis(100);

/// Repeats `probe` until it succeeds, and returns its result. The pauses grow to a tenth of the time since the start, so that
/// the probes do not slow down what they wait for.
///
/// # Panics
/// With `what` and the last error, if `probe` does not succeed within `deadline`.
pub async fn wait_until<T>(deadline: Duration, what: &str, mut probe: impl AsyncFnMut() -> Result<T, String>) -> T {
    let began = Instant::now();
    loop {
        // A probe that starts in time may end after the deadline.
        let in_time = began.elapsed() <= deadline;
        match probe().await {
            Ok(found) if in_time => return found,
            Ok(_) => panic!("{what}: succeeded, but later than {deadline:?}"),
            Err(error) if !in_time => panic!("{what}: not within {deadline:?}. {error}"),
            Err(_) => tokio::time::sleep((began.elapsed() / 10).clamp(MIN_PAUSE, MAX_PAUSE)).await,
        }
    }
}
