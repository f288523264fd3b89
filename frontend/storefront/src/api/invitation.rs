//! Gives `bookend up` the link that creates the shop's first administrator.

use actix_web::HttpResponse;
use actix_web::web::Data;
use domain::Problem;
use serve::{Insider, Refusal};
use shop::Shop;
use shop::people::accounts::invitation;
use web::headers::NOT_KEPT;

/// Answers with the link's path and query, or with `null` if the shop needs none.
pub(super) async fn issue(shop: Data<Shop>, _: Insider) -> Result<HttpResponse, Refusal> {
    let link = invitation::issue(&shop).await.map_err(Problem::from)?;
    Ok(HttpResponse::Ok().insert_header(NOT_KEPT).json(link))
}
