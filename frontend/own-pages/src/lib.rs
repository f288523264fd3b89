//! The pages that staff write: staff picks, a themed table, "Events". A page has a title, an address, a picture, a text, and
//! books with notes.
//!
//! Each page is an object of the cart tier, in the form of `slots`. `edit` decides what a form changes, and [`PageStore`] reads
//! and writes the objects. Every frontend keeps all pages in memory as a [`Site`], so no visitor waits for the cart tier.

mod address;
mod edit;
mod form;
pub mod markdown;
mod old_formats;
mod page;
mod page_store;
mod samples;
mod site;
mod slots;

pub use edit::{Action, EditRefusal, MAX_BOOKS, MAX_PAGES};
pub use form::{PageDraft, PageField, PageForm};
pub use page::{Page, PageId, Pick};
pub use page_store::{PageError, PageStore};
pub use site::Site;
