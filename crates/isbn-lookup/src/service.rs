//! Requests to one library: one a second, and five seconds for each.

use percent_encoding::{CONTROLS, utf8_percent_encode};
use reqwest::header::USER_AGENT;
use reqwest::redirect::Policy;
use reqwest::{Client, StatusCode};
use std::time::Duration;
use tokio::sync::{Mutex, OnceCell};
use tokio::time::{Instant, sleep_until, timeout};

const INTERVAL: Duration = Duration::from_secs(1);
/// Includes the wait for a turn, so that no queue builds up.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
const MAX_BYTES: usize = 2 << 20;
const MAX_REDIRECTS: usize = 3;

/// Only for the log: staff can do the same about any of them.
pub(crate) type Error = Box<dyn std::error::Error + Send + Sync>;

pub(crate) struct Service {
    origin: String,
    client: OnceCell<Client>,
    next_request: Mutex<Instant>,
}

impl Service {
    pub(crate) fn new(origin: String) -> Self {
        Self { origin, client: OnceCell::new(), next_request: Mutex::new(Instant::now()) }
    }

    /// Returns the text at a path, or `None` for 404.
    pub(crate) async fn get(&self, path: &str, contact: &str) -> Result<Option<String>, Error> {
        timeout(REQUEST_TIMEOUT, self.request(path, contact)).await?
    }

    async fn request(&self, path: &str, contact: &str) -> Result<Option<String>, Error> {
        let client = self.client.get_or_try_init(|| self.new_client()).await?;
        let mut next_request = self.next_request.lock().await;
        sleep_until(*next_request).await;
        *next_request = Instant::now() + INTERVAL;
        drop(next_request);
        let response = client
            .get(format!("{}{path}", self.origin))
            .header(USER_AGENT, format!("Bookend ({})", utf8_percent_encode(contact, CONTROLS)))
            .send()
            .await?;
        if response.status() == StatusCode::NOT_FOUND {
            return Ok(None);
        }
        let mut response = response.error_for_status()?;
        let mut bytes = Vec::new();
        while let Some(chunk) = response.chunk().await? {
            bytes.extend_from_slice(&chunk);
            if bytes.len() > MAX_BYTES {
                return Err("the response is too large".into());
            }
        }
        Ok(Some(String::from_utf8(bytes)?))
    }

    async fn new_client(&self) -> Result<Client, Error> {
        let builder = if self.origin.starts_with("https:") {
            tokio::task::spawn_blocking(web_client::with_system_roots).await??
        } else {
            web_client::plain()
        };
        let within_origin = Policy::custom(|attempt| {
            let is_same = attempt.previous().iter().all(|url| url.origin() == attempt.url().origin());
            if is_same && attempt.previous().len() <= MAX_REDIRECTS {
                attempt.follow()
            } else {
                attempt.error("an unexpected redirect")
            }
        });
        Ok(builder.redirect(within_origin).build()?)
    }
}
