//! Calls `alarm_url`, `heartbeat_url` and `webhook_url`. Each may contain a secret, so no error names them, and no redirect is followed.

use config::Confidential;
use reqwest::header::CONTENT_TYPE;
use reqwest::{Client, ClientBuilder, RequestBuilder, Url};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::time::Duration;
use text::Texts;
use tokio::sync::OnceCell;

/// Timeout of a call.
const TIMEOUT: Duration = Duration::from_secs(10);
/// How much of an answer is read.
const MAX_BODY_BYTES: usize = 64;

/// Why a call has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum CallFailure {
    /// The HTTP status of an answer that is no success.
    Status(u16),
    Timeout,
    Connection,
    NoCertificates,
    /// Healthchecks has no check at this address.
    UnknownCheck,
}

impl From<reqwest::Error> for CallFailure {
    fn from(error: reqwest::Error) -> Self {
        if error.is_timeout() { Self::Timeout } else { Self::Connection }
    }
}

impl CallFailure {
    /// Returns a sentence for administrators.
    pub(super) fn describe(self, texts: Texts) -> String {
        let words = texts.alarms();
        match self {
            Self::Status(status @ 300..400) => words.call_redirected(status),
            Self::Status(status) => words.call_refused(status),
            Self::UnknownCheck => words.call_unknown_check().into(),
            Self::Timeout => words.call_timeout().into(),
            Self::Connection => words.call_connection().into(),
            Self::NoCertificates => words.call_no_certificates().into(),
        }
    }
}

/// The HTTP clients, which are built when they are first needed.
#[derive(Default)]
pub(crate) struct Webhooks {
    http: OnceCell<Client>,
    https: OnceCell<Client>,
}

impl Webhooks {
    pub(super) async fn get(&self, url: &Confidential) -> Result<(), CallFailure> {
        send(self.client(url).await?.get(url.expose())).await
    }

    pub(super) async fn post(&self, url: &Confidential, body: &Value) -> Result<(), CallFailure> {
        let request = self.client(url).await?.post(url.expose());
        send(request.header(CONTENT_TYPE, "application/json").body(body.to_string())).await
    }

    pub(crate) async fn client(&self, url: &Confidential) -> Result<&Client, CallFailure> {
        if Url::parse(url.expose()).is_ok_and(|url| url.scheme() == "http") {
            return self.http.get_or_try_init(|| async { build(web_client::plain()) }).await;
        }
        let with_roots = async {
            let builder = tokio::task::spawn_blocking(web_client::with_system_roots).await;
            build(builder.ok().and_then(Result::ok).ok_or(CallFailure::NoCertificates)?)
        };
        self.https.get_or_try_init(|| with_roots).await
    }
}

fn build(builder: ClientBuilder) -> Result<Client, CallFailure> {
    builder
        .redirect(reqwest::redirect::Policy::none())
        .timeout(TIMEOUT)
        // Calls are rare, and a connection that a router has forgotten would cost one.
        .pool_max_idle_per_host(0)
        .user_agent("Bookend")
        .build()
        .map_err(|_| CallFailure::Connection)
}

async fn send(request: RequestBuilder) -> Result<(), CallFailure> {
    match request.send().await {
        Ok(response) if response.status().is_success() => check_body(response).await,
        Ok(response) => Err(CallFailure::Status(response.status().as_u16())),
        Err(error) => Err(error.into()),
    }
}

/// Healthchecks answers a ping that it ignores with the status 200 too (<https://healthchecks.io/docs/http_api/>).
async fn check_body(mut response: reqwest::Response) -> Result<(), CallFailure> {
    let mut body = Vec::new();
    while body.len() < MAX_BODY_BYTES
        && let Ok(Some(chunk)) = response.chunk().await
    {
        body.extend(chunk);
    }
    match body.trim_ascii() {
        b"OK (not found)" => Err(CallFailure::UnknownCheck),
        b"OK (rate limited)" => Err(CallFailure::Status(429)),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_ping_that_healthchecks_ignores_has_failed() {
        use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        for (body, expected) in [("OK", Ok(())), ("OK (not found)", Err(CallFailure::UnknownCheck))] {
            let answer = async {
                let (mut stream, _) = listener.accept().await.expect("a call");
                assert_ne!(stream.read(&mut [0; 1024]).await.expect("a request"), 0);
                stream.write_all(format!("HTTP/1.1 200 OK\r\n\r\n{body}").as_bytes()).await.expect("sent");
            };
            let client = build(web_client::plain()).expect("a client");
            assert_eq!(tokio::join!(send(client.get(&url)), answer).0, expected);
        }
    }
}
