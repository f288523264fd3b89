//! The routes of the lists of orders, and their printed sheets.

use crate::orders::{blocked_senders, bulk, fakes, list, parcels, put_aside, slip};
use desk_frame::endpoint::{DeskEndpoint, page_at};

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        page_at("/desk/orders").read(list::show),
        page_at("/desk/orders.csv").get(list::export::download),
        page_at("/desk/orders/bulk").read(bulk::confirm).post(bulk::submit),
        page_at(fakes::PATH).body_up_to(fakes::FORM_BYTES).read(fakes::confirm).post(fakes::submit),
        page_at(blocked_senders::PATH).read(blocked_senders::show).post(blocked_senders::unblock),
        page_at(parcels::PATH).read(parcels::show),
        page_at("/desk/orders/parcels.csv").get(parcels::addresses::download),
        page_at(parcels::tracking::UPLOAD_PATH).read(parcels::show).post(parcels::tracking::preview),
        page_at("/desk/orders/parcels/ship")
            .body_up_to(parcels::tracking::FORM_BYTES)
            .read(parcels::show)
            .post(parcels::tracking::ship),
        page_at("/desk/orders/pick").read(slip::pick::show),
        page_at(put_aside::PATH).read(put_aside::show),
        page_at("/desk/orders/slips").read(slip::slips),
        page_at("/desk/orders/labels").read(slip::labels),
        page_at("/desk/orders/{id}/slip").read(slip::slip),
        page_at("/desk/orders/{id}/label").read(slip::label),
    ]
}
