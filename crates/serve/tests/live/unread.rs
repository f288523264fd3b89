//! Tests clients that do not read their responses.

use crate::stage::{WAIT_TIMEOUT, member, secrets, start_within};
use actix_web::web::{self, Bytes, ServiceConfig};
use actix_web::{Error, HttpResponse};
use futures::stream;
use serve::Limits;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::sync::Notify;

/// Maximum time that sent data may stay unread.
const LIMIT: Duration = Duration::from_secs(1);

/// Sends a notification when it is dropped.
struct Dropped(Arc<Notify>);

impl Drop for Dropped {
    fn drop(&mut self) {
        self.0.notify_one();
    }
}

/// Sends a GET and returns the first part of the response.
async fn send_get(stream: &mut TcpStream, path: &str) -> String {
    stream.write_all(format!("GET {path} HTTP/1.1\r\nHost: x\r\n\r\n").as_bytes()).await.unwrap();
    read_part(stream).await
}

async fn read_part(stream: &mut TcpStream) -> String {
    let mut received = vec![0; 4096];
    let read =
        tokio::time::timeout(WAIT_TIMEOUT, stream.read(&mut received)).await.expect("something is said").unwrap();
    String::from_utf8(received[..read].to_vec()).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn unread_connection_is_closed_but_an_idle_stream_is_not() {
    let (left, speak) = (Arc::new(Notify::new()), Arc::new(Notify::new()));
    let (leaves, speaks) = (Arc::clone(&left), Arc::clone(&speak));
    let limits = Limits { workers: 1, unread: LIMIT, stop: Duration::ZERO, ..Limits::default() };
    let shop = start_within(limits, member("catalogA", 0), &secrets(), move |config: &mut ServiceConfig| {
        let (leaves, speaks) = (Arc::clone(&leaves), Arc::clone(&speaks));
        let endless = move || {
            let (dropped, piece) = (Dropped(Arc::clone(&leaves)), Bytes::from(vec![b' '; 65_536]));
            let pieces = stream::repeat_with(move || {
                let _lives = &dropped;
                Ok::<_, Error>(piece.clone())
            });
            async move { HttpResponse::Ok().streaming(pieces) }
        };
        let events = move || {
            let words = stream::unfold(Arc::clone(&speaks), |speaks| async move {
                speaks.notified().await;
                Some((Ok::<_, Error>(Bytes::from_static(b"a word")), speaks))
            });
            async move { HttpResponse::Ok().streaming(Box::pin(words)) }
        };
        config.route("/endless", web::get().to(endless)).route("/events", web::get().to(events));
    });
    let mut reader = TcpStream::connect(shop.member.address()).await.unwrap();
    assert!(send_get(&mut reader, "/events").await.starts_with("HTTP/1.1 200"));
    let mut idler = TcpStream::connect(shop.member.address()).await.unwrap();
    assert!(send_get(&mut idler, "/endless").await.starts_with("HTTP/1.1 200"));
    tokio::time::timeout(WAIT_TIMEOUT, left.notified()).await.expect("the server stops writing");
    // This took longer than the limit, and the stream of events was idle all the time.
    speak.notify_one();
    while !read_part(&mut reader).await.contains("a word") {}
    drop((reader, idler));
    shop.stop().await;
}
