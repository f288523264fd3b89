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
            usage.processor_ms += (read(pid, "stat", ")", 11)? + read(pid, "stat", ")", 12)?) * TICK_MS;
            usage.memory += read(pid, "smaps_rollup", "Pss:", 0)? / 1024.0;
        }
        Ok(usage)
    }

    /// Returns the resident memory of a replica, in MiB.
    pub(crate) fn memory(&self, name: &str) -> Result<f64, BenchError> {
        Ok(read(self.pid(name, RunDir::replica)?, "status", "VmRSS:", 0)? / 1024.0)
    }
}

/// Returns the number that stands so many words after a label in a file of a process.
fn read(pid: u32, file: &str, label: &str, position: usize) -> Result<f64, BenchError> {
    let doing = format!("reading /proc/{pid}/{file}");
    let text = fs::read_to_string(format!("/proc/{pid}/{file}")).during(&doing)?;
    let word = text.split_once(label).and_then(|(_, rest)| rest.split_whitespace().nth(position));
    word.unwrap_or_default().parse::<f64>().during(&doing)
}
