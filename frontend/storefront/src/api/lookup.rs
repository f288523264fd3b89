//! `GET /lookup`: one book. This is the most frequent request, so a cache hit does as little work as possible.

use super::{ready, with_replica_header};
use actix_web::web::{Bytes, Data};
use actix_web::{HttpRequest, HttpResponse};
use domain::ItemId;
use serve::ClassicRefusal;
use serve::params::Params;
use shop::Shop;
use std::pin::pin;
use web::visitor;

pub(super) async fn lookup(shop: Data<Shop>, request: HttpRequest, body: Bytes) -> HttpResponse {
    with_replica_header(&shop, pin!(respond(&shop, &request, &body))).await
}

async fn respond(shop: &Shop, request: &HttpRequest, body: &Bytes) -> Result<HttpResponse, ClassicRefusal> {
    let id = match plain_id(request.query_string()) {
        Some(id) if body.is_empty() => id,
        _ => Params::read(request, body)?.required_id()?,
    };
    answer(shop, request, id).await
}

/// Returns the response for one book, also for `/search?id=`.
pub(super) async fn answer(shop: &Shop, request: &HttpRequest, id: ItemId) -> Result<HttpResponse, ClassicRefusal> {
    let seen = visitor::seen(request, &shop.people.signer);
    let found = shop.books.browse.offered_book(id, &seen).await?;
    Ok(ready(shop, found.map(|book| book.lookup().clone())))
}

/// Parses `id=3`, which nearly all clients send, without building a parameter table.
fn plain_id(query: &str) -> Option<ItemId> {
    let digits = query.strip_prefix("id=")?;
    digits.bytes().all(|byte| byte.is_ascii_digit()).then(|| digits.parse().ok())?
}
