//! PostgreSQL servers for tests and benchmarks: a primary, and perhaps a synchronous standby, in a temporary directory.

mod engines;
mod error;
mod install;
mod tls;

pub use engines::Engine;
pub use error::ClusterError;
pub use install::Install;
pub use tls::Certificate;

use error::While;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// Maximum time for the standby to become synchronous.
const SYNC_TIMEOUT: Duration = Duration::from_secs(30);
const DATABASE: &str = "postgres";

/// The same durability as the shop. The other settings are common for a machine of this size, and prevent a checkpoint
/// during a measurement.
const SETTINGS: &str = "
max_connections = 200
shared_buffers = 256MB
fsync = on
full_page_writes = on
synchronous_commit = on
wal_level = replica
max_wal_senders = 4
wal_keep_size = 1GB
max_wal_size = 8GB
checkpoint_timeout = 30min
jit = off
";

/// How clients reach the servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listen {
    /// Only by sockets in a temporary directory, which is the fastest.
    Sockets,
    /// Also on these ports of the loopback address: the first server on the first one.
    Ports([u16; 2]),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Server {
    /// The primary when the cluster starts.
    First,
    Second,
}

impl Server {
    const fn name(self) -> &'static str {
        match self {
            Self::First => "primary",
            Self::Second => "standby",
        }
    }
}

/// A running cluster. Dropping this stops it.
#[derive(Debug)]
pub struct Cluster {
    install: Install,
    listen: Listen,
    // This directory must outlive the servers, which `drop` stops.
    data: TempDir,
    sockets: TempDir,
}

impl Cluster {
    /// Creates the primary server under `directory`.
    pub async fn start(install: Install, directory: &Path, listen: Listen) -> Result<Self, ClusterError> {
        let made = |prefix: &str, at: &Path| {
            let directory = tempfile::Builder::new().prefix(prefix).tempdir_in(at).during("making a directory")?;
            install.owns(directory.path()).map(|()| directory)
        };
        let data = made("postgres-", directory)?;
        // The path of a socket is limited to about a hundred characters, and the data directory may be longer.
        let sockets = made("bookend-", &std::env::temp_dir())?;
        let cluster = Self { install, listen, data, sockets };
        let primary = cluster.text(Server::First);
        let arguments = ["-D", &primary, "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale", "-N"];
        cluster.install.run("initdb", &arguments).await?;
        let addresses = if listen == Listen::Sockets { "" } else { "127.0.0.1" };
        let sockets = cluster.sockets.path().display();
        let settings = format!("{SETTINGS}listen_addresses = '{addresses}'\nunix_socket_directories = '{sockets}'\n");
        let config = cluster.path(Server::First).join("postgresql.auto.conf");
        tokio::fs::write(&config, settings).await.during("writing PostgreSQL's settings")?;
        cluster.launch(Server::First)?;
        Ok(cluster)
    }

    /// Starts a primary on these ports for a test.
    ///
    /// # Panics
    /// If PostgreSQL is not installed, or does not start.
    pub async fn for_test(ports: [u16; 2]) -> Self {
        let started = Self::start(Install::for_test(), &std::env::temp_dir(), Listen::Ports(ports)).await;
        started.unwrap_or_else(|error| panic!("{error}"))
    }

    /// Adds a standby, and waits until every commit waits for it.
    pub async fn add_standby(&self) -> Result<(), ClusterError> {
        let standby = self.text(Server::Second);
        let arguments = ["-D", &standby, "-R", "-X", "stream", "-c", "fast", "-N"];
        self.at(Server::First, "pg_basebackup", &arguments).await?;
        self.launch(Server::Second)?;
        self.sql("alter system set synchronous_standby_names = '*'").await?;
        self.sql("select pg_reload_conf()").await?;
        let began = Instant::now();
        while self.sql("select count(*) from pg_stat_replication where sync_state = 'sync'").await?.trim() != "1" {
            if began.elapsed() > SYNC_TIMEOUT {
                return Err(ClusterError::new("PostgreSQL's standby did not become synchronous"));
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        Ok(())
    }

    /// Kills the primary without a shutdown, and makes the standby the new primary.
    pub async fn fail_over(&self) -> Result<(), ClusterError> {
        let file = self.path(Server::First).join("postmaster.pid");
        let process = tokio::fs::read_to_string(&file).await.during("reading the primary's process id")?;
        let process = process.lines().next().unwrap_or_default().to_owned();
        // While it is suspended, it starts no further children and collects none that end. So all of the list can be killed.
        signal("-STOP", &[&process])?;
        let children = tokio::fs::read_to_string(format!("/proc/{process}/task/{process}/children")).await;
        let children = children.during("looking for the primary's processes")?;
        // The primary comes last, because init collects its ended children as soon as it is gone.
        signal("-KILL", &children.split_whitespace().chain([process.as_str()]).collect::<Vec<_>>())?;
        tokio::fs::remove_file(&file).await.during("removing the primary's process id")?;
        self.install.run("pg_ctl", &["promote", "-w", "-s", "-D", &self.text(Server::Second)]).await.map(drop)
    }

    /// The addresses of the servers so far as the host part of a URL, such as `127.0.0.1:5432,127.0.0.1:5433`.
    pub fn hosts(&self) -> String {
        let servers = [Server::First, Server::Second].into_iter().filter(|server| self.path(*server).exists());
        servers.map(|server| format!("127.0.0.1:{}", self.port(server))).collect::<Vec<_>>().join(",")
    }

    /// Runs SQL at the primary, and returns its output.
    pub async fn sql(&self, text: &str) -> Result<String, ClusterError> {
        let arguments = ["-X", "-q", "-A", "-t", "-v", "ON_ERROR_STOP=1", "-c", text, DATABASE];
        self.at(Server::First, "psql", &arguments).await
    }

    /// Runs a client program at a server, and returns its output.
    pub async fn at(&self, server: Server, program: &str, arguments: &[&str]) -> Result<String, ClusterError> {
        let (host, port) = (self.sockets.path().to_string_lossy(), self.port(server).to_string());
        self.install.run(program, &[&["-h", &host, "-p", &port, "-U", "postgres"], arguments].concat()).await
    }

    /// Writes a file that the client programs can read.
    pub async fn file(&self, name: &str, text: &str) -> Result<PathBuf, ClusterError> {
        let path = self.sockets.path().join(name);
        tokio::fs::write(&path, text).await.during(format!("writing {name}"))?;
        self.install.owns(&path).map(|()| path)
    }

    pub fn is_running(&self, server: Server) -> bool {
        self.path(server).join("postmaster.pid").exists()
    }

    /// Stops a server. It ends all sessions, also those that wait for a standby.
    pub fn stop(&self, server: Server) {
        self.install.stop(&self.path(server));
    }

    /// Starts a server that does not run, and waits until it answers.
    ///
    /// # Errors
    /// If it does not start.
    pub fn launch(&self, server: Server) -> Result<(), ClusterError> {
        let log = self.data.path().join(format!("{}.log", server.name()));
        self.install.start(&self.path(server), &log, self.port(server))
    }

    /// Without addresses, the port only distinguishes the two sockets in one directory.
    fn port(&self, server: Server) -> u16 {
        let [first, second] = if let Listen::Ports(ports) = self.listen { ports } else { [5432, 5433] };
        if server == Server::First { first } else { second }
    }

    fn path(&self, server: Server) -> PathBuf {
        self.data.path().join(server.name())
    }

    fn text(&self, server: Server) -> String {
        self.path(server).to_string_lossy().into_owned()
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        // The primary stops first, because it waits until the standby has all its data.
        for server in [Server::First, Server::Second] {
            if self.is_running(server) {
                self.stop(server);
            }
        }
    }
}

/// Sends a signal to the processes of the primary.
fn signal(signal: &str, processes: &[&str]) -> Result<(), ClusterError> {
    let status = Command::new("kill").arg(signal).args(processes).status().during("killing the primary")?;
    status.success().then_some(()).ok_or_else(|| ClusterError::new("the primary could not be killed"))
}
