//! The routes of one order.

use crate::orders;
use crate::orders::correction;
use desk_frame::endpoint::{DeskEndpoint, page_at};

/// The target of a form on an order's page. Opening it shows the order.
fn order_form(path: &'static str) -> DeskEndpoint {
    page_at(path).read(orders::detail::show)
}

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        order_form("/desk/orders/{id}").post(orders::packing::advance_order),
        page_at("/desk/orders/{id}/documents/{number}").read(orders::detail::document),
        order_form("/desk/orders/{id}/record").post(orders::record::submit),
        order_form("/desk/orders/{id}/bookings").post(orders::bookings::submit),
        order_form("/desk/orders/{id}/gift-card").post(orders::card_payment::submit),
        order_form("/desk/orders/{id}/notes").body_up_to(32 * 1024).post(orders::notes::submit),
        order_form("/desk/orders/{id}/notes/remove").post(orders::notes::remove),
        order_form("/desk/orders/{id}/put-aside").post(orders::put_aside::submit),
        order_form("/desk/orders/{id}/retry-refund").post(orders::online_refund::retry),
        order_form("/desk/orders/{id}/exemption").post(orders::exemption::submit),
        order_form("/desk/orders/{id}/tracking").post(orders::tracking::submit),
        page_at("/desk/orders/{id}/split").read(orders::split::confirm).post(orders::split::submit),
        order_form("/desk/orders/{id}/replace").post(orders::split::replace),
        page_at("/desk/orders/{id}/invoice")
            .body_up_to(32 * 1024)
            .read(correction::show_reissue)
            .post(correction::submit_reissue),
        page_at("/desk/orders/{id}/credit").read(correction::show_credit).post(correction::submit_credit),
        order_form("/desk/orders/{id}/credit/undo").post(correction::undo_credit),
        page_at("/desk/orders/{id}/cancel-line").read(correction::show_removal).post(correction::submit_removal),
        page_at("/desk/orders/{id}/cancel").read(orders::cancel::confirm),
        page_at("/desk/orders/{id}/customer").read(orders::customer_edit::show).post(orders::customer_edit::save),
        page_at("/desk/orders/{id}/withdrawal").read(orders::withdrawal::show).post(orders::withdrawal::record),
        order_form("/desk/orders/{id}/withdrawal/undo").post(orders::withdrawal::undo),
        page_at("/desk/customers").body_up_to(32 * 1024).read(orders::person::show).post(orders::person::submit),
        page_at("/desk/customers/account").read(orders::person::show).post(orders::account::submit),
        page_at("/desk/orders/{id}/erase").read(orders::recipient::confirm).post(orders::recipient::erase),
    ]
}
