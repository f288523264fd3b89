//! Tells the sample client of `./runme.sh` whether it may buy.

use actix_web::HttpResponse;
use actix_web::web::Data;
use serve::{Insider, Refusal};
use shop::Shop;
use shop::admin::sample_shop::is_sample_shop;
use web::headers::NOT_KEPT;

pub(super) async fn show(shop: Data<Shop>, _: Insider) -> Result<HttpResponse, Refusal> {
    Ok(HttpResponse::Ok().insert_header(NOT_KEPT).json(is_sample_shop(&shop).await?))
}
