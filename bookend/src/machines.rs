//! A shop on several machines: which replicas run here, which machine creates the shop, and the other machines.
//!
//! Each machine has the same `env.cfg` and secrets, and runs its own replicas. Commands reach the others over SSH, unless they
//! are told to act here only.

use crate::machine_files::MachineFiles;
use crate::out::{say, say_of, warn};
use crate::readiness::READY_WITHIN;
use crate::shop::{Shop, failed, failed_at};
use crate::ssh::{Machine, ProgramCopy, SHOPS};
use config::{ClusterId, Host, Member, ReplicaName, Roster, Tier, machines};
use futures::future::join_all;
use serve::command_line::Fatal;
use serve::version::VERSION;
use std::fs;
use std::time::{Duration, Instant};

/// Interval for polling replicas that are starting.
const POLL: Duration = Duration::from_millis(100);

impl Shop {
    /// Whether this machine runs the replica.
    pub(crate) fn is_on_this_machine(&self, member: &Member) -> bool {
        self.address.as_ref() == Some(&member.host) || member.is_here()
    }

    /// Returns the replicas that this machine runs. There may be none if the commands reach the other machines.
    pub(crate) fn members_here(&self, roster: &Roster) -> Result<Vec<Member>, Fatal> {
        let here: Vec<Member> =
            roster.members().iter().filter(|member| self.is_on_this_machine(member)).cloned().collect();
        if here.is_empty() && self.only_here {
            return Err(Fatal::Usage(format!(
                "{} has no replica at any of this machine's addresses. If the machine is behind NAT, give its \
                 address with --machine",
                self.env_cfg.display()
            )));
        }
        Ok(here)
    }

    /// Returns the other machines of the shop, unless this command acts here only.
    pub(crate) fn other_machines(&self, roster: &Roster) -> Vec<Machine> {
        let id = fs::read_to_string(self.paths.secrets().join("cluster.id")).ok();
        let cluster: Option<ClusterId> = id.and_then(|id| id.trim().parse().ok());
        let others = roster.members().iter().filter(|member| !self.only_here && !self.is_on_this_machine(member));
        let mut addresses: Vec<Host> = others.map(|member| member.host.clone()).collect();
        addresses.sort_unstable();
        addresses.dedup();
        addresses.into_iter().map(|host| Machine::new(host, roster.ssh().clone(), cluster)).collect()
    }

    /// Returns the other machine that runs a replica, unless this command acts here only.
    pub(crate) fn machine_of(&self, replica: &ReplicaName) -> Option<Machine> {
        let roster = self.roster().ok()?;
        let host = &roster.member(replica.as_str())?.host;
        self.other_machines(&roster).into_iter().find(|machine| machine.host == *host)
    }

    /// Whether the shop may need an opening stock. Always true on one machine, where [`Self::take_opening_stock`] looks for
    /// existing data.
    ///
    /// On several machines, the machine that creates the secrets creates the shop. A machine that lost its disk has lost the
    /// secrets too, and gets them from another machine: its catalog must not start with a new opening stock.
    ///
    /// # Errors
    /// If the secrets are missing, but the shop exists on another machine or must be created there.
    pub(crate) async fn may_need_opening_stock(&self, roster: &Roster, here: &[Member]) -> Result<bool, Fatal> {
        if !roster.spans_machines() || self.unfinished_stock().exists() {
            return Ok(true);
        }
        if self.has_secrets() {
            return Ok(false);
        }
        let copy = |from: &Host| {
            let data = self.paths.root().display();
            Fatal::Usage(format!(
                "the shop exists on {from}: run `bookend host invite` there and `bookend host join` here, or copy cluster.id \
                 and all .token files from its data directory to {data}"
            ))
        };
        let others = roster.members().iter().filter(|member| !here.contains(member));
        if let Some((member, _)) = others.clone().zip(self.which_answer(others).await).find(|(_, answers)| *answers) {
            return Err(copy(&member.host));
        }
        let env_cfg = fs::read_to_string(&self.env_cfg).map_err(failed_at(&self.env_cfg))?;
        for machine in self.other_machines(roster) {
            // A machine that can't be reached is reported when its replicas are started.
            if machine.has_shop_with_config(&env_cfg).await.unwrap_or(false) {
                return Err(Fatal::Usage(format!(
                    "{} already has a shop with this env.cfg, in the user's {SHOPS}: copy cluster.id and all .token files from \
                     its data directory to {}, or remove that shop to start a new one",
                    machine.host,
                    self.paths.root().display()
                )));
            }
        }
        match roster.in_tier(Tier::Catalog).next() {
            Some(first) if self.only_here && !here.contains(first) => Err(Fatal::Usage(format!(
                "a new shop must be created on the machine that hosts {}, {}: run `bookend up` there first, then \
                 `bookend host invite` there and `bookend host join` here",
                first.name, first.host
            ))),
            _ => Ok(true),
        }
    }

    /// Copies the program and the shop's files to other machines. Returns the machines that could be reached, and prints the
    /// errors of the others. `is_new`: whether the shop is being created, so that no machine has data yet.
    pub(crate) async fn install(
        &self,
        roster: &Roster,
        machines: Vec<Machine>,
        is_new: bool,
    ) -> Result<Vec<Machine>, Fatal> {
        if machines.is_empty() {
            return Ok(machines);
        }
        let program = ProgramCopy::of_this_program(self)?;
        let files = serde_json::to_vec(&MachineFiles::read(self, roster)?).map_err(failed)?;
        let installed = join_all(machines.iter().map(|machine| machine.install(&program, &files, is_new))).await;
        Ok(reached(machines, installed))
    }

    /// Waits until the replicas that were `started` are ready. If others don't answer or have yet to be updated, the started ones
    /// only have to be running: some tiers need replicas on several machines. Returns `None` if a replica is not ready, else
    /// whether all are.
    pub(crate) async fn until_open(&self, roster: &Roster, started: &[Member]) -> Option<bool> {
        let others = roster.members().iter().filter(|member| !started.contains(member));
        let states = join_all(others.clone().map(|member| self.state(member))).await;
        if states.iter().all(|state| state.as_ref().is_ok_and(|state| state.version == VERSION)) {
            return self.until_ready(started, READY_WITHIN).await.then_some(true);
        }
        let began = Instant::now();
        for member in started {
            while self.state(member).await.is_err() {
                if began.elapsed() > READY_WITHIN || self.run_dir.has_ended(&member.name) {
                    return self.until_ready(started, Duration::ZERO).await.then_some(true);
                }
                tokio::time::sleep(POLL).await;
            }
        }
        for (member, _) in others.zip(states).filter(|(_, state)| state.is_err()) {
            say_of(&member.name, format_args!("is not responding at {}", member.host));
        }
        say(
            "The shop is incomplete until all its machines are running. Run `bookend up` again, here or on each of them.",
        );
        Some(false)
    }

    /// Appends the new log lines of these machines to their copies on this machine. Returns the errors.
    pub(crate) async fn fetch_logs(&self, roster: &Roster, machines: &[Machine]) -> Vec<Fatal> {
        let fetch = async |machine: &Machine| {
            fs::create_dir_all(self.paths.logs()).map_err(failed_at(&self.paths.logs()))?;
            for member in roster.members().iter().filter(|member| member.host == machine.host) {
                let log = self.log_of(&member.name);
                machine.fetch_log(member.name.as_str(), &log).await?;
            }
            Ok::<(), Fatal>(())
        };
        join_all(machines.iter().map(fetch)).await.into_iter().filter_map(Result::err).collect()
    }
}

/// Whether the text of an `env.cfg`, which may have mistakes, gives a replica an address that this machine does not have.
pub(crate) fn names_other_machines(env_cfg: &str, own: Option<&Host>) -> bool {
    let address = |line: &str| {
        let (_, value) = line.split('#').next()?.split_once("_ip=")?;
        value.trim().trim_matches(['"', '\'']).parse::<Host>().ok()
    };
    env_cfg.lines().filter_map(address).any(|host| Some(&host) != own && !host.is_here())
}

/// Returns the machines whose command succeeded, and prints the errors of the others.
pub(crate) fn reached(machines: Vec<Machine>, done: Vec<Result<(), Fatal>>) -> Vec<Machine> {
    let is_reached = |(machine, done): (Machine, Result<(), Fatal>)| match done {
        Ok(()) => Some(machine),
        Err(error) => {
            warn(error);
            None
        }
    };
    machines.into_iter().zip(done).filter_map(is_reached).collect()
}

/// Warns of each machine that is a single point of failure, if the shop has several machines.
pub(crate) fn warn_of_needed_machines(roster: &Roster) {
    for machine in machines(roster.members()).iter().filter(|_| roster.spans_machines()) {
        let lost = match machine.stops.as_slice() {
            [] => continue,
            [Tier::Cart] => "carts, lists and accounts stop working",
            _ => "the shop stops selling",
        };
        let tiers: Vec<&str> = machine.stops.iter().map(|tier| tier.as_str()).collect();
        say(format_args!(
            "If {} fails, {lost}: no other machine has enough {} replicas.",
            machine.host,
            tiers.join(" and ")
        ));
    }
}
