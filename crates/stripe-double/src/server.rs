//! The HTTP server of a double. It turns requests into records for `api`, and outcomes into responses or broken connections.

use crate::api::{Api, Outcome, Response};
use crate::clock::{Clock, http_date};
use crate::ledger::Ledger;
use crate::{Request, page, requests};
use actix_web::body::{BodySize, MessageBody};
use actix_web::dev::ServerHandle;
use actix_web::http::StatusCode;
use actix_web::web::{self, Bytes, Data};
use actix_web::{App, HttpRequest, HttpResponse, HttpServer, rt};
use base64::Engine as _;
use parking_lot::{Mutex, MutexGuard};
use std::collections::BTreeMap;
use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::pin::Pin;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, mpsc};
use std::task::{Context, Poll};
use std::thread::JoinHandle;
use std::time::Duration;
use tokio::sync::Notify;

const SILENCE_LIMIT: Duration = Duration::from_mins(2);
/// Longer than clients keep an idle connection, so that only injected faults break one.
const KEEP_ALIVE: Duration = Duration::from_mins(5);

/// What the server and its owner share.
#[derive(Debug)]
pub(crate) struct Shared {
    api: Mutex<Api>,
    pub(crate) clock: Clock,
    pub(crate) end_of_silence: Notify,
    responses: AtomicU64,
}

impl Shared {
    /// Locks the state, and brings it to the present.
    pub(crate) fn api(&self) -> MutexGuard<'_, Api> {
        let mut api = self.api.lock();
        api.ledger.set_time(self.clock.now_ms());
        api
    }
}

#[derive(Debug)]
pub(crate) struct Server {
    url: String,
    handle: ServerHandle,
    thread: Option<JoinHandle<io::Result<()>>>,
}

impl Server {
    pub(crate) fn start() -> io::Result<(Self, Arc<Shared>)> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let url = format!("http://{}", listener.local_addr()?);
        let clock = Clock::default();
        let api = Api::new(Ledger::new(format!("{url}{}", page::PATH), clock.now_ms()));
        let shared = Arc::new(Shared {
            api: Mutex::new(api),
            clock,
            end_of_silence: Notify::new(),
            responses: AtomicU64::new(0),
        });
        let data = Data::from(Arc::clone(&shared));
        let (sender, receiver) = mpsc::channel();
        let thread = std::thread::Builder::new()
            .name("stripe-double".into())
            .spawn(move || rt::System::new().block_on(serve(listener, data, sender)))?;
        let Ok(handle) = receiver.recv() else {
            let error = thread.join().ok().and_then(Result::err);
            return Err(error.unwrap_or_else(|| io::Error::other("the server's thread ended at its start")));
        };
        Ok((Self { url, handle, thread: Some(thread) }, shared))
    }

    pub(crate) fn url(&self) -> &str {
        &self.url
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // The call sends the command. Its future would only wait for the end, as the join does.
        drop(self.handle.stop(false));
        if let Some(thread) = self.thread.take() {
            let _result = thread.join();
        }
    }
}

async fn serve(listener: TcpListener, shared: Data<Shared>, sender: mpsc::Sender<ServerHandle>) -> io::Result<()> {
    let app = move || App::new().app_data(shared.clone()).configure(page::routes).default_service(web::to(answer));
    let server = HttpServer::new(app).workers(1).keep_alive(KEEP_ALIVE).tcp_nodelay(true).disable_signals();
    let server = server.listen(listener)?.run();
    sender.send(server.handle()).map_err(io::Error::other)?;
    server.await
}

async fn answer(shared: Data<Shared>, request: HttpRequest, body: Bytes) -> HttpResponse {
    // Created first, so that it sees every end of the silence that follows the decision below.
    let end_of_silence = shared.end_of_silence.notified();
    let mut outcome = shared.api().begin(read_request(&request, &body));
    if let Outcome::Delay(time, job) = outcome {
        let shared = shared.clone();
        // A task of its own goes on if the client leaves.
        let work = rt::spawn(async move {
            rt::time::sleep(time).await;
            shared.api().finish(*job)
        });
        outcome = work.await.unwrap_or(Outcome::Close);
    }
    match outcome {
        Outcome::Respond(response, time_ms) => {
            let number = shared.responses.fetch_add(1, Ordering::Relaxed) + 1;
            write_response(&request, response, time_ms, number)
        }
        Outcome::Hold => {
            let _timeout = rt::time::timeout(SILENCE_LIMIT, end_of_silence).await;
            HttpResponse::Ok().body(BrokenBody)
        }
        Outcome::Close | Outcome::Delay(..) => HttpResponse::Ok().body(BrokenBody),
    }
}

fn header(request: &HttpRequest, name: &str) -> Option<String> {
    request.headers().get(name)?.to_str().ok().map(str::to_owned)
}

fn read_request(request: &HttpRequest, body: &[u8]) -> Request {
    let mut parameters: BTreeMap<String, String> = BTreeMap::new();
    for (name, value) in form_urlencoded::parse(request.query_string().as_bytes()).chain(form_urlencoded::parse(body)) {
        // `name[]` appends to a list.
        let name = match name.strip_suffix("[]") {
            Some(list) => {
                let prefix = format!("{list}[");
                format!("{prefix}{}]", parameters.keys().filter(|name| name.starts_with(&prefix)).count())
            }
            None => name.to_string(),
        };
        parameters.insert(name, value.into_owned());
    }
    Request {
        operation: requests::route(request.method().as_str(), request.path()),
        path: request.path().to_owned(),
        parameters,
        key: header(request, "authorization").as_deref().and_then(read_key),
        idempotency_key: header(request, "idempotency-key"),
        version: header(request, "stripe-version"),
        time_ms: 0,
        status: None,
        is_replay: false,
        fault: None,
    }
}

/// Returns the API key: a bearer token, or the user of basic authentication.
fn read_key(authorization: &str) -> Option<String> {
    if let Some(key) = authorization.strip_prefix("Bearer ") {
        return Some(key.to_owned());
    }
    let login = base64::engine::general_purpose::STANDARD.decode(authorization.strip_prefix("Basic ")?).ok()?;
    String::from_utf8(login).ok()?.split(':').next().map(str::to_owned)
}

fn write_response(request: &HttpRequest, response: Response, time_ms: u64, number: u64) -> HttpResponse {
    let mut builder =
        HttpResponse::build(StatusCode::from_u16(response.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR));
    builder.content_type("application/json");
    builder.insert_header(("date", http_date(time_ms)));
    builder.insert_header(("request-id", format!("req_Sim{number:011}")));
    for name in ["idempotency-key", "stripe-version"] {
        if let Some(value) = header(request, name) {
            builder.insert_header((name, value));
        }
    }
    if let Some(should_retry) = response.should_retry {
        builder.insert_header(("stripe-should-retry", should_retry.to_string()));
    }
    if response.is_replay {
        builder.insert_header(("idempotent-replayed", "true"));
    }
    builder.body(response.body)
}

/// A body that fails at once, so that the server closes the connection before it has sent anything.
struct BrokenBody;

impl MessageBody for BrokenBody {
    type Error = io::Error;

    fn size(&self) -> BodySize {
        BodySize::Stream
    }

    fn poll_next(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<Result<Bytes, Self::Error>>> {
        Poll::Ready(Some(Err(io::Error::other("the simulation of Stripe drops this connection"))))
    }
}
