//! What staff can still take from a file after its import: covers from the web, and tags.

use super::Excerpt;
use domain::ItemId;
use domain::message::Message;
use serde::{Deserialize, Serialize};

/// Maximum books that are kept of a tag: as many as a page can have.
pub const MAX_TAGGED: usize = 500;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CoverProgress {
    pub fetched: u64,
    /// The covers that have not been tried yet.
    pub pending: u64,
    /// The title and the reason of each failure.
    pub failed: Excerpt<Message>,
    pub is_running: bool,
}

/// A book without a cover, and where the file says that its picture is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MissingCover {
    pub item: ItemId,
    pub title: String,
    pub address: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CoverResult {
    pub item: ItemId,
    /// Why the book did not get its cover.
    pub error: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tag {
    pub name: String,
    /// The number of its books, and the first [`MAX_TAGGED`] of them.
    pub number: u64,
    pub books: Vec<ItemId>,
}
