//! `/api/v1/desk`: the work of the desk for tills, shipping tools and scripts. Every operation needs a token.

mod bodies;
mod books;
mod corrections;
mod counter;
mod docs;
mod gift_cards;
mod lists;
mod order;
mod prices;
mod reports;
mod returns;
mod stock;
mod till;

use actix_web::HttpResponse;
use serde::Serialize;
use serve::Refusal;
use serve::endpoint::{Endpoint, at};
use web::headers::NOT_KEPT;
use web::openapi::{NamedSchema, named_schema};
use web::visitor;

type ApiResult = Result<HttpResponse, Refusal>;

/// Maximum size of a request with books, in bytes.
const LINES_BYTES: usize = 256 * 1024;

/// The schemas that only `/api/v1/desk` uses.
pub const SCHEMAS: &[fn() -> NamedSchema] = &[
    named_schema::<bodies::DeskOrder>,
    named_schema::<bodies::DeskLine>,
    named_schema::<bodies::DeskPayment>,
    named_schema::<bodies::DeskOnlinePayment>,
    named_schema::<bodies::DeskObstacle>,
    named_schema::<bodies::DeskDocument>,
    named_schema::<bodies::DeskOrders>,
    named_schema::<bodies::OrderChanges>,
    named_schema::<bodies::DeskCredit>,
    named_schema::<corrections::NewCredit>,
    named_schema::<corrections::NewInvoice>,
    named_schema::<corrections::NewRate>,
    named_schema::<corrections::LineCancellation>,
    named_schema::<bodies::Packing>,
    named_schema::<bodies::Shipment>,
    named_schema::<bodies::NewPayment>,
    named_schema::<bodies::BookLines>,
    named_schema::<bodies::BookLine>,
    named_schema::<bodies::ReceivedBooks>,
    named_schema::<bodies::ReceivedBook>,
    named_schema::<returns::NewReturn>,
    named_schema::<gift_cards::DeskGiftCard>,
    named_schema::<gift_cards::NewGiftCard>,
    named_schema::<gift_cards::GiftCardCheck>,
    named_schema::<gift_cards::GiftCardPayment>,
    named_schema::<gift_cards::GiftCardRefund>,
    named_schema::<gift_cards::GiftCardBlock>,
    named_schema::<books::DeskBook>,
    named_schema::<books::DeskPromotion>,
    named_schema::<books::DeskBooks>,
    named_schema::<books::BookDetails>,
    named_schema::<books::NewDeskBook>,
    named_schema::<books::AddedBook>,
    named_schema::<prices::NewPrice>,
    named_schema::<prices::NewPromotion>,
    named_schema::<stock::StockCorrection>,
    named_schema::<stock::StockCount>,
    named_schema::<till::TillImport>,
    named_schema::<till::TillQuestion>,
    named_schema::<till::TillBadRow>,
];

/// The endpoints, with paths relative to `/api/v1`.
pub fn endpoints() -> Vec<Endpoint> {
    let areas = [
        selling(),
        returns::endpoints(),
        books::endpoints(),
        prices::endpoints(),
        stock::endpoints(),
        gift_cards::endpoints(),
    ];
    areas.into_iter().flatten().chain([till::endpoint(), reports::endpoint()]).collect()
}

fn selling() -> Vec<Endpoint> {
    vec![
        at("/desk/orders").read(lists::orders).operator().described(docs::orders),
        at("/desk/order-changes").read(lists::changes).operator().described(docs::changes),
        at("/desk/orders/{number}").read(order::show).operator().described(docs::order),
        at("/desk/orders/{number}/documents/{document}").read(order::document).operator().described(docs::document),
        at("/desk/orders/{number}/pack").post(order::pack).operator().described(docs::pack),
        at("/desk/orders/{number}/ship").post(order::ship).operator().described(docs::ship),
        at("/desk/orders/{number}/cancel").post(order::cancel).operator().described(docs::cancel),
        at("/desk/orders/{number}/payments").post(order::pay).operator().described(docs::pay),
        at("/desk/orders/{number}/reissue")
            .post(corrections::reissue)
            .operator()
            .described(corrections::describe_reissue),
        at("/desk/orders/{number}/credits")
            .post(corrections::credit)
            .operator()
            .described(corrections::describe_credit),
        at("/desk/orders/{number}/cancel-line")
            .post(corrections::cancel_line)
            .operator()
            .described(corrections::describe_cancel_line),
        at("/desk/counter-sales")
            .body_up_to(LINES_BYTES)
            .post(counter::hand_over)
            .operator()
            .described(docs::hand_over),
        at("/desk/deliveries").body_up_to(LINES_BYTES).post(counter::receive).operator().described(docs::receive),
    ]
}

/// Returns a response that no cache may store. `stale`: whether the latest orders may be missing.
fn respond(body: &impl Serialize, stale: bool) -> HttpResponse {
    let mut response = HttpResponse::Ok();
    visitor::mark_stale(&mut response, stale);
    response.insert_header(NOT_KEPT).json(body)
}
