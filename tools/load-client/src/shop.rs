//! The HTTP client: one connection for each customer and one request at a time, as a browser with keep-alive does.

mod reading;

use crate::error::ClientError;
use crate::question::{Answer, Failed, Question};
use bytes::Bytes;
use http_body_util::{BodyExt as _, Full};
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper::header::{CONTENT_TYPE, COOKIE, HOST, HeaderValue, SET_COOKIE};
use hyper::http::uri::Authority;
use hyper::{Request, StatusCode, Uri};
use hyper_util::rt::TokioIo;
use public_api::v1::{Book, Books};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpStream;

pub(crate) const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// Books in one page of a listing: the maximum that the shop returns.
const PAGE_SIZE: usize = 1000;

/// The address of the shop.
#[derive(Clone, Debug)]
pub(crate) struct Shop {
    address: SocketAddr,
    host: HeaderValue,
}

/// The connection of one customer. It is opened with the first request.
pub(crate) struct Connection {
    shop: Arc<Shop>,
    sender: Option<SendRequest<Full<Bytes>>>,
}

/// An answer that is not parsed yet.
struct Raw {
    status: StatusCode,
    cached: bool,
    cookie: Option<Arc<str>>,
    body: Bytes,
}

impl Shop {
    /// Resolves the shop at `target`, which has the form `http://HOST[:PORT]`.
    ///
    /// # Errors
    /// When `target` has another form, or the host name can't be resolved.
    pub(crate) async fn at(target: &str) -> Result<Self, ClientError> {
        let wrong = |reason: &str| ClientError::new(format!("target {target}: {reason}: use http://HOST:PORT"));
        let uri: Uri = target.parse().map_err(|_| wrong("this is not a URL"))?;
        if uri.scheme_str() != Some("http") || uri.path().len() > 1 || uri.query().is_some() {
            return Err(wrong("the URL must use http and have no path or query"));
        }
        let authority: &Authority = uri.authority().ok_or_else(|| wrong("the host is missing"))?;
        let host = HeaderValue::from_str(authority.as_str()).map_err(|_| wrong("this is not a valid host"))?;
        let place = (authority.host().trim_matches(['[', ']']), authority.port_u16().unwrap_or(80));
        let mut found = tokio::net::lookup_host(place).await.map_err(|error| ClientError::during(target, error))?;
        let address = found.next().ok_or_else(|| wrong("the host has no address"))?;
        Ok(Self { address, host })
    }

    /// Whether the shop is on this machine.
    pub(crate) fn is_here(&self) -> bool {
        self.address.ip().is_loopback()
    }
}

impl Connection {
    pub(crate) fn new(shop: &Arc<Shop>) -> Self {
        Self { shop: Arc::clone(shop), sender: None }
    }

    /// Sends a request and reads the whole answer.
    pub(crate) async fn ask(&mut self, question: &Question) -> Answer {
        let response = self.send(reading::request(question));
        match tokio::time::timeout(REQUEST_TIMEOUT, response).await {
            Ok(Ok(raw)) => {
                Answer { reply: reading::read(question, raw.status, &raw.body), cached: raw.cached, cookie: raw.cookie }
            }
            Ok(Err(error)) => {
                self.sender = None;
                Failed { reason: error, definite: false }.into()
            }
            Err(_) => {
                // The rest of this answer must not be taken for that of the next request.
                self.sender = None;
                let reason = format!("no answer within {} s", REQUEST_TIMEOUT.as_secs());
                Failed { reason, definite: false }.into()
            }
        }
    }

    /// Returns the first `most` books of the shop.
    ///
    /// # Errors
    /// When the shop does not return them.
    pub(crate) async fn books(&mut self, most: usize) -> Result<Vec<Book>, ClientError> {
        let doing = "listing the shop's books";
        let (mut books, mut cursor): (Vec<Book>, _) = (Vec::new(), String::new());
        while books.len() < most {
            let limit = PAGE_SIZE.min(most - books.len());
            let path = format!("/api/v1/books?limit={limit}{cursor}");
            let sent = tokio::time::timeout(REQUEST_TIMEOUT, self.send(reading::Line::get(path))).await;
            let raw = sent.map_err(|_| ClientError::during(doing, "no answer"))?;
            let raw = raw.map_err(|error| ClientError::during(doing, error))?;
            if raw.status != StatusCode::OK {
                return Err(ClientError::during(doing, format!("{} {}", raw.status, reading::clipped(&raw.body))));
            }
            let part: Books = serde_json::from_slice(&raw.body).map_err(|error| ClientError::during(doing, error))?;
            books.extend(part.books);
            match part.next {
                Some(next) => cursor = format!("&cursor={next}"),
                None => break,
            }
        }
        Ok(books)
    }

    async fn send(&mut self, line: reading::Line) -> Result<Raw, String> {
        let reading::Line { method, path, key, from, cookie, body } = line;
        let mut request = Request::builder().method(method).uri(path).header(HOST, &self.shop.host);
        if let Some(key) = key {
            request = request.header("idempotency-key", key);
        }
        if let Some(from) = from {
            request = request.header("x-forwarded-for", from.to_string());
        }
        if let Some(cookie) = cookie {
            request = request.header(COOKIE, &*cookie);
        }
        if !body.is_empty() {
            request = request.header(CONTENT_TYPE, "application/json");
        }
        let request = request.body(Full::new(body)).map_err(|error| error.to_string())?;
        let sender = self.sender().await?;
        let response = sender.send_request(request).await.map_err(|error| words(&error))?;
        let (head, body) = response.into_parts();
        let cached = head.headers.get("x-served-by").is_some_and(|by| by.as_bytes().ends_with(b"cache=hit"));
        let cookie = head.headers.get(SET_COOKIE).and_then(|set| set.to_str().ok()?.split(';').next()).map(Arc::from);
        let body = body.collect().await.map_err(|error| words(&error))?.to_bytes();
        Ok(Raw { status: head.status, cached, cookie, body })
    }

    /// Returns the open connection. Opens a new one if there is none or the shop has closed it.
    async fn sender(&mut self) -> Result<&mut SendRequest<Full<Bytes>>, String> {
        let open = match self.sender.take() {
            Some(mut sender) => sender.ready().await.is_ok().then_some(sender),
            None => None,
        };
        let sender = match open {
            Some(sender) => sender,
            None => self.connect().await?,
        };
        Ok(self.sender.insert(sender))
    }

    async fn connect(&self) -> Result<SendRequest<Full<Bytes>>, String> {
        let stream = TcpStream::connect(self.shop.address).await.map_err(|error| error.to_string())?;
        stream.set_nodelay(true).map_err(|error| error.to_string())?;
        let (sender, connection) = handshake(TokioIo::new(stream)).await.map_err(|error| words(&error))?;
        // The task ends when the sender is dropped. Earlier errors are reported by the open request.
        tokio::spawn(async move { drop(connection.await) });
        Ok(sender)
    }
}

/// Formats an error with its cause.
fn words(error: &hyper::Error) -> String {
    match std::error::Error::source(error) {
        Some(source) => format!("{error}: {source}"),
        None => error.to_string(),
    }
}
