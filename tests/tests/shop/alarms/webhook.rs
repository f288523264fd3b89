//! `webhook_url` hears of every order's last change, whatever fails in between.

use super::{FRONTENDS, ONCE, Owner};
use serde_json::{Value, json};
use std::collections::BTreeMap;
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
        "fulfilment": "placed", "handover": "collection", "payment": "due",
    });
    assert_eq!(body, json!({"type": "order.changed", "timestamp": body["timestamp"], "data": data}));

    owner.receiver.inbox().refuses_changes = true;
    first.advance(&service, "cancelled").await;
    let second = PlacedOrder::place(&service, &[(2, 1)], None).await;
    second.advance(&service, "packed").await;
    owner.is_told("webhook", &ONCE[..1]).await;

    // The other frontend goes on from the stored cursor.
    service.shop.kill(FRONTENDS[0]).await;
    owner.receiver.inbox().refuses_changes = false;
    hears(&owner, &[(&first, "cancelled"), (&second, "packed")]).await;
    owner.is_told("webhook", &ONCE).await;
    assert_lacks(&service.shop.log_of(FRONTENDS[0]), &[super::receiver::SECRET, "whsec_"]);
}
