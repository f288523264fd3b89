//! One order: reads it and its documents, packs, ships and cancels it, and records payments. A repetition changes nothing.

use super::bodies::{DeskOrder, NewPayment, Packing, Shipment};
use super::respond;
use crate::ApiResult;
use actix_web::http::header::ContentDisposition;
use actix_web::web::{Bytes, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::booking::{Booking, Direction};
use domain::money::has_decimals;
use domain::order::Order;
use domain::tracking::Tracking;
use domain::{Fulfilment, Money, OperatorName, Problem, ProblemKind};
use order_rules::step_obstacle::{StepObstacle, Warning, step_obstacle};
use serde::de::DeserializeOwned;
use serve::input::{Json, parse_json};
use shop::Shop;
use shop::order_reader::OrderLookupError;
use shop::orders::packing::StaffStep;
use uuid::Uuid;
use web::bearer::{ReaderToken, SellerToken};
use web::headers::NOT_KEPT;

pub(super) async fn load(shop: &Shop, number: &str) -> Result<Order, Problem> {
    let unknown = || Problem::definite(ProblemKind::NoSuchOrder, "There is no order with this number.");
    shop.order_reader.by_number(number.parse().map_err(|_| unknown())?).await.map_err(|error| match error {
        OrderLookupError::Unknown => unknown(),
        OrderLookupError::Unreachable => error.into(),
    })
}

/// Parses a body that may be omitted.
fn optional<T: DeserializeOwned + Default>(body: &Bytes) -> Result<T, Problem> {
    if body.iter().all(u8::is_ascii_whitespace) { Ok(T::default()) } else { parse_json(body) }
}

/// Answers with the changed order.
pub(super) async fn changed(shop: &Shop, result: Result<Order, Problem>) -> ApiResult {
    let order = result.map_err(|problem| match problem.kind {
        ProblemKind::OrderChanged => {
            Problem { detail: "The order has changed since you fetched it. Fetch it again.".into(), ..problem }
        }
        _ => problem,
    })?;
    Ok(respond(&DeskOrder::load(shop, order).await, false))
}

pub(super) fn not_allowed(detail: &str) -> Problem {
    Problem::definite(ProblemKind::StepNotAllowed, detail)
}

/// Takes a step, unless the order is past it or can't take it.
async fn advance(
    shop: &Shop,
    step: StaffStep<'_>,
    to: Fulfilment,
    tracking: Option<Tracking>,
) -> Result<Order, Problem> {
    use Fulfilment::{Cancelled, Packed, Placed, Shipped};
    let from = step.order.fulfilment();
    match step_obstacle(step.order, to) {
        // A program may repeat its request after the parcel has left.
        _ if (from, to) == (Shipped, Packed) => Ok(step.order.clone()),
        Some(StepObstacle::Prohibition(prohibition)) => Err(prohibition.into()),
        Some(StepObstacle::Warning(Warning::Withdrawn)) => {
            Err(not_allowed("The customer has withdrawn from the whole order. Cancel it."))
        }
        Some(StepObstacle::Warning(Warning::PaymentInDoubt)) => Err(not_allowed(
            "The online payment for this order or its gift card is disputed or refunded. Review the order at the desk.",
        )),
        Some(StepObstacle::Warning(Warning::LostCopies)) => Err(not_allowed(
            "A copy needed for this order was missing from the shelf. Count that book again, or \
                review the order at the desk.",
        )),
        Some(StepObstacle::Warning(Warning::AddressErased | Warning::TestPayment)) | None => {
            // A repetition succeeds, whatever the customer has done since.
            let step = StaffStep { shown: step.shown.filter(|_| from != to), ..step };
            match to {
                Shipped => shop.orders.ship_order(step, tracking).await,
                Placed | Packed | Cancelled => shop.orders.advance_order(step, to).await,
            }
        }
    }
}

pub(super) async fn show(ReaderToken(shop): ReaderToken, number: Path<String>) -> ApiResult {
    let order = load(&shop, &number).await?;
    Ok(respond(&DeskOrder::load(&shop, order).await, false))
}

/// Returns the PDF file of an invoice or a credit note.
pub(super) async fn document(ReaderToken(shop): ReaderToken, path: Path<(String, String)>) -> ApiResult {
    let (number, document) = path.into_inner();
    let text = shop.orders.documents.document_text(&load(&shop, &number).await?, &document).await?;
    let file = text.to_pdf().await.map_err(|_| {
        let detail = "The shop's server has no font for one of the characters in this document. Print it from the \
            desk instead.";
        Problem::definite(ProblemKind::Unreadable, detail).with_status(409)
    })?;
    Ok(HttpResponse::Ok()
        .content_type("application/pdf")
        .insert_header(ContentDisposition::attachment(format!("{document}.pdf")))
        .insert_header(NOT_KEPT)
        .body(file))
}

pub(super) async fn pack(SellerToken(shop, by): SellerToken, number: Path<String>, body: Bytes) -> ApiResult {
    let Packing { copies } = optional(&body)?;
    let order = load(&shop, &number).await?;
    let step = StaffStep::from_copies(&order, copies, &by);
    changed(&shop, advance(&shop, step, Fulfilment::Packed, None).await).await
}

pub(super) async fn ship(SellerToken(shop, by): SellerToken, number: Path<String>, body: Bytes) -> ApiResult {
    let shipment: Shipment = optional(&body)?;
    let tracking = tracking(&shipment)?;
    let order = load(&shop, &number).await?;
    let new_tracking = tracking.filter(|tracking| order.tracking() != Some(tracking));
    let step = StaffStep::from_copies(&order, shipment.copies, &by);
    changed(&shop, advance(&shop, step, Fulfilment::Shipped, new_tracking).await).await
}

fn tracking(shipment: &Shipment) -> Result<Option<Tracking>, Problem> {
    let [carrier, number, link] =
        [&shipment.carrier, &shipment.number, &shipment.link].map(|text| text.as_deref().unwrap_or_default());
    match Tracking::from_input(carrier, number, link)? {
        None if !carrier.trim().is_empty() => {
            Err(Problem::invalid("number", "Send a tracking number or link with the carrier."))
        }
        tracking => Ok(tracking),
    }
}

pub(super) async fn cancel(SellerToken(shop, by): SellerToken, number: Path<String>) -> ApiResult {
    let order = load(&shop, &number).await?;
    changed(&shop, advance(&shop, StaffStep::new(&order, &by), Fulfilment::Cancelled, None).await).await
}

/// Records a payment.
pub(super) async fn pay(
    SellerToken(shop, by): SellerToken,
    number: Path<String>,
    request: HttpRequest,
    Json(payment): Json<NewPayment>,
) -> ApiResult {
    book(&shop, &number, &request, Direction::Payment, payment, &by).await
}

/// Records a payment or a refund.
pub(super) async fn book(
    shop: &Shop,
    number: &str,
    request: &HttpRequest,
    direction: Direction,
    NewPayment { before, amount_cents: cents, method, allow_excess }: NewPayment,
    by: &OperatorName,
) -> ApiResult {
    let is_whole = has_decimals(&shop.currency) || cents.is_multiple_of(100);
    if cents == 0 || cents > Money::MAX_CENTS || !is_whole {
        let detail = "amount_cents must be from 1 to 1000000000, and a multiple of 100 in a currency without decimals.";
        return Err(Problem::invalid("amount_cents", detail).into());
    }
    if !method.is_by_hand(direction) {
        let detail = "method must be cash, card, transfer or cheque, or store-credit for a refund. The shop records online payments and gift cards itself.";
        return Err(Problem::invalid("method", detail).into());
    }
    let order = load(shop, number).await?;
    let form = request.headers().get("Idempotency-Key").map(|key| form_number(key.as_bytes()));
    let booking = Booking { before: before as usize, direction, cents: cents.into(), method: Some(method), form };
    // `before` marks a repetition, whatever its key. The key counts only at a replica that lacks the first payment.
    let earlier = order.bookings().into_iter().map(|one| one.booking).find(|one| Booking { form, ..*one } == booking);
    if earlier.is_none() {
        check_new_booking(&order, booking, allow_excess)?;
    }
    let booking = earlier.unwrap_or(booking);
    changed(shop, shop.orders.record_booking(&order, booking, by).await).await
}

/// Returns the number that stands for a key in a booking.
fn form_number(key: &[u8]) -> u32 {
    Uuid::new_v5(&Uuid::NAMESPACE_OID, key).as_fields().0
}

fn check_new_booking(order: &Order, booking: Booking, allow_excess: bool) -> Result<(), Problem> {
    if order.is_counter_sale() {
        return Err(not_allowed("Counter sales are paid at the till, so their payments can't be recorded here."));
    }
    let recorded = order.bookings().len();
    if booking.before != recorded {
        let detail = format!("before must now be {recorded}. Fetch the order again. Nothing was recorded.");
        return Err(Problem::definite(ProblemKind::OrderChanged, detail).at("before"));
    }
    let held_cents = order.paid_cents().saturating_sub(order.refunded_cents());
    if booking.direction == Direction::Refund && booking.cents > held_cents {
        return Err(
            not_allowed(&format!("Only {held_cents} cents have been paid and not refunded.")).at("amount_cents")
        );
    }
    let due_cents = order_rules::online_payment::bookable_cents(order, booking.direction);
    if booking.cents > due_cents && !allow_excess {
        let detail = format!("Only {due_cents} cents are due. Send allow_excess to record more.");
        return Err(not_allowed(&detail).at("amount_cents"));
    }
    Ok(())
}
