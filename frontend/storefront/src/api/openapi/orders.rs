//! Descriptions of the order endpoints of `/api/v1`.

use domain::order::{ListPosition, OrderState};
use domain::sale::{Basket, Line};
use domain::shortfall::not_enough;
use domain::{Fulfilment, ItemId, OrderId, OrderNumber, ProblemKind, Quantity};
use public_api::tax::OrderTax;
use public_api::v1::{NewOrder, Order, OrderLine, Orders};
use public_api::waiting::NewLines;
use serde_json::json;
use serve::params::MAX_LIMIT;
use std::collections::BTreeSet;
use utoipa::openapi::schema::{ObjectBuilder, Type};
use uuid::Uuid;
use web::cursor::OrderCursor;
use web::openapi::{Described, V1, customer, id, json_body, key, query, short, whole};

fn quantity(units: u64) -> Quantity {
    units.try_into().expect("a quantity")
}

fn example_new_order() -> NewOrder {
    let line = |item, units| Line { item: ItemId(item), quantity: quantity(units) };
    let basket = Basket::try_from(vec![line(1, 2), line(44, 1)]).expect("a basket");
    NewOrder { lines: NewLines { basket, may_wait: BTreeSet::new() }, customer: Some(customer()) }
}

pub(super) fn order() -> Order {
    let line = |item, title: &str, units, price_cents| OrderLine {
        cancelled: false,
        cancelled_quantity: None,
        item: ItemId(item),
        title: Some(title.into()),
        quantity: quantity(units),
        price_cents,
    };
    Order {
        number: OrderNumber(196),
        short_number: OrderNumber(196).short(),
        uuid: OrderId(Uuid::from_u128(0x5e1f)),
        created_ms: 1_763_695_929_123,
        state: OrderState::Settled,
        copies: 2,
        fulfilment: Fulfilment::Packed,
        lines: vec![
            line(1, "How to get a good grade in 677 in 20 minutes a day.", 2, 1000),
            line(44, "Pride and Prejudice", 1, 1250),
        ],
        total_cents: 3250,
        paid_cents: 0,
        due_cents: 3250,
        pay_by_ms: None,
        payment_url: None,
        test_payment: false,
        delivery_cents: None,
        taxes: Vec::new(),
        tax_added: false,
        vat_percent: None,
        customer: None,
        tracking: None,
        awaited: Vec::new(),
    }
}

/// The same order with a customer and a delivery.
pub(super) fn delivered() -> Order {
    let (delivery_cents, vat_percent) = (Some(390), Some("7".into()));
    let taxes = vec![OrderTax { percent: "7".into(), net_cents: 3402, tax_cents: 238, exemption: None }];
    Order {
        taxes,
        total_cents: 3640,
        due_cents: 3640,
        delivery_cents,
        vat_percent,
        customer: Some(customer()),
        ..order()
    }
}

pub(in crate::api) fn create() -> Described {
    Described::new(
        V1,
        "order",
        "Buy several books in one order, all or nothing",
        "1 to 100 lines, each with another book. Repeated with the same `Idempotency-Key`, it returns the same \
         order; the same key with other lines is refused with 422. If copies are missing, nothing is bought, \
         and `lines` of the problem lists all of them, with the copies that are left. With a session's cookie, \
         the order belongs to that session, and so does the key: repeat the request with the same cookie. \
         A repetition does not change `customer`. Orders with a customer are limited by network address (429: repeat \
         with the same key), and line breaks in a name become spaces. A delivery adds its price to the total; `GET /api/v1/shop` lists \
         the prices, and other countries are refused (409, `no-delivery`). It also lists the ways to pay; others are \
         refused (409, `payment-not-offered`). With `online`, the books are sold first, and the customer pays at `payment_url` \
         before `pay_by_ms`; otherwise the order is cancelled. If the provider does not answer, the order is placed without \
         `payment_url`: read it again. A shop can restrict orders without a customer to callers with an API token \
         (401, `no-token`). A public shop limits the unpaid copies of each visitor who has no token (403, `order-limit`).",
    )
    .takes([key()])
    .takes_body(json_body(&example_new_order(), "The books and the numbers of copies."))
    .answers(201, "Bought. Keep `uuid` secret: it opens the order.", &delivered())
    .refuses(&[
        (400, ProblemKind::Missing, "lines[0].quantity is missing."),
        (401, ProblemKind::NotSignedIn, "A password change ended this session: nothing was bought."),
        (403, ProblemKind::CrossSite, "This request was made by another site; buying starts on a page of this shop."),
    ])
    .refuses_as(not_enough(&[short(1, Some(0)), short(44, Some(1)), short(4_294_967_000, None)]))
    .refuses(&[
        (413, ProblemKind::TooLarge, "The body is larger than this route allows."),
        (415, ProblemKind::WrongMediaType, "The body must be sent as Content-Type: application/json."),
        (422, ProblemKind::Invalid, "lines: an order names each item once."),
        super::v1::TOO_OFTEN,
        (503, ProblemKind::HeldElsewhere, "The item with id 1 is held by catalogB, which does not answer; try again in a moment"),
    ])
}

pub(in crate::api) fn list() -> Described {
    let place = ListPosition(order().created_ms, order().uuid);
    let next = OrderCursor(place).to_string();
    let cursor = ObjectBuilder::new().schema_type(Type::String).pattern(Some("^[0-9a-f]{44}$"));
    Described::new(
        V1,
        "orders",
        "List the orders of the visitor",
        "Latest first: the orders of the account that is signed in, or of the guest's session. `next` is the \
         `cursor` of the next page, and `null` on the last one. `X-Stale: 1` means that an order replica did \
         not answer, so the latest orders may be missing.",
    )
    .takes([
        query("limit", false, whole(1, MAX_LIMIT as u64).default(Some(json!(20))), "Maximum orders per page.", 10),
        query("cursor", false, cursor, "`next` of the previous page.", next.as_str()),
    ])
    .answers(200, "The orders.", &Orders { orders: vec![order()], next: Some(next.clone()) })
    .refuses(&[
        (413, ProblemKind::TooLarge, "The body is larger than this route allows."),
        (422, ProblemKind::Invalid, "limit is wrong: a limit is a whole number from 1 to 1000."),
        (
            503,
            ProblemKind::OrdersUnavailable,
            "Orders can't be shown at the moment. Yours is safe; try again in a moment.",
        ),
    ])
}

pub(in crate::api) fn show() -> Described {
    Described::new(
        V1,
        "orderById",
        "Show an order",
        "By the secret id from the answer of `POST`, not by the order's number. For an order that waits for an online \
         payment, the shop asks the provider first, which takes at most three seconds.",
    )
    .takes([id("The `uuid` of the order.", &order().uuid.to_string())])
    .answers(200, "The order.", &delivered())
    .refuses(&[
        (404, ProblemKind::NoSuchOrder, "There is no order under this link."),
        (
            503,
            ProblemKind::OrdersUnavailable,
            "Orders can't be shown at the moment. Yours is safe; try again in a moment.",
        ),
    ])
}
