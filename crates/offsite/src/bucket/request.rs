//! Sends one request to the bucket, and repeats it until the whole response has arrived.

use super::retries::{Retries, SHORT_RETRY_TIME};
use super::{Bucket, CONTENT_MD5, TIMEOUT, checksum, unexpected};
use crate::failure::is_error;
use crate::{Cause, Failure};
use domain::calendar::timestamp;
use jiff::fmt::rfc2822::DateTimeParser;
use reqwest::header::{CONTENT_LENGTH, CONTENT_RANGE, DATE, HeaderMap, RANGE};
use reqwest::{Method, RequestBuilder, Response, StatusCode, Url};
use rusty_s3::S3Action;
use std::error::Error;
use std::io;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use tokio::time::{sleep, timeout};

/// How long a signature is valid, and so how far this machine's clock may be behind.
const SIGNATURE_TTL: Duration = Duration::from_mins(15);
/// Maximum size of a response that is not a file. A list of 1,000 files has 400 kB.
const MAX_TEXT_BYTES: usize = 4 << 20;
/// How much of a file is searched for an error that came with status 200.
const MAX_ERROR_BYTES: usize = 4096;

/// A successful response that is not a file.
pub(super) struct Reply {
    pub(super) headers: HeaderMap,
    pub(super) text: String,
}

impl Bucket {
    pub(super) async fn call<'a>(
        &self,
        method: Method,
        action: &impl S3Action<'a>,
        body: &[u8],
        patience: Duration,
    ) -> Result<Reply, Failure> {
        let mut retries = Retries::new(Instant::now());
        loop {
            match self.call_once(&method, self.sign(action), body, patience).await {
                Ok(reply) => return Ok(reply),
                Err(failure) => self.wait_for_retry(&mut retries, failure).await?,
            }
        }
    }

    async fn call_once(&self, method: &Method, url: Url, body: &[u8], patience: Duration) -> Result<Reply, Failure> {
        let request = self.http.request(method.clone(), url);
        let request = match *method {
            // The service refuses bytes that have changed on the way.
            Method::PUT => request.header(CONTENT_MD5, checksum(body)).body(body.to_vec()),
            Method::POST => request.header(CONTENT_LENGTH, body.len()).body(body.to_vec()),
            _ => request,
        };
        let mut response = self.send(request, patience).await?;
        let bytes = read_start(&mut response, MAX_TEXT_BYTES, patience).await?;
        if bytes.len() > MAX_TEXT_BYTES {
            return Err(unexpected("the response"));
        }
        reject_error(&bytes)?;
        let text = String::from_utf8_lossy(&bytes).into_owned();
        // While the service joins parts, it sends only spaces.
        if *method == Method::POST && !text.contains("</") {
            return Err(ended_early());
        }
        Ok(Reply { headers: response.headers().clone(), text })
    }

    /// Calls `take` with the bytes of a file, in order and each once, up to `max_bytes`. It is never called for a file that does
    /// not exist.
    pub async fn download(
        &self,
        key: &str,
        max_bytes: u64,
        mut take: impl FnMut(&[u8]) -> io::Result<()>,
    ) -> Result<(), Failure> {
        let mut retries = Retries::new(Instant::now());
        let mut delivered = 0;
        loop {
            let before = delivered;
            let failure = match self.download_rest(key, &mut delivered, max_bytes, &mut take).await {
                Ok(()) | Err(Failure { cause: Cause::NoFile, .. }) => return Ok(()),
                Err(failure) => failure,
            };
            if delivered > before {
                retries = Retries::new(Instant::now());
            }
            self.wait_for_retry(&mut retries, failure).await?;
        }
    }

    /// Makes one request for the bytes after the first `delivered`, and counts those that `take` gets.
    async fn download_rest(
        &self,
        key: &str,
        delivered: &mut u64,
        max_bytes: u64,
        take: &mut impl FnMut(&[u8]) -> io::Result<()>,
    ) -> Result<(), Failure> {
        let before = *delivered;
        let mut request = self.http.get(self.sign(&self.location.get_object(Some(&self.credentials), key)));
        // One byte overlaps, because a range that begins at the end of the file is refused.
        if let Some(last) = before.checked_sub(1) {
            request = request.header(RANGE, format!("bytes={last}-"));
        }
        let mut response = self.send(request, TIMEOUT).await?;
        let has_length = response.headers().contains_key(CONTENT_LENGTH);
        let mut position = first_position(&response)
            .filter(|first| *first <= before)
            .ok_or_else(|| unexpected("the rest of the file"))?;
        let mut bytes = read_start(&mut response, MAX_ERROR_BYTES, TIMEOUT).await?;
        reject_error(&bytes)?;
        loop {
            let index = |offset: u64| usize::try_from(offset - position).unwrap_or(usize::MAX).min(bytes.len());
            let new_bytes = &bytes[index(*delivered)..index(max_bytes)];
            take(new_bytes).map_err(Failure::local)?;
            *delivered += new_bytes.len() as u64;
            position += bytes.len() as u64;
            if *delivered == max_bytes {
                return Ok(());
            }
            match within(TIMEOUT, response.chunk()).await? {
                Some(next) => bytes = next.into(),
                // Without a length, a cut can look like the end. Then two responses must end at the same place.
                None if has_length || position == before => return Ok(()),
                None => return Err(ended_early()),
            }
        }
    }

    /// Waits until the next attempt is due, or returns the failure if there is to be none.
    async fn wait_for_retry(&self, retries: &mut Retries, failure: Failure) -> Result<(), Failure> {
        let delay = match failure.cause {
            Cause::Unreachable if self.has_answered.load(Ordering::Relaxed) => {
                retries.delay_in_outage(self.retry_time, Instant::now())
            }
            // The endpoint is probably mistyped.
            Cause::Unreachable => retries.delay_since_start(self.retry_time.min(SHORT_RETRY_TIME), Instant::now()),
            _ => None,
        };
        sleep(delay.ok_or(failure)?).await;
        Ok(())
    }

    fn sign<'a>(&self, action: &impl S3Action<'a>) -> Url {
        action.sign_with_time(SIGNATURE_TTL, &timestamp((self.now_ms)()))
    }

    async fn send(&self, request: RequestBuilder, patience: Duration) -> Result<Response, Failure> {
        let mut response = within(patience, request.send()).await?;
        self.has_answered.store(true, Ordering::Relaxed);
        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        let date = response.headers().get(DATE).and_then(|date| DateTimeParser::new().parse_timestamp(date).ok());
        let clock_offset_ms = date.map_or(0, |date| date.as_millisecond().unsigned_abs().abs_diff((self.now_ms)()));
        let body = read_start(&mut response, MAX_TEXT_BYTES, TIMEOUT).await?;
        Err(Failure::from_response(status.as_u16(), &String::from_utf8_lossy(&body), clock_offset_ms))
    }
}

/// Returns where in the file a response begins. A service may ignore the range that was requested.
fn first_position(response: &Response) -> Option<u64> {
    if response.status() != StatusCode::PARTIAL_CONTENT {
        return Some(0);
    }
    let range = response.headers().get(CONTENT_RANGE)?.to_str().ok()?;
    range.strip_prefix("bytes ")?.split_once('-')?.0.parse().ok()
}

/// Reads a body to its end, or until it has more than `enough` bytes.
async fn read_start(response: &mut Response, enough: usize, patience: Duration) -> Result<Vec<u8>, Failure> {
    let mut body = Vec::new();
    while body.len() <= enough
        && let Some(bytes) = within(patience, response.chunk()).await?
    {
        body.extend_from_slice(&bytes);
    }
    Ok(body)
}

/// Checks the body of a successful response. A service that has sent its status early reports a later error there.
fn reject_error(body: &[u8]) -> Result<(), Failure> {
    let text = String::from_utf8_lossy(body);
    if is_error(&text) { Err(Failure::from_response(200, &text, 0)) } else { Ok(()) }
}

fn ended_early() -> Failure {
    Failure::new(Cause::Unreachable, "the response ended early")
}

async fn within<T>(patience: Duration, step: impl Future<Output = reqwest::Result<T>>) -> Result<T, Failure> {
    let late = |_| Failure::new(Cause::Unreachable, format!("no answer within {} seconds", patience.as_secs()));
    timeout(patience, step).await.map_err(late)?.map_err(|error| {
        // The address has a signature, and the innermost error says most.
        let error = error.without_url();
        let innermost = std::iter::successors(error.source(), |&error| error.source()).last();
        let detail = innermost.map_or_else(|| error.to_string(), ToString::to_string);
        // This is how rustls describes an answer in plain HTTP.
        if detail.contains("InvalidContentType") {
            return Failure::new(
                Cause::Unexpected,
                "It does not use HTTPS. If that is intended, begin the endpoint with http://",
            );
        }
        Failure::new(Cause::Unreachable, detail)
    })
}
