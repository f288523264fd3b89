//! The buttons on the page of an order with which staff pack, ship or cancel it.

use super::detail::show_result;
use super::outcome::{Done, Rejection};
use super::tracking::TrackingFields;
use super::{href, load, parse_state};
use actix_web::web::Path;
use desk_frame::access::SellerForm;
use desk_frame::page::PageResult;
use domain::{Fulfilment, Problem};
use serde::Deserialize;
use shop::orders::packing::{ShownOrder, StaffStep};
use web::page::see_other;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct StepForm {
    to: String,
    // The fields of `ShownOrder`.
    copies: Option<u32>,
    doubt: Option<u64>,
    split: Option<usize>,
    /// Present if the operator has confirmed a step that can't be undone.
    sure: Option<String>,
    /// The carrier of a parcel that is shipped.
    #[serde(default)]
    carrier: String,
    /// Its tracking number, or a link.
    #[serde(default)]
    tracking: String,
    #[serde(default)]
    confirmed_tracking: String,
}

/// Advances the order and redirects to its page, so that a reload changes nothing.
pub(crate) async fn advance_order(SellerForm(desk, form): SellerForm<StepForm>, number: Path<String>) -> PageResult {
    let to = parse_state(&form.to)?.ok_or_else(|| Problem::missing("to", desk.texts.desk_outcomes().incomplete()))?;
    let order = load(&desk.shop, &number).await?;
    if to == Fulfilment::Cancelled && form.sure.is_none() {
        return Ok(see_other(&format!("{}/cancel", href(&order))));
    }
    let shown = ShownOrder { copies: form.copies, split: form.split, doubt: form.doubt };
    let step = StaffStep { order: &order, shown: Some(shown), by: desk.who() };
    let fields = TrackingFields {
        carrier: form.carrier,
        number: form.tracking,
        confirmed: form.confirmed_tracking,
        ..TrackingFields::default()
    };
    let reject = |problem| Rejection::Step(to, problem);
    let result = match (to, fields.read(&desk, &order).await) {
        (_, Err(rejection)) => Err(rejection),
        (Fulfilment::Shipped, Ok(tracking)) => desk.shop.orders.ship_order(step, tracking).await.map_err(reject),
        (_, Ok(_)) => desk.shop.orders.advance_order(step, to).await.map_err(reject),
    };
    show_result(&desk, &number, result, Done::Step(to)).await
}
