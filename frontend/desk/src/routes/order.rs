//! The routes of one order.

use crate::endpoint::{DeskEndpoint, page_at};
use crate::orders;
use crate::orders::correction;

/// The target of a form on an order's page. Opening it shows the order.
fn order_form(path: &'static str) -> DeskEndpoint {
    page_at(path).read(orders::detail::show)
}

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        order_form("/desk/orders/{id}").post(orders::packing::advance_order).example("token=x&to=packed"),
        page_at("/desk/orders/{id}/documents/{number}").read(orders::detail::document),
        order_form("/desk/orders/{id}/record").post(orders::record::submit).example("token=x&what=paid&cents=1250"),
        order_form("/desk/orders/{id}/bookings")
            .post(orders::bookings::submit)
            .example("token=x&what=paid&before=0&amount=12.50&method=cash"),
        order_form("/desk/orders/{id}/gift-card")
            .post(orders::card_payment::submit)
            .example("token=x&form=7&code=7K2M-Q9XD-04TB-HR5W"),
        order_form("/desk/orders/{id}/notes")
            .body_up_to(32 * 1024)
            .post(orders::notes::submit)
            .example("token=x&draft=00000000-0000-4000-8000-000000000001&text=Rang"),
        order_form("/desk/orders/{id}/notes/remove")
            .post(orders::notes::remove)
            .example("token=x&note=00000000-0000-4000-8000-000000000001"),
        order_form("/desk/orders/{id}/put-aside").post(orders::put_aside::submit).example("token=x&copies=1"),
        order_form("/desk/orders/{id}/retry-refund").post(orders::online_refund::retry).example("token=x&stops=1"),
        order_form("/desk/orders/{id}/exemption").post(orders::exemption::submit).example("token=x&reason=export"),
        order_form("/desk/orders/{id}/tracking")
            .post(orders::tracking::submit)
            .example("token=x&carrier=DHL&number=00340434161094042557"),
        page_at("/desk/orders/{id}/split")
            .read(orders::split::confirm)
            .post(orders::split::submit)
            .example("token=x&copies=1"),
        order_form("/desk/orders/{id}/replace").post(orders::split::replace).example("token=x&1=1"),
        page_at("/desk/orders/{id}/invoice")
            .body_up_to(32 * 1024)
            .read(correction::show_reissue)
            .post(correction::submit_reissue)
            .example("token=x&recipient=Ann&reason=recipient"),
        page_at("/desk/orders/{id}/credit")
            .read(correction::show_credit)
            .post(correction::submit_credit)
            .example("token=x&basis=0&part=delivery&amount=1&reason=delay"),
        order_form("/desk/orders/{id}/credit/undo").post(correction::undo_credit).example("token=x&before=0&cents=100"),
        page_at("/desk/orders/{id}/cancel-line")
            .read(correction::show_removal)
            .post(correction::submit_removal)
            .example("token=x&keep=1%3A0&reason=damaged"),
        page_at("/desk/orders/{id}/cancel").read(orders::cancel::confirm),
        page_at("/desk/orders/{id}/customer")
            .read(orders::customer_edit::show)
            .post(orders::customer_edit::save)
            .example("token=x&correction=0&name=Ann&email=ann%40example.org"),
        page_at("/desk/orders/{id}/withdrawal")
            .read(orders::withdrawal::show)
            .post(orders::withdrawal::record)
            .example("token=x&item=1&date=2027-01-04"),
        order_form("/desk/orders/{id}/withdrawal/undo").post(orders::withdrawal::undo).example("token=x&at_ms=1"),
        page_at("/desk/customers")
            .body_up_to(32 * 1024)
            .read(orders::person::show)
            .post(orders::person::submit)
            .example("token=x&q=Ann&order=1"),
        page_at("/desk/customers/account")
            .read(orders::person::show)
            .post(orders::account::submit)
            .example("token=x&q=ann%40example.org&do=download"),
        page_at("/desk/orders/{id}/erase")
            .read(orders::recipient::confirm)
            .post(orders::recipient::erase)
            .example("token=x"),
    ]
}
