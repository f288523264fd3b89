//! [`Imports`]: sends files with books to a catalog, which imports them, and follows their progress.

pub use tier_clients::catalogs::importing::Sending;

use domain::{OperatorName, Problem};
use std::sync::Arc;
use std::time::Duration;
use tier_clients::catalogs::Catalogs;
use uuid::Uuid;
use wire::import::{BadRow, ImportOptions, Phase, Status};

/// The interval for polling the import of one book, and the maximum number of polls.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
const MAX_POLLS: usize = 100;

/// The imports at all catalogs. An import is named by its catalog and its id.
///
/// A method fails with the catalog's refusal, with 404 if there is no such import, or with 503 if the catalog does not answer.
pub struct Imports {
    catalogs: Arc<Catalogs>,
}

/// The result of the import of one book.
pub enum BookImport {
    /// The book is stored.
    Done,
    /// Nothing was changed: the column and the reason.
    Refused(String, String),
    /// The import is still running, or has remarks: its catalog and its id.
    Open(String, Uuid),
}

#[expect(clippy::missing_errors_doc, reason = "the type describes them")]
impl Imports {
    /// Creates the imports of these catalogs.
    pub(crate) fn new(catalogs: Arc<Catalogs>) -> Self {
        Self { catalogs }
    }

    /// Begins the upload of a file. The import starts when the upload ends.
    pub async fn begin_upload(&self, options: &ImportOptions) -> Result<Sending<'_>, Problem> {
        self.catalogs.begin_upload(options).await
    }

    /// Returns the imports that the ready catalogs remember, each with the catalog's name, newest first. Typed books
    /// are omitted.
    pub async fn list(&self) -> Vec<(String, Status)> {
        let mut imports = self.catalogs.imports().await;
        imports.retain(|(_, status)| !status.options.is_typed);
        imports
    }

    /// Returns the progress of an import.
    pub async fn status(&self, catalog: &str, id: Uuid) -> Result<Status, Problem> {
        self.catalogs.import(catalog, id).await
    }

    /// Returns at most `limit` rows that an import refused.
    pub async fn bad_rows(&self, catalog: &str, id: Uuid, limit: usize) -> Result<Vec<BadRow>, Problem> {
        self.catalogs.bad_rows(catalog, id, limit).await
    }

    /// Checks or imports an uploaded file again, with other options.
    pub async fn import_again(&self, catalog: &str, id: Uuid, options: &ImportOptions) -> Result<(), Problem> {
        self.catalogs.import_again(catalog, id, options).await
    }

    /// Cancels an import.
    pub async fn cancel(&self, catalog: &str, id: Uuid) -> Result<(), Problem> {
        self.catalogs.cancel_import(catalog, id).await
    }

    /// Imports a CSV file with one book that staff have typed, and waits for the result.
    pub async fn import_book(&self, file: &str, by: &OperatorName) -> Result<BookImport, Problem> {
        let options = ImportOptions { by: by.clone(), is_typed: true, ..ImportOptions::default() };
        let mut upload = self.begin_upload(&options).await?;
        upload.send(file.as_bytes()).await?;
        upload.end().await?;
        let (catalog, id) = upload.place();
        for _ in 0..MAX_POLLS {
            tokio::time::sleep(POLL_INTERVAL).await;
            let status = self.status(catalog, id).await?;
            match status.phase {
                phase if !phase.is_over() => (),
                _ if status.bad > 0 => {
                    let Some(row) = self.bad_rows(catalog, id, 1).await?.pop() else { break };
                    return Ok(BookImport::Refused(row.field, row.reason));
                }
                Phase::Stopped(reason) => return Ok(BookImport::Refused(String::new(), reason)),
                Phase::Done if status.odd + status.skipped == 0 => return Ok(BookImport::Done),
                _ => break,
            }
        }
        Ok(BookImport::Open(catalog.to_owned(), id))
    }
}
