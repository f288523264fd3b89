//! Replicas are retired because their disk is lost, because they are removed, or by mistake.

use super::{
    AGREEMENT, actor_of, buys, buys_the_rest, metric, passes_its_checks, readyz, refused, shares, shop_with, stock,
};
use domain::sale::{Basket, Purchase};
use domain::{Buyer, ItemId, OrderId, Quantity};
use reqwest::Method;
use std::time::Duration;
use tests::commands::{done, finish_checking, output_text};
use tests::desk::at_desk;
use tests::{Cluster, assert_lacks_wording, seed, wait_until};

#[tokio::test]
async fn what_a_lost_replica_had_left_can_be_sold_to_the_last_unit_once_it_is_retired() {
    let shop = shop_with(20).await;
    let mut bought = buys(&shop, "orderA", 3).await;
    shop.wait_for_agreement(AGREEMENT).await;
    let lost = actor_of(&shop, "catalogB").await;
    shop.kill("catalogB").await;
    shop.wipe("catalogB");
    let plan = done(&shop, "catalog", &["retire", "catalogB", "--dry-run"]).await;
    assert!(plan.contains("catalogA would take over"), "{plan}");
    let before = done(&shop, "catalog", &["retire", "--list"]).await;
    assert!(before.contains("catalogB was actor") && before.contains("not retired"), "nothing was changed: {before}");
    let output = done(&shop, "catalog", &["retire", "catalogB"]).await;
    let (takeover, _) = output.split_once("The shop is checking.").expect(&output);
    assert_eq!(takeover.replace("took over", "would take over"), plan, "the retirement matches its dry run");
    let after = done(&shop, "catalog", &["retire", "--list"]).await;
    assert!(after.contains(": 0 units") && after.contains("retired at entry"), "{after}");
    let late = serde_json::json!([{"item": 1, "to": lost, "at_least": 100, "mode": {"balance": {"keep": 0}}}]);
    let late = shop.operator().as_replica(Method::POST, "catalogA", "/internal/transfers").json(&late);
    assert_eq!(tests::Answer::to(late).await.has_status(200).json()[0], "few", "a retired actor gets no units");

    bought.extend(buys_the_rest(&shop, "orderA").await);
    assert_eq!(shop.sold().await, stock(20), "every unit is sold exactly once");
    shop.restart("catalogB").await;
    shop.conserves(&stock(20)).await;
    shop.assert_only_orders(&bought).await;
    let again = done(&shop, "catalog", &["retire", "catalogB"]).await;
    assert!(again.contains("took over 0 units of 0 titles, and 0 sales"), "{again}");
    shop.closes().await;
    passes_its_checks(&shop).await;
}

#[tokio::test]
async fn unread_sales_of_a_lost_replica_are_kept_once() {
    let shop = shop_with(20).await;
    let mut bought = buys(&shop, "orderA", 1).await;
    shop.wait_for_agreement(AGREEMENT).await;
    shop.kill("catalogB").await;
    let unread = buys(&shop, "orderB", 4).await;
    shop.kill("catalogA").await;
    shop.wipe("catalogA");
    shop.restart("catalogB").await;
    let output = done(&shop, "catalog", &["retire", "catalogA"]).await;
    assert!(output.contains("and 16 sales that only the order replicas had recorded"), "{output}");
    let key = "after";
    // catalogB was not running, so it can't tell what else catalogA did.
    assert_eq!(shop.operator().buys("orderB", 1, 1, "early").await.expect_err("it is in doubt").status, 503);
    finish_checking(&shop).await;
    let once = shop.operator().buys("orderB", 1, 1, key).await.expect("enough units are in stock");
    bought.extend(unread);
    bought.push(once);
    bought.extend(buys_the_rest(&shop, "orderA").await);
    assert_eq!(shop.sold().await, stock(20), "every unit is sold exactly once");
    shop.restart("catalogA").await;
    shop.conserves(&stock(20)).await;
    shop.assert_only_orders(&bought).await;
    shop.closes().await;
    passes_its_checks(&shop).await;
}

#[tokio::test]
async fn sales_from_lost_deliveries_are_kept_and_flagged_for_recount() {
    let shop = shop_with(4).await;
    shares(&shop).await;
    shop.kill("catalogB").await;
    // Only catalogA learns of ten more units of book 1.
    shop.operator().puts("catalogA", 1, &serde_json::json!({"delta": 10})).await.has_status(201);
    let mut bought = Vec::new();
    for (item, units) in [(1, 7), (2, 1)] {
        let key = format!("lost-{item}");
        let buy = async || shop.operator().buys("orderA", item, units, &key).await.map_err(|answer| answer.to_string());
        bought.push(wait_until(AGREEMENT, "catalogA sells", buy).await);
    }
    shop.kill("catalogA").await;
    shop.wipe("catalogA");
    shop.restart("catalogB").await;

    let page = at_desk(&shop, "Ann").await.opens("/desk/replicas/catalogA/leave").await.text;
    assert!(page.contains("Count the books with these item numbers: 1."), "{page}");
    let output = done(&shop, "catalog", &["retire", "catalogA"]).await;
    assert!(
        output.contains("and 2 sales that only the order replicas had recorded")
            && output.contains("Count these books: 1."),
        "{output}"
    );

    shop.restart("catalogA").await;
    finish_checking(&shop).await;
    bought.extend(buys_the_rest(&shop, "orderA").await);
    let mut expected = stock(4);
    expected.insert(1, 7);
    assert_eq!(shop.sold().await, expected, "the other books sell out, and no unit of a lost delivery is guessed");
    shop.conserves(&expected).await;
    shop.assert_only_orders(&bought).await;

    // The copies of a cancelled order return, and a later retirement does not take its sale for a lost one.
    let step = serde_json::json!({"order": bought[0].uuid, "to": "cancelled", "by": "", "lines": []});
    let cancel = shop.operator().as_replica(Method::POST, "orderA", "/internal/orders/step");
    tests::Answer::to(cancel.json(&step)).await.has_status(200);
    assert_eq!(shop.get("catalogB", "/item/1").await.integer("/item/0/count"), 7);
    let again = done(&shop, "catalog", &["retire", "catalogA", "--dry-run"]).await;
    assert!(again.contains("0 units of 0 titles, and 0 sales") && !again.contains("Count"), "{again}");
    shop.closes().await;
    passes_its_checks(&shop).await;
}

#[tokio::test]
async fn a_retirement_is_refused_while_a_replica_that_may_know_more_is_down() {
    let shop = Cluster::pairs().catalogs(3).stock(seed::books(stock(12))).start().await;
    let retire = &["retire", "catalogC"];
    let stranger = refused(&shop, "catalog", &["retire", "catalogQ"]).await;
    assert!(stranger.contains("never had a replica called catalogQ"), "{stranger}");
    let answers = refused(&shop, "catalog", retire).await;
    assert!(answers.contains("catalogC is running") && answers.contains("stop it first"), "{answers}");
    shop.kill("catalogC").await;
    shop.wipe("catalogC");
    let taker = if done(&shop, "catalog", &["retire", "catalogC", "--dry-run"]).await.contains("catalogA would") {
        ["catalogA", "catalogB"]
    } else {
        ["catalogB", "catalogA"]
    };
    shop.kill(taker[1]).await;
    let missing = refused(&shop, "catalog", retire).await;
    assert!(missing.contains(taker[1]) && missing.contains("Start it"), "{missing}");
    shop.restart(taker[1]).await;
    shop.stop("orderB").await;
    let missing = refused(&shop, "catalog", retire).await;
    assert!(missing.contains("orderB") && missing.contains("Start it"), "{missing}");
    shop.restart("orderB").await;
    let order = shop.command("catalog", &["retire", "orderA"]).await;
    assert_eq!(order.status.code(), Some(2), "only catalogs hold units: {order:?}");
    let list = done(&shop, "catalog", &["retire", "--list"]).await;
    assert!(list.contains("not retired"), "nothing was changed: {list}");
    done(&shop, "catalog", retire).await;
    let elsewhere = shop.operator().request(Method::POST, taker[1], "/internal/retire");
    let request = serde_json::json!({"replicas": ["catalogC"], "dry_run": true, "although_it_answers": false, "by": "", "actors": [], "lost_orders": []});
    let elsewhere = tests::Answer::to(elsewhere.json(&request)).await;
    assert!(
        elsewhere.status == 409 && elsewhere.text.contains(taker[0]),
        "the refusal names the responsible catalog: {elsewhere}"
    );
    shop.restart("catalogC").await;
    shop.conserves(&stock(12)).await;
}

#[tokio::test]
async fn a_running_replica_that_is_retired_sells_at_most_its_units_and_raises_an_alarm() {
    let shop = shop_with(8).await;
    shares(&shop).await;
    let actor = actor_of(&shop, "catalogA").await;
    shop.kill("catalogA").await;
    let output = done(&shop, "catalog", &["retire", "catalogA"]).await;
    let held: u64 =
        output.split("took over ").nth(1).and_then(|rest| rest.split(' ').next()?.parse().ok()).expect("units");
    assert_eq!(held, 16, "half of everything");
    buys_the_rest(&shop, "orderA").await;
    // catalogA was only cut off. It returns while the catalog that retired it is down.
    shop.stop("catalogB").await;
    shop.restart("catalogA").await;
    let late =
        shop.operator().buys("orderA", 1, 1, "late").await.expect_err("the order replicas know that it is retired");
    assert!(late.text.contains("is being retired"), "{late}");
    assert_eq!(shop.sold().await, stock(8), "no unit is sold twice");
    // Order replicas forget the retirement when they restart. From then on, the guarantee no longer applies.
    for order in ["orderA", "orderB"] {
        shop.stop(order).await;
        shop.restart(order).await;
    }
    buys(&shop, "orderA", 1).await;
    shop.restart("catalogB").await;
    wait_until(AGREEMENT, "catalogA reads that it was retired", async || {
        let ready = readyz(&shop, "catalogA").await;
        let reasons = ready["reasons"].to_string();
        if reasons.contains("it was retired at entry") { Ok(()) } else { Err(ready.to_string()) }
    })
    .await;
    wait_until(AGREEMENT, "catalogB detects writes after the retirement", async || {
        let frozen = readyz(&shop, "catalogB").await["detail"]["frozen"][&actor].to_string();
        if frozen.contains("went on to entry") { Ok(()) } else { Err(frozen) }
    })
    .await;
    let (stocked, sold): (u64, u64) = (stock(8).values().sum(), shop.sold().await.values().sum());
    assert!(sold > stocked, "the scenario must oversell: {sold} sold of {stocked}");
    assert!(sold - stocked <= held, "{sold} sold of {stocked}, and it held {held}");
    assert_eq!(metric(&shop, "catalogA", "journal_own_actor_ended").await, 1);
    assert_eq!(metric(&shop, "catalogB", "journal_own_actor_ended").await, 0);
    assert_eq!(metric(&shop, "catalogB", "journal_frozen_actors").await, 1);
    assert_eq!(metric(&shop, "catalogB", "journal_retired_actors").await, 1);
    let browser = at_desk(&shop, "Ann").await;
    wait_until(AGREEMENT, "the desk says so", async || {
        let page = browser.opens("/desk").await.text;
        let is_reported = page.contains("it was retired at entry") && page.contains("went on to entry");
        if is_reported { Ok(()) } else { Err(page) }
    })
    .await;
    browser.wait_for_page("/desk/today", "may have been sold twice").await;
    finish_checking(&shop).await;
    assert_lacks_wording(&browser.opens("/desk/today").await.text, &["may have been sold twice"]);
    shop.stop("catalogA").await;
    shop.restart("catalogA").await;
    assert_ne!(actor_of(&shop, "catalogA").await, actor, "catalogA restarts as a new actor");
    wait_until(
        AGREEMENT,
        "it has counted its units",
        async || match readyz(&shop, "catalogA").await["detail"]["units_held"] {
            serde_json::Value::Number(ref units) if units.as_u64() == Some(0) => Ok(()),
            ref other => Err(other.to_string()),
        },
    )
    .await;
    assert!(buys_the_rest(&shop, "orderA").await.is_empty(), "the new actor owns no units");
}

#[tokio::test]
async fn a_replica_that_was_only_paused_ends_as_soon_as_it_goes_on() {
    let shop = shop_with(8).await;
    shares(&shop).await;
    let (actor, retire) = (actor_of(&shop, "catalogA").await, ["retire", "catalogA", "--although-it-answers"]);
    shop.pause("catalogA");
    done(&shop, "catalog", &retire).await;
    let (rest, ()) = tokio::join!(buys_the_rest(&shop, "orderA"), async { shop.resume("catalogA") });
    wait_until(AGREEMENT, "catalogA reads that it was retired", async || {
        let reasons = readyz(&shop, "catalogA").await["reasons"].to_string();
        if reasons.contains("it was retired at entry") { Ok(()) } else { Err(reasons) }
    })
    .await;
    let (stocked, sold): (u64, u64) = (stock(8).values().sum(), shop.sold().await.values().sum());
    assert!(sold == rest.len() as u64 && sold <= stocked + 16, "{sold} sold of {stocked}, and it held 16");
    shop.stop("catalogA").await;
    shop.restart("catalogA").await;
    assert_ne!(actor_of(&shop, "catalogA").await, actor);
    // An actor in use is retired only with an explicit option.
    let actor = actor_of(&shop, "catalogA").await;
    done(&shop, "catalog", &["retire", "catalogA"]).await;
    assert_eq!(actor_of(&shop, "catalogA").await, actor, "only former actors are retired");
    assert!(readyz(&shop, "catalogA").await["ready"].as_bool().unwrap_or(false), "catalogA stays ready");
    done(&shop, "catalog", &retire).await;
    wait_until(AGREEMENT, "the current actor is retired too", async || {
        let reasons = readyz(&shop, "catalogA").await["reasons"].to_string();
        if reasons.contains("it was retired at entry") { Ok(()) } else { Err(reasons) }
    })
    .await;
}

/// Asks a catalog to sell one unit of item 1 for `order`, as order replicas do.
async fn sell_at(shop: &Cluster, catalog: &str, order: OrderId) {
    let basket = Basket::single(ItemId(1), Quantity::ONE);
    let purchase = Purchase::new(order, Buyer::default(), basket);
    let request = shop.operator().as_replica(Method::POST, catalog, "/internal/reserve/alone").json(&purchase);
    let answer = tests::Answer::to(request).await;
    assert!(answer.status == 200 && answer.text.contains("Ok"), "{answer}");
}

#[tokio::test]
async fn a_sale_that_a_lost_replica_should_have_taken_back_leaves_no_unit_missing() {
    let shop = Cluster::pairs().catalogs(3).stock(seed::books(stock(30))).start().await;
    wait_until(Duration::from_secs(20), "all have a share", async || {
        let journal = done(&shop, "catalog", &["dump", "--name", "catalogC"]).await;
        let given = journal.matches(r#""op":"give""#).count();
        if given >= 8 { Ok(()) } else { Err(format!("{given} gifts")) }
    })
    .await;
    shop.wait_for_agreement(AGREEMENT).await;
    let (a, b) = (actor_of(&shop, "catalogA").await, actor_of(&shop, "catalogB").await);
    let [lost, other] = if a > b { ["catalogA", "catalogB"] } else { ["catalogB", "catalogA"] };
    let order = OrderId(uuid::Uuid::new_v4());
    // One catalog sells the order, and only catalogC reads the sale. Then the other catalog sells the same order.
    shop.kill(other).await;
    sell_at(&shop, lost, order).await;
    wait_until(AGREEMENT, "catalogC has read it", async || {
        let journal = done(&shop, "catalog", &["dump", "--name", "catalogC"]).await;
        if journal.contains(&order.to_string()) { Ok(()) } else { Err("not yet".into()) }
    })
    .await;
    shop.kill(lost).await;
    shop.kill("catalogC").await;
    shop.wipe(lost);
    shop.launch(other);
    wait_until(AGREEMENT, "it sells", async || {
        let answer = shop.get(other, "/readyz").await;
        if answer.status == 200 { Ok(()) } else { Err(answer.to_string()) }
    })
    .await;
    sell_at(&shop, other, order).await;
    shop.restart("catalogC").await;
    for is_first in [true, false] {
        let output = done(&shop, "catalog", &["retire", lost]).await;
        assert_eq!(output.contains("1 orders were sold twice"), is_first, "a repeat returns nothing: {output}");
    }
    shop.restart(lost).await;
    shop.conserves(&stock(30)).await;
    finish_checking(&shop).await;
    buys_the_rest(&shop, "orderA").await;
    assert_eq!(shop.sold().await, stock(30), "every unit is sold exactly once");
    shop.closes().await;
    passes_its_checks(&shop).await;
}

#[tokio::test]
async fn interrupted_retirement_is_resumed_without_repeats() {
    let titles = 1..=3000;
    let shop = Cluster::pairs().stock(seed::books(titles.clone().map(|item| (item, 4)))).start().await;
    wait_until(Duration::from_mins(1), "catalogB has its share", async || {
        let held = readyz(&shop, "catalogB").await["detail"]["units_held"].as_u64().unwrap_or(0);
        if held == 6000 { Ok(()) } else { Err(held.to_string()) }
    })
    .await;
    let sold = shop.operator().buys("orderA", 1, 1, "before").await.expect("enough units are in stock");
    shop.wait_for_agreement(AGREEMENT).await;
    shop.kill("catalogA").await;
    shop.wipe("catalogA");
    let retire = shop.command("catalog", &["retire", "catalogA"]);
    let crash = async {
        wait_until(Duration::from_secs(30), "the takeover has begun", async || {
            let journal = done(&shop, "catalog", &["dump", "--name", "catalogB"]).await;
            if journal.contains(r#""op":"inherit""#) { Ok(()) } else { Err("nothing yet".into()) }
        })
        .await;
        shop.kill("catalogB").await;
    };
    let (first, ()) = tokio::join!(retire, crash);
    shop.restart("catalogB").await;
    let second = done(&shop, "catalog", &["retire", "catalogA"]).await;
    println!("first: {}\nsecond: {second}", output_text(&first));
    let list = done(&shop, "catalog", &["retire", "--list"]).await;
    assert!(list.contains(": 0 units"), "{list}");
    shop.restart("catalogA").await;
    shop.conserves(&titles.map(|item| (item, 4)).collect()).await;
    shop.assert_only_orders(&[sold]).await;
    let journal = done(&shop, "catalog", &["dump", "--name", "catalogB"]).await;
    assert_eq!(journal.matches(r#""op":"retire""#).count(), 1, "its journal was ended once");
}
