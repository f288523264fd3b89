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
    NewOrder {
        lines: NewLines { basket, may_wait: BTreeSet::new() },
        customer: Some(customer()),
        discount_code: None,
        gift_cards: Vec::new(),
    }
}

pub(super) fn order() -> Order {
    let line = |item, title: &str, units, price_cents| OrderLine {
        cancelled: false,
        cancelled_quantity: None,
        item: ItemId(item),
        title: Some(title.into()),
        quantity: quantity(units),
        price_cents,
        regular_price_cents: None,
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
        gift_card_cents: None,
        due_cents: 3250,
        pay_by_ms: None,
        payment_url: None,
        test_payment: false,
        delivery_cents: None,
        delivery_rate: None,
        taxes: Vec::new(),
        tax_added: false,
        vat_percent: None,
        customer: None,
        tracking: None,
        awaited: Vec::new(),
        discount: None,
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
        "Send 1 to 100 lines, each for a different book. Retrying with the same `Idempotency-Key` returns the same \
         order; reusing the key for anything else is rejected with 422. If there is not enough stock, nothing is \
         bought, and the problem's `lines` field lists each affected book and how many copies are left. If you send a \
         session cookie, both the order and the key belong to that session, so retry with the same cookie. A retry \
         does not change `customer`. Orders with a customer are rate-limited by network address (after a 429, retry \
         with the same key). Line breaks in a name become spaces. Any delivery charge is added to the total. `GET \
         /api/v1/shop` lists the charges by country, and the payment methods. Other countries (409, `no-delivery`) \
         and other methods (409, `payment-not-offered`) are rejected. With `online`, the books are sold first, and \
         the customer must then pay at `payment_url` before `pay_by_ms`, or the order is cancelled. If the payment \
         provider does not respond, the order is placed without `payment_url`; fetch the order again to get it. A \
         shop can require an API token for orders without a customer (401, `no-token`). A public shop limits how many \
         unpaid copies a visitor without a token can order (403, `order-limit`). A `discount_code` that does not \
         apply is rejected with the reason (409, `code-refused`), and so is one of the `gift_cards` (409, \
         `gift-card-refused`). While a catalog is down, an order with a gift card gets 503, `balances-unavailable`.",
    )
    .takes([key()])
    .takes_body(json_body(&example_new_order(), "The books and their quantities."))
    .answers(201, "Bought. Keep `uuid` secret: it gives access to the order.", &delivered())
    .refuses(&[
        (ProblemKind::Missing, "lines[0].quantity is missing."),
        (ProblemKind::NotSignedIn, "This session ended because the password was changed. Nothing was bought."),
        (ProblemKind::CrossSite, "The request was made by another site. It must come from one of this shop's pages."),
    ])
    .refuses_as(not_enough(&[short(1, Some(0)), short(44, Some(1)), short(4_294_967_000, None)]))
    .refuses(&[
        (ProblemKind::TooLarge, "The body is larger than this route allows."),
        (ProblemKind::WrongMediaType, "The body must be sent as Content-Type: application/json."),
        (ProblemKind::Invalid, "lines: an order must list each item only once."),
        super::v1::TOO_OFTEN,
        (
            ProblemKind::HeldElsewhere,
            "The item with id 1 is held by catalogB, which is not responding; try again in a moment",
        ),
    ])
}

pub(in crate::api) fn list() -> Described {
    let place = ListPosition(order().created_ms, order().uuid);
    let next = OrderCursor(place).to_string();
    let cursor = ObjectBuilder::new().schema_type(Type::String).pattern(Some("^[0-9a-f]{44}$"));
    Described::new(
        V1,
        "orders",
        "List the visitor's orders",
        "The orders of the signed-in account or the guest session, newest first. To get the next page, send `next` as \
         `cursor`. On the last page, `next` is `null`. `X-Stale: 1` means that an order replica did not respond, so \
         the latest orders may be missing.",
    )
    .takes([
        query("limit", false, whole(1, MAX_LIMIT as u64).default(Some(json!(20))), "Maximum orders per page.", 10),
        query("cursor", false, cursor, "The `next` value from the previous page.", next.as_str()),
    ])
    .answers(200, "The orders.", &Orders { orders: vec![order()], next: Some(next.clone()) })
    .refuses(&[
        (ProblemKind::TooLarge, "The body is larger than this route allows."),
        (ProblemKind::Invalid, "limit is wrong: a limit must be a whole number from 1 to 1000."),
        (ProblemKind::OrdersUnavailable, "Orders can't be shown at the moment. Yours is safe; try again in a moment."),
    ])
}

pub(in crate::api) fn show() -> Described {
    Described::new(
        V1,
        "orderById",
        "Show an order",
        "Use the secret `uuid` returned when the order was placed, not the order number. If the order is awaiting an \
         online payment, the shop first checks with the payment provider, which takes at most three seconds. Once staff \
         have corrected the email address, the response has no `customer`, `tracking` or `payment_url`, except for the \
         session that placed the order.",
    )
    .takes([id("The `uuid` of the order.", &order().uuid.to_string())])
    .answers(200, "The order.", &delivered())
    .refuses(&[
        (ProblemKind::NoSuchOrder, "There is no order at this link."),
        (ProblemKind::OrdersUnavailable,
            "Orders can't be shown at the moment. Yours is safe; try again in a moment.",
        ),
    ])
}
