//! Benchmarks of a journal: the cost of an entry for the writer, and for each replica that receives it.
//!
//! A replica has one writer, so a purchase waits for these steps of all earlier purchases in its batch. Bodies have the size of
//! a sale of one book. Storage and network are not measured.

use divan::counter::ItemsCount;
use divan::{Bencher, black_box};
use journal::{Absorbed, ActorId, Body, Entry, Head, Run, Tail, absorb};
use serde::Serialize;

const ACTOR: ActorId = ActorId::from_bits(0x0123_4567_89ab_cdef_0011_2233_4455_6677);
/// Number of entries that a replica keeps in memory for peers that are nearly up to date.
const KEPT: usize = 4096;

/// An entry body with the size of a sale.
#[derive(Serialize)]
struct Sell {
    op: &'static str,
    order: String,
    number: u64,
    buyer: &'static str,
    lines: Vec<Line>,
    at_ms: u64,
}

#[derive(Serialize)]
struct Line {
    item: u32,
    quantity: u32,
    cost: f64,
}

fn main() {
    divan::main();
}

fn sell(number: u64) -> Sell {
    let order = format!("582b1c05-5f67-47f6-a2a0-{number:012x}");
    let lines = vec![Line { item: 1, quantity: 1, cost: 12.5 }];
    Sell { op: "sell", order, number, buyer: "", lines, at_ms: 1_767_225_600_000 }
}

fn body(number: u64) -> Body {
    Body::write(&sell(number)).expect("a sale has a JSON form")
}

/// Returns the first `length` entries of a journal as a run, the form that replicas exchange.
fn run(length: u64) -> Run {
    Run::following(ACTOR, Head::genesis(ACTOR), (1..=length).map(body).collect())
}

fn entries(length: u64) -> Vec<Entry> {
    match absorb(&run(length), Head::genesis(ACTOR), None) {
        Absorbed::New(entries) => entries,
        other => panic!("a journal from its beginning is new, not {other:?}"),
    }
}

/// Hashes one entry. This part of an append grows with the size of the body.
#[divan::bench]
fn hash_an_entry(bencher: Bencher<'_, '_>) {
    let head = Head::genesis(ACTOR);
    bencher.counter(ItemsCount::new(1_u32)).with_inputs(|| body(1)).bench_refs(|body| black_box(head).next(body));
}

/// Appends an entry: serialises the operation to JSON and hashes it. The writer does this once for each sale.
#[divan::bench]
fn append_an_entry(bencher: Bencher<'_, '_>) {
    let head = Head::genesis(ACTOR);
    bencher.counter(ItemsCount::new(1_u32)).with_inputs(|| sell(1)).bench_refs(|sell| {
        let body = Body::write(sell).expect("a sale has a JSON form");
        Entry { actor: ACTOR, head: black_box(head).next(&body), body }
    });
}

/// Validates and accepts a run from another replica. The receiver's writer does this in addition to its own purchases.
#[divan::bench(args = [1, 100, 1000])]
fn absorb_a_run(bencher: Bencher<'_, '_>, length: u64) {
    let run = run(length);
    let mine = Head::genesis(ACTOR);
    bencher.counter(ItemsCount::new(length)).bench(|| absorb(black_box(&run), black_box(mine), None));
}

/// Reads the entries that a peer lacks from the in-memory tail, as each push does. The writer waits for the lock meanwhile.
#[divan::bench(args = [1, 100, 1000])]
fn cut_from_the_tail(bencher: Bencher<'_, '_>, lacking: u64) {
    let mut tail = Tail::new(ACTOR, Head::genesis(ACTOR), KEPT);
    tail.extend(entries(KEPT as u64));
    let held = KEPT as u64 - lacking;
    bencher.counter(ItemsCount::new(lacking)).bench(|| tail.after(black_box(held), KEPT));
}
