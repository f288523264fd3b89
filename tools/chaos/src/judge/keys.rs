//! Exactly once: all requests with one key lead to one order, and a customer whose purchase was refused has no order.
//!
//! Two exceptions are counted and not judged. A request without an answer can still buy, for a limited time, when the same
//! key is sent again to another frontend and refused there. And a catalog that is cut off knows neither of a delivery at its
//! peer, nor of the sales from it, so it answers their repetitions with "sold out".

use super::{Case, Purchase, Verdict};
use crate::fault::{Fault, Link, Replica, TimedFault};
use crate::ledger::Ask;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

const ONE_ORDER_PER_KEY: &str = "all requests with one key lead to one order";
const REFUSAL_IS_FINAL: &str = "a refused purchase has no order, and a confirmed one is never refused";
const ORDER_WAS_REQUESTED: &str = "every order belongs to a request of a customer";
/// Time in which a catalog catches up after its link has come back.
const CATCH_UP_MS: u64 = 1_000;

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let (purchases, listed) = (case.purchases(), case.listed());
    let mut keys_of: BTreeMap<Uuid, Uuid> = BTreeMap::new();
    let (mut twice, mut denied, mut unsure, mut late, mut unaware) = (Vec::new(), Vec::new(), 0, 0, 0);
    let mut seen = BTreeSet::new();
    for (key, purchase) in &purchases {
        let order = case.order_of(*key);
        seen.insert(order);
        let ids: BTreeSet<Uuid> = purchase.confirmed.iter().map(|(uuid, _)| *uuid).collect();
        if ids.len() > 1 || ids.iter().any(|uuid| *uuid != order) {
            twice.push(format!("key {key} led to order {ids:?}, expected {order}"));
        }
        for uuid in ids {
            if let Some(other) = keys_of.insert(uuid, *key).filter(|other| other != key) {
                twice.push(format!("order {uuid} was confirmed for two keys, {other} and {key}"));
            }
        }
        match &purchase.refused {
            Some(_) if !purchase.confirmed.is_empty() && missed_a_delivery(case, purchase) => unaware += 1,
            Some((status, says)) if !purchase.confirmed.is_empty() => {
                denied.push(format!("key {key} was confirmed, but also refused: {status} {says}"));
            }
            Some(_) if listed.contains_key(&order) && purchase.in_doubt => late += 1,
            Some((status, says)) if listed.contains_key(&order) => {
                denied.push(format!("key {key} was refused, but its order exists: {status} {says}"));
            }
            None if purchase.confirmed.is_empty() => unsure += 1,
            _ => {}
        }
    }
    let strange: Vec<String> = listed
        .keys()
        .filter(|order| !seen.contains(order))
        .map(|order| format!("order {order} belongs to no request"))
        .collect();
    let looked = format!("{} keys, {} requests", purchases.len(), case.entries.len());
    verdict.check(ONE_ORDER_PER_KEY, &twice, looked.clone());
    verdict.check(REFUSAL_IS_FINAL, &denied, looked);
    verdict.check(ORDER_WAS_REQUESTED, &strange, format!("{} orders", listed.len()));
    verdict.count("refused purchases that succeeded through an earlier request that was still under way", late);
    verdict.count("repeated purchases that were refused by a catalog which was cut off from a delivery", unaware);
    verdict.count("purchases without a definite answer", unsure);
}

/// Whether the link between the catalogs had a fault from a delivery of the title until the refusal.
fn missed_a_delivery(case: &Case, purchase: &Purchase) -> bool {
    let (began_ms, ended_ms) = purchase.refusal_span;
    let between =
        [Link::between(Replica::CatalogA, Replica::CatalogB), Link::between(Replica::CatalogB, Replica::CatalogA)];
    let separates = |fault: &Fault| matches!(fault, Fault::Links { links, trouble } if !trouble.is_bearable() && between.iter().any(|link| links.contains(link)));
    let has_delivery = |spell: &TimedFault| {
        let deliveries =
            case.entries.iter().filter(|entry| matches!(entry.ask, Ask::Deliver { item, .. } if item == purchase.item));
        deliveries.map(|entry| entry.at_ms).any(|at_ms| (spell.from_ms..spell.to_ms.min(ended_ms)).contains(&at_ms))
    };
    let mut spells = case.deeds.iter().map(|deed| &deed.spell);
    spells.any(|spell| separates(&spell.fault) && began_ms <= spell.to_ms + CATCH_UP_MS && has_delivery(spell))
}

#[cfg(test)]
mod tests {
    use super::{ONE_ORDER_PER_KEY, ORDER_WAS_REQUESTED, REFUSAL_IS_FINAL};
    use crate::fault::{Fault, Link, LinkFault, Replica, TimedFault};
    use crate::inject::{InjectedFault, Outcome};
    use crate::judge::MAX_QUESTION_AGE_MS;
    use crate::judge::testing::{Story, breaks, holds};
    use crate::ledger::Answer;
    use uuid::Uuid;

    #[test]
    fn the_same_answer_to_the_same_key_is_as_it_should_be() {
        let case = Story::new(10, |story| {
            story.sells(1, 2);
            story.asks_again();
        });
        holds(&case.case());
    }

    #[test]
    fn a_key_that_became_two_orders_is_found_out() {
        let mut case = Story::new(10, |story| story.sells(1, 2)).case();
        let mut again = case.entries[0].clone();
        again.answer = Answer::Bought { uuid: Uuid::from_u128(77), number: 5, copies: 1 };
        case.entries.push(again);
        breaks(&case, ONE_ORDER_PER_KEY, "expected");
    }

    #[test]
    fn refusal_after_a_confirmation_of_the_same_key_is_detected() {
        let mut case = Story::new(10, |story| story.sells(1, 2)).case();
        let mut again = case.entries[0].clone();
        again.answer = Answer::No { status: 404, says: "sold out".to_owned() };
        case.entries.push(again);
        breaks(&case, REFUSAL_IS_FINAL, "was confirmed, but also refused: 404");
    }

    #[test]
    fn refusal_of_a_repetition_is_excused_only_if_the_catalogs_were_separated_since_a_delivery() {
        let case = |from_ms| {
            let story = Story::new(10, |story| {
                story.shows(1, 10);
                story.takes_in(1, 5);
                story.sells(1, 1);
                story.asks_again();
            });
            let mut case = story.case();
            case.entries[3].answer = Answer::No { status: 404, says: "sold out".to_owned() };
            let links = vec![Link::between(Replica::CatalogA, Replica::CatalogB)];
            let spell = TimedFault { fault: Fault::Links { links, trouble: LinkFault::Cut }, from_ms, to_ms: 400 };
            case.deeds = vec![InjectedFault { spell, result: Outcome::Done }];
            case
        };
        holds(&case(50));
        breaks(&case(150), REFUSAL_IS_FINAL, "was confirmed, but also refused");
    }

    #[test]
    fn a_no_whose_order_is_there_is_found_out() {
        let mut case = Story::new(10, |story| story.sells(1, 2)).case();
        case.entries[0].answer = Answer::No { status: 404, says: "sold out".to_owned() };
        breaks(&case, REFUSAL_IS_FINAL, "but its order exists");
    }

    #[test]
    fn refusal_that_overtook_a_request_is_reported_but_no_breach() {
        let mut case = Story::new(10, |story| story.sells(1, 2)).case();
        let mut earlier = case.entries[0].clone();
        earlier.answer = Answer::Silence { says: "no answer in time".to_owned() };
        case.entries[0].answer = Answer::No { status: 404, says: "sold out".to_owned() };
        case.entries.insert(0, earlier);
        let verdict = holds(&case);
        assert!(verdict.counts.iter().any(|count| count.says.contains("still under way") && count.count == 1));
        // Too late for the earlier request to buy.
        case.entries[1].at_ms += MAX_QUESTION_AGE_MS;
        breaks(&case, REFUSAL_IS_FINAL, "but its order exists");
        case.entries[1].at_ms -= MAX_QUESTION_AGE_MS;
        // In the opposite order, no earlier request was under way when the purchase was refused.
        case.entries.swap(0, 1);
        breaks(&case, REFUSAL_IS_FINAL, "but its order exists");
    }

    #[test]
    fn an_order_out_of_nowhere_is_found_out() {
        let mut case = Story::new(10, |story| story.sells(1, 2)).case();
        case.entries.remove(0);
        breaks(&case, ORDER_WAS_REQUESTED, "belongs to no request");
    }

    #[test]
    fn unconfirmed_order_is_reported_but_no_breach() {
        let mut case = Story::new(10, |story| story.sells(1, 2)).case();
        case.entries[0].answer = Answer::Silence { says: "no answer in time".to_owned() };
        let verdict = holds(&case);
        assert!(
            verdict.counts.iter().any(|count| count.says.contains("without a definite answer") && count.count == 1)
        );
    }
}
