//! The corrections of an order, with their bodies and descriptions. A repetition changes nothing.

use super::bodies::{whole, whole_or_null};
use super::docs::{WRONG_MEDIA_TYPE, changing};
use super::order::{changed, load};
use crate::ApiResult;
use actix_web::web::Path;
use domain::correction::{CreditReason, ReissueReason, RemovalReason};
use domain::fulfilment::Remainder;
use domain::{ItemId, Money, NotValid, OperatorName, Problem, ProblemKind};
use serde::Deserialize;
use serve::input::Json;
use shop::Shop;
use shop::orders::corrections::{Correction, InvoiceChanges};
use utoipa::ToSchema;
use web::bearer::{AccountantToken, SellerToken};
use web::openapi::{Described, json_body_of};

const REISSUE: &str = r#"{"replaces":"A3F9C1-2027-000123","vat_number":"DE123456789","reason":"recipient"}"#;
const CREDIT: &str = r#"{"before":0,"item":44,"amount_cents":200,"reason":"damage"}"#;
const CANCEL_LINE: &str = r#"{"item":44,"remaining":1,"reason":"not-found"}"#;

/// A request to replace an invoice. Omitted fields stay unchanged.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewInvoice {
    /// The number of the order's latest invoice.
    replaces: String,
    /// The name and the address, with line breaks.
    recipient: Option<String>,
    /// The customer's VAT number; empty to remove it.
    vat_number: Option<String>,
    /// For an American shop: whether the books went to the recipient's address, whose state and ZIP code then decide the tax. By default,
    /// they did if the old invoice named the address for which it was taxed.
    is_delivery_address: Option<bool>,
    /// The lines whose tax rate should change.
    #[serde(default)]
    rates: Vec<NewRate>,
    /// `none`, or why the whole order is tax-free.
    #[schema(pattern = "^(none|export|intra-community|reverse-charge|small-business|zero-rated|exempt-customer)$")]
    exemption: Option<String>,
    /// What was wrong.
    #[schema(value_type = String, pattern = "^(recipient|tax|shop-details)$")]
    reason: ReissueReason,
}

/// The corrected tax rate of a line.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewRate {
    /// The line's book, as `item` in the order's `lines`.
    #[serde(deserialize_with = "whole")]
    #[schema(value_type = ItemId)]
    item: u32,
    /// The rate, such as `5.5`.
    #[schema(pattern = r"^[0-9]{1,2}(\.[0-9]{1,3})?$")]
    percent: String,
}

/// A request to credit an amount.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewCredit {
    /// The length of the order's `credits` when you fetched it. This stops a retry from being recorded twice.
    #[serde(deserialize_with = "whole")]
    #[schema(maximum = 4_294_967_295_u32)]
    before: u32,
    /// The book; `null` for the delivery.
    #[serde(default, deserialize_with = "whole_or_null")]
    #[schema(value_type = Option<ItemId>)]
    item: Option<u32>,
    /// The amount, in cents. It includes tax if the order's prices do.
    #[serde(deserialize_with = "whole")]
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    amount_cents: u32,
    /// The reason, which is shown on the credit note.
    #[schema(value_type = String, pattern = "^(damage|delay|wrong-price|goodwill)$")]
    reason: CreditReason,
}

/// A request to cancel copies of one line.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LineCancellation {
    /// The line's book, as `item` in the order's `lines`.
    #[serde(deserialize_with = "whole")]
    #[schema(value_type = ItemId)]
    item: u32,
    /// The copies that stay in the order.
    #[serde(deserialize_with = "whole")]
    #[schema(maximum = 4_294_967_295_u32)]
    remaining: u32,
    /// With `not-found` and `damaged`, the copies are written off.
    #[schema(value_type = String, pattern = "^(not-found|damaged|customer-wish)$")]
    reason: RemovalReason,
}

async fn correct(shop: &Shop, number: &str, correction: Correction, by: &OperatorName) -> ApiResult {
    let order = load(shop, number).await?;
    changed(shop, Box::pin(shop.orders.correct(&order, &correction, by)).await).await
}

pub(super) async fn reissue(
    AccountantToken(shop, by): AccountantToken,
    number: Path<String>,
    Json(body): Json<NewInvoice>,
) -> ApiResult {
    let NewInvoice { replaces, recipient, vat_number, is_delivery_address, rates, exemption, reason } = body;
    let rates = rates
        .iter()
        .map(|rate| rate.percent.parse().map(|percent| (ItemId(rate.item), percent)))
        .collect::<Result<_, NotValid>>()
        .map_err(|error| Problem::invalid("rates", format!("{error}.")))?;
    let exemption = exemption
        .map(|name| serde_json::from_value((name != "none").then_some(name).into()))
        .transpose()
        .map_err(|error| Problem::invalid("exemption", format!("{error}, or `none`.")))?;
    correct(
        &shop,
        &number,
        Correction::Reissue(InvoiceChanges {
            replaces,
            recipient,
            vat_number,
            is_delivery_address,
            rates,
            exemption,
            reason,
        }),
        &by,
    )
    .await
}

pub(super) async fn credit(
    AccountantToken(shop, by): AccountantToken,
    number: Path<String>,
    Json(body): Json<NewCredit>,
) -> ApiResult {
    let amount = Money::from_cents(body.amount_cents.into())
        .map_err(|_| Problem::invalid("amount_cents", "amount_cents must be from 1 to 1000000000."))?;
    let credit =
        Correction::Credit { before: body.before as usize, item: body.item.map(ItemId), amount, reason: body.reason };
    correct(&shop, &number, credit, &by).await
}

pub(super) async fn cancel_line(
    SellerToken(shop, by): SellerToken,
    number: Path<String>,
    Json(body): Json<LineCancellation>,
) -> ApiResult {
    let rest = Remainder { item: ItemId(body.item), copies: body.remaining };
    correct(&shop, &number, Correction::Removal { rest, reason: body.reason, form: None }, &by).await
}

fn describe<T: ToSchema>(id: &str, summary: &str, description: &str, example: &str) -> Described {
    let example: serde_json::Value = example.parse().expect("the examples are JSON");
    changing(id, summary, &format!("{description} If the order was paid online, any refund is made automatically."))
        .takes_body(json_body_of::<T>(&example, "The correction."))
        .refuses(&[
            (ProblemKind::OrderChanged, "The order has changed since you fetched it. Fetch it again."),
            WRONG_MEDIA_TYPE,
            (ProblemKind::Invalid, "This order has no such line."),
        ])
}

pub(super) fn describe_reissue() -> Described {
    describe::<NewInvoice>(
        "deskReissue",
        "Correct the invoice",
        "Issues a document that reverses all earlier ones, followed by a new invoice. Requires a token that is \
         allowed to correct invoices.",
        REISSUE,
    )
}

pub(super) fn describe_credit() -> Described {
    describe::<NewCredit>(
        "deskCredit",
        "Credit an amount",
        "Issues a credit note against a line or the delivery charge. Requires an invoiced order, and a token that is \
         allowed to correct invoices.",
        CREDIT,
    )
}

pub(super) fn describe_cancel_line() -> Described {
    describe::<LineCancellation>(
        "deskCancelLine",
        "Cancel copies of one line",
        "Only possible before packing. The delivery charge stays the same. Cancelling the order's last copy cancels \
         the order.",
        CANCEL_LINE,
    )
}
