//! The fields for the tracking of a parcel, and `/desk/orders/{number}/tracking`, which adds or corrects it later.

use super::detail::show_result;
use super::load;
use super::outcome::{Done, Rejection};
use crate::access::SellerForm;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::code::Code;
use domain::order::Order;
use domain::tracking::{Tracking, TrackingError};
use order_rules::events::takes_tracking;
use serde::Deserialize;
use shop::Shop;
use text::Texts;
use web::failure::PageRefusal;
use web::visitor;

#[derive(Clone, Default)]
pub(super) struct TrackingFields {
    pub(super) carrier: String,
    pub(super) number: String,
    pub(super) link: String,
    /// The name of the field that was refused; empty if none was.
    pub(super) invalid: &'static str,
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
        Some(Self { carrier: tracking.carrier().into(), number: number.into(), link: link.into(), invalid: "" })
    }

    pub(super) fn read(self, texts: Texts) -> Result<Option<Tracking>, Rejection> {
        Tracking::from_input(&self.carrier, &self.number, &self.link).map_err(|error| {
            let words = texts.desk_outcomes();
            let (invalid, text) = match error {
                TrackingError::Carrier => ("carrier", words.invalid_carrier(Tracking::MAX_CARRIER)),
                TrackingError::Number if Code::read(&self.number).has_other_layout() => {
                    ("number", texts.desk_scan().other_layout().into())
                }
                TrackingError::Number => ("number", words.invalid_number(Tracking::MAX_NUMBER)),
                TrackingError::Link if self.link.trim().is_empty() => {
                    ("number", words.invalid_link(Tracking::MAX_LINK))
                }
                TrackingError::Link => ("link", words.invalid_link(Tracking::MAX_LINK)),
            };
            Rejection::Tracking(Box::new(Self { invalid, ..self }), text)
        })
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct TrackingForm {
    carrier: String,
    /// The number, or a link.
    tracking: String,
    link: String,
}

/// Records, corrects or removes the tracking.
pub(crate) async fn submit(
    shop: Data<Shop>,
    id: Path<String>,
    request: HttpRequest,
    SellerForm(session, TrackingForm { carrier, tracking: number, link }): SellerForm<TrackingForm>,
) -> Result<HttpResponse, PageRefusal> {
    let order = load(&shop, &id).await?;
    let result = async {
        let tracking = TrackingFields { carrier, number, link, invalid: "" }.read(visitor::texts(&request))?;
        Ok::<_, Rejection>(shop.orders.record_tracking(&order, tracking, session.who()).await?)
    };
    show_result(&shop, &request, &session, &id, result.await, Done::Tracked).await
}
