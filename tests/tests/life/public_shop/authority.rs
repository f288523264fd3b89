//! Pebble, the test server of Let's Encrypt, on loopback. It has no renewal information, so a stub adds that.

use actix_web::{App, HttpResponse, HttpServer, web};
use domain::calendar::Timestamp;
use launch::Ports;
use rustls::pki_types::{CertificateDer, pem::PemObject};
use rustls::{ClientConfig, RootCertStore};
use serde_json::{Value, json};
use std::fs::{self, File};
use std::process::Command;
use std::sync::{Arc, OnceLock};
use std::time::{Duration, SystemTime};
use tempfile::TempDir;
use tests::{Answer, Process, wait_until};
use tokio::sync::watch;

pub(super) struct Authority {
    folder: TempDir,
    ports: Ports,
    process: Option<Process>,
}

impl Authority {
    pub(super) fn new() -> Self {
        let authority = Self {
            folder: TempDir::new().expect("a folder"),
            ports: Ports::reserve(6).expect("free ports"),
            process: None,
        };
        let own = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("a certificate");
        fs::write(authority.certificate_file(), own.cert.pem() + &own.signing_key.serialize_pem()).expect("written");
        authority
    }

    pub(super) fn certificate_file(&self) -> String {
        self.folder.path().join("own.pem").display().to_string()
    }

    pub(super) fn directory(&self) -> String {
        format!("https://127.0.0.1:{}/dir", self.ports.port(0))
    }

    /// Ports for the shop: of HTTP, of HTTPS, and one more.
    pub(super) fn free_ports(&self) -> [u16; 3] {
        [3, 4, 5].map(|index| self.ports.port(index))
    }

    /// Starts it anew, with validations at this port.
    pub(super) async fn start(&mut self, http_port: u16) {
        self.process = None;
        let [listen, management] = [0, 1].map(|index| format!("127.0.0.1:{}", self.ports.port(index)));
        let own = self.certificate_file();
        let config = json!({"pebble": {"listenAddress": listen, "managementListenAddress": management, "certificate": own,
            "privateKey": own, "httpPort": http_port}});
        fs::write(self.folder.path().join("config"), config.to_string()).expect("written");
        let mut pebble = Command::new("pebble");
        pebble
            .args(["-config", "config"])
            .current_dir(&self.folder)
            .stdout(File::create(self.folder.path().join("log")).expect("a log"));
        pebble.envs([("PEBBLE_VA_NOSLEEP", "1"), ("PEBBLE_WFE_NONCEREJECT", "0")]);
        self.process =
            Some(Process::from_command(&mut pebble).expect("it is installed (Debian: apt-get install pebble)"));
        self.get(&self.directory()).await;
    }

    async fn get(&self, url: &str) -> String {
        let client = client_that_trusts(&fs::read_to_string(self.certificate_file()).expect("read"));
        wait_until(Duration::from_mins(1), "pebble answers", async || {
            client.get(url).send().await.map_err(|error| format!("{error:?}"))
        })
        .await;
        Answer::to(client.get(url)).await.text
    }

    /// A client that trusts only what it issues, and opens a connection for each request.
    pub(super) async fn browser(&self) -> reqwest::Client {
        client_that_trusts(&self.get(&format!("https://127.0.0.1:{}/roots/0", self.ports.port(1))).await)
    }

    /// Counts the lines of its log with these words.
    pub(super) fn count(&self, words: &str) -> usize {
        fs::read_to_string(self.folder.path().join("log")).expect("a log").matches(words).count()
    }

    /// Returns a directory that advises the renewal of the first certificate once `is_due`, and never that of another.
    pub(super) async fn with_renewal_information(&self, is_due: watch::Receiver<bool>) -> String {
        let url = format!("http://127.0.0.1:{}", self.ports.port(2));
        let mut directory: Value = serde_json::from_str(&self.get(&self.directory()).await).expect("JSON");
        directory["renewalInfo"] = format!("{url}/advice").into();
        let first = Arc::new(OnceLock::new());
        let advise = move |id: web::Path<String>| {
            let is_first = *first.get_or_init(|| id.clone()) == *id;
            let start = if is_first && *is_due.borrow() {
                SystemTime::UNIX_EPOCH
            } else {
                tests::now() + Duration::from_hours(24)
            };
            let [start, end] = [start, start + Duration::from_secs(1)]
                .map(|time| format!("{:.0}", Timestamp::try_from(time).expect("a time")));
            std::future::ready(
                HttpResponse::Ok()
                    .insert_header(("Retry-After", "21600"))
                    .json(json!({"suggestedWindow": {"start": start, "end": end}})),
            )
        };
        let list = move || std::future::ready(web::Json(directory.clone()));
        let app = move || {
            App::new().route("/", web::get().to(list.clone())).route("/advice/{id}", web::get().to(advise.clone()))
        };
        tokio::spawn(
            HttpServer::new(app)
                .workers(1)
                .disable_signals()
                .bind(("127.0.0.1", self.ports.port(2)))
                .expect("a free port")
                .run(),
        );
        url
    }
}

fn client_that_trusts(pem: &str) -> reqwest::Client {
    let mut roots = RootCertStore::empty();
    roots.add(CertificateDer::from_pem_slice(pem.as_bytes()).expect("a certificate")).expect("a root");
    let tls = ClientConfig::builder_with_provider(web_client::cryptography())
        .with_safe_default_protocol_versions()
        .expect("known versions");
    let mut tls = tls.with_root_certificates(roots).with_no_client_auth();
    tls.resumption = rustls::client::Resumption::disabled();
    web_client::with_tls(tls).pool_max_idle_per_host(0).tls_info(true).build().expect("a client")
}
