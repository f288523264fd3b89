//! `bookend reload`: applies a changed `env.cfg` while the shop stays open.
//!
//! A process reads `env.cfg` once, when it starts. So each replica with an outdated `env.cfg` is restarted, the next one only
//! when the previous one is ready again. New replicas start after the catalog, order and cart replicas have restarted, so that
//! these know a new catalog before it holds any units. Frontends are restarted last.

use crate::database::reject_unsafe_postgres;
use crate::local_start::{Before, Start, Supervision, start_here};
use crate::out::{say, say_of};
use crate::readiness::READY_WITHIN;
use crate::shop::{Shop, failed};
use crate::stop::STOPS_WITHIN;
use clap::ValueEnum;
use config::{Member, ReplicaName, Roster, Tier};
use futures::future::join_all;
use launch::{Signal, send_signal};
use serve::command_line::Fatal;
use std::time::{Duration, Instant};

const POLL: Duration = Duration::from_millis(50);

/// A step of `reload`. All machines finish one before the next begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum ReloadStep {
    /// Restart catalogs, order and cart replicas.
    Tiers,
    /// Restart frontends.
    Frontends,
}

impl ReloadStep {
    fn as_str(self) -> &'static str {
        match self {
            Self::Tiers => "tiers",
            Self::Frontends => "frontends",
        }
    }
}

/// Restarts the replicas that have read an outdated `env.cfg`, and those that are named, on all machines.
pub(crate) async fn reload(shop: &mut Shop, named: &[ReplicaName]) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    shop.reject_strangers(&roster, named)?;
    shop.reject_lost_data()?;
    reject_unsafe_postgres(roster.store()).await?;
    shop.reject_second_shop(&roster).await?;
    shop.create_directories()?;
    let all = shop.other_machines(&roster);
    let count = all.len();
    let others = shop.install(&roster, all, false).await?;
    let everywhere = async |shop: &mut Shop, step: ReloadStep| {
        run_step(shop, step, named).await?;
        for machine in &others {
            let replicas = named.iter().map(ReplicaName::as_str);
            let arguments: Vec<&str> = ["__reload", step.as_str()].into_iter().chain(replicas).collect();
            machine.bookend(&arguments).await?;
        }
        Ok::<(), Fatal>(())
    };
    everywhere(shop, ReloadStep::Tiers).await?;
    let how = Start { supervise: Supervision::On, opening_stock: None, only: Vec::new() };
    start_here(shop, &roster, &how, false).await?;
    for machine in &others {
        machine.bookend(&["__start"]).await?;
    }
    let is_reached =
        |member: &&Member| shop.is_on_this_machine(member) || others.iter().any(|machine| machine.host == member.host);
    let started: Vec<Member> = roster.members().iter().filter(is_reached).cloned().collect();
    if shop.until_open(&roster, &started).await.is_none() {
        return Err(Fatal::Failed("not all replicas are ready: see the errors above".into()));
    }
    everywhere(shop, ReloadStep::Frontends).await?;
    if others.len() < count {
        return Err(Fatal::Failed("other machines are still using the old env.cfg: see the errors above".into()));
    }
    say("All replicas are ready.");
    shop.warn_of_unfit_certificate(&roster);
    let alarm = shop.stranded(&roster).await;
    shop.raise(&alarm);
    Ok(())
}

/// Restarts the replicas of one step on this machine, one after the other.
pub(crate) async fn run_step(shop: &mut Shop, step: ReloadStep, named: &[ReplicaName]) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    shop.create_directories()?;
    let _lock = shop.lock()?;
    let here = shop.members_here(&roster)?;
    shop.check_data(&roster).await?;
    let before = shop.processes(&here, Supervision::On);
    shop.check_addresses(&here, &before)?;
    let frontends = roster.in_tier(Tier::Frontend).count();
    let concerned = |member: &Member| (member.tier == Tier::Frontend) == (step == ReloadStep::Frontends);
    for (member, before) in here.iter().zip(&before).filter(|(member, _)| concerned(member)) {
        let name = &member.name;
        let is_old = *before != Before::Stopped && shop.has_another_env_cfg(&roster, member).await;
        if named.contains(name) || (is_old && (step == ReloadStep::Tiers || frontends > 1)) {
            shop.restart(std::slice::from_ref(member)).await?;
        } else if is_old {
            let advice = "is the only frontend and is still using the old list of replicas";
            say_of(
                name,
                format_args!("{advice}; `bookend reload {name}` restarts it, which closes the shop for a moment"),
            );
        }
    }
    Ok(())
}

impl Shop {
    pub(crate) async fn has_another_env_cfg(&self, roster: &Roster, member: &Member) -> bool {
        self.state(member).await.is_ok_and(|state| state.roster != roster.digest())
    }

    /// Restarts replicas of this machine at the same moment, which closes the shop until they are ready.
    pub(crate) async fn restart_together(&self, members: &[Member]) -> Result<(), Fatal> {
        let _lock = self.lock()?;
        self.announce_closing(|catalog| members.contains(catalog)).await;
        self.restart(members).await
    }

    /// Restarts replicas, and waits until they are ready.
    async fn restart(&self, members: &[Member]) -> Result<(), Fatal> {
        join_all(members.iter().map(|member| self.replace_process(member)))
            .await
            .into_iter()
            .collect::<Result<(), _>>()?;
        if !self.until_ready(members, READY_WITHIN).await {
            let names = Vec::from_iter(members.iter().map(|member| member.name.as_str())).join(" or ");
            return Err(Fatal::Failed(format!("{names} is not ready; no other replica was restarted")));
        }
        for Member { name, .. } in members {
            say_of(name, format_args!("restarted (pid {})", self.run_dir.replica(name).unwrap_or_default()));
        }
        Ok(())
    }

    async fn replace_process(&self, member: &Member) -> Result<(), Fatal> {
        let name = &member.name;
        let Some(old) = self.run_dir.replica(name) else {
            return Err(Fatal::Failed(format!("{name} is not running: `bookend up` starts it")));
        };
        send_signal(old, Signal::TERM);
        let began = Instant::now();
        while self.run_dir.replica(name) == Some(old) {
            if began.elapsed() > STOPS_WITHIN {
                let seconds = STOPS_WITHIN.as_secs();
                return Err(Fatal::Failed(format!(
                    "{name} did not stop within {seconds} s; no other replica was restarted"
                )));
            }
            tokio::time::sleep(POLL).await;
        }
        if self.run_dir.supervisor(name).is_none() {
            self.run_dir.forget(name);
            self.run_dir.write_address(member).map_err(failed)?;
            self.launch(name, false)?;
        }
        let began = Instant::now();
        while self.run_dir.replica(name).is_none() && began.elapsed() < READY_WITHIN {
            tokio::time::sleep(POLL).await;
        }
        Ok(())
    }
}
