//! `/desk`: the pages for the daily work of staff: Today, orders, the counter and reports.
//!
//! A handler reads the request, calls a service of [`shop`], and renders the result. The crates `desk-office` and `desk-system`
//! add pages, with the frame and the sessions of this one.

pub mod access;
pub mod backup_warnings;
mod badges;
pub mod csv;
pub mod endpoint;
mod gift_cards;
pub mod icons;
mod orders;
pub mod page;
pub mod price;
mod refusal;
pub mod reports;
mod routes;
mod scan;
pub mod setup;
pub mod sign_in;
pub mod till;
mod to_order;
mod today;
pub mod upload;

pub use refusal::{as_desk_pages, failure_text};
pub use routes::endpoints;
