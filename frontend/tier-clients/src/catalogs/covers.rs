//! Reads the cover pictures of books.

use super::{CatalogAnswer, Catalogs, CatalogsError};
use config::Member;
use journal::Hash;
use peers::CallError;
use wire::call::Blob;
use wire::calls::ReadCover;

impl Catalogs {
    /// Returns the bytes of a cover; `None` if two catalogs, or the only one that answers, do not have them.
    pub async fn cover(&self, hash: Hash) -> Result<Option<Vec<u8>>, CatalogsError> {
        let ask = |member: Member| async move {
            match self.replicas.caller().call(&member, &ReadCover { hash }).await {
                Ok(Blob(bytes)) => Ok(CatalogAnswer::Answer(Some(bytes))),
                // The catalog may know of a new cover and not have copied it yet.
                Err(CallError::Refused { problem, .. }) if problem.status == 404 => Ok(CatalogAnswer::Perhaps(None)),
                Err(error) => Err(error),
            }
        };
        self.first_answer(ask).await
    }
}
