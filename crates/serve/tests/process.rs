//! Tests a server process from its start to SIGTERM. It is alone in its file, because a signal stops all servers of the
//! process.

#![expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

use actix_web::web::{self, ServiceConfig};
use config::{Member, Secrets};
use rustix::process::{Signal, getpid, kill_process};
use serve::{Limits, Readiness, Server, telemetry};
use std::net::Ipv4Addr;
use std::time::Duration;

#[tokio::test(flavor = "multi_thread")]
async fn a_process_counts_its_requests_and_shuts_down_gracefully_on_sigterm() {
    telemetry::start("catalogA");
    let dir = tempfile::tempdir().unwrap();
    let name: config::ReplicaName = "catalogA".parse().unwrap();
    let readiness = Readiness::new(&name);
    let (tier, letter) = (name.tier(), name.letter());
    let member = Member { name, tier, letter, host: Ipv4Addr::LOCALHOST.into(), port: 0 };
    let secrets = Secrets::open(dir.path()).unwrap();
    let server = Server { member, secrets, certificate: None, readiness: readiness.clone(), limits: Limits::default() };
    let routes = |config: &mut ServiceConfig| {
        config.route("/item/{id}", web::get().to(|id: web::Path<u32>| async move { id.to_string() }));
    };
    let bound = server.bind(routes).unwrap();
    let url = format!("http://{}", bound.address());
    let ended = tokio::spawn(bound.run());
    let client = web_client::plain().build().unwrap();
    let get = |url: String| client.get(url).send();

    for (path, status) in [("/item/1", 200), ("/item/2", 200), ("/item/x?secret=1", 422), ("/none/1", 404)] {
        assert_eq!(get(format!("{url}{path}")).await.unwrap().status(), status);
    }
    let metrics = get(format!("{url}/metrics")).await.unwrap().text().await.unwrap();
    for line in [
        r#"http_requests_total{replica="catalogA",route="/item/{id}",status="2xx"} 2"#,
        r#"http_requests_total{replica="catalogA",route="/item/{id}",status="4xx"} 1"#,
        r#"http_requests_total{replica="catalogA",route="none",status="4xx"} 1"#,
        r#"http_request_seconds_count{replica="catalogA",route="/item/{id}",status="2xx"} 2"#,
        r#"process_uptime_seconds{replica="catalogA"}"#,
    ] {
        assert!(metrics.contains(line), "no {line} in\n{metrics}");
    }

    kill_process(getpid(), Signal::TERM).unwrap();
    tokio::time::timeout(Duration::from_secs(20), ended).await.unwrap().unwrap().unwrap();
    assert!(readiness.reasons().iter().any(|reason| reason.topic == "stopping"));
}
