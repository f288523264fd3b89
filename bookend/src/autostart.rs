//! Starts the replicas of this machine again when it boots.
//!
//! Two files in the data directory decide that. `autostart` has the owner's choice, and outlasts `down`. `autostart.sh` exists
//! from `up` to `down`, and systemd or cron runs it at boot. Without that script, neither of them is ever called.

mod cron;
mod systemd;

use crate::environment::is_setting;
use crate::out::{say, warn};
use crate::shell::{quoted, quoted_path, write_script};
use crate::shop::{Shop, failed, failed_at};
use clap::ValueEnum;
use config::Roster;
use serve::command_line::Fatal;
use std::fs::{self, File};
use std::io::Write as _;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// The command that the script runs.
pub(crate) const BOOT: &str = "__boot";

/// Whether an open shop starts again when the machine boots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Autostart {
    On,
    Off,
}

impl Autostart {
    fn file(shop: &Shop) -> PathBuf {
        shop.paths.root().join("autostart")
    }

    /// Returns the choice for this machine, if one was made.
    fn load(shop: &Shop) -> Option<Self> {
        Self::from_str(fs::read_to_string(Self::file(shop)).ok()?.trim(), false).ok()
    }

    fn save(self, shop: &Shop) -> Result<(), Fatal> {
        let text = match self {
            Self::On => "on\n",
            Self::Off => "off\n",
        };
        fs::write(Self::file(shop), text).map_err(failed_at(&Self::file(shop)))
    }
}

/// What systemd or cron is told about a shop.
#[derive(Debug)]
struct Entry {
    /// Differs between the shops of one user.
    name: String,
    script: PathBuf,
}

impl Entry {
    fn new(shop: &Shop) -> Self {
        let data = shop.paths.root();
        let hash = blake3::hash(data.as_os_str().as_encoded_bytes()).to_hex();
        Self { name: format!("bookend-{}", &hash[..8]), script: script_path(shop) }
    }
}

/// The script that exists while the shop is to start at boot.
pub(crate) fn script_path(shop: &Shop) -> PathBuf {
    shop.paths.root().join("autostart.sh")
}

/// `bookend host autostart`.
pub(crate) fn choose(shop: &mut Shop, choice: Autostart) -> Result<(), Fatal> {
    shop.only_here = true;
    shop.members_here(&shop.roster()?)?;
    shop.create_directories()?;
    match choice {
        Autostart::On if shop.is_running() => install(shop)?,
        Autostart::On => say("After the next `bookend up`, this machine's replicas will start at boot."),
        Autostart::Off => {
            remove(shop)?;
            say("This machine's replicas will not start at boot.");
        }
    }
    choice.save(shop)
}

/// Chooses [`Autostart::On`], unless the owner has made a choice.
pub(crate) fn turn_on_by_default(shop: &Shop) -> Result<(), Fatal> {
    if Autostart::load(shop).is_some() { Ok(()) } else { Autostart::On.save(shop) }
}

/// Lets the running replicas start again at boot, if that is the choice for this machine. A failure is a warning.
pub(crate) fn renew(shop: &Shop) {
    if Autostart::load(shop) == Some(Autostart::On)
        && shop.is_running()
        && let Err(error) = install(shop)
    {
        warn(format_args!("Warning: {error}."));
    }
}

/// Names the command for a machine that would stay away from a shop on several machines.
pub(crate) fn suggest(shop: &Shop, roster: &Roster) {
    if roster.spans_machines() && shop.is_running() && Autostart::load(shop).is_none() {
        say("This machine's replicas will not start at boot. To change that, run `bookend host autostart on`.");
    }
}

/// Keeps the replicas from starting at boot, until [`renew`].
pub(crate) fn remove(shop: &Shop) -> Result<(), Fatal> {
    let entry = Entry::new(shop);
    if !entry.script.exists() {
        return Ok(());
    }
    // Without the script, the shop stays closed even if an entry remains.
    fs::remove_file(&entry.script).map_err(|error| failed(format!("{}: {error}", entry.script.display())))?;
    let _lock = lock_home();
    systemd::remove(&entry);
    cron::remove(&entry);
    Ok(())
}

fn install(shop: &Shop) -> Result<(), Fatal> {
    let entry = Entry::new(shop);
    if entry.script.to_string_lossy().contains(|character: char| character.is_control() || character == '\\') {
        return Err(failed("the shop can't start at boot, because its data path contains a line break or a backslash"));
    }
    write_script(&entry.script, &script(shop)).map_err(failed_at(&entry.script))?;
    let _lock = lock_home();
    let service = match systemd::install(&entry) {
        Ok(unit) => {
            cron::remove(&entry);
            format!("the systemd user unit {unit}")
        }
        Err(of_systemd) => {
            systemd::remove(&entry);
            cron::install(&entry).map_err(|of_cron| {
                Fatal::Failed(format!(
                    "this machine's replicas will not start at boot ({of_systemd}; {of_cron}). Install cron, or \
                     have root run `loginctl enable-linger` for this user; then run `bookend host autostart on` on \
                     this machine"
                ))
            })?;
            "a line in the user's crontab".to_owned()
        }
    };
    say(format_args!("This machine's replicas will start at boot, using {service}."));
    Ok(())
}

/// The script that starts the replicas as they run now.
fn script(shop: &Shop) -> String {
    let mut variables = shop.running_environment();
    // `backup_command` finds its programs on the path.
    variables.retain(|name, _| is_setting(name) || name == "PATH");
    variables.extend(shop.location());
    let mut lines = vec![
        "#!/bin/sh".to_owned(),
        "# Starts this machine's replicas at boot. `bookend up` writes this file, and `bookend down` removes it."
            .to_owned(),
        "umask 077".to_owned(),
        format!("mkdir -p {}", quoted_path(&shop.paths.logs())),
        format!("exec >>{} 2>&1", quoted_path(&shop.paths.logs().join("autostart.log"))),
    ];
    lines.extend(shop.env_cfg.parent().map(|folder| format!("cd {}", quoted_path(folder))));
    lines.extend(variables.iter().map(|(name, value)| format!("export {name}={}", quoted(value))));
    lines.push(format!("exec {} --here {BOOT}\n", quoted_path(shop.program.path())));
    lines.join("\n")
}

/// Keeps two shops of a user from changing the crontab at once. Some network file systems have no such lock.
fn lock_home() -> Option<File> {
    let home = File::open(std::env::home_dir()?).ok()?;
    home.lock().ok().map(|()| home)
}

/// Runs a program of systemd or cron with this input. Returns its output, or its name and its message.
fn run(command: &mut Command, input: &[u8]) -> Result<Vec<u8>, String> {
    let program = command.get_program().to_string_lossy().into_owned();
    command.env("LC_ALL", "C").stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let output = command.spawn().and_then(|mut child| {
        // If it closes its input, its exit status reports the reason.
        drop(child.stdin.take().map(|mut stdin| stdin.write_all(input)));
        child.wait_with_output()
    });
    let output = output.map_err(|error| format!("{program} can't be run: {error}"))?;
    if output.status.success() {
        return Ok(output.stdout);
    }
    Err(format!("{program} failed: {}", String::from_utf8_lossy(&output.stderr).lines().next().unwrap_or_default()))
}
