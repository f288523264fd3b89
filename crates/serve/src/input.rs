//! Parses requests, with errors that name the invalid field.
//!
//! [`Json`], [`Query`] and [`Form`] work like the extractors of actix-web, but an error names the field with its path.
//! [`extractor_config`] gives actix-web's own extractors the same statuses. All use 400 for unreadable input and missing
//! fields, 422 for unknown fields and wrong types, 413 for large bodies, and 415 for other media types. `reply` formats the
//! errors.

use crate::reply::ErrorStyle;
use crate::{arriving, expiry};
use actix_web::error::{JsonPayloadError, PathError, PayloadError, QueryPayloadError, UrlencodedError};
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, FormConfig, JsonConfig, PathConfig, PayloadConfig, QueryConfig, ServiceConfig};
use actix_web::{FromRequest, HttpMessage, HttpRequest, ResponseError, dev::Payload};
use domain::{Problem, ProblemKind};
use futures::future::LocalBoxFuture;
use serde::de::DeserializeOwned;
use serde_json::error::Category;
use std::future::{Ready, ready};

/// Default maximum size of a request body, in bytes. A scope can have its own.
pub const BODY_BYTES: usize = 64 * 1024;

/// A JSON body.
#[derive(Clone, Debug)]
pub struct Json<T>(pub T);

/// The query string.
#[derive(Clone, Debug)]
pub struct Query<T>(pub T);

/// A body in the format of HTML forms.
#[derive(Clone, Debug)]
pub struct Form<T>(pub T);

impl<T> Json<T> {
    pub fn into_inner(self) -> T {
        self.0
    }
}

impl<T> Query<T> {
    pub fn into_inner(self) -> T {
        self.0
    }
}

impl<T> Form<T> {
    pub fn into_inner(self) -> T {
        self.0
    }
}

impl<T: DeserializeOwned + 'static> FromRequest for Json<T> {
    type Error = actix_web::Error;
    type Future = LocalBoxFuture<'static, Result<Self, Self::Error>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        read_json(request, payload, |body| parse_json(body).map(Self))
    }
}

impl<T: DeserializeOwned + 'static> FromRequest for Form<T> {
    type Error = actix_web::Error;
    type Future = LocalBoxFuture<'static, Result<Self, Self::Error>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let is_form = |media: &str| media.eq_ignore_ascii_case("application/x-www-form-urlencoded");
        read(request, payload, "application/x-www-form-urlencoded", is_form, |body| parse_pairs(body).map(Self))
    }
}

impl<T: DeserializeOwned> FromRequest for Query<T> {
    type Error = actix_web::Error;
    type Future = Ready<Result<Self, Self::Error>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let parsed = parse_pairs(request.query_string().as_bytes());
        ready(parsed.map(Self).map_err(|problem| ErrorStyle::from_request(request).refuse(problem)))
    }
}

pub(crate) fn read_json<T: 'static>(
    request: &HttpRequest,
    payload: &mut Payload,
    parse: fn(&[u8]) -> Result<T, Problem>,
) -> LocalBoxFuture<'static, Result<T, actix_web::Error>> {
    let is_json = |media: &str| media.eq_ignore_ascii_case("application/json") || media.ends_with("+json");
    read(request, payload, "application/json", is_json, parse)
}

fn read<T: 'static>(
    request: &HttpRequest,
    payload: &mut Payload,
    expected: &'static str,
    is_accepted: fn(&str) -> bool,
    parse: fn(&[u8]) -> Result<T, Problem>,
) -> LocalBoxFuture<'static, Result<T, actix_web::Error>> {
    let style = ErrorStyle::from_request(request);
    if !is_accepted(request.content_type()) {
        return Box::pin(ready(Err(style.refuse(wrong_media_type(expected)))));
    }
    let (still_awaited, body) = (expiry::check(request), Bytes::from_request(request, payload));
    Box::pin(async move {
        let body = body.await.map_err(|error| style.refuse(unreadable(error.as_error())))?;
        still_awaited().and_then(|()| parse(&body)).map_err(|problem| style.refuse(problem))
    })
}

/// Parses JSON. An error names the field.
///
/// # Errors
/// 400 for invalid JSON and for a missing field, 422 for an unknown field or a wrong type.
pub fn parse_json<T: DeserializeOwned>(text: &[u8]) -> Result<T, Problem> {
    let mut reader = serde_json::Deserializer::from_slice(text);
    let value = serde_path_to_error::deserialize(&mut reader)
        .map_err(|error| json_problem(error.inner(), &error.path().to_string()))?;
    reader.end().map_err(|error| json_problem(&error, "."))?;
    Ok(value)
}

/// Parses `a=1&b=2`. An error names the field.
///
/// # Errors
/// 400 for a missing field, 422 for an unknown field or a wrong type.
pub fn parse_pairs<T: DeserializeOwned>(text: &[u8]) -> Result<T, Problem> {
    let reader = serde_urlencoded::Deserializer::new(form_urlencoded::parse(text));
    serde_path_to_error::deserialize(reader)
        .map_err(|error| field_problem(&error.inner().to_string(), &error.path().to_string()))
}

fn json_problem(error: &serde_json::Error, path: &str) -> Problem {
    let message = error.to_string();
    match error.classify() {
        Category::Data => field_problem(&message, path),
        Category::Syntax | Category::Eof | Category::Io => {
            Problem::definite(ProblemKind::BrokenJson, format!("The body is not JSON: {message}."))
        }
    }
}

/// Converts an error message of serde, which has no error codes, to a problem.
fn field_problem(message: &str, path: &str) -> Problem {
    let message = message.split(" at line ").next().unwrap_or(message);
    if let Some(name) = quoted_after(message, "missing field `") {
        let field = join(path, name);
        return Problem::missing(&field, format!("{field} is missing."));
    }
    if let Some(name) = quoted_after(message, "unknown field `") {
        let parent = path.strip_suffix(name).map_or(path, |parent| parent.trim_end_matches('.'));
        return Problem::invalid(&join(parent, name), format!("{}.", message.trim_end_matches('.')));
    }
    // Clients don't know the names of our types.
    let message = match message.split_once(", expected struct ") {
        Some((found, _)) => format!("{found}, expected an object"),
        None => message.trim_end_matches('.').to_owned(),
    };
    match path {
        "." | "" => Problem::definite(ProblemKind::Invalid, format!("{message}.")),
        field => Problem::invalid(field, format!("{field}: {message}.")),
    }
}

fn quoted_after<'s>(message: &'s str, words: &str) -> Option<&'s str> {
    message.strip_prefix(words)?.split('`').next()
}

fn join(parent: &str, name: &str) -> String {
    match parent {
        "." | "" => name.to_owned(),
        parent => format!("{parent}.{name}"),
    }
}

fn wrong_media_type(expected: &str) -> Problem {
    Problem::definite(ProblemKind::WrongMediaType, format!("The body must be sent as Content-Type: {expected}."))
}

pub(crate) fn too_large() -> Problem {
    Problem::definite(ProblemKind::TooLarge, "The body is larger than this route allows.")
}

pub fn unreadable(error: Option<&PayloadError>) -> Problem {
    if let Some(problem) = error.and_then(arriving::too_slow) {
        return problem;
    }
    match error {
        Some(PayloadError::Overflow) => too_large(),
        Some(error) => Problem::definite(ProblemKind::BrokenBody, format!("The body could not be read: {error}.")),
        None => Problem::definite(ProblemKind::BrokenBody, "The body could not be read."),
    }
}

/// Configures actix-web's own extractors: errors in the style of the scope, and bodies of at most `body_bytes`.
pub fn extractor_config(style: ErrorStyle, body_bytes: usize) -> impl FnOnce(&mut ServiceConfig) {
    // The style is read for each error, because an inner scope can have its own.
    let refuse = |problem, request: &HttpRequest| ErrorStyle::from_request(request).refuse(problem);
    move |config| {
        config
            .app_data(style)
            .app_data(PayloadConfig::new(body_bytes))
            .app_data(JsonConfig::default().limit(body_bytes).error_handler(move |e, r| refuse(json_error(&e), r)))
            .app_data(FormConfig::default().limit(body_bytes).error_handler(move |e, r| refuse(form_error(&e), r)))
            .app_data(QueryConfig::default().error_handler(move |e, r| refuse(query_error(&e), r)))
            .app_data(PathConfig::default().error_handler(move |e, r| refuse(path_error(&e, r), r)));
    }
}

fn json_error(error: &JsonPayloadError) -> Problem {
    match error {
        JsonPayloadError::Deserialize(error) => json_problem(error, "."),
        JsonPayloadError::ContentType => wrong_media_type("application/json"),
        JsonPayloadError::Payload(error) => unreadable(Some(error)),
        other => by_status(other.status_code(), other),
    }
}

fn form_error(error: &UrlencodedError) -> Problem {
    match error {
        UrlencodedError::Parse(error) => field_problem(&error.to_string(), "."),
        UrlencodedError::ContentType => wrong_media_type("application/x-www-form-urlencoded"),
        UrlencodedError::Payload(error) => unreadable(Some(error)),
        other => by_status(other.status_code(), other),
    }
}

fn query_error(error: &QueryPayloadError) -> Problem {
    match error {
        QueryPayloadError::Deserialize(error) => field_problem(&error.to_string(), "."),
        other => by_status(other.status_code(), other),
    }
}

/// Names the path parameter if there is only one. actix-web does not say which one is invalid.
fn path_error(error: &PathError, request: &HttpRequest) -> Problem {
    let mut parts = request.match_info().iter();
    let only = parts.next().filter(|_| parts.next().is_none()).map(|(name, _)| name);
    match error {
        PathError::Deserialize(error) => field_problem(&error.to_string(), only.unwrap_or(".")),
        other => by_status(other.status_code(), other),
    }
}

fn by_status(status: StatusCode, message: &impl ToString) -> Problem {
    match status {
        StatusCode::PAYLOAD_TOO_LARGE => too_large(),
        status => Problem::definite(ProblemKind::Refused, message.to_string()).with_status(status.as_u16()),
    }
}

#[cfg(test)]
mod tests {
    use super::{parse_json, parse_pairs};
    use domain::Problem;
    use serde::Deserialize;
    use std::fmt::Debug;

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields)]
    #[expect(dead_code, reason = "the tests only check the errors")]
    struct Basket {
        item: u32,
        #[serde(default)]
        lines: Vec<Line>,
    }

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields)]
    #[expect(dead_code, reason = "the tests only check the errors")]
    struct Line {
        quantity: u32,
    }

    fn refusal<T: Debug>(parsed: Result<T, Problem>) -> (u16, Option<String>) {
        let problem = parsed.expect_err("refused");
        assert!(problem.definite);
        (problem.status, problem.field.map(String::from))
    }

    fn at(status: u16, field: &str) -> (u16, Option<String>) {
        (status, Some(field.to_owned()))
    }

    #[test]
    fn invalid_json_is_400_and_names_no_field() {
        for text in ["", "{", "nonsense", r#"{"item": 1} x"#, r#"{"item": 1}{"item": 2}"#, "\u{0}"] {
            assert_eq!(refusal(parse_json::<Basket>(text.as_bytes())), (400, None), "{text}");
        }
        assert_eq!(refusal(parse_json::<Basket>(b"{\"item\": \"\xff\"}")).0, 400);
    }

    #[test]
    fn a_missing_field_is_400_and_is_named_with_its_path() {
        assert_eq!(refusal(parse_json::<Basket>(b"{}")), at(400, "item"));
        assert_eq!(refusal(parse_json::<Basket>(br#"{"item": 1, "lines": [{}]}"#)), at(400, "lines[0].quantity"));
        assert_eq!(refusal(parse_pairs::<Line>(b"")), at(400, "quantity"));
    }

    #[test]
    fn a_field_of_the_wrong_type_is_422_and_is_named_with_its_path() {
        for value in ["\"1\"", "-1", "1.5", "null", "[]", "4294967296"] {
            let text = format!(r#"{{"item": {value}}}"#);
            assert_eq!(refusal(parse_json::<Basket>(text.as_bytes())), at(422, "item"), "{value}");
        }
        let deep = br#"{"item": 1, "lines": [{"quantity": 1}, {"quantity": "x"}]}"#;
        assert_eq!(refusal(parse_json::<Basket>(deep)), at(422, "lines[1].quantity"));
        assert_eq!(refusal(parse_pairs::<Line>(b"quantity=abc")), at(422, "quantity"));
        assert_eq!(refusal(parse_pairs::<Line>(b"quantity=")), at(422, "quantity"));
        for no_object in ["[]", "7", "null"] {
            assert_eq!(refusal(parse_json::<Basket>(no_object.as_bytes())), (422, None), "{no_object}");
        }
    }

    #[test]
    fn an_unknown_field_is_422_and_is_named_with_its_path() {
        assert_eq!(refusal(parse_json::<Basket>(br#"{"item": 1, "qty": 2}"#)), at(422, "qty"));
        let deep = br#"{"item": 1, "lines": [{"quantity": 1, "colour": "red"}]}"#;
        assert_eq!(refusal(parse_json::<Basket>(deep)), at(422, "lines[0].colour"));
        assert_eq!(refusal(parse_pairs::<Line>(b"quantity=1&colour=red")), at(422, "colour"));
    }

    #[test]
    fn messages_state_the_expected_type_without_positions_or_rust_names() {
        let problem = parse_json::<Basket>(br#"{"item": "x"}"#).expect_err("refused");
        assert_eq!(problem.detail, "item: invalid type: string \"x\", expected u32.");
        let problem = parse_json::<Basket>(b"7").expect_err("refused");
        assert_eq!(problem.detail, "invalid type: integer `7`, expected an object.");
    }
}
