//! `bookend backup`: writes the whole shop into one file while it sells, and checks the file.
//!
//! How a shop is backed up and restored (`docs/design/decisions/0022`):
//!
//! 1. The first frontend that is up starts `bookend backup` when a backup is due (`frontend/operations/src/backups/schedule.rs`).
//! 2. `back_up/export.rs` notes the head of every journal, and reads up to those heads. It runs the queries of
//!    `crates/replica/src/export.rs` directly on local files and PostgreSQL, and sends them over HTTP to other machines.
//! 3. `restore.rs` checks the whole file first. Each tier's `loader.rs` then fills one replica, and the restored catalog takes over
//!    all units.
//! 4. The time of the restore is added to the secrets, to the facts of each database, and to the key of the certificates that the
//!    machines use among themselves. This keeps out any data from before the restore (`crates/serve/src/fence.rs`), and
//!    `start_guard.rs` has the cases in which the launcher refuses to start. The time also changes the ids of later orders from
//!    carts and gift lists.
//!
//! The off-site copy uses the same code to read and to restore. `frontend/operations/src/offsite_copy.rs` starts
//! `offsite_copy/sender.rs` every 30 seconds, and `restore/from_bucket.rs` downloads a chain of files (decision 27).

mod copy_command;
mod export;
mod plan;
mod source;

use crate::data_checks::blocking;
use crate::machine_files::MachineFiles;
use crate::out::{say, warn};
use crate::progress::{Progress, size};

use crate::shop::{Shop, failed};
use backup::directory::{BackupDirectory, BackupFile};
use backup::folder::{UsedFolder, is_same_disk};
use backup::status::{BackupFailure, BackupStage, BackupStatus, StatusWriter};
use backup::{BackupReader, BackupWriter, Header, Recipients};
use clap::Args;
use config::{Roster, Secrets};
use serve::clock;
use serve::command_line::Fatal;
use std::fs::{self, File};
use std::io::{self, BufWriter};
use std::path::{Path, PathBuf};
use std::time::Duration;

pub(crate) use export::{ChangeCursors, PARTS, Sources};

/// The end of a file's name until it is complete and checked.
const UNFINISHED: &str = ".unfinished";
/// An unfinished file that has not grown for this long is from a backup that was killed. A newer one may be another machine's.
const ABANDONED_AFTER: Duration = Duration::from_hours(1);

pub(crate) const NO_KEY: &str = "backups stay on this machine: backup_command gets only encrypted files, and the shop has no key yet. \
    At the desk, open Settings, Backups, and press \"Create a backup key\". Or set `backup_recipient` in env.cfg";

/// The options of the command.
#[derive(Args, Clone, Debug)]
pub(crate) struct BackupArgs {
    /// The folder to save the backup in. If omitted, the backup works like a scheduled one: it goes to `backup_dir`, the oldest
    /// ones there are deleted, and `backup_command` runs
    directory: Option<PathBuf>,
    /// Do not make a backup; just run `backup_command` with the newest one
    #[arg(long, conflicts_with = "directory")]
    only_command: bool,
    /// End with the frontend that has started this process.
    #[arg(long, hide = true)]
    attached: bool,
    /// Neither encrypt nor record the backup. `update.rs` passes this, so its name must not change.
    #[arg(long, hide = true, requires = "directory")]
    for_rollback: bool,
}

impl BackupArgs {
    pub(crate) fn from_directory(directory: PathBuf) -> Self {
        Self { directory: Some(directory), only_command: false, attached: false, for_rollback: false }
    }

    /// The options for a backup that the program restores by itself, without a private key.
    pub(crate) fn unencrypted(directory: PathBuf) -> Self {
        Self { for_rollback: true, ..Self::from_directory(directory) }
    }
}

/// Runs the command.
pub(crate) async fn back_up(shop: Shop, arguments: BackupArgs) -> Result<(), Fatal> {
    if arguments.attached {
        launch::end_with_parent();
    }
    let roster = shop.roster()?;
    let data = shop.paths.root();
    shop.reject_unfinished_restore()?;
    if !shop.has_secrets() {
        shop.reject_lost_data()?;
    }
    if shop.paths.rehearsal().exists() {
        return Err(Fatal::Usage(
            "a rehearsal makes no backups, because they could be mistaken for the real shop's".into(),
        ));
    }
    if shop.paths.outdated().exists() && arguments.directory.is_none() {
        return Err(serve::fence::refusal(&shop.paths));
    }
    clock::watch(&shop.paths);
    if !shop.has_secrets() {
        let data = data.display();
        return Err(Fatal::Usage(format!(
            "there is no shop in {data}: run the command in the shop's folder, or set DATA_DIR"
        )));
    }
    let secrets = Secrets::open(data).map_err(|error| Fatal::Usage(error.to_string()))?;
    let secrets = Secrets { encrypt: roster.spans_machines(), ..secrets };
    let directory = match &arguments.directory {
        Some(path) => BackupDirectory::new(path, secrets.cluster),
        None => BackupDirectory::from_settings(roster.backups(), &shop.paths, secrets.cluster),
    };
    blocking(move || {
        let on_wait = || say("Another backup is running on this machine. Waiting for it to finish.");
        let status = StatusWriter::lock(&shop.paths, on_wait).map_err(at(shop.paths.root()))?;
        let mut attempt = Attempt {
            shop,
            roster,
            secrets,
            directory,
            status,
            is_for_rollback: arguments.for_rollback,
            has_warned: false,
        };
        attempt.record(|status| status.percent = Some(0));
        match arguments.directory {
            Some(_) => attempt.write_file().map(drop),
            None => attempt.run_scheduled(arguments.only_command),
        }
    })
    .await
}

/// Returns the public keys for the backups of a shop whose settings have these `states`, and whose names have this `secret`.
pub(crate) fn saved_keys(roster: &Roster, states: &[String], secret: &str) -> Vec<String> {
    let backup_key = frontend::stored_backup_key(states, secret).unwrap_or_default();
    let target = frontend::stored_offsite_setting(states, secret).unwrap_or_default();
    offsite::saved_keys(&roster.backups().recipients, &backup_key, &target)
}

/// One run of the command. No other runs on this machine meanwhile.
struct Attempt {
    shop: Shop,
    roster: Roster,
    secrets: Secrets,
    directory: BackupDirectory,
    status: StatusWriter,
    is_for_rollback: bool,
    /// Whether it has said that the status can't be written.
    has_warned: bool,
}

impl Attempt {
    /// Does all that `env.cfg` asks for, and records the result for the desk and the alarms.
    fn run_scheduled(&mut self, only_command: bool) -> Result<(), Fatal> {
        let file = if only_command { self.file_to_copy() } else { self.write_and_prune() };
        let done = file.map_err(|error| (BackupStage::File, error));
        let done = done.and_then(|file| self.copy(&file).map_err(|error| (BackupStage::Command, error)));
        let failure = done.as_ref().err().map(|(stage, error)| BackupFailure {
            at_ms: clock::now_ms(),
            stage: *stage,
            reason: error.to_string(),
        });
        self.record(|status| *status = BackupStatus { failure, percent: None, ..status.clone() });
        done.map_err(|(_, error)| error)
    }

    /// Returns the newest file, or a new one if that is from before the key was saved.
    fn file_to_copy(&mut self) -> Result<BackupFile, Fatal> {
        let file = self.newest_file()?;
        if file.is_encrypted || self.recipients(&self.sources()?)?.is_empty() {
            Ok(file)
        } else {
            self.write_and_prune()
        }
    }

    fn newest_file(&self) -> Result<BackupFile, Fatal> {
        let path = self.directory.path();
        // One from the future was made with a wrong clock.
        let files = self.directory.list().map_err(at(path))?;
        let newest = files.into_iter().min_by_key(|file| file.at_ms > clock::now_ms());
        newest.ok_or_else(|| Fatal::Failed(format!("{} has no backup yet: run `bookend backup`", path.display())))
    }

    fn write_file(&mut self) -> Result<BackupFile, Fatal> {
        self.reject_lost_folder()?;
        let folder = self.directory.path().to_owned();
        fs::create_dir_all(&folder).map_err(at(&folder))?;
        remove_abandoned_files(&folder);
        // The backup has all that was confirmed before its time, so the sources are read afterwards.
        let at_ms = self.free_time();
        let sources = self.sources()?;
        let recipients = self.recipients(&sources)?;
        let is_encrypted = !recipients.is_empty();
        let name = self.directory.name_at(at_ms, is_encrypted);
        let (path, draft) = (folder.join(&name), folder.join(format!("{name}{UNFINISHED}")));
        let output = File::create_new(&draft).map_err(at(&folder))?;
        let written = self.write_and_check(&sources, &recipients, output, &draft, at_ms);
        let header = written.and_then(|header| fs::rename(&draft, &path).map(|()| header).map_err(at(&path)));
        let header = header.inspect_err(|_| drop(fs::remove_file(&draft)))?;
        // Not every file system can sync a directory.
        drop(File::open(&folder).and_then(|folder| folder.sync_all()));

        let file = self.directory.find(&name).ok_or_else(|| failed(format!("{} has disappeared", path.display())))?;
        let file = BackupFile { missing: header.missing, ..file };
        let is_elsewhere = !is_same_disk(&folder, self.shop.paths.root());
        let is_backup_dir = self.is_backup_dir();
        self.record(|status| {
            if is_backup_dir {
                status.folder = UsedFolder::from_path(&folder);
            } else if is_elsewhere || status.other_folder.is_none() {
                status.other_folder = UsedFolder::from_path(&folder);
            }
            status.last = Some(file.clone());
            status.other_disk_ms = is_elsewhere.then_some(at_ms).or(status.other_disk_ms);
        });
        say(format_args!("Backup saved to {} ({}) and verified.", path.display(), size(file.bytes)));
        if !file.missing.is_empty() {
            warn(format_args!(
                "It is missing any recent changes held only by these replicas: {}.",
                file.missing.join(", ")
            ));
        }
        if is_encrypted {
            say("It is encrypted: `bookend restore` needs your key file or recovery file.");
        } else if !self.is_for_rollback {
            say(
                "It is not encrypted and contains the shop's secrets. Before you store a copy elsewhere, create a backup key at the \
                 desk, under Settings, Backups, and back up again.",
            );
        }
        Ok(file)
    }

    fn sources(&self) -> Result<Sources, Fatal> {
        Sources::open(&self.shop, &self.roster, &self.secrets)
    }

    /// Returns the public keys that encrypt the backup. A backup for a rollback has none here, because the update encrypts it.
    fn recipients(&self, sources: &Sources) -> Result<Vec<String>, Fatal> {
        if self.is_for_rollback {
            return Ok(Vec::new());
        }
        Ok(saved_keys(&self.roster, &sources.read_object(frontend::SETTINGS_KEY)?, self.secrets.names.expose()))
    }

    /// Returns the time of a backup that begins now. Names have whole seconds, so this may wait for the next one.
    fn free_time(&self) -> u64 {
        loop {
            let at_ms = clock::now_ms();
            let names = [false, true].map(|is_encrypted| self.directory.name_at(at_ms, is_encrypted));
            if names.iter().all(|name| self.directory.find(name).is_none()) {
                return at_ms;
            }
            std::thread::sleep(Duration::from_millis(1000 - at_ms % 1000));
        }
    }

    fn write_and_check(
        &mut self,
        sources: &Sources,
        keys: &[String],
        output: File,
        draft: &Path,
        at_ms: u64,
    ) -> Result<Header, Fatal> {
        let (recipients, check_key) =
            Recipients::with_check_key(keys).map_err(|error| Fatal::Usage(error.to_string()))?;
        let header = sources.header(at_ms, MachineFiles::read(&self.shop, &self.roster)?.into_backup());
        let folder = draft.parent().unwrap_or(draft);
        let mut writer = BackupWriter::new(BufWriter::new(output), &recipients, &header).map_err(at(folder))?;
        let mut progress = Progress::new("Backing up");
        sources.export(|record, percent| {
            if progress.report(percent) {
                self.record(|status| status.percent = Some(percent));
            }
            writer.write(record).map_err(at(folder))
        })?;
        let output = writer.finish().and_then(|output| output.into_inner().map_err(io::IntoInnerError::into_error));
        output.and_then(|output| output.sync_all()).map_err(at(folder))?;

        let checked =
            BackupReader::new(File::open(draft).map_err(at(draft))?, &check_key).and_then(BackupReader::check);
        checked.map_err(|error| {
            Fatal::Failed(format!(
                "the new backup failed verification and was deleted. Check the disks, then check the data with `bookend catalog \
                 check` and `bookend order check`. The file {error}"
            ))
        })
    }

    /// Writes a backup, and deletes the oldest ones. If that fails, the new one is still good, and a full disk has its own alarm.
    fn write_and_prune(&mut self) -> Result<BackupFile, Fatal> {
        let file = self.write_file()?;
        let directory = self.directory.clone();
        self.record(|status| {
            status.incomplete.push(file.clone());
            status.incomplete.retain(|file| !file.missing.is_empty() && directory.find(&file.name).is_some());
        });
        if clock::jump().is_some() {
            warn("No older backups were deleted, because the clock has jumped ahead: see System, Alarms at the desk.");
            return Ok(file);
        }
        let keep = self.roster.backups().keep;
        // Backups without a replica must not push out all those with it, nor fill the disk if it never returns.
        let keep = if file.missing.is_empty() { keep } else { keep.saturating_mul(2) };
        match self.directory.prune(&file.name, keep) {
            Ok(0) => (),
            Ok(count) => say(format_args!("Deleted {count} of the older backups, keeping the latest {keep}.")),
            Err(error) => {
                warn(format_args!("Older backups in {} can't be deleted: {error}", directory.path().display()));
            }
        }
        Ok(file)
    }

    fn is_backup_dir(&self) -> bool {
        self.roster.backups().directory.as_deref() == Some(self.directory.path())
    }

    /// A script may delete its own folder before each backup, but no folder may change its disk unnoticed.
    fn reject_lost_folder(&self) -> Result<(), Fatal> {
        let path = self.directory.path();
        let is_lost = match self.status.status() {
            // Unless the backups went to the default folder, they went to this one.
            status if crate::old_formats::has_unrecorded_folder(status) => {
                self.is_backup_dir() && !path.exists() && !self.shop.paths.backups().exists()
            }
            BackupStatus { folder: Some(folder), .. } if self.is_backup_dir() => folder.is_gone_from(path),
            BackupStatus { other_folder, .. } => {
                path != self.shop.paths.backups()
                    && other_folder.as_ref().is_some_and(|folder| folder.is_unmounted_from(path))
            }
        };
        if !is_lost {
            return Ok(());
        }
        Err(Fatal::Failed(format!(
            "no backup was made, because the folder of earlier backups is missing from {}. Connect and mount its disk. If you have \
             deleted the folder, create it again. If the disk is gone for good, choose another folder",
            path.display()
        )))
    }

    fn copy(&mut self, file: &BackupFile) -> Result<(), Fatal> {
        let Some(command) = self.roster.backups().command.clone() else { return Ok(()) };
        if !file.is_encrypted {
            return Err(failed(NO_KEY));
        }
        self.record(|status| status.percent = Some(100));
        let folder = self.shop.env_cfg.parent().unwrap_or(Path::new("/"));
        copy_command::run(command.expose(), &self.directory.path().join(&file.name), folder)?;
        say("backup_command succeeded.");
        self.record(|status| status.copied_ms = Some(clock::now_ms()));
        Ok(())
    }

    /// Changes the status. A full data disk must not prevent a backup to another one.
    fn record(&mut self, change: impl FnOnce(&mut BackupStatus)) {
        if !self.is_for_rollback
            && let Err(error) = self.status.update(change)
            && !std::mem::replace(&mut self.has_warned, true)
        {
            warn(format_args!("The backup status can't be recorded for the desk: {error}"));
        }
    }
}

fn remove_abandoned_files(folder: &Path) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        let age = entry.metadata().and_then(|metadata| metadata.modified()).ok().and_then(|time| time.elapsed().ok());
        if name.contains(".bookend") && name.ends_with(UNFINISHED) && age.is_some_and(|age| age > ABANDONED_AFTER) {
            drop(fs::remove_file(entry.path()));
        }
    }
}

/// Converts the error of a write below this path.
fn at(path: &Path) -> impl Fn(io::Error) -> Fatal + '_ {
    move |error| Fatal::Failed(format!("{} can't be written: {error}", path.display()))
}
