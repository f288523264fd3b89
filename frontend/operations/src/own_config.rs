//! What the operations know of their frontend, and the current `env.cfg`.
//!
//! A frontend reads the file again every few seconds, so that the settings of backups and alarms apply without a restart. A file
//! with mistakes changes nothing.

use config::{ClusterId, Member, Paths, ReplicaName, Roster};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;

/// Time between two readings of `env.cfg`.
const READ_INTERVAL: Duration = Duration::from_secs(2);

/// The configuration of a frontend. Clones share it.
#[derive(Clone, Debug)]
pub struct Config(Arc<Inner>);

#[derive(Debug)]
struct Inner {
    member: Member,
    cluster: ClusterId,
    paths: Paths,
    env_cfg: Option<PathBuf>,
    roster: watch::Sender<Option<Arc<Roster>>>,
    /// The text of that roster.
    text: watch::Sender<Option<String>>,
}

/// Reads `env.cfg`; `None` if it has mistakes.
fn load(path: &Path) -> Option<(Arc<Roster>, String)> {
    let text = String::from_utf8_lossy(&std::fs::read(path).ok()?).into_owned();
    Some((Arc::new(Roster::parse(&text, path).ok()?), text))
}

impl Config {
    /// Creates the configuration of the frontend `member`, and reads `env_cfg` once.
    pub fn new(member: Member, cluster: ClusterId, paths: Paths, env_cfg: Option<PathBuf>) -> Self {
        let (roster, text) = env_cfg.as_deref().and_then(load).unzip();
        Self(Arc::new(Inner {
            member,
            cluster,
            paths,
            env_cfg,
            roster: watch::Sender::new(roster),
            text: watch::Sender::new(text),
        }))
    }

    /// Returns the last valid `env.cfg`; `None` if the frontend was started without the file.
    pub fn roster(&self) -> Option<Arc<Roster>> {
        self.0.roster.borrow().clone()
    }

    /// Returns the text of `env.cfg`, or its last valid text if it has mistakes.
    pub(crate) async fn valid_text(&self) -> Option<String> {
        self.read_again().await;
        self.0.text.borrow().clone()
    }

    /// Returns the path of `env.cfg`; `None` if the frontend was started without the file.
    pub fn env_cfg(&self) -> Option<&Path> {
        self.0.env_cfg.as_deref()
    }

    /// Returns the layout of the data directory.
    pub fn paths(&self) -> &Paths {
        &self.0.paths
    }

    /// Returns the program `bookend` as a command for this shop, still without arguments.
    pub(crate) fn own_command(&self) -> std::io::Result<std::process::Command> {
        let mut command = launch::Program::own_command()?;
        command.envs(self.env_cfg().map(|path| ("ENV_CFG", path))).env("DATA_DIR", self.paths().root());
        Ok(command)
    }

    /// Returns the id of the shop.
    pub fn cluster(&self) -> ClusterId {
        self.0.cluster
    }

    pub fn member(&self) -> &Member {
        &self.0.member
    }

    /// Returns the name of this frontend.
    pub fn name(&self) -> &ReplicaName {
        &self.0.member.name
    }

    /// Returns a receiver that is notified when `env.cfg` has changed.
    pub(crate) fn changes(&self) -> watch::Receiver<Option<Arc<Roster>>> {
        self.0.roster.subscribe()
    }

    /// Reads `env.cfg` regularly, as long as the frontend runs.
    pub(crate) async fn keep_current(self) {
        while self.0.env_cfg.is_some() {
            tokio::time::sleep(READ_INTERVAL).await;
            self.read_again().await;
        }
    }

    async fn read_again(&self) {
        let path = self.0.env_cfg.clone();
        let Ok(Some((roster, text))) = tokio::task::spawn_blocking(move || load(&path?)).await else { return };
        self.0.text.send_replace(Some(text));
        if self.roster().as_ref() != Some(&roster) {
            self.0.roster.send_replace(Some(roster));
        }
    }
}
