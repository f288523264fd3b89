//! Chooses the `env.cfg` of a restored shop, and so its machines.
//!
//! 1. An `env.cfg` that the operator has put there, with the backup's settings for backups and alarms.
//! 2. The backup's, if all its machines are there.
//! 3. The backup's, with all replicas on this machine.
//!
//! A rehearsal gets that of a new shop.

use super::RestoreArgs;
use super::load::absent_tier;
use crate::env_cfg::{DEFAULT, with_free_ports};
use crate::env_cfg_edits::{on_one_machine, with_setting, with_store, with_unattended_settings, without_keys};
use crate::out::warn;
use crate::shop::Shop;
use crate::ssh::{Machine, SHOPS, ShopData};
use backup::ShopFiles;
use config::{ClusterId, Roster, machines};
use futures::future::join_all;
use serve::command_line::Fatal;
use std::fs;
use std::path::Path;

const OLD_MACHINES: &str = "Old machines are locked out if they come back. Before you start one, read \"An old machine returns\" in docs/server/restore.md.";
/// The first line of a rehearsal's `env.cfg`.
const REHEARSAL: &str = "# A rehearsal of a restore.\n";
/// The lowest port of a rehearsal. It is above those of new shops, so that no proxy leads customers there.
const REHEARSAL_PORT: u16 = 9010;

/// Where a shop is restored.
pub(super) struct Placement {
    /// The text of its `env.cfg`.
    pub(super) env_cfg: String,
    pub(super) roster: Roster,
    /// The other machines that `bookend up` can start over SSH.
    others: Vec<Machine>,
    /// What the operator has to know about this choice.
    pub(super) notes: Vec<String>,
}

impl Placement {
    /// Chooses the machines, and changes nothing.
    ///
    /// # Errors
    /// If `env.cfg` is invalid, or another of its machines still has data of the shop.
    pub(super) async fn choose(
        shop: &Shop,
        files: &ShopFiles,
        cluster: ClusterId,
        arguments: &RestoreArgs,
    ) -> Result<Self, Fatal> {
        let own = fs::read_to_string(&shop.env_cfg).ok().filter(|text| !text.starts_with(REHEARSAL));
        let has_real_data = shop.has_secrets() && !shop.paths.rehearsal().exists();
        if arguments.rehearsal && (own.is_some() || has_real_data) {
            let path = if has_real_data { shop.paths.root() } else { &shop.env_cfg };
            return Err(Fatal::Usage(format!(
                "{} belongs to a shop. A rehearsal needs an empty folder: run the command in one, or point ENV_CFG \
                 and DATA_DIR at one",
                path.display()
            )));
        }
        if arguments.rehearsal {
            return Self::from_text(
                shop,
                files,
                REHEARSAL.to_owned() + &with_setting(&with_free_ports(REHEARSAL_PORT), "backup_every", "off"),
            );
        }
        // A package installs the default file, whose comments differ between versions.
        let is_setting = |line: &&str| !line.is_empty() && !line.starts_with('#');
        let own = own.filter(|text| text.lines().filter(is_setting).ne(DEFAULT.lines().filter(is_setting)));
        let is_fixed = own.is_some() || arguments.same_machines;
        let can_write = fs::File::options().append(true).open(&shop.env_cfg).is_ok();
        let (text, notes) = with_unattended_settings(own.as_ref().unwrap_or(&files.env_cfg), &files.env_cfg, can_write);
        let mut placement = Self::choose_machines(shop, files, cluster, arguments, text, is_fixed).await?;
        placement.notes.extend(notes);
        let missing = placement.roster.backups().directory.as_ref().filter(|folder| !folder.exists());
        placement.notes.extend(missing.map(|folder| {
            format!(
                "The backup folder, {}, does not exist here. If it is on another disk, mount that disk now.",
                folder.display()
            )
        }));
        Ok(placement)
    }

    async fn choose_machines(
        shop: &Shop,
        files: &ShopFiles,
        cluster: ClusterId,
        arguments: &RestoreArgs,
        mut text: String,
        is_fixed: bool,
    ) -> Result<Self, Fatal> {
        if let Some(store) = &arguments.store {
            text = with_store(&text, store.clone().address().as_ref());
        }
        let reason = match Self::from_text(shop, files, text.clone()) {
            Err(error) if is_fixed => return Err(error),
            Err(_) => "it has none of the addresses in the backup's env.cfg".into(),
            Ok(placement) => {
                let (placement, silent) = placement.with_other_machines(shop, cluster).await?;
                let silent = silent.join(" and ");
                match (is_fixed, absent_tier(shop, &placement.roster)) {
                    (false, Some(tier)) => format!("the backup's env.cfg has no {tier} replica at its address"),
                    _ if silent.is_empty() => return Ok(placement),
                    (false, None) => format!("{silent} did not respond over SSH"),
                    (true, _) => {
                        return Ok(placement.with_note(format!(
                            "{silent} did not respond over SSH. Add each machine with `bookend host invite`, or \
                             later with `bookend host add ADDRESS`.\n\
                             {OLD_MACHINES}"
                        )));
                    }
                }
            }
        };
        Ok(Self::from_text(shop, files, on_one_machine(&text))?.with_note(format!(
            "All replicas are now on this machine, because {reason}. The shop listens on all interfaces (frontend_ip=0.0.0.0).\n\
             For several machines, restore again in an empty folder: with --same-machines, or with your own env.cfg in the folder.\n\
             {OLD_MACHINES}"
        )))
    }

    /// Parses `env_cfg`. HTTPS is turned off if its files are neither here nor in the backup.
    fn from_text(shop: &Shop, files: &ShopFiles, env_cfg: String) -> Result<Self, Fatal> {
        let roster = Roster::parse(&env_cfg, &shop.env_cfg).map_err(|mistakes| Fatal::Usage(mistakes.to_string()))?;
        let folder = shop.env_cfg.parent().unwrap_or(Path::new("/"));
        let is_missing = |path: &&Path| !path.exists() && !files.beside.keys().any(|name| folder.join(name) == **path);
        let paths = roster.certificate().map(|pair| [pair.certificate.as_path(), pair.key.as_path()]);
        let missing = paths.into_iter().flatten().find(is_missing).map(Path::to_owned);
        let Some(missing) = missing else {
            return Ok(Self { env_cfg, roster, others: Vec::new(), notes: Vec::new() });
        };
        let without_https = Self::from_text(shop, files, without_keys(&env_cfg, &["frontend_cert", "frontend_key"]))?;
        Ok(without_https.with_note(format!(
            "HTTPS is off, because {} is missing. Put it there, and remove the # before frontend_cert and frontend_key in env.cfg.",
            missing.display()
        )))
    }

    /// Finds the other machines that answer over SSH, and returns the addresses of those that do not.
    async fn with_other_machines(mut self, shop: &Shop, cluster: ClusterId) -> Result<(Self, Vec<String>), Fatal> {
        let is_other =
            |machine: &config::Machine<'_>| !machine.members.iter().any(|member| shop.is_on_this_machine(member));
        let others = machines(self.roster.members()).into_iter().filter(is_other);
        let others: Vec<Machine> =
            others.map(|other| Machine::new(other.host.clone(), self.roster.ssh().clone(), Some(cluster))).collect();
        let answers = join_all(
            others.iter().map(async |machine| if shop.only_here { None } else { machine.shop_data().await.ok() }),
        )
        .await;
        let mut silent = Vec::new();
        for (machine, answer) in others.into_iter().zip(answers) {
            match answer {
                None => silent.push(machine.host.to_string()),
                Some(ShopData::Present) if self.roster.store().is_none() => {
                    return Err(Fatal::Usage(format!(
                        "{} still has data for this shop, which is probably newer than the backup. To keep it, \
                         rejoin this machine to the shop instead: see \"A disk is lost\" in docs/server/troubleshooting.md. To go \
                         back to the backup, move the shop's folder out of {SHOPS} there",
                        machine.host
                    )));
                }
                Some(ShopData::Absent | ShopData::Present) => self.others.push(machine),
            }
        }
        Ok((self, silent))
    }

    fn with_note(mut self, note: String) -> Self {
        self.notes.push(note);
        self
    }

    /// Lets `bookend up` start replicas without data on the other machines.
    pub(super) async fn add_machines(&self) {
        for (machine, added) in self.others.iter().zip(join_all(self.others.iter().map(Machine::add)).await) {
            if let Err(error) = added {
                warn(format_args!("{error}. Run `bookend host add {}` before `bookend up`.", machine.host));
            }
        }
    }
}
