//! Tests what a catalog writes while it stands in for a stopped one, and in whose journal.

use crate::no_rows::NoRows;
use domain::sale::{Basket, Purchase};
use domain::{Buyer, Fulfilment, ItemId, Money, OrderId, Quantity};
use journal::{ActorId, Decided, Draft, Entry, Head, Held, Run};
use stock::command::{Command, NewBook, Reply};
use stock::{Batch, Fields, Numbers, Op, TransferMode, TransferRequest};
use uuid::Uuid;

const STAND_IN: ActorId = ActorId::from_bits(1);
const STOPPED: ActorId = ActorId::from_bits(2);
const THIRD: ActorId = ActorId::from_bits(3);
const BOOK: ItemId = ItemId(7);

fn order(number: u128) -> OrderId {
    OrderId(Uuid::from_u128(number))
}

fn sell(number: u128) -> Command {
    Command::Sell(Purchase::new(order(number), Buyer::default(), Basket::single(BOOK, Quantity::ONE)))
}

/// Runs the first batch of a catalog, which reads these entries of the stopped one.
fn first_batch(me: ActorId, read: &[Entry], commands: Vec<Command>) -> Decided<Reply> {
    let mut draft = Draft::new(me, Held::default());
    let run = Run::following(STOPPED, Head::genesis(STOPPED), read.iter().map(|entry| entry.body.clone()).collect());
    draft.accept_run(&run, None).expect("the entries are readable");
    let Ok(mut batch) = Batch::load(&NoRows, me, Numbers::new('A', 0, false), 0, &commands, draft.arrived());
    let decided = journal::decide(&mut batch, draft, || Op::Open { replica: "catalog".into() }, commands);
    assert_eq!(batch.shelf().check(), Ok(()));
    decided
}

/// A catalog gets two copies, sells one for order 1, hands over, and is then asked to sell the other one.
fn stop() -> Decided<Reply> {
    let fields = Fields { title: Some("Emma".into()), cost: Money::from_cents(1000).ok(), ..Fields::default() };
    let shelve = Command::Shelve(vec![NewBook::counted(BOOK, fields, 2)]);
    first_batch(STOPPED, &[], vec![shelve, sell(1), Command::HandOver { journal: STOPPED, to: STAND_IN }, sell(2)])
}

/// Returns the journal and the kind of each entry that a catalog writes for these commands.
fn entries_of(me: ActorId, commands: Vec<Command>) -> Vec<(ActorId, String)> {
    let read = stop().entries;
    let kind = |entry: &Entry| {
        let op: serde_json::Value = entry.body.read().expect("an entry is JSON");
        (entry.actor, op["op"].as_str().expect("it has a kind").to_owned())
    };
    // The catalog's first own entry opens its journal.
    first_batch(me, &read, commands).entries[read.len() + 1..].iter().map(kind).collect()
}

/// Compares the stand-in's entries, without those that mark a change of journal.
fn assert_writes(commands: Vec<Command>, expected: &[(ActorId, &str)]) {
    let written = entries_of(STAND_IN, commands);
    let written = written.iter().map(|(journal, kind)| (*journal, kind.as_str())).filter(|(_, kind)| *kind != "after");
    assert_eq!(written.collect::<Vec<_>>(), expected);
}

fn cancel(number: u128) -> Command {
    Command::Advance { order: order(number), from: Fulfilment::Placed, to: Fulfilment::Cancelled, instead_of: None }
}

#[test]
fn a_catalog_decides_nothing_after_its_handover() {
    assert_eq!(stop().replies.iter().map(Result::is_ok).collect::<Vec<_>>(), [true, true, true, false]);
}

#[test]
fn only_the_stand_in_sells_the_last_copy_and_only_once() {
    assert_writes(vec![sell(2), sell(3)], &[(STOPPED, "give"), (STAND_IN, "sell")]);
    assert_eq!(entries_of(THIRD, vec![sell(2)]), []);
}

#[test]
fn an_order_is_cancelled_in_the_journal_of_its_seller() {
    assert_writes(vec![cancel(1), cancel(1)], &[(STOPPED, "advance")]);
}

#[test]
fn a_count_removes_a_copy_of_the_stopped_catalog() {
    let count =
        Command::BookCount { item: BOOK, difference: -1, is_promised: None, supply: None, reference: "count".into() };
    assert_writes(vec![count], &[(STOPPED, "give"), (STAND_IN, "burn")]);
}

#[test]
fn a_third_catalog_gets_the_copy_for_a_sale_but_not_as_its_share() {
    let ask = |mode| vec![Command::Give(TransferRequest { item: BOOK, to: THIRD, at_least: 1, mode })];
    assert_writes(ask(TransferMode::Gather), &[(STOPPED, "give"), (STAND_IN, "give")]);
    assert_writes(ask(TransferMode::Balance { keep: 0 }), &[]);
}

#[test]
fn a_peer_accepts_no_sale_before_the_cancellation_that_freed_its_copy() {
    let written = first_batch(STAND_IN, &stop().entries, vec![cancel(1), sell(2), sell(3)]).entries;
    let journal = |actor| {
        let bodies = written.iter().filter(|entry| entry.actor == actor).map(|entry| entry.body.clone());
        Run::following(actor, Head::genesis(actor), bodies.collect())
    };
    let mut peer: Draft<Op> = Draft::new(THIRD, Held::default());
    peer.accept_run(&journal(STAND_IN), None).expect("the entries are readable");
    assert_eq!(peer.arrived().len(), 1, "only the opening of the journal");
    peer.accept_run(&journal(STOPPED), None).expect("the entries are readable");
    let arrived = peer.arrived().iter().map(|entry| (entry.actor, entry.seq));
    let after_opening =
        written.iter().map(|entry| (entry.actor, entry.head.seq)).filter(|entry| *entry != (STAND_IN, 1));
    assert_eq!(arrived.skip(1).collect::<Vec<_>>(), after_opening.collect::<Vec<_>>());
}

#[test]
fn a_stand_in_that_has_handed_back_sells_no_copy_of_the_other_catalog() {
    let hand_back = Command::HandOver { journal: STOPPED, to: STOPPED };
    assert_writes(vec![hand_back.clone(), hand_back, sell(2)], &[(STOPPED, "handover")]);
}
