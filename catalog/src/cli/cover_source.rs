//! Where an import reads a cover: from an `https://` address, or from a file beside the file of books. Only a
//! command does this; replicas never fetch anything from outside the shop.
//!
//! The addresses come from other people's files, so they must not lead into the operator's own network. This module resolves
//! the host name, requires every address of it to be public, and connects to the address that it checked, even if the name
//! resolves to another one later. The same holds for redirects.

use domain::Cover;
use domain::message::CoverError;
use reqwest::ClientBuilder;
use reqwest::header::{ACCEPT, LOCATION, RETRY_AFTER};
use reqwest::redirect::Policy;
use std::error::Error;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::{Component, Path, PathBuf};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncReadExt as _};
use url::{Host, Url};

const MAX_REDIRECTS: usize = 3;
/// The shortest pause after a status 429, and the longest time that all pauses for one cover may take.
const FIRST_PAUSE: Duration = Duration::from_secs(1);
const MAX_WAIT: Duration = Duration::from_secs(70);
/// Maximum time for one request, up to the last byte of its response.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum time to resolve a host name.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(5);

/// The source of a cover, as a file of books names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Source {
    Address(Url),
    File(PathBuf),
}

impl Source {
    /// Parses a source from a file of books in `directory`.
    ///
    /// # Errors
    /// A sentence for the operator if the text is neither an allowed address nor the name of a file beside the file of books.
    pub(super) fn read(text: &str, directory: &Path) -> Result<Self, String> {
        if crate::imports::is_address(text) {
            return Ok(Self::Address(allowed(Url::parse(text).map_err(|error| error.to_string())?)?));
        }
        let path = Path::new(text);
        // A file of books may only refer to files in its own directory or below.
        if path.components().all(|part| matches!(part, Component::Normal(_))) && !text.is_empty() {
            return Ok(Self::File(directory.join(path)));
        }
        Err("use an address that begins with https://, or the name of a file next to this one".into())
    }

    /// Reads the cover's bytes, at most one more than a cover may have.
    pub(super) async fn fetched(&self) -> Result<Vec<u8>, String> {
        match self {
            Self::File(path) => {
                // A symbolic link could lead out of the directory.
                let is_file = tokio::fs::symlink_metadata(path).await.map_err(|error| error.to_string())?.is_file();
                if !is_file {
                    return Err("this is not a file".into());
                }
                read_limited(tokio::fs::File::open(path).await.map_err(|error| error.to_string())?).await
            }
            Self::Address(url) => download(url.clone(), request_by_https).await,
        }
    }
}

async fn read_limited(from: impl AsyncRead + Unpin) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let most = Cover::MAX_PHOTO_BYTES as u64 + 1;
    from.take(most).read_to_end(&mut bytes).await.map_err(|error| error.to_string())?;
    Ok(bytes)
}

/// Returns the address if it may be requested at all.
fn allowed(url: Url) -> Result<Url, String> {
    if url.scheme() != "https" {
        return Err("only addresses that begin with https:// are fetched".into());
    }
    if !url.username().is_empty() || url.password().is_some() {
        return Err("addresses with a user name or password are not fetched".into());
    }
    if url.host().is_none() {
        return Err("the address has no host name".into());
    }
    Ok(url)
}

/// Follows redirects until it has the cover. `send` is only called with a URL and an address that have passed the checks.
async fn download(
    mut url: Url,
    send: impl AsyncFn(Url, IpAddr) -> Result<Response, String>,
) -> Result<Vec<u8>, String> {
    let (mut redirects, mut waited) = (0, Duration::ZERO);
    while redirects <= MAX_REDIRECTS {
        let address = public_address(&url).await?;
        match send(url.clone(), address).await? {
            Response::Bytes(bytes) => return Ok(bytes),
            Response::Redirect(next) => (url, redirects) = (allowed(next)?, redirects + 1),
            Response::TooMany(asked) => {
                // Without a time from the server, each pause is as long as all earlier ones.
                let pause = asked.unwrap_or(waited).max(FIRST_PAUSE);
                waited = waited.saturating_add(pause);
                if waited > MAX_WAIT {
                    return Err("the server has had too many requests (429); try again later".into());
                }
                tokio::time::sleep(pause).await;
            }
        }
    }
    Err("too many redirects".into())
}

/// Resolves the host and returns its first address. Fails if any address is not public.
async fn public_address(url: &Url) -> Result<IpAddr, String> {
    let port = url.port_or_known_default().unwrap_or(443);
    let addresses: Vec<IpAddr> = match url.host() {
        Some(Host::Ipv4(address)) => vec![address.into()],
        Some(Host::Ipv6(address)) => vec![address.into()],
        Some(Host::Domain(name)) => {
            let found = tokio::time::timeout(LOOKUP_TIMEOUT, resolver::resolve(name, port)).await;
            let found = found.map_err(|_| format!("the DNS lookup for {name} timed out"))?;
            found.map_err(|error| format!("{name}: {error}"))?.iter().map(SocketAddr::ip).collect()
        }
        None => Vec::new(),
    };
    if let Some(inside) = addresses.iter().find(|address| !is_public(**address)) {
        return Err(format!("{inside} is not a public address"));
    }
    addresses.first().copied().ok_or_else(|| "the host name has no address".into())
}

#[derive(Debug, PartialEq, Eq)]
enum Response {
    Bytes(Vec<u8>),
    Redirect(Url),
    /// Status 429, with the time that the server asks to wait.
    TooMany(Option<Duration>),
}

async fn request_by_https(url: Url, address: IpAddr) -> Result<Response, String> {
    let client =
        tokio::task::spawn_blocking(web_client::with_system_roots).await.map_err(|error| error.to_string())??;
    request(client.https_only(true), &url, address, REQUEST_TIMEOUT).await
}

/// Sends one request to this address only. A second DNS lookup, a proxy or an automatic redirect would each evade the checks.
async fn request(client: ClientBuilder, url: &Url, address: IpAddr, timeout: Duration) -> Result<Response, String> {
    let client = client
        // Port 0 stands for the URL's port.
        .resolve(url.host_str().unwrap_or_default(), SocketAddr::new(address, 0))
        .no_proxy()
        .redirect(Policy::none())
        .connect_timeout(CONNECT_TIMEOUT)
        .timeout(timeout)
        .user_agent("bookend")
        .build()
        .map_err(|error| root_cause(&error))?;
    // A server that has a choice should not send WebP, which can't be reduced.
    let request = client.get(url.clone()).header(ACCEPT, "image/jpeg, image/png, */*;q=0.1");
    let response = request.send().await.map_err(|error| root_cause(&error))?;
    match (response.status().as_u16(), response.headers().get(LOCATION)) {
        (200, _) => read_body(response).await.map(Response::Bytes),
        (301 | 302 | 303 | 307 | 308, Some(location)) if !location.is_empty() => {
            let next = url.join(&String::from_utf8_lossy(location.as_bytes()));
            next.map(Response::Redirect).map_err(|error| error.to_string())
        }
        (429, _) => {
            let seconds =
                response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.trim().parse().ok());
            Ok(Response::TooMany(seconds.map(Duration::from_secs)))
        }
        (status @ (404 | 410), _) => Err(format!("the picture is no longer at that address ({status})")),
        (status, _) => Err(format!("the server responded with status {status}")),
    }
}

/// Reads a picture, and stops as soon as it is known to be too large. A server need not announce the length.
async fn read_body(mut response: reqwest::Response) -> Result<Vec<u8>, String> {
    let too_large = || CoverError::PhotoTooLarge(Cover::MAX_PHOTO_BYTES >> 20).to_string();
    if response.content_length().is_some_and(|length| length > Cover::MAX_PHOTO_BYTES as u64) {
        return Err(too_large());
    }
    let mut bytes = Vec::new();
    while let Some(chunk) = response.chunk().await.map_err(|error| root_cause(&error))? {
        if bytes.len() + chunk.len() > Cover::MAX_PHOTO_BYTES {
            return Err(too_large());
        }
        bytes.extend_from_slice(&chunk);
    }
    Ok(bytes)
}

/// Returns the innermost error. The outer ones only say that the request failed.
fn root_cause(error: &dyn Error) -> String {
    error.source().map_or_else(|| error.to_string(), root_cause)
}

/// Whether this is a public address, not one of this machine, a private network or a reserved range.
fn is_public(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => is_public_v4(address),
        IpAddr::V6(address) => is_public_v6(address),
    }
}

/// Excludes the ranges in the IANA registry of special-purpose addresses (RFC 6890 and later).
fn is_public_v4(address: Ipv4Addr) -> bool {
    let [a, b, c, _] = address.octets();
    let apart = matches!((a, b, c), (0 | 10 | 127 | 224.., ..))
        || matches!(
            (a, b, c),
            (100, 64..=127, _) | (169, 254, _) | (172, 16..=31, _) | (192, 168, _) | (198, 18..=19, _)
        )
        || matches!((a, b, c), (192, 0, 0 | 2) | (192, 88, 99) | (198, 51, 100) | (203, 0, 113));
    !apart
}

/// Accepts only global unicast, without its reserved ranges and without addresses that contain an IPv4 address.
fn is_public_v6(address: Ipv6Addr) -> bool {
    let [a, b, ..] = address.segments();
    let apart = a == 0x2002 || a == 0x3fff && b < 0x1000 || a == 0x2001 && (b < 0x0200 || b == 0x0db8);
    a & 0xe000 == 0x2000 && !apart
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;
    use std::cell::Cell;
    use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
    use tokio::net::TcpListener;

    /// Requests a cover from a local server, which sends `head` and `body` and leaves the connection open.
    ///
    /// The host name does not exist, and the client's proxy never responds, so only a direct connection to the given address works.
    async fn request_from_mock(head: &str, body: &[u8], timeout: Duration) -> Result<Response, String> {
        let server = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let address = server.local_addr().expect("an address");
        let proxy = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let proxy_url = format!("http://{}", proxy.local_addr().expect("an address"));
        let client = web_client::plain().proxy(reqwest::Proxy::all(proxy_url).expect("a proxy"));
        let url = Url::parse(&format!("http://covers.invalid:{}/old/7.png", address.port())).expect("a URL");
        let respond = async {
            let mut lines = BufReader::new(server.accept().await.expect("a connection").0).lines();
            while lines.next_line().await.is_ok_and(|line| line.is_some_and(|line| !line.is_empty())) {}
            let response = [b"HTTP/1.1 ".as_slice(), head.as_bytes(), b"\r\n\r\n", body].concat();
            drop(lines.get_mut().write_all(&response).await);
            std::future::pending().await
        };
        tokio::select! {
            response = request(client, &url, address.ip(), timeout) => response,
            never = respond => never,
        }
    }

    #[tokio::test]
    async fn only_status_200_brings_a_cover() {
        for (head, expected) in [
            ("200 OK\r\nContent-Length: 5", Ok(Response::Bytes(b"cover".to_vec()))),
            ("404 Not Found", Err("the picture is no longer at that address (404)")),
            ("206 Partial Content", Err("the server responded with status 206")),
            ("302 Found", Err("the server responded with status 302")),
        ] {
            assert_eq!(request_from_mock(head, b"cover", REQUEST_TIMEOUT).await, expected.map_err(String::from));
        }
    }

    #[tokio::test]
    async fn the_client_does_not_follow_a_redirect_by_itself() {
        let response = request_from_mock("302 Found\r\nLocation: ../new/7.png", b"", REQUEST_TIMEOUT).await;
        assert_matches!(&response, Ok(Response::Redirect(url)) if url.path() == "/new/7.png");
    }

    #[tokio::test]
    async fn a_large_cover_is_refused_before_its_end() {
        let length = Cover::MAX_PHOTO_BYTES + 1;
        let refusal = Some(CoverError::PhotoTooLarge(25).to_string());
        let head = format!("200 OK\r\nContent-Length: {length}");
        assert_eq!(request_from_mock(&head, b"", REQUEST_TIMEOUT).await.err(), refusal);
        assert_eq!(request_from_mock("200 OK", &vec![0; length], REQUEST_TIMEOUT).await.err(), refusal);
    }

    #[tokio::test]
    async fn an_unfinished_response_times_out() {
        let response = request_from_mock("200 OK", b"cov", Duration::from_millis(200)).await;
        assert_eq!(response, Err("operation timed out".into()));
    }

    #[tokio::test]
    async fn every_redirect_is_checked() {
        // `send` is a fake, so nothing connects to these addresses.
        let start = Url::parse("https://93.184.216.34/start").expect("a URL");
        for (location, expected_requests, expected) in [
            ("/cover", 2, Ok(vec![7])),
            ("/start", 4, Err("too many redirects")),
            ("https://127.0.0.1/cover", 1, Err("127.0.0.1 is not a public address")),
            ("http://93.184.216.34/cover", 1, Err("only addresses that begin with https:// are fetched")),
            ("https://me@93.184.216.34/cover", 1, Err("addresses with a user name or password are not fetched")),
        ] {
            let requests = Cell::new(0);
            let send = async |url: Url, _: IpAddr| {
                requests.set(requests.get() + 1);
                Ok(match url.path() {
                    "/cover" => Response::Bytes(vec![7]),
                    _ => Response::Redirect(url.join(location).expect("a URL")),
                })
            };
            assert_eq!(download(start.clone(), send).await, expected.map_err(String::from), "{location}");
            assert_eq!(requests.get(), expected_requests, "{location}");
        }
    }

    #[tokio::test]
    async fn a_busy_server_is_asked_again_after_its_pause() {
        for (pause, refusals, expected) in [(None, 1, Ok(2)), (Some(3600), 1, Err(1))] {
            let requests = Cell::new(0);
            let send = async |_, _| {
                let is_busy = requests.replace(requests.get() + 1) < refusals;
                Ok(if is_busy {
                    Response::TooMany(pause.map(Duration::from_secs))
                } else {
                    Response::Bytes(Vec::new())
                })
            };
            let result = download("https://93.184.215.14/a.jpg".parse().expect("an address"), send).await;
            assert_eq!(result.map(|_| requests.get()).map_err(|_| requests.get()), expected);
        }
    }

    #[test]
    fn only_public_addresses_are_allowed() {
        for inside in [
            "127.0.0.1",
            "0.0.0.0",
            "10.1.2.3",
            "100.64.0.1",
            "169.254.169.254",
            "172.16.0.1",
            "172.31.255.255",
            "192.168.1.1",
            "192.0.0.8",
            "198.18.0.1",
            "224.0.0.1",
            "255.255.255.255",
            "::1",
            "::",
            "fe80::1",
            "fc00::1",
            "fd12::1",
            "::ffff:127.0.0.1",
            "::ffff:8.8.8.8",
            "64:ff9b::7f00:1",
            "2002:7f00:1::",
            "2001::1",
            "2001:db8::1",
            "ff02::1",
        ] {
            assert!(!is_public(inside.parse().expect(inside)), "{inside}");
        }
        for outside in ["1.1.1.1", "93.184.216.34", "172.32.0.1", "100.128.0.1", "2606:4700::1111", "2a00:1450::1"] {
            assert!(is_public(outside.parse().expect(outside)), "{outside}");
        }
    }

    #[test]
    fn a_source_is_an_https_address_or_a_file_beside_the_books() {
        let read = |text: &str| Source::read(text, Path::new("/books"));
        assert_eq!(read("covers/7.png"), Ok(Source::File("/books/covers/7.png".into())));
        assert_matches!(read("https://pictures.example/7.png"), Ok(Source::Address(_)));
        for wrong in [
            "",
            "/etc/passwd",
            "../secret.png",
            "covers/../../secret.png",
            "http://pictures.example/7.png",
            "file:///etc/passwd",
            "ftp://pictures.example/7",
            "https://me:secret@pictures.example/7.png",
            "https://",
        ] {
            assert!(read(wrong).is_err(), "{wrong}");
        }
    }

    #[tokio::test]
    async fn no_connection_is_made_to_an_address_that_is_not_public() {
        let here = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let port = here.local_addr().expect("an address").port();
        for host in ["127.0.0.1", "localhost", "[::1]", "[::ffff:127.0.0.1]", "0x7f000001", "2130706433"] {
            let source = Source::read(&format!("https://{host}:{port}/x.png"), Path::new("/")).expect(host);
            let error = source.fetched().await.expect_err(host);
            assert!(error.contains("is not a public address"), "{host}: {error}");
        }
        let none = tokio::time::timeout(Duration::from_millis(50), here.accept()).await;
        assert!(none.is_err(), "there was a connection");
    }
}
