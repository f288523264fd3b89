//! Maps Stripe's errors to failures: <https://docs.stripe.com/error-low-level>.

use super::items::one_line;
use super::key::without_keys;
use super::response::Response;
use super::schema::{ErrorCode, ErrorObject, ErrorType, known};
use crate::Failure;
use serde::Deserialize;

const MAX_CODE_CHARS: usize = 100;
const MAX_MESSAGE_CHARS: usize = 500;

#[derive(Deserialize)]
struct ErrorBody {
    error: ErrorObject,
}

impl Response {
    /// Returns why the request failed; `None` if it succeeded.
    pub(super) fn failure(&self) -> Option<Failure> {
        match (self.status, self.error()) {
            (200..300, _) => None,
            (500.., _) if self.is_replay => Some(Failure::KeyUsed),
            (_, Some(error)) => Some(self.classify(&error)),
            // Something on the way may have answered, so the status says nothing about the request or the key.
            (status, None) => {
                let reason = format!("status {status} without a Stripe error message");
                let is_outage = matches!(status, 408 | 429 | 500..);
                Some(if is_outage { Failure::Unavailable(reason) } else { Failure::Unreadable(reason) })
            }
        }
    }

    /// Whether Stripe refused a session because of the customer's e-mail address.
    pub(super) fn refuses_email(&self) -> bool {
        let is_about_email = |error: ErrorObject| {
            error.param.as_deref() == Some("customer_email")
                || matches!(known(error.code.as_deref()), Some(ErrorCode::EmailInvalid))
        };
        matches!(self.failure(), Some(Failure::Refused { .. })) && self.error().is_some_and(is_about_email)
    }

    fn error(&self) -> Option<ErrorObject> {
        serde_json::from_slice::<ErrorBody>(&self.body).ok().map(|body| body.error)
    }

    fn classify(&self, error: &ErrorObject) -> Failure {
        let code = error.code.as_deref().unwrap_or(&error.r#type);
        let message = one_line(&without_keys(error.message.as_deref().unwrap_or(code)), MAX_MESSAGE_CHARS);
        match (self.status, known(Some(&error.r#type)), known(Some(code))) {
            (401 | 403, _, _) => Failure::BadKey(message),
            _ if self.is_transient(error) => Failure::Unavailable(format!("status {}: {message}", self.status)),
            (_, Some(ErrorType::IdempotencyError), _) => Failure::KeyUsed,
            (_, _, Some(ErrorCode::ResourceMissing)) => Failure::Unknown,
            _ => {
                let code = one_line(&without_keys(code), MAX_CODE_CHARS);
                Failure::Refused { code, message, is_replay: self.is_replay }
            }
        }
    }

    /// Whether a repetition may succeed. Only three statuses mean that Stripe has refused the request itself.
    fn is_transient(&self, error: &ErrorObject) -> bool {
        use ErrorCode::{IdempotencyKeyInUse, LockTimeout, RateLimit};
        self.should_retry
            || !matches!(self.status, 400 | 402 | 404)
            || matches!(known(Some(&error.r#type)), Some(ErrorType::ApiError))
            || matches!(known(error.code.as_deref()), Some(IdempotencyKeyInUse | LockTimeout | RateLimit))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;
    use std::assert_matches;

    const INVALID: &str = "invalid_request_error";

    fn response(status: u16, kind: &str, code: Option<&str>) -> Response {
        let body = json!({"error": {"type": kind, "code": code, "message": "No, sk_test_***a1."}});
        Response { status, body: body.to_string().into_bytes(), ..Response::default() }
    }

    fn replay(response: Response) -> Response {
        Response { is_replay: true, ..response }
    }

    #[test]
    fn transient_errors_are_unavailable() {
        let responses = [
            response(500, "api_error", None),
            response(424, INVALID, None),
            response(429, INVALID, Some("lock_timeout")),
            response(400, INVALID, Some("rate_limit")),
            response(409, "idempotency_error", None),
            response(409, INVALID, Some("idempotency_key_in_use")),
            Response { should_retry: true, ..response(400, INVALID, None) },
        ];
        for response in responses {
            let expected = Failure::Unavailable(format!("status {}: No, [key].", response.status));
            assert_eq!(response.failure(), Some(expected));
        }
    }

    #[test]
    fn foreign_error_page_says_nothing_about_key_or_payment() {
        let failure = |status| Response { status, body: b"<h1>No</h1>".to_vec(), ..Response::default() }.failure();
        for status in [302, 400, 401, 403, 404] {
            assert_matches!(failure(status), Some(Failure::Unreadable(_)), "{status}");
        }
        for status in [429, 502] {
            assert_matches!(failure(status), Some(Failure::Unavailable(_)), "{status}");
        }
    }

    #[test]
    fn stored_server_error_and_other_parameters_use_up_the_key() {
        assert_eq!(replay(response(500, "api_error", None)).failure(), Some(Failure::KeyUsed));
        assert_eq!(response(400, "idempotency_error", None).failure(), Some(Failure::KeyUsed));
    }

    #[test]
    fn bad_key_is_not_quoted() {
        for status in [401, 403] {
            assert_eq!(response(status, INVALID, None).failure(), Some(Failure::BadKey("No, [key].".into())));
        }
    }

    #[test]
    fn only_a_missing_resource_is_unknown() {
        for status in [400, 404] {
            assert_eq!(response(status, INVALID, Some("resource_missing")).failure(), Some(Failure::Unknown));
        }
        let refusal = Failure::Refused { code: INVALID.into(), message: "No, [key].".into(), is_replay: false };
        assert_eq!(response(404, INVALID, None).failure(), Some(refusal));
    }

    #[test]
    fn refusal_says_whether_it_is_a_replay() {
        let refusal =
            Failure::Refused { code: "charge_disputed".into(), message: "No, [key].".into(), is_replay: true };
        assert_eq!(replay(response(400, INVALID, Some("charge_disputed"))).failure(), Some(refusal));
    }

    #[test]
    fn only_a_refusal_of_the_address_is_about_email() {
        assert!(response(400, INVALID, Some("email_invalid")).refuses_email());
        assert!(!response(400, INVALID, Some("amount_too_small")).refuses_email());
        assert!(!response(500, "api_error", Some("email_invalid")).refuses_email());
    }
}
