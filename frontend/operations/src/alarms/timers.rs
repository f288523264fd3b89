//! Measures how long each fault has lasted at one frontend. Pure; times are Unix milliseconds.
//!
//! A timer runs forwards while its fault is present, and backwards while it is not. So a restart is no alarm, but a replica that
//! crashes again and again is one.

use super::fault::Fault;
use std::collections::BTreeMap;

/// Maximum time that one step counts. A longer one means that the frontend was paused, or that its clock was set.
const MAX_STEP_MS: u64 = 5000;

#[derive(Debug, Default)]
struct Timer {
    since_ms: u64,
    /// From 0 to `alarm_after`.
    elapsed_ms: u64,
    /// When the fault was last present, or hidden.
    last_seen_ms: u64,
    /// `None` while the fault is not present.
    fault: Option<Fault>,
}

/// The timers of all faults, by their keys.
#[derive(Debug)]
pub(super) struct Timers {
    started_ms: u64,
    now_ms: u64,
    by_key: BTreeMap<String, Timer>,
}

impl Timers {
    pub(super) const fn new(now_ms: u64) -> Self {
        Self { started_ms: now_ms, now_ms, by_key: BTreeMap::new() }
    }

    /// Takes the faults that are present now.
    pub(super) fn advance(&mut self, faults: Vec<Fault>, after_ms: u64, now_ms: u64) {
        let step_ms = now_ms.saturating_sub(self.now_ms).min(MAX_STEP_MS);
        // If the clock was set back, no time stays in the future. Otherwise no alarm would end until the clock has caught up.
        self.started_ms = self.started_ms.min(now_ms);
        self.now_ms = now_ms;
        for timer in self.by_key.values_mut() {
            timer.since_ms = timer.since_ms.min(now_ms);
            timer.last_seen_ms = timer.last_seen_ms.min(now_ms);
            timer.elapsed_ms = match timer.fault.take() {
                Some(_) => (timer.elapsed_ms + step_ms).min(after_ms),
                None => timer.elapsed_ms.saturating_sub(step_ms),
            };
        }
        for fault in faults {
            let timer = self.by_key.entry(fault.key()).or_default();
            if timer.elapsed_ms == 0 {
                timer.since_ms = now_ms;
            }
            if fault.is_old_data() {
                timer.elapsed_ms = after_ms;
            }
            timer.last_seen_ms = now_ms;
            timer.fault = Some(fault);
        }
    }

    /// Notes that a fault may be present, though it can't be seen.
    pub(super) fn hold(&mut self, key: &str) {
        self.by_key.entry(key.to_owned()).or_default().last_seen_ms = self.now_ms;
    }

    /// Returns the faults that are present and have lasted for `after_ms`, each with its beginning.
    pub(super) fn expired(&self, after_ms: u64) -> impl Iterator<Item = (&Fault, u64)> {
        let expired = self.by_key.values().filter(move |timer| timer.elapsed_ms >= after_ms);
        expired.filter_map(|timer| Some((timer.fault.as_ref()?, timer.since_ms)))
    }

    /// Returns a fault with its current details, and its beginning, if it is present.
    pub(super) fn present(&self, key: &str) -> Option<(&Fault, u64)> {
        let timer = self.by_key.get(key)?;
        Some((timer.fault.as_ref()?, timer.since_ms))
    }

    /// Returns the last time at which a fault may have been present.
    pub(super) fn last_seen_ms(&self, key: &str) -> u64 {
        self.by_key.get(key).map_or(self.started_ms, |timer| timer.last_seen_ms)
    }
}
