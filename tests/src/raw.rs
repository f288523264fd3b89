//! Sends requests as raw bytes, including invalid ones, and reads the answer.
//!
//! Each exchange uses a new connection, so that a bad request does not affect the next one.

use crate::Answer;
use reqwest::header::{HeaderMap, HeaderName, HeaderValue};
use std::net::SocketAddr;
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

/// Time limit for an answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(20);

/// Returns the bytes of a request, with `Connection: close` and the length of the body.
pub fn request(method: &str, target: &[u8], headers: &[(&str, &[u8])], body: &[u8]) -> Vec<u8> {
    let mut bytes = [method.as_bytes(), b" ", target, b" HTTP/1.1\r\nHost: shop\r\nConnection: close\r\n"].concat();
    for (name, value) in headers {
        bytes.extend([name.as_bytes(), b": ", value, b"\r\n"].concat());
    }
    if !body.is_empty() {
        bytes.extend(format!("Content-Length: {}\r\n", body.len()).into_bytes());
    }
    bytes.extend(b"\r\n");
    bytes.extend(body);
    bytes
}

/// What the client does after it has sent the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Then {
    /// Keeps the connection open and waits for the answer.
    Waits,
    /// Closes its sending side, so that the server does not wait for more.
    Ends,
}

/// Sends a request and reads until the server closes the connection.
///
/// # Errors
/// If the server sends no answer or one that is not valid HTTP.
pub async fn exchange(address: SocketAddr, request: &[u8], then: Then) -> Result<Answer, String> {
    let began = Instant::now();
    let stream = TcpStream::connect(address).await.map_err(|error| format!("not accepted: {error}"))?;
    let (mut reader, mut writer) = stream.into_split();
    let mut received = Vec::new();
    // A server that refuses early need not read the whole request, so writing may fail.
    let (read, ()) = tokio::join!(tokio::time::timeout(ANSWER_TIMEOUT, reader.read_to_end(&mut received)), async {
        drop(tokio::time::timeout(ANSWER_TIMEOUT, writer.write_all(request)).await);
        if then == Then::Ends {
            drop(writer.shutdown().await);
        }
    });
    match read {
        Err(_) => return Err(format!("nothing more after {ANSWER_TIMEOUT:?}; came: {}", shown(&received))),
        // The answer may be complete even if the connection was reset afterwards.
        Ok(_) if received.is_empty() => return Err("closed without an answer".into()),
        Ok(_) => (),
    }
    let (status, headers, body) = parse(&received).ok_or_else(|| format!("not HTTP: {}", shown(&received)))?;
    Ok(Answer { status, headers: Box::new(headers), length: body.len(), text: body, took: began.elapsed() })
}

fn shown(bytes: &[u8]) -> String {
    String::from_utf8_lossy(&bytes[..bytes.len().min(300)]).into_owned()
}

fn parse(bytes: &[u8]) -> Option<(u16, HeaderMap, String)> {
    let end = bytes.windows(4).position(|four| four == b"\r\n\r\n")?;
    let (head, body) = (std::str::from_utf8(&bytes[..end]).ok()?, &bytes[end + 4..]);
    let mut lines = head.split("\r\n");
    let status: u16 = lines.next()?.strip_prefix("HTTP/1.1 ")?.get(..3)?.parse().ok()?;
    if status < 200 {
        // This is an informational answer; the final one follows.
        return parse(body);
    }
    let mut headers = HeaderMap::new();
    for line in lines {
        let (name, value) = line.split_once(':')?;
        headers.append(name.parse::<HeaderName>().ok()?, HeaderValue::from_str(value.trim()).ok()?);
    }
    let chunked = headers.get("transfer-encoding").is_some_and(|value| value == "chunked");
    // The answer to a HEAD request has the length of a body but no body.
    let body = if chunked && !body.is_empty() { unchunked(body)? } else { body.to_vec() };
    Some((status, headers, String::from_utf8_lossy(&body).into_owned()))
}

fn unchunked(mut rest: &[u8]) -> Option<Vec<u8>> {
    let mut whole = Vec::new();
    loop {
        let line = rest.windows(2).position(|two| two == b"\r\n")?;
        let size = usize::from_str_radix(std::str::from_utf8(&rest[..line]).ok()?, 16).ok()?;
        rest = &rest[line + 2..];
        if size == 0 {
            return Some(whole);
        }
        whole.extend(rest.get(..size)?);
        rest = rest.get(size + 2..)?;
    }
}
