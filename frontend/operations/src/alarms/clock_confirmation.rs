//! Tells all replicas that an administrator has confirmed a jump of the clock.

use super::{Alarms, TICK};
use domain::note::Note;
use domain::{OperatorName, Problem};
use futures::future::join_all;
use serve::clock::{self, CONFIRM_PATH, ClockJump};
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(3);

impl Alarms {
    /// Confirms the jump that a page has shown. A replica that is down meanwhile may raise the alarm again.
    ///
    /// # Errors
    /// 503 if a replica does not answer. A retry is safe.
    pub async fn confirm_clock(&self, jump: ClockJump, by: &OperatorName) -> Result<(), Problem> {
        let others =
            self.others().filter(|seen| seen.clock_jump.is_some() && !matches!(seen.state, serve::State::Down(_)));
        let own = clock::jump().map(|_| self.config.member().clone());
        let members: Vec<_> = others.map(|seen| seen.member).chain(own).collect();
        let calls = members.iter().map(|member| self.frontends.caller().post(member, CONFIRM_PATH, &jump, TIMEOUT));
        let remaining: Vec<Result<Option<ClockJump>, _>> = join_all(calls).await;
        if remaining.iter().any(|result| matches!(result, Ok(None))) {
            self.shop.changes.record(by, Note::ClockConfirmed).await;
        }
        // The next page shows what the probes have seen.
        tokio::time::sleep(TICK).await;
        Ok(remaining.into_iter().try_for_each(|result| result.map(drop))?)
    }
}
