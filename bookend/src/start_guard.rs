//! Refuses a start that would open the wrong shop: a new one in the place of a lost one, a half restored one, or an outdated one.

use crate::data_checks::blocking;
use crate::programs::Programs;
use crate::shell::quoted;
use crate::shop::{Shop, failed, failed_at};
use config::{MembershipSetting, Roster, Secrets, ShopMark};
use futures::future::join_all;
use replica::DataPlace;
use serve::command_line::Fatal;
use serve::fence;
use std::fs;

impl Shop {
    pub(crate) fn mark(&self) -> ShopMark {
        ShopMark::new(&self.env_cfg, &self.paths)
    }

    pub(crate) fn has_secrets(&self) -> bool {
        self.paths.has_secrets()
    }

    pub(crate) fn unfinished_reopening(&self) -> std::path::PathBuf {
        self.paths.root().join("reopening")
    }

    pub(crate) fn reject_unfinished_reopening(&self) -> Result<(), Fatal> {
        if self.unfinished_reopening().exists() {
            return Err(Fatal::Usage("`bookend store reopen` was interrupted: run it again".into()));
        }
        Ok(())
    }

    pub(crate) fn reject_unfinished_restore(&self) -> Result<(), Fatal> {
        if self.interim_backup().exists() {
            return Err(Fatal::Usage("`bookend store accept-loss` was interrupted: run it again".into()));
        }
        if !self.paths.unfinished_restore().exists() {
            return Ok(());
        }
        let data = self.paths.root().display();
        // With the backup's secrets and settings, a sample shop would pass for the real one.
        let way_out = if self.has_secrets() {
            "move that folder and env.cfg elsewhere".to_owned()
        } else {
            format!("delete {}", self.paths.unfinished_restore().display())
        };
        Err(Fatal::Usage(format!(
            "a restore in {data} was interrupted: run `bookend restore` again. To abandon it, {way_out}"
        )))
    }

    /// Refuses a start during a rollback, whose restore would discard the new sales.
    pub(crate) fn reject_unfinished_rollback(&self) -> Result<(), Fatal> {
        if Programs::new(self).current().is_some_and(|current| current.rollback_plan().exists()) {
            return Err(Fatal::Usage("a rollback is unfinished: run `bookend up`".into()));
        }
        Ok(())
    }

    /// Rejects a data directory that has lost its shop. Call it before anything is written there: it may be a mount point.
    ///
    /// A machine that has got the secrets from others gets its data from them too, or from PostgreSQL.
    pub(crate) fn reject_lost_data(&self) -> Result<(), Fatal> {
        self.reject_unfinished_restore()?;
        let has_data_elsewhere =
            || self.roster().is_ok_and(|roster| roster.spans_machines() || roster.store().is_some());
        if !self.databases().is_empty() || self.has_secrets() && has_data_elsewhere() {
            return Ok(());
        }
        let data = self.paths.root().display();
        let advice = if has_data_elsewhere() {
            "\n- If another machine has the shop, run `bookend host invite` there and `bookend host join` here, or copy cluster.id \
             and all .token files from there."
        } else {
            ""
        };
        self.reject_new_shop(&format!(
            "this shop's data is missing from {data}.\n\
             - If its disk is not mounted, or the folder was moved, fix that and run the command again.{advice}"
        ))
    }

    /// Rejects a PostgreSQL that has lost its shop.
    pub(crate) async fn reject_lost_database(&self, roster: &Roster) -> Result<(), Fatal> {
        let Some(address) = roster.store().filter(|_| self.mark().file().is_some()) else { return Ok(()) };
        let places = self.places(roster);
        if !blocking(move || Ok(places.iter().all(DataPlace::is_empty))).await? {
            return Ok(());
        }
        self.reject_new_shop(&format!(
            "this shop's data is missing from {}.\n\
             - Check the store=… line in env.cfg. To move a shop there, use `bookend store copy`.",
            address.public()
        ))
    }

    fn reject_new_shop(&self, reason: &str) -> Result<(), Fatal> {
        let mark = self.mark();
        let Some(file) = mark.file() else { return Ok(()) };
        Err(Fatal::Usage(format!(
            "{reason}\n\
             - If the data is lost, restore the latest backup: bookend restore FILE\n\
             - If you really want to start a new shop, first run: rm {}",
            quoted(&file.to_string_lossy())
        )))
    }

    /// Lets a new shop begin where another has been.
    pub(crate) fn remove_mark(&self) -> Result<(), Fatal> {
        self.mark().file().map_or(Ok(()), |file| fs::remove_file(file).map_err(failed_at(file)))
    }

    /// Rejects data that must not meet the other replicas of `env.cfg`: from before a restore, or of a rehearsal.
    pub(crate) async fn reject_second_shop(&self, roster: &Roster) -> Result<(), Fatal> {
        fence::check(&self.paths)?;
        let reaches_out =
            roster.spans_machines() || roster.store().is_some() || *roster.membership() != MembershipSetting::Static;
        if reaches_out && self.paths.rehearsal().exists() {
            return Err(Fatal::Usage(
                "this is a rehearsal, so its env.cfg must not refer to other machines, PostgreSQL or ZooKeeper. For \
                 a real shop, restore the backup in another folder, without --rehearsal"
                    .into(),
            ));
        }
        if !roster.spans_machines() || !self.has_secrets() {
            return Ok(());
        }
        let secrets = Secrets::open(self.paths.root()).map_err(failed)?;
        let others = roster.members().iter().filter(|member| !self.is_on_this_machine(member));
        let proofs = join_all(others.map(async |member| fence::fetch_proof(&self.http, &member.url()).await)).await;
        if proofs.iter().flatten().any(|proof| proof.outdates(&secrets)) {
            Err(fence::mark_outdated(&self.paths))
        } else {
            Ok(())
        }
    }
}
