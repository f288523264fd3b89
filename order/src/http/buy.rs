//! `GET|POST /buy/{item_id}`: buys one book, once for each key, as on the frontend.

use super::AppState;
use actix_web::http::header::{CACHE_CONTROL, HeaderValue};
use actix_web::web::{Bytes, Data, Path};
use actix_web::{HttpRequest, HttpResponse, ResponseError as _};
use domain::order::Purchase;
use domain::sale::Basket;
use domain::{Buyer, IdempotencyKey, ItemId, NotValid, OrderId, Problem};
use public_api::classic::Bought;
use serve::params::{IDEMPOTENCY_KEY, Params, idempotency_key};
use serve::{ClassicRefusal, Operator, intent, request_id};
use uuid::Uuid;

pub(super) async fn buy(
    _: Operator,
    app: Data<AppState>,
    request: HttpRequest,
    item: Path<String>,
    body: Bytes,
) -> HttpResponse {
    let key = match idempotency_key(&request) {
        Ok(key) => key.unwrap_or_else(|| IdempotencyKey::fresh(Uuid::new_v4())),
        Err(problem) => return ClassicRefusal(problem).error_response(),
    };
    let bought = bought(&app, &request, &item, &body, &key).await;
    let mut answer = bought.unwrap_or_else(|problem| ClassicRefusal(problem).error_response());
    let headers = answer.headers_mut();
    if let Ok(key) = HeaderValue::from_str(key.as_str()) {
        headers.insert(IDEMPOTENCY_KEY, key);
    }
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    answer
}

async fn bought(
    app: &AppState,
    request: &HttpRequest,
    item: &str,
    body: &Bytes,
    key: &IdempotencyKey,
) -> Result<HttpResponse, Problem> {
    intent::reject_cross_site(request)?;
    let item: ItemId =
        item.parse().map_err(|error: NotValid| Problem::invalid("id", format!("id is wrong: {error}.")))?;
    let params = Params::read(request, body)?;
    params.only(&["quantity"])?;
    let buyer = Buyer::default();
    let order = OrderId::from_key(app.namespace, &buyer, key);
    let purchase = Purchase {
        request_id: request_id::current().map_or_default(|id| id.to_string()),
        ..Purchase::new(order, buyer, Basket::single(item, params.quantity()?))
    };
    let outcome = serve::expiry::within_request(request, app.coordinator.buy_quickly_or_patiently(purchase)).await;
    let receipt = outcome.map_err(|refused| refused.problem())?;
    Ok(HttpResponse::Ok().json(Bought::new(item, &receipt)))
}
