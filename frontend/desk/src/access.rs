//! Who may use which page of the desk: the session of a request, its role, and the token of a form.

use actix_web::{HttpRequest, HttpResponse};
use domain::{Problem, ProblemKind};
use serve::clock;
use shop::Shop;
use shop::accounts::staff::{self as staff_accounts, Role};
use shop::desk::{COOKIE, OperatorSession};
use web::failure::PageRefusal;
use web::page::see_other;
use web::paths::is_under;

/// The routes that sellers may use, with those below them.
const FOR_SELLERS: [&str; 6] =
    ["/desk/today", "/desk/orders", "/desk/orders.csv", "/desk/scan", "/desk/badges", "/desk/sign-out"];

/// Marks the response of [`redirect_to_sign_in`].
pub(crate) struct SessionRequired;

/// Returns the role of a session; `None` if it has expired or was ended, or if its staff account was changed or removed.
pub fn role(shop: &Shop, session: &OperatorSession) -> Option<Role> {
    if session.has_ended(clock::now_ms() / 1000) || shop.desk.sign_outs.refuses(session) {
        return None;
    }
    let Some(version) = session.staff else { return Some(Role::Administrator) };
    staff_accounts::find(shop, session.who()).filter(|account| account.version == version).map(|account| account.role)
}

/// Whether sellers may use a route. Routes that are not listed here need an administrator.
pub(crate) fn is_for_sellers(route: &str, only_reads: bool) -> bool {
    match route {
        "/desk/books" | "/desk/books/{id}" => only_reads,
        "/desk/orders/{id}/erase" => false,
        _ => is_under(route, &FOR_SELLERS),
    }
}

/// Returns the operator's session and role, if the session is valid.
pub fn signed_in(shop: &Shop, request: &HttpRequest) -> Option<(OperatorSession, Role)> {
    let session = shop.desk.gate.open(request.cookie(COOKIE)?, clock::now_ms() / 1000)?;
    role(shop, &session).map(|role| (session, role))
}

/// Returns the operator's session, if it is valid and its role allows this request.
pub fn session(shop: &Shop, request: &HttpRequest) -> Option<OperatorSession> {
    let (session, role) = signed_in(shop, request)?;
    // The router decodes percent signs before it chooses a handler, so the route is looked up by the decoded path.
    let route = request.resource_map().match_pattern(request.match_info().as_str()).unwrap_or_default();
    (role == Role::Administrator || is_for_sellers(&route, request.method().is_safe())).then_some(session)
}

/// Answers a request for which [`session`] has returned none. `refusal.rs` adds the page to return to, or tells a seller that
/// the page is for administrators.
pub fn redirect_to_sign_in() -> HttpResponse {
    let mut response = see_other(crate::sign_in::PATH);
    response.extensions_mut().insert(SessionRequired);
    response
}

/// Returns the refusal of what only administrators may do.
pub(crate) fn needs_administrator() -> Problem {
    Problem::definite(403, ProblemKind::WrongRole, "This needs an administrator.")
}

/// Returns the operator's session, if the form belongs to it and its role allows this request.
///
/// # Errors
/// 403 with the reason.
pub fn form_session(shop: &Shop, request: &HttpRequest, token: &str) -> Result<OperatorSession, PageRefusal> {
    serve::intent::reject_cross_site(request)?;
    let problem = match session(shop, request) {
        Some(session) if shop.desk.gate.is_form_token(&session, token) => return Ok(session),
        Some(_) => Problem::definite(403, ProblemKind::WrongToken, "This form does not belong to your session."),
        None if signed_in(shop, request).is_some() => needs_administrator(),
        None => Problem::definite(403, ProblemKind::NotSignedIn, "Sign in at the desk first."),
    };
    Err(problem.into())
}
