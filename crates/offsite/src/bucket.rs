//! The client of an S3 bucket. `rusty_s3` signs each address, so the secret key never travels.

#[cfg(test)]
mod fault_tests;
mod request;
mod retries;

use crate::{Cause, Failure};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use config::{BucketField, BucketSettings};
use md5::{Digest as _, Md5};
use reqwest::header::ETAG;
use reqwest::redirect::Policy;
use reqwest::{Client, Method, Url};
use retries::{RETRY_TIME, SHORT_RETRY_TIME};
use rusty_s3::actions::{CreateMultipartUpload, ListObjectsV2, ListObjectsV2Response};
use rusty_s3::{Credentials, S3Action, UrlStyle};
use serde::{Deserialize, Serialize};
use std::fs::File;
use std::io::Write as _;
use std::os::unix::fs::FileExt as _;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

/// Maximum wait for a response, or for the next bytes of one.
const TIMEOUT: Duration = Duration::from_secs(20);
/// The slowest line for which an upload has time, in bytes a second.
const MIN_SPEED: u64 = 20_000;
/// Maximum wait while the service joins the parts of a file. It may take minutes.
const JOIN_TIMEOUT: Duration = Duration::from_mins(10);
/// A larger file is uploaded in parts, which limits the memory. S3 takes at most 10,000 parts of at least 5 MiB.
const PART_BYTES: u64 = 8 << 20;
const MAX_PARTS: u64 = 10_000;
const CONTENT_MD5: &str = "content-md5";
const NAMESPACE: &str = "http://s3.amazonaws.com/doc/2006-03-01/";

/// A bucket. Its methods repeat a request for a minute while the service has an outage, but only for some seconds if it has
/// never answered this client.
#[derive(Clone)]
pub struct Bucket {
    http: Client,
    location: rusty_s3::Bucket,
    credentials: Credentials,
    now_ms: fn() -> u64,
    retry_time: Duration,
    has_answered: Arc<AtomicBool>,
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

/// What the test of a working bucket has found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TestReport {
    /// Whether deleted files stay as old versions, which take room and still have erased customers' data.
    pub keeps_deleted_files: bool,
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
        Ok(Self { http, location, credentials, now_ms, retry_time: RETRY_TIME, has_answered: Arc::default() })
    }

    /// Sets for how long a failed request is repeated. Each attempt still has its own timeout of 20 seconds or more.
    #[must_use]
    pub fn with_retry_time(self, retry_time: Duration) -> Self {
        Self { retry_time, ..self }
    }

    fn with_short_retries(&self) -> Self {
        self.clone().with_retry_time(self.retry_time.min(SHORT_RETRY_TIME))
    }

    /// Checks that the key may list, write (also in parts), read and delete the files of a folder.
    pub async fn test(&self, folder: &str) -> Result<TestReport, Failure> {
        const CONTENT: &[u8] = b"A test. This file can be deleted.";
        let bucket = self.with_short_retries();
        let key = format!("{folder}{}", crate::names::TEST_FILE);
        bucket.list(folder, Depth::Top).await?;
        bucket.put(&key, b"A test.").await?;
        let result = bucket.test_parts(&key, CONTENT).await;
        let deletion = bucket.delete_file(&key).await;
        result.and(deletion).map(|keeps_deleted_files| TestReport { keeps_deleted_files })
    }

    /// Uploads a file as one part, and reads it back. Two parts would need 5 MiB, which takes too long on a slow line.
    async fn test_parts(&self, key: &str, content: &[u8]) -> Result<(), Failure> {
        let size = content.len() as u64;
        let upload = self.upload_in_parts(key, size, |_, _, _| Ok(content.to_vec())).await;
        upload.map_err(|failure| Failure::new(failure.cause, format!("multipart upload: {}", failure.detail)))?;
        let mut copy = Vec::new();
        self.download(key, size, |bytes| copy.write_all(bytes)).await?;
        if copy == content {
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
            let reply = self.call(Method::GET, &action, &[], TIMEOUT).await?;
            let page = read_page(&reply.text)?;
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
    pub async fn upload(&self, key: &str, file: &File, mut on_part: impl FnMut(&Upload, u64)) -> Result<(), Failure> {
        let size = file.metadata().map_err(Failure::local)?.len();
        if size <= PART_BYTES {
            return self.put(key, &read_part(file, 0, size)?).await;
        }
        self.upload_in_parts(key, size, |upload, offset, length| {
            on_part(upload, offset);
            read_part(file, offset, length)
        })
        .await
    }

    /// `read` gets the offset and the length of each part, and returns its bytes.
    async fn upload_in_parts(
        &self,
        key: &str,
        size: u64,
        read: impl FnMut(&Upload, u64, u64) -> Result<Vec<u8>, Failure>,
    ) -> Result<(), Failure> {
        let action = self.location.create_multipart_upload(Some(&self.credentials), key);
        let reply = self.call(Method::POST, &action, &[], TIMEOUT).await?;
        let text = with_namespace(&reply.text, "InitiateMultipartUploadResult");
        let response = CreateMultipartUpload::parse_response(&text).map_err(|_| unexpected("the upload ID"))?;
        let upload = Upload { key: key.to_owned(), id: response.upload_id().to_owned() };
        let result = self.send_parts(&upload, size, read).await;
        if result.is_err() {
            drop(self.abort(&upload).await);
        }
        result
    }

    async fn send_parts(
        &self,
        upload: &Upload,
        size: u64,
        mut read: impl FnMut(&Upload, u64, u64) -> Result<Vec<u8>, Failure>,
    ) -> Result<(), Failure> {
        let Upload { key, id } = upload;
        let part_bytes = PART_BYTES.max(size.div_ceil(MAX_PARTS));
        let mut tags = Vec::new();
        for (index, number) in (0..size.div_ceil(part_bytes)).zip(1..) {
            let offset = index * part_bytes;
            let action = self.location.upload_part(Some(&self.credentials), key, number, id);
            tags.push(self.store(action, &read(upload, offset, part_bytes.min(size - offset))?).await?);
        }
        let tags = tags.iter().map(String::as_str);
        let action = self.location.complete_multipart_upload(Some(&self.credentials), key, id, tags);
        let parts = action.clone().body().map_err(|_| unexpected("the tag of an uploaded part"))?;
        match self.call(Method::POST, &action, parts.as_bytes(), JOIN_TIMEOUT).await {
            Ok(reply) if reply.text.contains("<CompleteMultipartUploadResult") => Ok(()),
            Ok(_) => Err(unexpected("the upload result")),
            // An attempt whose response was lost may have completed the upload.
            Err(failure @ Failure { cause: Cause::NoFile, .. }) => {
                let is_stored = self.list(key, Depth::All).await?.files.contains(&(String::new(), size));
                if is_stored { Ok(()) } else { Err(failure) }
            }
            Err(failure) => Err(failure),
        }
    }

    /// Deletes the parts of an upload.
    pub async fn abort(&self, upload: &Upload) -> Result<(), Failure> {
        let action = self.location.abort_multipart_upload(Some(&self.credentials), &upload.key, &upload.id);
        self.with_short_retries().call(Method::DELETE, &action, &[], TIMEOUT).await.map(drop)
    }

    pub async fn delete(&self, key: &str) -> Result<(), Failure> {
        self.delete_file(key).await.map(drop)
    }

    /// Deletes a file, and returns whether the service has only hidden it.
    async fn delete_file(&self, key: &str) -> Result<bool, Failure> {
        let action = self.location.delete_object(Some(&self.credentials), key);
        match self.call(Method::DELETE, &action, &[], TIMEOUT).await {
            Ok(reply) => Ok(reply.headers.get("x-amz-delete-marker").is_some_and(|value| value == "true")),
            // Some services refuse a repeated request.
            Err(Failure { cause: Cause::NoFile, .. }) => Ok(false),
            Err(failure) => Err(failure),
        }
    }

    /// Uploads a small file.
    pub async fn put(&self, key: &str, bytes: &[u8]) -> Result<(), Failure> {
        self.store(self.location.put_object(Some(&self.credentials), key), bytes).await.map(drop)
    }

    /// Sends a file or a part of one, and returns the tag with which the service confirms it.
    async fn store<'a>(&self, mut action: impl S3Action<'a>, bytes: &[u8]) -> Result<String, Failure> {
        action.headers_mut().insert(CONTENT_MD5, checksum(bytes));
        let patience = TIMEOUT + Duration::from_secs(bytes.len() as u64 / MIN_SPEED);
        let reply = self.call(Method::PUT, &action, bytes, patience).await?;
        let tag = reply.headers.get(ETAG).and_then(|tag| tag.to_str().ok()).map(str::to_owned);
        tag.ok_or_else(|| unexpected("the upload confirmation"))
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

/// Reads a page of a listing. Its dates are not needed, and `rusty_s3` would refuse the page for one in an unusual form.
fn read_page(xml: &str) -> Result<ListObjectsV2Response, Failure> {
    let xml = xml.replace("<LastModified>", "<Unused>").replace("</LastModified>", "</Unused>");
    ListObjectsV2::parse_response(&with_namespace(&xml, "ListBucketResult"))
        .map_err(|_| unexpected("the list of files"))
}

/// Puts a document into Amazon's namespace, the only one that `rusty_s3` reads. Google has another, and some services have none.
fn with_namespace(xml: &str, root: &str) -> String {
    let tag = xml.split_once(&format!("<{root}")).and_then(|(_, rest)| rest.split_once('>'));
    match tag {
        Some((attributes, content)) if !attributes.contains(NAMESPACE) => {
            format!("<{root} xmlns=\"{NAMESPACE}\">{content}")
        }
        _ => xml.to_owned(),
    }
}

fn unexpected(what: &str) -> Failure {
    Failure::new(Cause::Unexpected, format!("{what} can't be read"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_listing_is_read_whatever_form_its_dates_have() {
        let file = "<Key>a</Key><LastModified>Fri, 08 Jan 2027 10:00:00 GMT</LastModified><Size>3</Size>";
        let page =
            read_page(&format!("<ListBucketResult><Contents>{file}</Contents></ListBucketResult>")).expect("read");
        assert_eq!((page.contents[0].key.as_str(), page.contents[0].size), ("a", Some(3)));
    }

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
