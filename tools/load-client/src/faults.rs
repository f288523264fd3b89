//! Faults during a load test: kills replicas with `runme.sh kill`, and waits until all are ready again.

use crate::drive::RunContext;
use crate::error::ClientError;
use crate::outcome::{Fault, Finding, Second};
use crate::plan::Faults;
use std::process::{Output, Stdio};
use std::time::{Duration, Instant};
use tokio::process::Command;

/// Time between two checks whether all replicas are ready.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Maximum time for a killed replica to come back. After that, no other one is killed.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(30);
/// The command that succeeds if all replicas are ready. An alarm, such as an overdue backup, does not disturb a load test.
const STATUS: [&str; 2] = ["status", "--ignore-alarms"];

impl Faults {
    /// Checks that the script runs and that all replicas are ready. This happens before the load, because a run whose
    /// faults never happen would wrongly suggest that the shop tolerates them.
    pub(crate) async fn check(&self) -> Result<(), ClientError> {
        let status = self.says(&STATUS).await?;
        let text = String::from_utf8_lossy(&status.stdout).into_owned();
        if !status.status.success() {
            let stderr = String::from_utf8_lossy(&status.stderr);
            return Err(ClientError::new(format!(
                "{} status: not all replicas are ready:\n{text}{stderr}",
                self.runme.display()
            )));
        }
        let is_listed =
            |victim: &&String| text.lines().any(|line| line.split_whitespace().next() == Some(victim.as_str()));
        match self.victims.iter().find(|victim| !is_listed(victim)) {
            Some(stranger) => {
                Err(ClientError::new(format!("victim {stranger}: the shop has no such replica:\n{text}")))
            }
            None => Ok(()),
        }
    }

    /// Kills the replicas one after the other, spread evenly over the measurement, and records when all were ready again.
    pub(crate) async fn happen(&self, run_context: &RunContext) -> Result<Vec<Fault>, ClientError> {
        let mut faults = Vec::new();
        let parts = u32::try_from(self.victims.len() + 1).unwrap_or(u32::MAX);
        let pause = run_context.ends.saturating_duration_since(run_context.starts) / parts;
        for (number, victim) in (1_u32..).zip(&self.victims) {
            run_context.until(run_context.starts + pause * number).await;
            if run_context.is_over() {
                break;
            }
            let since = || run_context.starts.elapsed().as_secs_f64();
            let at = since();
            let killed = self.says(&["kill", victim]).await?;
            if !killed.status.success() {
                return Err(ClientError::during(format!("killing {victim}"), String::from_utf8_lossy(&killed.stderr)));
            }
            faults.push(Fault { at, what: format!("{victim} killed") });
            let began = Instant::now();
            let mut back = false;
            while !back && began.elapsed() < RECOVERY_TIMEOUT && !run_context.is_over() {
                tokio::time::sleep(POLL_INTERVAL).await;
                back = self.says(&STATUS).await?.status.success();
            }
            if back {
                faults.push(Fault { at: since(), what: format!("{victim} back") });
            } else if !run_context.is_over() {
                // Killing another replica now would leave the shop without two, which is a different experiment.
                faults.push(Fault { at: since(), what: format!("{victim} not back; no more replicas will be killed") });
                break;
            }
        }
        Ok(faults)
    }

    async fn says(&self, arguments: &[&str]) -> Result<Output, ClientError> {
        let mut command = Command::new(&self.runme);
        command.args(arguments).envs(self.environment.iter().cloned()).stdin(Stdio::null()).kill_on_drop(true);
        command.output().await.map_err(|error| ClientError::during(format!("running {}", self.runme.display()), error))
    }
}

/// Returns the effect of the faults: the worst p99 of a second near a fault, relative to the usual one.
pub(crate) fn findings(faults: &[Fault], timeline: &[Second]) -> Vec<Finding> {
    let of = |at: f64| timeline.iter().filter(move |second| (at - f64::from(second.at)).abs() < 2.0);
    let worst = faults.iter().flat_map(|fault| of(fault.at)).map(|second| second.p99).max();
    let mut usual: Vec<u64> = timeline
        .iter()
        .filter(|second| faults.iter().all(|fault| (fault.at - f64::from(second.at)).abs() >= 2.0))
        .map(|second| second.p99)
        .collect();
    usual.sort_unstable();
    match (worst, usual.get(usual.len() / 2)) {
        (Some(worst), Some(usual)) if *usual > 0 => vec![Finding {
            says: "highest one-second p99 near a fault, relative to the usual p99".to_owned(),
            ratio: crate::report::words::float(worst) / crate::report::words::float(*usual),
        }],
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fault_is_set_against_the_seconds_that_are_far_from_any() {
        let second = |at, p99| Second { at, answered: 10, failed: 0, p50: 1, p99, max: p99 };
        let line =
            [second(0, 5), second(1, 4), second(2, 6), second(3, 400), second(4, 50), second(5, 6), second(6, 5)];
        let fault = Fault { at: 3.2, what: "catalogA killed".to_owned() };
        let found = findings(&[fault], &line);
        assert!((found[0].ratio - 80.0).abs() < 1e-9, "{found:?}");
        assert_eq!(findings(&[], &line), []);
    }
}
