//! The covers of books: `examined` checks them, and `repair` fetches missing ones from peers. The journals have the hash of
//! each book's cover; the bytes are stored beside them.
//! See [decision 13](../../docs/design/decisions/0013-covers-lie-beside-the-journals.md).

mod examined;
mod repair;

pub(crate) use examined::examined;
pub(crate) use repair::{FetchResult, fetch_missing_covers, repair_covers};
