//! Tells all replicas that an administrator has confirmed a jump of the clock.

use super::{Alarms, TICK};
use domain::note::Note;
use domain::{OperatorName, Problem};
use futures::future::join_all;
use serve::clock::{self, ClockJump};

impl Alarms {
    /// Confirms the jump that a page has shown. A replica that misses the confirmation may raise the alarm again.
    ///
    /// # Errors
    /// 503 if a replica that has raised the alarm does not answer. A retry is safe.
    pub async fn confirm_clock(&self, jump: ClockJump, by: &OperatorName) -> Result<(), Problem> {
        // A replica may not have been probed since the jump, so all that run are told.
        let others = self.others().filter(|seen| !matches!(seen.state, peers::State::Down(_)));
        let others = others.map(|seen| (seen.member, seen.clock_jump.is_some()));
        let own = (self.config.member().clone(), clock::jump().is_some());
        let calls = others.chain([own]).map(async |(member, has_jumped)| {
            let remaining = self.frontends.caller().call(&member, &jump).await;
            has_jumped.then_some(remaining)
        });
        // Only the answers of the replicas that raised the alarm say whether it is over.
        let remaining: Vec<_> = join_all(calls).await.into_iter().flatten().collect();
        if remaining.iter().any(|result| matches!(result, Ok(None))) {
            self.shop.changes.record(by, Note::ClockConfirmed).await;
        }
        // The next page shows what the probes have seen.
        tokio::time::sleep(TICK).await;
        Ok(remaining.into_iter().try_for_each(|result| result.map(drop))?)
    }
}
