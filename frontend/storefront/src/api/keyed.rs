//! Purchases with an idempotency key, for both APIs. The key comes from the caller or is generated here. The response names it
//! even if the purchase fails, so that the caller can retry. Each API token has its own keys, because programs often count theirs.

use actix_web::http::header::HeaderValue;
use actix_web::{HttpRequest, HttpResponse};
use domain::{IdempotencyKey, Problem};
use serve::ErrorStyle;
use serve::params::{IDEMPOTENCY_KEY, idempotency_key};
use shop::common::derived_key;
use shop::people::accounts::tokens;
use uuid::Uuid;
use web::bearer::bearer;
use web::headers::NOT_KEPT;

/// Calls `buy` with the key and returns its response, or its problem in `style`. No cache may store either.
pub(super) async fn keyed(
    request: &HttpRequest,
    style: ErrorStyle,
    buy: impl AsyncFnOnce(IdempotencyKey) -> Result<HttpResponse, Problem>,
) -> HttpResponse {
    let mut answer = match idempotency_key(request) {
        Ok(key) => {
            let key = key.unwrap_or_else(|| IdempotencyKey::fresh(Uuid::new_v4()));
            let named = HeaderValue::from_str(key.as_str());
            // The token isn't checked, so a retry finds its order also while tokens can't be read.
            let token = bearer(request).filter(|secret| secret.starts_with(tokens::PREFIX));
            let key = token.map_or_else(|| key.clone(), |secret| derived_key(&key, secret));
            let mut answer = buy(key).await.unwrap_or_else(|error| style.answer(&error));
            if let Ok(key) = named {
                answer.headers_mut().insert(IDEMPOTENCY_KEY, key);
            }
            answer
        }
        Err(error) => style.answer(&error),
    };
    let (name, value) = NOT_KEPT;
    answer.headers_mut().insert(name, value);
    answer
}
