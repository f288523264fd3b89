//! `/desk/badges`: the numbers in the desk's menu. A script loads them, so that no page waits for the order tier.

use crate::access::Seller;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use operations::Operations;
use shop::Shop;
use shop::order_reader::listing::Tab;
use web::page::no_store;
use web::visitor;

pub(super) async fn show(
    _: Seller,
    shop: Data<Shop>,
    operations: Data<Operations>,
    request: HttpRequest,
) -> HttpResponse {
    let (counts, to_order) = futures::join!(shop.order_reader.counts(), shop.stock.purchasing.titles_to_order());
    let to_pack = counts.ok().map(|counts| counts.get(Tab::ToPack).orders);
    let alarms = operations.alarms.overview(visitor::texts(&request)).faults.len();
    no_store(
        HttpResponse::Ok().json(serde_json::json!({ "orders": to_pack, "system": alarms, "to_order": to_order.ok() })),
    )
}
