//! The forms of an order at the desk: fulfilment steps, payment, returns, refunds, and mails to send again.

use super::{detail, href, load, parse_state};
use crate::http::pages::desk::{Notice, form_session};
use crate::http::pages::failure::PageRefusal;
use crate::http::pages::{see_other, status_of};
use crate::session::visitor;
use crate::shop::Shop;
use crate::shop::desk::OperatorSession;
use crate::shop::outbox;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::event::{Disposal, EventKind, Return};
use domain::order::Order;
use domain::{Fulfilment, ItemId, Problem, Quantity};
use order_rules::events::EventRequest;
use order_rules::tasks::{Task, missed_mails};
use serde::Deserialize;
use serve::input::Form;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::http::pages::desk) struct StepForm {
    token: String,
    to: String,
    /// The number of wanted lines that the page showed.
    lines: Option<usize>,
    /// Present if the operator has confirmed a step that can't be undone.
    sure: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(in crate::http::pages::desk) struct EventForm {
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
    fn event(&self) -> Option<EventKind> {
        Some(match self.what.as_str() {
            "paid" => EventKind::Paid(self.cents),
            "refunded" => EventKind::Refunded(self.cents),
            "returned" => EventKind::Returned(Return {
                item: self.item?,
                before: self.before,
                quantity: self.quantity?,
                disposal: self.disposal?,
                is_credited: self.credit,
            }),
            _ => return None,
        })
    }
}

/// Advances the order and redirects to its page, so that a reload changes nothing.
pub(in crate::http::pages::desk) async fn advance_order(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
    Form(sent): Form<StepForm>,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &sent.token)?;
    let to = parse_state(&sent.to)?.ok_or_else(|| Problem::missing("to", "What becomes of the order?"))?;
    let order = load(&shop, &number).await?;
    if to == Fulfilment::Cancelled && sent.sure.is_none() {
        return Ok(see_other(&format!("{}/cancel", href(&order))));
    }
    // Reject the step if the lines have changed: the parcel may contain a book that the customer no longer wants.
    let changed = if sent.lines.is_some_and(|lines| lines != detail::wanted_lines(&order)) {
        Err(Problem::definite(409, "order-changed", ""))
    } else {
        shop.checkout.orders().advance_order(order.number, to, session.who()).await.map(|receipt| receipt.order)
    };
    if changed.is_ok() && to == Fulfilment::Cancelled {
        // The catalogs push the new stock too, but this is sooner.
        order.lines.iter().for_each(|line| drop(shop.browse.refill(line.item)));
    }
    finish(&shop, &request, &session, &number, changed, to.as_str()).await
}

/// Records an event, or sends the missed mails again.
pub(in crate::http::pages::desk) async fn record(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
    Form(sent): Form<EventForm>,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &sent.token)?;
    let order = load(&shop, &number).await?;
    let changed = match sent.event() {
        Some(event) => {
            shop.checkout.orders().record(order.number, EventRequest::Record(event, session.who().clone())).await
        }
        None if sent.what == "resend" => resend(&shop, order).await,
        None => Err(Problem::missing("what", "The form is incomplete: nothing was recorded.")),
    };
    finish(&shop, &request, &session, &number, changed, "saved").await
}

async fn resend(shop: &Shop, mut order: Order) -> Result<Order, Problem> {
    for mail in missed_mails(&order) {
        order = outbox::perform(shop, &order, Task::Mail(mail)).await?;
    }
    let refused = || {
        Problem::definite(422, "mail-refused", "The mail server refuses this mail. Check the address and the settings.")
    };
    missed_mails(&order).is_empty().then_some(order).ok_or_else(refused)
}

/// Redirects to the changed order, or shows it with the reason why it was not changed.
async fn finish(
    shop: &Shop,
    request: &HttpRequest,
    session: &OperatorSession,
    number: &str,
    changed: Result<Order, Problem>,
    done: &str,
) -> Result<HttpResponse, PageRefusal> {
    match changed {
        Ok(order) => {
            tracing::info!(operator = session.name(), who = %session.who(), number = %order.number, done, "an order was changed at the desk");
            outbox::settle(shop, &order).await;
            Ok(see_other(&format!("{}?done={done}", href(&order))))
        }
        Err(problem) => {
            let text = if problem.kind == "order-changed" {
                visitor::say(request).desk().order_changed()
            } else {
                &problem.detail
            };
            let order = load(shop, number).await?;
            Ok(detail::render(shop, request, session, &order, status_of(&problem), Some(Notice::refusal(text))).await)
        }
    }
}
