//! Round robin in a real shop: equal shares for one client and for a crowd, and what a frozen order replica costs.

use futures::future::join_all;
use std::collections::BTreeMap;
use std::time::Duration;
use tests::desk::at_desk;
use tests::{Answer, Builder, Cluster, Crowd, seed};

const PLENTY: u64 = 100_000;

/// Returns how many of these answers each replica has served.
fn shares<'a>(answers: impl IntoIterator<Item = &'a Answer>) -> BTreeMap<&'a str, usize> {
    let mut shares = BTreeMap::new();
    for answer in answers {
        *shares.entry(answer.has_status(200).header("x-replica")).or_default() += 1;
    }
    shares
}

#[track_caller]
fn assert_nearly_equal(shares: &BTreeMap<&str, usize>) {
    let total: usize = shares.values().sum();
    assert!(shares.values().all(|share| (45..=55).contains(&(share * 100 / total))), "{shares:?}");
}

async fn assert_replicas_take_turns(shop: Builder) {
    let shop = shop.stock(seed::books((1..=840).map(|item| (item, PLENTY)))).start().await;
    let customer = shop.customer();

    // No book is looked up twice, so the cache answers none.
    let look_up = async |item: u32| customer.get(&format!("/lookup?id={item}")).await;
    let mut reads = Vec::new();
    for item in 1..=200 {
        reads.push(look_up(item).await);
    }
    assert_eq!(shares(&reads), [("catalogA", 100), ("catalogB", 100)].into());
    let mut reads = Vec::new();
    for first in (201..=840).step_by(64) {
        reads.extend(join_all((first..first + 64).map(look_up)).await);
    }
    assert_nearly_equal(&shares(&reads));

    let mut buys = Vec::new();
    for _ in 0..200 {
        buys.push(customer.buys(1, 1).await.expect("there are plenty").answer);
    }
    assert_eq!(shares(&buys), [("orderA", 100), ("orderB", 100)].into());
    assert!(buys.array_windows().all(|[a, b]| a.header("x-replica") != b.header("x-replica")));
    let metrics = shop.get("frontend", "/metrics").await.text;
    let counters = metrics.lines().filter(|line| line.starts_with("frontend_replica_purchases_total"));
    assert_eq!(counters.filter_map(|line| line.rsplit(' ').next()).collect::<Vec<_>>(), ["100", "100"]);
    let system = at_desk(&shop, "Ann").await.opens("/desk/replicas").await;
    assert_eq!(system.text.matches("50% of this frontend’s purchases (100 since it started)").count(), 2, "{system}");
    assert_eq!(system.text.matches("50% of this frontend’s reads").count(), 2, "{system}");

    let crowd = Crowd::start(&shop, 64, &[1, 2, 3, 4]);
    crowd.buys(2000).await;
    let ledger = crowd.stop().await;
    ledger.has_no_refusals();
    assert_nearly_equal(&shares(ledger.bought.iter().map(|bought| &bought.answer)));
}

#[tokio::test]
async fn replicas_take_turns() {
    assert_replicas_take_turns(Cluster::pairs()).await;
}

#[tokio::test]
async fn replicas_take_turns_at_full_bounds_with_postgres() {
    assert_replicas_take_turns(Cluster::pairs().in_postgres()).await;
}

#[tokio::test]
async fn a_frozen_order_replica_leaves_about_half_of_the_buyers_in_doubt_at_most() {
    let stock = BTreeMap::from([(1, 5)]);
    let shop = Cluster::pairs().stock(seed::books(stock.clone())).start().await;
    shop.pause("orderA");
    let answers = join_all((0..60).map(async |_| shop.customer().buys(1, 1).await)).await;
    shop.resume("orderA");

    let (mut bought, mut in_doubt) = (Vec::new(), 0);
    for answer in answers {
        match answer {
            Ok(order) => bought.push(order),
            Err(refusal) if refusal.text.contains("may have gone through") => in_doubt += 1,
            Err(refusal) => _ = refusal.fails(404, "no longer present"),
        }
    }
    assert_eq!(bought.len(), 5);
    assert!((1..=35).contains(&in_doubt), "{in_doubt} of 60 are in doubt");
    shop.wait_for_agreement(Duration::from_secs(10)).await;
    shop.assert_only_orders(&bought).await;
    shop.conserves(&stock).await;
}
