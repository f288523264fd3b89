//! The double's own clock: the real time, plus what tests have added.

use actix_web::http::header::HttpDate;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

#[derive(Debug, Default)]
pub(crate) struct Clock {
    lead_ms: AtomicU64,
}

impl Clock {
    /// Returns the time in Unix milliseconds.
    #[expect(clippy::disallowed_methods, reason = "the double shares no code with the shop")]
    pub(crate) fn now_ms(&self) -> u64 {
        let real = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        milliseconds(real).saturating_add(self.lead_ms.load(Ordering::SeqCst))
    }

    pub(crate) fn advance(&self, time: Duration) {
        self.lead_ms.fetch_add(milliseconds(time), Ordering::SeqCst);
    }
}

/// Formats a time for the header `Date`.
pub(crate) fn http_date(time_ms: u64) -> String {
    HttpDate::from(UNIX_EPOCH + Duration::from_millis(time_ms)).to_string()
}

fn milliseconds(time: Duration) -> u64 {
    time.as_millis().try_into().unwrap_or(u64::MAX)
}
