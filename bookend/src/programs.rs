//! The programs that a shop keeps in `data/program`. Earlier and later versions read these files, so their names stay.
//!
//! Each is in a numbered folder. The highest one is *current*: the data is of its version. The one before it has the backup for a
//! rollback. An update and a rollback each take effect by renaming one folder, so a killed command leaves one state or the other.

use crate::shop::{Shop, failed, failed_at};
use serve::command_line::Fatal;
use serve::version::VERSION;
use std::convert::Infallible;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

/// Days for which an update can be undone. No erasure reaches its backup.
pub(crate) const ROLLBACK_DAYS: u64 = 14;
/// The space that a copy of the program leaves for the shop.
const SPARE_BYTES: u64 = 200_000_000;

pub(crate) struct Programs {
    directory: PathBuf,
    /// The file of the running program.
    own: PathBuf,
}

/// The folder of one program.
pub(crate) struct KeptProgram(PathBuf);

impl Programs {
    pub(crate) fn new(shop: &Shop) -> Self {
        Self { directory: shop.paths.root().join("program"), own: shop.program.path().into() }
    }

    /// Waits until no other command changes the programs. The lock ends with the result.
    pub(crate) fn lock(&self) -> Result<File, Fatal> {
        let directory = fs::create_dir_all(&self.directory).and_then(|()| File::open(&self.directory));
        directory.and_then(|directory| directory.lock().map(|()| directory)).map_err(failed_at(&self.directory))
    }

    pub(crate) fn current(&self) -> Option<KeptProgram> {
        self.numbers().first().map(|number| self.folder(number))
    }

    /// The current program, unless that is the running one.
    pub(crate) fn other(&self) -> Option<KeptProgram> {
        self.current().filter(|current| !self.is_own(&current.file()))
    }

    /// The program to which a rollback can return.
    pub(crate) fn previous(&self) -> Option<KeptProgram> {
        self.numbers().get(1).map(|number| self.folder(number)).filter(|previous| previous.backup().is_some())
    }

    /// The program that the last rollback has left.
    pub(crate) fn rejected(&self) -> KeptProgram {
        self.folder("rejected")
    }

    /// Whether a file has the running program. Copies keep its time, so that most calls read neither.
    pub(crate) fn is_own(&self, file: &Path) -> bool {
        let hash = |path| io::Result::Ok(blake3::Hasher::new().update_reader(File::open(path)?)?.finalize());
        let compare = || {
            let (own, other) = (self.own.metadata()?, file.metadata()?);
            io::Result::Ok(
                own.len() == other.len() && (own.modified()? == other.modified()? || hash(file)? == hash(&self.own)?),
            )
        };
        compare().unwrap_or(false)
    }

    /// Copies the running program for [`Self::commit`].
    pub(crate) fn stage(&self) -> Result<KeptProgram, Fatal> {
        let staged = self.folder("new");
        staged.remove()?;
        let copy = || {
            let (own, disk) = (self.own.metadata()?, rustix::fs::statvfs(&self.directory)?);
            let needed = own.len() + SPARE_BYTES;
            if disk.f_blocks > 0 && disk.f_bavail.saturating_mul(disk.f_frsize) < needed {
                return Err(io::Error::other(format!("less than {} MB is free", needed / 1_000_000)));
            }
            fs::create_dir(&staged.0)?;
            fs::write(staged.0.join("version"), VERSION)?;
            fs::copy(&self.own, staged.file())?;
            let file = File::open(staged.file())?;
            file.set_modified(own.modified()?)?;
            file.sync_all()?;
            // The disk may be mounted with `noexec`.
            Command::new(staged.file()).arg("--version").output().map(drop)
        };
        copy().inspect_err(|_| drop(staged.remove())).map_err(|error| {
            failed(format!("a copy of the program can't be saved in {}: {error}", self.directory.display()))
        })?;
        Ok(staged)
    }

    /// Makes a staged program the current one. Of the others, only the last one with a backup stays.
    pub(crate) fn commit(&self, staged: &KeptProgram) -> Result<(), Fatal> {
        let numbers = self.numbers();
        self.rename(staged, &self.folder(numbers.first().map_or(1, |highest| highest + 1)))?;
        let previous = numbers.iter().find(|number| self.folder(number).backup().is_some());
        numbers
            .iter()
            .filter(|number| Some(*number) != previous)
            .try_for_each(|number| self.folder(number).remove())?;
        self.rejected().remove()
    }

    /// Makes the previous program the current one.
    pub(crate) fn reject_current(&self) -> Result<(), Fatal> {
        self.rejected().remove()?;
        self.numbers().iter().skip(2).try_for_each(|number| self.folder(number).remove())?;
        self.current().map_or(Ok(()), |current| self.rename(&current, &self.rejected()))
    }

    /// Gives the data to the running program, without a way back.
    pub(crate) fn forget_other(&self) -> Result<(), Fatal> {
        if self.other().is_some() { self.forget_all() } else { Ok(()) }
    }

    /// Removes the oldest first, so that none of them becomes current.
    pub(crate) fn forget_all(&self) -> Result<(), Fatal> {
        self.numbers().iter().rev().try_for_each(|number| self.folder(number).remove())?;
        self.rejected().remove()
    }

    /// Removes the previous program and its backup after [`ROLLBACK_DAYS`].
    pub(crate) fn expire(&self) {
        let age = |previous: &KeptProgram| previous.backup()?.metadata().ok()?.modified().ok()?.elapsed().ok();
        let expired =
            || self.previous().filter(|previous| age(previous) > Some(Duration::from_hours(24 * ROLLBACK_DAYS)));
        let has_clock_jumped =
            self.directory.parent().is_some_and(|data| config::Paths::new(data).clock_jump().exists());
        if !has_clock_jumped
            && let Ok(lock) = File::open(&self.directory)
            && lock.try_lock().is_ok()
            && let Some(previous) = expired()
        {
            // The next call tries again.
            drop(previous.remove());
        }
    }

    /// The numbers of the folders, the highest first.
    fn numbers(&self) -> Vec<u64> {
        let entries = fs::read_dir(&self.directory).into_iter().flatten().flatten();
        let mut numbers: Vec<u64> = entries.filter_map(|entry| entry.file_name().to_str()?.parse().ok()).collect();
        numbers.sort_unstable_by(|a, b| b.cmp(a));
        numbers
    }

    fn folder(&self, name: impl std::fmt::Display) -> KeptProgram {
        KeptProgram(self.directory.join(name.to_string()))
    }

    fn rename(&self, from: &KeptProgram, to: &KeptProgram) -> Result<(), Fatal> {
        fs::rename(&from.0, &to.0).and_then(|()| File::open(&self.directory)?.sync_all()).map_err(failed_at(&to.0))
    }
}

impl KeptProgram {
    pub(crate) fn file(&self) -> PathBuf {
        self.0.join("bookend")
    }

    pub(crate) fn command(&self, shop: &Shop) -> Command {
        let mut command = Command::new(self.file());
        shop.configure(&mut command).envs(shop.location());
        command
    }

    /// Replaces this process with the program. It returns only if that fails.
    pub(crate) fn replace_process(
        &self,
        shop: &Shop,
        arguments: impl IntoIterator<Item = impl AsRef<OsStr>>,
    ) -> Result<Infallible, Fatal> {
        Err(failed_at(&self.file())(self.command(shop).args(arguments).exec()))
    }

    pub(crate) fn version(&self) -> String {
        fs::read_to_string(self.0.join("version")).unwrap_or_default()
    }

    pub(crate) fn backup_directory(&self) -> PathBuf {
        self.0.join("backup")
    }

    /// Its backup. If an interruption has left both a plain and an encrypted file, this is the plain one.
    pub(crate) fn backup(&self) -> Option<PathBuf> {
        let files = fs::read_dir(self.backup_directory()).ok()?.flatten().map(|entry| entry.path());
        files
            .filter(|path| path.extension().is_some_and(|extension| extension == "bookend" || extension == "age"))
            .min()
    }

    pub(crate) fn remove_backup(&self) -> Result<(), Fatal> {
        remove_directory(&self.backup_directory())
    }

    /// The file that exists once it has opened the shop.
    pub(crate) fn success_mark(&self) -> PathBuf {
        self.0.join("opened")
    }

    /// The file with the [`catalog::LaterSales`]. While the current program has it, that program has to restore its backup.
    pub(crate) fn rollback_plan(&self) -> PathBuf {
        self.0.join("rollback.json")
    }

    /// Removes the folder, which loses its number first.
    pub(crate) fn remove(&self) -> Result<(), Fatal> {
        let trash = self.0.with_file_name("trash");
        remove_directory(&trash)?;
        remove_directory(if fs::rename(&self.0, &trash).is_ok() { &trash } else { &self.0 })
    }
}

fn remove_directory(path: &Path) -> Result<(), Fatal> {
    if path.exists() { fs::remove_dir_all(path).map_err(failed_at(path)) } else { Ok(()) }
}
