//! Processes of the system: their arguments, their environment, and signals to them.

use rustix::process::{Pid, geteuid, kill_process};
use std::fs;
use std::io::ErrorKind;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

pub use rustix::process::Signal;

/// Maximum wait for a process that is in the middle of an `exec`.
const EXEC_TIMEOUT: Duration = Duration::from_secs(2);
/// Delay before the arguments of a process are read again.
const RETRY_DELAY: Duration = Duration::from_millis(5);
/// Failed checks after which a process counts as another program.
const MAX_MISMATCHES: u32 = 4;

/// Sends a signal to a process; returns false when there is none with this id.
pub fn send_signal(pid: u32, signal: Signal) -> bool {
    pid_of(pid).is_some_and(|pid| kill_process(pid, signal).is_ok())
}

fn pid_of(pid: u32) -> Option<Pid> {
    Pid::from_raw(i32::try_from(pid).ok()?)
}

/// Whether a process runs, and `check` accepts its arguments.
///
/// During an `exec`, Linux shows empty or truncated arguments and variables. So a failed check of a running process is repeated.
pub(crate) fn check_arguments(pid: u32, check: impl Fn(&[String]) -> bool) -> bool {
    let (began, mut mismatches) = (Instant::now(), 0);
    loop {
        let arguments = arguments(pid);
        if check(&arguments) {
            return true;
        }
        mismatches += u32::from(!arguments.is_empty() && !is_busy(pid));
        // Zombies and kernel threads have no arguments either, but they also have no program.
        let has_program = fs::read_link(format!("/proc/{pid}/exe")).is_ok();
        if !has_program || mismatches == MAX_MISMATCHES || began.elapsed() > EXEC_TIMEOUT {
            return false;
        }
        std::thread::sleep(RETRY_DELAY);
    }
}

/// Whether a process wants a processor or the disk. On a loaded machine it can wait for them in the middle of an `exec`.
fn is_busy(pid: u32) -> bool {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).unwrap_or_default();
    stat.rsplit_once(") ").is_some_and(|(_, rest)| rest.starts_with(['R', 'D']))
}

/// Returns the arguments of a process; none when it does not exist any more.
fn arguments(pid: u32) -> Vec<String> {
    if has_proc() {
        return zero_terminated(&format!("/proc/{pid}/cmdline"));
    }
    let listed = Command::new("ps").args(["-ww", "-o", "args=", "-p", &pid.to_string()]).output();
    let listed = listed.map_or_default(|output| String::from_utf8_lossy(&output.stdout).into_owned());
    listed.split_whitespace().map(str::to_owned).collect()
}

/// Returns the environments of the processes that have this argument, as far as the system shows them to this user.
pub(crate) fn environments_with_argument(argument: &str) -> impl Iterator<Item = Vec<String>> {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    entries
        .filter_map(|entry| entry.file_name().to_str()?.parse().ok())
        .filter(move |pid| arguments(*pid).iter().any(|word| word == argument))
        .map(|pid| zero_terminated(&format!("/proc/{pid}/environ")))
}

/// Whether a process has this variable in its environment; true where the system does not tell.
pub(crate) fn has_variable(pid: u32, name: &str, value: &Path) -> bool {
    let assignment = format!("{name}={}", value.display());
    !has_proc() || zero_terminated(&format!("/proc/{pid}/environ")).contains(&assignment) || hides_variables(pid)
}

/// Whether a process of this user hides its environment. One with a capability does, such as a service that may listen at port 80.
fn hides_variables(pid: u32) -> bool {
    let is_own = fs::metadata(format!("/proc/{pid}")).is_ok_and(|process| process.uid() == geteuid().as_raw());
    is_own && fs::read(format!("/proc/{pid}/environ")).is_err_and(|error| error.kind() == ErrorKind::PermissionDenied)
}

fn has_proc() -> bool {
    Path::new("/proc/self/cmdline").exists()
}

fn zero_terminated(path: &str) -> Vec<String> {
    let bytes = fs::read(path).unwrap_or_default();
    bytes.split(|byte| *byte == 0).map(|text| String::from_utf8_lossy(text).into_owned()).collect()
}
