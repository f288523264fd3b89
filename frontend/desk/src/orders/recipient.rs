//! The customer of an order at the desk, and `/desk/orders/{number}/erase`, which erases the customer's data after a question.

use super::{href, load};
use crate::access::{form_session, redirect_to_sign_in, session};
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::event::EventKind;
use domain::order::Order;
use public_api::customer::Customer;
use serde::Deserialize;
use serve::input::Form;
use shop::{Shop, payment};
use text::Texts;
use web::dialog::Dialog;
use web::failure::PageRefusal;
use web::page::see_other;
use web::visitor;

/// A fact about the customer. Its value may contain line breaks.
pub(super) struct Fact {
    pub(super) name: &'static str,
    pub(super) value: String,
}

/// Describes the customer of an order. Without data, only the terms are known.
pub(super) fn facts(texts: Texts, order: &Order, customer: Option<&Customer>) -> Vec<Fact> {
    let Some(terms) = &order.terms else { return Vec::new() };
    let handover = if order.is_delivery() { texts.orders().delivery() } else { texts.desk_orders().collection() };
    let payment = payment::desk_label(terms.payment, texts);
    let absent = if order.has_event(&EventKind::Erased) {
        texts.desk_orders().erased()
    } else {
        texts.desk_orders().data_missing()
    };
    let label = customer.map_or_else(|| absent.into(), |customer| texts.address_label(customer).join("\n"));
    let mut facts = vec![
        (texts.desk_orders().handover(), Some(handover.into())),
        (texts.checkout().payment(), Some(payment.into())),
        (texts.desk_orders().customer(), Some(label)),
    ];
    if let Some(Customer { email, phone, vat_number, note, gift_message, .. }) = customer.cloned() {
        facts.extend([
            (texts.accounts().email(), Some(email.into())),
            (texts.desk_orders().phone(), phone.map(String::from)),
            (texts.checkout().vat_number(), vat_number.map(String::from)),
            (texts.checkout().note(), note.map(String::from)),
            (texts.checkout().gift_message(), gift_message.map(String::from)),
        ]);
    }
    facts.into_iter().filter_map(|(name, value)| Some(Fact { name, value: value? })).collect()
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Confirmed {
    token: String,
}

/// Asks for confirmation.
pub(crate) async fn confirm(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(redirect_to_sign_in()) };
    let order = load(&shop, &number).await?;
    let texts = visitor::texts(&request);
    let warning = (!order_rules::tasks::is_completed(&order)).then(|| texts.desk_orders().erase_open().into());
    let dialog = Dialog {
        paragraphs: warning.into_iter().chain([texts.desk_orders().erase_effect().into()]).collect(),
        hidden: vec![("token", shop.desk.gate.form_token(&session))],
        button: texts.desk_orders().erase_yes().into(),
        ..Dialog::new(
            &request,
            &texts.desk_orders().erase_title(order.number.short()),
            (&href(&order), texts.desk_orders().erase_no()),
        )
    };
    Ok(dialog.show())
}

/// Erases the data, and redirects to the order.
pub(crate) async fn erase(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
    form: Form<Confirmed>,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &form.0.token)?;
    let order = load(&shop, &number).await?;
    shop.orders.erase_customer(&order, session.who()).await?;
    tracing::info!(operator = session.name(), who = %session.who(), number = %order.number, "a customer's data were erased");
    Ok(see_other(&href(&order)))
}
