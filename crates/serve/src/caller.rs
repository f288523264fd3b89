//! HTTP client for calls between replicas: JSON bodies, a timeout for each call, and errors that state whether the call may
//! have had an effect.
//!
//! If an error is [`CallError::definite`], nothing happened and the caller may ask another replica. Otherwise it may only retry
//! with the same key. Retries, the choice of a replica and batches are in `budget`, `fleet` and `batch_queue`.

mod error;

pub use error::CallError;

use crate::expiry::{self, Uptimes};
use crate::fleet::Fleet;
use crate::guard::{CLUSTER_HEADER, REPLICA_HEADER, RESTORE_HEADER};
use crate::{request_id, tls};
use bytes::Bytes;
use cluster::{Member, ReplicaName, Secrets};
use domain::ProblemKind;
use futures::future::BoxFuture;
use reqwest::header::{AUTHORIZATION, CONTENT_TYPE, HeaderMap, HeaderValue};
use reqwest::{Client, Method, RequestBuilder, Response};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::time::{Duration, Instant};

/// A call that yields the body of a successful response. It is boxed, because the code of an `async fn` is compiled again in each
/// crate that awaits it.
type Call<'a> = BoxFuture<'a, Result<Vec<u8>, CallError>>;

/// Timeout for a connection. Replicas are on this machine or near it.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(250);

/// Timeout of idle connections. It is shorter than the server's, so that the client closes them.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);

/// Maximum idle connections to each replica.
const MAX_IDLE_CONNECTIONS: usize = 32;

/// Default maximum size of a response, in bytes.
const MAX_ANSWER_BYTES: usize = 64 * 1024 * 1024;

/// Makes the calls of one replica. Clones share the connections.
#[derive(Clone, Debug)]
pub struct Caller {
    http: Client,
    /// Whether the replicas are on several machines, so that calls have to be encrypted.
    encrypts: bool,
    answer_bytes: usize,
    uptimes: Uptimes,
}

/// The status and body of any response, including errors.
pub(crate) struct Answer {
    pub(crate) status: u16,
    pub(crate) body: Vec<u8>,
}

impl Caller {
    /// A client that sends the token of its cluster and the name `me`.
    pub fn new(secrets: &Secrets, me: &ReplicaName) -> Self {
        let mut token = header_value(&format!("Bearer {}", secrets.token.expose()));
        token.set_sensitive(true);
        let mut headers = HeaderMap::from_iter([
            (AUTHORIZATION, token),
            (CLUSTER_HEADER.parse().expect("a header's name"), header_value(&secrets.cluster.to_string())),
            (REPLICA_HEADER.parse().expect("a header's name"), header_value(me.as_str())),
        ]);
        if let Some(restore) = secrets.restore() {
            headers.insert(RESTORE_HEADER, restore.at_ms.into());
        }
        let http = web_client::with_tls(tls::client(secrets))
            .default_headers(headers)
            .redirect(reqwest::redirect::Policy::none())
            .tcp_nodelay(true)
            .connect_timeout(CONNECT_TIMEOUT)
            .pool_idle_timeout(IDLE_TIMEOUT)
            .pool_max_idle_per_host(MAX_IDLE_CONNECTIONS)
            .http1_only()
            .build()
            .expect("this client needs nothing from its surroundings");
        Self { http, encrypts: secrets.encrypt, answer_bytes: MAX_ANSWER_BYTES, uptimes: Uptimes::default() }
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

    /// Sends a GET for `path`, such as `/item/7?x=1`, to `to` and parses the response, all within `deadline`.
    ///
    /// # Errors
    /// [`CallError`], which states whether another replica may help.
    pub async fn get<T: DeserializeOwned>(&self, to: &Member, path: &str, deadline: Duration) -> Result<T, CallError> {
        parse_answer(to, &self.call(to, self.http.get(self.url(to, path)), deadline).await?)
    }

    /// Sends `body` to `path` of `to` by POST and parses the response, all within `deadline`.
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

    /// Sends `body` to `path` of `to` by PUT and parses the response, all within `deadline`.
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
        self.call(to, self.http.get(self.url(to, path)), deadline).await
    }

    /// Sends the bytes `body` to `path` of `to` by PUT and parses the response, all within `deadline`.
    pub async fn put_bytes<T: DeserializeOwned>(
        &self,
        to: &Member,
        path: &str,
        body: Bytes,
        deadline: Duration,
    ) -> Result<T, CallError> {
        let media = HeaderValue::from_static("application/octet-stream");
        parse_answer(
            to,
            &self.call(to, self.http.put(self.url(to, path)).header(CONTENT_TYPE, media).body(body), deadline).await?,
        )
    }

    /// Sends a DELETE for `path` to `to` and parses the response, all within `deadline`.
    pub async fn delete<T: DeserializeOwned>(
        &self,
        to: &Member,
        path: &str,
        deadline: Duration,
    ) -> Result<T, CallError> {
        parse_answer(to, &self.call(to, self.http.delete(self.url(to, path)), deadline).await?)
    }

    /// Returns the URL of `path` at `to`.
    fn url(&self, to: &Member, path: &str) -> String {
        let url = to.url();
        if self.encrypts { format!("{}{path}", url.replacen("http", "https", 1)) } else { format!("{url}{path}") }
    }

    /// Stores the uptime that `replica` has just reported.
    pub(crate) fn heard_uptime(&self, replica: &ReplicaName, uptime_ms: u64) {
        self.uptimes.heard(replica, uptime_ms);
    }

    /// Sends a GET for `path` to `to` and returns any response, including errors.
    pub(crate) async fn get_any_status(
        &self,
        to: &Member,
        path: &str,
        deadline: Duration,
    ) -> Result<Answer, CallError> {
        self.exchange(to, self.http.get(self.url(to, path)), deadline).await
    }

    /// Sends a request that `to` refuses after `deadline`: see [`crate::expiry`].
    fn change<'a>(
        &'a self,
        to: &'a Member,
        method: Method,
        path: &'a str,
        body: Bytes,
        deadline: Duration,
    ) -> Call<'a> {
        let send = move |deadline: Duration| {
            let mut request = self.http.request(method.clone(), self.url(to, path));
            if let Some(validity) = self.uptimes.header(&to.name, deadline) {
                request = request.header(expiry::HEADER, validity);
            }
            self.call(to, with_json(request, body.clone()), deadline)
        };
        Box::pin(async move {
            let began = Instant::now();
            match send(deadline).await {
                // This caller still waits, so its estimate of the uptime is wrong: the replica was restarted. Nothing was done.
                Err(CallError::Refused { problem, .. }) if problem.kind == ProblemKind::Expired => {
                    Fleet::look_at(self, to).await;
                    send(deadline.saturating_sub(began.elapsed())).await
                }
                answer => answer,
            }
        })
    }

    fn call<'a>(&'a self, to: &'a Member, request: RequestBuilder, deadline: Duration) -> Call<'a> {
        Box::pin(async move {
            let answer = self.exchange(to, request, deadline).await?;
            if (200..300).contains(&answer.status) {
                Ok(answer.body)
            } else {
                Err(CallError::refused(to, answer.status, &answer.body))
            }
        })
    }

    async fn exchange(&self, to: &Member, request: RequestBuilder, deadline: Duration) -> Result<Answer, CallError> {
        let request = match request_id::current() {
            Some(id) => request.header(request_id::HEADER, id.as_str()),
            None => request,
        };
        let request = if crate::idle::wakes_others() { request } else { request.header(crate::idle::HEADER, 1) };
        let exchange = async {
            let response = request.send().await.map_err(|error| CallError::unsent(to, error))?;
            let status = response.status().as_u16();
            Ok(Answer { status, body: self.body(to, response).await? })
        };
        tokio::time::timeout(deadline, exchange).await.unwrap_or_else(|_| Err(CallError::timed_out(to, deadline)))
    }

    async fn body(&self, to: &Member, mut response: Response) -> Result<Vec<u8>, CallError> {
        let announced = response.content_length().and_then(|bytes| usize::try_from(bytes).ok()).unwrap_or(0);
        let too_large = || CallError::malformed(to, &format!("the answer is larger than {} bytes", self.answer_bytes));
        if announced > self.answer_bytes {
            return Err(too_large());
        }
        let mut body = Vec::with_capacity(announced);
        while let Some(chunk) = response.chunk().await.map_err(|error| CallError::broken(to, error))? {
            if body.len() + chunk.len() > self.answer_bytes {
                return Err(too_large());
            }
            body.extend_from_slice(&chunk);
        }
        Ok(body)
    }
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

/// Converts an id, token or name, which consist of letters and digits.
fn header_value(value: &str) -> HeaderValue {
    HeaderValue::from_str(value).expect("letters and digits are valid in a header value")
}
