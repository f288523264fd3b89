//! One shop for each database goes through every loss, as in `./runme.sh chaos --losses`.

use chaos::Plan;
use chaos::losses::{Store, run};
use std::time::Duration;
use tests::programs;

async fn run_and_check(seed: u64, store: Store) {
    let report = tempfile::tempdir().expect("a directory");
    let plan = Plan { seed, length: Duration::ZERO, programs: programs(), report: report.path().to_owned() };
    let verdict = match run(&plan, store).await {
        Ok(verdict) if verdict.holds() => verdict,
        failure => panic!("{failure:#?}\n{}", report.keep().display()),
    };
    let count = |name: &str| verdict.counts.iter().find(|count| count.says == name).map(|count| count.count);
    assert_eq!(count("losses"), Some(3));
    assert!(count("orders shipped") > Some(0) && count("orders cancelled") > Some(0), "{verdict:#?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn no_loss_sells_a_copy_twice() {
    run_and_check(1, Store::Sqlite).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn no_loss_sells_a_copy_twice_with_postgres() {
    run_and_check(2, Store::Postgres).await;
}
