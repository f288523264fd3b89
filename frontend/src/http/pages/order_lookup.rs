//! The forms for customers without their order's link: `/orders` finds the order, and `/withdraw` withdraws from it.
//!
//! Order numbers count up, so a number and an e-mail address prove nothing. With a mail server, the result goes to that address,
//! and the page is the same whether or not there is such an order. Without one, the name has to match too.

use super::dialog::Dialog;
use super::failure::PageRefusal;
use super::orders::render;
use super::sign_in::Error;
use super::{not_kept, see_other};
use crate::session::visitor;
use crate::shop::Shop;
use crate::shop::lookups::FoundOrder;
use crate::shop::mails::{order_link_mail, send_link};
use crate::text::say::Say;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use domain::account::Email;
use domain::event::EventKind;
use domain::order::Order;
use domain::{OperatorName, OrderNumber, Problem};
use order_rules::events::{EventRequest, withdrawable};
use serde::Deserialize;
use serve::clock;
use serve::input::Form;

/// The fields of both forms.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct LookupForm {
    pub(super) number: String,
    pub(super) email: String,
    pub(super) name: String,
}

impl LookupForm {
    fn read(&self, say: &Say, needs_name: bool) -> Result<(OrderNumber, Email), Vec<Error>> {
        let number = self.number.parse().map_err(|_| Error::of("number", say.orders.no_number));
        let email = self.email.parse().map_err(|_| Error::of("email", say.accounts.no_email));
        let lacks_name = needs_name && self.name.trim().is_empty();
        let name_error = lacks_name.then(|| Error::of("name", (say.checkout.missing)(say.checkout.name)));
        match (number, email, name_error) {
            (Ok(number), Ok(email), None) => Ok((number, email)),
            (number, email, name_error) => Err([number.err(), email.err(), name_error].into_iter().flatten().collect()),
        }
    }
}

/// Mails the link of an order, or redirects to it in a shop without a mail server.
pub(super) async fn find(
    shop: Data<Shop>,
    Form(form): Form<LookupForm>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    serve::intent::reject_cross_site(&request)?;
    let say = visitor::say(&request);
    let (number, email) = match form.read(say, false) {
        Ok(fields) => fields,
        Err(errors) => return render(&shop, &request, StatusCode::UNPROCESSABLE_ENTITY, form, errors).await,
    };
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let from = visitor::address(&request);
    let found = shop.lookups.find(&shop.checkout, number, &email, from).await?;
    if settings.sender().is_none() {
        return match found.filter(|found| found.has_name(&form.name)) {
            Some(found) => Ok(not_kept(see_other(&format!("/orders/{}", found.order.id)))),
            None => not_found(&shop, &request, form).await,
        };
    }
    shop.mailer.limits.take_link(&email, from, clock::now_ms()).map_err(Problem::from)?;
    if let Some(found) = found {
        send_link(
            shop.into_inner(),
            order_link_mail(&settings, say, &found, say.service().link_subject(), say.service().link_text()),
        );
    }
    Ok(notice(&request, say.service().check_mail(), say.service().link_sent().into()))
}

/// Records the withdrawal from a whole order. It cancels nothing, so a stranger who guesses right does no lasting harm.
pub(super) async fn withdraw(
    shop: Data<Shop>,
    Form(form): Form<LookupForm>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    serve::intent::reject_cross_site(&request)?;
    let say = visitor::say(&request);
    let text = say.service();
    let (number, email) = match form.read(say, true) {
        Ok(fields) => fields,
        Err(errors) => return render(&shop, &request, StatusCode::UNPROCESSABLE_ENTITY, form, errors).await,
    };
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let from = visitor::address(&request);
    let found = shop.lookups.find(&shop.checkout, number, &email, from).await?;
    let named = found.as_ref().filter(|found| found.has_name(&form.name));
    let withdrawn_ms = match named {
        Some(found) => record_withdrawal(&shop, &found.order).await?,
        None => None,
    };
    if settings.sender().is_none() {
        return match (named, withdrawn_ms) {
            (_, Some(at_ms)) => {
                let received = text.withdrawal_received(say.moment(at_ms).shown);
                Ok(notice(
                    &request,
                    text.withdrawn_subject(),
                    format!("{received} {}", text.withdraw_receipt(number.short())),
                ))
            }
            (Some(_), None) => {
                render(&shop, &request, StatusCode::CONFLICT, form, vec![Error::of("", text.withdraw_too_late())]).await
            }
            (None, None) => not_found(&shop, &request, form).await,
        };
    }
    // A customer who has mistyped the name must learn that. The limit of mails never stops a withdrawal.
    let may_mail = shop.mailer.limits.take_link(&email, from, clock::now_ms()).is_ok();
    let gets_receipt = |found: &FoundOrder| withdrawn_ms.is_some() && found.order.terms.is_some();
    if let Some(found) = found.filter(|found| may_mail && !gets_receipt(found)) {
        send_link(
            shop.into_inner(),
            order_link_mail(&settings, say, &found, text.withdraw_unconfirmed_subject(), text.withdraw_unconfirmed()),
        );
    }
    Ok(notice(&request, text.check_mail(), text.withdraw_sent().into()))
}

/// Returns the time of the withdrawal, also of an earlier one; `None` if none is possible.
async fn record_withdrawal(shop: &Shop, order: &Order) -> Result<Option<u64>, Problem> {
    let books = withdrawable(order, clock::now_ms());
    if books.is_empty() {
        return Ok(withdrawn_ms(order).filter(|_| order.open_lines().all(|line| order.is_withdrawn(line.item))));
    }
    let request = EventRequest::Record(EventKind::Withdrawn(books), OperatorName::default());
    match shop.checkout.orders().record(order.number, request).await {
        Ok(order) => Ok(withdrawn_ms(&order)),
        Err(problem) if problem.status == 409 => Ok(None),
        Err(problem) => Err(problem),
    }
}

fn withdrawn_ms(order: &Order) -> Option<u64> {
    order.events.iter().rfind(|event| matches!(event.kind, EventKind::Withdrawn(_))).map(|event| event.at_ms)
}

async fn not_found(shop: &Data<Shop>, request: &HttpRequest, form: LookupForm) -> Result<HttpResponse, PageRefusal> {
    let say = visitor::say(request);
    let error = Error::of("number", format!("{} {}", say.orders.not_found, say.service().check_name()));
    render(shop, request, StatusCode::NOT_FOUND, form, vec![error]).await
}

fn notice(request: &HttpRequest, title: &str, text: String) -> HttpResponse {
    let back = ("/orders", visitor::say(request).around.orders);
    Dialog { paragraphs: vec![text], ..Dialog::new(request, title, back) }.show()
}
