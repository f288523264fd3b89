//! Tests of the double over HTTP: sessions, refunds, idempotency, faults and the payment page.

use reqwest::header::HeaderMap;
use reqwest::{Client, RequestBuilder};
use serde_json::{Value, json};
use std::assert_matches;
use std::collections::BTreeMap;
use std::time::Duration;
use stripe_double::{Double, Fault, KEY, OTHER_ACCOUNT_KEY, Operation, READ_ONLY_KEY, SPARE_KEY, SessionState, Times};

const SESSIONS: &str = "/v1/checkout/sessions";
const REFUNDS: &str = "/v1/refunds";
const NAME: &str = "line_items[0][price_data][product_data][name]";
const AMOUNT: &str = "line_items[0][price_data][unit_amount]";
const CURRENCY: &str = "line_items[0][price_data][currency]";

type Fields<'a> = &'a [(&'a str, &'a str)];

struct Stripe {
    double: Double,
    client: Client,
}

#[derive(Debug)]
struct Response {
    status: u16,
    headers: HeaderMap,
    text: String,
}

impl Response {
    fn json(&self) -> Value {
        serde_json::from_str(&self.text).expect("JSON")
    }

    fn string(&self, pointer: &str) -> String {
        self.json().pointer(pointer).and_then(Value::as_str).unwrap_or_default().to_owned()
    }

    fn header(&self, name: &str) -> &str {
        self.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
    }

    /// The status, and the code and parameter of an error.
    fn summary(&self) -> String {
        let parts = [self.status.to_string(), self.string("/error/code"), self.string("/error/param")];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
    }

    fn is_replay(&self) -> bool {
        self.header("idempotent-replayed") == "true"
    }
}

async fn try_send(request: RequestBuilder) -> reqwest::Result<Response> {
    let response = request.send().await?;
    Ok(Response {
        status: response.status().as_u16(),
        headers: response.headers().clone(),
        text: response.text().await?,
    })
}

async fn send(request: RequestBuilder) -> Response {
    try_send(request).await.expect("a response")
}

impl Stripe {
    fn start() -> Self {
        let client = web_client::plain().redirect(reqwest::redirect::Policy::none()).build().expect("a client");
        Self { double: Double::start().expect("a free port"), client }
    }

    async fn get(&self, path: &str) -> Response {
        self.get_with(KEY, path).await
    }

    async fn get_with(&self, key: &str, path: &str) -> Response {
        send(self.client.get(format!("{}{path}", self.double.url())).bearer_auth(key)).await
    }

    fn post(&self, path: &str) -> RequestBuilder {
        self.client.post(format!("{}{path}", self.double.url())).bearer_auth(KEY)
    }

    /// A request for a session of 21.40 EUR, with these changes.
    fn create(&self, idempotency_key: &str, changes: Fields<'_>) -> RequestBuilder {
        let mut fields = BTreeMap::from([
            ("mode", "payment"),
            ("success_url", "http://shop.example/done?id={CHECKOUT_SESSION_ID}"),
            ("cancel_url", "http://shop.example/back"),
            ("line_items[0][quantity]", "2"),
            (NAME, "Emma"),
            (AMOUNT, "1070"),
            (CURRENCY, "eur"),
        ]);
        fields.extend(changes.iter().copied());
        self.post(SESSIONS).header("idempotency-key", idempotency_key).form(&fields)
    }

    async fn open(&self, idempotency_key: &str) -> String {
        send(self.create(idempotency_key, &[])).await.string("/id")
    }

    /// Returns the id of a new payment of 21.40 EUR.
    async fn payment(&self) -> String {
        let id = self.open("paid").await;
        assert!(self.double.pay(&id));
        self.get(&format!("{SESSIONS}/{id}")).await.string("/payment_intent")
    }

    async fn refund(&self, payment: &str, amount: &str) -> Response {
        send(self.post(REFUNDS).form(&[("payment_intent", payment), ("amount", amount)])).await
    }

    /// Returns the ids on a page of a list, and whether more follow.
    async fn list(&self, path: &str) -> Value {
        let page = self.get(path).await.json();
        let ids: Vec<&Value> = page["data"].as_array().expect("a list").iter().map(|object| &object["id"]).collect();
        json!([ids, page["has_more"]])
    }
}

#[tokio::test]
async fn a_session_is_paid_or_expires_but_never_both() {
    let stripe = Stripe::start();
    let [paid, closed, late] = [stripe.open("a").await, stripe.open("b").await, stripe.open("c").await];
    let expire = async |id: &str| send(stripe.post(&format!("{SESSIONS}/{id}/expire"))).await.status;
    assert!(stripe.double.pay(&paid));
    assert_eq!([expire(&paid).await, expire(&closed).await, expire(&closed).await], [400, 200, 400]);
    stripe.double.advance_clock(Duration::from_hours(24));
    for (id, expected) in [(paid, "complete paid"), (closed, "expired unpaid"), (late, "expired unpaid")] {
        assert!(!stripe.double.pay(&id) && !stripe.double.expire(&id));
        let session = stripe.get(&format!("{SESSIONS}/{id}")).await;
        assert_eq!(format!("{} {}", session.string("/status"), session.string("/payment_status")), expected);
        assert_eq!(session.json()["url"], Value::Null);
    }
}

#[tokio::test]
async fn invalid_sessions_are_refused() {
    let stripe = Stripe::start();
    let in_minutes = |minutes: u64| (stripe.double.now_ms() / 1_000 + minutes * 60).to_string();
    let (too_soon, too_late) = (in_minutes(29), in_minutes(24 * 60 + 1));
    let cases: [(Fields<'_>, &str); 10] = [
        (&[("payment_method_types[0]", "card")], "400 parameter_unknown payment_method_types[0]"),
        (&[("line_items[1][quantity]", "1")], "400 parameter_missing line_items[1][price_data][currency]"),
        (&[("line_items[0][quantity]", "0")], "400 parameter_invalid_integer line_items[0][quantity]"),
        (&[("client_reference_id", "")], "400 parameter_invalid_empty client_reference_id"),
        (&[("customer_email", "ann@home")], "400 email_invalid customer_email"),
        (&[("cancel_url", "mailto:ann@example.org")], "400 url_invalid cancel_url"),
        (&[("expires_at", &too_soon)], "400 expires_at"),
        (&[("expires_at", &too_late)], "400 expires_at"),
        (&[(AMOUNT, "24")], "400 amount_too_small"),
        (&[(CURRENCY, "isk")], "400"),
    ];
    for (index, (changes, expected)) in cases.into_iter().enumerate() {
        assert_eq!(send(stripe.create(&index.to_string(), changes)).await.summary(), expected);
    }
    assert_eq!(stripe.double.sessions(), []);
    assert_eq!(send(stripe.create("valid", &[("expires_at", &in_minutes(31))])).await.json()["amount_total"], 2140);
}

#[tokio::test]
async fn lists_have_pages_with_the_newest_first() {
    let stripe = Stripe::start();
    let old = stripe.open("a").await;
    let date = stripe.get(SESSIONS).await.header("date").to_owned();
    stripe.double.advance_clock(Duration::from_hours(25));
    assert_ne!(stripe.get(SESSIONS).await.header("date")[..3], date[..3], "the weekday follows the double's clock");
    let since = stripe.double.now_ms() / 1_000;
    let [first, second, third] = [stripe.open("b").await, stripe.open("c").await, stripe.open("d").await];
    let cases = [
        (format!("limit=2&created[gte]={since}"), json!([[third, second], true])),
        (format!("limit=2&created[gte]={since}&starting_after={second}"), json!([[first], false])),
        (format!("limit=2&ending_before={old}"), json!([[second, first], true])),
        ("status=expired".to_owned(), json!([[old], false])),
    ];
    for (query, expected) in cases {
        assert_eq!(stripe.list(&format!("{SESSIONS}?{query}")).await, expected, "{query}");
    }
}

#[tokio::test]
async fn no_more_is_refunded_than_was_paid() {
    let stripe = Stripe::start();
    let payment = stripe.payment().await;
    stripe.double.inject(Fault::FailedRefund, None, Times::Next(1));
    stripe.double.inject(Fault::RefusedRefund, None, Times::Next(1));
    assert_eq!(stripe.list(REFUNDS).await, json!([[], false]));
    assert_eq!(stripe.refund(&payment, "2140").await.string("/status"), "failed");
    assert_eq!(stripe.refund(&payment, "2140").await.summary(), "400 charge_disputed");
    assert!(stripe.double.refund_in_dashboard(&payment, 140).is_some());
    assert_eq!(stripe.refund(&payment, "2001").await.summary(), "400 amount");
    assert_eq!(stripe.refund(&payment, "2000").await.string("/status"), "succeeded");
    assert_eq!(stripe.refund(&payment, "1").await.summary(), "400 charge_already_refunded");
    assert_eq!(stripe.refund("pi_unknown", "1").await.summary(), "400 resource_missing payment_intent");
    let ids: Vec<String> = stripe.double.refunds().into_iter().rev().map(|refund| refund.id).collect();
    assert_eq!(ids.len(), 3);
    assert_eq!(stripe.list(&format!("{REFUNDS}?payment_intent={payment}")).await, json!([ids, false]));
}

#[tokio::test]
async fn a_key_opens_only_its_own_account() {
    let stripe = Stripe::start();
    let path = format!("{SESSIONS}/{}", stripe.open("a").await);
    stripe.double.revoke_key(KEY);
    let live = KEY.replace("test", "live");
    let cases = [(KEY, 401), (live.as_str(), 401), (SPARE_KEY, 200), (READ_ONLY_KEY, 200), (OTHER_ACCOUNT_KEY, 404)];
    for (key, status) in cases {
        assert_eq!(stripe.get_with(key, &path).await.status, status, "{key}");
    }
    let expire = stripe.client.post(format!("{}{path}/expire", stripe.double.url()));
    assert_eq!(send(expire.basic_auth(READ_ONLY_KEY, None::<&str>)).await.status, 403);
    stripe.double.restore_key(KEY);
    assert_eq!(stripe.get(&path).await.status, 200);
}

#[tokio::test]
async fn an_idempotency_key_replays_its_first_result_for_a_day() {
    let stripe = Stripe::start();
    assert_eq!(send(stripe.create("a", &[("mode", "gift")])).await.summary(), "400 mode");
    let first = send(stripe.create("a", &[])).await;
    assert!(!first.is_replay() && stripe.double.pay(&first.string("/id")));
    let again = send(stripe.create("a", &[])).await;
    assert!(again.is_replay());
    assert_eq!(again.text, first.text);
    assert_ne!(again.header("request-id"), first.header("request-id"));
    assert_eq!(send(stripe.create("a", &[(NAME, "Kim")])).await.string("/error/type"), "idempotency_error");
    stripe.double.advance_clock(Duration::from_hours(24));
    assert_ne!(stripe.open("a").await, first.string("/id"));
}

#[tokio::test]
async fn a_server_error_is_stored_whether_or_not_the_work_was_done() {
    for (fault, sessions) in [(Fault::ErrorBeforeWork, 0), (Fault::ErrorAfterWork, 1)] {
        let stripe = Stripe::start();
        stripe.double.inject(fault, Operation::CreateSession, Times::Next(1));
        assert_eq!(stripe.get(SESSIONS).await.status, 200);
        for is_replay in [false, true] {
            let response = send(stripe.create("a", &[])).await;
            assert_eq!((response.status, response.header("stripe-should-retry")), (500, "false"));
            assert_eq!(response.is_replay(), is_replay);
        }
        assert_eq!(stripe.double.sessions().len(), sessions);
    }
}

#[tokio::test]
async fn a_retry_gets_the_answer_that_was_lost() {
    let stripe = Stripe::start();
    stripe.double.inject(Fault::RateLimit, None, Times::Next(2));
    stripe.double.inject(Fault::LostAnswer, None, Times::Next(1));
    for _ in 0..2 {
        assert_eq!(send(stripe.create("a", &[])).await.summary(), "429 rate_limit");
    }
    assert_eq!(stripe.double.sessions(), []);
    assert!(stripe.create("a", &[]).send().await.is_err());
    assert_eq!(stripe.open("a").await, stripe.double.sessions()[0].id);
    let log: Vec<_> = stripe.double.requests().iter().map(|request| (request.status, request.is_replay)).collect();
    assert_eq!(log, [(Some(429), false), (Some(429), false), (None, false), (Some(200), true)]);
}

#[tokio::test]
async fn a_key_is_in_use_until_a_slow_request_ends() {
    let stripe = Stripe::start();
    stripe.double.inject(Fault::Delay(Duration::from_secs(2)), None, Times::Next(1));
    let slow = tokio::spawn(try_send(stripe.create("a", &[])));
    while stripe.double.has_faults() {
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    slow.abort();
    assert_eq!(send(stripe.create("a", &[])).await.summary(), "409 idempotency_key_in_use");
    while send(stripe.create("a", &[])).await.status == 409 {
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert_eq!(stripe.double.sessions().len(), 1);
}

#[tokio::test]
async fn silence_does_nothing_until_it_is_cleared() {
    let stripe = Stripe::start();
    stripe.double.inject(Fault::Silence, None, Times::UntilCleared);
    let held = tokio::spawn(try_send(stripe.create("a", &[])));
    let impatient = try_send(stripe.create("b", &[]).timeout(Duration::from_millis(200))).await;
    assert!(impatient.is_err_and(|error| error.is_timeout()));
    while !stripe.double.requests().iter().any(|request| request.idempotency_key.as_deref() == Some("a")) {
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    stripe.double.clear_faults();
    assert!(held.await.expect("no panic").is_err());
    assert!(!send(stripe.create("a", &[])).await.is_replay());
}

#[tokio::test]
async fn the_page_shows_text_as_text_and_pays_once() {
    let stripe = Stripe::start();
    let session = send(stripe.create("a", &[(NAME, "<b>Kim</b>"), (CURRENCY, "jpy")])).await;
    let (id, url) = (session.string("/id"), session.string("/url"));
    let page = send(stripe.client.get(&url)).await.text;
    assert!(page.contains("&#60;b&#62;Kim") && page.contains("2140 JPY") && !page.contains("<input"), "{page}");
    let press = async |action: &str| send(stripe.client.post(&url).form(&[("action", action)])).await;
    assert_eq!(press("decline").await.header("location"), format!("/c/pay/{id}?declined"));
    assert_eq!(stripe.double.session_at(&url).map(|session| session.state), Some(SessionState::Open));
    assert_eq!(press("pay").await.header("location"), format!("http://shop.example/done?id={id}"));
    let paid = stripe.double.sessions();
    for action in ["pay", "expire"] {
        assert_eq!(press(action).await.status, 303);
    }
    assert_eq!(stripe.double.sessions(), paid);
    assert!(!send(stripe.client.get(&url)).await.text.contains("<button"));
    assert_eq!(send(stripe.client.get(format!("{url}0"))).await.status, 404);
}

#[test]
fn a_double_needs_no_runtime_and_stops_when_dropped() {
    let double = Double::start().expect("a free port");
    let mut connection = std::net::TcpStream::connect(double.url().trim_start_matches("http://")).expect("it listens");
    connection.set_read_timeout(Some(Duration::from_secs(4))).expect("a timeout");
    drop(double);
    let end = std::io::Read::read(&mut connection, &mut [0]).map_err(|error| error.kind());
    assert_matches!(end, Ok(0) | Err(std::io::ErrorKind::ConnectionReset));
}
