//! Tests requests that the network delivers after their caller has stopped waiting.

use crate::stage::{WAIT_TIMEOUT, caller, listener, member, secrets, start};
use actix_web::web::{self, ServiceConfig};
use peers::{CallError, Fleet};
use serve::{Insider, input};
use std::assert_matches;
use std::time::Duration;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::time::{sleep, timeout};

const DEADLINE: Duration = Duration::from_millis(400);

wire::calls! {
    struct Buy(u32) -> u32 = change("/buy").timeout(WAIT_TIMEOUT);
}

async fn buy(_: Insider, wish: input::Json<u32>) -> web::Json<u32> {
    web::Json(wish.into_inner())
}

fn routes(config: &mut ServiceConfig) {
    config.route("/buy", web::post().to(buy));
}

/// Forwards probes to `shop`, and sends each POST to the test instead.
async fn network(listener: TcpListener, shop: std::net::SocketAddr, held: mpsc::UnboundedSender<Vec<u8>>) {
    while let Ok((mut from, _)) = listener.accept().await {
        let held = held.clone();
        tokio::spawn(async move {
            let mut first = [0; 4096];
            let length = from.read(&mut first).await.unwrap();
            if first.starts_with(b"POST") {
                held.send(first[..length].to_vec()).unwrap();
                return sleep(WAIT_TIMEOUT).await;
            }
            let mut to = TcpStream::connect(shop).await.unwrap();
            // A connection that stays open would carry the next POST past the check above.
            to.write_all(&first[..length - 2]).await.unwrap();
            to.write_all(b"connection: close\r\n\r\n").await.unwrap();
            let _ = copy_bidirectional(&mut from, &mut to).await;
        });
    }
}

async fn deliver(request: &[u8], shop: std::net::SocketAddr) -> String {
    let mut stream = TcpStream::connect(shop).await.unwrap();
    stream.write_all(request).await.unwrap();
    let mut answer = vec![0; 4096];
    let length = timeout(WAIT_TIMEOUT, stream.read(&mut answer)).await.unwrap().unwrap();
    String::from_utf8(answer[..length].to_vec()).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_request_that_arrives_after_the_timeout_of_its_caller_is_refused() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, routes);
    let (listener, port) = listener().await;
    let (holds, mut held) = mpsc::unbounded_channel();
    let relay = tokio::spawn(network(listener, shop.member.listen_address(false), holds));
    let (through, caller) = (member("catalogA", port), caller(&secrets));
    let fleet = Fleet::watch(caller.clone(), vec![through.clone()]);
    assert!(fleet.until_ready(&through.name, WAIT_TIMEOUT).await);

    let outcome = caller.with_timeout(DEADLINE).call(&through, &Buy(7)).await;
    assert_matches!(outcome, Err(CallError::TimedOut { .. }));
    let request = held.recv().await.unwrap();
    sleep(DEADLINE).await;
    let answer = deliver(&request, shop.member.listen_address(false)).await;
    assert!(answer.starts_with("HTTP/1.1 503") && answer.contains("expired"), "{answer}");

    let outcome = tokio::spawn(async move { caller.call(&through, &Buy(7)).await });
    let request = held.recv().await.unwrap();
    let answer = deliver(&request, shop.member.listen_address(false)).await;
    assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
    outcome.abort();
    relay.abort();
    shop.stop().await;
}
