//! Commands on another machine of the shop, through the program `ssh`.
//!
//! The machine needs nothing but an SSH server: the program and its files are copied to a directory in the user's home.

use crate::out::{say_of, warn};
use crate::shell::quoted;
use crate::shop::{Shop, failed};
use cluster::{ClusterId, Ssh};
use serve::command_line::Fatal;
use std::fs::File;
use std::net::IpAddr;
use std::path::Path;
use std::process::Stdio;
use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncWriteExt as _, BufReader};
use tokio::process::Command;

/// The settings of replicas that come from the environment. `STRIPE_API_URL` is left out on purpose: a simulation is for one machine.
const SETTINGS: [&str; 7] =
    ["FRONTEND_CACHE", "MOST_DATA_MIB", "SHOP_COUNTRY", "SHOP_CURRENCY", "SHOP_URL", "SUPERVISE", "RUST_LOG"];
/// The directory of all shops, in the home of the user.
pub(crate) const SHOPS: &str = ".local/share/bookend";
/// The exit status of `ssh` if it could not run the command.
const NO_CONNECTION: i32 = 255;
/// The exit status if a log is shorter than its copy here.
const ROTATED: i32 = 3;
/// The exit status if no replica has a database.
const NO_DATA: i32 = 4;

/// Another machine of the shop.
#[derive(Clone, Debug)]
pub(crate) struct Machine {
    pub(crate) ip: IpAddr,
    ssh: Ssh,
    /// The shop's directory, in the home of the user.
    directory: String,
}

/// The program of this machine, as other machines get it.
pub(crate) struct ProgramCopy {
    hash: String,
    bytes: Vec<u8>,
    system: String,
}

/// Whether the shop's directory on a machine has the database of any replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ShopData {
    Absent,
    Present,
}

impl ProgramCopy {
    /// Reads the running program.
    pub(crate) fn of_this_program(shop: &Shop) -> Result<Self, Fatal> {
        let bytes = std::fs::read(shop.program.path()).map_err(failed)?;
        let system = std::process::Command::new("uname").arg("-sm").output().map_err(failed)?;
        let hash = blake3::hash(&bytes).to_hex()[..16].to_owned();
        Ok(Self { hash, bytes, system: String::from_utf8_lossy(&system.stdout).trim().to_owned() })
    }
}

impl Machine {
    /// Creates the handle for a machine of the shop with this id. Without an id, only [`Self::has_shop_with_config`] is useful.
    pub(crate) fn new(ip: IpAddr, ssh: Ssh, cluster: Option<ClusterId>) -> Self {
        let cluster = cluster.map_or_else(|| "new".to_owned(), |id| id.to_string()[..8].to_owned());
        let directory = format!("{SHOPS}/{cluster}-{ip}");
        Self { ip, ssh, directory }
    }

    /// The command `ssh` with a shell script for the machine.
    fn command(&self, script: &str) -> Command {
        let mut command = Command::new("ssh");
        for option in [
            "BatchMode=yes",
            "ConnectTimeout=5",
            "ServerAliveInterval=5",
            "ServerAliveCountMax=3",
            // Trust the machine's host key on first use.
            "StrictHostKeyChecking=accept-new",
            "LogLevel=ERROR",
        ] {
            command.args(["-o", option]);
        }
        if let Some(pem_file) = &self.ssh.pem_file {
            command.arg("-i").arg(pem_file).args(["-o", "IdentitiesOnly=yes"]);
        }
        if let Some(user) = &self.ssh.user {
            command.args(["-l", user]);
        }
        command.arg("-T").arg(self.ip.to_string()).arg(script).stdin(Stdio::null()).kill_on_drop(true);
        command
    }

    /// A shell script that runs the shop's program on the machine.
    fn script(&self, arguments: &[&str]) -> String {
        let set = |name: &str| Some(format!("{name}={} ", quoted(&std::env::var(name).ok()?)));
        let settings: String = SETTINGS.into_iter().filter_map(set).collect();
        let arguments: Vec<String> = arguments.iter().map(|argument| quoted(argument)).collect();
        let arguments = arguments.join(" ");
        let (directory, ip) = (quoted(&self.directory), self.ip);
        format!(
            "cd {directory} 2>/dev/null || {{ echo 'the replicas of {ip} are not started over SSH: run the command there, \
             with --here' >&2; exit 1; }}; ENV_CFG=env.cfg DATA_DIR=data {settings}./bookend --here --machine {ip} {arguments}"
        )
    }

    /// Runs a command of `bookend` on the machine, and shows what it prints.
    ///
    /// # Errors
    /// If the machine can't be reached, or the command fails.
    pub(crate) async fn bookend(&self, arguments: &[&str]) -> Result<(), Fatal> {
        let mut command = self.command(&self.script(arguments));
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().map_err(no_ssh)?;
        let (output, errors) = (child.stdout.take(), child.stderr.take());
        let show = async |lines| each_line(lines, |line| say_of(self.ip, line)).await;
        let ((), (), status) = tokio::join!(show(output), self.show_errors(errors), child.wait());
        self.check(status.map_err(failed)?.code())
    }

    async fn show_errors(&self, errors: Option<impl AsyncRead + Unpin>) {
        each_line(errors, |line| warn(format_args!("{:<10} {line}", self.ip.to_string()))).await;
    }

    fn check(&self, status: Option<i32>) -> Result<(), Fatal> {
        match status {
            Some(0) => Ok(()),
            Some(NO_CONNECTION) => Err(Fatal::Failed(format!(
                "{} can't be reached over SSH: use `--here` to act on this machine only, and run the command there too",
                self.ip
            ))),
            _ => Err(Fatal::Failed(format!("the command failed on {}: the reason is above", self.ip))),
        }
    }

    /// Runs a script on the machine with this input, and returns its output.
    async fn run(&self, script: &str, input: &[u8]) -> Result<String, Fatal> {
        let mut command = self.command(script);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().map_err(no_ssh)?;
        let (stdin, errors) = (child.stdin.take(), child.stderr.take());
        let send = async move {
            if let Some(mut stdin) = stdin {
                // If the remote command closes its input, its exit status reports the reason.
                drop(stdin.write_all(input).await);
            }
        };
        let ((), (), output) = tokio::join!(send, self.show_errors(errors), child.wait_with_output());
        let output = output.map_err(failed)?;
        self.check(output.status.code())?;
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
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
    #[expect(dead_code, reason = "`bookend restore` is going to use it")]
    pub(crate) async fn shop_data(&self) -> Result<ShopData, Fatal> {
        let script = format!("set -- {}/data/*/*.db; [ -e \"$1\" ] || exit {NO_DATA}", quoted(&self.directory));
        let mut command = self.command(&format!("sh -c {}", quoted(&script)));
        let status = command.stdout(Stdio::null()).stderr(Stdio::null()).status().await.map_err(no_ssh)?;
        match status.code() {
            Some(NO_DATA) => Ok(ShopData::Absent),
            code => self.check(code).map(|()| ShopData::Present),
        }
    }

    /// Creates the directory of a machine without data, so that its replicas can be started.
    pub(crate) async fn add(&self) -> Result<(), Fatal> {
        self.run(&format!("umask 077; mkdir -p {}/data", quoted(&self.directory)), &[]).await.map(drop)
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
        let directory = quoted(&self.directory);
        let look = format!("cd {directory} 2>/dev/null && uname -sm && cat program 2>/dev/null; exit 0");
        let found = self.run(&look, &[]).await?;
        if found.is_empty() {
            return Err(Fatal::Failed(format!(
                "{} has no data of this shop from commands over SSH. If its replicas are new, or their disk was lost, run \
                 `bookend host add {}` first; otherwise run the command there, with --here",
                self.ip, self.ip
            )));
        }
        let mut lines = found.lines();
        let system = lines.next().unwrap_or_default();
        if system != program.system {
            return Err(Fatal::Failed(format!(
                "{} is {system}, but this program is for {}: install Bookend there, and use `bookend host join`",
                self.ip, program.system
            )));
        }
        if lines.next() != Some(&program.hash) {
            say_of(self.ip, format_args!("copying the program ({} MB)", program.bytes.len() / 1_000_000));
            let store = format!(
                "cd {directory} && cat >bookend.new && chmod 700 bookend.new && mv bookend.new bookend && echo {} >program",
                program.hash
            );
            self.run(&store, &program.bytes).await?;
        }
        self.run(&self.script(&["__receive"]), files).await?;
        Ok(())
    }

    /// Copies a file to the shop's directory there.
    pub(crate) async fn copy(&self, file: &Path, name: &str) -> Result<(), Fatal> {
        let bytes = std::fs::read(file).map_err(|error| Fatal::Usage(format!("{}: {error}", file.display())))?;
        self.run(&format!("cd {} && cat >{}", quoted(&self.directory), quoted(name)), &bytes).await.map(drop)
    }

    /// Appends the new part of a replica's log to `log`, the copy on this machine.
    pub(crate) async fn fetch_log(&self, name: &str, log: &Path) -> Result<(), Fatal> {
        loop {
            let copy = File::options().create(true).append(true).open(log).map_err(failed)?;
            let copied_bytes = copy.metadata().map_err(failed)?.len();
            let script = format!(
                "cd {}/data/logs 2>/dev/null && [ -f {name}.log ] || exit 0; \
                 [ \"$(wc -c <{name}.log)\" -ge {copied_bytes} ] || exit {ROTATED}; tail -c +{} {name}.log",
                quoted(&self.directory),
                copied_bytes + 1
            );
            let mut command = self.command(&script);
            let status = command.stdout(copy).status().await.map_err(no_ssh)?;
            if status.code() != Some(ROTATED) {
                return self.check(status.code());
            }
            File::create(log).map_err(failed)?;
        }
    }
}

#[expect(clippy::needless_pass_by_value, reason = "for `map_err(no_ssh)`")]
fn no_ssh(error: std::io::Error) -> Fatal {
    Fatal::Failed(format!("the program ssh can't be run ({error}): install it, or use `--here` on each machine"))
}

/// Calls `show` with each line.
async fn each_line(lines: Option<impl AsyncRead + Unpin>, show: impl Fn(&str)) {
    let Some(lines) = lines else { return };
    let mut lines = BufReader::new(lines).lines();
    while let Ok(Some(line)) = lines.next_line().await {
        show(&line);
    }
}
