//! Payments with a gift card at the counter, when a till sends one key more than once.

use domain::OperatorName;
use domain::balance::{BalanceChange, BalanceEntry, BalanceId, BalanceRefusal, BlockReason, Card, CardOrigin};
use domain::balance::{DrawId, Purpose};
use domain::gift_card::CardCode;
use std::collections::{BTreeSet, HashSet};
use stock::{BalanceWrite, Balances};
use uuid::Uuid;

const CARD: BalanceId = BalanceId(Uuid::nil());

/// The cents that are left.
type Answer = Result<u64, BalanceRefusal>;

/// A card of 1,000 cents, and a clock.
struct Counter {
    balances: Balances,
    now_ms: u64,
}

impl Counter {
    fn new() -> Self {
        let ending = CardCode::from_own("BOOKS2027CARD0042").expect("a code").ending();
        let origin = CardOrigin::Sold;
        let card = Card { cents: 1000, ending, origin, order: None, first_order: None, expires_ms: None, form: None };
        let mut counter = Self { balances: Balances::default(), now_ms: 1_000_000 };
        counter.change(BalanceChange::Open(card)).expect("the card takes it");
        counter
    }

    fn change(&mut self, change: BalanceChange) -> Answer {
        self.request(change, None)
    }

    fn request(&mut self, change: BalanceChange, known_pause_ms: Option<u64>) -> Answer {
        let entry = self.balances.decide(CARD, change, known_pause_ms, &OperatorName::default(), self.now_ms)?;
        let write = entry.as_ref().map(|entry| self.balances.describe_write(entry));
        if let Some(entry) = &entry {
            self.balances.apply(entry);
        }
        self.balances.confirm(CARD, change, write, self.now_ms).map(|balance| balance.remaining_cents())
    }

    /// What a frontend adds to a till's request that arrives now.
    fn pause(&self, receipt: u128) -> u64 {
        self.balances.draws.get(&(CARD, draw(receipt))).map_or(0, |totals| totals.paused_ms)
    }

    fn pay(&mut self, receipt: u128, total: u64) -> Answer {
        self.request(payment(receipt, total), Some(self.pause(receipt)))
    }

    /// Has a payment refused, and then makes it possible.
    fn refuse_while_blocked(&mut self, receipt: u128) {
        self.change(BalanceChange::BlockFor(BlockReason::Lost)).expect("the card takes it");
        assert_eq!(self.pay(receipt, 400), Err(BalanceRefusal::Blocked));
        self.change(BalanceChange::Unblock).expect("the card takes it");
    }

    fn refund(&mut self, receipt: u128, total: u64) {
        self.change(BalanceChange::Return { draw: draw(receipt), total, purpose: Purpose::Counter })
            .expect("the card takes it");
    }
}

const fn draw(receipt: u128) -> DrawId {
    DrawId(Uuid::from_u128(receipt))
}

const fn payment(receipt: u128, total: u64) -> BalanceChange {
    BalanceChange::Take { draw: draw(receipt), total, purpose: Purpose::Counter, max_uses: None }
}

#[test]
fn a_refused_payment_needs_a_till_that_comes_back_after_a_minute() {
    let mut counter = Counter::new();
    counter.refuse_while_blocked(1);
    assert_eq!(counter.pay(2, 100), Ok(900), "other receipts don't wait");

    counter.now_ms += domain::DAY_MS;
    assert_eq!(counter.pay(1, 400), Err(BalanceRefusal::TooSoon(60)));
    counter.now_ms += 59_999;
    assert_eq!(counter.pay(1, 400), Err(BalanceRefusal::TooSoon(1)));
    counter.now_ms += 1;
    assert_eq!([counter.pay(1, 400), counter.pay(1, 400)], [Ok(500); 2]);
}

#[test]
fn a_request_that_reached_the_shop_before_the_pause_never_takes_a_refused_payment() {
    let mut counter = Counter::new();
    counter.refuse_while_blocked(1);
    assert!(counter.pay(1, 400).is_err());
    let earlier_pause = counter.pause(1);
    counter.refuse_while_blocked(1);

    for known_pause_ms in [None, Some(0), Some(earlier_pause), None] {
        counter.now_ms += domain::DAY_MS;
        assert!(matches!(counter.request(payment(1, 400), known_pause_ms), Err(BalanceRefusal::TooSoon(_))));
    }
    assert_eq!(counter.pay(1, 400), Ok(600));
}

#[test]
fn a_final_refusal_stops_smaller_amounts_too() {
    let mut counter = Counter::new();
    assert_eq!(counter.change(payment(1, 1200)), Err(BalanceRefusal::Short(1000)));
    assert!(matches!(counter.change(payment(1, 800)), Err(BalanceRefusal::TooSoon(_))));
    assert_eq!(counter.pay(1, 800), Ok(200), "a till that reuses keys does not wait");
}

#[test]
fn a_refusal_ends_the_pause_although_the_clock_has_gone_back() {
    let mut counter = Counter::new();
    counter.refuse_while_blocked(1);
    assert!(counter.pay(1, 400).is_err());
    counter.now_ms -= 5_000;
    counter.refuse_while_blocked(1);
    counter.now_ms += domain::DAY_MS;
    assert_eq!(counter.pay(1, 400), Err(BalanceRefusal::TooSoon(60)));
}

#[test]
fn a_till_is_told_the_current_reason_and_no_amount_that_it_was_refused_passes_at_once() {
    let mut counter = Counter::new();
    assert_eq!(counter.pay(1, 900), Ok(100));
    assert_eq!(counter.pay(2, 300), Err(BalanceRefusal::Short(100)));
    counter.refund(1, 500);
    assert_eq!(counter.pay(2, 750), Err(BalanceRefusal::Short(600)));
    counter.now_ms += 10;
    assert_eq!(counter.pay(2, 300), Err(BalanceRefusal::TooSoon(60)));

    counter.change(BalanceChange::BlockFor(BlockReason::Lost)).expect("the card takes it");
    assert_eq!(counter.pay(2, 100), Err(BalanceRefusal::Blocked));
    counter.change(BalanceChange::Unblock).expect("the card takes it");
    counter.now_ms += 10;
    assert_eq!(counter.pay(2, 100), Err(BalanceRefusal::TooSoon(60)));
    assert_eq!(counter.pay(2, 750), Err(BalanceRefusal::Short(600)));
}

/// The steps of `catalog/src/balances.rs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum CatalogStep {
    Decide,
    Spread,
    ReadAgain,
    Confirm,
    Done(Result<(), BalanceRefusal>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Attempt {
    receipt: u128,
    catalog: usize,
    step: CatalogStep,
    change: BalanceChange,
    write: Option<BalanceWrite>,
}

/// Two catalogs that both decide about payments of 600 cents.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Race {
    journals: [Vec<BalanceEntry>; 2],
    /// How many of the other's entries each catalog has.
    copies: [usize; 2],
    attempts: Vec<Attempt>,
}

impl Race {
    fn view(&self, catalog: usize, copies: usize) -> Counter {
        let mut counter = Counter::new();
        for entry in self.journals[catalog].iter().chain(&self.journals[1 - catalog][..copies]) {
            counter.balances.apply(entry);
        }
        counter
    }

    /// Returns the state after the next step of an attempt. The first catalog may have a list of replicas without the second.
    fn after(&self, index: usize, is_one_sided: bool) -> Option<Self> {
        let (mut next, mut attempt) = (self.clone(), self.attempts[index]);
        let (me, peer, change) = (attempt.catalog, 1 - attempt.catalog, attempt.change);
        let Counter { balances, now_ms } = self.view(me, self.copies[me]);
        attempt.step = match attempt.step {
            CatalogStep::Decide => match balances.decide(CARD, change, None, &OperatorName::default(), now_ms) {
                Ok(entry) => {
                    attempt.write = entry.as_ref().map(|entry| balances.describe_write(entry));
                    next.journals[me].extend(entry);
                    if is_one_sided && me == 0 { CatalogStep::Confirm } else { CatalogStep::Spread }
                }
                Err(refusal) => CatalogStep::Done(Err(refusal)),
            },
            CatalogStep::Spread => {
                next.copies[peer] = self.journals[me].len();
                CatalogStep::ReadAgain
            }
            CatalogStep::ReadAgain => {
                next.copies[me] = self.journals[peer].len();
                CatalogStep::Confirm
            }
            CatalogStep::Confirm => {
                let answer = balances.confirm(CARD, change, attempt.write, now_ms).map(drop);
                match attempt.write.zip(answer.err()).and_then(|(write, refusal)| write.withdrawal(refusal)) {
                    Some(change) => {
                        attempt.change = change;
                        CatalogStep::Decide
                    }
                    None => CatalogStep::Done(answer),
                }
            }
            CatalogStep::Done(_) => return None,
        };
        next.attempts[index] = attempt;
        Some(next)
    }

    /// Returns all ends of these attempts, each a receipt and a catalog.
    fn ends(attempts: &[(u128, usize)], is_one_sided: bool) -> Vec<Self> {
        let attempt = |&(receipt, catalog)| Attempt {
            receipt,
            catalog,
            step: CatalogStep::Decide,
            change: payment(receipt, 600),
            write: None,
        };
        let attempts = attempts.iter().map(attempt).collect();
        let mut open = vec![Self { journals: [vec![], vec![]], copies: [0; 2], attempts }];
        let (mut seen, mut ends) = (HashSet::new(), Vec::new());
        while let Some(race) = open.pop() {
            let next: Vec<_> = (0..race.attempts.len()).filter_map(|index| race.after(index, is_one_sided)).collect();
            ends.extend(next.is_empty().then_some(race));
            open.extend(next.into_iter().filter(|race| seen.insert(race.clone())));
        }
        ends
    }

    fn answers(&self, receipt: u128) -> BTreeSet<Result<(), BalanceRefusal>> {
        let answer = |attempt: &Attempt| if let CatalogStep::Done(answer) = attempt.step { Some(answer) } else { None };
        self.attempts.iter().filter(|attempt| attempt.receipt == receipt).filter_map(answer).collect()
    }

    fn kept(&self, receipt: u128) -> u64 {
        self.view(0, self.journals[1].len()).balances.draws[&(CARD, draw(receipt))].kept()
    }
}

#[test]
fn of_two_payments_that_overdraw_a_card_only_an_accepted_one_stays() {
    for is_one_sided in [false, true] {
        let ends = Race::ends(&[(1, 0), (2, 1)], is_one_sided);
        assert!(ends.iter().any(|race| race.answers(2).contains(&Err(BalanceRefusal::Collision))));
        for race in ends {
            let accepted = [1, 2].map(|receipt| if race.answers(receipt).contains(&Ok(())) { 600 } else { 0 });
            assert_eq!([race.kept(1), race.kept(2)], accepted, "{race:?}");
            assert_ne!(accepted, [600, 600], "{race:?}");
        }
    }
}

#[test]
fn every_definite_answer_to_a_repeated_payment_stays_true() {
    for is_one_sided in [false, true] {
        for repetition in [(1, 0), (1, 1), (2, 0), (2, 1)] {
            let (receipt, _) = repetition;
            for race in Race::ends(&[(1, 0), (2, 1), repetition], is_one_sided) {
                let accepted = [1, 2].map(|receipt| if race.answers(receipt).contains(&Ok(())) { 600 } else { 0 });
                assert_eq!([race.kept(1), race.kept(2)], accepted, "{race:?}");
                let is_refusal =
                    |answer: &_| matches!(answer, Err(BalanceRefusal::Collision | BalanceRefusal::Short(_)));
                assert!(!race.answers(receipt).iter().any(is_refusal) || race.kept(receipt) == 0, "{race:?}");
            }
        }
    }
}
