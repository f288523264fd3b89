//! The desk's pages about the shop itself: books, imports, its own pages, the record of changes, settings and staff.

mod appearance;
mod book_form;
mod book_list;
mod book_price;
mod book_selection;
mod books;
mod bulk_sale;
mod changes;
mod codes;
mod cover;
mod days_form;
mod export;
mod imports;
mod labels;
mod newsletter;
mod pages;
mod promotions;
mod publishers;
mod routes;
mod scope_form;
mod settings;
mod staff;
mod upload;

pub use routes::endpoints;
