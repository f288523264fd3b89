//! `/orders/{uuid}/documents/{number}`: an invoice or a credit note, for visitors who have the order's link.

use actix_web::HttpRequest;
use actix_web::web::{Data, Path};
use domain::Problem;
use shop::Shop;
use web::document::render;
use web::failure::PageResult;

pub(super) async fn show(shop: Data<Shop>, path: Path<(String, String)>, request: HttpRequest) -> PageResult {
    let order = shop.order_reader.by_link(&path.0).await.map_err(Problem::from)?.order;
    render(&shop, &request, &order, &format!("/orders/{}", order.id), &path.1).await
}
