//! Histories of lists that keep every promise, and the same histories with one error each.

use super::served::SERVED;
use super::{OFF, PUT};
use crate::closing::CartView;
use crate::fault::{Caller, Fault, Link, LinkFault, Replica, TimedFault};
use crate::inject::{InjectedFault, Outcome};
use crate::judge::Case;
use crate::judge::testing::{Story, breaks, holds};
use crate::lists::{ListAnswer, ListAsk, ListEntry, Put, Seen};
use crdt::{Actor, CounterMap, Line};
use std::collections::BTreeSet;
use uuid::Uuid;

const LIST: Uuid = Uuid::from_u128(77);
const GATEWAY: Actor = Actor::from_bits(1);
/// Time between two requests.
const REQUEST_INTERVAL_MS: u64 = 100;

/// The history of one list, with its real CRDT state.
struct History {
    state: CounterMap,
    entries: Vec<ListEntry>,
}

fn set(items: &[&str]) -> BTreeSet<String> {
    items.iter().map(|&item| item.to_owned()).collect()
}

impl History {
    /// Starts a history in which the list was created.
    fn begins() -> Self {
        let mut history = Self { state: CounterMap::new(), entries: Vec::new() };
        let seen = history.sees();
        history.says(ListAsk::Make, ListAnswer::Stored { list: LIST, seen, acks: 3 });
        history
    }

    fn says(&mut self, ask: ListAsk, answer: ListAnswer) {
        let at_ms = self.entries.len() as u64 * REQUEST_INTERVAL_MS;
        self.entries.push(ListEntry { writer: 0, of: Replica::Frontend, at_ms, took_ms: 10, ask, answer });
    }

    fn sees(&self) -> Seen {
        Seen {
            items: self.state.lines().into_keys().collect(),
            context: self.state.context(),
            signature: String::new(),
        }
    }

    fn reads(&mut self) -> Seen {
        let seen = self.sees();
        self.says(ListAsk::Read { list: LIST }, ListAnswer::Shown(seen.clone()));
        seen
    }

    /// Adds a write that `acks` replicas acknowledged.
    fn puts(&mut self, saw: Option<&Seen>, items: &[&str], acks: u64) -> Put {
        let put =
            Put { list: LIST, adds: (*items.last().expect("one")).to_owned(), items: set(items), saw: saw.cloned() };
        self.happens(&put);
        let answer = ListAnswer::Stored { list: LIST, seen: self.sees(), acks };
        self.says(ListAsk::Put(put.clone()), answer);
        put
    }

    fn happens(&mut self, put: &Put) {
        let context = put.saw.as_ref().map_or_default(|seen| seen.context.clone());
        let lines = put.items.iter().map(|item| (item.clone(), Line::from_count(1))).collect();
        self.state.put(GATEWAY, &context, &lines, 1).expect("an edit");
    }

    /// Removes the answer to the last request.
    fn hears_nothing(&mut self) {
        self.entries.last_mut().expect("a question").answer = ListAnswer::Unknown { says: "no answer".to_owned() };
    }

    /// Returns the input of the checks, with replicas that store the correct state.
    fn case(self) -> Case {
        let shown: Vec<String> = self.state.lines().into_keys().collect();
        let shown: Vec<&str> = shown.iter().map(String::as_str).collect();
        self.case_with(&shown)
    }

    /// Returns the input of the checks, with replicas that store these items.
    fn case_with(self, shown: &[&str]) -> Case {
        let mut case = Story::new(100, |story| story.sells(1, 80)).case();
        let view = |replica| CartView { replica, lists: [(LIST, set(shown))].into() };
        (case.lists, case.closing.carts) = (self.entries, Replica::CARTS.map(view).into());
        case
    }
}

#[test]
fn puts_and_informed_removals_pass() {
    let mut history = History::begins();
    history.puts(None, &["0-0"], 3);
    let seen = history.reads();
    history.puts(Some(&seen), &["0-0", "0-1"], 2);
    history.puts(Some(&seen), &["1-0"], 1);
    history.puts(None, &["2-0"], 3);
    let case = history.case();
    assert_eq!(case.closing.carts[0].lists[&LIST], set(&["0-0", "0-1", "1-0", "2-0"]), "concurrent adds stay");
    holds(&case);
}

#[test]
fn a_lost_acknowledgement_is_found_out_also_at_one_replica_alone() {
    let mut history = History::begins();
    history.puts(None, &["0-0"], 1);
    let seen = history.reads();
    history.puts(Some(&seen), &["0-0", "0-1"], 2);
    breaks(&history.case_with(&["0-0"]), PUT, "0-1, added by writer 0 at frontend after 0.300 s");
    let mut history = History::begins();
    history.puts(None, &["0-0"], 3);
    let mut case = history.case();
    holds(&case);
    case.closing.carts[1].lists.insert(LIST, set(&[]));
    breaks(&case, PUT, "at cartB");
    case.closing.carts[1].lists.remove(&LIST);
    breaks(&case, PUT, "was created, but cartB lacks it");
}

#[test]
fn an_answer_that_lacks_what_was_put_is_found_out() {
    let mut history = History::begins();
    history.puts(None, &["0-0", "0-1"], 3);
    let Some(ListAnswer::Stored { seen, .. }) = history.entries.last_mut().map(|entry| &mut entry.answer) else {
        panic!("it was stored")
    };
    seen.items.remove("0-0");
    breaks(&history.case(), PUT, "lacks items of this write");
}

#[test]
fn leaving_out_what_one_had_not_seen_takes_nothing_off() {
    let mut history = History::begins();
    let before = history.reads();
    history.puts(None, &["0-0"], 3);
    history.puts(Some(&before), &["1-0"], 3);
    breaks(&history.case_with(&["1-0"]), PUT, "0-0");
    // The writer had seen one write of the item, but not the concurrent other one.
    let mut history = History::begins();
    history.puts(None, &["0-0"], 3);
    let seen = history.reads();
    history.puts(Some(&seen), &["0-0", "1-0"], 3);
    history.puts(Some(&seen), &["2-0"], 3);
    breaks(&history.case_with(&["1-0", "2-0"]), PUT, "0-0, added by writer 0 at frontend after 0.300 s");
}

#[test]
fn an_item_that_comes_back_is_found_out_unless_it_was_put_on_again_meanwhile() {
    let mut history = History::begins();
    history.puts(None, &["0-0"], 3);
    let seen = history.reads();
    history.puts(Some(&seen), &["1-0"], 2);
    breaks(&history.case_with(&["0-0", "1-0"]), OFF, "0-0, which was removed");
    let mut history = History::begins();
    history.puts(None, &["0-0"], 3);
    let seen = history.reads();
    history.puts(Some(&seen), &["1-0"], 2);
    history.puts(Some(&seen), &["0-0", "2-0"], 2);
    holds(&history.case());
}

/// Adds a fault that cuts customers off, so that missing answers break no promise.
fn with_customers_cut_off(mut case: Case) -> Case {
    let links = vec![Link { from: Caller::Customers, to: Replica::Frontend }];
    case.deeds = vec![done(Fault::Links { links, trouble: LinkFault::Blackhole }, 0, 1_000)];
    case
}

#[test]
fn a_write_without_an_answer_may_have_happened_or_not_until_it_is_seen() {
    for shown in [&["0-0"][..], &[]] {
        let mut history = History::begins();
        history.puts(None, &["0-0"], 3);
        history.hears_nothing();
        holds(&with_customers_cut_off(history.case_with(shown)));
    }
    // What such a write removed may be missing too.
    let mut history = History::begins();
    history.puts(None, &["0-0"], 3);
    let seen = history.reads();
    history.puts(Some(&seen), &["1-0"], 3);
    history.hears_nothing();
    holds(&with_customers_cut_off(history.case_with(&["1-0"])));
    let mut history = History::begins();
    history.puts(None, &["0-0"], 3);
    history.hears_nothing();
    let seen = history.reads();
    history.puts(Some(&seen), &["1-0"], 3);
    breaks(&history.case_with(&["0-0", "1-0"]), OFF, "0-0");
}

#[test]
fn an_item_that_was_never_written_is_reported_at_the_end_and_when_it_is_shown() {
    let mut history = History::begins();
    history.puts(None, &["0-0"], 3);
    breaks(&history.case_with(&["0-0", "9-9"]), OFF, "9-9, which no writer added");
    let mut history = History::begins();
    history.puts(None, &["0-0"], 3);
    let early = Seen { items: set(&["0-1"]), context: history.state.context(), ..Seen::default() };
    history.says(ListAsk::Read { list: LIST }, ListAnswer::Shown(early));
    history.puts(None, &["0-1"], 3);
    breaks(&history.case(), OFF, "0-1 was shown");
    // A refused write did not happen.
    let mut history = History::begins();
    history.puts(None, &["0-0"], 3);
    history.entries.last_mut().expect("a write").answer = ListAnswer::Refused { status: 422, says: "no".to_owned() };
    breaks(&history.case_with(&["0-0"]), OFF, "0-0, which no writer added");
}

fn done(fault: Fault, from_ms: u64, to_ms: u64) -> InjectedFault {
    InjectedFault { spell: TimedFault { fault, from_ms, to_ms }, result: Outcome::Done }
}

#[test]
fn only_writes_on_a_single_replica_may_be_lost() {
    let lost = done(Fault::OldData { replica: Replica::CartA, age_ms: 2_000 }, 1_000, 1_500);
    for (acks, holding) in [(1, true), (2, false)] {
        let mut history = History::begins();
        history.puts(None, &["0-0"], acks);
        let mut case = history.case_with(&[]);
        case.deeds = vec![lost.clone()];
        if holding {
            let verdict = holds(&case);
            assert!(verdict.counts.iter().any(|count| count.says.contains("lost data") && count.count == 1));
        } else {
            breaks(&case, PUT, "0-0");
        }
    }
}

#[test]
fn reads_survive_one_faulty_replica_and_writes_two() {
    let case = |ask: fn(&mut History), deeds: &[InjectedFault]| {
        let mut history = History::begins();
        for _ in 0..20 {
            history.puts(None, &["0-0"], 3);
        }
        ask(&mut history);
        history.hears_nothing();
        let mut case = history.case_with(&["0-0"]);
        case.deeds = deeds.to_vec();
        case
    };
    let reads: fn(&mut History) = |history| drop(history.reads());
    let puts: fn(&mut History) = |history| drop(history.puts(None, &["0-0"], 3));
    let paused = done(Fault::Pause(Replica::CartA), 1_000, 3_000);
    let cut = Fault::Links { links: vec![Link::between(Replica::Frontend, Replica::CartB)], trouble: LinkFault::Cut };
    let two = [paused.clone(), done(cut, 1_500, 3_000)];
    let away = Link { from: Caller::Customers, to: Replica::Frontend };
    let away = [done(Fault::Links { links: vec![away], trouble: LinkFault::Blackhole }, 1_500, 3_000)];
    breaks(&case(reads, &[paused]), SERVED, "reading");
    holds(&case(reads, &two));
    breaks(&case(puts, &two), SERVED, "adding 0-0");
    holds(&case(puts, &away));
}

#[test]
fn a_list_that_one_replica_alone_has_may_be_unknown_to_the_others() {
    for (acks, holding) in [(1, true), (2, false)] {
        let mut history = History::begins();
        history.entries[0].answer = ListAnswer::Stored { list: LIST, seen: history.sees(), acks };
        let unknown = ListAnswer::Refused { status: 404, says: "no such list".to_owned() };
        history.says(ListAsk::Read { list: LIST }, unknown);
        let case = history.case();
        if holding { drop(holds(&case)) } else { breaks(&case, SERVED, "404 no such list") }
    }
}
