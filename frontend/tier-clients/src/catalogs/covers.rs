//! Reads and changes the cover pictures of books.

use super::{CatalogAnswer, Catalogs, CatalogsError};
use bytes::Bytes;
use config::Member;
use domain::{ItemId, ItemState, OperatorName, Problem, timeouts};
use journal::Hash;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::Value;
use serve::CallError;
use serve::stand_in::Target;
use wire::paths;

impl Catalogs {
    /// Returns the bytes of a cover; `None` if two catalogs, or the only one that answers, do not have them.
    pub async fn cover(&self, hash: Hash) -> Result<Option<Vec<u8>>, CatalogsError> {
        let ask = |member: Member| async move {
            match self.replicas.caller().get_bytes(&member, &paths::cover(hash), timeouts::REQUEST).await {
                Ok(bytes) => Ok(CatalogAnswer::Answer(Some(bytes))),
                // The catalog may know of a new cover and not have copied it yet.
                Err(CallError::Refused { problem, .. }) if problem.status == 404 => Ok(CatalogAnswer::Perhaps(None)),
                Err(error) => Err(error),
            }
        };
        self.first_answer(ask).await
    }

    /// Sets the cover of a book and returns the changed book. Setting the same picture again changes nothing.
    ///
    /// # Errors
    /// The catalog's refusal, or 503.
    pub async fn set_cover(&self, item: ItemId, picture: Bytes, by: &OperatorName) -> Result<ItemState, Problem> {
        let (caller, path) = (self.replicas.caller(), cover_path(item, by));
        let put = async |to: Target| {
            caller.put_bytes::<Value>(&to.member, &path, picture.clone(), timeouts::REQUEST).await.map(drop)
        };
        self.change_at_home(item, true, put).await
    }

    /// Removes the cover of a book, so that pages draw one again, and returns the changed book.
    ///
    /// # Errors
    /// The catalog's refusal, or 503.
    pub async fn take_cover_away(&self, item: ItemId, by: &OperatorName) -> Result<ItemState, Problem> {
        let (caller, path) = (self.replicas.caller(), cover_path(item, by));
        self.change_at_home(item, true, async |to| {
            caller.delete::<Value>(&to.member, &path, timeouts::REQUEST).await.map(drop)
        })
        .await
    }
}

fn cover_path(item: ItemId, by: &OperatorName) -> String {
    let by = utf8_percent_encode(by.as_str(), NON_ALPHANUMERIC);
    format!("{}?by={by}", paths::item_cover(item))
}
