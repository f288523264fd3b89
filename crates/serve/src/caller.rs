//! HTTP client for calls between replicas: JSON bodies, a timeout for each call, and errors that state whether the call may
//! have had an effect.
//!
//! If an error is [`CallError::definite`], nothing happened and the caller may ask another replica. Otherwise it may only retry
//! with the same key. Retries, the choice of a replica and batches are in `budget`, `fleet` and `batch_queue`, and the
//! timeouts in [`domain::timeouts`].

mod contacts;
mod error;
mod run_on;

pub use error::CallError;
pub(crate) use error::Failure;

use crate::expiry::{self, Uptimes};
use crate::guard::{CLUSTER_HEADER, REPLICA_HEADER, RESTORE_HEADER};
use crate::health::Ready;
use crate::{request_id, tls, version};
use bytes::Bytes;
use config::{Member, ReplicaName, Secrets};
use contacts::Contacts;
use domain::timeouts::{self, Patience};
use futures::future::BoxFuture;
use reqwest::header::{AUTHORIZATION, CONTENT_TYPE, HeaderMap, HeaderValue};
use reqwest::{Method, RequestBuilder, Response};
use run_on::RunOn;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// A call that yields the body of a successful response. It is boxed, because the code of an `async fn` is compiled again in each
/// crate that awaits it.
type Call<'a> = BoxFuture<'a, Result<Vec<u8>, CallError>>;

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
    uptimes: Uptimes,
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

    /// Sends a GET for `path`, such as `/item/7?x=1`, to `to` and parses the response. It times out after `deadline`.
    ///
    /// # Errors
    /// [`CallError`], which states whether another replica may help.
    pub async fn get<T: DeserializeOwned>(&self, to: &Member, path: &str, deadline: Duration) -> Result<T, CallError> {
        parse_answer(to, &self.call(to, self.request(to, Method::GET, path), deadline).await?)
    }

    /// Sends `body` to `path` of `to` by POST and parses the response. It times out after `deadline`.
    ///
    /// # Errors
    /// As [`Self::get`]. Unless it is [`CallError::definite`], the call may have had an effect.
    pub async fn post<B: Serialize + ?Sized, T: DeserializeOwned>(
        &self,
        to: &Member,
        path: &str,
        body: &B,
        deadline: Duration,
    ) -> Result<T, CallError> {
        parse_answer(to, &self.change(to, Method::POST, path, json_body(to, body)?, deadline).await?)
    }

    /// Sends `body` to `path` of `to` by PUT and parses the response. It times out after `deadline`.
    pub async fn put<B: Serialize + ?Sized, T: DeserializeOwned>(
        &self,
        to: &Member,
        path: &str,
        body: &B,
        deadline: Duration,
    ) -> Result<T, CallError> {
        parse_answer(to, &self.change(to, Method::PUT, path, json_body(to, body)?, deadline).await?)
    }

    /// Sends a GET for `path` to `to` and returns the body without parsing it.
    pub async fn get_bytes(&self, to: &Member, path: &str, deadline: Duration) -> Result<Vec<u8>, CallError> {
        self.call(to, self.request(to, Method::GET, path), deadline).await
    }

    /// Sends the bytes `body` to `path` of `to` by PUT and parses the response. It times out after `deadline`.
    pub async fn put_bytes<T: DeserializeOwned>(
        &self,
        to: &Member,
        path: &str,
        body: Bytes,
        deadline: Duration,
    ) -> Result<T, CallError> {
        let media = HeaderValue::from_static("application/octet-stream");
        let request = self.request(to, Method::PUT, path).header(CONTENT_TYPE, media).body(body);
        parse_answer(to, &self.call(to, request, deadline).await?)
    }

    /// Sends a DELETE for `path` to `to` and parses the response. It times out after `deadline`.
    pub async fn delete<T: DeserializeOwned>(
        &self,
        to: &Member,
        path: &str,
        deadline: Duration,
    ) -> Result<T, CallError> {
        parse_answer(to, &self.call(to, self.request(to, Method::DELETE, path), deadline).await?)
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
        if crate::idle::wakes_others() { request } else { request.header(crate::idle::HEADER, 1) }
    }

    pub(crate) fn contacts(&self) -> &Contacts {
        &self.contacts
    }

    pub(crate) fn check_version(&self, to: &Member, answer: &Answer) -> Result<(), CallError> {
        if self.accepts_any_version {
            return Ok(());
        }
        version::check_response(to, answer.status, answer.version.as_deref())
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

    /// Asks for `/readyz`, even if the replica is lost, and returns any response.
    pub(crate) async fn probe(&self, to: &Member) -> Result<Answer, Failure> {
        exchange(to, self.request(to, Method::GET, "/readyz"), timeouts::REQUEST, self.answer_bytes).await
    }

    /// Sends a request that `to` refuses if it arrives late: see [`crate::expiry`].
    fn change<'a>(
        &'a self,
        to: &'a Member,
        method: Method,
        path: &'a str,
        body: Bytes,
        deadline: Duration,
    ) -> Call<'a> {
        Box::pin(async move {
            let began = Instant::now();
            let request = || with_json(self.request(to, method.clone(), path), body.clone());
            match self.attempt(to, request(), deadline, Attempt::First).await {
                Err(error) if error.has_expired() && !expiry::has_passed() => {
                    self.attempt(to, request(), deadline.saturating_sub(began.elapsed()), Attempt::Second).await
                }
                answer => answer,
            }
        })
    }

    /// Like [`Self::post`], but leaves the second attempt to the caller.
    pub(crate) async fn post_once<B: Serialize + ?Sized, T: DeserializeOwned>(
        &self,
        to: &Member,
        path: &str,
        body: &B,
        deadline: Duration,
        attempt: Attempt,
    ) -> Result<T, CallError> {
        let request = with_json(self.request(to, Method::POST, path), json_body(to, body)?);
        parse_answer(to, &self.attempt(to, request, deadline, attempt).await?)
    }

    fn attempt<'a>(
        &'a self,
        to: &'a Member,
        mut request: RequestBuilder,
        deadline: Duration,
        attempt: Attempt,
    ) -> Call<'a> {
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
            if let Some(validity) = self.uptimes.header(&to.name, lasts) {
                request = request.header(expiry::HEADER, validity);
            }
            if let Some((name, time_left)) = expiry::deadline_header() {
                request = request.header(name, time_left);
            }
            self.call(to, request, deadline).await
        })
    }

    async fn ask_for_uptime(&self, to: &Member) -> Result<(), CallError> {
        self.wait_if_lost(to).await?;
        let unreachable =
            |failure: Failure| CallError::Unreachable { to: to.name.clone(), reason: failure.error.to_string() };
        self.read_state(to, &self.probe(to).await.map_err(unreachable)?);
        Ok(())
    }

    fn call<'a>(&'a self, to: &'a Member, request: RequestBuilder, deadline: Duration) -> Call<'a> {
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

fn parse_answer<T: DeserializeOwned>(to: &Member, body: &[u8]) -> Result<T, CallError> {
    serde_json::from_str(json_text(to, body)?).map_err(|error| CallError::malformed(to, &error))
}

/// Returns a body as text. One UTF-8 check for all of it is faster than one for each string: a page of books has hundreds. An empty
/// body counts as `null`, so that a 204 parses as `()`.
fn json_text<'a>(to: &Member, body: &'a [u8]) -> Result<&'a str, CallError> {
    if body.is_empty() { Ok("null") } else { str::from_utf8(body).map_err(|error| CallError::malformed(to, &error)) }
}

fn with_json(request: RequestBuilder, body: Bytes) -> RequestBuilder {
    request.header(CONTENT_TYPE, HeaderValue::from_static("application/json")).body(body)
}

fn json_body<B: Serialize + ?Sized>(to: &Member, body: &B) -> Result<Bytes, CallError> {
    serde_json::to_vec(body).map(Bytes::from).map_err(|error| CallError::malformed(to, &error))
}

/// Converts an id, token, name or version.
fn header_value(value: &str) -> HeaderValue {
    HeaderValue::from_str(value).expect("printable ASCII is valid in a header value")
}
