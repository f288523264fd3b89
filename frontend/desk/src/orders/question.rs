//! A page of the desk with one question about an order.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::Desk;
use desk_frame::page::{DeskFrame, Section};
use domain::order::Order;
use web::dialog::Dialog;
use web::page::private_page;

#[derive(Template)]
#[template(path = "pages/desk/order_question.html")]
struct QuestionPage {
    frame: DeskFrame,
    href: String,
    number: String,
    dialog: Dialog,
}

/// Shows a dialog in the desk's frame, with the status 422 if it has errors.
pub(super) fn ask(desk: &Desk, order: &Order, dialog: Dialog) -> HttpResponse {
    let status = if dialog.errors.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let page = QuestionPage {
        frame: desk.frame(Section::Orders, &dialog.title),
        href: super::href(order),
        number: order.number.short(),
        dialog,
    };
    private_page(status, &page)
}
