//! The forms for customers without their order's link: `/orders` finds the order, and `/withdraw` withdraws from it.
//! [`shop::orders::without_link`] decides what they reveal.

use super::orders::render;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use serde::Deserialize;
use serve::input::Form;
use shop::Shop;
use shop::orders::without_link::{LinkOutcome, OrderClaim, WithdrawalOutcome};
use web::dialog::Dialog;
use web::failure::PageRefusal;
use web::form_error::Error;
use web::page::{no_store, see_other};
use web::visitor;

/// The fields of both forms.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct LookupForm {
    pub(super) number: String,
    pub(super) email: String,
    pub(super) name: String,
}

impl LookupForm {
    fn read(&self, request: &HttpRequest, needs_name: bool) -> Result<OrderClaim, Vec<Error>> {
        let say = visitor::say(request);
        let number = self.number.parse().map_err(|_| Error::of("number", say.orders.no_number));
        let email = self.email.parse().map_err(|_| Error::of("email", say.accounts.no_email));
        let lacks_name = needs_name && self.name.trim().is_empty();
        let name_error = lacks_name.then(|| Error::of("name", (say.checkout.missing)(say.checkout.name)));
        match (number, email, name_error) {
            (Ok(number), Ok(email), None) => {
                Ok(OrderClaim { number, email, name: self.name.clone(), from: visitor::address(request) })
            }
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
    let claim = match form.read(&request, false) {
        Ok(claim) => claim,
        Err(errors) => return render(&shop, &request, StatusCode::UNPROCESSABLE_ENTITY, form, errors).await,
    };
    match shop.orders.request_link(&claim, say).await? {
        LinkOutcome::Mailed => Ok(notice(&request, say.service().check_mail(), say.service().link_sent().into())),
        LinkOutcome::Found(id) => Ok(no_store(see_other(&format!("/orders/{id}")))),
        LinkOutcome::NotFound => not_found(&shop, &request, form).await,
    }
}

/// Records the withdrawal from a whole order.
pub(super) async fn withdraw(
    shop: Data<Shop>,
    Form(form): Form<LookupForm>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    serve::intent::reject_cross_site(&request)?;
    let say = visitor::say(&request);
    let text = say.service();
    let claim = match form.read(&request, true) {
        Ok(claim) => claim,
        Err(errors) => return render(&shop, &request, StatusCode::UNPROCESSABLE_ENTITY, form, errors).await,
    };
    match shop.orders.withdraw_without_link(&claim, say).await? {
        WithdrawalOutcome::Mailed => Ok(notice(&request, text.check_mail(), text.withdraw_sent().into())),
        WithdrawalOutcome::Recorded(at_ms) => {
            let received = text.withdrawal_received(say.moment(at_ms).shown);
            let receipt = text.withdraw_receipt(claim.number.short());
            Ok(notice(&request, text.withdrawn_subject(), format!("{received} {receipt}")))
        }
        WithdrawalOutcome::TooLate => {
            render(&shop, &request, StatusCode::CONFLICT, form, vec![Error::of("", text.withdraw_too_late())]).await
        }
        WithdrawalOutcome::NotFound => not_found(&shop, &request, form).await,
    }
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
