//! What the storefront and the desk share: the visitor of a request, the frame of a page, error pages and static files.

pub mod address_form;
pub mod bearer;
pub mod brand;
pub mod compression;
pub mod copies_form;
pub mod cursor;
pub mod customer_form;
pub mod dialog;
pub mod document;
pub mod draft;
pub mod events;
pub mod failure;
pub mod field;
pub mod form_error;
pub mod form_fields;
mod frame_parts;
pub mod gift_card;
pub mod headers;
pub mod language;
pub mod openapi;
pub mod order_lines;
pub mod page;
pub mod paths;
pub mod rate_choice;
pub mod static_files;
pub mod visitor;
