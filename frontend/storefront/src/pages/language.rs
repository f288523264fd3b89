//! `/language`: the form in the footer of every page that changes the language. A cookie stores the choice, and the browser
//! returns to the page with the form.

use super::form::LocalPath;
use actix_web::{HttpRequest, HttpResponse};
use domain::{NotValid, Problem};
use serde::Deserialize;
use serve::input::Form;
use text::Language;
use web::failure::PageResult;
use web::page::see_other;
use web::visitor;

/// The fields of the form.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Chosen {
    language: String,
    /// The page with the form.
    next: Option<String>,
}

/// Stores the choice. It belongs to no session and reveals nothing, so the form has no token. Requests from other sites are
/// rejected all the same.
pub(super) async fn choose(Form(chosen): Form<Chosen>, request: HttpRequest) -> PageResult {
    serve::intent::reject_cross_site(&request)?;
    let unknown = |error: NotValid| Problem::invalid("language", format!("language: {error}."));
    let language: Language = chosen.language.parse().map_err(unknown)?;
    let next: Option<LocalPath> = chosen.next.and_then(|next| next.parse().ok());
    let next = next.or_else(|| LocalPath::sent_from(&request));
    let answer = see_other(next.as_ref().map_or("/", LocalPath::as_str));
    Ok(visitor::with_cookie(answer, &web::language::cookie(language, visitor::is_https(&request))))
}

/// Redirects a reload of an address that only accepts forms.
pub(super) async fn back() -> HttpResponse {
    see_other("/")
}
