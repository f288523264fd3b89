//! Each process of a small shop starts quickly and uses little memory.

use config::Tier;
use std::fs;
use std::time::{Duration, Instant};
use tests::Cluster;

/// Returns the memory that a process has for itself, in kilobytes. The program's code is not counted: all replicas share it, and
/// it is larger in tests.
#[cfg(target_os = "linux")]
fn own_memory_kb(pid: u32) -> u64 {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).expect("Linux tells");
    let line = status.lines().find_map(|line| line.strip_prefix("RssAnon:")).expect("Linux tells");
    line.trim().trim_end_matches(" kB").parse().expect("a number of kilobytes")
}

#[tokio::test]
async fn every_replica_is_ready_within_a_second_of_its_start() {
    let shop = Cluster::pairs().all_samples().start().await;
    shop.customer().buys(1, 1).await.expect("enough units are in stock");
    for member in shop.roster().members() {
        let name = member.name.as_str();
        shop.stop(name).await;
        let began = Instant::now();
        shop.restart(name).await;
        let took = began.elapsed();
        assert!(took < Duration::from_secs(1), "{name} was ready after {took:?}");
    }
}

#[tokio::test]
#[cfg(target_os = "linux")]
async fn idle_replicas_stay_within_their_memory_budgets() {
    let shop = Cluster::pairs().all_samples().start().await;
    let customer = shop.customer();
    customer.searches("novels").await.expect("found");
    customer.buys(1, 1).await.expect("enough units are in stock");
    for member in shop.roster().members() {
        let most_mb = if member.tier == Tier::Catalog { 40 } else { 15 };
        let name = member.name.as_str();
        let own = own_memory_kb(shop.pid(name));
        assert!(own < most_mb * 1024, "{name} has {own} kB");
    }
}
