//! The classic user endpoints: `/createuser`, `/user` and `/userslist`.
//!
//! A user created here is an account without a password, so signing in to it is impossible. Its creator is signed in, and may
//! set a password (`PUT /api/v1/session/password`). An e-mail address alone gives no access.

use super::carts::{after, needed, private, read_params};
use super::whose::{is_operator, whose};
use crate::own_lists;
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, Data};
use actix_web::{HttpRequest, HttpResponse};
use domain::account::Email;
use domain::{Buyer, NotValid, Problem};
use public_api::classic::carts::{ListedUser, User, UserState, Users};
use serve::params::Params;
use serve::{ClassicRefusal, Operator, intent};
use session::Session;
use shop::Shop;
use std::collections::BTreeMap;
use web::visitor;

fn email(params: &Params) -> Result<Email, ClassicRefusal> {
    let wrong = |error: NotValid| ClassicRefusal(Problem::invalid("email", format!("email is wrong: {error}.")));
    needed(params, "email")?.parse().map_err(wrong)
}

/// Creates an account without a password. A visitor is signed in to it; the operator is not.
pub(super) async fn create(
    shop: Data<Shop>,
    request: HttpRequest,
    body: Bytes,
) -> Result<HttpResponse, actix_web::Error> {
    let params = read_params(&request, &body, &["email"])?;
    let (email, operator) = (email(&params)?, is_operator(&request).await?);
    if !operator {
        intent::reject_cross_site(&request).map_err(ClassicRefusal)?;
        visitor::limit_new_objects(&request, &shop).map_err(|error| ClassicRefusal(error.into()))?;
    }
    let member = shop.people.accounts.sign_up(email.clone(), None).await.map_err(ClassicRefusal::from)?;
    let session = match visitor::session(&request, &shop.people.signer).filter(|_| !operator) {
        Some(session) => session.signed_in(session::new_id(), member),
        None => Session::of_member(session::new_id(), member),
    };
    let (session, _) = shop.buying.carts.joined(session, member.since_s).await;
    let answer = private(StatusCode::CREATED, &User::found(201, state(&shop, email, &session.buyer()).await?));
    if operator {
        return Ok(answer);
    }
    let answer = visitor::with_session(&shop, &request, &session, answer);
    Ok(own_lists::join(&shop, &request, &member, answer).await)
}

async fn state(shop: &Shop, email: Email, owner: &Buyer) -> Result<UserState, ClassicRefusal> {
    let by_title = shop.buying.carts.by_title(owner, &session::Seen::default(), &shop.buying.contexts).await;
    // The account exists now, so the request succeeds even if its cart can't be read.
    let (cart, context) =
        by_title.map_or_else(|_| (BTreeMap::new(), String::new()), |found| (found.cart, found.context));
    Ok(UserState { email, userid: owner.as_str().to_owned(), cart, context })
}

/// Returns a user and the user's cart.
pub(super) async fn show(
    shop: Data<Shop>,
    request: HttpRequest,
    body: Bytes,
) -> Result<HttpResponse, actix_web::Error> {
    let params = read_params(&request, &body, &["email"])?;
    let email = email(&params)?;
    let whose = whose(&shop, &request, email.as_str()).await?;
    let by_title = shop.buying.carts.by_title(&whose.owner, &whose.seen(), &shop.buying.contexts).await;
    let by_title = by_title.map_err(|error| ClassicRefusal(error.into()))?;
    let userid = whose.owner.as_str().to_owned();
    let user = UserState { email, userid, cart: by_title.cart, context: by_title.context };
    Ok(whose.answer(&shop, &request, private(StatusCode::OK, &User::found(200, user))))
}

/// Lists all users, one page at a time.
pub(super) async fn list(
    _: Operator,
    shop: Data<Shop>,
    request: HttpRequest,
    body: Bytes,
) -> Result<HttpResponse, ClassicRefusal> {
    let params = read_params(&request, &body, &["after"])?;
    let (users, next) = shop.people.accounts.list(after(&params, "account")?.as_ref()).await?;
    let listed = users.into_iter().map(|(email, id)| ListedUser { email, userid: id.to_string() });
    let next = next.map(|key| key.name().to_owned());
    Ok(private(StatusCode::OK, &Users { response: listed.collect(), next }))
}
