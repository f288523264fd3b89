//! The provider fails in the middle of a payment. Its own records judge the money.

use crate::small_shop;
use std::time::Duration;
use stripe_double::{Fault, Operation, SessionState, Times};
use tests::online::{Money, PayingShop};
use tests::service::{STOCK, TASK_TIMEOUT};
use tests::trade::{EMAIL, PlacedOrder};
use tests::wait_until;

#[tokio::test]
async fn lost_answers_and_stored_errors_move_money_once() {
    let shop = PayingShop::start_with(small_shop()).await;
    for fault in [Fault::LostAnswer, Fault::ErrorAfterWork, Fault::RateLimit] {
        shop.stripe.inject(fault, Operation::CreateSession, Times::Next(1));
        let order = shop.order(&[(1, 3)]).await;
        shop.pay(&order).await;
        shop.stripe.inject(fault, Operation::CreateRefund, Times::Next(1));
        shop.cancel(&order, "1:2").await;
        shop.wait_for_refund(&order, "€10.70").await;
        assert!(!shop.stripe.has_faults(), "{fault:?} was met");
        assert_eq!((shop.sessions(&order).len(), shop.money(&order)), (1, Money { charged: 3210, refunded: 1070 }));
    }
}

#[tokio::test]
async fn order_without_a_session_lapses_by_the_clock_of_the_provider() {
    let shop = PayingShop::start_with(small_shop()).await;
    shop.stripe.inject(Fault::ErrorBeforeWork, Operation::CreateSession, Times::Next(1));
    let order = shop.order(&[(1, 1)]).await;
    shop.stripe.advance_clock(Duration::from_mins(55));
    let waiting = shop.wait_for_order(&order, "it can be read", |_| true).await;
    assert_eq!((&waiting["fulfilment"], &waiting["payment_url"]), (&"placed".into(), &serde_json::Value::Null));
    let page = shop.page(&order).await;
    assert!(page.contains("order again with another payment method"), "{page}");
    shop.stripe.advance_clock(Duration::from_mins(6));
    shop.wait_for_order(&order, "it lapses", |json| json["fulfilment"] == "cancelled").await;
    assert_eq!(shop.sessions(&order), []);
}

#[tokio::test]
async fn payment_that_races_a_cancellation_is_refunded_by_the_outbox() {
    let shop = PayingShop::start_with(small_shop()).await;
    let (closed, raced) = (shop.order(&[(1, 1)]).await, shop.order(&[(2, 1)]).await);
    shop.cancel(&closed, "1:0").await;
    wait_until(TASK_TIMEOUT, "the page of a cancelled order is closed", async || {
        let state = shop.session(&closed).await.state;
        if state == SessionState::Expired { Ok(()) } else { Err(format!("{state:?}")) }
    })
    .await;

    shop.session(&raced).await;
    shop.stripe.inject(Fault::RateLimit, None, Times::UntilCleared);
    shop.cancel(&raced, "2:0").await;
    shop.pay_and_leave(&raced).await;
    shop.stripe.clear_faults();
    shop.wait_for_money(&raced, Money { charged: 1070, refunded: 1070 }).await;
}

#[tokio::test]
async fn silent_provider_stops_no_sale_and_releases_no_copy() {
    let shop = PayingShop::start_with(small_shop()).await;
    let paid = shop.order(&[(2, 1)]).await;
    shop.session(&paid).await;
    shop.stripe.inject(Fault::Silence, None, Times::UntilCleared);
    shop.pay_and_leave(&paid).await;
    shop.stripe.advance_clock(Duration::from_hours(2));
    let page = shop.page(&paid).await;
    assert!(page.contains("If you’ve already paid, there’s nothing you need to do"), "{page}");
    let waiting = shop.order(&[(1, 1)]).await;
    assert_eq!(waiting.json["fulfilment"], "placed");
    assert_eq!(shop.service.posts(&waiting.desk, &[("to", "packed")]).await.status, 409);
    let by_invoice = PlacedOrder::place(&shop.service, &[(1, 1)], None).await;
    by_invoice.advance(&shop.service, "packed").await;
    shop.service.mail(EMAIL, "Come by before six.").await;

    shop.stripe.clear_faults();
    let json = shop.wait_for_order(&paid, "the payment is found", |json| json["paid_cents"] == 1070).await;
    assert_eq!(json["fulfilment"], "placed");
    paid.advance(&shop.service, "packed").await;
}

#[tokio::test]
async fn page_of_the_provider_adds_up_with_delivery_and_added_tax() {
    let shop = PayingShop::start_with_settings(small_shop(), STOCK, &[("tax_mode", "added")]).await;
    shop.save_key(stripe_double::KEY).await;
    let order = shop.order_delivery(&[(1, 2), (2, 1)], EMAIL).await;
    let session = shop.session(&order).await;
    let items: Vec<_> =
        session.items.iter().map(|item| (item.name.as_str(), item.quantity, item.unit_amount)).collect();
    assert_eq!(items, [("Emma", 2, 1070), ("Kim & Co", 1, 1070), ("Delivery", 1, 390), ("Sales tax", 1, 252)]);
    assert_eq!((session.amount, session.email.as_deref()), (3852, Some(EMAIL)));
}
