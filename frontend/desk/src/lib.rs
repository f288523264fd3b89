//! `/desk`: the pages for the operators of the shop. All but the sign-in page require an operator's session.
//!
//! A handler reads the request, calls a service of [`shop`], and renders the result. The crate `system` adds the pages about
//! replicas, with the frame and the sessions of this one.

pub mod access;
mod appearance;
mod badges;
mod book_form;
mod book_list;
mod book_price;
mod books;
mod changes;
mod cover;
mod csv;
pub mod icons;
mod imports;
mod orders;
pub mod page;
mod refusal;
mod reports;
mod routes;
mod scan;
mod settings;
mod sign_in;
mod staff;
mod today;
mod upload;

pub use refusal::as_desk_pages;
pub use routes::endpoints;
