//! The backup of a replica's file before its tables are migrated.
//!
//! `bookend up` backs up the whole shop before an update. A replica that is started in another way, as under Compose, has only this.
//! With PostgreSQL, `bookend create` puts a backup of the whole shop into the same folder.

use crate::database::read_only;
use crate::file_backup::{VERSION, back_up};
use crate::{DataPlace, make_new_files_private};
use config::Paths;
use serve::clock;
use serve::command_line::Fatal;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The environment variable with which a replica migrates without this backup.
pub const NO_MIGRATION_BACKUP: &str = "NO_MIGRATION_BACKUP";
/// How long the backup stays. No erasure of a customer's data reaches it.
const KEPT_FOR: Duration = Duration::from_hours(14 * 24);
const CHECK_INTERVAL: Duration = Duration::from_hours(1);

const SHARED_VERSION: &str = "select version from version";

pub fn migration_backups(paths: &Paths) -> PathBuf {
    paths.root().join("before-update")
}

fn is_declined() -> bool {
    std::env::var_os(NO_MIGRATION_BACKUP).is_some_and(|value| !value.is_empty())
}

impl DataPlace {
    /// Whether PostgreSQL has these tables in an earlier version, and the operator has not declined a backup.
    pub fn needs_shared_backup(&self) -> bool {
        let Some(tables) = self.kind.shared.filter(|_| self.store.is_some() && !is_declined()) else { return false };
        let read = |data: &dyn sql::Data| sql::only(data, SHARED_VERSION, (), |row| row.get::<usize>("version"));
        let version = self.read_only().ok().and_then(|reader| reader.snapshot(read).ok());
        version.is_some_and(|version| version < tables.steps.len())
    }

    /// The backup of this version of the tables. After an interrupted migration, the one from before it is not replaced.
    fn migration_backup(&self, version: usize) -> PathBuf {
        migration_backups(&self.paths).join(format!("{}-{version}.db", self.name))
    }

    /// Backs up a file that has the tables of an earlier version.
    pub(crate) fn back_up_before_migration(&self) -> Result<(), Fatal> {
        if self.store.is_some() || is_declined() {
            return Ok(());
        }
        // If the file can't be read, opening it says why.
        let database = read_only(&self.directory(), self.kind.file).ok();
        let version = database.and_then(|database| database.query_row(VERSION, (), |row| row.get::<_, usize>(0)).ok());
        let Some(version) = version.filter(|version| (1..self.kind.tables.len()).contains(version)) else {
            return Ok(());
        };
        make_new_files_private();
        let file = self.migration_backup(version);
        // An earlier attempt may have left one, and the earlier program may have run since.
        drop(fs::remove_file(&file));
        back_up(&self.directory(), self.kind, &file, |_, _| ()).map_err(|error| {
            Fatal::Failed(format!(
                "{} was not updated, because its backup failed: {error}. Fix that, or set {NO_MIGRATION_BACKUP}=1 to update \
                 without a backup",
                self.name
            ))
        })?;
        tracing::info!(version, file = %file.display(), "backed up the data before migrating its tables");
        Ok(())
    }

    /// Deletes each backup once it is [`KEPT_FOR`] old, now or while this process runs.
    pub(crate) fn expire_migration_backups(&self) {
        for file in
            fs::read_dir(migration_backups(&self.paths)).into_iter().flatten().flatten().map(|entry| entry.path())
        {
            // Without a thread, the next start tries again.
            drop(serve::task::spawn_thread("migration-backup", move || {
                while file.exists() && !is_expired(&file) {
                    std::thread::sleep(CHECK_INTERVAL);
                }
                if is_expired(&file) {
                    drop(fs::remove_file(&file));
                }
            }));
        }
    }
}

fn is_expired(file: &Path) -> bool {
    let age = file.metadata().and_then(|metadata| metadata.modified()).ok().and_then(|time| time.elapsed().ok());
    age > Some(KEPT_FOR) && clock::jump().is_none()
}
