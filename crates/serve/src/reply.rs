//! Converts errors to HTTP responses in the style of the route.
//!
//! The classic bookstore API has its own error envelope; everything else sends RFC 9457 problems. Handlers return [`Refusal`]
//! or [`ClassicRefusal`]. Errors before a handler runs (extractors, guards, unknown paths) use the [`ErrorStyle`] in the app
//! data of the scope: `cfg.app_data(ErrorStyle::Classic)`. The default is [`ErrorStyle::Problem`]. [`explain`] adds the cause
//! of an error to the access log, so that an operator finds it by the request id that the client was shown.

use crate::{input, request_id};
use actix_web::body::BoxBody;
use actix_web::dev::ServiceResponse;
use actix_web::error::PayloadError;
use actix_web::http::{StatusCode, header};
use actix_web::{HttpRequest, HttpResponse, ResponseError};
use derive_more::From;
use domain::{Problem, ProblemKind};
use public_api::classic::Failure;
use std::num::NonZeroU16;

pub use crate::input::extractor_config;

/// The media type of RFC 9457.
const PROBLEM_JSON: &str = "application/problem+json";

/// Default `Retry-After` of a 503 or 507, in seconds. A crashed replica restarts within one second.
const RETRY_AFTER_S: NonZeroU16 = NonZeroU16::MIN;

/// The format of errors that no handler has formatted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ErrorStyle {
    /// RFC 9457: `application/problem+json`.
    #[default]
    Problem,
    /// The envelope of the classic bookstore API.
    Classic,
}

impl ErrorStyle {
    /// Returns the style of the scope that `request` was routed to.
    pub fn from_request(request: &HttpRequest) -> Self {
        request.app_data::<Self>().copied().unwrap_or_default()
    }

    /// Converts `problem` to an error of this style.
    pub fn refuse(self, problem: Problem) -> actix_web::Error {
        match self {
            Self::Problem => Refusal(problem).into(),
            Self::Classic => ClassicRefusal(problem).into(),
        }
    }

    /// Converts `problem` to a response of this style.
    pub fn answer(self, problem: &Problem) -> HttpResponse {
        match self {
            Self::Problem => problem_answer(problem),
            Self::Classic => classic_answer(problem),
        }
    }
}

/// An error that is sent as an RFC 9457 problem with the request id.
#[derive(Debug, thiserror::Error, From)]
#[error("{0}")]
pub struct Refusal(pub Problem);

impl ResponseError for Refusal {
    fn status_code(&self) -> StatusCode {
        status(&self.0)
    }

    fn error_response(&self) -> HttpResponse<BoxBody> {
        problem_answer(&self.0)
    }
}

/// An error that is sent in the classic envelope: the message is the problem's detail, the code is the HTTP status.
#[derive(Debug, thiserror::Error, From)]
#[error("{0}")]
pub struct ClassicRefusal(pub Problem);

impl ResponseError for ClassicRefusal {
    fn status_code(&self) -> StatusCode {
        status(&self.0)
    }

    fn error_response(&self) -> HttpResponse<BoxBody> {
        classic_answer(&self.0)
    }
}

fn problem_answer(problem: &Problem) -> HttpResponse {
    let mut problem = problem.clone();
    problem.status = status(&problem).as_u16();
    // A problem from another replica has the id of the call to it, which is not in the log entries of this request.
    problem.request_id = request_id::current().map(|id| id.as_str().into()).or(problem.request_id);
    answer(&problem, PROBLEM_JSON, serde_json::to_vec(&problem))
}

fn classic_answer(problem: &Problem) -> HttpResponse {
    let body = serde_json::to_vec(&Failure::new(status(problem).as_u16(), problem.detail.clone()));
    answer(problem, "application/json", body)
}

fn answer(problem: &Problem, media_type: &str, body: serde_json::Result<Vec<u8>>) -> HttpResponse {
    let status = status(problem);
    let mut answer = HttpResponse::build(status);
    let soon =
        matches!(status, StatusCode::SERVICE_UNAVAILABLE | StatusCode::INSUFFICIENT_STORAGE).then_some(RETRY_AFTER_S);
    if let Some(seconds) = problem.after_s.or(soon) {
        answer.insert_header((header::RETRY_AFTER, seconds.to_string()));
    }
    if status == StatusCode::UNAUTHORIZED {
        answer.insert_header((header::WWW_AUTHENTICATE, "Bearer"));
    }
    let answer = answer.content_type(media_type).body(body.expect("text, numbers and truth values always serialise"));
    explain(answer, problem)
}

/// What the access log states about an error.
#[derive(Clone, Debug)]
pub(crate) struct Explanation {
    /// The type of the problem.
    pub(crate) kind: ProblemKind,
    /// The invalid field of the request.
    pub(crate) field: Option<String>,
    /// The cause, if known.
    pub(crate) reason: Option<String>,
}

/// Adds `problem` to the access log entry of this response.
///
/// The detail of a client error is not logged, because it may contain input of the client.
pub fn explain(mut answer: HttpResponse, problem: &Problem) -> HttpResponse {
    let detail = || status(problem).is_server_error().then(|| problem.detail.clone());
    let reason = problem.reason.as_ref().map(|reason| reason.0.clone()).or_else(detail);
    let explanation =
        Explanation { kind: problem.kind.clone(), field: problem.field.clone().map(String::from), reason };
    answer.extensions_mut().insert(explanation);
    answer
}

/// Copies the explanation from [`explain`] to a response that replaces `old`.
pub fn explain_as(old: &HttpResponse, new: &mut HttpResponse) {
    if let Some(explanation) = old.extensions().get::<Explanation>() {
        new.extensions_mut().insert(explanation.clone());
    }
}

/// Returns the HTTP status of a problem, or 500 if its number is not an error status: that is a bug.
fn status(problem: &Problem) -> StatusCode {
    StatusCode::from_u16(problem.status)
        .ok()
        .filter(|status| status.is_client_error() || status.is_server_error())
        .unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
}

/// Converts an error response of actix-web to the style of its route.
///
/// These are 404 for unknown paths, 405 for wrong methods (`Allow` is kept), and plain text errors. Responses of handlers have
/// another content type and are not changed.
pub fn restyle(response: ServiceResponse<BoxBody>) -> ServiceResponse<BoxBody> {
    let status = response.status();
    let is_error = status.is_client_error() || status.is_server_error();
    if !is_error || has_custom_body(&response) {
        return response;
    }
    let (request, old) = response.into_parts();
    let problem = framework_problem(&request, &old);
    let mut new = ErrorStyle::from_request(&request).answer(&problem);
    for (name, value) in old.headers() {
        if name != header::CONTENT_TYPE && name != header::CONTENT_LENGTH {
            new.headers_mut().append(name.clone(), value.clone());
        }
    }
    ServiceResponse::new(request, new)
}

fn has_custom_body(response: &ServiceResponse<BoxBody>) -> bool {
    let media_type = response.headers().get(header::CONTENT_TYPE);
    media_type.is_some_and(|media_type| !media_type.as_bytes().starts_with(b"text/plain"))
}

fn framework_problem(request: &HttpRequest, response: &HttpResponse) -> Problem {
    // For a handler that extracts `Bytes`, actix-web responds to errors of the body.
    if let Some(error) = response.error().and_then(|error| error.as_error::<PayloadError>()) {
        return input::unreadable(Some(error));
    }
    let message = response.error().map(ToString::to_string);
    let code = response.status().as_u16();
    match response.status() {
        StatusCode::NOT_FOUND => {
            Problem::definite(ProblemKind::NoSuchRoute, format!("Nothing was found at {}.", request.path()))
        }
        StatusCode::METHOD_NOT_ALLOWED => {
            let method = request.method();
            Problem::definite(
                ProblemKind::MethodNotAllowed,
                format!("{method} requests are not allowed at {}.", request.path()),
            )
        }
        StatusCode::PAYLOAD_TOO_LARGE => input::too_large(),
        status if status.is_server_error() => {
            tracing::error!(
                status = code,
                why = message.as_deref().unwrap_or("unknown"),
                "a request failed with an internal error"
            );
            Problem::uncertain(ProblemKind::Internal, "An internal error occurred; the shop's log has the cause.")
                .with_status(code)
        }
        status => {
            let reason = status.canonical_reason().unwrap_or("The request was refused");
            Problem::definite(ProblemKind::Refused, message.unwrap_or_else(|| format!("{reason}."))).with_status(code)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{ClassicRefusal, ErrorStyle, Refusal};
    use crate::request_id;
    use actix_web::body::to_bytes;
    use actix_web::http::header;
    use actix_web::{HttpResponse, ResponseError};
    use domain::{Problem, ProblemKind};
    use serde_json::{Value, json};
    use std::num::NonZeroU16;

    async fn json_of(answer: HttpResponse) -> Value {
        let bytes = to_bytes(answer.into_body()).await.expect("a body in memory");
        serde_json::from_slice(&bytes).expect("JSON")
    }

    fn header_of(answer: &HttpResponse, name: header::HeaderName) -> &str {
        answer.headers().get(name).expect("the header is there").to_str().expect("the header is text")
    }

    fn sold_out() -> Problem {
        Problem::definite(ProblemKind::SoldOut, "none left")
    }

    #[tokio::test]
    async fn a_refusal_is_a_problem_with_the_request_id() {
        let answer = request_id::with_request_id("r-1".parse().expect("sane"), async {
            Refusal(sold_out().at("id")).error_response()
        })
        .await;
        assert_eq!(answer.status(), 404);
        assert_eq!(header_of(&answer, header::CONTENT_TYPE), "application/problem+json");
        let expected = json!({"type": "sold-out", "status": 404, "detail": "none left", "definite": true,
            "field": "id", "request_id": "r-1"});
        assert_eq!(json_of(answer).await, expected);
    }

    #[tokio::test]
    async fn a_problem_of_another_replica_is_returned_with_the_id_of_the_original_request() {
        let theirs = Problem { request_id: Some("batch-7".into()), ..sold_out() };
        let answer =
            request_id::with_request_id("r-1".parse().expect("sane"), async { Refusal(theirs).error_response() }).await;
        assert_eq!(json_of(answer).await["request_id"], "r-1");
    }

    #[tokio::test]
    async fn a_classic_refusal_has_exactly_the_published_envelope() {
        let answer = ClassicRefusal(sold_out()).error_response();
        assert_eq!(answer.status(), 404);
        assert_eq!(header_of(&answer, header::CONTENT_TYPE), "application/json");
        let bytes = to_bytes(answer.into_body()).await.expect("a body in memory");
        assert_eq!(bytes, r#"{"message":"none left","status":"Failed","validation_code":404}"#);
    }

    #[tokio::test]
    async fn in_both_styles_503_and_429_have_retry_after_and_401_has_www_authenticate() {
        for style in [ErrorStyle::Problem, ErrorStyle::Classic] {
            let busy = style.answer(&Problem::uncertain(ProblemKind::NoAnswer, "not now"));
            assert_eq!(header_of(&busy, header::RETRY_AFTER), "1");
            assert!(!busy.headers().contains_key(header::WWW_AUTHENTICATE));
            let often = style.answer(&Problem::too_often(NonZeroU16::MIN.saturating_add(6), "slowly"));
            assert_eq!((often.status().as_u16(), header_of(&often, header::RETRY_AFTER)), (429, "7"));
            let stranger = style.answer(&Problem::definite(ProblemKind::MissingToken, "who are you?"));
            assert_eq!(header_of(&stranger, header::WWW_AUTHENTICATE), "Bearer");
            assert!(!stranger.headers().contains_key(header::RETRY_AFTER));
        }
    }

    #[tokio::test]
    async fn a_problem_with_a_status_that_is_not_an_error_is_sent_as_500() {
        for code in [0, 99, 200, 302, 700] {
            for style in [ErrorStyle::Problem, ErrorStyle::Classic] {
                let answer = style.answer(&Problem::definite(ProblemKind::Refused, "odd").with_status(code));
                assert_eq!(answer.status(), 500, "{code} in {style:?}");
                let body = json_of(answer).await;
                let stated = body.get("status").filter(|value| value.is_number()).or(body.get("validation_code"));
                assert_eq!(stated, Some(&json!(500)));
            }
        }
    }
}
