//! The errors of the API, with Stripe's statuses, types and codes. The messages are the double's own.

use crate::api::Response;
use serde_json::json;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Error {
    status: u16,
    kind: &'static str,
    code: Option<&'static str>,
    message: String,
    parameter: Option<String>,
    should_retry: Option<bool>,
}

impl Error {
    /// An `invalid_request_error` with the status 400.
    pub(crate) fn invalid(message: impl Into<String>) -> Self {
        Self {
            status: 400,
            kind: "invalid_request_error",
            code: None,
            message: message.into(),
            parameter: None,
            should_retry: None,
        }
    }

    pub(crate) fn with_code(self, code: &'static str) -> Self {
        Self { code: Some(code), ..self }
    }

    pub(crate) fn with_parameter(self, name: &str) -> Self {
        Self { parameter: Some(name.to_owned()), ..self }
    }

    pub(crate) fn bad_key() -> Self {
        Self {
            status: 401,
            ..Self::invalid("Invalid API Key provided. This simulation accepts only its own test keys.")
        }
    }

    pub(crate) fn no_permission() -> Self {
        Self {
            status: 403,
            ..Self::invalid("The provided key does not have the required permissions for this endpoint.")
        }
    }

    pub(crate) fn no_route(path: &str) -> Self {
        Self { status: 404, ..Self::invalid(format!("Unrecognized request URL ({path}).")) }
    }

    /// An unknown object in the path.
    pub(crate) fn not_found(object: &str, id: &str) -> Self {
        Self { status: 404, ..Self::invalid(format!("No such {object}: '{id}'")).with_code("resource_missing") }
    }

    pub(crate) fn unknown_object(object: &str, id: &str, parameter: &str) -> Self {
        Self { status: 400, ..Self::not_found(object, id).with_parameter(parameter) }
    }

    pub(crate) fn disputed() -> Self {
        Self::invalid("The charge is disputed, and cannot be refunded.").with_code("charge_disputed")
    }

    pub(crate) fn key_reused() -> Self {
        let message = "This idempotency key was first used with other parameters or another endpoint.";
        Self { kind: "idempotency_error", ..Self::invalid(message) }
    }

    pub(crate) fn key_in_use() -> Self {
        let error = Self::invalid("Another request with this idempotency key is in progress. Try again later.");
        Self { status: 409, should_retry: Some(true), ..error.with_code("idempotency_key_in_use") }
    }

    pub(crate) fn rate_limit() -> Self {
        Self { status: 429, ..Self::invalid("Request rate limit exceeded.").with_code("rate_limit") }
    }

    /// A server error. If it is stored, a retry would only get it again.
    pub(crate) fn internal(is_stored: bool) -> Self {
        let error = Self::invalid("An unknown error occurred.");
        Self { status: 500, kind: "api_error", should_retry: Some(!is_stored), ..error }
    }
}

impl From<Error> for Response {
    fn from(error: Error) -> Self {
        let mut fields = json!({ "type": error.kind, "message": error.message });
        if let Some(code) = error.code {
            fields["code"] = code.into();
        }
        if let Some(parameter) = error.parameter {
            fields["param"] = parameter.into();
        }
        let body = json!({ "error": fields }).to_string();
        Self { status: error.status, body, should_retry: error.should_retry, is_replay: false }
    }
}
