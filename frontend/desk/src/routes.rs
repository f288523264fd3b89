//! The route table of the desk, with a file for each area.

mod counter;
mod gift_cards;
mod lists;
mod order;
mod to_order;
mod today;

use serve::endpoint::Endpoint;

/// Returns the routes of the desk. They need [`shop::Shop`] and [`operations::Operations`] as application data.
pub fn endpoints() -> Vec<Endpoint> {
    // The first match wins: `/desk/orders/pick` has to come before `/desk/orders/{id}`.
    let areas = [
        today::endpoints(),
        lists::endpoints(),
        order::endpoints(),
        counter::endpoints(),
        gift_cards::endpoints(),
        to_order::endpoints(),
    ];
    areas.into_iter().flatten().map(Endpoint::from).collect()
}
