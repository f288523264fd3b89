//! Random simulations of a whole shop, the seeds that once failed, and injected faults that must be found.

use proof::catalog::Fault;
use proof::simulation::{live, live_many};

/// Enough lives to notice each of the injected faults below.
const LIVES: u64 = 300;
const FULL_LIVES: u64 = 3_000;

/// Seeds that once failed, each with the cause.
const ONCE_BROKEN: &[(u64, &str)] = &[
    (375, "data older than its witness was believed, since those who knew better had been rolled back as well"),
    (1308, "a write-off was lost with both disks, and the check still counted it after the giver's retirement"),
    (1632, "data of a witness that was lost was believed, since those who knew better had been rolled back as well"),
    (1866, "a unit that one lost disk had given to another was inherited, and the sale that it was in was not adopted"),
    (2112, "a retirement was lost before any other replica saw it, and the check could not undo it"),
    (3138, "sales were adopted, lost with that disk and adopted again, and the check counted them twice"),
    (3363, "units were inherited, the process died, and the last sales of the lost disk were not adopted"),
    (6909, "the heir of a waiting order's seller was lost too, and the check did not wait for its retirement"),
    (12271, "data of an actor that had been given up was believed, since those who knew better had been rolled back"),
];

#[test]
fn lives_keep_every_promise_and_reach_every_state_worth_reaching() {
    assert_lives_hold(LIVES);
}

#[test]
fn lives_keep_every_promise_at_full_bounds() {
    assert_lives_hold(FULL_LIVES);
}

fn assert_lives_hold(count: u64) {
    let lived = live_many(0..count, Fault::None, |_, _| ());
    println!("{} lives, {} steps audited, {} confirmed orders", lived.lives, lived.steps, lived.orders);
    for life in &lived.broken {
        println!("seed {}: {}; to repeat it: ./runme.sh simulate --seed {0}", life.seed, life.breaches.join("; "));
        let trace = live(life.seed, Fault::None, true).trace;
        println!("{}", trace[trace.len().saturating_sub(40)..].join("\n"));
    }
    assert!(lived.broken.is_empty(), "a simulation failed a check");
    assert!(lived.unreached().is_empty(), "never reached: {:?}", lived.unreached());
}

#[test]
fn lives_that_once_failed_are_whole() {
    for (seed, reason) in ONCE_BROKEN {
        let life = live(*seed, Fault::None, false);
        assert!(life.breaches.is_empty(), "seed {seed} ({reason}): {:?}", life.breaches);
    }
}

#[test]
fn one_seed_is_one_life_step_by_step() {
    let (one, other) = (live(7, Fault::None, true), live(7, Fault::None, true));
    assert!(!one.trace.is_empty());
    assert_eq!((one.trace, one.steps), (other.trace, other.steps));
}

/// Runs simulations until one fails, which the injected fault must cause.
fn assert_noticed(fault: Fault) {
    let life = (0..LIVES).map(|seed| live(seed, fault, false)).find(|life| !life.breaches.is_empty());
    let life = life.unwrap_or_else(|| panic!("{fault:?} survived {LIVES} lives"));
    println!("{fault:?}, seed {}: {}", life.seed, life.breaches.join("; "));
}

#[test]
fn a_shop_without_the_fence_at_the_start_is_noticed() {
    assert_noticed(Fault::NoFence);
}

#[test]
fn a_shop_without_the_void_rule_is_noticed() {
    assert_noticed(Fault::NoVoid);
}

#[test]
fn a_shop_with_rights_by_name_is_noticed() {
    assert_noticed(Fault::RightsByName);
}

#[test]
fn a_shop_that_retires_without_the_orders_evidence_is_noticed() {
    assert_noticed(Fault::NoEvidence);
}

#[test]
fn a_shop_whose_frontends_forget_what_a_session_has_seen_is_noticed() {
    assert_noticed(Fault::NoMemory);
}

#[test]
fn a_shop_that_refuses_while_an_earlier_question_has_no_answer_is_noticed() {
    assert_noticed(Fault::HastyRefusal);
}

#[test]
fn a_shop_that_tells_a_buyer_before_it_keeps_the_order_is_noticed() {
    assert_noticed(Fault::TellBeforeKeeping);
}
