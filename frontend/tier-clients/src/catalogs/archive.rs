//! Archives books and brings them back, and reads the lists that contain archived ones.

use super::{CatalogAnswer, Catalogs, CatalogsError, RANGE_TIMEOUT};
use cluster::Member;
use domain::{ItemState, Problem, ProblemKind};
use futures::StreamExt as _;
use serve::CallError;
use std::time::Duration;
use wire::item::{ArchiveRequest, BookListPage, BookListRequest, SampleCounts};
use wire::paths;

/// Timeout of a catalog, which may have to ask others or read many books.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum time to wait until all catalogs show a change, and the pause between two looks.
const SYNC_TIMEOUT: Duration = Duration::from_secs(1);
const SYNC_INTERVAL: Duration = Duration::from_millis(10);

impl Catalogs {
    /// Archives books or brings them back, at any catalog, and returns the changed ones. A repetition is safe.
    ///
    /// # Errors
    /// The refusal of the last catalog that was asked, or 503.
    pub async fn archive(&self, request: &ArchiveRequest) -> Result<Vec<ItemState>, Problem> {
        let mut failure = Problem::from(CatalogsError(self.fleet().summary()));
        for member in self.ready_in_turn() {
            let changed: Result<Vec<ItemState>, _> =
                self.replicas.caller().post(&member, paths::ARCHIVE_BOOKS, request, REQUEST_TIMEOUT).await;
            failure = match changed {
                Ok(changed) => {
                    if let Some(last) = changed.last() {
                        self.wait_until_shown(last).await;
                    }
                    return Ok(changed);
                }
                Err(CallError::Refused { problem, .. }) => *problem,
                Err(error) => Problem { definite: error.definite(), ..CatalogsError(error.to_string()).into() },
            };
        }
        Err(failure)
    }

    /// Waits a moment until each ready catalog has this state, because any of them may answer for the next page.
    async fn wait_until_shown(&self, book: &ItemState) {
        let versions = book.versions();
        let is_shown = |state: ItemState| std::future::ready(state.contains(&versions));
        let wait = async {
            while !self.item_everywhere(book.id).all(is_shown).await {
                tokio::time::sleep(SYNC_INTERVAL).await;
            }
        };
        if tokio::time::timeout(SYNC_TIMEOUT, wait).await.is_err() {
            tracing::debug!(item = %book.id, "a catalog does not show the change yet");
        }
    }

    /// Returns the numbers of sample books.
    pub async fn samples(&self) -> Result<SampleCounts, CatalogsError> {
        self.get_within(paths::SAMPLES, RANGE_TIMEOUT).await
    }

    /// Returns a page of the list of books that staff see.
    ///
    /// # Errors
    /// 422 for an invalid query; 503 if no catalog answers, or if the page needs a search index that is not ready.
    pub async fn list_books(&self, request: &BookListRequest) -> Result<BookListPage, Problem> {
        let ask = |member: Member| async move {
            match self.replicas.caller().post(&member, paths::LIST_BOOKS, request, REQUEST_TIMEOUT).await {
                Ok(page) => Ok(CatalogAnswer::Answer(Ok(page))),
                Err(CallError::Refused { problem, .. })
                    if problem.status < 500 || problem.kind == ProblemKind::SearchNotReady =>
                {
                    Ok(CatalogAnswer::Perhaps(Err(*problem)))
                }
                Err(error) => Err(error),
            }
        };
        self.first_answer(ask).await?
    }
}
