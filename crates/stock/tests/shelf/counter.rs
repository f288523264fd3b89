//! Payments with a gift card at the counter, when a till sends one key more than once.

use domain::OperatorName;
use domain::balance::{BalanceChange, BalanceId, BalanceRefusal, BlockReason, Card, CardOrigin};
use domain::balance::{DrawId, Purpose};
use domain::gift_card::CardCode;
use stock::Balances;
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
        if let Some(entry) = &entry {
            self.balances.apply(entry);
        }
        let written = entry.map(|entry| entry.change);
        self.balances.confirm(CARD, change, written, self.now_ms).map(|balance| balance.remaining_cents())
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
    assert_eq!(counter.pay(1, 400), Err(BalanceRefusal::TooSoon(60)), "each final refusal starts the pause again");
    counter.now_ms += 60_000;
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

#[test]
fn a_slow_refusal_does_not_confirm_the_payment_of_a_later_attempt() {
    let mut counter = Counter::new();
    counter.refuse_while_blocked(1);
    assert!(counter.pay(1, 400).is_err());
    counter.now_ms += domain::DAY_MS;
    assert_eq!(counter.pay(1, 400), Ok(600));

    let refusal = BalanceChange::Refuse { draw: draw(1), reason: BalanceRefusal::Blocked };
    let answer = counter.balances.confirm(CARD, payment(1, 400), Some(refusal), counter.now_ms);
    assert_eq!(answer, Err(BalanceRefusal::Overtaken));
}
