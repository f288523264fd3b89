//! HTTP client for calls between replicas. The type of a message gives its route, timeout and response: see [`wire::call`].
//!
//! If an error is [`CallError::definite`], nothing happened and the caller may ask another replica. Otherwise it may only retry
//! with the same key. Retries, the choice of a replica and batches are in `budget`, `fleet` and `batch_queue`.

mod contacts;
mod error;
mod run_on;

pub use error::CallError;
pub(crate) use error::Failure;

use bytes::Bytes;
use config::{Member, ReplicaName, Secrets};
use contacts::Contacts;
use domain::timeouts::{self, Patience};
use futures::future::BoxFuture;
use reqwest::header::{AUTHORIZATION, CONTENT_TYPE, HeaderMap, HeaderValue};
use reqwest::{Method, RequestBuilder, Response};
use run_on::RunOn;
use serde::Serialize;
use serve::expiry::{self, Uptimes};
use serve::guard::{CLUSTER_HEADER, REPLICA_HEADER, RESTORE_HEADER};
use serve::health::Ready;
use serve::{request_id, tls, version};
use std::sync::Arc;
use std::time::{Duration, Instant};
use wire::call::{self, Body, Call, FromBody, HOME_HEADER, Route};

/// A call that yields the body of a successful response. It is boxed, because the code of an `async fn` is compiled again in each
/// crate that awaits it.
type Exchange<'a> = BoxFuture<'a, Result<Vec<u8>, CallError>>;

/// Time between two checks whether a lost replica has answered a probe.
const LOSS_CHECK_INTERVAL: Duration = Duration::from_millis(20);

/// Timeout of idle connections. It is shorter than the server's, so that the client closes them.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);

/// Maximum idle connections to each replica.
const MAX_IDLE_CONNECTIONS: usize = 32;

/// Default maximum size of a response, in bytes.
const MAX_ANSWER_BYTES: usize = 64 * 1024 * 1024;

/// Makes the calls of one replica. Clones share the connections.
#[derive(Clone, Debug)]
pub struct Caller {
    contacts: Arc<Contacts>,
    /// Whether the replicas are on several machines, so that calls have to be encrypted.
    encrypts: bool,
    /// Whether it reads the responses of any version.
    accepts_any_version: bool,
    answer_bytes: usize,
    /// Replaces the timeouts of all routes.
    timeout: Option<Duration>,
    uptimes: Uptimes,
}

/// A message that is ready to be sent. It is not generic, so the code that sends it is compiled only once.
pub(crate) struct Request {
    pub(crate) route: Route,
    pub(crate) address: String,
    pub(crate) body: Bytes,
    /// The stopped catalog that the message was meant for.
    pub(crate) home: Option<ReplicaName>,
}

impl Request {
    pub(crate) fn new<C: Call>(to: &Member, message: &C) -> Result<Self, CallError> {
        let body =
            if const { matches!(C::ROUTE.body, Body::Json) } { json_body(to, message)? } else { message.bytes() };
        Ok(Self { route: C::ROUTE, address: message.address(), body, home: None })
    }
}

/// A request that has expired is sent a second time, if its caller still waits. Nothing was done the first time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Attempt {
    First,
    Second,
}

/// The status and body of any response, including errors.
pub(crate) struct Answer {
    pub(crate) status: u16,
    pub(crate) body: Vec<u8>,
    version: Option<String>,
}

impl Caller {
    /// A client that sends the token of its cluster, the name `me` and its [`version`].
    pub fn new(secrets: &Secrets, me: &ReplicaName) -> Self {
        let mut headers = HeaderMap::new();
        headers.insert(CLUSTER_HEADER, header_value(&version::append_to(secrets.cluster)));
        headers.insert(REPLICA_HEADER, header_value(me.as_str()));
        if let Some(restore) = secrets.restore() {
            headers.insert(RESTORE_HEADER, restore.at_ms.into());
        }
        Self::with_headers(secrets, headers)
    }

    /// A client for the few calls that have to work with a shop of any version: reading its state, and closing it.
    pub fn for_any_version(secrets: &Secrets) -> Self {
        let mut headers = HeaderMap::new();
        headers.insert(CLUSTER_HEADER, header_value(&secrets.cluster.to_string()));
        Self { accepts_any_version: true, ..Self::with_headers(secrets, headers) }
    }

    fn with_headers(secrets: &Secrets, mut headers: HeaderMap) -> Self {
        let mut token = header_value(&format!("Bearer {}", secrets.token.expose()));
        token.set_sensitive(true);
        headers.insert(AUTHORIZATION, token);
        let tls = tls::client(secrets);
        // Each new connection looks its host name up again.
        let new_client = move || {
            web_client::with_tls(tls.clone())
                .default_headers(headers.clone())
                .redirect(reqwest::redirect::Policy::none())
                .tcp_nodelay(true)
                .connect_timeout(timeouts::CONNECT)
                .pool_idle_timeout(IDLE_TIMEOUT)
                .pool_max_idle_per_host(MAX_IDLE_CONNECTIONS)
                .http1_only()
                .build()
                .expect("this client needs nothing from its surroundings")
        };
        Self {
            contacts: Arc::new(Contacts::new(new_client)),
            encrypts: secrets.encrypt,
            accepts_any_version: false,
            answer_bytes: MAX_ANSWER_BYTES,
            timeout: None,
            uptimes: Uptimes::default(),
        }
    }

    /// Returns the longest round trip to a replica that this client probes. It includes the delays of a busy machine.
    pub fn round_trip(&self) -> Duration {
        self.contacts.longest_round_trip()
    }

    /// Returns a client whose calls are encrypted in any case. The token goes only to replicas with a certificate of the cluster.
    #[must_use]
    pub fn encrypting(&self) -> Self {
        Self { encrypts: true, ..self.clone() }
    }

    /// Sets the maximum size of a response.
    #[must_use]
    pub fn with_answers_up_to(mut self, answer_bytes: usize) -> Self {
        self.answer_bytes = answer_bytes;
        self
    }

    /// Returns a client whose calls have this timeout, instead of that of their routes.
    #[must_use]
    pub fn with_timeout(&self, timeout: Duration) -> Self {
        Self { timeout: Some(timeout), ..self.clone() }
    }

    pub(crate) fn timeout(&self, route: &Route) -> Duration {
        self.timeout.unwrap_or(route.timeout)
    }

    /// Sends a message to a replica, and returns the response.
    ///
    /// # Errors
    /// [`CallError`], which states whether the call may have had an effect, and whether another replica may help.
    pub fn call<'a, C: Call>(
        &'a self,
        to: &'a Member,
        message: &C,
    ) -> impl Future<Output = Result<C::Response, CallError>> + use<'a, C> {
        let request = Request::new(to, message);
        async move { parse_response(to, self.send(to, &request?).await?) }
    }

    /// Sends a request. `to` refuses one with a JSON body if it arrives late: see [`serve::expiry`].
    pub(crate) fn send<'a>(&'a self, to: &'a Member, request: &'a Request) -> Exchange<'a> {
        Box::pin(async move {
            let timeout = self.timeout(&request.route);
            if !matches!(request.route.body, Body::Json) {
                return self.execute(to, self.build(to, request), timeout).await;
            }
            let began = Instant::now();
            match self.attempt(to, request, timeout, Attempt::First).await {
                Err(error) if error.has_expired() && !expiry::has_passed() => {
                    self.attempt(to, request, timeout.saturating_sub(began.elapsed()), Attempt::Second).await
                }
                answer => answer,
            }
        })
    }

    fn build(&self, to: &Member, Request { route, address, body, home }: &Request) -> RequestBuilder {
        let method = match route.method {
            call::Method::Get => Method::GET,
            call::Method::Post => Method::POST,
            call::Method::Put => Method::PUT,
            call::Method::Delete => Method::DELETE,
        };
        let mut request = self.request(to, method, address);
        if let Some(home) = home {
            request = request.header(HOME_HEADER, home.as_str());
        }
        let media_type = match route.body {
            Body::Empty => return request,
            Body::Json => "application/json",
            Body::Bytes => "application/octet-stream",
        };
        request.header(CONTENT_TYPE, HeaderValue::from_static(media_type)).body(body.clone())
    }

    fn request(&self, to: &Member, method: Method, path: &str) -> RequestBuilder {
        let url = to.url();
        // A name may come to lead anywhere, so only a certificate shows who would get the token.
        let url = if self.encrypts || to.host.is_name() { url.replacen("http", "https", 1) } else { url };
        let request = self.contacts.client(&to.name).request(method, url + path);
        let request = match request_id::current() {
            Some(id) => request.header(request_id::HEADER, id.as_str()),
            None => request,
        };
        if serve::idle::wakes_others() { request } else { request.header(serve::idle::HEADER, 1) }
    }

    pub(crate) fn contacts(&self) -> &Contacts {
        &self.contacts
    }

    /// Checks that a response comes from a replica of this version.
    pub(crate) fn check_version(&self, to: &Member, answer: &Answer) -> Result<(), CallError> {
        if self.accepts_any_version {
            return Ok(());
        }
        let version = match (answer.version.as_deref(), answer.status) {
            (Some(version::VERSION), _) => return Ok(()),
            (Some(other), _) => other,
            (None, 403) => version::UNNAMED,
            (None, status) => {
                return Err(CallError::malformed(to, &format!("it has status {status}, and names no version")));
            }
        };
        Err(CallError::OtherVersion { to: to.name.clone(), version: version.to_owned() })
    }

    /// Parses the answer to a probe, and stores the uptime in it.
    pub(crate) fn read_state(&self, to: &Member, answer: &Answer) -> Option<Ready> {
        self.check_version(to, answer).ok()?;
        let state: Ready = serde_json::from_slice(&answer.body).ok()?;
        if state.replica == to.name.as_str() {
            self.uptimes.heard(&to.name, state.uptime_ms);
        }
        Some(state)
    }

    /// Returns the state of a replica, whether it is ready or not; `None` if it does not answer, or has other secrets.
    pub async fn state(&self, of: &Member) -> Option<Ready> {
        serde_json::from_slice(&self.probe(of).await.ok()?.body).ok()
    }

    /// Asks for `/readyz`, even if the replica is lost, and returns any response.
    pub(crate) async fn probe(&self, to: &Member) -> Result<Answer, Failure> {
        exchange(to, self.request(to, Method::GET, "/readyz"), timeouts::REQUEST, self.answer_bytes).await
    }

    pub(crate) fn attempt<'a>(
        &'a self,
        to: &'a Member,
        request: &'a Request,
        deadline: Duration,
        attempt: Attempt,
    ) -> Exchange<'a> {
        Box::pin(async move {
            let is_purchase = expiry::deadline().is_some();
            // Without the uptime, a purchase couldn't expire. After a first attempt has, the replica may have been restarted.
            if attempt == Attempt::Second || is_purchase && !self.uptimes.knows(&to.name) {
                self.ask_for_uptime(to).await?;
            }
            let lasts = match attempt {
                // The purchase may go elsewhere meanwhile. A replica that wakes from a pause shouldn't sell it a second time.
                Attempt::First if is_purchase => Patience::Request.with_round_trip(self.round_trip()).min(deadline),
                Attempt::First | Attempt::Second => deadline,
            };
            let mut request = self.build(to, request);
            if let Some(validity) = self.uptimes.header(&to.name, lasts) {
                request = request.header(expiry::HEADER, validity);
            }
            if let Some((name, time_left)) = expiry::deadline_header() {
                request = request.header(name, time_left);
            }
            self.execute(to, request, deadline).await
        })
    }

    async fn ask_for_uptime(&self, to: &Member) -> Result<(), CallError> {
        self.wait_if_lost(to).await?;
        let unreachable =
            |failure: Failure| CallError::Unreachable { to: to.name.clone(), reason: failure.error.to_string() };
        self.read_state(to, &self.probe(to).await.map_err(unreachable)?);
        Ok(())
    }

    fn execute<'a>(&'a self, to: &'a Member, request: RequestBuilder, deadline: Duration) -> Exchange<'a> {
        Box::pin(async move {
            self.wait_if_lost(to).await?;
            let (member, answer_bytes) = (to.clone(), self.answer_bytes);
            let answer = RunOn::new(async move { exchange(&member, request, deadline, answer_bytes).await });
            let answer = answer.await.map_err(|failure| failure.error)?;
            self.check_version(to, &answer)?;
            if (200..300).contains(&answer.status) {
                Ok(answer.body)
            } else {
                Err(CallError::refused(to, answer.status, &answer.body))
            }
        })
    }

    /// Gives a replica whose probes time out a moment to answer one. Otherwise every call to a machine that is off would take its
    /// whole timeout.
    async fn wait_if_lost(&self, to: &Member) -> Result<(), CallError> {
        let mut began = None;
        while let Some(reason) = self.contacts.loss(&to.name) {
            if began.get_or_insert_with(Instant::now).elapsed() > self.contacts.probe_patience(&to.name) {
                return Err(CallError::Unreachable { to: to.name.clone(), reason });
            }
            tokio::time::sleep(LOSS_CHECK_INTERVAL).await;
        }
        Ok(())
    }
}

async fn exchange(
    to: &Member,
    request: RequestBuilder,
    deadline: Duration,
    answer_bytes: usize,
) -> Result<Answer, Failure> {
    let exchange = async {
        let response = request.send().await.map_err(|error| Failure::unsent(to, error))?;
        let status = response.status().as_u16();
        let version = response.headers().get(version::HEADER).and_then(|value| value.to_str().ok()).map(str::to_owned);
        Ok(Answer { status, body: read_body(to, response, answer_bytes).await?, version })
    };
    tokio::time::timeout(deadline, exchange).await.unwrap_or_else(|_| Err(CallError::timed_out(to, deadline).into()))
}

async fn read_body(to: &Member, mut response: Response, limit: usize) -> Result<Vec<u8>, CallError> {
    let announced = response.content_length().and_then(|bytes| usize::try_from(bytes).ok()).unwrap_or(0);
    let too_large = || CallError::malformed(to, &format!("the answer is larger than {limit} bytes"));
    if announced > limit {
        return Err(too_large());
    }
    let mut body = Vec::with_capacity(announced);
    while let Some(chunk) = response.chunk().await.map_err(|error| CallError::broken(to, error))? {
        if body.len() + chunk.len() > limit {
            return Err(too_large());
        }
        body.extend_from_slice(&chunk);
    }
    Ok(body)
}

pub(crate) fn parse_response<T: FromBody>(to: &Member, body: Vec<u8>) -> Result<T, CallError> {
    T::from_body(body).map_err(|error| CallError::malformed(to, &error))
}

pub(crate) fn json_body(to: &Member, body: &impl Serialize) -> Result<Bytes, CallError> {
    serde_json::to_vec(body).map(Bytes::from).map_err(|error| CallError::malformed(to, &error))
}

/// Converts an id, token, name or version.
fn header_value(value: &str) -> HeaderValue {
    HeaderValue::from_str(value).expect("printable ASCII is valid in a header value")
}
