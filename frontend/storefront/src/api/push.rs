//! What other replicas push: catalogs their changes, so that a frontend need not wait until its cache expires, and frontends
//! the sign-outs at their desks.

use actix_web::HttpResponse;
use actix_web::web::Data;
use domain::ItemState;
use serve::Insider;
use serve::input::Json;
use shop::Shop;
use shop::people::staff_sessions::SignOutRecord;

/// Merges the pushed states into the cache. Ignores books that are not cached.
pub(super) async fn items(shop: Data<Shop>, _: Insider, states: Json<Vec<ItemState>>) -> HttpResponse {
    shop.books.browse.pushed(states.into_inner());
    HttpResponse::NoContent().finish()
}

/// Merges the sign-outs of another frontend, and answers with all that are known here.
pub(super) async fn sign_outs(shop: Data<Shop>, _: Insider, record: Json<SignOutRecord>) -> HttpResponse {
    HttpResponse::Ok().json(shop.people.staff.sign_outs.merge(record.into_inner()).await)
}
