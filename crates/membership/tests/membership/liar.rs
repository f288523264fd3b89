//! Tests fake servers at the address of ZooKeeper: no server, no response, another protocol, and invalid responses.
//!
//! In all cases only updates are missing: the view stays, no caller waits, and the connection is retried. `zookeeper.rs` tests
//! a real server.

use crate::server::WAIT_TIMEOUT;
use crate::tier::{self, CLUSTER, member, there};
use membership::{Membership, Source, View};
use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tempfile::TempDir;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::{interval, timeout};

/// A session timeout that is short enough to expire within a test.
const SESSION: Duration = Duration::from_millis(400);
/// The types of the requests with special responses.
const CREATE: [i32; 2] = [1, 15];
const EXISTS: i32 = 3;
const GET_DATA: i32 = 4;
const LIST: i32 = 8;
/// The session id of all clients.
const FAKE_SESSION: i64 = 42;

#[derive(Clone, Copy, Debug)]
enum Behaviour {
    /// Accepts connections and never responds.
    Silent,
    /// Closes each connection at once.
    HangsUp,
    /// Responds in another protocol.
    Http,
    /// Sends less data than it announces.
    Endless,
    /// Opens sessions, and then never responds.
    Forgetful,
    /// Opens sessions, and responds to each request with success and an empty body.
    Empty,
    /// Opens sessions and lists a member, but returns too little data for its node.
    Short,
}

/// A fake server. It stops when this is dropped.
struct FakeServer {
    address: String,
    connections: Arc<AtomicUsize>,
    _task: JoinSet<()>,
}

impl FakeServer {
    async fn start(behaviour: Behaviour) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let address = listener.local_addr().expect("an address").to_string();
        let connections = Arc::new(AtomicUsize::new(0));
        let counting = Arc::clone(&connections);
        let mut task = JoinSet::new();
        task.spawn(async move {
            let mut connection_tasks = JoinSet::new();
            loop {
                let (stream, _) = listener.accept().await.expect("a connection");
                counting.fetch_add(1, Ordering::Relaxed);
                // Most connections end with an error, when the client closes them.
                connection_tasks.spawn(async move { drop(respond(stream, behaviour).await) });
            }
        });
        Self { address, connections, _task: task }
    }

    async fn wait_for_attempts(&self, times: usize) {
        let mut ticks = interval(Duration::from_millis(5));
        let tried = async {
            while self.connections.load(Ordering::Relaxed) < times {
                ticks.tick().await;
            }
        };
        timeout(WAIT_TIMEOUT, tried).await.expect("it is tried again in time");
    }
}

async fn respond(mut stream: TcpStream, behaviour: Behaviour) -> io::Result<()> {
    match behaviour {
        Behaviour::HangsUp => return Ok(()),
        Behaviour::Http => stream.write_all(b"HTTP/1.1 400 Bad Request\r\ncontent-length: 0\r\n\r\n").await?,
        Behaviour::Endless => {
            stream.write_all(&i32::MAX.to_be_bytes()).await?;
            stream.write_all(&vec![0x5a; 100_000]).await?;
        }
        Behaviour::Silent => {}
        Behaviour::Forgetful | Behaviour::Empty | Behaviour::Short => {
            frame(&mut stream).await?;
            let opened = [&[0; 4], &2000_i32.to_be_bytes()[..], &FAKE_SESSION.to_be_bytes(), &16_i32.to_be_bytes()];
            send(&mut stream, &[opened.concat(), vec![0; 17]].concat()).await?;
        }
    }
    loop {
        let request = frame(&mut stream).await?;
        let number = |at: usize| i32::from_be_bytes(request[at..at + 4].try_into().expect("four bytes"));
        let answer = match behaviour {
            Behaviour::Empty => Some((0, Vec::new())),
            Behaviour::Short => Some(short_answer(number(4))),
            _ => None,
        };
        if let Some((error, body)) = answer {
            let head = [&number(0).to_be_bytes()[..], &[0; 8], &i32::to_be_bytes(error)];
            send(&mut stream, &[head.concat(), body].concat()).await?;
        }
    }
}

/// Returns the error code and the body of the response of [`Behaviour::Short`] to this type of request.
fn short_answer(request: i32) -> (i32, Vec<u8>) {
    let name = b"orderC-0000000000000003";
    match request {
        kind if CREATE.contains(&kind) => (-110, Vec::new()),
        EXISTS => {
            let owner = [&[0; 44], &FAKE_SESSION.to_be_bytes()[..]].concat();
            let (length, children) = (10_i32.to_be_bytes(), 1_i32.to_be_bytes());
            (0, [&owner, &length[..], &children, &[0; 8]].concat())
        }
        LIST => (0, [&1_i32.to_be_bytes(), &23_i32.to_be_bytes()[..], name].concat()),
        GET_DATA => (0, vec![0; 7]),
        _ => (0, Vec::new()),
    }
}

/// Reads a frame: its length and its bytes.
async fn frame(stream: &mut TcpStream) -> io::Result<Vec<u8>> {
    let length = usize::try_from(stream.read_i32().await?).unwrap_or_default().max(8);
    let mut bytes = vec![0; length];
    stream.read_exact(&mut bytes).await?;
    Ok(bytes)
}

async fn send(stream: &mut TcpStream, bytes: &[u8]) -> io::Result<()> {
    let length = i32::try_from(bytes.len()).expect("short");
    stream.write_all(&[&length.to_be_bytes()[..], bytes].concat()).await
}

/// Creates a saved list with orderB only.
fn remembered() -> (TempDir, PathBuf) {
    let directory = tempfile::tempdir().expect("a directory");
    let file = directory.path().join("membership.json");
    let entry = r#"{"name":"orderB","address":"127.0.0.1","port":8022,"boot":"0000000000000002"}"#;
    let list = format!(r#"{{"cluster":"{CLUSTER}","since_ms":7,"members":[{entry}]}}"#);
    std::fs::write(&file, list).expect("the file is written");
    (directory, file)
}

fn start(address: &str) -> (TempDir, Membership, View) {
    let (directory, file) = remembered();
    let a = Membership::start(member(address, SESSION, "orderA", 1).remembering(file));
    let first = a.view();
    assert_eq!((there(&first), first.source), (vec!["orderB 02".to_owned()], Source::Remembered));
    (directory, a, first)
}

/// Checks that the view does not change during several retries, and that closing does not hang.
async fn keeps_the_view(behaviour: Behaviour) {
    let fake = FakeServer::start(behaviour).await;
    let (_directory, a, first) = start(&fake.address);
    fake.wait_for_attempts(4).await;
    assert_eq!(a.view(), first, "{behaviour:?}");
    assert!(timeout(WAIT_TIMEOUT, a.close()).await.is_ok(), "{behaviour:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_server_that_never_responds_does_not_change_the_view() {
    keeps_the_view(Behaviour::Silent).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_closed_connection_does_not_change_the_view() {
    keeps_the_view(Behaviour::HangsUp).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn another_protocol_does_not_change_the_view() {
    keeps_the_view(Behaviour::Http).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_incomplete_response_does_not_change_the_view() {
    keeps_the_view(Behaviour::Endless).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_session_without_responses_does_not_change_the_view() {
    keeps_the_view(Behaviour::Forgetful).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_responses_do_not_change_the_view() {
    keeps_the_view(Behaviour::Empty).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn responses_that_make_the_client_library_panic_do_not_change_the_view() {
    keeps_the_view(Behaviour::Short).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_missing_server_does_not_change_the_view() {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("an address").to_string();
    drop(listener);
    let (_directory, a, first) = start(&address);
    // Much longer than the first attempt takes.
    tokio::time::sleep(SESSION).await;
    assert_eq!(a.view(), first);
    a.close().await;
}

#[tokio::test]
async fn a_static_membership_always_lists_all_members() {
    let roster = tier::roster("127.0.0.1:1");
    let text = roster.members().iter().map(|one| format!("{0}_ip={1}\n{0}_port={2}\n", one.name, one.host, one.port));
    let text: String = text.collect();
    let roster = config::Roster::parse(&text, "env.cfg".as_ref()).expect("no mistakes");
    let cluster = CLUSTER.parse().expect("an id");
    let settings = membership::Settings::new(&roster, config::Tier::Order, cluster, || 5);
    let stranger = settings.clone().registering(&"orderZ".parse().expect("a name"), membership::BootId::from_bits(1));
    assert_eq!(stranger.expect_err("not in env.cfg").to_string(), "orderZ is not one of the order replicas in env.cfg");
    let static_one = Membership::start(settings);
    let view = static_one.view();
    assert_eq!((there(&view).join(" "), view.others.len()), ("orderA orderB orderC".to_owned(), 0));
    assert_eq!((view.source, view.since_ms, view.healthy), (Source::EnvCfg, 5, true));
    static_one.close().await;
}
