//! Tests clients that send slowly: their connections are closed after the timeouts.

use crate::stage::{Running, client, member, secrets, start_within};
use actix_web::web::{self, Bytes, ServiceConfig};
use actix_web::{HttpResponse, Responder};
use futures::stream;
use serve::Limits;
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

/// Longer than all timeouts of these servers, and much shorter than a slow body takes.
const WAIT_TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout for heads and bodies. actix-web reads its clock twice a second, so it may apply it half a second early.
const LIMIT: Duration = Duration::from_millis(1200);

async fn length(body: Bytes) -> impl Responder {
    body.len().to_string()
}

fn shop(connections: usize) -> Running {
    shop_with_timeout(connections, LIMIT)
}

fn shop_with_timeout(connections: usize, timeout: Duration) -> Running {
    let limits = Limits { workers: 1, connections, head: timeout, body: timeout, ..Limits::default() };
    start_within(limits, member("catalogA", 0), &secrets(), |config: &mut ServiceConfig| {
        config.service(web::resource("/length").route(web::post().to(length)));
        config.service(web::resource("/unread").route(web::post().to(async || "not read")));
    })
}

/// Sends `head` at once, then `rest` slowly, byte by byte, until the server closes the connection. Returns the response.
async fn send_slow_request(shop: &Running, head: &str, rest: &str) -> String {
    let mut stream = TcpStream::connect(shop.member.address()).await.unwrap();
    let (mut reader, mut writer) = stream.split();
    writer.write_all(head.as_bytes()).await.unwrap();
    let mut response = Vec::new();
    let send_slowly = async {
        for byte in rest.bytes().cycle() {
            tokio::time::sleep(Duration::from_millis(50)).await;
            if writer.write_all(&[byte]).await.is_err() {
                break;
            }
        }
        // The server reads no more. Only the response is left to read.
        std::future::pending::<()>().await;
    };
    let read = async { drop(reader.read_to_end(&mut response).await) };
    tokio::select! {
        () = read => (),
        () = send_slowly => (),
        () = tokio::time::sleep(WAIT_TIMEOUT) => panic!("still open: {head:?}"),
    }
    String::from_utf8(response).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow"]
async fn a_slow_head_or_body_is_answered_with_408_for_every_framing() {
    let shop = shop(100);
    let long = "POST /length HTTP/1.1\r\nHost: x\r\nContent-Length: 9000\r\n\r\n";
    let chunked = "POST /length HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n2000\r\n";
    for head in ["GET /healthz HTTP/1.1\r\nX-Slow: ", "", long, chunked] {
        let response = send_slow_request(&shop, head, "a").await;
        assert!(response.starts_with("HTTP/1.1 408 "), "{head:?}: {response:?}");
    }
    // The response to a slow body has the style of its route.
    let response = send_slow_request(&shop, long, "a").await;
    assert!(response.contains(r#""type":"too-slow""#), "{response}");
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_body_that_no_handler_reads_is_not_waited_for() {
    let shop = shop(100);
    for path in ["/unread", "/nowhere"] {
        for framing in ["Content-Length: 9000\r\n\r\n", "Transfer-Encoding: chunked\r\n\r\n2000\r\n"] {
            let response =
                send_slow_request(&shop, &format!("POST {path} HTTP/1.1\r\nHost: x\r\n{framing}"), "a").await;
            assert!(
                response.starts_with("HTTP/1.1 200") || response.starts_with("HTTP/1.1 404"),
                "{path}: {response:?}"
            );
        }
    }
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_body_that_arrives_within_the_timeout_is_read() {
    let shop = shop_with_timeout(100, WAIT_TIMEOUT);
    let mut stream = TcpStream::connect(shop.member.address()).await.unwrap();
    let head = "POST /length HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: 4\r\n\r\nab";
    stream.write_all(head.as_bytes()).await.unwrap();
    tokio::time::sleep(LIMIT / 4).await;
    stream.write_all(b"cd").await.unwrap();
    let mut response = String::new();
    stream.read_to_string(&mut response).await.unwrap();
    assert!(response.starts_with("HTTP/1.1 200") && response.ends_with('4'), "{response}");
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_offered_upgrade_is_ignored_and_the_body_has_its_stated_length() {
    let shop = shop(100);
    for upgrade in ["Upgrade: websocket\r\n", "Upgrade: websocket\r\nConnection: Upgrade\r\n", "Upgrade: h2c\r\n"] {
        let mut stream = TcpStream::connect(shop.member.address()).await.unwrap();
        let head = format!("POST /length HTTP/1.1\r\nHost: x\r\n{upgrade}Content-Length: 4\r\n\r\nabcd");
        stream.write_all(head.as_bytes()).await.unwrap();
        let mut response = [0; 12];
        tokio::time::timeout(WAIT_TIMEOUT, stream.read_exact(&mut response)).await.expect("an answer").unwrap();
        assert_eq!(&response, b"HTTP/1.1 200", "{upgrade:?}");
    }
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn clients_that_send_slowly_after_a_first_request_cannot_use_up_all_connections() {
    const MAX_CONNECTIONS: usize = 12;
    let shop = shop(MAX_CONNECTIONS);
    let mut holders = Vec::new();
    let began = Instant::now();
    // Each client gets a response, and then starts another request that it never completes.
    while holders.len() < 3 * MAX_CONNECTIONS && began.elapsed() < WAIT_TIMEOUT {
        let mut stream = TcpStream::connect(shop.member.address()).await.unwrap();
        stream.write_all(b"GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n").await.unwrap();
        let mut response = vec![0; 4096];
        let read =
            tokio::time::timeout(WAIT_TIMEOUT, stream.read(&mut response)).await.expect("the next one is answered too");
        assert!(read.unwrap() > 0);
        drop(stream.write_all(b"GET /healthz HTTP/1.1\r\nX-Slow: ").await);
        holders.push(stream);
    }
    assert_eq!(holders.len(), 3 * MAX_CONNECTIONS, "every client got a response");
    // Another client gets a response too, while they are all connected.
    let answer = client().get(shop.url("/healthz")).send().await.unwrap();
    assert_eq!(answer.status(), 200);
    drop(holders);
    shop.stop().await;
}

/// Reads until the server closes the connection.
async fn read_to_end(stream: &mut TcpStream) -> String {
    let mut response = Vec::new();
    // A reset ends it too.
    drop(tokio::time::timeout(WAIT_TIMEOUT, stream.read_to_end(&mut response)).await.expect("closed in time"));
    String::from_utf8(response).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn every_head_has_a_deadline_but_an_idle_connection_and_a_slow_stream_stay() {
    const REQUEST: &str = "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n";
    let limits = Limits { workers: 1, head: LIMIT / 2, keep_alive: LIMIT * 2, ..Limits::default() };
    let shop = start_within(limits, member("catalogA", 0), &secrets(), |config: &mut ServiceConfig| {
        let late = || async {
            tokio::time::sleep(LIMIT * 3).await;
            Ok::<_, std::io::Error>(Bytes::from("at last"))
        };
        config.route("/late", web::get().to(move || async move { HttpResponse::Ok().streaming(stream::once(late())) }));
    });
    let exchange = async |first: &str, pause: Duration, second: &str| {
        let mut stream = TcpStream::connect(shop.member.address()).await.unwrap();
        stream.write_all(first.as_bytes()).await.unwrap();
        tokio::time::sleep(pause).await;
        stream.write_all(second.as_bytes()).await.unwrap();
        read_to_end(&mut stream).await
    };
    let pipelined = format!("{REQUEST}GET /healthz HTTP/1.1\r\nX-Slow: ");
    let (stalled, pipelined, idle, late) = tokio::join!(
        exchange(REQUEST, LIMIT / 4, "GET /healthz HTTP/1.1\r\nX-Slow: "),
        exchange(&pipelined, Duration::ZERO, ""),
        exchange(REQUEST, LIMIT, REQUEST),
        exchange("GET /late HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n", Duration::ZERO, ""),
    );
    assert_eq!([stalled, pipelined, idle].map(|response| response.matches("HTTP/1.1 200").count()), [1, 1, 2]);
    assert!(late.contains("at last"), "{late}");
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_busy_server_closes_the_connection_of_a_body_that_it_did_not_read() {
    const DISCONNECT: Duration = Duration::from_millis(100);
    let limits = Limits { workers: 1, disconnect: DISCONNECT, ..Limits::default() };
    let shop = start_within(limits, member("catalogA", 0), &secrets(), |config: &mut ServiceConfig| {
        let blocks_its_thread = async || {
            std::thread::sleep(DISCONNECT * 3);
            HttpResponse::NoContent().finish()
        };
        config.route("/busy", web::post().to(blocks_its_thread));
    });
    let request = "POST /busy HTTP/1.1\r\nHost: shop\r\nContent-Length: 2\r\n\r\n{}";
    let response = send_slow_request(&shop, request, "").await;
    assert!(response.starts_with("HTTP/1.1 204"), "{response}");
    shop.stop().await;
}
