//! Replicas at the operator's desk: their data, joining and removal.

use crate::layouts::layouts;
use reqwest::Method;
use reqwest::header::ACCEPT;
use std::collections::BTreeMap;
use std::time::Duration;
use tests::desk::{at_desk, sends_from};
use tests::{Answer, Cluster, Customer, assert_has, assert_lacks, hidden, new_list, seed, wait_until};

const KNOWN: Duration = Duration::from_secs(20);

fn stock() -> BTreeMap<u32, u64> {
    (1..=4).map(|item| (item, 10)).collect()
}

/// Confirms an action by typing the name of the replica.
async fn confirm_action(browser: &Customer, page: &str, act: &str, name: &str) -> Answer {
    sends_from(browser, page, page, &[("do", act), ("confirm", name)]).await
}

/// Waits until a page contains these words, and returns it.
async fn wait_for_page(browser: &Customer, path: &str, words: &str) -> Answer {
    wait_until(KNOWN, words, async || {
        let page = browser.opens(path).await;
        if page.status == 200 && page.text.contains(words) { Ok(page) } else { Err(page.to_string()) }
    })
    .await
}

async fn list_of_stranded(shop: &Cluster) -> String {
    let output = shop.command("catalog", &["retire", "--list"]).await;
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[tokio::test]
async fn every_replica_is_listed_with_its_data_and_links_to_its_page() {
    let shop = Cluster::pairs().carts(1).start().await;
    let ann = at_desk(&shop, "Ann").await;
    wait_for_page(&ann, "/desk/replicas", "layout 1").await;
    let page = wait_for_page(&ann, "/desk/replicas", "copies on its own").await.text;
    for name in ["catalogA", "catalogB", "orderA", "orderB", "cartA"] {
        assert!(page.contains(&format!("<a href=\"/desk/replicas/{name}\">{name}</a>")), "{name}: {page}");
        let one = ann.opens(&format!("/desk/replicas/{name}")).await;
        assert_has(&one.has_status(200).text, &["Responding, and part of this cluster"]);
    }
    for words in ["in sync with the others", "0 orders", "/desk/replicas/catalogC", "/desk/replicas/cartB"] {
        assert!(page.contains(words), "{words}: {page}");
    }
    assert!(ann.opens("/desk").await.text.contains("href=\"/desk/replicas/orderB\""), "the map links to the replica");
    for none in
        ["/desk/replicas/frontend", "/desk/replicas/x", "/desk/replicas/orderZ/leave", "/desk/replicas/orderA/join"]
    {
        assert_eq!(ann.opens(none).await.status, 404, "{none}");
    }
}

#[tokio::test]
async fn a_lost_catalog_is_retired_when_its_name_was_typed_and_all_it_had_is_sold() {
    let shop = Cluster::pairs().in_files().stock(seed::books(stock())).start().await;
    let (ann, bob) = (at_desk(&shop, "Ann").await, at_desk(&shop, "Bob").await);
    let leave = "/desk/replicas/catalogB/leave";
    let alive = ann.opens(leave).await;
    assert_has(&alive.has_status(200).text, &["stop it first"]);
    assert!(!alive.text.contains("name=\"confirm\""), "the desk offers an action that the plan forbids: {alive}");
    assert_has(&alive.text, &["bookend down catalogB"]);
    assert_eq!(confirm_action(&ann, leave, "retire", "catalogB").await.status, 409);
    shop.wait_for_agreement(KNOWN).await;
    shop.kill("catalogB").await;
    shop.wipe("catalogB");

    let plan = wait_for_page(&ann, leave, "name=\"confirm\"").await.text;
    for words in [
        "catalogA would take over",
        "would end at entry",
        "may be sold a second time",
        "Only one catalog would be left",
    ] {
        assert!(plan.contains(words), "{words}: {plan}");
    }
    let stolen = hidden(&bob.opens(leave).await.text, "token").expect("a token");
    let form = [("token", stolen.as_str()), ("do", "retire"), ("confirm", "catalogB")];
    let forged = ann.send(ann.request(Method::POST, leave).header(ACCEPT, "text/html").form(&form)).await;
    assert_eq!(forged.status, 403, "another session's form: {forged}");
    let stranger = shop.customer();
    assert_eq!(stranger.opens(leave).await.header("location"), format!("/desk/sign-in?next={leave}"));
    let mistyped = confirm_action(&ann, leave, "retire", "catalogA").await;
    assert_has(&mistyped.has_status(422).text, &["Nothing was done. Type catalogB to confirm."]);
    assert_eq!(
        confirm_action(&ann, leave, "give-up", "catalogB").await.status,
        409,
        "something else than the page said"
    );
    assert!(list_of_stranded(&shop).await.contains("not retired"), "nothing was done");
    assert_has(&wait_for_page(&ann, "/desk/replicas", "Start it again").await.text, &["Stranded copies"]);

    let done = confirm_action(&ann, leave, "retire", "catalogB").await;
    assert_has(&done.has_status(200).text, &["Done: catalogA has taken over"]);
    assert_has(&done.text, &["Remaining steps"]);
    assert_lacks(&done.text, &["name=\"confirm\""]);
    let again = wait_for_page(&ann, leave, "no stranded copies").await;
    assert_lacks(&again.text, &["name=\"confirm\""]);
    let record = wait_for_page(&ann, "/desk/changes", "Retired").await.text;
    assert!(record.contains("Ann") && record.contains("catalogB"), "{record}");
    for (item, units) in stock() {
        shop.customer().buys(item, units).await.expect("everything is sold");
    }
    assert_eq!(shop.sold().await, stock());
}

#[tokio::test]
async fn the_desk_refuses_a_retirement_while_a_replica_that_may_know_more_is_down() {
    let shop = Cluster::pairs().in_files().stock(seed::books(stock())).start().await;
    let ann = at_desk(&shop, "Ann").await;
    shop.kill("catalogB").await;
    shop.stop("orderB").await;
    let leave = "/desk/replicas/catalogB/leave";
    let refused = wait_for_page(&ann, leave, "may hold recent sales that no other replica has").await;
    assert_has(&refused.text, &["bookend up"]);
    assert_lacks(&refused.text, &["name=\"confirm\""]);
    assert_eq!(confirm_action(&ann, leave, "retire", "catalogB").await.status, 409);
    shop.restart("orderB").await;
    wait_for_page(&ann, leave, "name=\"confirm\"").await;
    shop.kill("catalogA").await;
    let away = wait_for_page(&ann, leave, "handles retirements but is not responding").await;
    assert_lacks(&away.text, &["name=\"confirm\""]);
    assert_has(&wait_for_page(&ann, "/desk/replicas", "No catalog is responding").await.text, &["Down"]);
}

#[tokio::test]
async fn a_catalog_and_an_order_replica_are_followed_on_their_way_into_the_shop() {
    let mut shop = Cluster::builder().carts(0).in_files().start().await;
    let ann = at_desk(&shop, "Ann").await;
    let page = ann.opens("/desk/replicas/catalogB").await;
    for words in ["catalogB_ip=127.0.0.1", "catalogB_port=", "catalog join --name catalogB", "bookend reload"] {
        assert!(page.has_status(200).text.contains(words), "{words}: {page}");
    }
    let only = ann.opens("/desk/replicas/orderA/leave").await;
    assert_has(&only.has_status(200).text, &["only order replica"]);
    shop.env_cfg_gains(&["catalogB", "orderB"]);
    let page = ann.opens("/desk/replicas/catalogB").await;
    assert_has(&page.text, &["new in env.cfg"]);
    assert_lacks(&page.text, &["catalogB_ip="]);
    assert_has(&page.text, &["Not yet"]);
    for (tier, name) in [("catalog", "catalogB"), ("order", "orderB")] {
        let joined = shop.command(tier, &["join", "--name", name]).await;
        assert!(joined.status.success(), "{joined:?}");
    }
    shop.restart("catalogB").await;
    wait_for_page(&ann, "/desk/replicas/catalogB", "is still using an older env.cfg").await;
    for name in ["catalogA", "orderA", "orderB", "frontend"] {
        if name != "orderB" {
            shop.stop(name).await;
        }
        shop.restart(name).await;
    }
    wait_for_page(&ann, "/desk/replicas/catalogB", "In service").await;
    wait_for_page(&ann, "/desk/replicas/catalogB", "Has a share of the stock").await;
    wait_for_page(&ann, "/desk/replicas/orderB", "<h2>In service</h2>").await;
    let leave = wait_for_page(&ann, "/desk/replicas/orderB/leave", "bookend down orderB").await;
    assert_has(&leave.text, &["orderA has every order that orderB took"]);
}

#[tokio::test]
async fn a_cart_replica_gets_its_part_and_another_gives_its_own_away_at_the_desk() {
    let mut shop = Cluster::builder().carts(3).in_files().start().await;
    let ann = at_desk(&shop, "Ann").await;
    let list = new_list(&shop, "frontend").await;
    shop.env_cfg_gains(&["cartD"]);
    for name in ["cartA", "cartB", "cartC", "frontend"] {
        shop.stop(name).await;
        shop.restart(name).await;
    }
    shop.restart("cartD").await;
    let page = wait_for_page(&ann, "/desk/replicas/cartD", "isn’t in layout").await;
    assert_has(&page.text, &["/desk/replicas/cartD/join"]);
    let join = wait_for_page(&ann, "/desk/replicas/cartD/join", "name=\"confirm\"").await;
    assert_has(&join.text, &["bucket copies (", "%) would be moved"]);
    let added = confirm_action(&ann, "/desk/replicas/cartD/join", "add", "cartD").await;
    assert_eq!((added.status, added.header("location")), (303, "/desk/replicas/cartD?done=add"), "{added}");
    wait_for_page(&ann, "/desk/replicas/cartD", "Has its share of the data in layout 2").await;
    let removed = confirm_action(&ann, "/desk/replicas/cartB/leave", "remove", "cartB").await;
    assert_eq!(removed.status, 303, "{removed}");
    let left = wait_for_page(&ann, "/desk/replicas/cartB/leave", "stores nothing in layout 3").await;
    assert_has(&left.text, &["bookend down cartB"]);
    for name in ["cartA", "cartC", "cartD"] {
        assert!(layouts(&shop, name).await.next().is_none(), "{name} knows that the change has ended");
    }
    shop.kill("cartB").await;
    shop.get("frontend", &format!("/api/v1/lists/{list}")).await.has_status(200);
    // A replica that does not answer can only be given up, and the page says so.
    shop.kill("cartC").await;
    let away = wait_for_page(&ann, "/desk/replicas/cartC/leave", "discards any data").await;
    assert_has(&away.text, &["on only 2 replicas"]);
    assert_eq!(confirm_action(&ann, "/desk/replicas/cartC/leave", "give-up", "cartC").await.status, 303);
    wait_for_page(&ann, "/desk/replicas/cartC/leave", "stores nothing in layout 4").await;
    let record = wait_for_page(&ann, "/desk/changes", "cartC was removed without its data").await.text;
    assert!(record.contains("cartD was added") && record.contains("cartB is handing its baskets"), "{record}");
}
