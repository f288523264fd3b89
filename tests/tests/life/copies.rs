//! Backups during operation, restores, and the limits of restoring data without the documented commands.

use super::{
    AGREEMENT, TITLES, actor_of, buys, buys_the_rest, metric, passes_its_checks, readyz, refused, shares, shop_with,
    stock,
};
use reqwest::Method;
use serde_json::Value;
use std::fs;
use tests::commands::{copy_files, done, finish_checking};
use tests::desk::at_desk;
use tests::{Answer, Cluster, Crowd, wait_until};

/// Waits until a catalog reports this number of stranded units, and returns its alarm.
async fn wait_for_stranded(shop: &Cluster, catalog: &str, units: u64) -> Value {
    wait_until(AGREEMENT, &format!("{catalog} counts {units} stranded units"), async || {
        let alarm = readyz(shop, catalog).await["detail"]["stranded"].take();
        if alarm["units"] == units && alarm["settling"] == false { Ok(alarm) } else { Err(alarm.to_string()) }
    })
    .await
}

fn path(shop: &Cluster, file: &str) -> String {
    shop.paths().root().join(file).to_string_lossy().into_owned()
}

#[tokio::test]
async fn live_backup_restores_as_a_new_actor_with_exact_stock() {
    let shop = shop_with(60).await;
    let crowd = Crowd::start(&shop, 4, &TITLES);
    crowd.buys(20).await;
    let directory = path(&shop, "backup");
    for (tier, name) in [("catalog", "catalogB"), ("order", "orderB")] {
        let output = done(&shop, tier, &["backup", "--name", name, &directory]).await;
        assert!(output.contains("checked"), "{output}");
        let again = refused(&shop, tier, &["backup", "--name", name, &directory]).await;
        assert!(again.contains("already exists"), "{again}");
    }
    crowd.buys(20).await;
    let ledger = crowd.stop().await;
    ledger.has_no_refusals();
    let mut bought = ledger.bought;
    shop.wait_for_agreement(AGREEMENT).await;
    let before = actor_of(&shop, "catalogB").await;
    for (tier, name) in [("catalog", "catalogB"), ("order", "orderB")] {
        let file = format!("{directory}/{name}.db");
        let running = shop.command(tier, &["restore", "--name", name, &file, "--replace"]).await;
        assert_eq!(running.status.code(), Some(2), "it is running: {running:?}");
        shop.kill(name).await;
        let there = refused(&shop, tier, &["restore", "--name", name, &file]).await;
        assert!(there.contains("--replace"), "{there}");
        let other = format!("{directory}/{}.db", if tier == "order" { "catalogB" } else { "orderB" });
        let unfit = refused(&shop, tier, &["restore", "--name", name, &other, "--replace"]).await;
        assert!(unfit.contains("not a database for this tier"), "{unfit}");
        let output = done(&shop, tier, &["restore", "--name", name, &file, "--replace"]).await;
        assert!(output.contains("replaced-1"), "{output}");
        shop.restart(name).await;
    }
    assert_ne!(actor_of(&shop, "catalogB").await, before);
    shop.wait_for_agreement(AGREEMENT).await;
    // The units of the replaced data are taken over without any further action of the operator.
    wait_for_stranded(&shop, "catalogB", 0).await;
    finish_checking(&shop).await;
    bought.extend(buys_the_rest(&shop, "orderA").await);
    assert_eq!(shop.sold().await, stock(60), "every unit is sold exactly once");
    shop.assert_only_orders(&bought).await;
    shop.conserves(&stock(60)).await;
    shop.closes().await;
    passes_its_checks(&shop).await;
}

#[tokio::test]
async fn restored_cart_replica_is_incomplete_until_filled() {
    let shop = Cluster::builder().carts(3).start().await;
    let write = async |list: u8| {
        let body = serde_json::json!({"object": {"type": "counters", "items": {"momo": {"count": 1}}}});
        let path = format!("/objects/list/{list}");
        Answer::to(shop.operator().request(Method::PUT, "cartA", &path).json(&body)).await.has_status(200);
    };
    let holds = async |objects: u64| {
        wait_until(AGREEMENT, &format!("cartC has {objects} lists and lacks none"), async || {
            let detail = &readyz(&shop, "cartC").await["detail"];
            let there = detail["objects"] == objects && detail["whole"] == true;
            if there { Ok(()) } else { Err(detail.to_string()) }
        })
        .await;
    };
    write(1).await;
    holds(1).await;
    let directory = path(&shop, "backup");
    let output = done(&shop, "cart", &["backup", "--name", "cartC", &directory]).await;
    assert!(output.contains("checked"), "{output}");
    write(2).await;
    holds(2).await;
    shop.kill("cartC").await;
    done(&shop, "cart", &["restore", "--name", "cartC", &format!("{directory}/cartC.db"), "--replace"]).await;
    shop.pause("cartB");
    shop.restart("cartC").await;
    assert_eq!(readyz(&shop, "cartC").await["detail"]["whole"], false, "cartB may have data that no other replica has");
    shop.resume("cartB");
    holds(2).await;
    let output = done(&shop, "cart", &["check", "--name", "cartC"]).await;
    assert!(output.contains("2 objects"), "{output}");
}

#[tokio::test]
async fn backup_and_orders_restore_lost_catalogs_without_overselling() {
    let shop = shop_with(15).await;
    let mut bought = buys(&shop, "orderA", 2).await;
    shop.wait_for_agreement(AGREEMENT).await;
    let directory = path(&shop, "backup");
    done(&shop, "catalog", &["backup", "--name", "catalogA", &directory]).await;
    // These purchases are not in the backup, and neither is book 5.
    bought.extend(buys(&shop, "orderB", 5).await);
    fs::write(path(&shop, "new.csv"), "id,title,topic,price,units\n5,Momo,fiction,9.50,1\n").expect("written");
    done(&shop, "catalog", &["import", &path(&shop, "new.csv")]).await;
    let buy = async || shop.operator().buys("orderA", 5, 1, "new").await.map_err(|answer| answer.to_string());
    bought.push(wait_until(AGREEMENT, "the new book is sold", buy).await);
    shop.wait_for_agreement(AGREEMENT).await;
    for name in ["catalogA", "catalogB"] {
        shop.kill(name).await;
        shop.wipe(name);
    }
    let restored =
        done(&shop, "catalog", &["restore", "--name", "catalogA", &format!("{directory}/catalogA.db")]).await;
    assert!(restored.contains("catalog retire catalogA"), "without old data, the operator decides: {restored}");
    for name in ["catalogA", "catalogB"] {
        shop.restart(name).await;
    }
    let early = shop.operator().buys("orderA", 1, 1, "early").await.expect_err("no catalog owns units yet");
    assert!(early.status == 503 && early.text.contains("catalog retire"), "{early}");
    // The backup has 60 units less the 8 sold before it.
    let alarm = wait_for_stranded(&shop, "catalogA", 52).await;
    assert_eq!(alarm["command"], "bookend catalog retire catalogA catalogB");
    assert_eq!(metric(&shop, "catalogA", "catalog_stranded_units").await, 52);
    let desk = at_desk(&shop, "Ann").await;
    wait_until(AGREEMENT, "the desk shows the alarm", async || {
        let page = desk.opens("/desk").await.text;
        let shown =
            page.contains("Copies that can’t be sold: 52.") && page.contains("catalog retire catalogA catalogB");
        if shown { Ok(()) } else { Err(page) }
    })
    .await;
    assert_eq!(readyz(&shop, "frontend").await["detail"]["stranded"], alarm);
    let output = done(&shop, "catalog", &["retire", "catalogA", "catalogB"]).await;
    assert!(
        output.contains("and 21 sales that only the order replicas had recorded")
            && output.contains("Count these books: 5."),
        "{output}"
    );
    wait_for_stranded(&shop, "catalogA", 0).await;
    finish_checking(&shop).await;
    bought.extend(buys_the_rest(&shop, "orderA").await);
    let mut stocked = stock(15);
    stocked.insert(5, 1);
    assert_eq!(shop.sold().await, stocked, "every unit is sold exactly once");
    shop.assert_only_orders(&bought).await;
    shop.conserves(&stocked).await;
    shop.closes().await;
    passes_its_checks(&shop).await;
}

#[tokio::test]
async fn restoring_data_with_its_witness_is_bounded_and_alerts() {
    let shop = shop_with(8).await;
    shares(&shop).await;
    let (data, old) = (shop.data_of("catalogA"), shop.paths().root().join("old"));
    let name = "catalogA".parse().expect("a name");
    let (witness, old_witness) = (shop.paths().witness(&name), shop.paths().root().join("old-witness"));
    shop.kill("catalogA").await;
    copy_files(&data, &old);
    fs::copy(&witness, &old_witness).expect("a file can be copied");
    shop.restart("catalogA").await;
    let actor = actor_of(&shop, "catalogA").await;
    buys_the_rest(&shop, "orderA").await;
    assert_eq!(shop.sold().await, stock(8));
    shop.wait_for_agreement(AGREEMENT).await;
    // Restores data and witness together, while no other catalog runs that could report them as outdated.
    shop.kill("catalogA").await;
    shop.stop("catalogB").await;
    shop.wipe("catalogA");
    copy_files(&old, &data);
    fs::copy(&old_witness, &witness).expect("a file can be copied");
    let held = TITLES.len() as u64 * 4;
    shop.restart("catalogA").await;
    assert_eq!(actor_of(&shop, "catalogA").await, actor, "its files agree with each other");
    buys(&shop, "orderA", 2).await;
    shop.restart("catalogB").await;
    wait_until(AGREEMENT, "catalogA stops", async || {
        let ready = readyz(&shop, "catalogA").await;
        if ready["reasons"].to_string().contains("\"ended\"") { Ok(()) } else { Err(ready.to_string()) }
    })
    .await;
    wait_until(AGREEMENT, "catalogB rejects new entries of catalogA", async || {
        let ready = readyz(&shop, "catalogB").await;
        if ready["detail"]["frozen"][&actor].is_string() { Ok(()) } else { Err(ready.to_string()) }
    })
    .await;
    let (stocked, sold): (u64, u64) = (stock(8).values().sum(), shop.sold().await.values().sum());
    assert!(sold > stocked, "the scenario must oversell: {sold} sold of {stocked}");
    assert!(sold - stocked <= held, "{sold} sold of {stocked}, and it held {held}");
    assert_eq!(metric(&shop, "catalogA", "journal_own_actor_ended").await, 1);
    assert_eq!(metric(&shop, "catalogB", "journal_frozen_actors").await, 1);
    // Recovery: discard the history of catalogA and let another catalog take over its units.
    shop.stop("catalogA").await;
    shop.restart("catalogA").await;
    let forked = refused(&shop, "catalog", &["retire", "catalogA"]).await;
    assert!(forked.contains("catalogA holds another history"), "{forked}");
    shop.stop("catalogA").await;
    shop.wipe("catalogA");
    shop.restart("catalogA").await;
    done(&shop, "catalog", &["retire", "catalogA"]).await;
    shop.wait_for_agreement(AGREEMENT).await;
}
