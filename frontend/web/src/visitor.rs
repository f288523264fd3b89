//! Identifies the visitor of a request: the session in the cookie, the language, and the network address.
//!
//! This module connects actix with [`mod@session`], which does no I/O.

use crate::bearer::seller;
use crate::language;
use crate::paths::{is_english_only, is_under};
use actix_web::cookie::Cookie;
use actix_web::http::header::{self, AcceptLanguage, Header as _};
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse, HttpResponseBuilder};
use serve::forwarded::{network, visitor_ip};
pub use serve::origin::{VARIES_BY as ORIGIN_VARIES, is_https, public_origin as origin};
use serve::{SharedAddresses, clock};
use session::rate_limiter::{Address, RateLimited};
use session::{COOKIE, Member, Seen, Session, Signer};
use shop::buying::cart::CartMerge;
use shop::{ObjectsError, Shop};
use std::net::{IpAddr, Ipv4Addr};
use text::{Language, Texts};

/// Returns the session in the request's cookie, if the signature is valid.
pub fn session(request: &HttpRequest, signer: &Signer) -> Option<Session> {
    // Most programs send no cookie, so there is nothing to parse.
    if !request.headers().contains_key(header::COOKIE) {
        return None;
    }
    signer.open(request.cookie(COOKIE)?, clock::now_ms() / 1000)
}

/// Returns the session for data that only its user may see or change, such as a cart. If the account's password has changed
/// since the member signed in, this is the new session of a guest. Otherwise the cart that the member had as a guest is merged
/// into the account's cart, if the cart tier is available. If the result differs from [`session()`], the caller must set the
/// cookie.
pub async fn owner(request: &HttpRequest, shop: &Shop) -> Option<Session> {
    let session = session(request, &shop.people.signer)?;
    let holds = shop.people.accounts.session_is_valid_or_unknown(session.member()).await;
    Some(owned(shop, session, holds).await)
}

/// Like [`owner`], for data that is available without the cart tier, such as a member's orders.
///
/// # Errors
/// [`ObjectsError`] if no quorum can tell whether a member's session is still valid.
pub async fn certain_owner(request: &HttpRequest, shop: &Shop) -> Result<Option<Session>, ObjectsError> {
    let Some(session) = session(request, &shop.people.signer) else { return Ok(None) };
    let holds = shop.people.accounts.session_is_valid(session.member()).await?;
    Ok(Some(owned(shop, session, holds).await))
}

async fn owned(shop: &Shop, session: Session, holds: bool) -> Session {
    if holds {
        shop.buying.carts.joined(session, clock::now_ms() / 1000).await.0
    } else {
        session.signed_out(session::new_id())
    }
}

/// Like [`owner`], but returns a new session if the request has none.
pub async fn owner_or_new(request: &HttpRequest, shop: &Shop) -> Session {
    owner(request, shop).await.unwrap_or_else(|| Session::new(session::new_id()))
}

/// Returns the session of a customer who has just signed in, and the result of merging the guest's cart into the member's cart.
pub async fn sign_in_session(request: &HttpRequest, shop: &Shop, member: Member) -> (Session, CartMerge) {
    let session = match session(request, &shop.people.signer) {
        Some(session) => session.signed_in(session::new_id(), member),
        None => Session::of_member(session::new_id(), member),
    };
    shop.buying.carts.joined(session, member.since_s).await
}

/// Returns the language of the answer to this request.
pub fn language(request: &HttpRequest) -> Language {
    if is_english_only(request.path()) {
        return Language::English;
    }
    let language = only_language(request).unwrap_or_else(|| {
        let chosen = request.cookie(language::COOKIE);
        language::negotiate(chosen.as_ref().map(Cookie::value), AcceptLanguage::parse(request).ok().as_ref())
    });
    language.in_country(request.app_data::<Data<Shop>>().and_then(|shop| shop.settings.current().country()))
}

/// Returns the language of a page that has only one. Staff can always choose theirs.
pub(crate) fn only_language(request: &HttpRequest) -> Option<Language> {
    if is_english_only(request.path()) {
        return Some(Language::English);
    }
    let shop = request.app_data::<Data<Shop>>().filter(|_| !is_under(request.path(), &["/desk"]))?;
    shop.settings.current().only_language()
}

/// Returns the language in the address, `?language=`; English if there is none.
pub fn named_language(request: &HttpRequest) -> Language {
    let named = request.query_string().split('&').find_map(|pair| pair.strip_prefix("language="));
    language::negotiate(named, None)
}

/// Returns the texts in the language of this request.
pub fn texts(request: &HttpRequest) -> Texts {
    language(request).texts()
}

/// Applies the rate limit for permanent objects that unknown visitors create. Without it, they could fill the disk.
pub fn limit_new_objects(request: &HttpRequest, shop: &Shop) -> Result<(), RateLimited> {
    let from = address(request);
    shop.people.newcomers.take_from(from, &from, clock::steady_ms())
}

/// Like [`limit_new_objects`], for a visitor who puts a book into a cart. A member and a guest with books in the cart create no new
/// object, so they are not counted.
pub fn newcomer_with_cart(request: &HttpRequest, shop: &Shop, session: &Session) -> Result<(), RateLimited> {
    let has_one = session.member().is_some() || session.in_cart().is_some_and(|units| units > 0);
    if has_one { Ok(()) } else { limit_new_objects(request, shop) }
}

/// Applies the rate limit for orders with a customer, each of which causes a mail. They are counted apart from new objects.
pub fn limit_orders(request: &HttpRequest, shop: &Shop) -> Result<(), RateLimited> {
    let from = address(request);
    shop.people.newcomers.take_from(from, &("orders", from), clock::steady_ms())
}

/// Returns the visitor's address: the other end of the connection. If that is a local or trusted proxy, the address that
/// the proxy names.
pub fn address(request: &HttpRequest) -> Address {
    let ip = visitor_ip(request).unwrap_or(IpAddr::V4(Ipv4Addr::UNSPECIFIED));
    if SharedAddresses::if_public(request).is_some_and(|addresses| addresses.is_shared(request)) {
        Address::Shared(ip)
    } else {
        Address::Own(network(ip))
    }
}

/// Returns the address by which a purchase is limited; `None` in a shop that is not public, and for a program with a token.
pub async fn limited_buyer(request: &HttpRequest) -> Option<Address> {
    SharedAddresses::if_public(request)?;
    guesser(request).await
}

/// Returns the address by which guesses at codes are limited; `None` for a program with a token.
pub async fn guesser(request: &HttpRequest) -> Option<Address> {
    seller(request).await.is_err().then(|| address(request))
}

/// Notices a proxy that is not trusted, by a request of staff that has come through it.
pub fn learn_from_staff(request: &HttpRequest) {
    if let Some(addresses) = SharedAddresses::if_public(request) {
        addresses.learn_from_staff(request);
    }
}

/// Returns the versions that the visitor has seen; none for a visitor without a session.
pub fn seen(request: &HttpRequest, signer: &Signer) -> Seen {
    session(request, signer).map_or_default(|session| session.seen)
}

/// Returns the visitor's session, or a new one.
pub fn session_or_new(request: &HttpRequest, signer: &Signer) -> Session {
    session(request, signer).unwrap_or_else(|| Session::new(session::new_id()))
}

/// Adds the visitor's session cookie to a finished answer. An unchanged cookie of a member is not sent again: if the member
/// signs out meanwhile, the late answer would sign them in again.
pub fn with_session(shop: &Shop, request: &HttpRequest, session: &Session, answer: HttpResponse) -> HttpResponse {
    if session.member().is_some() && self::session(request, &shop.people.signer).as_ref() == Some(session) {
        return answer;
    }
    with_cookie(answer, &shop.people.signer.seal(session, is_https(request)))
}

/// Adds the cookie to a finished answer.
pub fn with_cookie(mut response: HttpResponse, cookie: &Cookie<'_>) -> HttpResponse {
    if let Err(error) = response.add_cookie(cookie) {
        // The shop's cookies have only characters that are valid in a header, so only a bug gets here.
        tracing::error!(%error, "a cookie could not be sent");
    }
    response
}

/// Marks an answer that may be out of date, because replicas with newer data do not answer.
pub fn mark_stale(answer: &mut HttpResponseBuilder, stale: bool) {
    if stale {
        answer.insert_header(("x-stale", "1"));
    }
}
