//! `/desk`: the pages for the daily work of staff: Today, orders, the counter and reports.
//!
//! A handler reads the request, calls a service of [`shop`], and renders the result in the frame from [`desk_frame`].

mod badges;
mod gift_cards;
mod orders;
mod reports;
mod routes;
mod scan;
mod till;
mod to_order;
mod today;

pub use routes::endpoints;
