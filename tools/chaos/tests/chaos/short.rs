//! Short runs with the real programs, like those of `./runme.sh chaos`. Their fixed seeds together have every kind of
//! fault; `CHAOS_SEED` sets another one.

use chaos::{Outcome, Plan, Progress};
use std::path::PathBuf;
use std::time::Duration;
use tests::programs;

const LENGTH: Duration = Duration::from_secs(36);

async fn run_and_check(seed: u64) {
    let seed = std::env::var("CHAOS_SEED").ok().and_then(|seed| seed.parse().ok()).unwrap_or(seed);
    println!("seed {seed}: ./runme.sh chaos --seed {seed} --minutes {}", LENGTH.as_secs_f64() / 60.0);
    let report = tempfile::tempdir().expect("a directory");
    let plan = Plan { seed, length: LENGTH, programs: programs(), report: report.path().to_owned() };
    let outcome = chaos::run(&plan, Progress::Silent, std::future::pending()).await.expect("the shop opens");
    let broken: Vec<_> = outcome.verdict.checks.iter().filter(|check| !check.held).collect();
    // After a failure the report is kept, with the replicas' logs and every answer.
    let kept = if broken.is_empty() { PathBuf::new() } else { report.keep() };
    assert!(broken.is_empty(), "{broken:#?}\n{:#?}\n{}", outcome.deeds, kept.display());
    assert_enough_activity(&outcome);
}

/// Fails if there were too few purchases, list writes, online orders or faults for a meaningful run.
fn assert_enough_activity(outcome: &Outcome) {
    let bought: u64 = outcome.timeline.iter().map(|second| second.answered).sum();
    assert!(bought > 300, "{bought} purchases");
    assert!(outcome.tally.handed_over >= 3, "{:?}", outcome.tally);
    assert!(outcome.lists.stored > 300 && outcome.lists.shown > 300, "{:?}", outcome.lists);
    assert!(outcome.payments.orders >= 10 && outcome.payments.paid >= 3, "{:?}", outcome.payments);
    assert!(outcome.deeds.len() >= 10, "{:#?}", outcome.deeds);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shop_keeps_its_promises_under_one_plan_of_faults() {
    run_and_check(2).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shop_keeps_its_promises_under_another_plan_of_faults() {
    run_and_check(4).await;
}
