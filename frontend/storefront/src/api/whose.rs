//! Checks which cart a classic request may access: visitors their own, the operator any.
//!
//! The classic cart APIs name a user in each request. The name gives no access. It only has to match the session, so that a
//! client can't mistake one cart for another. Knowing an e-mail address or a user id therefore reveals nothing.

use actix_web::http::header::AUTHORIZATION;
use actix_web::{FromRequest as _, HttpRequest, HttpResponse};
use domain::account::Email;
use domain::{Buyer, NotValid, Problem, ProblemKind};
use serve::{ClassicRefusal, Operator, intent};
use session::{Seen, Session};
use shop::Shop;
use shop::people::accounts::is_same_address;
use web::visitor;

/// The owner of a cart that this request may access.
pub(super) struct CartOwner {
    /// The buyer by whom the cart is stored.
    pub(super) owner: Buyer,
    /// The visitor's session; `None` if the operator asks.
    session: Option<Session>,
}

impl CartOwner {
    /// Returns the versions that the visitor has seen.
    pub(super) fn seen(&self) -> Seen {
        self.session.as_ref().map_or_default(|session| session.seen.clone())
    }

    /// Applies the rate limit for new carts, except to the operator.
    ///
    /// # Errors
    /// 429.
    pub(super) fn fills(&self, shop: &Shop, request: &HttpRequest) -> Result<(), ClassicRefusal> {
        let stranger = self.session.as_ref();
        let counted = stranger.map_or(Ok(()), |session| visitor::newcomer_with_cart(request, shop, session));
        counted.map_err(|error| ClassicRefusal(error.into()))
    }

    /// Adds the visitor's session cookie to a response.
    pub(super) fn answer(&self, shop: &Shop, request: &HttpRequest, answer: HttpResponse) -> HttpResponse {
        match &self.session {
            Some(session) => visitor::with_session(shop, request, session, answer),
            None => answer,
        }
    }
}

/// Whether the request comes from the operator.
///
/// # Errors
/// 401 or 403 if the request has a token that is not the shop's.
pub(super) async fn is_operator(request: &HttpRequest) -> Result<bool, actix_web::Error> {
    if !request.headers().contains_key(AUTHORIZATION) {
        return Ok(false);
    }
    Operator::extract(request).await.map(|_| true)
}

/// Returns the cart of `user`, an e-mail address or a user id, if the caller may access it.
///
/// # Errors
/// 401 if the caller has no session, 403 if it belongs to another user. The text does not reveal whether `user` exists.
pub(super) async fn whose(shop: &Shop, request: &HttpRequest, user: &str) -> Result<CartOwner, actix_web::Error> {
    if is_operator(request).await? {
        return Ok(CartOwner { owner: named(shop, user).await.map_err(ClassicRefusal)?, session: None });
    }
    Ok(own(shop, request, user).await.map_err(ClassicRefusal)?)
}

async fn own(shop: &Shop, request: &HttpRequest, user: &str) -> Result<CartOwner, Problem> {
    intent::reject_cross_site(request)?;
    let no_session = || Problem::definite(ProblemKind::MissingSession, "Send the session cookie of this cart.");
    let session = visitor::owner(request, shop).await.ok_or_else(no_session)?;
    let owner = session.buyer();
    let is_own = match (user.contains('@'), session.member()) {
        (false, _) => user == owner.as_str(),
        (true, None) => false,
        (true, Some(member)) => {
            let visitor = shop.people.accounts.who(member).await?;
            visitor.email.zip(user.parse().ok()).is_some_and(|(own, named)| is_same_address(&own, &named))
        }
    };
    if is_own {
        return Ok(CartOwner { owner, session: Some(session) });
    }
    Err(Problem::definite(ProblemKind::WrongUser, "The session cookie belongs to another user."))
}

/// Returns the buyer with this e-mail address or user id.
async fn named(shop: &Shop, user: &str) -> Result<Buyer, Problem> {
    if user.is_empty() {
        return Err(Problem::invalid("userid", "userid is empty."));
    }
    if !user.contains('@') {
        let wrong = |error: NotValid| Problem::invalid("userid", format!("userid is wrong: {error}."));
        return user.parse().map_err(wrong);
    }
    let email: Email = user.parse().map_err(|error: NotValid| Problem::invalid("email", format!("email: {error}.")))?;
    let account = shop.people.accounts.find(&email).await?;
    let unknown = || Problem::definite(ProblemKind::NoSuchUser, "There is no account of this e-mail address.");
    account.map(|id| id.to_string().parse().unwrap_or_default()).ok_or_else(unknown)
}
