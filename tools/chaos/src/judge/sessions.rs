//! Sessions: a customer who bought a book is never shown its count from before the purchase, and counts never rise again.
//!
//! This is checked on titles that only one customer buys and that are not delivered again. There the correct count has
//! exact limits: purchases that may have happened give the lower one, confirmed purchases the upper one. An answer that the
//! shop marks as possibly old may be old; it is counted.
//!
//! A count may be too high by the units of a sale that was lost with a catalog's data, until the operator retires the actor
//! that made it.
//!
//! A count may be too low by the units of an order that two catalogs sold while they were apart, until one of them takes
//! its sale back. The same happens if the first sale was shown and then lost with its catalog's data, and a retirement or
//! another catalog made it again.
//!
//! Each exception applies from its purchase on (`slack`).

mod slack;

use super::{Case, Verdict};
use crate::ledger::{Answer, Ask, Entry, Who};
use crate::wares;
use slack::Slacks;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

const OLD: &str = "after a purchase, the customer never sees an earlier count of the title";

/// What one customer knows about a title that only this customer buys.
#[derive(Default)]
struct CustomerKnowledge {
    /// Units of all orders that were confirmed so far.
    bought: u64,
    confirmed: BTreeSet<Uuid>,
    /// Units of purchases that may have happened.
    open: BTreeMap<Uuid, u64>,
    /// The lowest count so far that was not marked as old.
    shown: Option<u64>,
}

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let first_requests = slack::first_asked(case);
    let exceptions = Exceptions {
        lost: slack::lost_sales(case, &first_requests),
        taken_back: slack::taken_back(case, &first_requests),
        overtaken: slack::overtaken_by_loss(case),
        made_again: slack::made_again(case, &first_requests),
    };
    let mut knowledge_by_title: BTreeMap<(u32, u32), CustomerKnowledge> = BTreeMap::new();
    let (mut older, mut looked, mut marked) = (Vec::new(), 0_u64, 0);
    for entry in &case.entries {
        let Who::Customer(customer) = entry.who else { continue };
        let (Ask::Buy { item, .. } | Ask::Lookup { item } | Ask::Deliver { item, .. }) = entry.ask;
        if wares::owner(item) != Some(customer) {
            continue;
        }
        let stocked = case.closing.stock.get(&item).copied().unwrap_or(0);
        let knowledge = knowledge_by_title.entry((customer, item)).or_default();
        match (&entry.ask, &entry.answer) {
            (Ask::Buy { quantity, key, .. }, answer) => knowledge.record_purchase(*key, u64::from(*quantity), answer),
            (_, Answer::Left { stale: true, .. }) => marked += 1,
            (_, Answer::Left { count, .. }) => {
                looked += 1;
                let slack = exceptions.at(entry, item);
                older.extend(
                    knowledge
                        .check_count(*count, stocked, slack)
                        .map(|violation| describe(customer, entry, item, &violation)),
                );
            }
            _ => {}
        }
    }
    let Exceptions { lost, taken_back, overtaken, made_again } = exceptions;
    let twice = taken_back.values().map(slack::Slack::total).sum();
    verdict.check(OLD, &older, format!("{looked} lookups of titles with a single buyer"));
    verdict.count("units that were sold twice for one order while catalogs were separated, and taken back", twice);
    let units_of_own_titles = |slacks: &Slacks| -> u64 {
        slacks.iter().filter(|(item, _)| wares::owner(**item).is_some()).map(|(_, slack)| slack.total()).sum()
    };
    let says = "units by which a count may be too low: a catalog lost data during their purchase";
    verdict.count(says, units_of_own_titles(&overtaken));
    let says = "units by which a count may be too low: a retirement repeated their lost sale";
    verdict.count(says, units_of_own_titles(&made_again));
    verdict.count("lookups that the shop marked as possibly old", marked);
    let says = "units by which a count may be too high: their sale was lost with the data of a catalog";
    verdict.count(says, lost.iter().map(units_of_own_titles).max().unwrap_or(0));
}

/// The exceptions, by title.
struct Exceptions {
    /// One for each catalog, because a frontend may have asked either.
    lost: Vec<Slacks>,
    taken_back: Slacks,
    overtaken: Slacks,
    made_again: Slacks,
}

impl Exceptions {
    /// Returns by how many units the answer to this request may be wrong.
    fn at(&self, entry: &Entry, item: u32) -> Slack {
        let units = |of: &Slacks| of.get(&item).map_or(0, |slack| slack.during(entry.at_ms, entry.answered_ms()));
        let lost = self.lost.iter().map(units).max().unwrap_or(0);
        Slack { lost, twice: [&self.taken_back, &self.overtaken, &self.made_again].map(units).iter().sum() }
    }
}

/// The number of units by which a count may be wrong because of the exceptions.
#[derive(Clone, Copy)]
struct Slack {
    /// Too high: the sale was lost with a catalog's data.
    lost: u64,
    /// Too low: two sales were made for one order, and the second was not taken back yet, or never will be.
    twice: u64,
}

impl CustomerKnowledge {
    fn record_purchase(&mut self, key: Uuid, quantity: u64, answer: &Answer) {
        match answer {
            Answer::Bought { .. } => {
                self.open.remove(&key);
                if self.confirmed.insert(key) {
                    self.bought += quantity;
                }
            }
            Answer::No { .. } => {
                self.open.remove(&key);
            }
            _ => {
                if !self.confirmed.contains(&key) {
                    self.open.insert(key, quantity);
                }
            }
        }
    }

    /// Records a count that was shown. Returns an error text if it is wrong.
    fn check_count(&mut self, count: u64, stocked: u64, slack: Slack) -> Option<String> {
        let left = stocked.saturating_sub(self.bought);
        let least = left.saturating_sub(self.open.values().sum::<u64>() + slack.twice);
        let most = left + slack.lost;
        let before = self.shown;
        self.shown = Some(before.map_or(count, |before| before.min(count)));
        if count > most {
            return Some(format!("{count} left, expected at most {most}"));
        }
        if count < least {
            return Some(format!("{count} left, expected at least {least}"));
        }
        before
            .filter(|before| count > before + slack.twice + slack.lost)
            .map(|before| format!("{count} left, but an earlier answer said {before}"))
    }
}

fn describe(customer: u32, entry: &Entry, item: u32, reason: &str) -> String {
    let ms = entry.at_ms;
    format!("customer {customer} at {} after {}.{:03} s, title {item}: {reason}", entry.of, ms / 1000, ms % 1000)
}

#[cfg(test)]
mod tests {
    use super::OLD;
    use crate::fault::{Fault, Replica, TimedFault};
    use crate::inject::{InjectedFault, Outcome};
    use crate::judge::Case;
    use crate::judge::testing::{Story, breaks, holds};
    use crate::operator::Retirement;
    use stock::Op;

    const OWN: u32 = 1_001;

    impl Case {
        /// Lets catalog A lose its last sale, which a retirement makes again.
        fn lose_last_sale(&mut self) {
            let fault = Fault::OldData { replica: Replica::CatalogA, age_ms: 1 };
            self.deeds =
                vec![InjectedFault { spell: TimedFault { fault, from_ms: 250, to_ms: 260 }, result: Outcome::Done }];
            for view in &mut self.closing.catalogs {
                view.journal.last_mut().expect("a sale").actor = journal::ActorId::from_bits(2);
            }
        }

        fn retire_lost_data(&mut self, done: bool) {
            let (replicas, says) = ([Replica::CatalogA].into(), String::new());
            self.retirements = vec![Retirement { replicas, from_ms: 5_000, to_ms: 6_000, done, says }];
        }
    }

    #[test]
    fn a_count_that_has_one_s_own_purchases_in_it_is_right() {
        let case = Story::new(10, |story| {
            story.sells(OWN, 2);
            story.shows(OWN, 8);
            story.sells(OWN, 1);
            story.shows(OWN, 7);
        });
        holds(&case.case());
    }

    #[test]
    fn a_count_from_before_one_s_own_purchase_is_found_out() {
        let case = Story::new(10, |story| {
            story.sells(OWN, 2);
            story.shows(OWN, 9);
        });
        breaks(&case.case(), OLD, "9 left, expected at most 8");
    }

    #[test]
    fn an_uncertain_purchase_may_be_visible_or_not_but_must_not_disappear_again() {
        let case = Story::new(10, |story| {
            story.sells(OWN, 1);
            story.hears_nothing();
            story.shows(OWN, 10);
            story.shows(OWN, 9);
            story.shows(OWN, 9);
        });
        holds(&case.case());
        let case = Story::new(10, |story| {
            story.sells(OWN, 1);
            story.hears_nothing();
            story.shows(OWN, 9);
            story.shows(OWN, 10);
        });
        breaks(&case.case(), OLD, "10 left, but an earlier answer said 9");
    }

    #[test]
    fn a_count_that_is_too_low_is_found_out() {
        let case = Story::new(10, |story| {
            story.sells(OWN, 1);
            story.shows(OWN, 5);
        });
        breaks(&case.case(), OLD, "5 left, expected at least 9");
    }

    #[test]
    fn count_marked_stale_is_reported_but_no_breach() {
        let case = Story::new(10, |story| {
            story.sells(OWN, 2);
            story.shows_as_old(OWN, 10);
        });
        let verdict = holds(&case.case());
        assert!(verdict.counts.iter().any(|count| count.says.contains("possibly old") && count.count == 1));
    }
    #[test]
    fn a_count_that_is_too_low_by_a_sale_that_is_taken_back_is_right() {
        let mut case = Story::new(10, |story| {
            story.sells(OWN, 2);
            story.shows(OWN, 7);
            story.shows(OWN, 8);
        })
        .case();
        breaks(&case, OLD, "7 left, expected at least 8");
        let again = case.closing.catalogs[0].journal.last().expect("a sale").body.clone();
        let order = again.order().expect("a sale is of an order");
        let journal = &mut case.closing.catalogs[0].journal;
        for (seq, body) in [(2, again), (3, Op::Void { order })] {
            journal.push(crate::closing::Entry { actor: journal::ActorId::from_bits(2), seq, body });
        }
        holds(&case);
    }

    #[test]
    fn low_count_is_excused_only_by_purchases_during_data_loss() {
        let mut case = Story::new(10, |story| {
            story.sells(OWN, 2);
            story.shows(OWN, 7);
        })
        .case();
        let bought = case.entries[1].at_ms;
        let mut loss = |replica: Replica, from_ms: u64| {
            let spell = TimedFault { fault: Fault::OldData { replica, age_ms: 1 }, from_ms, to_ms: from_ms + 50 };
            case.deeds = vec![InjectedFault { spell, result: Outcome::Done }];
            let checks = crate::judge::judge(&case).checks;
            checks.into_iter().find(|check| check.says == OLD).expect("it is judged").held
        };
        assert!(loss(Replica::CatalogB, bought + 5));
        assert!(!loss(Replica::CatalogB, bought + 20), "it was bought by then");
        assert!(!loss(Replica::OrderB, bought + 5), "an order replica sells nothing");
    }

    #[test]
    fn lost_sale_explains_a_low_count_only_after_retirement() {
        let shows_too_few_at = |ms: u64| {
            let mut case = Story::new(10, |story| {
                story.sells(OWN, 3);
                story.shows(OWN, 6);
            })
            .case();
            case.entries.last_mut().expect("a look").at_ms = ms;
            case.lose_last_sale();
            case.retire_lost_data(true);
            let checks = crate::judge::judge(&case).checks;
            checks.into_iter().find(|check| check.says == OLD).expect("it is judged").held
        };
        assert!(shows_too_few_at(60_000));
        assert!(!shows_too_few_at(4_000));
    }

    #[test]
    fn lost_sale_explains_a_high_count_only_until_retirement() {
        let holds_when_shown_after = |ms: u64, retired: bool| {
            let mut case = Story::new(10, |story| {
                story.sells(OWN, 3);
                story.shows(OWN, 8);
            })
            .case();
            case.entries.last_mut().expect("a look").at_ms = ms;
            case.lose_last_sale();
            case.retire_lost_data(retired);
            let checks = crate::judge::judge(&case).checks;
            checks.into_iter().find(|check| check.says == OLD).expect("it is judged").held
        };
        assert!(holds_when_shown_after(300, true));
        assert!(!holds_when_shown_after(60_000, true));
        assert!(holds_when_shown_after(60_000, false));
    }

    #[test]
    fn high_count_is_excused_by_a_lost_sale_and_no_more() {
        let story = |shown| {
            let mut case = Story::new(10, |story| {
                story.sells(OWN, 3);
                story.shows(OWN, shown);
            })
            .case();
            let loses = |view: &mut crate::closing::CatalogView| assert!(view.journal.pop().is_some());
            case.closing.catalogs.iter_mut().for_each(loses);
            let checks = crate::judge::judge(&case).checks;
            checks.into_iter().find(|check| check.says == OLD).expect("it is judged").held
        };
        assert_eq!((story(8), story(9)), (true, false));
    }
}
