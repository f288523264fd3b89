//! `bookend down` and `bookend kill`: stop replicas by their process ids, whatever `env.cfg` says by now.

use crate::autostart;
use crate::machines::{names_other_machines, reached};
use crate::out::{say, say_of, warn};
use crate::shop::Shop;
use config::{Member, ReplicaName, Tier};
use futures::future::join_all;
use launch::{Signal, send_signal};
use serve::command_line::Fatal;
use std::fs;
use std::time::{Duration, Instant};

/// Maximum time in which a replica finishes the requests that it has accepted. After that it is killed.
pub(crate) const STOPS_WITHIN: Duration = Duration::from_secs(10);
const POLL: Duration = Duration::from_millis(50);

/// Stops some replicas of a shop that stays open.
pub(crate) async fn down_only(shop: &Shop, replicas: &[ReplicaName], force: bool) -> Result<(), Fatal> {
    // Only the shop's own program can talk to its replicas.
    crate::other_version::pass_on(shop, std::env::args_os().skip(1))?;
    if !force {
        shop.wait_for_order_copies(replicas).await?;
    }
    down(shop, replicas).await
}

/// Stops these replicas one after the other. Without any, it stops the shop on all its machines.
pub(crate) async fn down(shop: &Shop, replicas: &[ReplicaName]) -> Result<(), Fatal> {
    let is_stopping = |catalog: &Member| match replicas {
        [] => !shop.only_here || shop.is_on_this_machine(catalog),
        named => named.contains(&catalog.name),
    };
    shop.announce_closing(is_stopping).await;
    if replicas.is_empty() {
        return down_anywhere(shop, None).await;
    }
    let mut errors = Vec::new();
    for tier in Tier::START_ORDER.into_iter().rev() {
        for replica in replicas.iter().filter(|replica| replica.tier() == tier) {
            errors.extend(down_anywhere(shop, Some(replica)).await.err());
        }
    }
    shop.describe_handovers(replicas).await;
    let last = errors.pop();
    errors.iter().for_each(warn);
    last.map_or(Ok(()), Err)
}

async fn down_anywhere(shop: &Shop, replica: Option<&ReplicaName>) -> Result<(), Fatal> {
    if let Some((replica, machine)) = replica.and_then(|replica| Some((replica, shop.machine_of(replica)?))) {
        // This machine has waited for the copies, and knows which other replicas stop too.
        return machine.bookend(&["down", "--force", replica.as_str()]).await;
    }
    let mut misses_machines = false;
    let roster = match shop.roster() {
        Ok(roster) => Some(roster),
        Err(mistakes) if shop.env_cfg.exists() && !shop.only_here => {
            warn(format_args!("Stopping only this machine's replicas: {mistakes}"));
            misses_machines = replica.is_none_or(|replica| !shop.run_dir.is_running(replica))
                && fs::read_to_string(&shop.env_cfg)
                    .is_ok_and(|text| names_other_machines(&text, shop.address.as_ref()));
            None
        }
        Err(_) => None,
    };
    // A replica that env.cfg does not name any more may run on any machine.
    let is_elsewhere = replica.is_none_or(|replica| !shop.run_dir.is_running(replica));
    let others = roster.as_ref().filter(|_| is_elsewhere).map_or_default(|roster| shop.other_machines(roster));
    let arguments: Vec<&str> = ["down"].into_iter().chain(replica.map(ReplicaName::as_str)).collect();
    let stopping = join_all(others.iter().map(|machine| machine.bookend(&arguments)));
    let (here, elsewhere) = tokio::join!(down_here(shop, replica), stopping);
    here?;
    let all = others.len();
    let stopped = reached(others, elsewhere);
    if let Some(roster) = &roster {
        // The machines have stopped, which is what the exit status reports.
        shop.fetch_logs(roster, &stopped).await.iter().for_each(warn);
    }
    if misses_machines {
        Err(Fatal::Failed("the shop may still be running on other machines: correct env.cfg and try again".into()))
    } else if stopped.len() < all {
        Err(Fatal::Failed(
            "the shop is still running on other machines, or will start when they boot: see the errors above".into(),
        ))
    } else {
        Ok(())
    }
}

async fn down_here(shop: &Shop, replica: Option<&ReplicaName>) -> Result<(), Fatal> {
    if replica.is_none() {
        autostart::remove(shop)?;
    }
    if !shop.run_dir.exists() {
        say(if shop.env_cfg.exists() { "Nothing is running." } else { "Nothing was stopped." });
        return Ok(());
    }
    let _lock = shop.lock()?;
    let stopped = match replica {
        Some(replica) => shop.stop(vec![replica.clone()]).await,
        None => shop.stop_all().await,
    };
    // A machine that is taken out of the shop is stopped replica by replica, and no later `down` reaches it.
    if stopped > 0 && !shop.is_running() {
        autostart::remove(shop)?;
    }
    match replica {
        Some(replica) if stopped == 0 => say(format_args!("{replica} is not running.")),
        None if stopped == 0 => say("Nothing is running."),
        _ => {}
    }
    if replica.is_none() {
        shop.warn_of_unsent_changes();
    }
    Ok(())
}

/// Kills a replica; its supervisor restarts it.
pub(crate) async fn kill(shop: &Shop, replica: &ReplicaName) -> Result<(), Fatal> {
    if let Some(machine) = shop.machine_of(replica) {
        return machine.bookend(&["kill", replica.as_str()]).await;
    }
    let Some(pid) = shop.run_dir.replica(replica) else {
        return Err(Fatal::Failed(format!("{replica} is not running: `bookend status` shows which replicas are")));
    };
    if !send_signal(pid, Signal::KILL) {
        return Err(Fatal::Failed(format!("{replica} (pid {pid}) has already exited, or belongs to another user")));
    }
    say_of(replica, format_args!("killed (pid {pid})"));
    Ok(())
}

impl Shop {
    /// Stops a shop that this command starts again with the same settings. If it is killed first, the next boot does that.
    pub(crate) async fn stop_for_restart(&mut self) -> Result<(), Fatal> {
        self.inherit_settings();
        let roster = self.roster()?;
        self.announce_closing(|catalog| !self.only_here || self.is_on_this_machine(catalog)).await;
        let others = self.other_machines(&roster);
        let results = join_all(others.iter().map(|machine| machine.bookend(&["down"]))).await;
        // A machine that is off is no obstacle.
        reached(others, results);
        self.run_dir.create().map_err(crate::shop::failed)?;
        let lock = self.lock()?;
        self.stop_all().await;
        drop(lock);
        if self.only_here && roster.spans_machines() { Ok(()) } else { self.lock_closed(&roster).await.map(drop) }
    }

    /// Stops all replicas, frontends first: a tier stops before the tiers that it calls. Returns how many ran.
    pub(crate) async fn stop_all(&self) -> usize {
        let mut stopped = 0;
        for tier in Tier::START_ORDER.into_iter().rev() {
            let replicas = self.run_dir.replicas().into_iter().filter(|name| name.tier() == tier);
            stopped += self.stop(replicas.collect()).await;
        }
        stopped
    }

    /// Stops these replicas together. Returns how many ran.
    async fn stop(&self, replicas: Vec<ReplicaName>) -> usize {
        let mut stopping = Vec::new();
        for name in replicas {
            // A supervisor passes the signal on.
            if let Some(pid) = self.run_dir.supervisor(&name).or_else(|| self.run_dir.replica(&name)) {
                send_signal(pid, Signal::TERM);
                stopping.push(name);
            } else {
                self.run_dir.forget(&name);
            }
        }
        let (began, all, mut killed) = (Instant::now(), stopping.len(), false);
        while !stopping.is_empty() {
            let (running, ended): (Vec<_>, Vec<_>) =
                stopping.into_iter().partition(|name| self.run_dir.is_running(name));
            for name in ended {
                self.run_dir.forget(&name);
                say_of(name, "stopped");
            }
            if began.elapsed() > STOPS_WITHIN && !killed {
                self.kill_all(&running);
                killed = true;
            }
            stopping = running;
            tokio::time::sleep(POLL).await;
        }
        all
    }

    /// Kills these replicas, their supervisors first, so that none is restarted.
    fn kill_all(&self, replicas: &[ReplicaName]) {
        for name in replicas {
            say_of(name, format_args!("did not stop within {} s: killing it", STOPS_WITHIN.as_secs()));
            for pid in [self.run_dir.supervisor(name), self.run_dir.replica(name)].into_iter().flatten() {
                send_signal(pid, Signal::KILL);
            }
        }
    }
}
