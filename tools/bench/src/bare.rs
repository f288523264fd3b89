//! The reference for reads: an actix-web handler that returns fixed bytes.
//!
//! It has the settings of the shop's servers (threads, keep-alive, `TCP_NODELAY`), but no log, cache or checks. The answers
//! are captured from the shop with one request each, so that both send the same bytes. It runs in its own process,
//! `bench __bare`, which reads them from its standard input and ends when that is closed.

use crate::error::{BenchError, While};
use actix_web::http::StatusCode;
use actix_web::http::header::{HeaderName, HeaderValue};
use actix_web::web::{self, Bytes};
use actix_web::{App, HttpResponse, HttpServer};
use serde::{Deserialize, Serialize};
use std::io::{BufRead, Write};
use std::process::Stdio;
use std::time::Duration;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::process::{Child, ChildStdin, Command};

/// The number of workers of the shop's servers, see `serve::Limits`.
const WORKERS: usize = 2;
/// The keep-alive time of the shop's servers.
const KEEP_ALIVE: Duration = Duration::from_secs(75);
/// Maximum connections in total, as for the shop's servers.
const MAX_CONNECTIONS: usize = 4096;
/// Headers that the server adds itself.
const SERVER_HEADERS: [&str; 4] = ["date", "content-length", "connection", "transfer-encoding"];

/// The answer to every request of its path.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Captured {
    path: String,
    status: u16,
    headers: Vec<(String, String)>,
    body: String,
}

impl Captured {
    /// Captures the shop's answer for `path`, which may have a query.
    pub(crate) async fn fetch(http: &reqwest::Client, origin: &str, path: &str) -> Result<Self, BenchError> {
        let doing = format!("asking the shop for {path}");
        let answer = http.get(format!("{origin}{path}")).send().await.during(&doing)?;
        if !answer.status().is_success() {
            return Err(BenchError::new(format!("{doing}: it answered {}", answer.status())));
        }
        let status = answer.status().as_u16();
        let sent = answer.headers().iter().filter(|(name, _)| !SERVER_HEADERS.contains(&name.as_str()));
        let headers =
            sent.filter_map(|(name, value)| Some((name.to_string(), value.to_str().ok()?.to_owned()))).collect();
        let path = path.split('?').next().unwrap_or(path).to_owned();
        Ok(Self { path, status, headers, body: answer.text().await.during(&doing)? })
    }
}

/// The bare server as a child process. Dropping this ends it.
pub(crate) struct Bare {
    origin: String,
    process: Child,
    _open: ChildStdin,
}

impl Bare {
    /// Starts the server with these answers.
    pub(crate) async fn start(answers: &[Captured]) -> Result<Self, BenchError> {
        let doing = "starting the bare server";
        let program = std::env::current_exe().during(doing)?;
        let mut command = Command::new(program);
        command.args(["__bare", "--port", "0"]).stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true);
        let mut process = command.spawn().during(doing)?;
        let (Some(mut input), Some(output)) = (process.stdin.take(), process.stdout.take()) else {
            return Err(BenchError::new("the bare server has no standard input and output"));
        };
        let mut line = serde_json::to_string(answers).during(doing)?;
        line.push('\n');
        input.write_all(line.as_bytes()).await.during(doing)?;
        let mut port = String::new();
        BufReader::new(output).read_line(&mut port).await.during(doing)?;
        let port: u16 = port.trim().parse().during("the bare server printed no port")?;
        Ok(Self { origin: format!("http://127.0.0.1:{port}"), process, _open: input })
    }

    /// Returns its URL without a slash at the end.
    pub(crate) fn origin(&self) -> &str {
        &self.origin
    }

    /// Stops the process and waits for its end.
    pub(crate) async fn stop(mut self) -> Result<(), BenchError> {
        self.process.kill().await.during("stopping the bare server")
    }
}

/// Runs the server until its standard input is closed.
pub(crate) fn serve(port: u16) -> Result<(), BenchError> {
    let mut line = String::new();
    std::io::stdin().lock().read_line(&mut line).during("reading the answers")?;
    let answers: Vec<Captured> = serde_json::from_str(&line).during("reading the answers")?;
    let answers = answers.into_iter().map(Answer::prepare).collect::<Result<Vec<_>, _>>()?;
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(WORKERS).enable_all().build();
    runtime.during("starting")?.block_on(async move {
        let app = move || {
            let route = |app: App<_>, answer: &Answer| {
                let (path, answer) = (answer.path.clone(), answer.clone());
                app.route(&path, web::get().to(move || std::future::ready(answer.respond())))
            };
            answers.iter().fold(App::new(), route)
        };
        let server = HttpServer::new(app)
            .workers(WORKERS)
            .max_connections(MAX_CONNECTIONS / WORKERS)
            .keep_alive(KEEP_ALIVE)
            .tcp_nodelay(true)
            .shutdown_timeout(1)
            .bind(("127.0.0.1", port))
            .during("listening")?;
        let port = server.addrs().first().map_or(port, std::net::SocketAddr::port);
        println!("{port}");
        std::io::stdout().flush().during("printing the port")?;
        let server = server.run();
        let handle = server.handle();
        let (gone, parent) = tokio::sync::oneshot::channel::<()>();
        std::thread::spawn(move || {
            // The input ends when the parent process does.
            drop(std::io::copy(&mut std::io::stdin().lock(), &mut std::io::sink()));
            let _parent_waits = gone.send(());
        });
        tokio::spawn(async move {
            drop(parent.await);
            handle.stop(false).await;
        });
        server.await.during("serving")
    })
}

/// An answer that is ready to be sent.
#[derive(Clone)]
struct Answer {
    path: String,
    status: StatusCode,
    headers: Vec<(HeaderName, HeaderValue)>,
    body: Bytes,
}

impl Answer {
    fn prepare(captured: Captured) -> Result<Self, BenchError> {
        let Captured { path, status, headers, body } = captured;
        let header = |(name, value): (String, String)| {
            Ok((HeaderName::try_from(name).during("a header")?, HeaderValue::try_from(value).during("a header")?))
        };
        let headers = headers.into_iter().map(header).collect::<Result<_, BenchError>>()?;
        Ok(Self { path, status: StatusCode::from_u16(status).during("a status")?, headers, body: body.into() })
    }

    fn respond(&self) -> HttpResponse<Bytes> {
        let mut response = HttpResponse::with_body(self.status, self.body.clone());
        for (name, value) in &self.headers {
            response.headers_mut().append(name.clone(), value.clone());
        }
        response
    }
}
