//! Requests for the tests with the double.

use domain::online_payment::{PAYMENT_WINDOW_MS, RefundKey};
use payments::stripe::{Stripe, StripeApi};
use payments::{Item, PaymentQuery, Provider as _, ProviderId, RefundRequest, SessionRequest, SessionState};
use stripe_double::Double;

pub(crate) const OWN_PAYMENTS: PaymentQuery<'_> =
    PaymentQuery { shop_id: "shop-1", url_prefix: "https://shop.example/orders/", since_ms: 0 };

pub(crate) fn connect(double: &Double, key: &str) -> Stripe {
    Stripe::new(&StripeApi::from_override(double.url()).expect("a loopback address"), key)
}

/// A request for 29.90 euros.
pub(crate) fn order(double: &Double, reference: &str) -> SessionRequest {
    SessionRequest {
        reference: reference.into(),
        shop_id: "shop-1".into(),
        description: "Order 1042".into(),
        items: vec![
            Item { name: "Pride & Prejudice, 100% = «gut»".into(), cents: 1250, quantity: 2 },
            Item { name: "Delivery".into(), cents: 490, quantity: 1 },
        ],
        currency: "EUR".into(),
        expires_ms: double.now_ms() + PAYMENT_WINDOW_MS,
        language: "de".into(),
        email: Some("ada+books@example.com".into()),
        success_url: "https://shop.example/orders/1042?paid".into(),
        cancel_url: "https://shop.example/orders/1042?unpaid".into(),
    }
}

/// Opens a session, pays it, and returns its payment.
pub(crate) async fn pay(double: &Double, stripe: &Stripe, request: &SessionRequest) -> ProviderId {
    let session = stripe.open(request).await.expect("a session");
    assert!(double.pay(&session.id.0));
    match stripe.read(&session.id).await.expect("the session").state {
        SessionState::Paid { payment, .. } => payment,
        state => panic!("{state:?} is not paid"),
    }
}

pub(crate) fn refund(payment: &ProviderId, cents: u64, before: usize) -> RefundRequest {
    RefundRequest { payment: payment.clone(), cents, key: RefundKey { before, attempt: 0 } }
}
