//! A shop on two addresses, which stand for two machines, and the ways in which it loses data.

use super::Store;
use crate::error::{ChaosError, While as _};
use crate::run::Plan;
use crate::shop::files;
use config::{Paths, ReplicaName, Secrets};
use launch::{Ports, Program, RunDir, Signal, TemporaryShop, send_signal};
use pg_cluster::{Cluster, Install, Listen};
use reqwest::{Client, Method, RequestBuilder};
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output};
use std::time::Duration;

const REPLICAS: [&str; 8] = ["frontend", "catalogA", "orderA", "cartA", "cartC", "catalogB", "orderB", "cartB"];
const SECOND_MACHINE: &str = "127.0.0.2";
const ON_SECOND_MACHINE: [&str; 3] = ["catalogB", "orderB", "cartB"];
/// Longer than a frontend waits for any other tier.
const TIMEOUT: Duration = Duration::from_secs(20);

/// Dropping it ends its processes, keeps its logs and removes its data.
pub(super) struct LossShop {
    program: Program,
    http: Client,
    token: String,
    logs: PathBuf,
    database: Option<(Cluster, Ports)>,
    files: TemporaryShop,
}

impl LossShop {
    pub(super) async fn open(plan: &Plan, store: Store) -> Result<Self, ChaosError> {
        let database = match store {
            Store::Sqlite => None,
            Store::Postgres => Some(start_database().await?),
        };
        let store =
            database.as_ref().map(|(cluster, _)| format!("store=postgres://postgres@{}/shop\n", cluster.hosts()));
        let files = TemporaryShop::new(&REPLICAS, &store.unwrap_or_default()).during("making the files of the shop")?;
        let mut env_cfg = fs::read_to_string(files.env_cfg()).during("reading env.cfg")?;
        for name in ON_SECOND_MACHINE {
            env_cfg = env_cfg.replace(&format!("{name}_ip=127.0.0.1"), &format!("{name}_ip={SECOND_MACHINE}"));
        }
        fs::write(files.env_cfg(), env_cfg).during("writing env.cfg")?;
        fs::write(files.folder().join("books.csv"), files::books(&[(1, 0)].into())).during("writing the books")?;
        let shop = Self {
            program: Program::in_directory(&plan.programs).during("looking for the program of the shop")?,
            http: user_agent::client().timeout(TIMEOUT).build().during("making an HTTP client")?,
            token: Secrets::open(&files.data()).during("making the secrets")?.operator.expose().to_owned(),
            logs: plan.report.join("logs/losses"),
            database,
            files,
        };
        shop.create_database().await?;
        shop.succeeds(&["up", "--stock", "books.csv"]).await?;
        Ok(shop)
    }

    /// Returns a request for a path of the API. The token lifts the limits for guests.
    pub(super) fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.http.request(method, format!("{}/api/v1{path}", self.files.url("frontend"))).bearer_auth(&self.token)
    }

    /// Loses the disk of catalogA, which stands in for catalogB, and does what the shop then advises.
    pub(super) async fn lose_stand_in(&self) -> Result<(), ChaosError> {
        self.destroy(&["catalogA"]).await?;
        // It may report that catalogB waits for its stand-in.
        self.bookend(&["up"]).await?;
        if self.database.is_none() {
            self.succeeds(&["catalog", "retire", "catalogA"]).await?;
        }
        self.succeeds(&["up"]).await.map(drop)
    }

    pub(super) async fn lose_machine(&self) -> Result<(), ChaosError> {
        self.destroy(&ON_SECOND_MACHINE).await?;
        // It may have been stopped, and then reports that it waits for its stand-in.
        self.bookend(&["up", "catalogA"]).await?;
        self.succeeds(&["host", "lost", SECOND_MACHINE, "--yes"]).await.map(drop)
    }

    /// Returns the path of the new backup.
    pub(super) async fn back_up(&self) -> Result<String, ChaosError> {
        let output = self.succeeds(&["backup", "backups"]).await?;
        let file = output.split_whitespace().find(|word| word.contains(".bookend"));
        file.map(str::to_owned).ok_or_else(|| ChaosError::new(format!("bookend backup names no file: {output}")))
    }

    pub(super) async fn restore(&self, backup: &str) -> Result<(), ChaosError> {
        self.destroy(&REPLICAS).await?;
        self.keep_logs();
        fs::remove_dir_all(self.files.data()).during("deleting the data")?;
        self.create_database().await?;
        self.succeeds(&["restore", backup]).await?;
        self.succeeds(&["up"]).await.map(drop)
    }

    /// Kills these replicas at once, with their supervisors, and deletes their data.
    async fn destroy(&self, replicas: &[&str]) -> Result<(), ChaosError> {
        let paths = Paths::new(self.files.data());
        let run_dir = RunDir::new(&paths);
        let names: Vec<ReplicaName> = replicas.iter().filter_map(|name| name.parse().ok()).collect();
        for process in names.iter().flat_map(|name| [run_dir.supervisor(name), run_dir.replica(name)]).flatten() {
            send_signal(process, Signal::KILL);
        }
        for name in &names {
            while run_dir.is_running(name) {
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
            if paths.replica_dir(name).exists() {
                fs::remove_dir_all(paths.replica_dir(name)).during("deleting a replica's data")?;
            }
        }
        Ok(())
    }

    async fn create_database(&self) -> Result<(), ChaosError> {
        let Some((cluster, _)) = &self.database else { return Ok(()) };
        cluster.sql("drop database if exists shop with (force)").await.during("dropping the database")?;
        cluster.sql("create database shop").await.during("creating the database").map(drop)
    }

    /// Runs a command of `bookend`, and returns its output.
    pub(super) async fn succeeds(&self, arguments: &[&str]) -> Result<String, ChaosError> {
        let Output { status, stdout, stderr } = self.bookend(arguments).await?;
        let output = String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned();
        if status.success() {
            Ok(output)
        } else {
            Err(ChaosError::new(format!("bookend {}: {output}", arguments.join(" "))))
        }
    }

    async fn bookend(&self, arguments: &[&str]) -> Result<Output, ChaosError> {
        tokio::process::Command::from(self.command()).args(arguments).output().await.during("running bookend")
    }

    fn command(&self) -> Command {
        let mut command = self.files.direct(Command::new(std::path::absolute(self.program.path()).unwrap_or_default()));
        command.current_dir(self.files.folder());
        command
    }

    /// Adds the replicas' logs to the report.
    fn keep_logs(&self) {
        drop(files::append_logs(&Paths::new(self.files.data()).logs(), &self.logs));
    }
}

async fn start_database() -> Result<(Cluster, Ports), ChaosError> {
    let install = Install::find().ok_or_else(|| ChaosError::new("PostgreSQL is not installed"))?;
    let ports = Ports::reserve(2).during("finding free ports")?;
    let cluster = Cluster::start(install, &std::env::temp_dir(), Listen::Ports([ports.port(0), ports.port(1)])).await;
    Ok((cluster.during("starting PostgreSQL")?, ports))
}

impl Drop for LossShop {
    fn drop(&mut self) {
        drop(self.command().arg("down").output());
        self.keep_logs();
    }
}
