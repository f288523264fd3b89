//! Before an order replica is stopped by name, waits until the others have its data: it may be stopped for good.
//!
//! The catalogs' journals have only its sales. Payments, invoices and the customers' details exist in order replicas alone.

use crate::out::say_of;
use crate::readiness::READY_WITHIN;
use crate::shop::Shop;
use config::{Member, ReplicaName, Roster, Tier};
use futures::future::join_all;
use order_rules::calls::FetchCustomers;
use serve::command_line::Fatal;
use std::time::{Duration, Instant};
use wire::readiness::JournalDetail;

const POLL: Duration = Duration::from_millis(200);

impl Shop {
    /// Waits until the order replicas that stay have what those among `stopping` have now.
    ///
    /// # Errors
    /// If none of them has it after the timeout. One is enough, because the others read it there.
    pub(crate) async fn wait_for_order_copies(&self, stopping: &[ReplicaName]) -> Result<(), Fatal> {
        let Ok(roster) = self.roster() else { return Ok(()) };
        let staying: Vec<&Member> = roster.in_tier(Tier::Order).filter(|one| !stopping.contains(&one.name)).collect();
        if staying.is_empty() || roster.store().is_some() {
            return Ok(());
        }
        for name in stopping.iter().filter(|name| name.tier() == Tier::Order) {
            // Its lines may have left env.cfg already.
            let member = self.run_dir.started_member(name).or_else(|| roster.member(name.as_str()).cloned());
            if let Some(member) = member
                && let Ok(state) = self.state(&member).await
            {
                self.wait_for_copy(&roster, name, &JournalDetail::from_json(&state.detail), &staying).await?;
            } else {
                say_of(
                    name,
                    "not responding, so it may have orders that the others lack. Start it again before you remove it",
                );
            }
        }
        Ok(())
    }

    async fn wait_for_copy(
        &self,
        roster: &Roster,
        name: &ReplicaName,
        journals: &JournalDetail,
        staying: &[&Member],
    ) -> Result<(), Fatal> {
        let began = Instant::now();
        let mut reported = String::new();
        loop {
            let copies = join_all(staying.iter().map(|peer| self.has_copy(roster, peer, journals))).await;
            let behind = staying.iter().zip(&copies).filter(|(_, has_copy)| !**has_copy);
            let behind = behind.map(|(peer, _)| peer.name.as_str()).collect::<Vec<_>>().join(" and ");
            let is_late = began.elapsed() > READY_WITHIN;
            if behind.is_empty() || is_late && copies.contains(&true) {
                return Ok(());
            }
            if is_late {
                return Err(Fatal::Failed(format!(
                    "nothing was stopped, because the latest orders of {name} have not reached {behind}. Run `bookend up` \
                     and try again. If {name} will be back with its data, `bookend down --force {name}` stops it now"
                )));
            }
            if behind != reported {
                say_of(name, format_args!("waiting for its latest orders to reach {behind}"));
                reported = behind;
            }
            tokio::time::sleep(POLL).await;
        }
    }

    /// Whether `peer` has all entries of these journals, and the customers' details that they name.
    async fn has_copy(&self, roster: &Roster, peer: &Member, journals: &JournalDetail) -> bool {
        let Ok(state) = self.state(peer).await else {
            // It has confirmed the last entry before it went away.
            return journals.lag.as_ref().and_then(|lag| lag.get(peer.name.as_str())) == Some(&0);
        };
        let heads = JournalDetail::from_json(&state.detail).heads;
        if journals.heads.iter().any(|(actor, seq)| heads.get(actor).unwrap_or(&0) < seq) {
            return false;
        }
        let Some(caller) = self.caller(roster, peer) else { return false };
        caller.call(peer, &FetchCustomers).await.is_ok()
    }
}
