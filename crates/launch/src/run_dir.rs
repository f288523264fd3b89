//! The directory `run` of a shop: the process ids of its replicas and their supervisors, and a lock.
//!
//! A process id in a file is believed only if the process has the right arguments and was started for this data directory:
//! the system uses ids again, and no other process may be stopped.

use crate::process::{check_arguments, environments_with_argument, has_variable};
use config::{Member, Paths, ReplicaName, Tier, path_error};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

/// First argument of a supervisor, before the name of its replica.
pub const SUPERVISE: &str = "__supervise";

/// First argument of a replica without a supervisor, before its name. It becomes the replica after it has written its id.
pub const ALONE: &str = "__run";

/// The process ids of one shop.
#[derive(Clone, Debug)]
pub struct RunDir {
    directory: PathBuf,
    data: PathBuf,
}

/// While this lives, no other launcher starts or stops replicas of the shop.
#[derive(Debug)]
pub struct RunLock(#[expect(dead_code, reason = "the lock ends when the file is closed")] File);

impl RunDir {
    /// The directory of the shop whose data is here. The path has to be the one that its processes have in `DATA_DIR`.
    pub fn new(paths: &Paths) -> Self {
        Self { directory: paths.run(), data: paths.root().to_owned() }
    }

    /// Creates the directory.
    pub fn create(&self) -> io::Result<()> {
        fs::create_dir_all(&self.directory).map_err(|error| path_error(&self.directory, &error))
    }

    /// Whether any launcher has used it yet.
    pub fn exists(&self) -> bool {
        self.directory.is_dir()
    }

    /// Waits until no other launcher holds the lock, and takes it. Calls `on_wait` first where it has to wait.
    ///
    /// # Errors
    /// When the file of the lock can't be written.
    pub fn lock(&self, on_wait: impl FnOnce()) -> io::Result<RunLock> {
        let path = self.directory.join("lock");
        // `down` has to work on a disk that has become read-only.
        let file = File::create(&path).or_else(|error| File::open(&path).map_err(|_| path_error(&path, &error)))?;
        if file.try_lock().is_err() {
            on_wait();
            file.lock()?;
        }
        Ok(RunLock(file))
    }

    /// Returns the process id of a running replica.
    pub fn replica(&self, name: &ReplicaName) -> Option<u32> {
        self.process(&format!("{name}.pid"), &[&["serve", "--name", name.as_str()], &[ALONE, name.as_str()]])
    }

    /// Returns the process id of a replica's supervisor.
    pub fn supervisor(&self, name: &ReplicaName) -> Option<u32> {
        self.process(&format!("{name}.supervisor.pid"), &[&[SUPERVISE, name.as_str()]])
    }

    /// Whether the replica or its supervisor runs.
    pub fn is_running(&self, name: &ReplicaName) -> bool {
        self.replica(name).or_else(|| self.supervisor(name)).is_some()
    }

    /// Whether a replica was started, and both its process and its supervisor have since exited or been killed.
    pub fn has_ended(&self, name: &ReplicaName) -> bool {
        let files = [format!("{name}.supervisor.pid"), format!("{name}.pid")];
        let started = files.iter().any(|file| self.directory.join(file).symlink_metadata().is_ok());
        started && !self.is_running(name)
    }

    /// Writes the process id of a replica.
    pub fn write_replica(&self, name: &ReplicaName, pid: u32) -> io::Result<()> {
        write_whole(&self.directory.join(format!("{name}.pid")), &pid.to_string())
    }

    /// Writes the process id of a replica's supervisor.
    pub fn write_supervisor(&self, name: &ReplicaName, pid: u32) -> io::Result<()> {
        write_whole(&self.directory.join(format!("{name}.supervisor.pid")), &pid.to_string())
    }

    /// Writes the address at which a replica is started.
    pub fn write_address(&self, member: &Member) -> io::Result<()> {
        write_whole(&self.directory.join(format!("{}.address", member.name)), &address(member))
    }

    /// Returns a replica with the address at which it was started.
    pub fn started_member(&self, name: &ReplicaName) -> Option<Member> {
        let address = read(&self.directory.join(format!("{name}.address")))?;
        let (host, port) = address.trim().split_once(' ')?;
        let (host, port) = (host.parse().ok()?, port.parse().ok()?);
        Some(Member { name: name.clone(), tier: name.tier(), letter: name.letter(), host, port })
    }

    /// Returns the address at which a replica was started, if it differs from the one in `env.cfg`.
    pub fn other_address(&self, member: &Member) -> Option<String> {
        let started = read(&self.directory.join(format!("{}.address", member.name)))?;
        (started.trim() != address(member)).then(|| started.trim().replace(' ', " port "))
    }

    /// Deletes the process ids of a replica that has ended.
    pub fn forget(&self, name: &ReplicaName) {
        for file in ["pid", "supervisor.pid", "address"] {
            // The file may not exist.
            drop(fs::remove_file(self.directory.join(format!("{name}.{file}"))));
        }
    }

    /// Returns all replicas that have left a process id, in the order in which they are stopped.
    pub fn replicas(&self) -> Vec<ReplicaName> {
        let names = fs::read_dir(&self.directory).into_iter().flatten().flatten().filter_map(|entry| {
            let path = entry.path();
            let name = path.file_name()?.to_str()?.split('.').next()?;
            path.extension().is_some_and(|extension| extension == "pid").then(|| name.parse().ok())?
        });
        let mut names: Vec<ReplicaName> = names.collect();
        let stop_order = |name: &ReplicaName| Tier::START_ORDER.iter().rev().position(|tier| *tier == name.tier());
        names.sort_by_key(|name| (stop_order(name), name.clone()));
        names.dedup();
        names
    }

    /// Returns the id in `file` if that process belongs to this shop and has one of these sequences of arguments.
    fn process(&self, file: &str, commands: &[&[&str]]) -> Option<u32> {
        let pid = read(&self.directory.join(file))?.trim().parse().ok()?;
        let is_ours = |arguments: &[String]| {
            commands.iter().any(|command| arguments.windows(command.len()).any(|some| some == *command))
                && has_variable(pid, "DATA_DIR", &self.data)
        };
        check_arguments(pid, is_ours).then_some(pid)
    }
}

/// Returns `env.cfg` and the data directory of each shop that has a supervisor on this machine. Finds none except on Linux.
pub fn running_shops() -> BTreeSet<(PathBuf, PathBuf)> {
    let paths = |variables: Vec<String>| {
        let path = |start: &str| variables.iter().find_map(|variable| variable.strip_prefix(start)).map(PathBuf::from);
        path("ENV_CFG=").zip(path("DATA_DIR="))
    };
    environments_with_argument(SUPERVISE).filter_map(paths).collect()
}

fn address(member: &Member) -> String {
    format!("{} {}", member.host, member.port)
}

/// Replaces a file in one step: a reader never sees half a number.
///
/// On a full disk it becomes a symbolic link with the text as its target, which needs no block.
fn write_whole(path: &Path, text: &str) -> io::Result<()> {
    if fs::read_to_string(path).is_ok_and(|current| current.trim() == text) {
        return Ok(());
    }
    let mut new = path.as_os_str().to_owned();
    // A launcher and the process that it has started write the same file.
    new.push(format!(".{}.new", std::process::id()));
    let as_link = |error| fs::remove_file(&new).and_then(|()| symlink(text, &new)).or(Err(error));
    // A killed process may have left a link.
    drop(fs::remove_file(&new));
    let result = fs::write(&new, format!("{text}\n")).or_else(as_link).and_then(|()| fs::rename(&new, path));
    result.map_err(|error| path_error(path, &error))
}

fn read(path: &Path) -> Option<String> {
    fs::read_link(path).map(|text| text.display().to_string()).or_else(|_| fs::read_to_string(path)).ok()
}

#[cfg(test)]
mod tests {
    use super::RunDir;
    use config::Paths;
    use std::process::{Command, Stdio};

    #[test]
    fn a_process_id_is_believed_only_of_the_right_process() {
        let data = tempfile::tempdir().expect("a directory");
        let run = RunDir::new(&Paths::new(data.path()));
        run.create().expect("it can be written");
        let name = "orderB".parse().expect("a name");
        run.write_replica(&name, std::process::id()).expect("written");
        assert_eq!((run.replica(&name), run.has_ended(&name)), (None, true), "this test is no replica");

        let mut command = Command::new("sh");
        command.args(["-c", "read line", "serve", "--name", "orderB"]).stdin(Stdio::piped());
        let mut other = command.env("DATA_DIR", "/elsewhere").spawn().expect("sh can be run");
        run.write_replica(&name, other.id()).expect("written");
        assert!(!cfg!(target_os = "linux") || run.replica(&name).is_none(), "it serves another shop");
        let mut ours = command.env("DATA_DIR", data.path()).spawn().expect("sh can be run");
        run.write_replica(&name, ours.id()).expect("written");
        assert_eq!(run.replica(&name), Some(ours.id()));
        assert_eq!(run.replicas(), std::slice::from_ref(&name));
        for child in [&mut other, &mut ours] {
            drop(child.stdin.take());
            child.wait().expect("it ends");
        }
        assert!(!run.is_running(&name));
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn a_replica_is_found_while_its_process_changes_the_program() {
        let data = tempfile::tempdir().expect("a directory");
        let run = RunDir::new(&Paths::new(data.path()));
        run.create().expect("it can be written");
        let name = "orderB".parse().expect("a name");
        let mut command = Command::new("sh");
        command.args(["-c", "exec sh -c 'read line' serve --name orderB", super::ALONE, "orderB"]);
        command.env("DATA_DIR", data.path()).stdin(Stdio::piped());
        for _ in 0..20 {
            let mut child = command.spawn().expect("sh can be run");
            run.write_replica(&name, child.id()).expect("written");
            let misses = (0..100).filter(|_| run.replica(&name).is_none()).count();
            drop(child.stdin.take());
            child.wait().expect("it ends");
            assert_eq!(misses, 0);
        }
    }

    #[test]
    fn frontends_stop_before_the_tiers_that_they_ask() {
        let data = tempfile::tempdir().expect("a directory");
        let run = RunDir::new(&Paths::new(data.path()));
        run.create().expect("it can be written");
        for name in ["catalogB", "catalogA", "orderA", "frontend", "cartA"] {
            run.write_replica(&name.parse().expect("a name"), 1).expect("written");
        }
        let names: Vec<String> = run.replicas().iter().map(ToString::to_string).collect();
        assert_eq!(names, ["frontend", "cartA", "orderA", "catalogA", "catalogB"]);
    }
}
