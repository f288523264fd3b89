//! `webhook_url` hears of every order's last change, whatever fails in between.

use super::{FRONTENDS, ONCE, Owner};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use tests::commands::{back_up, finish_checking, restore};
use tests::service::{Service, TASK_TIMEOUT};
use tests::trade::PlacedOrder;
use tests::{Cluster, assert_lacks, wait_until};

/// Waits until the last message that was taken about each order has this state.
async fn hears(owner: &Owner<'_>, expected: &[(&PlacedOrder, &str)]) {
    let expected: BTreeMap<_, _> =
        expected.iter().map(|(order, state)| (order.json["number"].to_string(), json!(state))).collect();
    wait_until(TASK_TIMEOUT, "the last changes", async || {
        let inbox = owner.receiver.inbox();
        let taken = inbox.changes.iter().filter(|(_, _, is_taken)| *is_taken).map(|(_, body, _)| &body["data"]);
        let states: BTreeMap<_, _> =
            taken.map(|data| (data["number"].to_string(), data["fulfilment"].clone())).collect();
        if states == expected { Ok(()) } else { Err(format!("{states:?}")) }
    })
    .await;
}

#[tokio::test]
async fn no_last_change_is_missed_when_the_receiver_and_a_frontend_fail() {
    let service = Service::start_with(Cluster::pairs().carts(1).frontends(2)).await;
    let owner = Owner::watch(&service).await;
    owner.configure(&owner.receiver.webhook());
    let first = PlacedOrder::place(&service, &[(1, 1)], None).await;
    hears(&owner, &[(&first, "placed")]).await;
    let body: Value = owner.receiver.inbox().changes[0].1.clone();
    let data = json!({
        "number": first.json["number"], "short_number": first.short_number(),
        "fulfilment": "placed", "handover": "collection", "payment": "due", "is_test": false,
    });
    assert_eq!(body, json!({"type": "order.changed", "timestamp": body["timestamp"], "data": data}));

    owner.receiver.inbox().refuses_changes = true;
    first.advance(&service, "cancelled").await;
    let second = PlacedOrder::place(&service, &[(2, 1)], None).await;
    second.advance(&service, "packed").await;
    owner.is_told("webhook", &ONCE[..1]).await;
    owner.is_on_record("webhook").await;

    // The other frontend goes on from the stored cursor.
    service.shop.kill(FRONTENDS[0]).await;
    owner.receiver.inbox().refuses_changes = false;
    hears(&owner, &[(&first, "cancelled"), (&second, "packed")]).await;
    owner.is_told("webhook", &ONCE).await;
    assert_lacks(&service.shop.log_of(FRONTENDS[0]), &[super::receiver::SECRET, "whsec_"]);
}

#[tokio::test]
async fn the_receiver_hears_of_a_restore_once() {
    let service = Service::start_with(Cluster::pairs().carts(1).in_files()).await;
    let owner = Owner::watch(&service).await;
    owner.configure(&owner.receiver.webhook());
    let backup = back_up(&service.shop).await;
    let lost = PlacedOrder::place(&service, &[(1, 1)], None).await;
    hears(&owner, &[(&lost, "placed")]).await;
    service.shop.closes().await;
    restore(&service.shop, &[&backup]).await;
    owner.receiver.inbox().changes.clear();
    service.shop.opens().await;

    let hears_types = async |expected: &[&str]| {
        wait_until(TASK_TIMEOUT, "the messages", async || {
            let mut types: Vec<Value> =
                owner.receiver.inbox().changes.iter().map(|(_, body, _)| body["type"].clone()).collect();
            types.dedup_by(|one, other| one == other && one == "order.changed");
            if types == expected { Ok(()) } else { Err(format!("{types:?}")) }
        })
        .await;
    };
    hears_types(&["shop.restored"]).await;
    finish_checking(&service.shop).await;
    PlacedOrder::place(&service, &[(1, 1)], None).await;
    hears_types(&["shop.restored", "order.changed"]).await;
    let message = owner.receiver.inbox().changes[0].1.clone();
    assert!(
        message["data"]["restored_to"].as_str().is_some_and(|time| Some(time) < message["timestamp"].as_str()),
        "{message}"
    );
}
