//! Decides who may order without naming a customer.

use actix_web::HttpRequest;
use domain::{Problem, ProblemKind};
use shop::Shop;
use web::bearer::{bearer, seller};

pub(crate) const CLOSED: &str = "This shop requires a token for orders without a customer; nothing was bought. Send \
    Authorization: Bearer followed by an API token, or order with a customer at /api/v1/orders.";

const UNKNOWN: &str = "This frontend has not read the shop's settings yet; nothing was bought. Try again in a moment.";

/// Checks that the caller may order without a customer: everybody, unless the shop has restricted that to tokens.
///
/// # Errors
/// 401 without a valid token, 403 with one that only reads, and 503 if the frontend has never read the settings.
pub(crate) async fn check_anonymous_purchase(shop: &Shop, request: &HttpRequest) -> Result<(), Problem> {
    let is_open = shop.settings.has_open_purchases().await;
    if is_open == Ok(true) {
        return Ok(());
    }
    if bearer(request).is_none() {
        is_open.map_err(|_| Problem::definite(ProblemKind::NotNow, UNKNOWN))?;
        return Err(Problem::definite(ProblemKind::MissingToken, CLOSED));
    }
    seller(request).await.map(drop)
}
