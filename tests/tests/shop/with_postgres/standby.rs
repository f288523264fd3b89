//! Nothing is confirmed unless the synchronous standby has it.

use super::wait_for_row;
use pg_cluster::{Cluster as Database, Server};
use reqwest::Method;
use serde_json::json;
use std::time::Duration;
use tests::service::until_status;
use tests::{Answer, Cluster, Ports, assert_has, new_list, seed};

/// Finds the session whose commit waits for the standby.
const WAITING: &str = "select pid from pg_stat_activity where wait_event = 'SyncRep'";

#[tokio::test]
async fn a_withdrawal_is_not_confirmed_until_the_standby_has_it() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    // With this default, commits would not wait for the standby.
    database.sql("alter system set synchronous_commit = local").await.expect("set");
    database.add_standby().await.expect("a standby");
    let address = format!("postgres://postgres@{}/postgres", database.hosts());
    let shop = Cluster::builder().carts(0).store(address).stock(seed::books([(1, 5)])).start().await;
    let operator = shop.operator();
    let bought = operator.buys("orderA", 1, 1, "first").await.expect("it is sold");
    assert_eq!(bought.copies, 2);
    let order = format!("/internal/orders/{}", bought.uuid);
    let post = |path| operator.as_replica(Method::POST, "orderA", path);
    let pack = json!({"order": bought.uuid, "to": "packed", "by": "", "lines": []});
    Answer::to(post("/internal/orders/step").json(&pack)).await.has_status(200);
    let event = json!({"order": bought.uuid, "event": {"withdraw": [{"lines": [{"item": 1, "copies": 0}]}, ""]}});
    let withdraw = || post("/internal/orders/event").json(&event).timeout(Duration::from_mins(2));
    let read = async || Answer::to(operator.as_replica(Method::GET, "orderA", &order)).await;
    // No write of the background may be the one that waits.
    wait_for_row(&database, "select 1 from bookend_order.compared join bookend_catalog.head using (actor, seq)").await;

    database.stop(Server::Second);
    let withdrawal = tokio::spawn(withdraw().send());
    let writer = wait_for_row(&database, WAITING).await;
    // Both a cancelled wait and a restart leave a commit that is visible, and that the standby lacks.
    database.sql(&format!("select pg_cancel_backend({writer})")).await.expect("cancelled");
    wait_for_row(&database, &format!("{WAITING} and pid <> {writer}")).await;
    wait_for_row(&database, "select 1 from bookend_order.orders where body like '%withdrawn%'").await;
    read().await.has_status(503);
    database.stop(Server::First);
    database.launch(Server::First).expect("the primary starts");
    wait_for_row(&database, WAITING).await;
    read().await.has_status(503);
    assert!(operator.buys("orderA", 1, 1, "first").await.is_err(), "a repeated purchase shows the order too");
    assert!(!withdrawal.is_finished(), "{:?}", withdrawal.await);

    database.launch(Server::Second).expect("the standby starts");
    assert_eq!(withdrawal.await.expect("no panic").expect("an answer").status(), 200);
    database.fail_over().await.expect("the standby takes over");
    let receipt = until_status(200, read).await;
    assert_has(&receipt.text, &["withdrawn"]);
    let again = until_status(200, async || {
        operator.buys("orderA", 1, 1, "second").await.map_or_else(|refusal| refusal, |bought| bought.answer)
    });
    again.await;
    assert_eq!(operator.buys("orderA", 1, 1, "second").await.expect("the same order").copies, 1);
}

#[tokio::test]
async fn lists_are_read_from_a_restarted_primary_only_with_its_standby() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    database.add_standby().await.expect("a standby");
    let address = format!("postgres://postgres@{}/postgres", database.hosts());
    let shop = Cluster::builder().carts(3).store(address).stock(seed::books([(1, 5)]));
    let shop = shop.start().await;
    let list = format!("/api/v1/lists/{}", new_list(&shop, "frontend").await);

    database.stop(Server::Second);
    database.stop(Server::First);
    database.launch(Server::First).expect("the primary starts");
    shop.get("frontend", &list).await.has_status(503);
    database.launch(Server::Second).expect("the standby starts");
    until_status(200, async || shop.get("frontend", &list).await).await;
}
