//! The classic user endpoints: `/createuser`, `/user` and `/userslist`.
//!
//! A user created here is an account without a password, so signing in to it is impossible. Its creator is signed in, and may
//! set a password (`PUT /api/v1/session/password`). An e-mail address alone gives no access.

use super::carts::{after, needed, private, read_params, refused};
use super::whose::{CartOwner, is_operator, whose};
use crate::own_lists;
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, Data};
use actix_web::{HttpRequest, HttpResponse};
use domain::account::Email;
use domain::sale::Basket;
use domain::{Buyer, NotValid, Problem, Quantity};
use public_api::classic::carts::{ListedUser, StoreUser, User, UserState, Users};
use serve::params::Params;
use serve::{ClassicRefusal, Operator, input, intent};
use session::Session;
use shop::Shop;
use shop::buying::cart::read_version;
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
    create_with_cart(&shop, &request, email(&params)?, &BTreeMap::new()).await
}

/// Creates a user, or stores the changes that the client has made to the cart that it read.
pub(super) async fn store(
    shop: Data<Shop>,
    request: HttpRequest,
    given: input::Json<StoreUser>,
) -> Result<HttpResponse, actix_web::Error> {
    let StoreUser { email, cart, context, .. } = given.into_inner();
    let carts = &shop.buying.carts;
    let cart = match (cart, &context) {
        (Some(cart), _) if cart.len() <= Basket::MAX_LINES => cart,
        (Some(_), _) => {
            return Err(ClassicRefusal(Problem::invalid(
                "cart",
                format!("cart: at most {} titles.", Basket::MAX_LINES),
            ))
            .into());
        }
        (None, Some(_)) => return Err(ClassicRefusal(Problem::missing("cart", "cart is missing.")).into()),
        (None, None) => return create_with_cart(&shop, &request, email, &BTreeMap::new()).await,
    };
    let Some(context) = context.filter(|context| !context.is_empty()) else {
        return create_with_cart(&shop, &request, email, &cart).await;
    };
    let whose = whose(&shop, &request, email.as_str()).await?;
    let read = read_version(&whose.owner, &context, &shop.buying.contexts).map_err(ClassicRefusal)?;
    let changes = carts.changes(&read, &cart, &whose.seen()).await.map_err(refused)?;
    whose.fills(&shop, &request)?;
    carts.apply(&whose.owner, &context, &changes).await.map_err(refused)?;
    Ok(show_cart(&shop, &request, email, &whose).await?)
}

async fn create_with_cart(
    shop: &Shop,
    request: &HttpRequest,
    email: Email,
    cart: &BTreeMap<String, Quantity>,
) -> Result<HttpResponse, actix_web::Error> {
    let operator = is_operator(request).await?;
    if !operator {
        intent::reject_cross_site(request).map_err(ClassicRefusal)?;
        visitor::limit_new_objects(request, shop).map_err(|error| ClassicRefusal(error.into()))?;
    }
    let changes =
        shop.buying.carts.changes(&BTreeMap::new(), cart, &session::Seen::default()).await.map_err(refused)?;
    let member = shop.people.accounts.sign_up(email.clone(), None).await.map_err(ClassicRefusal::from)?;
    let session = match visitor::session(request, &shop.people.signer).filter(|_| !operator) {
        Some(session) => session.signed_in(session::new_id(), member),
        None => Session::of_member(session::new_id(), member),
    };
    let (session, _) = shop.buying.carts.joined(session, member.since_s).await;
    // The account exists now, and its creator needs the cookie. The response shows what the cart has.
    if let Err(error) = shop.buying.carts.apply(&session.buyer(), "", &changes).await {
        tracing::warn!(%error, "the cart of a new user was not stored");
    }
    let answer = private(StatusCode::CREATED, &User::found(201, state(shop, email, &session.buyer()).await?));
    if operator {
        return Ok(answer);
    }
    let answer = visitor::with_session(shop, request, &session, answer);
    Ok(own_lists::join(shop, request, &member, answer).await)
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
    Ok(show_cart(&shop, &request, email, &whose).await?)
}

/// Responds with a user and the user's cart.
pub(super) async fn show_cart(
    shop: &Shop,
    request: &HttpRequest,
    email: Email,
    whose: &CartOwner,
) -> Result<HttpResponse, ClassicRefusal> {
    let by_title =
        shop.buying.carts.by_title(&whose.owner, &whose.seen(), &shop.buying.contexts).await.map_err(refused)?;
    let userid = whose.owner.as_str().to_owned();
    let user = UserState { email, userid, cart: by_title.cart, context: by_title.context };
    Ok(whose.answer(shop, request, private(StatusCode::OK, &User::found(200, user))))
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
