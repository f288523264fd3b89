//! The customer of an order at the desk, and `/desk/orders/{number}/erase`, which erases the customer's data after a question.

use super::{href, load};
use crate::access::{form_session, redirect_to_sign_in, session};
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::event::{EventKind, Mail, MailOutcome};
use domain::mail_detail::MailDetail;
use domain::order::Order;
use order_rules::corrections::CorrectionScope;
use order_rules::tasks::missed_mails;
use public_api::customer::Customer;
use serde::Deserialize;
use serve::input::Form;
use shop::mails::wording;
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
    let payment = payment::label(terms.payment, terms.handover, texts);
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
    let billed = customer.filter(|customer| customer.billing_address.is_some() || customer.billing_name.is_some());
    let billing_address = billed.map(|customer| texts.billing_address(customer, None).join("\n"));
    facts.push((texts.addresses().billing_address(), billing_address));
    if let Some(Customer { email, phone, vat_number, note, gift_message, .. }) = customer.cloned() {
        facts.extend([
            (texts.accounts().email(), email.map(String::from)),
            (texts.desk_orders().phone(), phone.map(String::from)),
            (texts.checkout().vat_number(), vat_number.map(String::from)),
            (texts.checkout().note(), note.map(String::from)),
            (texts.checkout().gift_message(), gift_message.map(String::from)),
        ]);
    }
    facts.into_iter().filter_map(|(name, value)| Some(Fact { name, value: value? })).collect()
}

/// What staff can do about wrong data and missed mails.
pub(super) struct Upkeep {
    /// The mails that the present address has refused, with the reasons.
    pub(super) refusals: Vec<String>,
    /// The text of the link to the correction.
    pub(super) correction: Option<&'static str>,
    /// The label and the hint of the button that sends the missed mails.
    pub(super) resend: Option<(&'static str, String)>,
}

impl Upkeep {
    pub(super) fn new(shop: &Shop, texts: Texts, order: &Order) -> Self {
        let missed = missed_mails(order);
        let refusal = |mail: &Mail| match order.mail_result(*mail)? {
            (MailOutcome::Refused, detail) if !order.is_mail_misaddressed(*mail) => {
                Some(refused_mail(texts, *mail, detail))
            }
            _ => None,
        };
        let label = if missed.iter().any(|mail| order.is_mail_misaddressed(*mail)) {
            texts.desk_customers().resend()
        } else {
            texts.desk_orders().resend()
        };
        let subjects: Vec<&str> = missed.iter().map(|mail| wording(texts, *mail).1).collect();
        let can_resend = shop.settings.current().sender().is_some() && !missed.is_empty();
        Self {
            refusals: missed.iter().filter_map(refusal).collect(),
            correction: match CorrectionScope::from_order(order) {
                CorrectionScope::Everything => Some(texts.desk_customers().correct()),
                CorrectionScope::Email => Some(texts.desk_customers().correct_email()),
                CorrectionScope::Nothing => None,
            },
            resend: can_resend.then(|| (label, texts.desk_customers().resend_hint(subjects.join("; ")))),
        }
    }
}

/// Says that a mail was refused, and why if that is known.
pub(super) fn refused_mail(texts: Texts, mail: Mail, detail: &MailDetail) -> String {
    let text = texts.desk_orders().mail_refused(wording(texts, mail).1);
    match &detail.refusal {
        Some(refusal) => format!("{text}. {}", texts.desk_customers().refusal(refusal)),
        None => text,
    }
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
