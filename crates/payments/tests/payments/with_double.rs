//! Tests the adapter for Stripe against the double, with its faults.

use crate::support::{OWN_PAYMENTS, connect, order, pay, refund};
use payments::stripe::{API_VERSION, Stripe};
use payments::{Failure, Item, Provider as _, ProviderId, RefundState, Session, SessionRequest, SessionState};
use std::assert_matches;
use std::time::Duration;
use stripe_double::{Double, Fault, KEY, OTHER_ACCOUNT_KEY, Operation, READ_ONLY_KEY, SPARE_KEY, Times};

fn start() -> (Double, Stripe) {
    let double = Double::start().expect("a free port");
    let stripe = connect(&double, KEY);
    (double, stripe)
}

#[tokio::test]
async fn session_is_opened_once_and_paid() {
    let (double, stripe) = start();
    let request = order(&double, "a");
    let session = stripe.open(&request).await.expect("a session");
    let record = double.session(&session.id.0).expect("its record");
    assert_eq!(
        session,
        Session { id: session.id.clone(), state: SessionState::Open { url: record.url }, is_test: true }
    );
    assert_eq!((record.amount, record.currency.as_str()), (2990, "eur"));
    assert_eq!(record.items[0].name, request.items[0].name);
    assert_eq!(record.expires_ms, request.expires_ms / 1000 * 1000);
    assert_eq!(record.email, request.email);
    assert_eq!(record.description, request.description);
    assert_eq!(record.success_url, request.success_url);

    assert!(double.pay(&session.id.0));
    let payment = double.sessions()[0].payment.clone().expect("a payment").id;
    let paid = SessionState::Paid { payment: ProviderId(payment), cents: 2990 };
    assert_eq!(stripe.read(&session.id).await.map(|session| session.state), Ok(paid));
    assert_matches!(stripe.close(&session.id).await, Err(Failure::Refused { .. }));
    assert_eq!(connect(&double, SPARE_KEY).open(&request).await, Ok(session));
    assert_eq!(double.sessions().len(), 1);
    assert!(double.requests().iter().all(|request| request.version.as_deref() == Some(API_VERSION)));
}

#[tokio::test]
async fn session_ends_on_request_or_at_its_deadline() {
    let (double, stripe) = start();
    let late_request = order(&double, "c");
    let closed = stripe.open(&order(&double, "a")).await.expect("a session");
    let abandoned = stripe.open(&order(&double, "b")).await.expect("a session");
    assert_eq!(stripe.close(&closed.id).await.map(|session| session.state), Ok(SessionState::Expired));
    assert_matches!(stripe.close(&closed.id).await, Err(Failure::Refused { .. }));

    double.advance_clock(Duration::from_mins(61));
    assert_eq!(stripe.read(&abandoned.id).await.map(|session| session.state), Ok(SessionState::Expired));
    assert_matches!(stripe.open(&late_request).await, Err(Failure::Refused { is_replay: false, .. }));
    let search = stripe.find("c", 0).await.expect("a search");
    assert_eq!(search.session, None);
    assert!((late_request.expires_ms..=double.now_ms()).contains(&search.provider_ms), "{search:?}");
}

#[tokio::test]
async fn unusual_order_gets_a_session_for_its_sum() {
    let (double, stripe) = start();
    let mut items = vec![Item { name: "ä".repeat(6000), cents: 100, quantity: 2 }; 150];
    items[0] = Item { name: String::new(), cents: 0, quantity: 1 };
    let request = SessionRequest {
        items,
        description: String::new(),
        language: "eo".into(),
        email: Some("ada@localhost".into()),
        ..order(&double, "a")
    };
    let session = stripe.open(&request).await.expect("a session");
    let record = double.session(&session.id.0).expect("its record");
    assert_eq!((record.items.len(), record.amount), (100, 149 * 200));
    assert_eq!((record.email, record.locale), (None, None));

    // The stored request has no address, so a repetition has other parameters.
    assert_eq!(stripe.open(&request).await, Err(Failure::KeyUsed));
    assert_eq!(stripe.find("a", 0).await.map(|search| search.session), Ok(Some(session)));
}

#[tokio::test]
async fn amounts_survive_each_kind_of_currency() {
    let (double, stripe) = start();
    for (currency, amount) in [("JPY", 5000), ("MGA", 5000), ("ISK", 500_000), ("UGX", 500_000), ("HUF", 500_000)] {
        let items = vec![Item { name: "Kokoro".into(), cents: 500_000, quantity: 1 }];
        let request = SessionRequest { items, currency: currency.into(), ..order(&double, currency) };
        let payment = pay(&double, &stripe, &request).await;
        assert_eq!(double.sessions().last().map(|session| session.amount), Some(amount), "{currency}");
        let result = stripe.refund(&refund(&payment, 500_000, 0), currency).await;
        assert_eq!(result.map(|refund| refund.cents), Ok(500_000), "{currency}");
        assert_eq!(double.refunds().last().map(|refund| refund.amount), Some(amount), "{currency}");
    }
}

#[tokio::test]
async fn search_reads_all_pages_of_its_period() {
    let (double, stripe) = start();
    let oldest = stripe.open(&order(&double, "a")).await.expect("a session");
    double.advance_clock(Duration::from_mins(1));
    let later_ms = double.now_ms();
    for number in 0..201 {
        stripe.open(&order(&double, &format!("a{number}"))).await.expect("a session");
    }
    assert_eq!(stripe.find("a", 0).await.map(|search| search.session), Ok(Some(oldest)));
    assert_eq!(stripe.find("a", later_ms).await.map(|search| search.session), Ok(None));
    assert!(stripe.find("a0", later_ms).await.is_ok_and(|search| search.session.is_some()));
}

#[tokio::test]
async fn refunds_are_made_once_and_listed_oldest_first() {
    let (double, stripe) = start();
    let payment = pay(&double, &stripe, &order(&double, "a")).await;
    let other_payment = pay(&double, &stripe, &order(&double, "b")).await;
    stripe.refund(&refund(&other_payment, 700, 0), "EUR").await.expect("a refund");

    let first = stripe.refund(&refund(&payment, 500, 0), "EUR").await.expect("a refund");
    assert_eq!(stripe.refund(&refund(&payment, 500, 0), "EUR").await, Ok(first));
    assert_eq!(stripe.refund(&refund(&payment, 600, 0), "EUR").await, Err(Failure::KeyUsed));
    for _ in 0..150 {
        assert!(double.refund_in_dashboard(&payment.0, 1).is_some());
    }
    double.inject(Fault::FailedRefund, None, Times::Next(1));
    assert!(
        stripe.refund(&refund(&payment, 9, 151), "EUR").await.is_ok_and(|refund| refund.state == RefundState::Failed)
    );

    let refunds = stripe.refunds(&payment).await.expect("the refunds");
    let refunds: Vec<_> =
        refunds.into_iter().map(|refund| (refund.id.0, refund.cents, refund.state == RefundState::Failed)).collect();
    let records = double.refunds().into_iter().skip(1).map(|record| (record.id, record.amount, record.has_failed));
    assert_eq!(refunds, records.collect::<Vec<_>>());
    assert_eq!(refunds.len(), 152);
}

#[tokio::test]
async fn stored_refusal_is_marked_as_a_replay() {
    let (double, stripe) = start();
    let mut request = refund(&pay(&double, &stripe, &order(&double, "a")).await, 500, 0);
    double.inject(Fault::RefusedRefund, None, Times::Next(1));
    for expected in [false, true] {
        let result = stripe.refund(&request, "EUR").await;
        let Err(Failure::Refused { code, is_replay, .. }) = result else { panic!("{result:?} is no refusal") };
        assert_eq!((code.as_str(), is_replay), ("charge_disputed", expected));
    }
    request.key.attempt += 1;
    assert!(stripe.refund(&request, "EUR").await.is_ok());
}

#[tokio::test]
async fn lost_answer_and_rate_limit_can_be_repeated() {
    for fault in [Fault::LostAnswer, Fault::RateLimit] {
        let (double, stripe) = start();
        let request = order(&double, "a");
        double.inject(fault, Operation::CreateSession, Times::Next(1));
        assert_matches!(stripe.open(&request).await, Err(Failure::Unavailable(_)), "{fault:?}");
        let request = refund(&pay(&double, &stripe, &request).await, 500, 0);
        double.inject(fault, Operation::CreateRefund, Times::Next(1));
        assert_matches!(stripe.refund(&request, "EUR").await, Err(Failure::Unavailable(_)), "{fault:?}");
        assert!(stripe.refund(&request, "EUR").await.is_ok(), "{fault:?}");
        assert_eq!((double.sessions().len(), double.refunds().len()), (1, 1), "{fault:?}");
    }
}

#[tokio::test]
async fn stored_server_error_leaves_the_answer_to_a_search() {
    for (fault, has_session) in [(Fault::ErrorBeforeWork, false), (Fault::ErrorAfterWork, true)] {
        let (double, stripe) = start();
        let request = order(&double, "a");
        double.inject(fault, None, Times::Next(1));
        assert_matches!(stripe.open(&request).await, Err(Failure::Unavailable(_)), "{fault:?}");
        assert_eq!(stripe.open(&request).await, Err(Failure::KeyUsed));
        assert_eq!(stripe.find("a", 0).await.map(|search| search.session.is_some()), Ok(has_session));
    }
}

#[tokio::test]
async fn key_of_a_running_request_is_not_used_up() {
    let (double, stripe) = start();
    let request = order(&double, "a");
    double.inject(Fault::Delay(Duration::from_secs(3)), None, Times::Next(1));
    let results = tokio::join!(stripe.open(&request), stripe.open(&request));
    assert_matches!(
        results,
        (Ok(_), Err(Failure::Unavailable(_))) | (Err(Failure::Unavailable(_)), Ok(_)),
        "{results:?}"
    );
    assert_eq!(double.sessions().len(), 1);
}

#[tokio::test]
#[ignore = "slow"]
async fn silence_ends_in_a_timeout() {
    let (double, stripe) = start();
    double.inject(Fault::Silence, None, Times::Next(1));
    assert_eq!(stripe.check().await, Err(Failure::Unavailable("Stripe did not answer in time".into())));
    assert_eq!(stripe.check().await, Ok(()));
}

#[tokio::test]
async fn other_account_knows_no_payment() {
    let (double, stripe) = start();
    let payment = pay(&double, &stripe, &order(&double, "a")).await;
    let session = ProviderId(double.sessions()[0].id.clone());
    let other = connect(&double, OTHER_ACCOUNT_KEY);
    assert_eq!(other.read(&session).await, Err(Failure::Unknown));
    assert_eq!(other.close(&session).await, Err(Failure::Unknown));
    assert_eq!(other.refunds(&payment).await, Err(Failure::Unknown));
    assert_eq!(other.refund(&refund(&payment, 500, 0), "EUR").await, Err(Failure::Unknown));
}

#[tokio::test]
async fn check_notices_wrong_revoked_and_read_only_keys() {
    let (double, stripe) = start();
    double.revoke_key(SPARE_KEY);
    for key in ["sk_test_wrong", SPARE_KEY, READ_ONLY_KEY] {
        assert_matches!(connect(&double, key).check().await, Err(Failure::BadKey(_)), "{key}");
    }
    assert_eq!(stripe.check().await, Ok(()));
    assert!(double.sessions().is_empty() && double.refunds().is_empty());
}

#[tokio::test]
async fn live_key_is_neither_sent_to_a_simulation_nor_printed() {
    let (double, stripe) = start();
    let live = connect(&double, "sk_live_Secret");
    assert_matches!(live.open(&order(&double, "a")).await, Err(Failure::BadKey(_)));
    assert_eq!(double.requests(), []);
    assert_eq!(stripe.check().await, Ok(()));
    let output = format!("{live:?} {stripe:?}");
    assert!(!output.contains("Secret") && !output.contains(KEY), "{output}");
}

#[tokio::test]
async fn paid_sessions_are_found_behind_a_page_of_another_shop() {
    let (double, stripe) = start();
    let payment = pay(&double, &stripe, &order(&double, "paid")).await;
    stripe.open(&order(&double, "unpaid")).await.expect("a session");
    for number in 0..100 {
        pay(&double, &stripe, &SessionRequest { shop_id: "shop-2".into(), ..order(&double, &number.to_string()) })
            .await;
    }
    let sessions = stripe.paid_sessions(OWN_PAYMENTS).await.expect("the sessions");
    assert_eq!(sessions.into_iter().map(|session| session.charge.payment).collect::<Vec<_>>(), [payment]);
}
