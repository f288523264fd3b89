//! `/desk/orders/{number}/record`: staff record a return, or send mails again. Programs also mark an order as paid or
//! refunded here; the page uses `bookings.rs` for that.

use super::detail::show_result;
use super::load;
use crate::access::form_session;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::event::{Disposal, Return};
use domain::{ItemId, Problem, Quantity};
use serde::Deserialize;
use serve::input::Form;
use shop::Shop;
use web::failure::PageRefusal;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct EventForm {
    token: String,
    what: String,
    cents: u64,
    item: Option<ItemId>,
    before: u32,
    quantity: Option<Quantity>,
    disposal: Option<Disposal>,
    credit: bool,
}

impl EventForm {
    fn returned_copies(&self) -> Option<Return> {
        Some(Return {
            item: self.item?,
            before: self.before,
            quantity: self.quantity?,
            disposal: self.disposal?,
            is_credited: self.credit,
        })
    }
}

/// Records an event, or sends the missed mails again.
pub(crate) async fn submit(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
    Form(form): Form<EventForm>,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &form.token)?;
    let order = load(&shop, &number).await?;
    let result = match (form.what.as_str(), form.returned_copies()) {
        ("paid", _) => shop.orders.mark_paid(&order, form.cents, session.who()).await,
        ("refunded", _) => shop.orders.mark_refunded(&order, form.cents, session.who()).await,
        ("returned", Some(copies)) => shop.orders.record_return(&order, copies, session.who()).await,
        ("resend", _) => shop.orders.resend_mails(order).await,
        _ => Err(Problem::missing("what", "The form is incomplete: nothing was recorded.")),
    };
    show_result(&shop, &request, &session, &number, result, "saved").await
}
