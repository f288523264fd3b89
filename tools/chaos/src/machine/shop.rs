//! A shop as `bookend up` opens it, with its data, logs and process ids on one small disk, and a clock that can be set.

use crate::error::{ChaosError, While as _};
use crate::judge::machine::{MachineState, Visit};
use crate::run::Plan;
use crate::shop::{Disk, files};
use config::Secrets;
use launch::{Program, TemporaryShop};
use reqwest::Client;
use serde_json::{Value, json};
use shifted_clock::ShiftedClock;
use smtp_sink::SmtpSink;
use std::fs;
use std::net::{Ipv4Addr, TcpStream};
use std::path::PathBuf;
use std::process::{Command, Output};
use std::sync::Arc;
use std::time::Duration;
use user_agent::{DeskError, DeskSession};
use uuid::Uuid;

pub(super) const REPLICAS: [&str; 6] = ["frontend", "catalogA", "catalogB", "orderA", "orderB", "cartA"];
/// The words of the alarms. A run fails if they change: it has to see the first after each fault, and the second after a jump.
const ALL_WELL: &str = "All is well";
const SELLING: &str = "open and selling";
/// Longer than a frontend waits for any other tier.
const TIMEOUT: Duration = Duration::from_secs(20);

/// Dropping it ends its processes and removes its data.
pub(crate) struct MachineShop {
    /// `None` if this process may not mount.
    pub(super) disk: Option<Arc<Disk>>,
    /// `None` without a C compiler.
    pub(super) clock: Option<Arc<ShiftedClock>>,
    program: Program,
    http: Client,
    url: String,
    password: String,
    smtp: SmtpSink,
    read_mails: usize,
    /// The ids of the confirmed orders.
    orders: Vec<String>,
    /// Where its logs are kept afterwards.
    logs: PathBuf,
    files: TemporaryShop,
}

impl MachineShop {
    pub(crate) async fn open(plan: &Plan) -> Result<Self, ChaosError> {
        // A backup that meets the full disk rightly leaves an alarm until its next attempt, 15 minutes later.
        let settings = "alarm_after=1s\nbackup_every=off\n";
        let files = TemporaryShop::new(&REPLICAS, settings).during("making the files of the shop")?;
        fs::write(files.folder().join("books.csv"), files::books(&[(1, 500_000)].into()))
            .during("writing the books")?;
        let data = files.data();
        let shop = Self {
            // Each replica has a log of 16 MiB beside its database.
            disk: Disk::under(&data, plan.length + Duration::from_mins(3)).await.map(Arc::new),
            clock: ShiftedClock::new(0).ok().map(Arc::new),
            program: Program::in_directory(&plan.programs).during("looking for the program of the shop")?,
            http: user_agent::client().timeout(TIMEOUT).build().during("making an HTTP client")?,
            url: files.url("frontend"),
            password: Secrets::open(&data).during("making the secrets")?.operator.expose().to_owned(),
            smtp: SmtpSink::start().during("starting a mail server")?,
            read_mails: 0,
            orders: Vec::new(),
            logs: plan.report.join("logs/machine"),
            files,
        };
        let up = shop.bookend(&["up", "--stock", "books.csv"]).await?;
        if !up.status.success() {
            return Err(ChaosError::new(format!("bookend up: {}", String::from_utf8_lossy(&up.stderr))));
        }
        shop.save_settings().await?;
        Ok(shop)
    }

    async fn save_settings(&self) -> Result<(), ChaosError> {
        let desk = self.sign_in().await.during("signing in")?;
        let form = [
            ("email", "shop@example.org"),
            ("language", "en"),
            ("bank", "Pay to account 12345."),
            ("collection_payments", "in-advance"),
            ("url", &self.url),
            ("smtp", &self.smtp.address()),
        ];
        desk.submit("/desk/settings", &form).await.during("saving the settings")
    }

    async fn sign_in(&self) -> Result<DeskSession, DeskError> {
        DeskSession::sign_in(&self.http, &self.url, "chaos", &self.password).await
    }

    /// Orders and searches as a customer, and reads the desk and the new mails as the owner.
    pub(super) async fn visit(&mut self, state: MachineState, at: Duration) -> Visit {
        let order = self.order().await;
        let search = self.http.get(format!("{}/api/v1/books?q=title", self.url)).send().await;
        let page = async { self.sign_in().await?.page("/desk/alarms").await }.await.ok();
        let mails = self.smtp.mails().split_off(self.read_mails);
        self.read_mails += mails.len();
        let mut messages = page.iter().chain(mails.iter().map(|mail| &mail.text));
        Visit {
            state,
            at,
            order,
            search: search.ok().map(|answer| answer.status().as_u16()),
            shows_alarm: page.as_ref().map(|page| !page.contains(ALL_WELL)),
            says_selling: messages.any(|text| text.contains(SELLING) || text.contains(ALL_WELL)),
        }
    }

    async fn order(&mut self) -> Option<u16> {
        let key = Uuid::new_v4().simple().to_string();
        let customer = json!({"name": "A customer", "email": format!("{key}@example.org"), "payment": "in-advance"});
        let body = json!({"lines": [{"item": 1, "quantity": 1}], "customer": customer});
        let request = self.http.post(format!("{}/api/v1/orders", self.url)).header("Idempotency-Key", key).json(&body);
        let answer = request.send().await.ok()?;
        let status = answer.status().as_u16();
        self.orders.extend(answer.json::<Value>().await.ok()?["uuid"].as_str().map(str::to_owned));
        Some(status)
    }

    /// Returns the confirmed orders that no longer wait for their payment.
    pub(super) async fn lapsed_orders(&self) -> Result<Vec<String>, ChaosError> {
        let mut lapsed = Vec::new();
        for id in &self.orders {
            let answer =
                self.http.get(format!("{}/api/v1/orders/{id}", self.url)).send().await.during("reading an order")?;
            let order: Value = answer.json().await.during("reading an order")?;
            lapsed.extend((order["fulfilment"] != "placed").then(|| id.clone()));
        }
        Ok(lapsed)
    }

    /// Runs `bookend down`, and returns the replicas that still answer.
    pub(super) async fn close(&self) -> Result<Vec<String>, ChaosError> {
        self.bookend(&["down"]).await?;
        files::append_logs(&self.files.data().join("logs"), &self.logs).during("keeping the logs")?;
        let answers = |name: &&str| TcpStream::connect((Ipv4Addr::LOCALHOST, self.files.port(name))).is_ok();
        Ok(REPLICAS.into_iter().filter(answers).map(str::to_owned).collect())
    }

    pub(super) async fn bookend(&self, arguments: &[&str]) -> Result<Output, ChaosError> {
        // Ctrl-C ends the run, not this command.
        tokio::process::Command::from(self.command())
            .args(arguments)
            .process_group(0)
            .output()
            .await
            .during("running bookend")
    }

    fn command(&self) -> Command {
        let mut command = self.files.direct(Command::new(std::path::absolute(self.program.path()).unwrap_or_default()));
        command.current_dir(self.files.folder()).envs(self.clock.iter().flat_map(|clock| clock.variables()));
        command
    }
}

impl Drop for MachineShop {
    fn drop(&mut self) {
        drop(self.command().arg("down").output());
    }
}
