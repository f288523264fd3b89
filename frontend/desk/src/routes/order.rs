//! The routes of one order.

use crate::endpoint::{DeskEndpoint, page_at};
use crate::orders;
use crate::orders::correction;

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        page_at("/desk/orders/{id}")
            .read(orders::detail::show)
            .post(orders::packing::advance_order)
            .example("token=x&to=packed"),
        page_at("/desk/orders/{id}/documents/{number}").read(orders::detail::document),
        page_at("/desk/orders/{id}/record")
            .read(orders::detail::show)
            .post(orders::record::submit)
            .example("token=x&what=paid&cents=1250"),
        page_at("/desk/orders/{id}/bookings")
            .read(orders::detail::show)
            .post(orders::bookings::submit)
            .example("token=x&what=paid&before=0&amount=12.50&method=cash"),
        page_at("/desk/orders/{id}/gift-card")
            .read(orders::detail::show)
            .post(orders::card_payment::submit)
            .example("token=x&form=7&code=7K2M-Q9XD-04TB-HR5W"),
        page_at("/desk/orders/{id}/notes")
            .body_up_to(32 * 1024)
            .read(orders::detail::show)
            .post(orders::notes::submit)
            .example("token=x&draft=00000000-0000-4000-8000-000000000001&text=Rang"),
        page_at("/desk/orders/{id}/notes/remove")
            .read(orders::detail::show)
            .post(orders::notes::remove)
            .example("token=x&note=00000000-0000-4000-8000-000000000001"),
        page_at("/desk/orders/{id}/put-aside")
            .read(orders::detail::show)
            .post(orders::put_aside::submit)
            .example("token=x&copies=1"),
        page_at("/desk/orders/{id}/retry-refund")
            .read(orders::detail::show)
            .post(orders::online_refund::retry)
            .example("token=x&stops=1"),
        page_at("/desk/orders/{id}/exemption")
            .read(orders::detail::show)
            .post(orders::exemption::submit)
            .example("token=x&reason=export"),
        page_at("/desk/orders/{id}/tracking")
            .read(orders::detail::show)
            .post(orders::tracking::submit)
            .example("token=x&carrier=DHL&number=00340434161094042557"),
        page_at("/desk/orders/{id}/split")
            .read(orders::split::confirm)
            .post(orders::split::submit)
            .example("token=x&copies=1"),
        page_at("/desk/orders/{id}/replace")
            .read(orders::detail::show)
            .post(orders::split::replace)
            .example("token=x&1=1"),
        page_at("/desk/orders/{id}/invoice")
            .body_up_to(32 * 1024)
            .read(correction::show_reissue)
            .post(correction::submit_reissue)
            .example("token=x&recipient=Ann&reason=recipient"),
        page_at("/desk/orders/{id}/credit")
            .read(correction::show_credit)
            .post(correction::submit_credit)
            .example("token=x&basis=0&part=delivery&amount=1&reason=delay"),
        page_at("/desk/orders/{id}/credit/undo")
            .read(orders::detail::show)
            .post(correction::undo_credit)
            .example("token=x&before=0&cents=100"),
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
        page_at("/desk/orders/{id}/withdrawal/undo")
            .read(orders::detail::show)
            .post(orders::withdrawal::undo)
            .example("token=x&at_ms=1"),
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
