//! `/desk/sign-in`: signs in staff with their passwords, and operators with the operators' token.

pub(crate) mod welcome;

use crate::access::{Desk, SellerForm};
use crate::page::{PageResult, plain_frame};
use crate::paths::{SIGN_IN, destination};
use actix_web::http::StatusCode;
use actix_web::http::header::{HeaderName, HeaderValue, RETRY_AFTER};
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::account::Password;
use domain::{OperatorName, Problem, ProblemKind};
use serde::Deserialize;
use serve::clock;
use serve::input::{Form, Query};
use shop::Shop;
use shop::people::accounts::{is_common_password, staff};
use shop::people::staff_sessions::{DeskSignInError, Gate, OperatorSession};
use text::Texts;
use uuid::Uuid;
use web::draft::DraftCookie;
use web::page::{Frame, private_page, see_other};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/sign_in.html")]
struct SignInPage<'a> {
    frame: Frame,
    /// The name that was typed.
    name: &'a str,
    next: &'a str,
    error: FormError,
}

/// What is wrong with a form for an account or a token. The default is no error.
#[derive(Default)]
pub struct FormError {
    /// The name of the field; empty if the error is not that of one field.
    field: &'static str,
    pub text: String,
}

impl FormError {
    pub fn new(field: &'static str, text: impl Into<String>) -> Self {
        Self { field, text: text.into() }
    }

    /// Returns the attributes of an input. They mark and focus it if it is wrong, and link it to `why` or to its hint.
    pub fn attributes(&self, field: &str, hint: &str) -> String {
        match (self.field == field, hint) {
            (true, _) => r#"aria-invalid="true" aria-describedby="why" autofocus"#.to_owned(),
            (false, "") => String::new(),
            (false, hint) => format!(r#"aria-describedby="{hint}""#),
        }
    }
}

#[derive(Deserialize)]
pub(crate) struct SignInQuery {
    #[serde(default)]
    next: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DeskSignInForm {
    #[serde(default)]
    name: String,
    /// The password, or the operators' token.
    token: String,
    #[serde(default)]
    next: String,
}

/// Parses the name of a person or a token.
///
/// # Errors
/// If it is empty or too long.
pub fn parse_name(texts: Texts, name: &str, max_length: usize) -> Result<OperatorName, FormError> {
    match name.parse::<OperatorName>() {
        Ok(name) if name.is_anonymous() => Err(FormError::new("name", texts.desk_access().name_missing())),
        Ok(name) if name.as_str().chars().count() <= max_length => Ok(name),
        _ => Err(FormError::new("name", texts.desk_access().name_too_long(max_length))),
    }
}

/// Redirects to `next` with the cookie of a new session.
pub fn enter(shop: &Shop, request: &HttpRequest, session: &OperatorSession, next: &str) -> HttpResponse {
    tracing::info!(operator = session.name(), who = %session.who(), "signed in at the desk");
    visitor::with_cookie(see_other(next), &shop.people.staff.gate.seal(session, visitor::is_https(request)))
}

/// Signs in with the operators' token and goes to `next`, or to the sign-in page if the token is wrong.
pub fn enter_with_token(shop: &Shop, request: &HttpRequest, name: &str, token: &str, next: &str) -> HttpResponse {
    let (who, from) = (name.parse().unwrap_or_default(), visitor::address(request));
    let session = shop.people.staff.gate.sign_in(token, who, from, Uuid::new_v4(), clock::now_ms(), clock::steady_ms());
    session.map_or_else(|_| see_other(SIGN_IN), |session| enter(shop, request, &session, next))
}

fn render(request: &HttpRequest, status: StatusCode, name: &str, next: &str, error: FormError) -> HttpResponse {
    let frame = plain_frame(request, visitor::texts(request).layout().sign_in());
    private_page(status, &SignInPage { frame, name, next, error })
}

pub(crate) async fn show(Query(query): Query<SignInQuery>, request: HttpRequest) -> HttpResponse {
    let next = destination(&query.next);
    if Desk::from_cookie(&request).is_some() {
        return see_other(next);
    }
    let mut response = render(&request, StatusCode::OK, "", next, FormError::default());
    // A browser does not send the desk's cookie after a link on another site, such as one in a mail. It does from this page.
    let is_from_other_site = request.headers().get("sec-fetch-site").is_some_and(|site| site == "cross-site");
    if is_from_other_site && let Ok(refresh) = HeaderValue::from_str(&format!("0; url={next}")) {
        response.headers_mut().insert(HeaderName::from_static("refresh"), refresh);
    }
    response
}

/// Checks a password or the operators' token, and starts a session.
async fn authenticate(
    shop: &Shop,
    request: &HttpRequest,
    who: &OperatorName,
    secret: &str,
) -> Result<Result<OperatorSession, DeskSignInError>, Problem> {
    let from = visitor::address(request);
    let id = Uuid::new_v4();
    let now_ms = clock::now_ms();
    let session = shop.people.staff.gate.sign_in(secret, who.clone(), from, id, now_ms, clock::steady_ms());
    if session == Err(DeskSignInError::Wrong)
        && let Some(account) = staff::verify(shop, who, secret).await?
    {
        return Ok(Ok(shop.people.staff.gate.admit_staff(account, from, id, now_ms)));
    }
    Ok(session)
}

/// Signs an operator in.
pub(crate) async fn sign_in(shop: Data<Shop>, request: HttpRequest, Form(form): Form<DeskSignInForm>) -> PageResult {
    serve::intent::reject_cross_site(&request)?;
    let texts = visitor::texts(&request);
    let next = destination(&form.next);
    let refuse = |status, error| render(&request, status, &form.name, next, error);
    let who = match parse_name(texts, &form.name, OperatorName::MAX) {
        Ok(who) => who,
        Err(error) => return Ok(refuse(StatusCode::UNPROCESSABLE_ENTITY, error)),
    };
    let session = match authenticate(&shop, &request, &who, &form.token).await {
        Err(problem) if problem.kind == ProblemKind::AccountsUnavailable => {
            return Ok(refuse(StatusCode::SERVICE_UNAVAILABLE, FormError::new("", texts.desk_access().only_token())));
        }
        result => result?,
    };
    Ok(match session {
        Ok(session) => enter(&shop, &request, &session, next),
        Err(DeskSignInError::Wrong) => {
            tracing::warn!("a sign-in at the desk failed: wrong token or password");
            refuse(StatusCode::UNAUTHORIZED, FormError::new("token", texts.desk_access().wrong_credentials()))
        }
        Err(DeskSignInError::RateLimited(error)) => {
            let text = texts.desk_access().rate_limited(error.after_s.get().into());
            let mut response = refuse(StatusCode::TOO_MANY_REQUESTS, FormError::new("token", text));
            response.headers_mut().insert(RETRY_AFTER, error.after_s.get().into());
            response
        }
    })
}

/// Ends the session, also for copies of its cookie.
pub(crate) async fn sign_out(SellerForm(desk, _): SellerForm) -> PageResult {
    desk.shop.people.staff.sign_outs.end(&desk.session).await;
    tracing::info!(operator = desk.session.name(), "signed out of the desk");
    let response = visitor::with_cookie(see_other(SIGN_IN), &DraftCookie::PHONE_ORDER.removal());
    Ok(visitor::with_cookie(response, &Gate::ended(visitor::is_https(&desk.request))))
}

/// Parses the new password of the account with this name.
///
/// # Errors
/// If it is too short, too long or too common.
pub fn parse_password(shop: &Shop, texts: Texts, name: &OperatorName, password: &str) -> Result<Password, FormError> {
    let parsed =
        password.to_owned().try_into().map_err(|_| FormError::new("password", texts.accounts().invalid_password()))?;
    if is_common_password(password, &[name.as_str(), shop.settings.current().name()]) {
        Err(FormError::new("password", texts.accounts().common_password()))
    } else {
        Ok(parsed)
    }
}
