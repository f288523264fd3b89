//! Decodes Stripe's responses. Only the fields that the shop needs are read, and nothing is guessed from an unknown value.

use super::api::is_loopback;
use super::currency::Currency;
use super::schema::{
    DisputeObject, DisputeStatus, ListObject, PaymentStatus, RefundObject, RefundStatus, ReversalObject, SessionObject,
    SessionStatus, known,
};
use crate::{
    Charge, Dispute, DisputeState, Failure, PaidSession, PaymentQuery, ProviderId, Refund, RefundState, Reversal,
    Session, SessionState,
};
use serde::de::{DeserializeOwned, IgnoredAny};
use url::Url;

/// A complete response.
#[derive(Default)]
pub(super) struct Response {
    pub(super) status: u16,
    /// The header `Date`.
    pub(super) date: Option<String>,
    /// Whether the header `Idempotent-Replayed` is true.
    pub(super) is_replay: bool,
    /// Whether the header `Stripe-Should-Retry` is true.
    pub(super) should_retry: bool,
    pub(super) body: Vec<u8>,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Page<T> {
    pub(super) items: Vec<T>,
    /// The id after which the next page starts; `None` on the last page.
    pub(super) cursor: Option<String>,
}

impl Response {
    /// Stripe's time in Unix milliseconds; 0 if it named none.
    pub(super) fn time_ms(&self) -> u64 {
        let parser = jiff::fmt::rfc2822::DateTimeParser::new();
        let time = self.date.as_deref().and_then(|date| parser.parse_timestamp(date).ok());
        time.and_then(|time| u64::try_from(time.as_millisecond()).ok()).unwrap_or(0)
    }

    /// Reads a session. With `is_override`, its page may be on this machine, without TLS.
    pub(super) fn session(&self, is_override: bool) -> Result<Session, Failure> {
        self.object::<SessionObject>()?.into_session(is_override)
    }

    /// Reads a page of sessions, and keeps those with this reference. The others may be those of any other program.
    pub(super) fn sessions(&self, reference: &str, is_override: bool) -> Result<Page<Session>, Failure> {
        let list: ListObject<SessionObject> = self.object()?;
        let cursor = list.cursor(|session| &session.id)?;
        let sessions = list.data.into_iter().filter(|session| session.has_reference(reference));
        let items = sessions.map(|session| session.into_session(is_override)).collect::<Result<_, _>>()?;
        Ok(Page { items, cursor })
    }

    /// Reads a page of complete sessions, and keeps the paid ones of a shop.
    pub(super) fn paid_sessions(&self, query: PaymentQuery<'_>) -> Result<Page<PaidSession>, Failure> {
        let list: ListObject<SessionObject> = self.object()?;
        let cursor = list.cursor(|session| &session.id)?;
        let sessions = list.data.into_iter().filter(|session| session.is_of_shop(query));
        let items = sessions.filter_map(|session| session.into_paid().transpose()).collect::<Result<_, _>>()?;
        Ok(Page { items, cursor })
    }

    pub(super) fn refund(&self) -> Result<Refund, Failure> {
        self.object::<RefundObject>()?.into_refund()
    }

    pub(super) fn refunds(&self) -> Result<Page<Refund>, Failure> {
        let list: ListObject<RefundObject> = self.object()?;
        let cursor = list.cursor(|refund| &refund.id)?;
        let items = list.data.into_iter().map(RefundObject::into_refund).collect::<Result<_, _>>()?;
        Ok(Page { items, cursor })
    }

    pub(super) fn disputes(&self) -> Result<Page<Dispute>, Failure> {
        let list: ListObject<DisputeObject> = self.object()?;
        let cursor = list.cursor(|dispute| &dispute.id)?;
        let items = list.data.into_iter().map(DisputeObject::into_dispute).collect::<Result<_, _>>()?;
        Ok(Page { items, cursor })
    }

    /// Reads only the ids, so that an unknown state of another program's payment hides nothing.
    pub(super) fn reversals(&self) -> Result<Page<Reversal>, Failure> {
        let list: ListObject<ReversalObject> = self.object()?;
        let cursor = list.cursor(|reversal| &reversal.id)?;
        let read = |object: ReversalObject| {
            Some(Reversal { id: ProviderId(object.id), payment: ProviderId(object.payment_intent?) })
        };
        Ok(Page { items: list.data.into_iter().filter_map(read).collect(), cursor })
    }

    /// Checks that this is a list, of anything.
    pub(super) fn check_list(&self) -> Result<(), Failure> {
        self.object::<ListObject<IgnoredAny>>().map(drop)
    }

    fn object<T: DeserializeOwned>(&self) -> Result<T, Failure> {
        match self.failure() {
            Some(failure) => Err(failure),
            // The parser's error may quote the body, which has customers' data.
            None => serde_json::from_slice(&self.body).map_err(|_| unusable("a response that the shop can't read")),
        }
    }
}

impl<T> ListObject<T> {
    fn cursor(&self, id: impl Fn(&T) -> &String) -> Result<Option<String>, Failure> {
        match (self.has_more, self.data.last()) {
            (false, _) => Ok(None),
            (true, Some(last)) => Ok(Some(id(last).clone())),
            (true, None) => Err(unusable("an empty page of a longer list")),
        }
    }
}

impl SessionObject {
    /// Anybody can give the session of a payment link any reference, in the link's address.
    fn has_reference(&self, reference: &str) -> bool {
        self.client_reference_id.as_deref() == Some(reference) && self.payment_link.is_none()
    }

    fn is_of_shop(&self, query: PaymentQuery<'_>) -> bool {
        if let Some(shop_id) = self.metadata.as_ref().and_then(|metadata| metadata.bookend_shop.as_deref()) {
            return shop_id == query.shop_id;
        }
        self.payment_link.is_none()
            && self.success_url.as_deref().is_some_and(|url| super::old_formats::returns_to_shop(url, query))
    }

    fn into_paid(self) -> Result<Option<PaidSession>, Failure> {
        let SessionState::Paid { payment, cents } = self.state(false)? else { return Ok(None) };
        let customer = self.customer_details.unwrap_or_default();
        Ok(Some(PaidSession {
            charge: Charge { session: ProviderId(self.id), payment, cents, is_test: !self.livemode },
            description: self.metadata.and_then(|metadata| metadata.bookend_order),
            created_ms: self.created.unwrap_or(0).saturating_mul(1000),
            success_url: self.success_url.unwrap_or_default(),
            name: customer.name,
            email: customer.email.or(self.customer_email),
        }))
    }

    fn into_session(self, is_override: bool) -> Result<Session, Failure> {
        Ok(Session { state: self.state(is_override)?, id: ProviderId(self.id), is_test: !self.livemode })
    }

    fn state(&self, is_override: bool) -> Result<SessionState, Failure> {
        Ok(match (known(self.status.as_deref()), known(self.payment_status.as_deref())) {
            (Some(SessionStatus::Open), _) => {
                let url = self.url.as_deref().and_then(|url| page_url(url, is_override));
                SessionState::Open { url: url.ok_or_else(|| unusable("a payment page without a secure address"))? }
            }
            (Some(SessionStatus::Complete), Some(PaymentStatus::Paid)) => {
                self.paid_state().ok_or_else(|| unusable("an incomplete payment"))?
            }
            (Some(SessionStatus::Complete), Some(PaymentStatus::Unpaid)) => SessionState::Processing,
            (Some(SessionStatus::Expired), Some(PaymentStatus::Unpaid)) => SessionState::Expired,
            _ => return Err(unusable("a session in an unknown state")),
        })
    }

    fn paid_state(&self) -> Option<SessionState> {
        let cents = Currency::new(self.currency.as_deref()?).cents(self.amount_total?)?;
        Some(SessionState::Paid { payment: ProviderId(self.payment_intent.clone()?), cents })
    }
}

impl RefundObject {
    fn into_refund(self) -> Result<Refund, Failure> {
        let state = match known(self.status.as_deref()) {
            Some(RefundStatus::Pending | RefundStatus::RequiresAction) => RefundState::Pending,
            Some(RefundStatus::Succeeded) => RefundState::Succeeded,
            Some(RefundStatus::Failed | RefundStatus::Canceled) => RefundState::Failed,
            None => return Err(unusable("a refund in an unknown state")),
        };
        let cents = Currency::new(&self.currency).cents(self.amount).ok_or_else(|| unusable("too large an amount"))?;
        Ok(Refund { id: ProviderId(self.id), cents, state })
    }
}

impl DisputeObject {
    fn into_dispute(self) -> Result<Dispute, Failure> {
        let has_taken_money = self.balance_transactions.iter().map(|one| i128::from(one.amount)).sum::<i128>() < 0;
        let state = match known(Some(&self.status)) {
            Some(DisputeStatus::WarningNeedsResponse | DisputeStatus::WarningUnderReview) => DisputeState::Inquiry,
            // The status does not say whether the dispute was blocked, or settled by paying the customer back.
            Some(DisputeStatus::WarningClosed | DisputeStatus::Prevented) if has_taken_money => DisputeState::Refunded,
            Some(DisputeStatus::WarningClosed | DisputeStatus::Prevented) => DisputeState::Dropped,
            Some(
                DisputeStatus::NeedsResponse
                | DisputeStatus::UnderReview
                | DisputeStatus::AppealNeedsResponse
                | DisputeStatus::AppealUnderReview,
            ) => DisputeState::Open,
            Some(DisputeStatus::Lost) => DisputeState::Lost,
            Some(DisputeStatus::Won) => DisputeState::Won,
            None => return Err(unusable("a dispute in an unknown state")),
        };
        let cents = Currency::new(&self.currency).cents(self.amount).ok_or_else(|| unusable("too large an amount"))?;
        Ok(Dispute { id: ProviderId(self.id), cents, state })
    }
}

/// Returns the address if customers may be sent there. Any host is allowed, because an account can have its own domain.
fn page_url(text: &str, is_override: bool) -> Option<String> {
    let url = Url::parse(text).ok()?;
    let is_safe = url.scheme() == "https" || (is_override && url.scheme() == "http" && is_loopback(&url));
    is_safe.then(|| url.into())
}

fn unusable(what: &str) -> Failure {
    Failure::Unreadable(format!("Stripe sent {what}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};
    use std::assert_matches;

    fn response(body: &Value) -> Response {
        Response { status: 200, body: body.to_string().into_bytes(), ..Response::default() }
    }

    fn session(status: &str, payment_status: &str) -> Value {
        json!({
            "id": "cs_1", "livemode": true, "status": status, "payment_status": payment_status,
            "url": "https://pay.example/cs_1#a", "payment_intent": "pi_1", "amount_total": 1500, "currency": "jpy",
            "client_reference_id": "order-7", "payment_link": null, "a_new_field": {},
        })
    }

    fn with(mut object: Value, field: &str, value: impl Into<Value>) -> Value {
        object[field] = value.into();
        object
    }

    fn state(session: &Value) -> Result<SessionState, Failure> {
        response(session).session(false).map(|session| session.state)
    }

    #[test]
    fn known_states_are_read() {
        let paid = SessionState::Paid { payment: ProviderId("pi_1".into()), cents: 150_000 };
        let expected = Session { id: ProviderId("cs_1".into()), state: paid, is_test: false };
        assert_eq!(response(&session("complete", "paid")).session(false), Ok(expected));
        let open = SessionState::Open { url: "https://pay.example/cs_1#a".into() };
        assert_eq!(state(&session("open", "unpaid")), Ok(open));
        assert_eq!(state(&session("complete", "unpaid")), Ok(SessionState::Processing));
        assert_eq!(state(&session("expired", "unpaid")), Ok(SessionState::Expired));
    }

    #[test]
    fn unclear_session_is_neither_paid_nor_expired() {
        let sessions = [
            session("paused", "paid"),
            session("expired", "paid"),
            session("complete", "no_payment_required"),
            with(session("expired", "unpaid"), "status", Value::Null),
            with(session("complete", "paid"), "payment_intent", Value::Null),
            with(session("complete", "paid"), "amount_total", u64::MAX),
            json!("expired"),
        ];
        for session in sessions {
            assert_matches!(state(&session), Err(Failure::Unreadable(_)), "{session}");
        }
    }

    #[test]
    fn page_needs_https_unless_it_is_a_simulation_on_this_machine() {
        assert!(page_url("http://127.0.0.1:1/pay", true).is_some());
        assert_eq!(page_url("http://127.0.0.1:1/pay", false), None);
        for url in ["http://pay.example/", "javascript:pay()", "/pay", ""] {
            assert_eq!(page_url(url, true), None, "{url}");
        }
    }

    #[test]
    fn search_skips_foreign_sessions_and_payment_links() {
        let data = [
            with(session("paused", "paid"), "client_reference_id", Value::Null),
            with(session("complete", "paid"), "payment_link", "plink_1"),
            with(session("expired", "unpaid"), "id", "cs_2"),
            with(with(session("open", "unpaid"), "client_reference_id", "order-70"), "id", "cs_3"),
        ];
        let page = response(&json!({"data": data, "has_more": true})).sessions("order-7", false);
        let expired = Session { id: ProviderId("cs_2".into()), state: SessionState::Expired, is_test: false };
        assert_eq!(page, Ok(Page { items: vec![expired], cursor: Some("cs_3".into()) }));
    }

    #[test]
    fn paid_session_belongs_to_a_shop_by_its_id_or_else_by_its_address() {
        let paid = |name: &str, shop_id: Option<&str>, host: &str| {
            let object = with(session("complete", "paid"), "customer_details", json!({"name": name}));
            let object = with(object, "metadata", json!({"bookend_shop": shop_id}));
            with(object, "success_url", format!("https://{host}/orders/7?paid"))
        };
        let host = "xn--bcher-kva.example";
        let data = [
            paid("former address", Some("ours"), "old.example"),
            paid("no shop", None, host),
            paid("other shop", Some("theirs"), host),
            with(paid("other program", None, "other.example"), "payment_status", "no_payment_required"),
            with(paid("payment link", None, host), "payment_link", "plink_1"),
            with(paid("unpaid", Some("ours"), host), "payment_status", "unpaid"),
        ];
        let query = PaymentQuery { shop_id: "ours", url_prefix: "https://bücher.example/orders/", since_ms: 0 };
        let page = response(&json!({"data": data, "has_more": false})).paid_sessions(query).expect("a page");
        let names: Vec<String> = page.items.into_iter().filter_map(|session| session.name).collect();
        assert_eq!(names, ["former address", "no shop"]);
    }

    #[test]
    fn list_without_a_clear_end_is_not_empty() {
        for list in [json!({"data": [], "has_more": true}), json!({"data": []}), json!({})] {
            assert_matches!(response(&list).refunds(), Err(Failure::Unreadable(_)), "{list}");
        }
    }

    #[test]
    fn every_status_of_a_refund_has_its_state() {
        let state = |status: &str| {
            let refund = json!({"id": "re_1", "status": status, "amount": 5, "currency": "eur"});
            response(&refund).refund().ok().map(|refund| refund.state)
        };
        assert_eq!(["pending", "requires_action"].map(state), [Some(RefundState::Pending); 2]);
        assert_eq!(state("succeeded"), Some(RefundState::Succeeded));
        assert_eq!(["failed", "canceled"].map(state), [Some(RefundState::Failed); 2]);
        assert_eq!(state("paused"), None);
    }

    #[test]
    fn time_is_that_of_the_date_header() {
        let time_ms = |date: Option<&str>| Response { date: date.map(str::to_owned), ..Response::default() }.time_ms();
        assert_eq!(time_ms(Some("Sun, 06 Nov 1994 08:49:37 GMT")), 784_111_777_000);
        assert_eq!(time_ms(Some("tomorrow")), 0);
        assert_eq!(time_ms(None), 0);
    }
}
