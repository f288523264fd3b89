//! Tests the end of responses for clients of HTTP/1.0.

use crate::stage::{WAIT_TIMEOUT, member, secrets, start_within};
use actix_web::web::{self, Bytes, ServiceConfig};
use actix_web::{Error, HttpResponse};
use futures::stream;
use serve::Limits;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

async fn words() -> HttpResponse {
    let words = ["one ", "two"].map(|word| Ok::<_, Error>(Bytes::from_static(word.as_bytes())));
    HttpResponse::Ok().streaming(stream::iter(words))
}

#[tokio::test(flavor = "multi_thread")]
async fn a_client_of_http_1_0_gets_no_chunks() {
    let limits = Limits { workers: 1, ..Limits::default() };
    let shop = start_within(limits, member("catalogA", 0), &secrets(), |config: &mut ServiceConfig| {
        config.route("/words", web::get().to(words));
    });
    let mut stream = TcpStream::connect(shop.member.address()).await.unwrap();
    stream.write_all(b"GET /words HTTP/1.0\r\nConnection: keep-alive\r\n\r\n").await.unwrap();
    let mut response = String::new();
    tokio::time::timeout(WAIT_TIMEOUT, stream.read_to_string(&mut response))
        .await
        .expect("the connection ends")
        .unwrap();
    let (head, body) = response.split_once("\r\n\r\n").expect("a head");
    assert_eq!(body, "one two");
    assert!(!head.contains("transfer-encoding") && !head.contains("keep-alive"), "{head}");
    shop.stop().await;
}
