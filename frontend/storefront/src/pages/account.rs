//! `/account`: the signed-in member's latest orders, password changes and signing out. Guests are redirected to the sign-in page.

use super::form::{self, verify_form_session};
use super::order_list::OrderList;
use super::sign_in::describe_refusal;
use actix_web::http::StatusCode;
use actix_web::http::header::RETRY_AFTER;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::Problem;
use domain::account::{NewPassword, Password};
use serde::Deserialize;
use serve::input::{Form, parse_pairs};
use session::{Member, Session};
use shop::Shop;
use shop::people::accounts::AccountError;
use web::draft::DraftCookie;
use web::failure::{PageRefusal, PageResult};
use web::form_error::Error;
use web::page::{Frame, private_page, see_other};
use web::visitor;

const RECENT_ORDERS: u32 = 3;

#[derive(Template)]
#[template(path = "pages/account.html")]
struct AccountPage {
    frame: Frame,
    email: String,
    /// `None` if they can't be read now.
    orders: Option<OrderList>,
    errors: Vec<Error>,
    notice: Option<&'static str>,
}

#[derive(Deserialize)]
struct AccountQuery {
    joined: Option<String>,
    changed: Option<String>,
}

/// The fields of the password form.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Passwords {
    token: Option<String>,
    #[serde(default)]
    old: String,
    #[serde(default)]
    new: String,
}

/// The fields of the sign-out form.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Out {
    token: Option<String>,
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    let query: AccountQuery = parse_pairs(request.query_string().as_bytes())?;
    let texts = visitor::texts(&request);
    let notice = match query {
        AccountQuery { changed: Some(_), .. } => Some(texts.accounts().password_changed()),
        AccountQuery { joined: Some(_), .. } => Some(texts.cart().merged()),
        AccountQuery { .. } => None,
    };
    let session = visitor::session(&request, &shop.people.signer);
    shown(&shop, &request, session, StatusCode::OK, Vec::new(), notice).await
}

/// Redirects a reload of an address that only accepts forms.
pub(super) async fn back() -> HttpResponse {
    see_other("/account")
}

async fn shown(
    shop: &Shop,
    request: &HttpRequest,
    session: Option<Session>,
    status: StatusCode,
    errors: Vec<Error>,
    notice: Option<&'static str>,
) -> PageResult {
    let member = |session: Session| session.member().copied().map(|member| (session, member));
    let Some((session, member)) = session.and_then(member) else {
        return Ok(see_other("/sign-in?next=%2Faccount"));
    };
    let visitor = match shop.people.accounts.who(&member).await {
        Ok(visitor) => visitor,
        Err(AccountError::NotSignedIn) => {
            return Ok(form::signed_out(shop, request, session, "/account"));
        }
        Err(error) => return Err(PageRefusal::from(Problem::from(error)).of_page("/account")),
    };
    let texts = visitor::texts(request);
    let title = texts.accounts().title();
    let title = if errors.is_empty() { title.to_owned() } else { texts.layout().check_form_title(title) };
    let orders = match shop.order_reader.by_session(&session, None, RECENT_ORDERS).await {
        Ok(part) => Some(OrderList::new(shop, texts, Some(&session), &part.receipts).await),
        Err(_) => None,
    };
    let page = AccountPage {
        frame: Frame::titled(request, title).unlisted().with_session(shop, &session),
        email: visitor.email.map_or_default(String::from),
        orders,
        errors,
        notice,
    };
    Ok(private_page(status, &page))
}

/// Signs a member out. A guest keeps the session.
pub(super) async fn sign_out(shop: Data<Shop>, Form(out): Form<Out>, request: HttpRequest) -> PageResult {
    let session = verify_form_session(&shop, &request, out.token.as_deref(), "/account")?;
    let to = see_other("/sign-in?out=1");
    let Some(member) = session.member() else { return Ok(to) };
    shop.people.accounts.sign_out(member).await;
    let to = visitor::with_cookie(to, &DraftCookie::CHECKOUT.removal());
    Ok(visitor::with_session(&shop, &request, &session.signed_out(session::new_id()), to))
}

pub(super) async fn set_password(shop: Data<Shop>, Form(form): Form<Passwords>, request: HttpRequest) -> PageResult {
    let session = verify_form_session(&shop, &request, form.token.as_deref(), "/account")?;
    let Some(member) = session.member().copied() else {
        return Ok(see_other("/sign-in?next=%2Faccount"));
    };
    let (status, error, after_s) = match changed(&shop, &request, &member, form).await {
        Ok(member) => {
            let session = session.renewed(session::new_id(), member);
            return Ok(visitor::with_session(&shop, &request, &session, see_other("/account?changed=1")));
        }
        Err(refused) => refused,
    };
    let mut answer = shown(&shop, &request, Some(session), status, vec![error], None).await?;
    if let Some(seconds) = after_s {
        answer.headers_mut().insert(RETRY_AFTER, seconds.into());
    }
    Ok(answer)
}

/// Sets the new password and returns the member. Otherwise returns the status, the message, and the seconds until a retry.
async fn changed(
    shop: &Shop,
    request: &HttpRequest,
    member: &Member,
    given: Passwords,
) -> Result<Member, (StatusCode, Error, Option<u16>)> {
    let texts = visitor::texts(request);
    let wrong = |field| {
        (StatusCode::UNPROCESSABLE_ENTITY, Error { field, text: texts.accounts().invalid_password().into() }, None)
    };
    let new = Password::try_from(given.new).map_err(|_| wrong("new"))?;
    let old = match given.old.as_str() {
        "" => None,
        _ => Some(Password::try_from(given.old).map_err(|_| wrong("old"))?),
    };
    match shop.people.accounts.set_password(member, NewPassword { old, new }, visitor::address(request)).await {
        Ok(member) => Ok(member),
        Err(AccountError::Wrong) => {
            let text = texts.accounts().wrong_password().to_owned();
            Err((StatusCode::UNAUTHORIZED, Error { field: "old", text }, None))
        }
        Err(AccountError::CommonPassword) => {
            Err((StatusCode::UNPROCESSABLE_ENTITY, Error::in_field("new", texts.accounts().common_password()), None))
        }
        Err(error) => Err(describe_refusal(texts, error)),
    }
}
