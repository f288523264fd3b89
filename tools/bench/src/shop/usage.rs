//! Reads from `/proc` what the processes of a shop have used.

use super::Shop;
use crate::error::{BenchError, While};
use launch::RunDir;
use std::fs;

/// The length of a tick in `/proc/PID/stat`, which is the same on all common systems.
const TICK_MS: f64 = 10.0;

/// The sums of all replicas and their supervisors.
#[derive(Default)]
pub(crate) struct Usage {
    pub(crate) processor_ms: f64,
    /// Memory in MiB, with shared pages counted once.
    pub(crate) memory: f64,
}

impl Shop {
    pub(crate) fn usage(&self) -> Result<Usage, BenchError> {
        let mut usage = Usage::default();
        let processes = |name| [self.pid(name, RunDir::replica), self.pid(name, RunDir::supervisor)];
        for pid in self.files.replicas().flat_map(processes) {
            let pid = pid?;
            let read = |name: &str, label: &str, position: usize| {
                let doing = format!("reading /proc/{pid}/{name}");
                let text = fs::read_to_string(format!("/proc/{pid}/{name}")).during(&doing)?;
                let word = text.split_once(label).and_then(|(_, rest)| rest.split_whitespace().nth(position));
                word.unwrap_or_default().parse::<f64>().during(&doing)
            };
            usage.processor_ms += (read("stat", ")", 11)? + read("stat", ")", 12)?) * TICK_MS;
            usage.memory += read("smaps_rollup", "Pss:", 0)? / 1024.0;
        }
        Ok(usage)
    }
}
