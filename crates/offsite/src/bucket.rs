//! The client of an S3 bucket. `rusty_s3` signs each address, so the secret key never travels.

use crate::failure::is_error;
use crate::{Cause, Failure};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cluster::{BucketField, BucketSettings};
use jiff::Timestamp;
use jiff::fmt::rfc2822::DateTimeParser;
use md5::{Digest as _, Md5};
use reqwest::header::{CONTENT_LENGTH, DATE, ETAG};
use reqwest::redirect::Policy;
use reqwest::{Client, Method, Response, Url};
use rusty_s3::actions::{CreateMultipartUpload, ListObjectsV2};
use rusty_s3::{Credentials, S3Action, UrlStyle};
use serde::{Deserialize, Serialize};
use std::error::Error;
use std::fs::File;
use std::os::unix::fs::FileExt as _;
use std::time::Duration;
use tokio::time::{sleep, timeout};

/// How long a signature is valid, and so how far this machine's clock may be behind.
const SIGNATURE_TTL: Duration = Duration::from_mins(15);
/// Maximum wait for a response, or for the next bytes of one.
const TIMEOUT: Duration = Duration::from_secs(20);
/// The slowest line for which an upload has time, in bytes a second.
const MIN_SPEED: u64 = 20_000;
/// Maximum wait while the service joins the parts of a file. It may take minutes.
const JOIN_TIMEOUT: Duration = Duration::from_mins(10);
const MAX_ATTEMPTS: u32 = 3;
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// A larger file is uploaded in parts, which limits the memory. S3 takes at most 10,000 parts of at least 5 MiB.
const PART_BYTES: u64 = 8 << 20;
const MAX_PARTS: u64 = 10_000;
/// Maximum size of a response that is not a file. A list of 1,000 files has 400 kB.
const MAX_TEXT_BYTES: usize = 4 << 20;
const CONTENT_MD5: &str = "content-md5";

/// A bucket. Its methods repeat a request that the service has not answered.
pub struct Bucket {
    http: Client,
    location: rusty_s3::Bucket,
    credentials: Credentials,
    now_ms: fn() -> u64,
}

/// How much of a folder is listed.
#[derive(Clone, Copy, Debug)]
pub enum Depth {
    /// Its own files, and the names of its folders.
    Top,
    /// The files of all its folders too.
    All,
}

/// The content of a folder. Names are relative to it.
#[derive(Debug, Default)]
pub struct Listing {
    /// The name and the size of each file.
    pub files: Vec<(String, u64)>,
    pub folders: Vec<String>,
}

/// An upload in parts. Until it is completed or aborted, its parts take room in the bucket that no list shows.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Upload {
    key: String,
    id: String,
}

impl Bucket {
    /// Creates a client, without a request. For HTTPS it reads the certificates of the system, so it blocks.
    pub fn new(settings: &BucketSettings, now_ms: fn() -> u64) -> Result<Self, Failure> {
        let location =
            locate(settings).ok_or_else(|| Failure::new(Cause::Unexpected, "this is not a valid address"))?;
        let http = match location.base_url().scheme() {
            "https" => web_client::with_system_roots().map_err(Failure::local)?,
            _ => web_client::plain(),
        };
        let http = http.redirect(Policy::none()).connect_timeout(TIMEOUT / 2).build().map_err(Failure::local)?;
        let credentials = Credentials::new(settings.get(BucketField::KeyId), settings.get(BucketField::Secret));
        Ok(Self { http, location, credentials, now_ms })
    }

    /// Checks that the key may list, write, read and delete the files of a folder.
    pub async fn test(&self, folder: &str) -> Result<(), Failure> {
        const CONTENT: &[u8] = b"A test. This file can be deleted.";
        let key = format!("{folder}{}", crate::names::TEST_FILE);
        self.list(folder, Depth::Top).await?;
        self.put(&key, CONTENT).await?;
        let mut content = Vec::new();
        self.download(&key, CONTENT.len() as u64, |bytes| {
            content.extend_from_slice(bytes);
            Ok(())
        })
        .await?;
        self.delete(&key).await?;
        if content == CONTENT {
            Ok(())
        } else {
            Err(Failure::new(Cause::Unexpected, "the test file did not read back correctly"))
        }
    }

    /// Lists a folder, which ends with a slash unless it is the top of the bucket.
    pub async fn list(&self, folder: &str, depth: Depth) -> Result<Listing, Failure> {
        let mut listing = Listing::default();
        let mut token: Option<String> = None;
        loop {
            let mut action = self.location.list_objects_v2(Some(&self.credentials));
            action.with_prefix(folder);
            if let Depth::Top = depth {
                action.with_delimiter("/");
            }
            if let Some(token) = &token {
                action.with_continuation_token(token.clone());
            }
            let text = self.text(Method::GET, self.sign(&action), &[], TIMEOUT).await?;
            let page = ListObjectsV2::parse_response(&text).map_err(|_| unexpected("the list of files"))?;
            let relative = |key: &str| key.strip_prefix(folder).map(str::to_owned);
            let files = page.contents.iter().filter_map(|file| Some((relative(&file.key)?, file.size.unwrap_or(0))));
            listing.files.extend(files);
            let folders = page.common_prefixes.iter().filter_map(|inner| relative(inner.prefix.strip_suffix('/')?));
            listing.folders.extend(folders);
            match page.next_continuation_token {
                None => return Ok(listing),
                next if next == token => return Err(unexpected("the list of files")),
                next => token = next,
            }
        }
    }

    /// Uploads a file, which appears in the bucket whole or not at all. For a large one, `on_part` gets the upload and the bytes
    /// that were sent, before each part.
    pub async fn upload(&self, key: &str, file: &File, on_part: impl FnMut(&Upload, u64)) -> Result<(), Failure> {
        let size = file.metadata().map_err(Failure::local)?.len();
        if size <= PART_BYTES {
            return self.put(key, &read_part(file, 0, size)?).await;
        }
        let action = self.location.create_multipart_upload(Some(&self.credentials), key);
        let text = self.text(Method::POST, self.sign(&action), &[], TIMEOUT).await?;
        let response = CreateMultipartUpload::parse_response(&text).map_err(|_| unexpected("the upload ID"))?;
        let upload = Upload { key: key.to_owned(), id: response.upload_id().to_owned() };
        let result = self.upload_parts(&upload, file, size, on_part).await;
        if result.is_err() {
            drop(self.abort(&upload).await);
        }
        result
    }

    async fn upload_parts(
        &self,
        upload: &Upload,
        file: &File,
        size: u64,
        mut on_part: impl FnMut(&Upload, u64),
    ) -> Result<(), Failure> {
        let Upload { key, id } = upload;
        let part_bytes = PART_BYTES.max(size.div_ceil(MAX_PARTS));
        let mut tags = Vec::new();
        for (index, number) in (0..size.div_ceil(part_bytes)).zip(1..) {
            let offset = index * part_bytes;
            on_part(upload, offset);
            let action = self.location.upload_part(Some(&self.credentials), key, number, id);
            tags.push(self.store(action, &read_part(file, offset, part_bytes.min(size - offset))?).await?);
        }
        let tags = tags.iter().map(String::as_str);
        let action = self.location.complete_multipart_upload(Some(&self.credentials), key, id, tags);
        let url = self.sign(&action);
        let text = self.text(Method::POST, url, action.body().as_bytes(), JOIN_TIMEOUT).await?;
        if text.contains("<CompleteMultipartUploadResult") { Ok(()) } else { Err(unexpected("the upload result")) }
    }

    /// Deletes the parts of an upload.
    pub async fn abort(&self, upload: &Upload) -> Result<(), Failure> {
        let action = self.location.abort_multipart_upload(Some(&self.credentials), &upload.key, &upload.id);
        self.text(Method::DELETE, self.sign(&action), &[], TIMEOUT).await.map(drop)
    }

    /// Calls `take` with the bytes of a file, in order, up to `max_bytes`. It is never called for a file that does not exist.
    pub async fn download(
        &self,
        key: &str,
        max_bytes: u64,
        mut take: impl FnMut(&[u8]) -> std::io::Result<()>,
    ) -> Result<(), Failure> {
        let url = self.sign(&self.location.get_object(Some(&self.credentials), key));
        let mut response = match self.send(Method::GET, url, &[], TIMEOUT).await {
            Err(Failure { cause: Cause::NoFile, .. }) => return Ok(()),
            response => response?,
        };
        let mut room = usize::try_from(max_bytes).unwrap_or(usize::MAX);
        while room > 0
            && let Some(bytes) = within(TIMEOUT, response.chunk()).await?
        {
            let bytes = &bytes[..bytes.len().min(room)];
            room -= bytes.len();
            take(bytes).map_err(Failure::local)?;
        }
        Ok(())
    }

    pub async fn delete(&self, key: &str) -> Result<(), Failure> {
        let url = self.sign(&self.location.delete_object(Some(&self.credentials), key));
        self.text(Method::DELETE, url, &[], TIMEOUT).await.map(drop)
    }

    async fn put(&self, key: &str, bytes: &[u8]) -> Result<(), Failure> {
        self.store(self.location.put_object(Some(&self.credentials), key), bytes).await.map(drop)
    }

    /// Sends a file or a part of one, and returns the tag with which the service confirms it.
    async fn store<'a>(&self, mut action: impl S3Action<'a>, bytes: &[u8]) -> Result<String, Failure> {
        action.headers_mut().insert(CONTENT_MD5, checksum(bytes));
        let patience = TIMEOUT + Duration::from_secs(bytes.len() as u64 / MIN_SPEED);
        let response = self.send(Method::PUT, self.sign(&action), bytes, patience).await?;
        let tag = response.headers().get(ETAG).and_then(|tag| tag.to_str().ok()).map(str::to_owned);
        read_result(response, TIMEOUT).await?;
        tag.ok_or_else(|| unexpected("the upload confirmation"))
    }

    fn sign<'a>(&self, action: &impl S3Action<'a>) -> Url {
        let now = i64::try_from((self.now_ms)()).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok());
        action.sign_with_time(SIGNATURE_TTL, &now.unwrap_or_default())
    }

    async fn text(&self, method: Method, url: Url, body: &[u8], patience: Duration) -> Result<String, Failure> {
        read_result(self.send(method, url, body, patience).await?, patience).await
    }

    async fn send(&self, method: Method, url: Url, body: &[u8], patience: Duration) -> Result<Response, Failure> {
        let mut attempt = 1;
        loop {
            match self.send_once(method.clone(), url.clone(), body, patience).await {
                Err(Failure { cause: Cause::Unreachable, .. }) if attempt < MAX_ATTEMPTS => sleep(RETRY_DELAY).await,
                result => return result,
            }
            attempt += 1;
        }
    }

    async fn send_once(&self, method: Method, url: Url, body: &[u8], patience: Duration) -> Result<Response, Failure> {
        let request = match method {
            // The service refuses bytes that have changed on the way.
            Method::PUT => self.http.put(url).header(CONTENT_MD5, checksum(body)).body(body.to_vec()),
            Method::POST => self.http.post(url).header(CONTENT_LENGTH, body.len()).body(body.to_vec()),
            method => self.http.request(method, url),
        };
        let response = within(patience, request.send()).await?;
        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        let date = response.headers().get(DATE).and_then(|date| DateTimeParser::new().parse_timestamp(date).ok());
        let clock_offset_ms = date.map_or(0, |date| date.as_millisecond().unsigned_abs().abs_diff((self.now_ms)()));
        let body = read_text(response, TIMEOUT).await.unwrap_or_default();
        Err(Failure::from_response(status.as_u16(), &body, clock_offset_ms))
    }
}

/// Returns where requests go. Providers also show the address of the bucket itself, with its name in the host or the path.
fn locate(settings: &BucketSettings) -> Option<rusty_s3::Bucket> {
    let (endpoint, name) = (settings.get(BucketField::Endpoint), settings.get(BucketField::Name));
    let url = Url::parse(endpoint).ok()?;
    let host = url.host_str()?;
    let service = host.strip_prefix(&format!("{name}.")).filter(|service| service.matches('.').count() >= 2);
    let region = match settings.get(BucketField::Region) {
        "" => region_of_host(service.unwrap_or(host)),
        region => region,
    };
    let mut endpoint = url.clone();
    endpoint.set_host(Some(service.unwrap_or(host))).ok()?;
    let path = url.path().strip_suffix(&format!("/{name}")).unwrap_or(url.path());
    endpoint.set_path(&format!("{}/", path.trim_end_matches('/')));
    let style = if service.is_some() { UrlStyle::VirtualHost } else { UrlStyle::Path };
    rusty_s3::Bucket::new(endpoint, style, name.to_owned(), region.to_owned()).ok()
}

/// Returns the region in a host such as `s3.eu-west-2.amazonaws.com`, or else the one that services without regions accept.
fn region_of_host(host: &str) -> &str {
    match host.split('.').collect::<Vec<_>>()[..] {
        ["s3", region, _, _] => region,
        _ => "us-east-1",
    }
}

fn checksum(bytes: &[u8]) -> String {
    STANDARD.encode(Md5::digest(bytes))
}

fn read_part(file: &File, offset: u64, length: u64) -> Result<Vec<u8>, Failure> {
    let mut bytes = vec![0; usize::try_from(length).map_err(Failure::local)?];
    file.read_exact_at(&mut bytes, offset).map_err(Failure::local)?;
    Ok(bytes)
}

/// Reads the body of a successful response. A service that has sent its status early reports a later error there.
async fn read_result(response: Response, patience: Duration) -> Result<String, Failure> {
    let status = response.status().as_u16();
    let text = read_text(response, patience).await?;
    if is_error(&text) { Err(Failure::from_response(status, &text, 0)) } else { Ok(text) }
}

async fn read_text(mut response: Response, patience: Duration) -> Result<String, Failure> {
    let mut body = Vec::new();
    while let Some(bytes) = within(patience, response.chunk()).await? {
        body.extend_from_slice(&bytes);
        if body.len() > MAX_TEXT_BYTES {
            return Err(unexpected("the response"));
        }
    }
    Ok(String::from_utf8_lossy(&body).into_owned())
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

fn unexpected(what: &str) -> Failure {
    Failure::new(Cause::Unexpected, format!("{what} can't be read"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_address_of_the_bucket_itself_works_as_an_endpoint() {
        for (endpoint, expected_url, expected_region) in [
            ("s3.eu-west-2.amazonaws.com", "https://s3.eu-west-2.amazonaws.com/books/", "eu-west-2"),
            ("books.s3.eu-west-2.amazonaws.com", "https://books.s3.eu-west-2.amazonaws.com/", "eu-west-2"),
            ("https://a1.r2.example/books", "https://a1.r2.example/books/", "us-east-1"),
            ("books.example.org/s3", "https://books.example.org/s3/books/", "us-east-1"),
            ("http://[::1]:9000", "http://[::1]:9000/books/", "us-east-1"),
        ] {
            let mut settings = BucketSettings::default();
            settings.set(BucketField::Endpoint, endpoint).expect("an endpoint");
            settings.set(BucketField::Name, "books").expect("a name");
            let location = locate(&settings).expect("an address");
            assert_eq!((location.base_url().as_str(), location.region()), (expected_url, expected_region));
        }
    }
}
