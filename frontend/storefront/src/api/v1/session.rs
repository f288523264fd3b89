//! `/api/v1/session`: the current visitor, signing in and out, and password changes.
//!
//! Each change starts a session with a new id, so that an attacker who knew the old id gains nothing.

use crate::own_lists;
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, Data};
use actix_web::{HttpRequest, HttpResponse};
use domain::Problem;
use domain::account::{Credentials, Email, NewPassword, Visitor};
use serve::params::Params;
use serve::{Refusal, input};
use session::{Member, Session};
use shop::Shop;
use shop::people::accounts::AccountError;
use web::headers::NOT_KEPT;
use web::visitor;

/// Returns the current visitor.
pub(super) async fn show(shop: Data<Shop>, request: HttpRequest, body: Bytes) -> Result<HttpResponse, Refusal> {
    Params::read(&request, &body)?.only(&[])?;
    let session = visitor::session(&request, &shop.people.signer);
    let Some(member) = session.as_ref().and_then(Session::member) else {
        return Ok(answer(StatusCode::OK, &Visitor::GUEST));
    };
    match shop.people.accounts.who(member).await {
        Ok(visitor) => Ok(answer(StatusCode::OK, &visitor)),
        Err(AccountError::NotSignedIn) => Ok(answer(StatusCode::OK, &Visitor::GUEST)),
        Err(error) => Err(Problem::from(error).into()),
    }
}

/// Signs a member in.
pub(super) async fn begin(
    shop: Data<Shop>,
    request: HttpRequest,
    given: input::Json<Credentials>,
) -> Result<HttpResponse, Refusal> {
    serve::intent::reject_cross_site(&request)?;
    let given = given.into_inner();
    let email = given.email.clone();
    let member = shop.people.accounts.sign_in(given, visitor::address(&request)).await.map_err(Problem::from)?;
    Ok(sign_in_session(&shop, &request, StatusCode::OK, member, email).await)
}

/// Signs a member out. A guest keeps the session.
pub(super) async fn end(shop: Data<Shop>, request: HttpRequest, body: Bytes) -> Result<HttpResponse, Refusal> {
    serve::intent::reject_cross_site(&request)?;
    Params::read(&request, &body)?.only(&[])?;
    let answer = answer(StatusCode::OK, &Visitor::GUEST);
    let Some(session) = visitor::session(&request, &shop.people.signer) else { return Ok(answer) };
    let Some(member) = session.member() else { return Ok(answer) };
    shop.people.accounts.sign_out(member).await;
    Ok(visitor::with_session(&shop, &request, &session.signed_out(session::new_id()), answer))
}

/// Sets a new password for the signed-in member.
pub(super) async fn set_password(
    shop: Data<Shop>,
    request: HttpRequest,
    given: input::Json<NewPassword>,
) -> Result<HttpResponse, Refusal> {
    serve::intent::reject_cross_site(&request)?;
    let session = visitor::session(&request, &shop.people.signer);
    let session = session.filter(|session| session.member().is_some());
    let session = session.ok_or_else(|| Problem::from(AccountError::NotSignedIn))?;
    let member = session.member().ok_or_else(|| Problem::from(AccountError::NotSignedIn))?;
    let (given, from) = (given.into_inner(), visitor::address(&request));
    let member = shop.people.accounts.set_password(member, given, from).await.map_err(Problem::from)?;
    let visitor = shop.people.accounts.who(&member).await.map_err(Problem::from)?;
    let session = session.renewed(session::new_id(), member);
    Ok(visitor::with_session(&shop, &request, &session, answer(StatusCode::OK, &visitor)))
}

/// Returns the response for a member who has just signed in, with the cookie of a new session. The books in the guest's cart
/// are now in the member's cart.
pub(super) async fn sign_in_session(
    shop: &Shop,
    request: &HttpRequest,
    status: StatusCode,
    member: Member,
    email: Email,
) -> HttpResponse {
    let (session, _) = visitor::sign_in_session(request, shop, member).await;
    let answer = visitor::with_session(shop, request, &session, answer(status, &Visitor::member(email)));
    own_lists::join(shop, request, &member, answer).await
}

/// Returns a response that no cache may store.
fn answer(status: StatusCode, visitor: &Visitor) -> HttpResponse {
    HttpResponse::build(status).insert_header(NOT_KEPT).json(visitor)
}
