//! `GET /buy` and `POST /buy`: buys one book, once per `Idempotency-Key`.

use super::keyed::keyed;
use super::with_replica_header;
use crate::anonymous::check_anonymous_purchase;
use actix_web::web::{Bytes, Data};
use actix_web::{HttpRequest, HttpResponse};
use domain::sale::Basket;
use domain::{Buyer, IdempotencyKey, Problem};
use public_api::classic::Bought;
use serve::ErrorStyle;
use serve::params::Params;
use shop::Shop;
use shop::buying::checkout::KeyedPurchase;
use std::pin::pin;
use web::headers::SERVED_BY;
use web::visitor;

/// Buys by GET, for old clients. Responses must not be cached, and prefetches and links from other sites must not buy.
pub(super) async fn get(shop: Data<Shop>, request: HttpRequest, body: Bytes) -> HttpResponse {
    buy(&shop, &request, &body).await
}

/// Buys by form, JSON body or query parameters.
pub(super) async fn post(shop: Data<Shop>, request: HttpRequest, body: Bytes) -> HttpResponse {
    buy(&shop, &request, &body).await
}

async fn buy(shop: &Shop, request: &HttpRequest, body: &Bytes) -> HttpResponse {
    let buy = async |key| buy_one(shop, request, body, key).await;
    with_replica_header(shop, pin!(async { Ok(keyed(request, ErrorStyle::Classic, buy).await) })).await
}

async fn buy_one(
    shop: &Shop,
    request: &HttpRequest,
    body: &Bytes,
    key: IdempotencyKey,
) -> Result<HttpResponse, Problem> {
    serve::intent::reject_cross_site(request)?;
    check_anonymous_purchase(shop, request).await?;
    let params = Params::read(request, body)?;
    params.only(&["id", "quantity"])?;
    let item = params.required_id()?;
    let purchase = KeyedPurchase {
        basket: Basket::single(item, params.quantity()?),
        buyer: Buyer::default(),
        key,
        recipient: None,
        quote: Vec::new(),
        from: visitor::limited_buyer(request).await,
    };
    let mut session = visitor::session_or_new(request, &shop.people.signer);
    let receipt =
        shop.buying.checkout.buy(&purchase, &mut session.seen).await.map_err(|error| Problem::from(&error))?.receipt;
    let answer = HttpResponse::Ok()
        .insert_header((SERVED_BY, shop.system.served_by.header_value(false)))
        .json(Bought::new(item, &receipt));
    // The cookie makes the client's next requests show the new stock.
    Ok(visitor::with_session(shop, request, &session, answer))
}
