//! `/sign-in` and `/sign-up`. Afterwards, customers return to the page of this shop from which they came, with the books of the
//! guest's cart in the member's cart.

use super::form::{LocalPath, Visit, verify_form_session};
use crate::{own_lists, wish_list};
use actix_web::http::StatusCode;
use actix_web::http::header::RETRY_AFTER;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::Problem;
use domain::account::{Credentials, Email, Password};
use serde::Deserialize;
use serve::input::{Form, parse_pairs};
use session::Session;
use shop::people::accounts::AccountError;
use shop::people::customers::email;
use shop::{ObjectsError, Shop};
use text::Texts;
use web::failure::PageResult;
use web::form_error::Error;
use web::page::{Frame, private_page, see_other, status_of};
use web::static_files::STORE_SCRIPT_HREF;
use web::visitor;

#[derive(Template)]
#[template(path = "pages/sign_in.html")]
struct SignInPage {
    frame: Frame,
    /// Whether this is the page to sign up.
    new: bool,
    /// The e-mail address that was typed.
    email: String,
    /// The page to return to.
    next: Option<LocalPath>,
    /// Validation errors of the form.
    errors: Vec<Error>,
    /// Whether the guest has books in the cart.
    has_cart: bool,
    /// Whether the visitor has just signed out.
    out: bool,
    /// A sentence if the visitor has just deleted the account.
    deleted: Option<&'static str>,
    /// The script that then removes the member's lists from the browser.
    store: &'static str,
}

#[derive(Deserialize)]
struct SignInQuery {
    next: Option<String>,
    out: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SignInForm {
    token: Option<String>,
    #[serde(default)]
    email: String,
    #[serde(default)]
    password: String,
    next: Option<String>,
}

/// Shows the page to sign in.
pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    form_for(&shop, &request, false)
}

/// Shows the page to sign up.
pub(super) async fn show_new(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    form_for(&shop, &request, true)
}

fn form_for(shop: &Shop, request: &HttpRequest, new: bool) -> PageResult {
    if !shop.buying.carts.are_enabled() {
        return Err(Problem::from(AccountError::Objects(ObjectsError::None)).into());
    }
    let query: SignInQuery = parse_pairs(request.query_string().as_bytes())?;
    let visit = Visit::begin(shop, request);
    let mut page = empty(shop, request, &visit.session, new, query.next.as_deref());
    page.deleted = (query.out.as_deref() == Some("deleted")).then(|| visitor::texts(request).accounts().deleted());
    page.out = query.out.is_some() && visit.session.member().is_none();
    Ok(visit.answered(shop, request, private_page(StatusCode::OK, &page)))
}

pub(super) async fn sign_in(shop: Data<Shop>, Form(form): Form<SignInForm>, request: HttpRequest) -> PageResult {
    let session = verify_form_session(&shop, &request, form.token.as_deref(), "/sign-in")?;
    let credentials = match credentials(visitor::texts(&request), form.email.parse().ok(), &form) {
        Ok(credentials) => credentials,
        Err(errors) => {
            return Ok(again(&shop, &request, &session, false, &form, (StatusCode::UNPROCESSABLE_ENTITY, errors)));
        }
    };
    match shop.people.accounts.sign_in(credentials, visitor::address(&request)).await {
        Ok(member) => Ok(redirect_member(&shop, &request, &session, member, form.next.as_deref()).await),
        Err(error) => refused(&shop, &request, &session, false, &form, error),
    }
}

/// Creates an account and signs the member in.
pub(super) async fn sign_up(shop: Data<Shop>, Form(form): Form<SignInForm>, request: HttpRequest) -> PageResult {
    let session = verify_form_session(&shop, &request, form.token.as_deref(), "/sign-up")?;
    let Credentials { email, password } = match credentials(visitor::texts(&request), email::parse(&form.email), &form)
    {
        Ok(credentials) => credentials,
        Err(errors) => {
            return Ok(again(&shop, &request, &session, true, &form, (StatusCode::UNPROCESSABLE_ENTITY, errors)));
        }
    };
    if let Err(error) = visitor::limit_new_objects(&request, &shop) {
        return refused(&shop, &request, &session, true, &form, error.into());
    }
    match shop.people.accounts.sign_up(email, Some(password)).await {
        Ok(member) => Ok(redirect_member(&shop, &request, &session, member, form.next.as_deref()).await),
        Err(error) => refused(&shop, &request, &session, true, &form, error),
    }
}

fn credentials(texts: Texts, email: Option<Email>, form: &SignInForm) -> Result<Credentials, Vec<Error>> {
    let password = Password::try_from(form.password.clone());
    match (email, password) {
        (Some(email), Ok(password)) => Ok(Credentials { email, password }),
        (email, password) => {
            let email = email.is_none().then(|| Error::in_field("email", texts.accounts().invalid_email()));
            let password = password.err().map(|_| Error::in_field("password", texts.accounts().invalid_password()));
            Err(email.into_iter().chain(password).collect())
        }
    }
}

/// Redirects a member who has just signed in to the page from which they came. It says what happened to the books in the
/// guest's cart.
pub(super) async fn redirect_member(
    shop: &Shop,
    request: &HttpRequest,
    guest: &Session,
    member: session::Member,
    next: Option<&str>,
) -> HttpResponse {
    let joins = has_guests_cart(guest);
    let (mut session, merged) = visitor::sign_in_session(request, shop, member).await;
    // For the page header. If the cart tier does not answer, the number appears after the next visit to the cart.
    if let Ok(cart) = shop.buying.carts.show(&session.buyer(), &session.seen).await {
        session.saw_in_cart(cart.units());
    }
    let next: Option<LocalPath> = next.and_then(|next| next.parse().ok());
    let to = next.map_or_else(|| "/account".to_owned(), |next| next.to_string());
    let to = match to.as_str() {
        // Books that were in both carts are shown where their number can be changed.
        "/account" if !merged.is_empty() => format!("/cart?joined={merged}"),
        "/cart" | "/checkout" if !merged.is_empty() => format!("{to}?joined={merged}"),
        "/account" | "/cart" | "/checkout" if joins => format!("{to}?joined=1"),
        _ => to,
    };
    let answer = visitor::with_session(shop, request, &session, see_other(&to));
    wish_list::join(shop, request, &member).await;
    own_lists::join(shop, request, &member, answer).await
}

/// Shows the form again, or an error page if the shop has no accounts.
fn refused(
    shop: &Shop,
    request: &HttpRequest,
    session: &Session,
    new: bool,
    form: &SignInForm,
    error: AccountError,
) -> PageResult {
    if error == AccountError::Objects(ObjectsError::None) {
        return Err(Problem::from(error).into());
    }
    let refusal = describe_refusal(visitor::texts(request), error);
    let after_s = refusal.2;
    let mut answer = again(shop, request, session, new, form, (refusal.0, vec![refusal.1]));
    if let Some(seconds) = after_s {
        answer.headers_mut().insert(RETRY_AFTER, seconds.into());
    }
    Ok(answer)
}

/// Returns the status, the message, and the seconds until a retry, for a sign-in that failed.
pub(super) fn describe_refusal(texts: Texts, error: AccountError) -> (StatusCode, Error, Option<u16>) {
    let (field, text) = match &error {
        AccountError::Taken => ("email", texts.accounts().email_taken().into()),
        AccountError::Wrong => ("email", texts.accounts().wrong_credentials().into()),
        AccountError::CommonPassword => ("password", texts.accounts().common_password().into()),
        AccountError::NotSignedIn => ("", texts.accounts().not_signed_in().into()),
        AccountError::RateLimited(often) => (
            "",
            match u64::from(often.after_s.get()) {
                seconds @ ..=90 => texts.accounts().rate_limited(seconds),
                seconds => texts.accounts().rate_limited_for_minutes(seconds.div_ceil(60)),
            },
        ),
        AccountError::Busy => ("", texts.accounts().busy().into()),
        AccountError::Objects(ObjectsError::None | ObjectsError::Unreachable | ObjectsError::Full) => {
            ("", texts.accounts().unavailable().to_owned())
        }
        AccountError::Objects(ObjectsError::Uncertain) | AccountError::Unsure => {
            ("", texts.accounts().uncertain().into())
        }
    };
    let problem = Problem::from(error);
    let status = status_of(&problem);
    let after_s = problem.after_s.map(std::num::NonZeroU16::get);
    (status, Error::in_field(field, text), after_s.or((problem.status == 503).then_some(1)))
}

fn again(
    shop: &Shop,
    request: &HttpRequest,
    session: &Session,
    new: bool,
    form: &SignInForm,
    (status, errors): (StatusCode, Vec<Error>),
) -> HttpResponse {
    let empty = empty(shop, request, session, new, form.next.as_deref());
    let texts = visitor::texts(request);
    let frame = Frame::titled(request, texts.layout().check_form_title(title(texts, new)))
        .unlisted()
        .with_session(shop, session);
    private_page(status, &SignInPage { frame, email: form.email.clone(), errors, ..empty })
}

fn empty(shop: &Shop, request: &HttpRequest, session: &Session, new: bool, next: Option<&str>) -> SignInPage {
    SignInPage {
        frame: Frame::titled(request, title(visitor::texts(request), new)).unlisted().with_session(shop, session),
        new,
        email: String::new(),
        next: next.and_then(|next| next.parse().ok()),
        errors: Vec::new(),
        has_cart: has_guests_cart(session),
        out: false,
        deleted: None,
        store: &STORE_SCRIPT_HREF,
    }
}

fn has_guests_cart(session: &Session) -> bool {
    session.member().is_none() && session.in_cart().is_some_and(|units| units > 0)
}

fn title(texts: Texts, new: bool) -> &'static str {
    if new { texts.accounts().sign_up_title() } else { texts.layout().sign_in() }
}
