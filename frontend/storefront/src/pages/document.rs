//! `/orders/{uuid}/documents/{number}`: an invoice or a credit note, for visitors who have the order's link.

use super::order::linked_order;
use actix_web::HttpRequest;
use actix_web::web::{Data, Path};
use shop::Shop;
use web::document::render;
use web::failure::PageResult;

pub(super) async fn show(shop: Data<Shop>, path: Path<(String, String)>, request: HttpRequest) -> PageResult {
    let order = linked_order(&shop, &request, &path.0).await?;
    render(&shop, &request, &order, &order.page_path(), &path.1).await
}
