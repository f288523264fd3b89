//! Where an import reads a cover: from an `https://` address, or from a file beside the file of books. Only a
//! command does this; replicas never fetch anything from outside the shop.
//!
//! The addresses come from other people's files, so they must not lead into the operator's own network. This module resolves
//! the host name, requires every address of it to be public, and connects to the address that it checked, even if the name
//! resolves to another one later. The same holds for redirects. `curl` makes the requests.

use domain::Cover;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::path::{Component, Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncReadExt as _};
use tokio::net::lookup_host;
use tokio::process::Command;
use url::{Host, Url};

const MAX_REDIRECTS: usize = 3;
/// Maximum seconds for one answer, and for its connection.
const TIMEOUT_S: &str = "20";
const CONNECT_S: &str = "5";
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
            Self::Address(url) => fetched(url.clone()).await,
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

async fn fetched(mut url: Url) -> Result<Vec<u8>, String> {
    for _ in 0..=MAX_REDIRECTS {
        let address = public_address(&url).await?;
        match request_from(&url, address).await? {
            Response::Bytes(bytes) => return Ok(bytes),
            Response::Redirect(next) => url = allowed(Url::parse(&next).map_err(|error| error.to_string())?)?,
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
            let found = tokio::time::timeout(LOOKUP_TIMEOUT, lookup_host((name, port))).await;
            let found = found.map_err(|_| format!("the DNS lookup for {name} timed out"))?;
            found.map_err(|error| format!("{name}: {error}"))?.map(|address| address.ip()).collect()
        }
        None => Vec::new(),
    };
    if let Some(inside) = addresses.iter().find(|address| !is_public(**address)) {
        return Err(format!("{inside} is not a public address"));
    }
    addresses.first().copied().ok_or_else(|| "the host name has no address".into())
}

enum Response {
    Bytes(Vec<u8>),
    Redirect(String),
}

/// Sends one request to this address only.
async fn request_from(url: &Url, address: IpAddr) -> Result<Response, String> {
    let port = url.port_or_known_default().unwrap_or(443);
    let (host, most) = (url.host_str().unwrap_or_default(), Cover::MAX_PHOTO_BYTES.to_string());
    let address = if address.is_ipv6() { format!("[{address}]") } else { address.to_string() };
    let mut curl = Command::new("curl");
    // `-q` has to be the first argument: it ignores the operator's own configuration file.
    curl.args(["-q", "--silent", "--show-error", "--proto", "=https", "--noproxy", "*", "--globoff"])
        .args(["--max-time", TIMEOUT_S, "--connect-timeout", CONNECT_S, "--max-filesize", &most])
        .args(["--user-agent", "bookend"])
        // A server that has a choice should not send WebP, which can't be reduced.
        .args(["--header", "Accept: image/jpeg, image/png, */*;q=0.1"])
        .args(["--write-out", "%{stderr}%{http_code} %{redirect_url}"]);
    if matches!(url.host(), Some(Host::Domain(_))) {
        // Connect to the checked address, even if the name resolves to another one now.
        curl.args(["--resolve", &format!("{host}:{port}:{address}")]);
    }
    curl.args(["--", url.as_str()]);
    let curl = curl.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true).spawn();
    let mut curl = curl.map_err(|error| format!("curl can't be started: {error}"))?;
    let (Some(out), Some(stderr)) = (curl.stdout.take(), curl.stderr.take()) else {
        return Err("the output of curl can't be read".into());
    };
    let (bytes, stderr_output) = futures::try_join!(read_limited(out), read_limited(stderr))?;
    if bytes.len() > Cover::MAX_PHOTO_BYTES {
        // The caller rejects a cover that is too large. Do not wait for the rest.
        return Ok(Response::Bytes(bytes));
    }
    let ended = curl.wait().await.map_err(|error| error.to_string())?;
    let stderr_output = String::from_utf8_lossy(&stderr_output);
    let last = stderr_output.lines().last().unwrap_or_default();
    let (status, next) = last.split_once(' ').unwrap_or((last, ""));
    match (ended.success(), status) {
        (false, _) => Err(stderr_output.lines().next().unwrap_or("curl failed").to_owned()),
        (true, "200") => Ok(Response::Bytes(bytes)),
        (true, "301" | "302" | "303" | "307" | "308") if !next.is_empty() => Ok(Response::Redirect(next.to_owned())),
        (true, "404" | "410") => Err(format!("the picture is no longer at that address ({status})")),
        (true, status) => Err(format!("the server responded with status {status}")),
    }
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
        assert!(matches!(read("https://pictures.example/7.png"), Ok(Source::Address(_))));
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
        let here = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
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
