//! Tests how [`Fleet`] tracks the state of replicas by probes and failed calls.

use crate::stage::{WAIT_TIMEOUT, caller, free_port, get, listener, member, secrets, start};
use actix_web::web::ServiceConfig;
use config::{Member, Secrets};
use domain::timeouts::MAX_ROUND_TRIP;
use peers::{CallError, Fleet, State};
use serde_json::{Value, json};
use std::assert_matches;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::time::timeout;

fn no_routes(_: &mut ServiceConfig) {}

fn watch(secrets: &Secrets, members: &[&Member]) -> Fleet {
    Fleet::watch(caller(secrets), members.iter().map(|&member| member.clone()).collect())
}

/// Waits until the first member is in a state that `condition` accepts, and returns it.
async fn wait_for_state(fleet: &Fleet, condition: impl Fn(&State) -> bool) -> State {
    let seen = async {
        loop {
            let state = fleet.view()[0].state.clone();
            if condition(&state) {
                return state;
            }
            tokio::task::yield_now().await;
        }
    };
    timeout(WAIT_TIMEOUT, seen).await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_member_is_down_after_the_first_failed_call_and_ready_after_its_restart() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, no_routes);
    let replica = shop.member.clone();
    let fleet = watch(&secrets, &[&replica]);
    assert!(fleet.until_ready(&replica.name, WAIT_TIMEOUT).await);
    assert!(fleet.view()[0].rtt_us.is_some());

    shop.stop().await;
    let error = caller(&secrets).call(&replica, &get::<Value>("/healthz")).await.unwrap_err();
    fleet.failed(&replica.name, &error);
    assert!(!fleet.is_ready(&replica.name), "at once, without a probe");
    assert!(fleet.ready().is_empty());
    assert!(!fleet.until_any_ready(Duration::from_millis(1)).await);

    let again = start(replica.clone(), &secrets, no_routes);
    assert!(fleet.until_ready(&replica.name, WAIT_TIMEOUT).await);
    assert_eq!(fleet.ready(), [replica]);
    again.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_refused_call_does_not_mark_its_replica_down() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, no_routes);
    let fleet = watch(&secrets, &[&shop.member]);
    assert!(fleet.until_any_ready(WAIT_TIMEOUT).await);
    let refused = caller(&secrets).call(&shop.member, &get::<Value>("/nowhere")).await.unwrap_err();
    fleet.failed(&shop.member.name, &refused);
    fleet.failed(&shop.member.name, &CallError::Busy { to: shop.member.name.clone() });
    assert!(fleet.is_ready(&shop.member.name));
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_member_that_is_alive_is_ready_again_after_one_probe() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, no_routes);
    let name = &shop.member.name;
    let fleet = watch(&secrets, &[&shop.member]);
    assert!(fleet.until_ready(name, WAIT_TIMEOUT).await);
    fleet.failed(name, &CallError::TimedOut { to: name.clone(), after_ms: 5 });
    assert!(fleet.until_ready(name, WAIT_TIMEOUT).await);
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_member_is_not_ready_with_a_reason_until_it_reports_that_it_is() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, no_routes);
    shop.readiness.hold("catching-up", "40 entries behind");
    shop.readiness.set_detail(Arc::new(|| json!({"entries": 7})));
    let fleet = watch(&secrets, &[&shop.member]);
    let state = wait_for_state(&fleet, |state| *state != State::Unknown).await;
    assert_eq!(state, State::NotReady("40 entries behind".into()));
    assert_eq!(fleet.view()[0].detail, json!({"entries": 7}));
    assert!(fleet.ready().is_empty());

    shop.readiness.release("catching-up");
    assert!(fleet.until_any_ready(WAIT_TIMEOUT).await);
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_silent_member_is_down_but_only_a_refusing_one_is_gone() {
    let secrets = secrets();
    let (_listener, port) = listener().await;
    for (port, is_gone) in [(port, false), (free_port().await, true)] {
        let fleet = watch(&secrets, &[&member("catalogA", port)]);
        timeout(WAIT_TIMEOUT, fleet.until_down(&fleet.members()[0].name)).await.unwrap();
        assert_matches!(fleet.view()[0].state, State::Down(_));
        assert_eq!((fleet.is_gone(&fleet.members()[0].name), fleet.ready().is_empty()), (is_gone, is_gone));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_member_whose_connections_take_longer_than_a_probe_is_patient_becomes_ready() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, no_routes);
    let (listener, port) = listener().await;
    let target = shop.member.address();
    let relay = tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            let target = target.clone();
            tokio::spawn(async move {
                tokio::time::sleep(Duration::from_secs(2)).await;
                let mut server = tokio::net::TcpStream::connect(target).await?;
                tokio::io::copy_bidirectional(&mut client, &mut server).await
            });
        }
    });
    let fleet = Fleet::watch(caller(&secrets).encrypting(), vec![member("catalogA", port)]);
    assert!(fleet.until_any_ready(WAIT_TIMEOUT).await);
    relay.abort();
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_member_behind_a_very_slow_link_comes_last() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, no_routes);
    let (listener, port) = listener().await;
    let target = shop.member.address();
    let relay = tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            let (mut requests, mut to_client) = client.into_split();
            let (mut answers, mut to_server) = tokio::net::TcpStream::connect(&target).await.unwrap().into_split();
            tokio::spawn(async move { tokio::io::copy(&mut answers, &mut to_client).await });
            tokio::spawn(async move {
                let mut buffer = [0; 4096];
                while let Ok(length @ 1..) = requests.read(&mut buffer).await {
                    tokio::time::sleep(MAX_ROUND_TRIP).await;
                    to_server.write_all(&buffer[..length]).await.unwrap();
                }
            });
        }
    });
    let (slow, other) = (member("catalogA", port), member("catalogB", free_port().await));
    let fleet = watch(&secrets, &[&slow, &other]);
    wait_for_state(&fleet, |_| fleet.keeps_lagging(&slow.name)).await;
    let mut members = fleet.members().to_vec();
    fleet.put_lagging_last(&mut members);
    assert_eq!(members, [other, slow]);
    relay.abort();
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn another_replica_or_cluster_at_the_address_makes_a_member_not_ready() {
    let (ours, theirs) = (secrets(), secrets());
    let shop = start(member("catalogB", 0), &ours, no_routes);
    let fleet = watch(&ours, &[&member("catalogA", shop.member.port)]);
    let state = wait_for_state(&fleet, |state| *state != State::Unknown).await;
    assert_eq!(state, State::NotReady("catalogB answers at its address".into()));

    let fleet = watch(&theirs, &[&shop.member]);
    let state = wait_for_state(&fleet, |state| *state != State::Unknown).await;
    assert_eq!(state, State::NotReady("a replica of another cluster answers at its address".into()));
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn ready_lists_all_members_in_their_order() {
    let secrets = secrets();
    let shops = ["catalogA", "catalogB"].map(|name| start(member(name, 0), &secrets, no_routes));
    let fleet = watch(&secrets, &[&shops[0].member, &shops[1].member]);
    for shop in &shops {
        assert!(fleet.until_ready(&shop.member.name, WAIT_TIMEOUT).await);
    }
    assert_eq!(fleet.ready(), fleet.members());
    for shop in shops {
        shop.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn probes_end_when_the_last_handle_is_dropped() {
    let (listener, port) = listener().await;
    let fleet = watch(&secrets(), &[&member("catalogA", port)]);
    let second = fleet.clone();
    let (mut probe, _) = timeout(WAIT_TIMEOUT, listener.accept()).await.unwrap().unwrap();
    drop(fleet);
    let (_later, _) = timeout(WAIT_TIMEOUT, listener.accept()).await.unwrap().unwrap();
    drop(second);
    let mut request = Vec::new();
    // The end of the stream shows that the prober has closed the connection.
    timeout(WAIT_TIMEOUT, probe.read_to_end(&mut request)).await.unwrap().unwrap();
    assert!(String::from_utf8(request).unwrap().starts_with("GET /readyz "));
    // Probes that were running when the last handle was dropped may still connect. After them no connection may arrive.
    let connections = async { while listener.accept().await.is_ok() {} };
    assert!(timeout(Duration::from_secs(1), connections).await.is_err());
}
