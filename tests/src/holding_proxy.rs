//! A proxy in front of a frontend. It holds requests of one kind until the test releases them, so that a test can do
//! something at exactly that moment.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Mutex, mpsc, oneshot};

/// Maximum bytes forwarded at once. The head of a request fits into one piece.
const MAX_PIECE: usize = 64 * 1024;

/// A proxy in front of a frontend.
#[derive(Debug)]
pub struct HoldingProxy {
    url: String,
    waiting: Mutex<mpsc::UnboundedReceiver<HeldRequest>>,
}

/// A request that the proxy holds.
#[derive(Debug)]
pub struct HeldRequest {
    release: oneshot::Sender<()>,
    answer: Arc<AnswerState>,
}

/// A request that the proxy has forwarded.
#[derive(Debug)]
pub struct ReleasedRequest {
    answer: Arc<AnswerState>,
}

#[derive(Debug, Default)]
struct AnswerState {
    has_begun: AtomicBool,
    is_lost: AtomicBool,
}

impl HoldingProxy {
    /// Starts a proxy for the frontend at this address. It holds the requests whose head has all these parts.
    ///
    /// # Panics
    /// If no port is free.
    pub async fn start(frontend: &str, parts: &'static [&str]) -> Self {
        let target = frontend.strip_prefix("http://").expect("the address of a frontend").to_owned();
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
        let url = format!("http://{}", listener.local_addr().expect("it is bound"));
        let (held, waiting) = mpsc::unbounded_channel();
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let Ok(server) = TcpStream::connect(&target).await else { continue };
                let ((from_client, to_client), (from_server, to_server)) = (client.into_split(), server.into_split());
                let answer = Arc::new(AnswerState::default());
                tokio::spawn(forward_requests(from_client, to_server, parts, held.clone(), answer.clone()));
                tokio::spawn(forward_answers(from_server, to_client, answer));
            }
        });
        Self { url, waiting: Mutex::new(waiting) }
    }

    /// Returns the proxy's address, without a slash at the end.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Waits for the next held request.
    ///
    /// # Panics
    /// If the proxy has stopped.
    pub async fn next_request(&self) -> HeldRequest {
        self.waiting.lock().await.recv().await.expect("the proxy runs as long as this exists")
    }
}

impl HeldRequest {
    /// Forwards the request to the frontend.
    pub fn release(self) -> ReleasedRequest {
        // The client may have closed its connection.
        let _ = self.release.send(());
        ReleasedRequest { answer: self.answer }
    }

    /// Forwards the request, and closes the connection instead of passing the answer on.
    pub fn lose_answer(self) {
        self.answer.is_lost.store(true, Ordering::Release);
        self.release();
    }
}

impl ReleasedRequest {
    /// Whether the frontend has started to answer.
    pub fn is_answered(&self) -> bool {
        self.answer.has_begun.load(Ordering::Acquire)
    }
}

async fn forward_requests(
    mut from_client: OwnedReadHalf,
    mut to_server: OwnedWriteHalf,
    parts: &[&str],
    held: mpsc::UnboundedSender<HeldRequest>,
    answer: Arc<AnswerState>,
) {
    let mut piece = vec![0; MAX_PIECE];
    while let Ok(length @ 1..) = from_client.read(&mut piece).await {
        if parts.iter().all(|part| String::from_utf8_lossy(&piece[..length]).contains(part)) {
            let (release, released) = oneshot::channel();
            answer.has_begun.store(false, Ordering::Release);
            // If the test has ended, the request is forwarded.
            if held.send(HeldRequest { release, answer: answer.clone() }).is_ok() {
                let _ = released.await;
            }
        }
        if to_server.write_all(&piece[..length]).await.is_err() {
            return;
        }
    }
}

async fn forward_answers(mut from_server: OwnedReadHalf, mut to_client: OwnedWriteHalf, answer: Arc<AnswerState>) {
    let mut piece = vec![0; MAX_PIECE];
    while let Ok(length @ 1..) = from_server.read(&mut piece).await {
        answer.has_begun.store(true, Ordering::Release);
        if answer.is_lost.load(Ordering::Acquire) || to_client.write_all(&piece[..length]).await.is_err() {
            return;
        }
    }
}
