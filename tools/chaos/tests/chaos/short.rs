//! Short runs with the real programs, like those of `./runme.sh chaos`. `CHAOS_SEED` replaces their seeds.

use chaos::fault::Fault;
use chaos::{Outcome, Plan, Progress, schedule};
use std::collections::HashSet;
use std::mem::discriminant;
use std::path::PathBuf;
use std::time::Duration;
use tests::programs;

const LENGTH: Duration = Duration::from_secs(42);
/// Few plans of this length have every kind of fault.
const SEED_WITH_ALL_FAULTS: u64 = 9;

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

/// Returns the number of kinds of faults in a plan. Each fault of a link is a kind of its own.
fn count_kinds(seed: u64) -> usize {
    let plan = schedule::plan(seed, LENGTH.as_secs() * 1000);
    let kinds = plan.iter().map(|spell| match &spell.fault {
        Fault::Links { trouble, .. } => (discriminant(&spell.fault), Some(discriminant(trouble))),
        other => (discriminant(other), None),
    });
    kinds.collect::<HashSet<_>>().len()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shop_keeps_its_promises_under_every_kind_of_fault() {
    assert_eq!(count_kinds(SEED_WITH_ALL_FAULTS), 15, "choose another seed");
    run_and_check(SEED_WITH_ALL_FAULTS).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shop_keeps_its_promises_at_full_bounds() {
    for seed in [2, 4] {
        run_and_check(seed).await;
    }
}
