//! The shop that a command works on: its files, its program, and an HTTP client for its replicas.

use crate::environment::Variables;
use crate::out::say_of;
use config::{Host, Member, Paths, ReplicaName, Roster, Tier};
use domain::timeouts;
use futures::future::join_all;
use launch::{ALONE, Program, RunDir, RunLock, SUPERVISE};
use parking_lot::Mutex;
use serve::command_line::{Fatal, ShopArgs};
use std::collections::BTreeSet;
use std::fs::{self, OpenOptions};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Arc;

/// The variable that sends a frontend's payments to a simulation of Stripe.
const STRIPE_API_URL: &str = "STRIPE_API_URL";

/// A shop on this machine.
#[derive(Clone, Debug)]
pub(crate) struct Shop {
    pub(crate) env_cfg: PathBuf,
    pub(crate) paths: Paths,
    pub(crate) run_dir: RunDir,
    pub(crate) program: Program,
    pub(crate) http: reqwest::Client,
    /// The replicas that have let this command's latest request time out.
    pub(crate) silent: Arc<Mutex<BTreeSet<ReplicaName>>>,
    /// The address of this machine in `env.cfg`, if no interface has it.
    pub(crate) address: Option<Host>,
    /// Whether the command acts on this machine only, although the shop has others.
    pub(crate) only_here: bool,
    /// The address of a simulation of Stripe on this machine.
    pub(crate) stripe_api_url: Option<String>,
    /// The settings that replicas ran with before this command stopped them, unless it has others.
    pub(crate) inherited: Variables,
    /// The variables of this command that its replicas don't get.
    pub(crate) unset: &'static [&'static str],
}

impl Shop {
    /// The shop that the options or the environment name; its files need not exist.
    pub(crate) fn new(arguments: &ShopArgs, address: Option<Host>, only_here: bool) -> Result<Self, Fatal> {
        let absolute = |path: &Path| {
            std::path::absolute(path).map_err(|error| Fatal::Usage(format!("{}: {error}", path.display())))
        };
        let data = absolute(&arguments.data)?;
        // The path tells the processes of two shops apart, so it must not depend on links.
        let paths = Paths::new(fs::canonicalize(&data).unwrap_or(data));
        let http = web_client::plain().connect_timeout(timeouts::CONNECT).timeout(timeouts::REQUEST).build();
        Ok(Self {
            env_cfg: absolute(&arguments.env_cfg())?,
            run_dir: RunDir::new(&paths),
            paths,
            program: Program::current().map_err(failed)?,
            http: http.map_err(failed)?,
            silent: Arc::default(),
            address,
            only_here,
            inherited: Variables::new(),
            unset: &[],
            stripe_api_url: std::env::var(STRIPE_API_URL).ok().filter(|url| !url.is_empty()),
        })
    }

    /// Creates the directories of the data, of the logs and of the process ids, readable only by their owner.
    pub(crate) fn create_directories(&mut self) -> Result<(), Fatal> {
        let create = |directory: PathBuf| {
            fs::create_dir_all(&directory).map_err(|error| {
                let directory = directory.display();
                Fatal::Failed(format!("{directory} can't be written ({error}): choose another directory with DATA_DIR"))
            })
        };
        create(self.paths.logs())?;
        self.paths = Paths::new(fs::canonicalize(self.paths.root()).map_err(failed_at(self.paths.root()))?);
        self.run_dir = RunDir::new(&self.paths);
        self.run_dir.create().map_err(failed)?;
        replica::restrict_files(&self.paths);
        Ok(())
    }

    /// Reads `env.cfg`.
    pub(crate) fn roster(&self) -> Result<Roster, Fatal> {
        Roster::load(&self.env_cfg).map_err(|mistakes| Fatal::Usage(mistakes.to_string()))
    }

    /// Rejects names that are not in `env.cfg`.
    pub(crate) fn reject_strangers(&self, roster: &Roster, names: &[ReplicaName]) -> Result<(), Fatal> {
        let stranger = names.iter().find(|name| roster.member(name.as_str()).is_none());
        stranger.map_or(Ok(()), |stranger| Err(Fatal::Usage(format!("{} has no {stranger}", self.env_cfg.display()))))
    }

    /// Waits until no other command starts or stops replicas of this shop.
    pub(crate) fn lock(&self) -> Result<RunLock, Fatal> {
        let on_wait =
            || crate::out::say("Another command is starting or stopping this shop. Waiting for it to finish.");
        self.run_dir.lock(on_wait).map_err(failed)
    }

    /// Like [`Self::lock`], but fails if any replica is running.
    pub(crate) async fn lock_closed(&self, roster: &Roster) -> Result<RunLock, Fatal> {
        let lock = self.lock()?;
        for (member, answers) in roster.members().iter().zip(self.which_answer(roster.members()).await) {
            if self.run_dir.is_running(&member.name) || answers {
                return Err(Fatal::Usage(format!(
                    "{} is running: close the shop first with `bookend down`",
                    member.name
                )));
            }
        }
        Ok(lock)
    }

    /// Returns whether each of these replicas answers. They are asked together, because a machine that is off takes seconds.
    pub(crate) async fn which_answer(&self, members: impl IntoIterator<Item = &Member>) -> Vec<bool> {
        join_all(members.into_iter().map(async |member| self.state(member).await.is_ok())).await
    }

    /// Sets the environment by which a process finds this shop, and its simulation of Stripe if it has one.
    pub(crate) fn configure<'c>(&self, command: &'c mut Command) -> &'c mut Command {
        for name in self.unset {
            command.env_remove(name);
        }
        command.envs(&self.inherited);
        command.envs(self.stripe_api_url.iter().map(|url| (STRIPE_API_URL, url)));
        command.env("ENV_CFG", &self.env_cfg).env("DATA_DIR", self.paths.root())
    }

    pub(crate) fn log_of(&self, name: &ReplicaName) -> PathBuf {
        self.paths.logs().join(format!("{name}.log"))
    }

    /// Starts a replica, with a supervisor or alone. Its output goes to its log.
    pub(crate) fn launch(&self, name: &ReplicaName, supervised: bool) -> Result<(), Fatal> {
        if name.tier() == Tier::Frontend
            && let Some(url) = &self.stripe_api_url
        {
            say_of(
                name,
                format_args!("sends online payments to a simulation, not to Stripe: {STRIPE_API_URL} is {url}"),
            );
        }
        let path = self.log_of(name);
        let log = OpenOptions::new().create(true).append(true).mode(0o600).open(&path).map_err(failed_at(&path))?;
        launch::rotate_log(&log, &path);
        let mut command = self.program.command();
        command.arg(if supervised { SUPERVISE } else { ALONE }).arg(name.as_str());
        self.configure(&mut command).stdin(Stdio::null()).stdout(log.try_clone().map_err(failed)?).stderr(log);
        let pid = command.spawn().map_err(failed_at(self.program.path()))?.id();
        // The process writes its id too, and reports a failure. But if this command is interrupted before that, the next one would
        // start the replica a second time, or not stop it.
        drop(if supervised { self.run_dir.write_supervisor(name, pid) } else { self.run_dir.write_replica(name, pid) });
        Ok(())
    }

    /// Whether any replica runs on this machine.
    pub(crate) fn is_running(&self) -> bool {
        self.run_dir.replicas().iter().any(|name| self.run_dir.is_running(name))
    }
}

/// Converts an error to [`Fatal::Failed`].
#[expect(clippy::needless_pass_by_value, reason = "for `map_err(failed)`")]
pub(crate) fn failed(reason: impl ToString) -> Fatal {
    Fatal::Failed(reason.to_string())
}

/// Converts the error of a file or directory.
pub(crate) fn failed_at(path: &Path) -> impl Fn(std::io::Error) -> Fatal + '_ {
    move |error| failed(config::path_error(path, &error))
}
