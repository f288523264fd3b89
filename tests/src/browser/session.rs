//! A browser session over `WebDriver`. Each browser has its own driver process, because geckodriver supports only one.

use super::engine::Engine;
use crate::process::{Process, tail};
use crate::{Ports, wait_until};
use reqwest::Client;
use serde_json::Value;
use std::io::{Read as _, Write as _};
use std::net::{Ipv4Addr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

/// Time limit until the driver listens.
const LISTENS_WITHIN: Duration = Duration::from_secs(20);
/// Time limit until a browser opens on a busy machine.
const OPENS_WITHIN: Duration = Duration::from_secs(30);
/// Maximum duration of a command. The slowest are accessibility checks on a busy machine.
const COMMAND_TIMEOUT: Duration = Duration::from_mins(3);

/// A driver process and its browser.
#[derive(Debug)]
pub(super) struct Session {
    id: String,
    /// The browser's process id, if the driver reports it.
    browser: Option<u64>,
    port: u16,
    http: Client,
    log: PathBuf,
    _process: Process,
    _ports: Ports,
}

impl Session {
    /// Starts a driver and a browser with the capabilities `capabilities`. Both write their output to `log` and use its directory
    /// as home.
    ///
    /// # Errors
    /// If the browser does not open.
    pub(super) async fn start(engine: Engine, log: &Path, capabilities: &Value) -> Result<Self, String> {
        let ports = Ports::reserve(1).expect("free ports");
        let port = ports.port(0);
        let home = log.parent().expect("a log is in a directory");
        let mut command = engine.driver([port, ports.port(1)], home);
        let process = Process::start(&mut command, log).expect("the program starts");
        let http = web_client::plain().timeout(COMMAND_TIMEOUT).build().expect("a client");
        let log = log.to_owned();
        let mut session = Self { id: String::new(), browser: None, port, http, log, _process: process, _ports: ports };
        wait_until(LISTENS_WITHIN, &format!("the driver of {engine:?} listens"), async || {
            let answer = session.http.get(format!("http://127.0.0.1:{port}/status")).send().await;
            answer.map(|_| ()).map_err(|error| format!("{error}\n{}", tail(&session.log)))
        })
        .await;
        let begun = tokio::time::timeout(OPENS_WITHIN, session.open_browser(capabilities)).await;
        begun.unwrap_or_else(|_| Err(format!("nothing opened within {OPENS_WITHIN:?}\n{}", tail(&session.log))))?;
        Ok(session)
    }

    /// Starts another browser after the previous one has ended.
    ///
    /// # Panics
    /// If the browser does not open.
    pub(super) async fn begins(&mut self, capabilities: &Value) {
        self.open_browser(capabilities).await.unwrap_or_else(|error| panic!("no browser: {error}"));
    }

    async fn open_browser(&mut self, capabilities: &Value) -> Result<(), String> {
        let made = self.asks("POST", "/session", Some(capabilities)).await;
        let made = made.map_err(|error| format!("{error}\n{}", tail(&self.log)))?;
        made["sessionId"].as_str().ok_or_else(|| format!("no session: {made}"))?.clone_into(&mut self.id);
        self.browser = made["capabilities"]["moz:processID"].as_u64();
        Ok(())
    }

    /// Ends the browser. The driver keeps running.
    pub(super) async fn ends(&self) {
        self.call("DELETE", "", None).await;
    }

    /// Runs a command of this session and returns the driver's answer.
    ///
    /// # Panics
    /// If the command fails.
    pub(super) async fn call(&self, method: &str, command: &str, body: Option<&Value>) -> Value {
        self.tried(method, command, body).await.unwrap_or_else(|error| panic!("{method} {command}: {error}"))
    }

    /// Like [`Session::call`], but returns an error if the command fails.
    pub(super) async fn tried(&self, method: &str, command: &str, body: Option<&Value>) -> Result<Value, String> {
        self.asks(method, &format!("/session/{}{command}", self.id), body).await
    }

    async fn asks(&self, method: &str, path: &str, body: Option<&Value>) -> Result<Value, String> {
        let address = format!("http://127.0.0.1:{}{path}", self.port);
        let request = self.http.request(method.parse().expect("a method"), address);
        let request = if let Some(body) = body { request.json(body) } else { request };
        let answer = request.send().await.map_err(|error| error.to_string())?;
        let good = answer.status().is_success();
        let mut answer: Value = answer.json().await.map_err(|error| error.to_string())?;
        if good { Ok(answer["value"].take()) } else { Err(answer["value"]["message"].to_string()) }
    }

    /// Ends the browser like [`Session::ends`], but without async code. Returns whether the driver confirmed it.
    fn ends_now(&self) -> std::io::Result<bool> {
        let mut connection = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port))?;
        connection.set_read_timeout(Some(LISTENS_WITHIN))?;
        let head = format!("DELETE /session/{} HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n", self.id);
        connection.write_all(head.as_bytes())?;
        let mut answer = [0; 64];
        let length = connection.read(&mut answer)?;
        Ok(answer[..length].starts_with(b"HTTP/1.1 200"))
    }
}

impl Drop for Session {
    /// Ends the browser. Killing only the driver would leave it running.
    fn drop(&mut self) {
        if self.id.is_empty() {
            // No browser has opened. A Chromium that is still starting ends with its driver.
            return;
        }
        if std::thread::panicking() {
            eprint!("{}", tail(&self.log));
        }
        let ended = self.ends_now();
        if matches!(ended, Ok(true)) {
            return;
        }
        eprintln!("a browser did not end when it was asked to: {ended:?}");
        if let Some(process) = self.browser {
            let _ = Command::new("kill").arg("-KILL").arg(process.to_string()).status();
        }
    }
}
