//! Decides who may order without naming a customer.

use actix_web::HttpRequest;
use domain::{Problem, ProblemKind};
use shop::Shop;
use web::bearer::{bearer, seller};
use web::failure::PageRefusal;

pub(crate) const CLOSED: &str = "This shop requires a token for orders without a customer; nothing was bought. Send \
    Authorization: Bearer followed by an API token, or order with a customer at /api/v1/orders.";

/// Checks that the caller may order without a customer: everybody, unless the shop has restricted that to tokens.
///
/// # Errors
/// 401 without a valid token, and 403 with one that only reads.
pub(crate) async fn check_anonymous_purchase(shop: &Shop, request: &HttpRequest) -> Result<(), Problem> {
    // Unread settings stop no sale, so that the shop sells while its cart replicas are down.
    if shop.settings.current().has_open_purchases() {
        return Ok(());
    }
    if bearer(request).is_none() {
        return Err(Problem::definite(401, ProblemKind::MissingToken, CLOSED));
    }
    seller(request).await.map(drop)
}

/// Like [`check_anonymous_purchase`], for a form. Its page leads back to `way_back`.
///
/// # Errors
/// 403, because a browser can't answer a 401 with a token.
pub(crate) async fn check_anonymous_form(
    shop: &Shop,
    request: &HttpRequest,
    way_back: &str,
) -> Result<(), PageRefusal> {
    check_anonymous_purchase(shop, request).await.map_err(|_| {
        PageRefusal::from(Problem::definite(403, ProblemKind::MissingToken, CLOSED)).with_way_back(way_back.to_owned())
    })
}
