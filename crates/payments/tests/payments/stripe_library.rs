//! Checks the adapter and the double with Stripe's own library for Python, whose types are generated from the real API.
//!
//! `STRIPE_PYTHON` names a Python that has the library; `./runme.sh test --slow` installs one.

#[expect(dead_code, reason = "only its names are read")]
#[path = "../../src/stripe/schema.rs"]
mod schema;

use crate::support::{OWN_PAYMENTS, connect, order, pay, refund};
use payments::stripe::API_VERSION;
use payments::{Provider as _, ReversalKind};
use serde::de::{self, DeserializeOwned, Visitor, value};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::Write as _;
use std::process::{Command, Stdio};
use stripe_double::{Double, Fault, KEY, Operation, READ_ONLY_KEY, Request, Times};

/// Runs a script of the directory `stripe_library` with this input, and returns the lines of its output.
fn run_script(name: &str, input: &Value) -> Vec<String> {
    let mut child = Command::new(std::env::var_os("STRIPE_PYTHON").unwrap_or_else(|| "python3".into()))
        .arg(format!("{}/tests/stripe_library/{name}", env!("CARGO_MANIFEST_DIR")))
        .env("no_proxy", "*")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("Python is installed");
    let sent = child.stdin.take().expect("its input").write_all(input.to_string().as_bytes());
    let output = child.wait_with_output().expect("Python ends");
    assert!(output.status.success() && sent.is_ok(), "{name} failed; see its error above");
    String::from_utf8_lossy(&output.stdout).lines().map(str::to_owned).collect()
}

/// Returns the names of the fields or variants that a type reads.
fn names<T: DeserializeOwned>() -> &'static [&'static str] {
    let mut names: &'static [&'static str] = &[];
    assert!(T::deserialize(NameRecorder(&mut names)).is_err() && !names.is_empty());
    names
}

/// A deserializer that records the names which it is asked for, and fails.
struct NameRecorder<'a>(&'a mut &'static [&'static str]);

impl<'de> de::Deserializer<'de> for NameRecorder<'_> {
    type Error = value::Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Self::Error> {
        Err(de::Error::custom("no data"))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        *self.0 = fields;
        self.deserialize_any(visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        self.deserialize_struct(name, variants, visitor)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct newtype_struct seq tuple
        tuple_struct map identifier ignored_any
    }
}

/// Makes each kind of request, with all optional parameters, and returns what the double received.
async fn record_requests() -> Vec<Value> {
    let double = Double::start().expect("a free port");
    let stripe = connect(&double, KEY);
    let payment = pay(&double, &stripe, &order(&double, "paid")).await;
    stripe.refund(&refund(&payment, 500, 0), "EUR").await.expect("a refund");
    // More than a page of both lists.
    for number in 0..100 {
        let session = stripe.open(&order(&double, &number.to_string())).await.expect("a session");
        stripe.close(&session.id).await.expect("it is open");
        assert!(double.refund_in_dashboard(&payment.0, 1).is_some());
    }
    stripe.paid_sessions(OWN_PAYMENTS).await.expect("the sessions");
    stripe.paid_session(OWN_PAYMENTS, &payment).await.expect("an answer").expect("its session");
    stripe.find("paid", 0).await.expect("a search");
    stripe.refunds(&payment).await.expect("the refunds");
    stripe.disputes(&payment).await.expect("the disputes");
    for kind in [ReversalKind::Refund, ReversalKind::Dispute] {
        stripe.reversals(kind, 0).await.expect("the account's list");
    }
    connect(&double, READ_ONLY_KEY).check().await.expect_err("it may not write");

    let requests = double.requests();
    let operation = |request: &Request| format!("{:?}", request.operation.expect("a known route"));
    assert_eq!(requests.iter().map(operation).collect::<BTreeSet<_>>().len(), 7);
    requests.iter().map(|request| json!({"operation": operation(request), "parameters": request.parameters})).collect()
}

#[tokio::test]
#[ignore = "needs Stripe's Python library"]
async fn adapter_uses_only_names_of_the_api_with_stripe_library() {
    let mut requests = record_requests().await;
    let locales = schema::LOCALES.map(|locale| json!({"operation": "CreateSession", "parameters": {"locale": locale}}));
    requests.extend(locales);
    let input = json!({
        "version": API_VERSION,
        "requests": requests,
        "fields": {
            "List": names::<schema::ListObject<Value>>(),
            "Session": names::<schema::SessionObject>(),
            "CustomerDetails": names::<schema::CustomerDetailsObject>(),
            "Dispute": ([names::<schema::DisputeObject>(), names::<schema::ReversalObject>()].concat()),
            "BalanceTransaction": names::<schema::BalanceTransactionObject>(),
            "Refund": ([names::<schema::RefundObject>(), names::<schema::ReversalObject>()].concat()),
            "Error": names::<schema::ErrorObject>(),
        },
        "values": {
            "Session.status": names::<schema::SessionStatus>(),
            "Session.payment_status": names::<schema::PaymentStatus>(),
            "Dispute.status": names::<schema::DisputeStatus>(),
            "Refund.status": names::<schema::RefundStatus>(),
            "Error.type": names::<schema::ErrorType>(),
            "PaymentError.code": names::<schema::ErrorCode>(),
        },
    });
    assert_eq!(run_script("names.py", &input), [""; 0]);
}

#[test]
#[ignore = "needs Stripe's Python library"]
fn wrong_names_are_caught_with_stripe_library() {
    let parameters = json!({
        "adaptive_pricing[enabled]": "no",
        "allowed_payment_method_types[0]": "cards",
        "expires_at": "soon",
        "line_items[0][price_data][amount]": "5",
        "mode[0]": "payment",
        "payment_method_types[0]": "card",
    });
    let input = json!({
        "version": "2020-08-27",
        "requests": [{"operation": "CreateSession", "parameters": parameters}],
        "fields": {"Session": ["id", "amount"]},
        "values": {"Refund.status": ["canceled", "cancelled"], "Session.status": ["open", "paid"]},
    });
    let expected = [
        "CreateSession: adaptive_pricing[enabled]=no",
        "CreateSession: allowed_payment_method_types[0]=cards",
        "CreateSession: expires_at=soon",
        "CreateSession: line_items[0][price_data][amount]=5",
        "CreateSession: line_items[0][price_data][currency] is missing",
        "CreateSession: mode[0]=payment",
        "CreateSession: payment_method_types[0]=card",
        "Refund.status: cancelled",
        "Session.status: paid",
        "Session: amount",
        "version: 2020-08-27",
    ];
    assert_eq!(run_script("names.py", &input), expected);
}

#[tokio::test]
#[ignore = "needs Stripe's Python library"]
async fn double_works_with_stripe_library() {
    let double = Double::start().expect("a free port");
    let stripe = connect(&double, KEY);
    let payment = pay(&double, &stripe, &order(&double, "paid")).await;
    let session = double.sessions().remove(0).id;
    let input = json!({"url": double.url(), "key": KEY, "read_only_key": READ_ONLY_KEY, "paid_session": session});
    double.inject(Fault::RateLimit, None, Times::Next(1));
    double.inject(Fault::ErrorBeforeWork, Operation::CreateSession, Times::Next(1));
    assert_eq!(run_script("calls.py", &input), ["faults", "sessions", "refunds", "errors"]);

    // The adapter reads what the library has made.
    let refunds = stripe.refunds(&payment).await.expect("the refunds");
    assert_eq!(refunds.iter().map(|refund| refund.cents).collect::<Vec<_>>(), [990, 2000]);
    assert!(stripe.find("library-0", 0).await.is_ok_and(|search| search.session.is_some()));
}
