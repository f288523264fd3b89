//! The parameters of a classic request: from its query string, its form, or its JSON body, even of a GET.
//!
//! Types and ranges are validated here, so later code does not check them again. An error names the parameter.

use crate::input::{parse_json, parse_pairs};
use actix_web::HttpRequest;
use actix_web::http::header::{CONTENT_TYPE, HeaderName};
use actix_web::web::Bytes;
use domain::{IdempotencyKey, ItemId, Problem, ProblemKind, Quantity};
use serde_json::{Map, Number, Value};
use std::fmt::Display;
use std::str::FromStr;

/// The header whose value identifies a purchase, so that a retry does not buy twice.
pub const IDEMPOTENCY_KEY: HeaderName = HeaderName::from_static("idempotency-key");

/// Maximum length of a search text, in characters.
pub const MAX_TEXT_LENGTH: usize = 512;
/// Maximum value of `limit`: books in one response.
pub const MAX_LIMIT: usize = 1_000;

/// The parameters of a request, by name.
#[derive(Debug, Default)]
pub struct Params {
    given: Vec<(String, RawParam)>,
    /// Names whose value in the JSON body is `null`. They count as missing, but [`Params::only`] still rejects unknown ones.
    nulls: Vec<String>,
}

/// The value of a parameter as it was sent.
#[derive(Clone, Debug)]
enum RawParam {
    /// Text. Query strings and forms have nothing else.
    Text(String),
    /// A number of a JSON body.
    Number(String),
    /// Another JSON value, such as a list.
    Other,
}

impl RawParam {
    /// Whether two values are equal. The text `1` of a query string equals the number 1 of a JSON body.
    fn equals(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Text(one) | Self::Number(one), Self::Text(other) | Self::Number(other)) => one == other,
            _ => false,
        }
    }
}

impl Params {
    /// Reads the parameters from the query string and the body of `request`.
    ///
    /// # Errors
    /// 400 for an unreadable body, 415 for an unsupported media type, 422 for a parameter with two different values.
    pub fn read(request: &HttpRequest, body: &Bytes) -> Result<Self, Problem> {
        let mut params = Self::default();
        params.add_pairs(request.query_string().as_bytes())?;
        if body.iter().all(u8::is_ascii_whitespace) {
            return Ok(params);
        }
        let media = request.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
        let media = media.split(';').next().unwrap_or_default().trim().to_ascii_lowercase();
        // `curl -d '{…}'` sends JSON with the media type of a form.
        let looks_like_json = body.iter().find(|byte| !byte.is_ascii_whitespace()).is_some_and(|byte| *byte == b'{');
        match media.as_str() {
            "application/x-www-form-urlencoded" if !looks_like_json => params.add_pairs(body)?,
            "" | "text/plain" | "application/x-www-form-urlencoded" | "application/json" => params.add_json(body)?,
            media if media.ends_with("+json") => params.add_json(body)?,
            _ => {
                let detail = "Send the body as application/json or application/x-www-form-urlencoded.";
                return Err(Problem::definite(ProblemKind::WrongMediaType, detail));
            }
        }
        Ok(params)
    }

    fn add_pairs(&mut self, text: &[u8]) -> Result<(), Problem> {
        if text.is_empty() {
            return Ok(());
        }
        let pairs: Vec<(String, String)> = parse_pairs(text)?;
        pairs.into_iter().try_for_each(|(name, value)| self.add(name, RawParam::Text(value)))
    }

    fn add_json(&mut self, text: &[u8]) -> Result<(), Problem> {
        let object: Map<String, Value> = parse_json(text)?;
        object.into_iter().try_for_each(|(name, value)| match value {
            Value::Null => {
                self.nulls.push(name);
                Ok(())
            }
            Value::String(text) => self.add(name, RawParam::Text(text)),
            Value::Number(number) => self.add(name, RawParam::Number(number_text(&number))),
            Value::Bool(_) | Value::Array(_) | Value::Object(_) => self.add(name, RawParam::Other),
        })
    }

    fn add(&mut self, name: String, given: RawParam) -> Result<(), Problem> {
        // Some of the original clients call it so.
        let name = if name == "itemNum" { "id".to_owned() } else { name };
        match self.get(&name) {
            Some(before) if before.equals(&given) => Ok(()),
            Some(_) => Err(Problem::invalid(&name, format!("{} is given twice.", printable(&name)))),
            None => {
                self.given.push((name, given));
                Ok(())
            }
        }
    }

    /// Whether `name` is given.
    pub fn has(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    fn get(&self, name: &str) -> Option<&RawParam> {
        self.given.iter().find(|(other, _)| other == name).map(|(_, given)| given)
    }

    /// Rejects unknown parameters: a misspelt name must not change what the customer buys.
    ///
    /// # Errors
    /// 422 with the name of the first one.
    pub fn only(&self, names: &[&str]) -> Result<(), Problem> {
        let mut all = self.given.iter().map(|(name, _)| name).chain(&self.nulls);
        match all.find(|name| !names.contains(&name.as_str())) {
            None => Ok(()),
            Some(name) => Err(Problem::invalid(
                name,
                format!("{} is not a known parameter. This route accepts: {}.", printable(name), names.join(", ")),
            )),
        }
    }

    /// Returns `id`, if given.
    ///
    /// # Errors
    /// 422 if it is not an item number.
    pub fn id(&self) -> Result<Option<ItemId>, Problem> {
        self.parsed("id")
    }

    /// Returns `id`, which is required.
    ///
    /// # Errors
    /// 400 if it is missing, 422 if it is not an item number.
    pub fn required_id(&self) -> Result<ItemId, Problem> {
        self.id()?.ok_or_else(|| Problem::missing("id", "id is missing: give the number of an item, such as id=1."))
    }

    /// Returns `quantity`; the default is 1.
    ///
    /// # Errors
    /// 422 if it is not an integer from 1 to 100.
    pub fn quantity(&self) -> Result<Quantity, Problem> {
        Ok(self.parsed("quantity")?.unwrap_or(Quantity::ONE))
    }

    /// Returns `limit`, if given.
    ///
    /// # Errors
    /// 422 if it is not an integer from 1 to 1000.
    pub fn limit(&self) -> Result<Option<usize>, Problem> {
        self.parsed::<Limit>("limit").map(|limit| limit.map(|limit| limit.0))
    }

    /// Returns the text parameter `name`, if given.
    ///
    /// # Errors
    /// 422 if it is not a text, or too long.
    pub fn text(&self, name: &str) -> Result<Option<&str>, Problem> {
        match self.get(name) {
            None => Ok(None),
            Some(RawParam::Text(text)) if text.chars().count() <= MAX_TEXT_LENGTH => Ok(Some(text)),
            Some(RawParam::Text(_)) => {
                Err(Problem::invalid(name, format!("{name} is longer than {MAX_TEXT_LENGTH} characters.")))
            }
            Some(RawParam::Number(_) | RawParam::Other) => {
                Err(Problem::invalid(name, format!("{name} must be a text string.")))
            }
        }
    }

    /// Like [`Self::text`], for a name that JSON clients may send as a number, such as that of a user.
    ///
    /// # Errors
    /// 422 if it is neither, or too long.
    pub fn text_or_number(&self, name: &str) -> Result<Option<&str>, Problem> {
        match self.get(name) {
            Some(RawParam::Number(number)) => Ok(Some(number)),
            Some(RawParam::Text(_) | RawParam::Other) | None => self.text(name),
        }
    }

    /// Parses the parameter `name`, if given.
    ///
    /// # Errors
    /// 422 if it is invalid.
    pub fn parsed<T: FromStr<Err: Display>>(&self, name: &str) -> Result<Option<T>, Problem> {
        match self.get(name) {
            None => Ok(None),
            Some(RawParam::Text(text) | RawParam::Number(text)) => {
                let wrong = |error: T::Err| Problem::invalid(name, format!("{name} is wrong: {error}."));
                text.parse().map(Some).map_err(wrong)
            }
            Some(RawParam::Other) => Err(Problem::invalid(name, format!("{name} must be a number."))),
        }
    }
}

/// Formats a JSON number as in a query string: 2.0 and 2e0 become `2`.
fn number_text(number: &Number) -> String {
    /// Above this value, an `f64` can't represent all integers.
    const EXACT: f64 = 9_007_199_254_740_992.0;
    match number.as_f64() {
        Some(float) if number.is_f64() && float.fract() == 0.0 && float.abs() < EXACT => format!("{:.0}", float + 0.0),
        _ => number.to_string(),
    }
}

/// The value of `limit`.
struct Limit(usize);

impl FromStr for Limit {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text.parse() {
            Ok(limit @ 1..=MAX_LIMIT) => Ok(Self(limit)),
            _ => Err("a limit must be a whole number from 1 to 1000"),
        }
    }
}

/// Shortens a name for an error message, and removes control characters.
fn printable(name: &str) -> String {
    name.chars().filter(|char| !char.is_control()).take(40).collect()
}

/// Returns the `Idempotency-Key` of a purchase, if given.
///
/// # Errors
/// 422 if it is not a valid [`IdempotencyKey`], or if there are two.
pub fn idempotency_key(request: &HttpRequest) -> Result<Option<IdempotencyKey>, Problem> {
    let invalid = |reason: &str| Problem::invalid("Idempotency-Key", format!("Idempotency-Key is wrong: {reason}."));
    let mut given = request.headers().get_all(&IDEMPOTENCY_KEY);
    let Some(first) = given.next() else { return Ok(None) };
    if given.any(|other| other != first) {
        return Err(invalid("it is given twice"));
    }
    let text = first.to_str().map_err(|_| invalid("an Idempotency-Key must contain only ASCII characters"))?;
    text.parse().map(Some).map_err(|error: domain::NotValid| invalid(&error.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use actix_web::test::TestRequest;

    fn read(query: &str, media: Option<&str>, body: &str) -> Result<Params, Problem> {
        let mut request = TestRequest::get().uri(&format!("/buy?{query}"));
        if let Some(media) = media {
            request = request.insert_header((CONTENT_TYPE, media));
        }
        Params::read(&request.to_http_request(), &Bytes::copy_from_slice(body.as_bytes()))
    }

    fn refused<T: std::fmt::Debug>(outcome: Result<T, Problem>) -> (u16, Option<String>) {
        let problem = outcome.expect_err("refused");
        (problem.status, problem.field.map(String::from))
    }

    #[test]
    fn parameters_are_read_from_the_query_string_a_form_and_json() {
        let json = r#"{"id": 3, "quantity": "2"}"#;
        for (query, media, body) in [
            ("id=3&quantity=2", None, ""),
            ("", Some("application/x-www-form-urlencoded"), "id=3&quantity=2"),
            ("id=3", Some("application/x-www-form-urlencoded; charset=utf-8"), "quantity=2"),
            ("", Some("application/json"), json),
            ("", Some("application/problem+json"), json),
            ("", Some("application/x-www-form-urlencoded"), json),
            ("", None, json),
            ("id=3", None, r#"{"id": "3", "quantity": 2, "topic": null}"#),
            ("", Some("application/json"), r#"{"id": 3.0, "quantity": 0.2e1}"#),
        ] {
            let params = read(query, media, body).expect("readable");
            assert_eq!(params.required_id(), Ok(ItemId(3)), "{query} {body}");
            assert_eq!(params.quantity().map(Quantity::units), Ok(2), "{query} {body}");
        }
    }

    #[test]
    fn null_counts_as_missing_but_unknown_names_are_still_refused() {
        let params = read("id=3", None, r#"{"id": null, "colour": null}"#).expect("readable");
        assert_eq!(params.id(), Ok(Some(ItemId(3))));
        assert_eq!(params.only(&["id", "colour"]), Ok(()));
        assert_eq!(refused(params.only(&["id"])), (422, Some("colour".into())));
    }

    #[test]
    fn a_number_of_the_wrong_kind_is_refused_by_name() {
        for id in ["abc", "-1", "", "1.5", "99999999999999999999", "%E2%91%A0", "1%20", "0x1", "1e3"] {
            let params = read(&format!("id={id}"), None, "").expect("readable");
            assert_eq!(refused(params.id()), (422, Some("id".into())), "{id}");
        }
        for json in [
            r#"{"id":1.5}"#,
            r#"{"id":1e99}"#,
            r#"{"id":-1}"#,
            r#"{"id":true}"#,
            r#"{"id":[1]}"#,
            r#"{"id":{}}"#,
            r#"{"id":4294967296}"#,
        ] {
            let params = read("", Some("application/json"), json).expect("readable");
            assert_eq!(refused(params.id()), (422, Some("id".into())), "{json}");
        }
        for quantity in ["0", "101", "-1", "", "two"] {
            let params = read(&format!("quantity={quantity}"), None, "").expect("readable");
            assert_eq!(refused(params.quantity()), (422, Some("quantity".into())), "{quantity}");
        }
        for limit in ["0", "1001", "-1", "", "x"] {
            let params = read(&format!("limit={limit}"), None, "").expect("readable");
            assert_eq!(refused(params.limit()), (422, Some("limit".into())), "{limit}");
        }
    }

    #[test]
    fn zero_is_read_in_every_notation() {
        for json in [r#"{"id":0}"#, r#"{"id":-0.0}"#, r#"{"id":0.0}"#] {
            assert_eq!(read("", None, json).expect("readable").id(), Ok(Some(ItemId(0))), "{json}");
        }
    }

    #[test]
    fn a_text_of_the_wrong_kind_is_refused_by_name() {
        let params = read("", Some("application/json"), r#"{"topic": 5, "q": ["a"]}"#).expect("readable");
        assert_eq!(refused(params.text("topic")), (422, Some("topic".into())));
        assert_eq!(refused(params.text("q")), (422, Some("q".into())));
        let params = read(&format!("q={}", "x".repeat(513)), None, "").expect("readable");
        assert_eq!(refused(params.text("q")), (422, Some("q".into())));
    }

    #[test]
    fn a_body_that_cannot_be_read_is_refused() {
        assert_eq!(refused(read("", Some("application/json"), "{\"id\":")).0, 400);
        assert_eq!(refused(read("", Some("application/json"), "nonsense")).0, 400);
        assert_eq!(refused(read("", Some("application/json"), "[1]")).0, 422);
        assert_eq!(refused(read("", Some("application/xml"), "<id>1</id>")).0, 415);
    }

    #[test]
    fn a_repeated_parameter_must_have_the_same_value() {
        assert_eq!(refused(read("id=1&id=2", None, "")), (422, Some("id".into())));
        assert_eq!(refused(read("id=1", Some("application/json"), r#"{"id": "2"}"#)), (422, Some("id".into())));
        assert!(read("id=1&id=1", None, "").is_ok());
    }

    #[test]
    fn a_missing_parameter_is_400_and_an_unknown_one_422() {
        let params = read("quantty=5", None, "").expect("readable");
        assert_eq!(refused(params.required_id()), (400, Some("id".into())));
        assert_eq!(refused(params.only(&["id", "quantity"])), (422, Some("quantty".into())));
    }
}
