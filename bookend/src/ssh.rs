//! Commands on another machine of the shop, through the program `ssh`.
//!
//! The machine needs nothing but an SSH server: the program and its files are copied to a directory in the user's home.

mod program;
mod session;

pub(crate) use program::ProgramCopy;

use crate::environment::SETTINGS;
use crate::out::say_of;
use crate::shell::quoted;
use crate::shop::{failed, failed_at};
use config::{ClusterId, Host, ReplicaName, Ssh};
use serve::command_line::Fatal;
use std::fs::File;
use std::io::{BufWriter, Write as _};
use std::path::Path;

/// The directory of all shops, in the home of the user.
pub(crate) const SHOPS: &str = ".local/share/bookend";
/// The exit status if a log is shorter than its copy here.
const ROTATED: i32 = 3;
/// The exit status if no replica has a database.
const NO_DATA: i32 = 4;

/// Another machine of the shop.
#[derive(Clone, Debug)]
pub(crate) struct Machine {
    pub(crate) host: Host,
    ssh: Ssh,
    /// The shop's directory, in the home of the user.
    directory: String,
}

/// Whether the shop's directory on a machine has the database of any replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ShopData {
    Absent,
    Present,
}

impl Machine {
    /// Creates the handle for a machine of the shop with this id. Without an id, only [`Self::has_shop_with_config`] is useful.
    pub(crate) fn new(host: Host, ssh: Ssh, cluster: Option<ClusterId>) -> Self {
        let cluster = cluster.map_or_else(|| "new".to_owned(), |id| id.to_string()[..8].to_owned());
        let directory = format!("{SHOPS}/{cluster}-{host}");
        Self { host, ssh, directory }
    }

    /// Returns a script that links the shop's directory to the one from when `env.cfg` had this machine's IP address instead of its
    /// name. The data is there.
    fn link_earlier_directory(&self) -> String {
        let Some(prefix) = self.directory.strip_suffix(&self.host.to_string()).filter(|_| self.host.is_name()) else {
            return String::new();
        };
        let link = |ip: &std::net::IpAddr| {
            let (new, old) = (quoted(&self.directory), quoted(&format!("{prefix}{ip}")));
            format!("[ -e {new} ] || [ ! -d {old} ] || ln -s \"$PWD\"/{old} {new}; ")
        };
        self.host.addresses().iter().map(link).collect::<Vec<_>>().concat()
    }

    /// The beginning of a script: it enters the shop's directory, and sets the environment of the program.
    fn enter(&self) -> String {
        let set = |name: &str| Some(format!(" {name}={}", quoted(&std::env::var(name).ok()?)));
        let settings: String = SETTINGS.into_iter().filter_map(set).collect();
        let (directory, host) = (quoted(&self.directory), &self.host);
        format!(
            "cd {directory} 2>/dev/null || {{ echo \"the replicas on {host} are not started over SSH: run the command there, \
             with --here\" >&2; exit 1; }}; export ENV_CFG=env.cfg DATA_DIR=data MACHINE_IP={host}{settings}"
        )
    }

    /// A script that runs the shop's program with these arguments.
    fn script(&self, arguments: &[&str]) -> String {
        let arguments: Vec<String> = arguments.iter().map(|argument| quoted(argument)).collect();
        format!("{}; ./bookend {}", self.enter(), arguments.join(" "))
    }

    /// Runs a command of `bookend` on the machine, for that machine only, and shows what it prints.
    ///
    /// # Errors
    /// If the machine can't be reached, or the command fails.
    pub(crate) async fn bookend(&self, arguments: &[&str]) -> Result<(), Fatal> {
        self.run_and_show(&self.script(&[&["--here"], arguments].concat())).await
    }

    /// Checks the data of a replica on the machine, and shows the result.
    pub(crate) async fn check_replica(&self, name: &ReplicaName) -> Result<(), Fatal> {
        self.run_and_show(&self.script(&[name.tier().as_str(), "check", "--name", name.as_str()])).await
    }

    async fn run_and_show(&self, script: &str) -> Result<(), Fatal> {
        let show = |line: &[u8]| {
            say_of(&self.host, String::from_utf8_lossy(line).trim_end());
            Ok(())
        };
        self.check(self.run_script(script, &[], show).await?)
    }

    fn check(&self, status: i32) -> Result<(), Fatal> {
        match status {
            0 => Ok(()),
            _ => Err(Fatal::Failed(format!("the command failed on {}: see the error above", self.host))),
        }
    }

    /// Runs a script on the machine with this input, and returns its exit status and its output.
    async fn output_of(&self, script: &str, input: &[u8]) -> Result<(i32, String), Fatal> {
        let mut output = Vec::new();
        let status = self.run_script(script, input, |line| output.write_all(line)).await?;
        Ok((status, String::from_utf8_lossy(&output).into_owned()))
    }

    /// Runs a script that has to succeed, and returns its output.
    async fn run(&self, script: &str, input: &[u8]) -> Result<String, Fatal> {
        let (status, output) = self.output_of(script, input).await?;
        self.check(status).map(|()| output)
    }

    /// Runs a script, writes its output to `file` as it arrives, and returns its exit status.
    async fn download(&self, script: &str, file: &File) -> Result<i32, Fatal> {
        let mut writer = BufWriter::new(file);
        let status = self.run_script(script, &[], |bytes| writer.write_all(bytes)).await?;
        writer.flush().map_err(failed)?;
        Ok(status)
    }

    /// Returns whether the machine has data of a shop with this `env.cfg`, whose secrets this machine does not have.
    pub(crate) async fn has_shop_with_config(&self, env_cfg: &str) -> Result<bool, Fatal> {
        let files = self.run(&format!("cat {SHOPS}/*/env.cfg 2>/dev/null; exit 0"), &[]).await?;
        Ok(files.contains(env_cfg))
    }

    /// Looks for the databases of replicas in the shop's directory there. Prints nothing.
    ///
    /// # Errors
    /// If the machine can't be reached.
    pub(crate) async fn shop_data(&self) -> Result<ShopData, Fatal> {
        let script = format!("set -- {}/data/*/*.db; [ -e \"$1\" ] || exit {NO_DATA}", quoted(&self.directory));
        match self.output_of(&script, &[]).await? {
            (NO_DATA, _) => Ok(ShopData::Absent),
            (status, _) => self.check(status).map(|()| ShopData::Present),
        }
    }

    /// Creates the directory of a machine without data, so that its replicas can be started.
    pub(crate) async fn add(&self) -> Result<(), Fatal> {
        self.run(&format!("mkdir -p {}/data", quoted(&self.directory)), &[]).await.map(drop)
    }

    /// Copies the program and the files of the shop, as JSON, to the machine.
    ///
    /// # Errors
    /// Also if `is_new` is false and the machine has no data in the shop's directory. The data may be elsewhere, and the units
    /// of a catalog that starts without its data can't be sold.
    pub(crate) async fn install(&self, program: &ProgramCopy, files: &[u8], is_new: bool) -> Result<(), Fatal> {
        if is_new {
            self.add().await?;
        }
        self.install_program(program).await?;
        self.run(&self.script(&["--here", "__receive"]), files).await.map(drop)
    }

    /// Copies a file to the shop's directory there.
    pub(crate) async fn copy(&self, file: &Path, name: &str) -> Result<(), Fatal> {
        let bytes = std::fs::read(file).map_err(|error| Fatal::Usage(format!("{}: {error}", file.display())))?;
        self.run(&format!("cd {} && cat >{}", quoted(&self.directory), quoted(name)), &bytes).await.map(drop)
    }

    /// Appends the new part of a replica's log to `log`, the copy on this machine.
    pub(crate) async fn fetch_log(&self, name: &str, log: &Path) -> Result<(), Fatal> {
        loop {
            let copy = File::options().create(true).append(true).open(log).map_err(failed_at(log))?;
            let copied_bytes = copy.metadata().map_err(failed_at(log))?.len();
            let script = format!(
                "cd {}/data/logs 2>/dev/null && [ -f {name}.log ] || exit 0; \
                 [ \"$(wc -c <{name}.log)\" -ge {copied_bytes} ] || exit {ROTATED}; tail -c +{} {name}.log",
                quoted(&self.directory),
                copied_bytes + 1
            );
            let status = self.download(&script, &copy).await?;
            if status != ROTATED {
                return self.check(status);
            }
            File::create(log).map_err(failed_at(log))?;
        }
    }

    /// Backs up a replica on the machine, and writes the backup to `file`. The machine keeps no copy.
    pub(crate) async fn fetch_backup(&self, name: &ReplicaName, file: &File) -> Result<(), Fatal> {
        let script = format!(
            "{}; draft=$(mktemp -d data/backup-XXXXXX) || exit 1; trap 'rm -r $draft' EXIT; trap 'exit 1' HUP INT PIPE TERM; \
             ./bookend {} backup --name {name} $draft >/dev/null && cat $draft/{name}.db",
            self.enter(),
            name.tier().as_str()
        );
        self.check(self.download(&script, file).await?)
    }
}
