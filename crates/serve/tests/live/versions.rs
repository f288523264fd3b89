//! Tests that replicas of different versions refuse each other.

use crate::stage::{self, caller, client, listener, member, secrets, start};
use actix_web::{HttpResponse, web};
use peers::{CallError, Fleet, State};
use serde_json::Value;
use serve::version::VERSION;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

#[tokio::test(flavor = "multi_thread")]
async fn a_server_refuses_peers_of_another_version_but_not_people() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, |config| {
        config.route("/open", web::get().to(HttpResponse::NoContent));
    });
    for (path, version, replica, status) in [
        ("/open", format!("/{VERSION}"), Some("orderA"), 204),
        ("/open", "/99.0.0".into(), Some("orderA"), 503),
        ("/open", String::new(), Some("orderA"), 503),
        ("/open", String::new(), None, 204),
        ("/readyz", "/99.0.0".into(), Some("orderA"), 200),
    ] {
        let mut request =
            client().get(shop.url(path)).header("Bookend-Cluster", format!("{}{version}", secrets.cluster));
        if let Some(replica) = replica {
            request = request.header("Bookend-Replica", replica);
        }
        assert_eq!(request.send().await.unwrap().status(), status, "{path} {version} {replica:?}");
    }
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_caller_takes_another_version_for_neither_ready_nor_down() {
    for (head, version) in [("200 OK\r\nbookend-version: 99.0.0", "99.0.0"), ("403 Forbidden", "0.7.0 or earlier")] {
        let (listener, port) = listener().await;
        let server = tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                let response = format!("HTTP/1.1 {head}\r\nconnection: close\r\ncontent-length: 4\r\n\r\nnull");
                drop(stream.read(&mut [0; 4096]).await);
                drop(stream.write_all(response.as_bytes()).await);
            }
        });
        let (peer, caller) = (member("catalogB", port), caller(&secrets()));
        let error = caller.call(&peer, &stage::get::<Value>("/item/1")).await.unwrap_err();
        assert_eq!(error, CallError::OtherVersion { to: peer.name.clone(), version: version.into() });
        assert_eq!(Fleet::look_at(&caller, &peer).await.state, State::NotReady(error.to_string()));
        server.abort();
    }
}
