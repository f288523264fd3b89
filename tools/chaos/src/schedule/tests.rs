//! Properties of the plans of many seeds.

use super::*;
use std::collections::BTreeSet;

const MINUTES: u64 = 3 * 60_000;

#[test]
fn the_same_seed_is_the_same_plan_and_another_seed_another() {
    assert_eq!(plan(7, MINUTES), plan(7, MINUTES));
    assert_ne!(plan(7, MINUTES), plan(8, MINUTES));
}

#[test]
fn plans_never_leave_buyers_without_a_path_for_long() {
    let mut without = 0;
    for seed in 0..12 {
        let path = seconds_with_a_path(&plan(seed, MINUTES), 180);
        assert!(longest_without(&path) <= MAX_SECONDS_WITHOUT_PATH, "seed {seed}");
        without += path.iter().filter(|there| !**there).count();
    }
    assert!((12..12 * 60).contains(&without), "{without} seconds of 2160 have no path");
}

#[test]
fn three_minutes_have_every_kind_of_fault_and_one_every_few_seconds() {
    for seed in 0..6 {
        let spells = plan(seed, MINUTES);
        let kind = |spell: &TimedFault| match &spell.fault {
            Fault::Links { trouble, .. } => format!("{trouble:?}").split(' ').next().map(str::to_owned),
            other => format!("{other:?}").split(['(', ' ']).next().map(str::to_owned),
        };
        let kinds: BTreeSet<_> = spells.iter().map(kind).collect();
        assert_eq!(kinds.len(), 15, "seed {seed}: {kinds:?}");
        assert!((80..240).contains(&spells.len()), "seed {seed}: {} faults", spells.len());
    }
}

#[test]
fn faults_overlap_but_never_on_one_replica_or_link() {
    let mut overlaps = 0;
    for seed in 0..6 {
        let spells = plan(seed, MINUTES);
        for (index, one) in spells.iter().enumerate() {
            for other in &spells[index + 1..] {
                let at_once = one.from_ms < other.to_ms && other.from_ms < one.to_ms;
                overlaps += usize::from(at_once);
                let same = one.fault.replica().is_some() && one.fault.replica() == other.fault.replica();
                assert!(!(at_once && same), "seed {seed}: {one:?} {other:?}");
            }
        }
    }
    assert!(overlaps > 40, "{overlaps}");
}

#[test]
fn plans_leave_catalogs_a_quiet_time_every_few_minutes() {
    for seed in 0..6 {
        let spells = plan(seed, 4 * MINUTES);
        let quiet = quiet_for_catalogs(&spells, 4 * MINUTES);
        assert!(quiet.len() >= 4, "seed {seed}: {quiet:?}");
        for time in quiet {
            assert!(time.end - time.start >= QUIET_MS, "seed {seed}: {time:?}");
            let meets = |spell: &&TimedFault| before(spell) < time.end && time.start < after(spell);
            let of_catalogs =
                |spell: &TimedFault| Replica::CATALOGS.iter().any(|at| spell.fault.replica() == Some(*at));
            assert!(!spells.iter().filter(meets).any(of_catalogs), "seed {seed}: {time:?}");
        }
    }
}

#[test]
fn a_short_run_is_a_plan_too() {
    for seed in 0..40 {
        let spells = plan(seed, 30_000);
        assert!(spells.len() >= 10, "seed {seed}: {}", spells.len());
        assert!(spells.iter().all(|spell| spell.from_ms < 27_000));
    }
    assert_eq!(plan(1, 1_000), []);
}

#[test]
fn a_machine_is_cut_off_with_all_its_replicas() {
    let is_machine = |spell: &&TimedFault| {
        let Fault::Links { links, .. } = &spell.fault else { return false };
        [1, 2].iter().any(|machine| *links == around(*machine))
    };
    let cut_off = (0..6).map(|seed| plan(seed, MINUTES).iter().filter(is_machine).count());
    assert!(cut_off.min() >= Some(2));
}

fn around(machine: u8) -> Vec<Link> {
    Link::all().into_iter().filter(|link| link.leaves_machine(machine)).collect()
}
