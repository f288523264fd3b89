//! `POST /internal/items`: catalogs push changes, so that a frontend need not wait until its cache expires.

use crate::shop::Shop;
use actix_web::HttpResponse;
use actix_web::web::Data;
use domain::ItemState;
use serve::Insider;
use serve::input::Json;

/// Merges the pushed states into the cache. Ignores books that are not cached.
pub(super) async fn items(shop: Data<Shop>, _: Insider, states: Json<Vec<ItemState>>) -> HttpResponse {
    shop.browse.pushed(states.into_inner());
    HttpResponse::NoContent().finish()
}
