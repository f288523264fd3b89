//! Checks the shop's promises: compares the answers that customers got with the data of the replicas at the end.
//!
//! All functions are pure. They take time linear in the length of the ledger, except for logarithms and for the writes to
//! one list, which are few. Each file checks one promise. Exceptions to a promise are counted and reported.

mod agreement;
mod availability;
mod cards;
mod incarnations;
mod keys;
mod lists;
pub(crate) mod losses;
pub(crate) mod machine;
mod orders;
mod payments;
mod planned_stops;
mod service;
mod sessions;
mod stock;
#[cfg(test)]
mod testing;
pub(crate) mod waiting;

use crate::clerk;
use crate::closing::FinalState;
use crate::fault::{Replica, TimedFault};
use crate::inject::InjectedFault;
use crate::ledger::{Answer, Ask, Entry};
use crate::lists::ListEntry;
use crate::operator::Retirement;
use crate::wares::is_judged_apart;
use journal::ActorId;
use load_client::outcome::Check;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// The input of all checks.
#[derive(Clone, Debug)]
pub struct Case {
    /// All requests of customers and the operator, in the order of the answers.
    pub entries: Vec<Entry>,
    /// All requests about lists, in the order of the answers.
    pub lists: Vec<ListEntry>,
    /// The faults that were carried out.
    pub deeds: Vec<InjectedFault>,
    /// The runs of `catalog retire`, in order of time.
    pub retirements: Vec<Retirement>,
    /// The data of the replicas at the end.
    pub closing: FinalState,
    /// The namespace of the shop's order ids.
    pub namespace: Uuid,
    /// Length of the run, in whole seconds.
    pub seconds: usize,
    /// Seconds in which the whole machine stalled, which are not judged.
    pub stalled: BTreeSet<usize>,
}

/// A number that is reported, but breaks no promise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Count {
    /// What was counted.
    pub says: String,
    pub count: u64,
}

/// The result of all checks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    /// The promises, and whether each held.
    pub checks: Vec<Check>,
    pub counts: Vec<Count>,
}

/// Maximum examples of a broken promise in the report.
const MAX_EXAMPLES: usize = 3;

impl Verdict {
    /// Whether every promise held.
    pub fn holds(&self) -> bool {
        self.checks.iter().all(|check| check.held)
    }

    /// Adds a promise, which held if there are no `breaches`. `looked` says how much data was checked.
    fn check(&mut self, says: &str, breaches: &[String], looked: String) {
        let detail = if breaches.is_empty() {
            looked
        } else {
            let more = breaches.len().saturating_sub(MAX_EXAMPLES);
            let shown = breaches[..breaches.len().min(MAX_EXAMPLES)].join("; ");
            if more > 0 { format!("{shown}; and {more} more") } else { shown }
        };
        self.checks.push(Check { says: says.to_owned(), held: breaches.is_empty(), detail });
    }

    fn count(&mut self, says: &str, count: u64) {
        self.counts.push(Count { says: says.to_owned(), count });
    }
}

/// Checks every promise.
pub fn judge(case: &Case) -> Verdict {
    let mut verdict = Verdict::default();
    stock::judge(case, &mut verdict);
    orders::judge(case, &mut verdict);
    keys::judge(case, &mut verdict);
    sessions::judge(case, &mut verdict);
    agreement::judge(case, &mut verdict);
    availability::judge(case, &mut verdict);
    planned_stops::judge(case, &mut verdict);
    incarnations::judge(case, &mut verdict);
    lists::judge(case, &mut verdict);
    service::judge(case, &mut verdict);
    payments::judge(case, &mut verdict);
    waiting::judge(case, &mut verdict);
    cards::judge(case, &mut verdict);
    verdict
}

/// Time spans, with a fast search for an overlap.
#[derive(Debug)]
struct Spans(Vec<(u64, u64)>);

impl Spans {
    /// Creates the set from the beginnings and ends of the spans.
    fn new(mut spans: Vec<(u64, u64)>) -> Self {
        spans.sort_unstable();
        let mut latest = 0;
        for (_, to) in &mut spans {
            latest = latest.max(*to);
            // The latest end of all spans that began up to here; only this one matters for an overlap.
            *to = latest;
        }
        Self(spans)
    }

    /// Whether a span overlaps `from..=to`.
    fn meet(&self, from: u64, to: u64) -> bool {
        let begun = self.0.partition_point(|(begin, _)| *begin <= to);
        begun > 0 && self.0[begun - 1].1 >= from
    }
}

/// Maximum time from a customer's request to the purchase: 12 seconds after the frontend begins with it, and up to 5
/// seconds in which the frontend may be paused before. The rest is a margin for a busy machine.
const MAX_QUESTION_AGE_MS: u64 = 20_000;

/// The combined answers to all requests for one purchase.
#[derive(Clone, Debug, Default)]
struct Purchase {
    item: u32,
    quantity: u64,
    /// The order ids and numbers that were confirmed.
    confirmed: BTreeSet<(Uuid, u64)>,
    /// The first definite refusal.
    refused: Option<(u16, String)>,
    /// When that request began and ended.
    refusal_span: (u64, u64),
    /// Time of the last request without a definite answer.
    unanswered_ms: Option<u64>,
    /// Whether that request could still buy when the refused one was sent.
    in_doubt: bool,
}

impl Case {
    /// Returns all purchases by key.
    fn purchases(&self) -> BTreeMap<Uuid, Purchase> {
        let mut purchases: BTreeMap<Uuid, Purchase> = BTreeMap::new();
        for entry in &self.entries {
            let Ask::Buy { item, quantity, key } = entry.ask else { continue };
            let purchase = purchases.entry(key).or_default();
            (purchase.item, purchase.quantity) = (item, quantity.into());
            match &entry.answer {
                Answer::Bought { uuid, number, .. } => {
                    purchase.confirmed.insert((*uuid, *number));
                }
                Answer::No { status, says } if purchase.refused.is_none() => {
                    let can_still_buy = |unanswered| entry.at_ms < unanswered + MAX_QUESTION_AGE_MS;
                    purchase.in_doubt = purchase.unanswered_ms.is_some_and(can_still_buy);
                    purchase.refused = Some((*status, says.clone()));
                    purchase.refusal_span = (entry.at_ms, entry.at_ms + entry.took_ms);
                }
                Answer::No { .. } => {}
                _ => purchase.unanswered_ms = Some(entry.at_ms),
            }
        }
        purchases
    }

    /// Returns the losses of data of the replicas for which `of` holds, in order of time.
    fn losses(&self, of: impl Fn(Replica) -> bool) -> impl Iterator<Item = (Replica, &TimedFault)> {
        let spells = self.deeds.iter().map(|deed| &deed.spell).filter(|spell| spell.fault.loses_data());
        spells.filter_map(move |spell| spell.fault.replica().filter(|replica| of(*replica)).map(|at| (at, spell)))
    }

    /// Returns the catalog actors that made the sales of each order.
    fn stands_on(&self) -> BTreeMap<Uuid, BTreeSet<ActorId>> {
        let mut stands: BTreeMap<Uuid, BTreeSet<ActorId>> = BTreeMap::new();
        let journals = self.closing.orders.iter().flat_map(|view| view.journal.iter());
        for (order, at) in journals.filter_map(|entry| entry.body.placed()) {
            stands.entry(order).or_default().insert(at.actor);
        }
        stands
    }

    /// Returns the id of the order with this key. It is the same on every replica, and also known if no customer got an
    /// answer.
    fn order_of(&self, key: Uuid) -> Uuid {
        clerk::order_of(self.namespace, key)
    }

    /// Returns the title and units of each order that any order replica lists, except those that [`waiting`] and [`cards`] check.
    fn listed(&self) -> BTreeMap<Uuid, (u32, u64)> {
        let rows = self.closing.orders.iter().flat_map(|view| &view.rows);
        rows.filter(|row| !is_judged_apart(row.item)).map(|row| (row.uuid, (row.item, row.quantity))).collect()
    }
}
