//! A page of the desk with one question about an order.

use crate::page::{DeskFrame, Section, frame};
use actix_web::http::StatusCode;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::order::Order;
use shop::Shop;
use shop::people::staff_sessions::OperatorSession;
use web::dialog::Dialog;
use web::page::{Frame, private_page};

#[derive(Template)]
#[template(path = "pages/desk/order_question.html")]
struct QuestionPage {
    frame: Frame,
    desk: DeskFrame,
    href: String,
    number: String,
    dialog: Dialog,
}

/// Shows a dialog in the desk's frame, with the status 422 if it has errors.
pub(super) fn ask(
    shop: &Shop,
    request: &HttpRequest,
    session: &OperatorSession,
    order: &Order,
    dialog: Dialog,
) -> HttpResponse {
    let status = if dialog.errors.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let page = QuestionPage {
        frame: frame(request, &dialog.title),
        desk: DeskFrame::new(shop, session, Section::Orders),
        href: super::href(order),
        number: order.number.short(),
        dialog,
    };
    private_page(status, &page)
}
