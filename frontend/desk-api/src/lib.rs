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

pub use docs::SCHEMAS;

use actix_web::HttpResponse;
use serde::Serialize;
use serve::Refusal;
use serve::endpoint::{Endpoint, at};
use web::headers::NOT_KEPT;
use web::visitor;

type ApiResult = Result<HttpResponse, Refusal>;

/// Maximum size of a request with books, in bytes.
const LINES_BYTES: usize = 256 * 1024;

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
