//! Encodes the requests to Stripe's API.

use super::currency::Currency;
use super::items::{self, one_line};
use super::schema::LOCALES;
use crate::{Failure, ProviderId, RefundRequest, ReversalKind, SessionRequest};
use domain::online_payment::RefundKey;

/// The longest page of a list that Stripe allows.
const PAGE_SIZE: u32 = 100;
const MAX_DESCRIPTION_CHARS: usize = 500;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Method {
    Get,
    Post,
}

/// A request, without the headers that all have.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Request {
    pub(super) method: Method,
    /// The segments of the path after `/v1`.
    pub(super) path: Vec<String>,
    /// The query of a GET, or the form of a POST.
    pub(super) parameters: Vec<(String, String)>,
    pub(super) idempotency_key: Option<String>,
}

impl Request {
    fn new(method: Method, path: &[&str]) -> Self {
        let path = path.iter().map(|&segment| segment.to_owned()).collect();
        Self { method, path, parameters: Vec::new(), idempotency_key: None }
    }

    fn with(mut self, name: &str, value: &(impl ToString + ?Sized)) -> Self {
        self.parameters.push((name.to_owned(), value.to_string()));
        self
    }

    /// Adds a parameter unless it is missing or empty, which Stripe would refuse.
    fn with_optional(self, name: &str, value: Option<&str>) -> Self {
        match value {
            None | Some("") => self,
            Some(value) => self.with(name, value),
        }
    }

    pub(super) fn create_session(session: &SessionRequest) -> Result<Self, Failure> {
        let currency = Currency::new(&session.currency);
        let lines = items::lines(&session.items, &currency).ok_or_else(|| fraction_refusal(&session.currency))?;
        let description = one_line(&session.description, MAX_DESCRIPTION_CHARS);
        let mut request = Self::new(Method::Post, &["checkout", "sessions"])
            .with("mode", "payment")
            // Other methods may take days, during which the copies would stay sold.
            .with("allowed_payment_method_types[0]", "card")
            // The customer pays the amount and the currency of the invoice.
            .with("adaptive_pricing[enabled]", "false")
            // An account's default may make Stripe the seller, which then adds its own taxes.
            .with("managed_payments[enabled]", "false")
            .with("client_reference_id", &session.reference)
            .with_optional("metadata[bookend_shop]", Some(&session.shop_id))
            // A list of sessions lacks the descriptions of their payments.
            .with_optional("metadata[bookend_order]", Some(&description))
            .with("expires_at", &(session.expires_ms / 1000))
            .with("success_url", &ascii_url(&session.success_url))
            .with("cancel_url", &ascii_url(&session.cancel_url))
            .with("payment_intent_data[metadata][reference]", &session.reference)
            .with_optional("payment_intent_data[description]", Some(&description))
            .with_optional("locale", locale(&session.language))
            .with_optional("customer_email", session.email.as_deref());
        for (index, line) in lines.iter().enumerate() {
            request = request
                .with(&format!("line_items[{index}][quantity]"), &line.quantity)
                .with(&format!("line_items[{index}][price_data][currency]"), currency.code())
                .with(&format!("line_items[{index}][price_data][unit_amount]"), &line.unit_amount)
                .with(&format!("line_items[{index}][price_data][product_data][name]"), &line.name);
        }
        Ok(Self { idempotency_key: Some(format!("session-{}", session.reference)), ..request })
    }

    pub(super) fn read_session(session: &ProviderId) -> Self {
        Self::new(Method::Get, &["checkout", "sessions", &session.0])
    }

    /// Has no idempotency key: a session expires only once, and a stored error would keep it open.
    pub(super) fn expire_session(session: &ProviderId) -> Self {
        Self::new(Method::Post, &["checkout", "sessions", &session.0, "expire"])
    }

    pub(super) fn latest_session() -> Self {
        Self::new(Method::Get, &["checkout", "sessions"]).with("limit", "1")
    }

    pub(super) fn session_of(payment: &ProviderId) -> Self {
        Self::new(Method::Get, &["checkout", "sessions"]).with("payment_intent", payment)
    }

    pub(super) fn list_sessions(since_ms: u64, cursor: Option<&str>) -> Self {
        Self::new(Method::Get, &["checkout", "sessions"])
            .with("created[gte]", &(since_ms / 1000))
            .with("limit", &PAGE_SIZE)
            .with_optional("starting_after", cursor)
    }

    pub(super) fn list_complete_sessions(since_ms: u64, cursor: Option<&str>) -> Self {
        Self::list_sessions(since_ms, cursor).with("status", "complete")
    }

    pub(super) fn list(kind: &str, payment: &ProviderId, cursor: Option<&str>) -> Self {
        Self::new(Method::Get, &[kind])
            .with("payment_intent", payment)
            .with("limit", &PAGE_SIZE)
            .with_optional("starting_after", cursor)
    }

    pub(super) fn list_reversals(kind: ReversalKind, since_ms: u64, cursor: Option<&str>) -> Self {
        let path = match kind {
            ReversalKind::Refund => "refunds",
            ReversalKind::Dispute => "disputes",
        };
        Self::new(Method::Get, &[path])
            .with("created[gte]", &(since_ms / 1000))
            .with("limit", &PAGE_SIZE)
            .with_optional("starting_after", cursor)
    }

    pub(super) fn create_refund(refund: &RefundRequest, currency: &str) -> Result<Self, Failure> {
        let amount = Currency::new(currency).amount(refund.cents).ok_or_else(|| fraction_refusal(currency))?;
        let request =
            Self::new(Method::Post, &["refunds"]).with("payment_intent", &refund.payment).with("amount", &amount);
        let RefundKey { before, attempt } = refund.key;
        Ok(Self { idempotency_key: Some(format!("refund-{}-{before}-{attempt}", refund.payment)), ..request })
    }

    /// Needs the permission to write sessions, and changes nothing. The id explains itself in the owner's log.
    pub(super) fn session_probe() -> Self {
        Self::expire_session(&ProviderId("cs_bookend_permission_check".into()))
    }

    /// Needs the permission to write refunds, and changes nothing.
    pub(super) fn refund_probe() -> Self {
        Self::new(Method::Post, &["refunds"]).with("payment_intent", "pi_bookend_permission_check")
    }

    /// The parameters in the encoding of forms.
    pub(super) fn encoded_parameters(&self) -> String {
        form_urlencoded::Serializer::new(String::new()).extend_pairs(&self.parameters).finish()
    }
}

/// Returns Stripe's locale for a language tag. Without one, the page has the browser's language.
fn locale(language: &str) -> Option<&'static str> {
    let find = |tag: &str| LOCALES.into_iter().find(|locale| locale.eq_ignore_ascii_case(tag));
    find(language).or_else(|| find(language.split_once('-')?.0))
}

/// Rounding would move another amount than the order's documents state.
fn fraction_refusal(currency: &str) -> Failure {
    Failure::Refused {
        code: "amount_not_whole".into(),
        message: format!("Stripe takes only whole amounts of {currency}, and this one has decimals"),
        is_replay: false,
    }
}

/// Stripe takes only addresses in ASCII. One that is so already stays as it is, because a repeated request must not differ.
fn ascii_url(address: &str) -> String {
    let is_plain = address.bytes().all(|byte| byte.is_ascii_graphic());
    url::Url::parse(address).ok().filter(|_| !is_plain).map_or_else(|| address.to_owned(), String::from)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Item;

    fn session() -> SessionRequest {
        SessionRequest {
            reference: "order-7".into(),
            shop_id: "shop-1".into(),
            description: "Order 7".into(),
            items: vec![Item { name: "Kokoro".into(), cents: 150_000, quantity: 2 }],
            currency: "JPY".into(),
            expires_ms: 1_800_000_000_999,
            language: "de".into(),
            email: Some("ada@example.com".into()),
            success_url: "https://shop.example/7?paid".into(),
            cancel_url: "https://shop.example/7?unpaid".into(),
        }
    }

    fn refund(cents: u64) -> RefundRequest {
        RefundRequest { payment: ProviderId("pi_1".into()), cents, key: RefundKey { before: 2, attempt: 1 } }
    }

    #[test]
    fn session_has_exactly_these_parameters() {
        let request = Request::create_session(&session()).expect("a request");
        let parameters: Vec<String> =
            request.parameters.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let expected = [
            "mode=payment",
            "allowed_payment_method_types[0]=card",
            "adaptive_pricing[enabled]=false",
            "managed_payments[enabled]=false",
            "client_reference_id=order-7",
            "metadata[bookend_shop]=shop-1",
            "metadata[bookend_order]=Order 7",
            "expires_at=1800000000",
            "success_url=https://shop.example/7?paid",
            "cancel_url=https://shop.example/7?unpaid",
            "payment_intent_data[metadata][reference]=order-7",
            "payment_intent_data[description]=Order 7",
            "locale=de",
            "customer_email=ada@example.com",
            "line_items[0][quantity]=2",
            "line_items[0][price_data][currency]=jpy",
            "line_items[0][price_data][unit_amount]=1500",
            "line_items[0][price_data][product_data][name]=Kokoro",
        ];
        assert_eq!(parameters, expected);
    }

    // A new form of a key would let a repeated call pay or refund twice.
    #[test]
    fn idempotency_keys_keep_their_form() {
        let key = |request: Result<Request, Failure>| request.expect("a request").idempotency_key;
        assert_eq!(key(Request::create_session(&session())).as_deref(), Some("session-order-7"));
        assert_eq!(key(Request::create_refund(&refund(500), "EUR")).as_deref(), Some("refund-pi_1-2-1"));
    }

    #[test]
    fn refund_is_in_stripes_unit_and_never_rounded() {
        let form = |cents| Request::create_refund(&refund(cents), "JPY").map(|request| request.encoded_parameters());
        assert_eq!(form(150_000), Ok("payment_intent=pi_1&amount=1500".into()));
        assert_eq!(form(150_050), Err(fraction_refusal("JPY")));
    }

    #[test]
    fn language_falls_back_to_its_first_part_or_to_none() {
        let locales = ["de", "pt-br", "de-CH", "eo", "eo-DE", ""].map(locale);
        assert_eq!(locales, [Some("de"), Some("pt-BR"), Some("de"), None, None, None]);
    }
}
