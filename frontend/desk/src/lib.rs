//! `/desk`: the pages for the operators of the shop. All but the sign-in page require an operator's session.
//!
//! A handler reads the request, calls a service of [`shop`], and renders the result. Only the pages in `system` use the clients
//! of the other tiers.

mod access;
mod appearance;
mod badges;
mod book_form;
mod book_list;
mod book_price;
mod books;
mod changes;
mod cover;
mod csv;
mod icons;
mod imports;
mod orders;
mod page;
mod refusal;
mod reports;
mod rights;
mod routes;
mod scan;
mod settings;
mod sign_in;
mod staff;
mod system;
mod today;
mod upload;

pub use refusal::as_desk_pages;
pub use routes::endpoints;
pub use system::System;
