//! Starts the replicas of this machine that are not running, for `up`, `reload` and the start at boot.

use crate::out::say_of;
use crate::readiness::READY_WITHIN;
use crate::shop::{Shop, failed};
use clap::{Args, ValueEnum};
use config::{Member, ReplicaName, Roster, Tier};
use launch::{Signal, send_signal};
use serve::command_line::Fatal;
use std::io::ErrorKind;
use std::net::TcpListener;
use std::path::PathBuf;
use std::time::{Duration, Instant};

/// Interval for polling a process that is starting.
const POLL: Duration = Duration::from_millis(20);

/// How replicas are started.
#[derive(Args, Clone, Debug)]
pub(crate) struct Start {
    /// Restart replicas that exit
    #[arg(long, env = "SUPERVISE", default_value = "on", value_name = "on|off")]
    pub(crate) supervise: Supervision,
    /// Opening stock for a new shop, in the format used by `bookend catalog import` [default: a few hundred classics]
    #[arg(long = "stock", env = "SEED", value_name = "FILE")]
    pub(crate) opening_stock: Option<PathBuf>,
    /// The replicas to start; all if it is empty.
    #[arg(skip)]
    pub(crate) only: Vec<ReplicaName>,
}

impl Start {
    pub(crate) fn includes(&self, member: &Member) -> bool {
        self.only.is_empty() || self.only.contains(&member.name)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Supervision {
    On,
    Off,
}

impl Supervision {
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::On => "on",
            Self::Off => "off",
        }
    }
}

/// The state of a replica's process before a command starts the missing replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Before {
    Running,
    /// Running, without the supervisor it should have.
    Unsupervised,
    /// Its supervisor is about to restart it.
    Restarting,
    Stopped,
}

/// Starts the replicas of this machine that are not running. `may_need_opening_stock`: whether the shop needs its opening stock.
pub(crate) async fn start_here(
    shop: &Shop,
    roster: &Roster,
    how: &Start,
    may_need_opening_stock: bool,
) -> Result<(), Fatal> {
    let _lock = shop.lock()?;
    let (here, before) = prepare_here(shop, roster, how, may_need_opening_stock)?;
    shop.start_missing(&here, &before, how.supervise).await?;
    shop.mention_removed_replicas(roster);
    Ok(())
}

/// Checks the ports, and takes the opening stock. Returns the replicas of this machine, and their states.
pub(crate) fn prepare_here(
    shop: &Shop,
    roster: &Roster,
    how: &Start,
    may_need_opening_stock: bool,
) -> Result<(Vec<Member>, Vec<Before>), Fatal> {
    shop.reject_unfinished_rollback()?;
    shop.reject_unfinished_reopening()?;
    let mut here = shop.members_here(roster)?;
    here.retain(|member| how.includes(member));
    let before = shop.processes(&here, how.supervise);
    shop.check_addresses(&here, &before)?;
    shop.check_public_ports(roster, roster)?;
    if may_need_opening_stock && roster.in_tier(Tier::Catalog).next().is_some_and(|first| here.contains(first)) {
        shop.take_opening_stock(roster, how.opening_stock.as_deref())?;
    }
    shop.keep_copy_of_env_cfg();
    Ok((here, before))
}

impl Shop {
    /// Returns the process state of each of these replicas.
    pub(crate) fn processes(&self, members: &[Member], supervise: Supervision) -> Vec<Before> {
        let state = |member: &Member| {
            let is_supervised = self.run_dir.supervisor(&member.name).is_some();
            match self.run_dir.replica(&member.name) {
                Some(_) if is_supervised || supervise == Supervision::Off => Before::Running,
                Some(_) => Before::Unsupervised,
                None if is_supervised => Before::Restarting,
                None => Before::Stopped,
            }
        };
        members.iter().map(state).collect()
    }

    /// Checks that the port of each stopped replica is free, and that running replicas listen at their addresses in `env.cfg`.
    pub(crate) fn check_addresses(&self, members: &[Member], before: &[Before]) -> Result<(), Fatal> {
        let mut problems = Vec::new();
        for (member, before) in members.iter().zip(before) {
            let Member { name, port, .. } = member;
            if *before == Before::Stopped {
                if TcpListener::bind(member.listen_address(true))
                    .is_err_and(|error| error.kind() == ErrorKind::AddrInUse)
                {
                    problems.push(format!(
                        "Port {port}, which {name} needs, is in use by another program: stop that program, or \
                         change {name}_port in {}.",
                        self.env_cfg.display()
                    ));
                }
            } else if let Some(address) = self.run_dir.other_address(member) {
                problems.push(format!(
                    "{name} is running at {address}, but {} now says {} port {port}: run `bookend down` first.",
                    self.env_cfg.display(),
                    member.host
                ));
            }
        }
        if problems.is_empty() { Ok(()) } else { Err(Fatal::Failed(problems.join("\n"))) }
    }

    /// Starts the replicas that are not running, and prints the result for each replica.
    pub(crate) async fn start_missing(
        &self,
        members: &[Member],
        before: &[Before],
        supervise: Supervision,
    ) -> Result<(), Fatal> {
        for (member, before) in members.iter().zip(before) {
            match before {
                Before::Running => {}
                Before::Unsupervised => self.launch(&member.name, true)?,
                Before::Restarting => {
                    if let Some(supervisor) = self.run_dir.supervisor(&member.name) {
                        // Unlike most signals, this one does not end a supervisor that has only just started.
                        send_signal(supervisor, Signal::CONT);
                    }
                }
                Before::Stopped => {
                    self.run_dir.forget(&member.name);
                    self.run_dir.write_address(member).map_err(failed)?;
                    self.launch(&member.name, supervise == Supervision::On)?;
                }
            }
        }
        let began = Instant::now();
        for (member, before) in members.iter().zip(before) {
            let name = &member.name;
            while self.run_dir.replica(name).is_none()
                && !self.run_dir.has_ended(name)
                && began.elapsed() < READY_WITHIN
            {
                tokio::time::sleep(POLL).await;
            }
            let done = match before {
                Before::Running => "already running",
                Before::Unsupervised => "already running, supervised again",
                Before::Restarting => "restarted",
                Before::Stopped => "started",
            };
            match self.run_dir.replica(name) {
                Some(pid) => say_of(name, format_args!("{done} (pid {pid})")),
                None => say_of(name, done),
            }
        }
        Ok(())
    }

    /// Names the running replicas that `env.cfg` no longer has on this machine.
    fn mention_removed_replicas(&self, roster: &Roster) {
        let config = self.env_cfg.display();
        for name in self.run_dir.replicas().into_iter().filter(|name| self.run_dir.is_running(name)) {
            let reason = match roster.member(name.as_str()) {
                Some(member) if self.is_on_this_machine(member) => continue,
                Some(member) => format!("{config} now has it on {}: check {name}_ip", member.host),
                None => format!("no longer in {config}: `bookend down {name}` stops it"),
            };
            say_of(&name, format_args!("still running, but {reason}"));
        }
    }
}
