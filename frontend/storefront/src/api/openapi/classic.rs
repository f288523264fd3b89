//! Descriptions of the classic endpoints for searches and purchases.

use super::schemas::{item, wish};
use domain::{ItemId, OrderId, OrderNumber, Quantity};
use public_api::classic::{Bought, BoughtOrder, Items};
use serve::params::MAX_LIMIT;
use utoipa::openapi::RefOr;
use utoipa::openapi::schema::{AdditionalProperties, ObjectBuilder, Schema, Type};
use uuid::Uuid;
use web::cursor::Cursor;
use web::openapi::{CLASSIC, Described, body, key, quantity_or_null, query, reference, whole, words};

/// Errors that any endpoint may return.
const TOO_LARGE: (u16, &str) = (413, "The body is larger than this route allows.");
const UNREADABLE: (u16, &str) = (415, "Send the body as application/json or application/x-www-form-urlencoded.");
const UNAVAILABLE: (u16, &str) = (503, "The catalog is temporarily unavailable. Try again in a moment.");

/// Schema of a cursor in a list that is sorted by id.
pub(super) fn cursor() -> ObjectBuilder {
    ObjectBuilder::new().schema_type(Type::String).pattern(Some("^[0-9a-f]{10}$"))
}

/// Schema of a cursor in a list with any sort order.
pub(super) fn any_cursor() -> ObjectBuilder {
    ObjectBuilder::new().schema_type(Type::String).pattern(Some("^[0-9A-Za-z_-]{10,1024}$"))
}

fn one_item() -> Items {
    Items::found(vec![item()])
}

pub(in crate::api) fn search() -> Described {
    Described::new(
        CLASSIC,
        "search",
        "Search by topic or by words",
        "Send exactly one of `topic`, `q` or `id`. Books in a topic are sorted by id, and search results by \
         relevance. An unknown topic returns an empty list. With `limit`, the `Link` header gives the URL of the next \
         page. The parameters can also be sent in a JSON body.",
    )
    .takes([
        query("topic", false, words(), "The full topic.", "distributed systems"),
        query(
            "q",
            false,
            words().min_length(Some(1)),
            "The words to search for. A book must match all of them; see `GET /api/v1/books`.",
            "rpcs",
        ),
        query("id", false, reference::<ItemId>(), "A book's id. Works like `/lookup`.", 1),
        query("limit", false, whole(1, MAX_LIMIT as u64), "Maximum books per page.", 10),
        query(
            "cursor",
            false,
            any_cursor(),
            "Where to continue, as given in the `Link` header.",
            Cursor(ItemId(1)).to_string(),
        ),
    ])
    .answers(200, "The books.", &one_item())
    .refuses_classic(&[
        (400, "Give topic, q or id: what to search for is missing."),
        (404, "Item with id 99 not found in the catalog server."),
        TOO_LARGE,
        UNREADABLE,
        (422, "limit is wrong: a limit must be a whole number from 1 to 1000."),
        UNAVAILABLE,
    ])
}

pub(in crate::api) fn lookup() -> Described {
    Described::new(
        CLASSIC,
        "lookup",
        "Show a book",
        "Send the book's id in the query or in a JSON body, as `id` or `itemNum`.",
    )
    .takes([query("id", true, reference::<ItemId>(), "The book's id.", 1)])
    .answers(200, "A list containing the book.", &one_item())
    .refuses_classic(&[
        (400, "id is missing: give the number of an item, such as id=1."),
        (404, "Item with id 99 not found in the catalog server."),
        TOO_LARGE,
        UNREADABLE,
        (422, "id is wrong: an item's id must be a whole number from 0 to 4294967295."),
        UNAVAILABLE,
    ])
}

fn bought(operation: Described) -> Described {
    let order = BoughtOrder { id: OrderNumber(196), uuid: OrderId(Uuid::from_u128(0x5e1f)), copies: 2 };
    let body = Bought {
        message: "Item with id 1 bought successfully.".into(),
        order,
        status: "Success".into(),
        validation_code: 200,
    };
    operation.answers(200, "Bought. The same key always returns the same order.", &body).refuses_classic(&[
        (400, "id is missing: give the number of an item, such as id=1."),
        (401, crate::anonymous::CLOSED),
        (403, "The request was made by another site. It must come from one of this shop's pages."),
        (404, "The item with id 1 is no longer present in the catalog server"),
        (409, "The item with id 1 has only 2 left"),
        TOO_LARGE,
        UNREADABLE,
        (422, "quantity is wrong: a quantity must be a whole number from 1 to 100."),
        (503, "The item with id 1 is held by catalogB, which is not responding; try again in a moment"),
        (507, "the disk is full; nothing was written"),
    ])
}

pub(in crate::api) fn buy_by_get() -> Described {
    let operation = Described::new(
        CLASSIC,
        "buyByGet",
        "Buy a book, for old clients",
        "Works like `POST /buy`. Browser prefetches and requests from other sites are rejected.",
    );
    bought(operation.takes([
        query("id", true, reference::<ItemId>(), "The book's id.", 1),
        query("quantity", false, reference::<Quantity>(), "The number of copies; default 1.", 1),
        key(),
    ]))
}

pub(in crate::api) fn buy_by_post() -> Described {
    let operation = Described::new(
        CLASSIC,
        "buy",
        "Buy a book",
        "Retrying with the same `Idempotency-Key` returns the same order; reusing the key for a different purchase is \
         rejected with 422. A 404 means that the book is sold out, and a 503 that it may be available in a moment. \
         `id` and `quantity` can also be sent in the query.",
    );
    bought(operation.takes([key()]).takes_body(body(
        json_basket(),
        form_basket(),
        &wish(),
        "The book and the number of copies; default 1.",
    )))
}

/// Unlike a form, JSON may have a `null` quantity.
fn json_basket() -> ObjectBuilder {
    basket(quantity_or_null())
}

fn form_basket() -> ObjectBuilder {
    basket(reference::<Quantity>())
}

fn basket(quantity: impl Into<RefOr<Schema>>) -> ObjectBuilder {
    ObjectBuilder::new()
        .property("id", reference::<ItemId>())
        .property("quantity", quantity)
        .required("id")
        .additional_properties(Some(AdditionalProperties::FreeForm(false)))
}
