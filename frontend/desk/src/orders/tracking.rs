//! The fields for the tracking of a parcel, and `/desk/orders/{number}/tracking`, which adds or corrects it later.

use super::bulk::selection::format_numbers;
use super::detail::show_result;
use super::load;
use super::outcome::{Done, Rejection};
use actix_web::web::Path;
use desk_frame::access::{Desk, SellerForm};
use desk_frame::page::PageResult;
use domain::code::Code;
use domain::order::Order;
use domain::tracking::{Tracking, TrackingError};
use order_rules::events::takes_tracking;
use serde::Deserialize;
use shop::Shop;
use shop::order_reader::listing::ListedOrder;
use text::Texts;

#[derive(Clone, Default)]
pub(super) struct TrackingFields {
    pub(super) carrier: String,
    pub(super) number: String,
    pub(super) link: String,
    /// The name of the field that was refused; empty if none was.
    pub(super) invalid: &'static str,
    /// The number about which the page has asked, because another customer's parcel has it.
    pub(super) confirmed: String,
}

impl TrackingFields {
    /// Returns the order's tracking, or else the carrier that staff used last; `None` if the order takes no tracking.
    pub(super) async fn from_order(shop: &Shop, order: &Order) -> Option<Self> {
        if !takes_tracking(order) {
            return None;
        }
        let Some(tracking) = order.tracking() else {
            return Some(Self { carrier: shop.orders.usual_carrier().await.unwrap_or_default(), ..Self::default() });
        };
        let (number, link) = match tracking.number() {
            "" => (tracking.pasted_link(), ""),
            number => (number, tracking.pasted_link()),
        };
        Some(Self { carrier: tracking.carrier().into(), number: number.into(), link: link.into(), ..Self::default() })
    }

    /// Reads the tracking of an order. A number that another customer's parcel has is refused until it is sent a second time.
    pub(super) async fn read(self, desk: &Desk, order: &Order) -> Result<Option<Tracking>, Rejection> {
        let tracking = self.clone().parse(desk.texts)?;
        if let Some(tracking) = tracking.clone()
            && desk.shop.orders.erasable_tracking(order, tracking).await.is_err()
        {
            let text = desk.texts.parcels().personal_link().into();
            return Err(Rejection::Tracking(Box::new(Self { invalid: "number", ..self }), text));
        }
        let number = tracking.as_ref().map_or("", Tracking::number);
        if ["", &self.confirmed, order.tracking().map_or("", Tracking::number)].contains(&number) {
            return Ok(tracking);
        }
        let own = ListedOrder { customer: desk.shop.order_reader.customer(order).await, order: order.clone() };
        let others = desk.shop.order_reader.parcels_of_others(&own, number).await?;
        if others.is_empty() {
            return Ok(tracking);
        }
        let question =
            format!("{} {}", desk.texts.parcels().shared(format_numbers(&others)), desk.texts.parcels().send_again());
        Err(Rejection::Tracking(Box::new(Self { invalid: "number", confirmed: number.into(), ..self }), question))
    }

    fn parse(self, texts: Texts) -> Result<Option<Tracking>, Rejection> {
        Tracking::from_input(&self.carrier, &self.number, &self.link).map_err(|error| {
            let is_link_as_number = error == TrackingError::Link && self.link.trim().is_empty();
            let invalid = if is_link_as_number { "number" } else { error.field() };
            let text = explain(error, &self.number, texts);
            Rejection::Tracking(Box::new(Self { invalid, ..self }), text)
        })
    }
}

/// Says what is wrong with a tracking that has this typed number.
pub(super) fn explain(error: TrackingError, number: &str, texts: Texts) -> String {
    let words = texts.desk_outcomes();
    match error {
        TrackingError::Carrier => words.invalid_carrier(Tracking::MAX_CARRIER),
        TrackingError::Number if Code::read(number).has_other_layout() => texts.desk_scan().other_layout().into(),
        TrackingError::Number => words.invalid_number(Tracking::MAX_NUMBER),
        TrackingError::Link => words.invalid_link(Tracking::MAX_LINK),
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct TrackingForm {
    carrier: String,
    /// The number, or a link.
    tracking: String,
    link: String,
    confirmed_tracking: String,
}

/// Records, corrects or removes the tracking.
pub(crate) async fn submit(SellerForm(desk, form): SellerForm<TrackingForm>, id: Path<String>) -> PageResult {
    let TrackingForm { carrier, tracking: number, link, confirmed_tracking: confirmed } = form;
    let order = load(&desk.shop, &id).await?;
    let result = async {
        let tracking = TrackingFields { carrier, number, link, confirmed, invalid: "" }.read(&desk, &order).await?;
        Ok::<_, Rejection>(desk.shop.orders.record_tracking(&order, tracking, desk.who()).await?)
    };
    show_result(&desk, &id, result.await, Done::Tracked).await
}
