//! `bookend status`: all replicas of `env.cfg` with their processes, and the alarms.

use crate::handover::stand_in;
use crate::https::warn_of_unserved_address;
use crate::machines::warn_of_needed_machines;
use crate::other_version::{mention_other_program, warn_of_mixed_versions};
use crate::out::{say, warn};
use crate::shop::Shop;
use config::{EnvCfgErrors, Member, Roster, Tier};
use futures::future::join_all;
use serve::command_line::Fatal;
use serve::health::Ready;
use std::process::ExitCode;
use std::time::Duration;
use wire::readiness::JournalDetail;

/// Prints a line for each replica and each alarm. The exit status is 0 only if all are ready and there is no alarm. With `--here`,
/// alarms do not count: it is the health check of containers, and a restart ends no alarm.
pub(crate) async fn status(shop: &Shop, ignore_alarms: bool) -> Result<ExitCode, Fatal> {
    let roster = match Roster::load(&shop.env_cfg) {
        Ok(roster) => roster,
        Err(mistakes) => {
            shop.show_replicas_despite(&mistakes).await;
            return Err(Fatal::Usage(mistakes.to_string()));
        }
    };
    roster.look_up_names();
    let (ready, all_ready) = shop.show_replicas(roster.members(), &shop.ready_catalogs(&roster).await).await;
    warn_of_needed_machines(&roster);
    mention_other_program(shop);
    if !all_ready && let Err(error) = shop.reject_lost_data().and_then(|()| serve::fence::check(&shop.paths)) {
        warn(format_args!("bookend: {error}"));
    } else if !all_ready && ready.is_empty() && !shop.is_running() {
        warn("To open the shop, run: bookend up");
    }
    shop.describe_offsite_copy(&roster).await;
    // The shop's own alarm comes only after `alarm_after`.
    let is_full = shop.warn_of_full_replicas(&roster, &ready).await;
    let is_unserved = !ready.is_empty() && warn_of_unserved_address(&roster);
    // A health check must not wait for other machines.
    let is_mixed = !shop.only_here && warn_of_mixed_versions(shop, &roster).await;
    let has_alarm = shop.print_alarms(&roster).await || is_full || is_unserved || is_mixed;
    Ok(if all_ready && (!has_alarm || ignore_alarms || shop.only_here) { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

impl Shop {
    /// Prints the table of replicas. Returns those that are ready, and whether all are.
    async fn show_replicas(&self, members: &[Member], ready_catalogs: &[Ready]) -> (Vec<Member>, bool) {
        let mut all_ready = true;
        let mut ready = Vec::new();
        say(format_args!("{:<10} {:<8} {:<28} {:<12} STATE", "NAME", "PID", "URL", "UPTIME"));
        let shown = members.iter().filter(|member| !self.only_here || self.is_on_this_machine(member));
        let lines = join_all(shown.clone().map(|member| self.describe(member, ready_catalogs))).await;
        for (member, (line, is_ready)) in shown.zip(lines) {
            say(line);
            all_ready &= is_ready;
            ready.extend(is_ready.then(|| member.clone()));
        }
        (ready, all_ready)
    }

    /// Prints what can be known without a correct `env.cfg`: the replicas that were started here, and those whose lines are right.
    async fn show_replicas_despite(&self, mistakes: &EnvCfgErrors) {
        let started = self.run_dir.replicas().into_iter().filter_map(|name| self.run_dir.started_member(&name));
        let mut members: Vec<Member> = started.chain(mistakes.members().iter().cloned()).collect();
        members.sort_by_key(|member| (Tier::START_ORDER.iter().position(|tier| *tier == member.tier), member.letter));
        members.dedup_by(|later, first| later.name == first.name);
        if members.is_empty() {
            return;
        }
        let catalogs = members.iter().filter(|member| member.tier == Tier::Catalog).map(|member| self.state(member));
        let catalogs: Vec<Ready> = join_all(catalogs).await.into_iter().flatten().filter(|state| state.ready).collect();
        let (ready, _) = self.show_replicas(&members, &catalogs).await;
        say(if ready.is_empty() && !self.is_running() {
            "The shop is not running, and can't start until env.cfg is corrected."
        } else {
            "The shop is running with its earlier settings, but no replica can restart until env.cfg is corrected."
        });
    }

    /// Returns why a replica can't work. It stays ready while PostgreSQL fails, because no other replica could do better.
    async fn fault_of(&self, member: &Member) -> Option<String> {
        let fails =
            async || self.state(member).await.is_ok_and(|state| JournalDetail::from_json(&state.detail).database_fails);
        match self.not_ready(member).await {
            // With `--here`, this is the health check of a container, and a restart would not help.
            None if !self.only_here && fails().await => Some("PostgreSQL does not answer, or takes no writes".into()),
            reason => reason,
        }
    }

    async fn describe(&self, member: &Member, ready_catalogs: &[Ready]) -> (String, bool) {
        let (name, url) = (&member.name, member.url());
        let is_supervised = self.run_dir.supervisor(name).is_some();
        let line = |pid: &str, uptime: &str, state: &str| format!("{name:<10} {pid:<8} {url:<28} {uptime:<12} {state}");
        let stopped = stand_in(ready_catalogs, name).map(|stand_in| format!("stopped, and {stand_in} stands in"));
        if !self.is_on_this_machine(member) {
            let reason = self.fault_of(member).await;
            let state = reason.as_ref().map_or_else(|| "ready".into(), |error| format!("not ready: {error}"));
            let state = stopped.filter(|_| reason.is_some()).unwrap_or(state);
            return (line("-", "-", &format!("{state} (another machine)")), reason.is_none());
        }
        let Some(pid) = self.run_dir.replica(name) else {
            // A container runs its replica without the launcher.
            if !is_supervised && self.not_ready(member).await.is_none() {
                let fault = self.fault_of(member).await;
                let state = fault.as_ref().map_or_else(|| "ready".into(), |fault| format!("not ready: {fault}"));
                return (line("-", "-", &format!("{state} (not started by `bookend up`)")), fault.is_none());
            }
            let is_missed = name.tier() == Tier::Catalog && !ready_catalogs.is_empty();
            let state = match &stopped {
                _ if is_supervised => "about to be restarted",
                Some(stopped) => stopped,
                None if is_missed => "stopped, and no catalog stands in",
                None => "stopped",
            };
            return (line("-", "-", state), false);
        };
        let uptime = self.state(member).await.map(|state| Duration::from_secs(state.uptime_ms / 1000));
        let uptime = uptime.map_or_else(|_| "-".into(), domain::calendar::duration_text);
        let reason = self.fault_of(member).await;
        let mut state = reason.as_ref().map_or_else(|| "ready".into(), |error| format!("not ready: {error}"));
        if !is_supervised {
            state += " (unsupervised)";
        }
        (line(&pid.to_string(), &uptime, &state), reason.is_none())
    }
}
