//! Takes a customer from the checkout's button straight to the payment provider.
//!
//! The content security policy forbids a form to lead to another site, also through redirects. So the checkout redirects to the
//! order's page as always, and that page forwards with a `Refresh` header. It does so only for a cookie that the checkout has set
//! and that the page deletes, so neither the Back button, a reload nor a link forwards again.

use actix_web::cookie::time::Duration;
use actix_web::cookie::{Cookie, SameSite};
use actix_web::http::header::{HeaderValue, REFRESH};
use actix_web::{HttpRequest, HttpResponse};
use domain::order::Order;
use shop::orders::progress::online::invites_payment;
use web::visitor;

const COOKIE: &str = "bookend-pay";
const LIFETIME: Duration = Duration::minutes(1);

/// Asks the order's page to forward, if the order is to be paid online now.
pub(in crate::pages) fn request(request: &HttpRequest, order: &Order, redirect: HttpResponse) -> HttpResponse {
    if invites_payment(order) {
        visitor::with_cookie(redirect, &cookie(request, order, "1", LIFETIME))
    } else {
        redirect
    }
}

pub(super) fn is_requested(request: &HttpRequest) -> bool {
    request.cookie(COOKIE).is_some_and(|cookie| !cookie.value().is_empty())
}

/// Makes the order's page forward to `url`, if there is one, and deletes the cookie in any case.
pub(super) fn perform(request: &HttpRequest, order: &Order, url: Option<&str>, mut page: HttpResponse) -> HttpResponse {
    if let Some(refresh) = url.and_then(|url| HeaderValue::try_from(format!("0; url={url}")).ok()) {
        page.headers_mut().insert(REFRESH, refresh);
    }
    visitor::with_cookie(page, &cookie(request, order, "", Duration::ZERO))
}

fn cookie(request: &HttpRequest, order: &Order, value: &'static str, lifetime: Duration) -> Cookie<'static> {
    let cookie = Cookie::build(COOKIE, value).path(order.page_path()).max_age(lifetime);
    cookie.http_only(true).same_site(SameSite::Lax).secure(visitor::is_https(request)).finish()
}
