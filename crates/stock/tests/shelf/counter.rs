//! Payments with a gift card at the counter, when a till sends one key more than once.

use domain::OperatorName;
use domain::balance::{BalanceChange, BalanceId, BalanceRefusal, BlockReason, Card, CardOrigin, DrawId, Purpose};
use domain::gift_card::CardCode;
use stock::Balances;
use uuid::Uuid;

const CARD: BalanceId = BalanceId(Uuid::nil());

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

    /// Returns the cents that are left.
    fn change(&mut self, change: BalanceChange) -> Result<u64, BalanceRefusal> {
        if let Some(entry) = self.balances.decide(CARD, change, &OperatorName::default(), self.now_ms)? {
            self.balances.apply(&entry);
        }
        self.balances.confirm(CARD, change).map(|balance| balance.remaining_cents())
    }

    fn pay(&mut self, receipt: u128, total: u64) -> Result<u64, BalanceRefusal> {
        self.change(BalanceChange::Take { draw: draw(receipt), total, purpose: Purpose::Counter, max_uses: None })
    }

    fn refund(&mut self, receipt: u128, total: u64) {
        self.change(BalanceChange::Return { draw: draw(receipt), total, purpose: Purpose::Counter })
            .expect("the card takes it");
    }
}

const fn draw(receipt: u128) -> DrawId {
    DrawId(Uuid::from_u128(receipt))
}

#[test]
fn a_refused_payment_can_be_made_a_minute_after_its_last_refusal() {
    let mut counter = Counter::new();
    counter.change(BalanceChange::BlockFor(BlockReason::Lost)).expect("the card takes it");
    for _ in 0..2 {
        counter.now_ms += 100_000;
        assert_eq!(counter.pay(1, 400), Err(BalanceRefusal::Blocked));
    }
    counter.change(BalanceChange::Unblock).expect("the card takes it");
    assert_eq!(counter.pay(2, 100), Ok(900), "other receipts don't wait");

    assert_eq!(counter.pay(1, 400), Err(BalanceRefusal::TooSoon(60)));
    counter.now_ms += 59_999;
    assert_eq!(counter.pay(1, 400), Err(BalanceRefusal::TooSoon(1)));
    counter.now_ms += 1;
    assert_eq!([counter.pay(1, 400), counter.pay(1, 400)], [Ok(500); 2]);
}

#[test]
fn a_till_is_told_the_current_reason_and_no_amount_that_it_was_refused_passes_at_once() {
    let mut counter = Counter::new();
    assert_eq!(counter.pay(1, 900), Ok(100));
    assert_eq!(counter.pay(2, 300), Err(BalanceRefusal::Short(100)));
    counter.refund(1, 500);
    assert_eq!(counter.pay(2, 750), Err(BalanceRefusal::Short(600)));
    assert_eq!(counter.pay(2, 300), Err(BalanceRefusal::TooSoon(60)));

    counter.change(BalanceChange::BlockFor(BlockReason::Lost)).expect("the card takes it");
    assert_eq!(counter.pay(2, 100), Err(BalanceRefusal::Blocked));
    counter.change(BalanceChange::Unblock).expect("the card takes it");
    assert_eq!(counter.pay(2, 100), Err(BalanceRefusal::TooSoon(60)));
    assert_eq!(counter.pay(2, 750), Err(BalanceRefusal::Short(600)));
}
