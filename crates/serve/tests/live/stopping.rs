//! Tests errors at the start of a server, graceful shutdown, and the health endpoints.

use crate::stage::{WAIT_TIMEOUT, bind, client, member, refused, secrets, start, start_within};
use actix_web::web::{self, Data, ServiceConfig};
use serde_json::Value;
use serve::{Limits, ServeError};
use std::assert_matches;
use std::sync::Arc;
use tokio::sync::Semaphore;
use tokio::time::timeout;

/// A handler that reports its start and waits for a permit to finish.
#[derive(Clone)]
struct Gate {
    begun: Arc<Semaphore>,
    open: Arc<Semaphore>,
}

impl Gate {
    fn closed() -> Self {
        Self { begun: Arc::new(Semaphore::new(0)), open: Arc::new(Semaphore::new(0)) }
    }

    fn routes(&self) -> impl Fn(&mut ServiceConfig) + Send + Sync + 'static {
        let gate = Data::new(self.clone());
        move |config| {
            config.app_data(gate.clone()).route("/slow", web::get().to(slow));
        }
    }
}

async fn slow(gate: Data<Gate>) -> &'static str {
    gate.begun.add_permits(1);
    gate.open.acquire().await.unwrap().forget();
    "done"
}

#[tokio::test(flavor = "multi_thread")]
async fn a_server_that_is_stopping_finishes_accepted_requests_and_accepts_no_others() {
    let gate = Gate::closed();
    let shop = start(member("orderA", 0), &secrets(), gate.routes());
    let request = tokio::spawn(client().get(shop.url("/slow")).send());
    timeout(WAIT_TIMEOUT, gate.begun.acquire()).await.unwrap().unwrap().forget();

    shop.stopper.stop();
    refused(shop.member.listen_address(false)).await;
    assert!(!shop.readiness.is_ready());
    assert!(!shop.ended.is_finished());

    gate.open.add_permits(1);
    let answer = timeout(WAIT_TIMEOUT, request).await.unwrap().unwrap().unwrap();
    assert_eq!(answer.text().await.unwrap(), "done");
    timeout(WAIT_TIMEOUT, shop.ended).await.unwrap().unwrap().unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_second_stop_signal_ends_a_server_at_once() {
    let gate = Gate::closed();
    let shop = start(member("orderA", 0), &secrets(), gate.routes());
    let request = tokio::spawn(client().get(shop.url("/slow")).send());
    timeout(WAIT_TIMEOUT, gate.begun.acquire()).await.unwrap().unwrap().forget();

    shop.stopper.stop();
    refused(shop.member.listen_address(false)).await;
    shop.stopper.stop();
    timeout(WAIT_TIMEOUT, shop.ended).await.unwrap().unwrap().unwrap();
    assert!(timeout(WAIT_TIMEOUT, request).await.unwrap().unwrap().is_err(), "its request was cut off");
}

/// Limits with which a server that waits for a client does not stop before the test gives up.
fn patient_limits() -> Limits {
    let long = WAIT_TIMEOUT * 10;
    Limits { head: long, keep_alive: long, stop: long, ..Limits::default() }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_idle_connection_does_not_delay_the_shutdown() {
    let shop = start_within(patient_limits(), member("orderA", 0), &secrets(), |_: &mut ServiceConfig| {});
    let client = client();
    client.get(shop.url("/healthz")).send().await.unwrap().bytes().await.unwrap();
    assert!(timeout(WAIT_TIMEOUT, shop.stop()).await.is_ok(), "it waited for {client:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_error_for_a_port_in_use_states_the_remedy() {
    let secrets = secrets();
    let first = start(member("orderA", 0), &secrets, |_: &mut ServiceConfig| {});
    let second = member("orderB", first.member.port);
    let error = bind(&second, &secrets, |_: &mut ServiceConfig| {}).err().unwrap();
    assert_matches!(error, ServeError::PortInUse { .. });
    let actual = error.to_string();
    for part in ["orderB", &first.member.address(), "in use", "env.cfg"] {
        assert!(actual.contains(part), "{actual}");
    }
    first.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_address_of_another_machine_has_its_own_error() {
    let mut elsewhere = member("orderA", 0);
    // 192.0.2.0/24 is reserved for documentation, so no machine has this address.
    elsewhere.host = "192.0.2.1".parse().unwrap();
    let error = bind(&elsewhere, &secrets(), |_: &mut ServiceConfig| {}).err().unwrap();
    assert_matches!(error, ServeError::AddressNotHere { .. });
}

#[tokio::test(flavor = "multi_thread")]
async fn the_health_endpoints_state_whether_a_server_is_ready_and_why_not() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, |_: &mut ServiceConfig| {});
    let client = client();
    let healthz = client.get(shop.url("/healthz")).send().await.unwrap();
    assert_eq!(healthz.text().await.unwrap(), r#"{"replica":"catalogA","status":"up"}"#);

    let ready = client.get(shop.url("/readyz")).send().await.unwrap();
    assert_eq!(ready.status(), 200);
    shop.readiness.hold("catching-up", "40 entries behind");
    let held = client.get(shop.url("/readyz")).send().await.unwrap();
    assert_eq!(held.status(), 503);
    let actual: Value = held.json().await.unwrap();
    assert_eq!((&actual["ready"], &actual["replica"]), (&false.into(), &"catalogA".into()));
    assert_eq!(actual["cluster"], secrets.cluster.to_string());
    assert!(actual["uptime_ms"].is_u64());
    assert_eq!(actual["reasons"], serde_json::json!([{"topic": "catching-up", "why": "40 entries behind"}]));
    assert_eq!(actual["detail"], serde_json::json!({}));

    let stranger = client.get(shop.url("/readyz")).header("Bookend-Cluster", "0".repeat(32)).send().await.unwrap();
    assert_eq!(stranger.status(), 403);
    assert_eq!(stranger.json::<Value>().await.unwrap()["type"], "another-cluster");
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_client_that_has_sent_nothing_does_not_delay_the_stop() {
    let secrets = secrets();
    let shop = start_within(patient_limits(), member("catalogA", 0), &secrets, |_: &mut ServiceConfig| {});
    let silent = tokio::net::TcpStream::connect(shop.member.address()).await.unwrap();
    // The server has accepted it when it answers a later client.
    client().get(shop.url("/healthz")).send().await.unwrap();
    assert!(timeout(WAIT_TIMEOUT, shop.stop()).await.is_ok(), "it waited for a request");
    drop(silent);
}
