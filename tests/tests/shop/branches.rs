//! Two branches without a connection: what each shows about books at the other.

use futures::future::join_all;
use std::time::Duration;
use tests::{Cluster, seed, wait_until};

/// Number of titles with one copy each. Each catalog holds some of them.
const TITLES: u32 = 16;

#[tokio::test]
async fn page_names_the_other_branch_only_while_the_book_is_unsellable() {
    let shop = Cluster::pairs().in_files().stock(seed::books((1..=TITLES).map(|item| (item, 1)))).start().await;
    let customer = shop.customer();
    wait_until(Duration::from_secs(10), "each branch has its share", async || {
        let mut held = Vec::new();
        for catalog in ["catalogA", "catalogB"] {
            let ready = shop.get(catalog, "/readyz").await.json();
            held.push(ready["detail"]["units_held"].as_u64().unwrap_or(0));
        }
        let all = held.iter().sum::<u64>() == u64::from(TITLES);
        if all && !held.contains(&0) { Ok(()) } else { Err(format!("{held:?}")) }
    })
    .await;
    shop.wait_for_agreement(Duration::from_secs(5)).await;
    shop.kill("catalogB").await;
    wait_until(Duration::from_secs(5), "the frontend notices", async || {
        let ready = shop.get("frontend", "/readyz").await;
        if ready.json()["detail"]["catalogs"]["catalogB"] == "down" { Ok(()) } else { Err(ready.text) }
    })
    .await;
    let (mut here, mut there) = (Vec::new(), Vec::new());
    for item in 1..=TITLES {
        let page = customer.opens(&format!("/books/{item}")).await;
        let held = page.text.contains("To be confirmed");
        if held { there.push(item) } else { here.push(item) }
    }
    assert!(!here.is_empty() && !there.is_empty(), "here {here:?}, there {there:?}");
    // At the same time, because each refusal takes as long as the shop waits for the other branch.
    let refused = join_all(there.iter().map(|item| customer.buys(*item, 1))).await;
    for outcome in refused {
        outcome.expect_err("the other branch has the only copy").fails(503, "catalogB");
    }
    for item in &here {
        customer.buys(*item, 1).await.expect("it is sold here");
    }
    shop.restart("catalogB").await;
    wait_until(Duration::from_secs(10), "it is the last copy again", async || {
        let page = customer.opens(&format!("/books/{}", there[0])).await;
        if page.text.contains("To be confirmed") { Err(page.text) } else { Ok(()) }
    })
    .await;
    customer.buys(there[0], 1).await.expect("it is sold again");
}
