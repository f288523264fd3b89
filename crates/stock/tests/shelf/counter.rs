//! Payments with a gift card at the counter, when a till sends one key more than once.

use domain::OperatorName;
use domain::balance::{BalanceChange, BalanceId, BalanceRefusal, BlockReason, Card, CardOrigin};
use domain::balance::{BalanceEntry, DrawId, Purpose};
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
        let entry = self.balances.decide(CARD, change, &OperatorName::default(), self.now_ms)?;
        if let Some(entry) = &entry {
            self.balances.apply(entry);
        }
        let written = entry.map(|entry| entry.change);
        self.balances.confirm(CARD, change, written, self.now_ms).map(|balance| balance.remaining_cents())
    }

    /// Applies a change that another catalog has written.
    fn apply(&mut self, change: BalanceChange) {
        let by = OperatorName::default();
        self.balances.apply(&BalanceEntry { balance: CARD, change, revision: 0, at_ms: self.now_ms, by });
    }

    fn pay(&mut self, receipt: u128, total: u64) -> Answer {
        self.change(payment(receipt, total))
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
fn a_refused_payment_stays_refused() {
    let mut counter = Counter::new();
    counter.refuse_while_blocked(1);
    for _ in 0..3 {
        assert_eq!(counter.pay(1, 400), Err(BalanceRefusal::RefusedBefore));
        counter.now_ms += domain::DAY_MS;
    }
    assert_eq!(counter.pay(2, 400), Ok(600));
}

#[test]
fn a_till_is_told_the_current_reason_and_no_smaller_amount_passes() {
    let mut counter = Counter::new();
    assert_eq!(counter.pay(1, 900), Ok(100));
    assert_eq!(counter.pay(2, 300), Err(BalanceRefusal::Short(100)));
    counter.refund(1, 500);
    assert_eq!(counter.pay(2, 750), Err(BalanceRefusal::Short(600)));
    assert_eq!(counter.pay(2, 100), Err(BalanceRefusal::RefusedBefore));
}

#[test]
fn a_payment_that_another_catalog_has_taken_counts_despite_a_refusal() {
    let mut counter = Counter::new();
    counter.refuse_while_blocked(1);
    assert_eq!(counter.pay(1, 400), Err(BalanceRefusal::RefusedBefore));
    counter.apply(payment(1, 400));
    assert_eq!(counter.pay(1, 400), Ok(600));
}

#[test]
fn a_slow_refusal_does_not_confirm_the_payment_of_another_catalog() {
    let mut counter = Counter::new();
    counter.refuse_while_blocked(1);
    counter.apply(payment(1, 400));

    let refusal = BalanceChange::Refuse { draw: draw(1), reason: BalanceRefusal::Blocked };
    let answer = counter.balances.confirm(CARD, payment(1, 400), Some(refusal), counter.now_ms);
    assert_eq!(answer, Err(BalanceRefusal::Overtaken));
}
