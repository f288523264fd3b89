//! A web server on a loopback port that plays the services behind `alarm_url`, `heartbeat_url` and `webhook_url`.

use parking_lot::{Mutex, MutexGuard};
use serde_json::Value;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::thread;

/// The part of both URLs that no log and no page may show.
pub(super) const SECRET: &str = "k3y-of-the-owner";

/// What the server has got.
#[derive(Default)]
pub(super) struct Inbox {
    /// The bodies that it has taken.
    pub(super) posts: Vec<Value>,
    pub(super) heartbeats: usize,
    /// The status with which it refuses posts.
    pub(super) refusal: Option<u16>,
    /// The id and the body of each change of an order that it was sent, and whether it has taken that.
    pub(super) changes: Vec<(String, Value, bool)>,
    pub(super) refuses_changes: bool,
}

pub(super) struct Receiver {
    address: SocketAddr,
    inbox: Arc<Mutex<Inbox>>,
}

impl Receiver {
    /// Starts a server, which ends with the process.
    pub(super) fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let receiver = Self { address: listener.local_addr().expect("an address"), inbox: Arc::default() };
        let inbox = Arc::clone(&receiver.inbox);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                // A frontend may be killed in the middle of a request.
                answer(&stream, &inbox).ok();
            }
        });
        receiver
    }

    /// Returns the lines of `env.cfg` that lead here.
    pub(super) fn settings(&self) -> String {
        let origin = format!("http://{}", self.address);
        format!("alarm_url='{origin}/{SECRET}?tpl=yes&m={{{{.message}}}}'\nheartbeat_url={origin}/{SECRET}\n")
    }

    pub(super) fn webhook(&self) -> String {
        format!("webhook_url=http://{}/orders/{SECRET}\nwebhook_secret=whsec_{}=", self.address, "A".repeat(43))
    }

    pub(super) fn inbox(&self) -> MutexGuard<'_, Inbox> {
        self.inbox.lock()
    }
}

fn answer(mut stream: &TcpStream, inbox: &Mutex<Inbox>) -> io::Result<()> {
    let mut reader = BufReader::new(stream);
    let head: Vec<String> = reader.by_ref().lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
    let header = |name: &str| head.iter().find_map(|line| line.strip_prefix(name));
    let mut body = vec![0; header("content-length: ").and_then(|length| length.parse().ok()).unwrap_or(0)];
    reader.read_exact(&mut body)?;
    let mut inbox = inbox.lock();
    let status = if header(&format!("GET /{SECRET} ")).is_some() {
        inbox.heartbeats += 1;
        200
    } else if let Some(id) = header("webhook-id: ").filter(|_| header("webhook-signature: v1,").is_some()) {
        let is_taken = !inbox.refuses_changes;
        inbox.changes.push((id.to_owned(), serde_json::from_slice(&body)?, is_taken));
        if is_taken { 204 } else { 500 }
    } else if header(&format!("POST /{SECRET}?")).is_none() || header("content-type: ") != Some("application/json") {
        400
    } else if let Some(status) = inbox.refusal {
        status
    } else {
        inbox.posts.push(serde_json::from_slice(&body)?);
        200
    };
    write!(stream, "HTTP/1.1 {status} Status\r\nlocation: /elsewhere\r\ncontent-length: 0\r\nconnection: close\r\n\r\n")
}
