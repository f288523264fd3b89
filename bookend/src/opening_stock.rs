//! The opening stock: imported once, before the first replica of a new shop starts.

use crate::out::{say, say_of};
use crate::shop::{Shop, failed, failed_at};
use config::{Member, Roster, Tier};
use serve::command_line::Fatal;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

impl Shop {
    /// The marker file that exists from the creation of the shop until its first catalog has the opening stock.
    pub(crate) fn unfinished_stock(&self) -> PathBuf {
        self.paths.root().join("opening-stock.unfinished")
    }

    /// `bookend create`. The secrets show that the shop exists: a catalog that has lost its volume must not get new stock.
    pub(crate) fn create(&mut self, stock: Option<&Path>) -> Result<(), Fatal> {
        if self.has_secrets() && !self.unfinished_stock().exists() {
            say("The shop exists already.");
            return Ok(());
        }
        self.reject_lost_data()?;
        if !self.has_secrets() && !self.databases().is_empty() {
            let directory = self.paths.secrets();
            return Err(Fatal::Usage(format!(
                "this shop has data, but its secrets are missing from {}. Copy cluster.id and all .token files there \
                 from a backup",
                directory.display()
            )));
        }
        let roster = self.roster()?;
        self.create_directories()?;
        self.take_opening_stock(&roster, stock)
    }

    /// Gives the opening stock to the first catalog if no catalog or order replica has data.
    ///
    /// A marker file exists during the import, so that the import is repeated after a crash.
    pub(crate) fn take_opening_stock(&self, roster: &Roster, stock: Option<&Path>) -> Result<(), Fatal> {
        let Some(first) = roster.in_tier(Tier::Catalog).next() else { return Ok(()) };
        let unfinished = self.unfinished_stock();
        let has_data =
            self.databases().iter().any(|directory| !unfinished.exists() || *directory != self.data_of(first));
        if has_data {
            return self.finish_stock();
        }
        if let Some(missing) = stock.filter(|stock| !stock.is_file()) {
            return Err(Fatal::Failed(format!("the opening stock is missing: there is no file {}", missing.display())));
        }
        // With PostgreSQL, this step is part of every start, and the first to open the tables.
        let (action, failure) = if roster.store().is_some() {
            ("is opening its tables in PostgreSQL", "the shop was not opened")
        } else {
            ("is importing the opening stock", "the opening stock could not be imported")
        };
        say_of(&first.name, action);
        fs::write(&unfinished, "").map_err(failed_at(&unfinished))?;
        let mut command = self.program.tier_command(Tier::Catalog);
        command.args(["init", "--name", first.name.as_str()]);
        if let Some(stock) = stock {
            command.arg("--seed").arg(stock);
        }
        if !self.configure(&mut command).status().map_err(failed)?.success() {
            return Err(Fatal::Failed(format!("{failure}: see the error above")));
        }
        self.finish_stock()
    }

    /// Removes the marker file: the first catalog has the opening stock.
    pub(crate) fn finish_stock(&self) -> Result<(), Fatal> {
        match fs::remove_file(self.unfinished_stock()) {
            Err(error) if error.kind() != ErrorKind::NotFound => Err(failed_at(&self.unfinished_stock())(error)),
            _ => Ok(()),
        }
    }

    fn data_of(&self, member: &Member) -> PathBuf {
        self.paths.replica_dir(&member.name)
    }

    /// The directories of catalogs and order replicas that contain a database, whether or not `env.cfg` names them.
    pub(crate) fn databases(&self) -> Vec<PathBuf> {
        let entries = fs::read_dir(self.paths.root()).into_iter().flatten().flatten().map(|entry| entry.path());
        let has_database = |path: &PathBuf| {
            let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
            let files = fs::read_dir(path).into_iter().flatten().flatten();
            (name.starts_with("catalog") || name.starts_with("order"))
                && files.map(|file| file.path()).any(|file| file.extension().is_some_and(|kind| kind == "db"))
        };
        entries.filter(has_database).collect()
    }
}
