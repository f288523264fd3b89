//! The shop of a run, with its own ports, data and stock. `bookend` starts and stops it.

mod activity;
mod clock;
mod opening;
mod usage;

use crate::error::{BenchError, While};
use crate::floor::client;
use activity::Activity;
use config::{Paths, ReplicaName, Secrets, Tier};
use launch::{Program, RunDir, Signal, TemporaryShop};
use load_client::Faults;
use serde_json::Value;
use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::fs::File;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};
use tokio::process::Command;
use user_agent::DeskSession;

pub(crate) const TITLES: u32 = 10_000;
/// The titles of a small shop.
pub(crate) const FEW_TITLES: u32 = 400;
pub(crate) const CARTS: [&str; 3] = ["cartA", "cartB", "cartC"];
/// Time without a commit after which the catalogs have spread their stock.
const SETTLED_AFTER: Duration = Duration::from_millis(1500);
/// Units of each title: more than any run sells.
const UNITS: u64 = 1_000_000;

/// The shop's program and the directory for data.
#[derive(Clone, Debug)]
pub(crate) struct ShopPaths {
    pub(crate) program: Program,
    /// Directory for temporary data, on the disk that is measured.
    pub(crate) scratch: PathBuf,
}

/// A running shop. Dropping it stops it and removes its data.
pub(crate) struct Shop {
    place: ShopPaths,
    titles: u32,
    http: reqwest::Client,
    files: TemporaryShop,
}

/// The status that a replica with a journal reports.
pub(crate) struct State {
    /// Whether it accepts requests.
    pub(crate) ready: bool,
    /// Time since the start of its process.
    pub(crate) up_for: Duration,
    /// Number of the last entry of each journal that it stores.
    pub(crate) heads: BTreeMap<String, u64>,
    /// The state of a catalog's search index: `5000 titles` when it answers searches.
    pub(crate) search: Option<String>,
    /// Whether it does the work of a stopped catalog.
    pub(crate) stands_in: bool,
}

impl Shop {
    /// Starts a shop with two catalogs, two order replicas and a frontend, and waits until all are ready.
    pub(crate) async fn open(place: &ShopPaths) -> Result<Self, BenchError> {
        let shop = Self::create(place, &[])?;
        shop.up().await?;
        Ok(shop)
    }

    /// Starts a shop with all eight replicas and so many titles, and waits until it has indexed and spread them.
    pub(crate) async fn open_settled(place: &ShopPaths, titles: u32) -> Result<Self, BenchError> {
        let mut shop = Self::create(place, &CARTS)?;
        shop.titles = titles;
        std::fs::write(shop.folder().join("books.csv"), opening::csv(titles, UNITS))
            .during("writing the opening stock")?;
        shop.up().await?;
        shop.wait_for_search().await?;
        shop.wait_for_last_commit(SETTLED_AFTER).await?;
        Ok(shop)
    }

    /// Waits until no catalog or order replica has committed for `quiet`.
    pub(crate) async fn wait_for_last_commit(&self, quiet: Duration) -> Result<(), BenchError> {
        let began = Instant::now();
        let mut before = self.activity().await?;
        while began.elapsed() < Duration::from_mins(10) {
            tokio::time::sleep(quiet).await;
            let after = self.activity().await?;
            if !after.has_journal_commits_since(&before) {
                return Ok(());
            }
            before = after;
        }
        Err(BenchError::new("the shop does not become idle"))
    }

    /// Writes the files of a shop with these cart replicas, and starts nothing.
    pub(crate) fn create(place: &ShopPaths, carts: &[&'static str]) -> Result<Self, BenchError> {
        let replicas = [&opening::REPLICAS, carts].concat();
        let files = TemporaryShop::new_in(&place.scratch, &replicas, "").during("making the files of the shop")?;
        write_stock(&files.folder().join("books.csv"))?;
        Ok(Self { place: place.clone(), titles: TITLES, http: client()?, files })
    }

    /// Starts all replicas that are not running, and waits until all are ready.
    pub(crate) async fn up(&self) -> Result<(), BenchError> {
        self.up_days_ago(0).await
    }

    /// Like [`Self::up`], with the replicas' clock set back.
    pub(crate) async fn up_days_ago(&self, days: u32) -> Result<(), BenchError> {
        let mut command = self.bookend("up");
        clock::set_back(&mut command, days)?;
        let log_path = self.folder().join("up.log");
        let output = File::create(&log_path).during("making a log")?;
        let errors = output.try_clone().during("making a log")?;
        let mut up = UpCommand(command.stdout(output).stderr(errors).spawn().during("bookend up")?);
        let status = loop {
            match up.0.try_wait().during("bookend up")? {
                Some(status) => break status,
                None => tokio::time::sleep(Duration::from_millis(20)).await,
            }
        };
        if status.success() {
            return Ok(());
        }
        let log_text = std::fs::read_to_string(log_path).unwrap_or_default();
        Err(BenchError::new(format!("the shop did not open: {}", log_text.trim())))
    }

    /// Waits until both catalogs have indexed the opening stock, which takes processor time from a measurement.
    pub(crate) async fn wait_for_search(&self) -> Result<(), BenchError> {
        let began = Instant::now();
        let complete = Some(format!("{} titles", self.titles));
        for catalog in ["catalogA", "catalogB"] {
            while self.state(catalog).await.is_none_or(|state| state.search != complete) {
                if began.elapsed() > Duration::from_mins(1) {
                    return Err(BenchError::new(format!("{catalog} has not indexed its titles")));
                }
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        }
        Ok(())
    }

    /// Stops all replicas in order, and keeps their data. [`Self::up`] starts them again.
    pub(crate) fn down(&self) -> Result<(), BenchError> {
        let status = self.bookend("down").stdout(Stdio::null()).status().during("bookend down")?;
        if status.success() { Ok(()) } else { Err(BenchError::new(format!("bookend down ended with {status}"))) }
    }

    /// Stops all replicas in order, and removes their data.
    pub(crate) fn close(self) {
        drop(self);
    }

    /// Returns the URL for customers, without a slash at the end.
    pub(crate) fn origin(&self) -> String {
        self.files.url("frontend")
    }

    /// Returns the folder with the shop's `env.cfg` and its data directory.
    pub(crate) fn folder(&self) -> &Path {
        self.files.folder()
    }

    /// Returns the shop's data directory.
    pub(crate) fn data(&self) -> PathBuf {
        self.files.data()
    }

    /// Returns a new session at the desk.
    pub(crate) async fn sign_in(&self, http: &reqwest::Client) -> Result<DeskSession, BenchError> {
        let secrets = Secrets::open(&self.data()).during("reading the token of the shop")?;
        DeskSession::sign_in(http, &self.origin(), "Bench", secrets.operator.expose()).await.during("signing in")
    }

    /// Returns the faults that kill this replica. Its supervisor restarts it.
    pub(crate) fn kills(&self, name: &str) -> Faults {
        Faults {
            runme: self.place.program.path().to_owned(),
            environment: self.files.variables().map(|(name, value)| (name.to_owned(), value.into())).into(),
            victims: vec![name.to_owned()],
        }
    }

    /// Stops a replica and its supervisor, and waits until it has stopped. [`Self::up`] starts it again.
    pub(crate) async fn stop(&self, name: &str) -> Result<(), BenchError> {
        launch::send_signal(self.pid(name, RunDir::supervisor)?, Signal::TERM);
        let began = Instant::now();
        while self.pid(name, RunDir::replica).is_ok() {
            if began.elapsed() > Duration::from_secs(15) {
                return Err(BenchError::new(format!("{name} did not stop")));
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        Ok(())
    }

    /// Runs an operator's command of the catalog tier and waits for its end. Its messages go to stderr.
    pub(crate) async fn catalog(&self, arguments: &[&OsStr]) -> Result<(), BenchError> {
        let mut command = Command::from(self.files.direct(self.place.program.tier_command(Tier::Catalog)));
        command.args(arguments).stdin(Stdio::null()).stdout(Stdio::null()).kill_on_drop(true);
        let status = command.status().await.during("running a command of the catalog tier")?;
        let message =
            || format!("catalog {} ended with {status}", arguments.first().unwrap_or(&OsStr::new("")).display());
        if status.success() { Ok(()) } else { Err(BenchError::new(message())) }
    }

    /// Returns the calls and commits of all replicas since their start.
    pub(crate) async fn activity(&self) -> Result<Activity, BenchError> {
        let mut activity = Activity::default();
        for replica in self.files.replicas() {
            activity.add_metrics(replica, &self.text(replica, "/metrics").await?);
        }
        Ok(activity)
    }

    /// Returns the status of a replica; `None` while it does not answer.
    pub(crate) async fn state(&self, replica: &str) -> Option<State> {
        let text = self.text(replica, "/readyz").await.ok()?;
        let body: Value = serde_json::from_str(&text).ok()?;
        let detail = body.get("detail")?;
        Some(State {
            ready: body.get("ready")?.as_bool()?,
            up_for: Duration::from_millis(body.get("uptime_ms")?.as_u64()?),
            heads: serde_json::from_value(detail.get("heads")?.clone()).ok()?,
            search: detail.get("search").and_then(Value::as_str).map(str::to_owned),
            stands_in: detail.get("stands_in_for").is_some(),
        })
    }

    pub(crate) async fn text(&self, replica: &str, path: &str) -> Result<String, BenchError> {
        let doing = format!("asking {replica} for {path}");
        let answer = self.http.get(format!("{}{path}", self.files.url(replica))).send().await.during(&doing)?;
        answer.text().await.during(&doing)
    }

    /// Returns the id of a replica's process or supervisor, as `find` reads it.
    fn pid(&self, name: &str, find: fn(&RunDir, &ReplicaName) -> Option<u32>) -> Result<u32, BenchError> {
        let pid = find(&RunDir::new(&Paths::new(self.data())), &name.parse().during("reading a replica's name")?);
        pid.ok_or_else(|| BenchError::new(format!("{name} is not running")))
    }

    fn bookend(&self, command: &str) -> std::process::Command {
        let mut bookend = self.files.direct(self.place.program.command());
        bookend.arg(command).stdin(Stdio::null()).env("SEED", self.folder().join("books.csv"));
        // Ctrl-C must not reach `bookend`: this program could not find replicas that are still starting, to stop them.
        bookend.process_group(0);
        bookend
    }
}

impl Drop for Shop {
    fn drop(&mut self) {
        if !self.data().exists() {
            return;
        }
        if self.down().is_err() {
            eprintln!("The shop in {} did not stop cleanly.", self.folder().display());
        }
    }
}

/// Writes the opening stock of a measured shop.
pub(crate) fn write_stock(file: &Path) -> Result<(), BenchError> {
    std::fs::write(file, opening::csv(TITLES, UNITS)).during("writing the opening stock")
}

/// A `bookend up` process. Dropping this waits for its end.
struct UpCommand(std::process::Child);

impl Drop for UpCommand {
    fn drop(&mut self) {
        drop(self.0.wait());
    }
}
