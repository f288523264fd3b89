//! The list of books that staff see, and what they do with ticked books: archive them, bring them back, or put them on sale.

use super::{CatalogAnswer, Catalogs};
use config::Member;
use domain::{ItemState, Problem, ProblemKind};
use futures::StreamExt as _;
use peers::{CallError, State};
use std::time::Duration;
use wire::call::Call;
use wire::item::{BookListPage, BookListRequest};
use wire::readiness::CatalogDetail;

/// Maximum time to wait until all catalogs show a change, and the pause between two looks.
const SYNC_TIMEOUT: Duration = Duration::from_secs(1);
const SYNC_INTERVAL: Duration = Duration::from_millis(10);

impl Catalogs {
    /// Whether a catalog has reported that books are on sale. This sends no request.
    pub fn has_promotion(&self) -> bool {
        let view = self.fleet().view();
        view.iter().any(|seen| seen.state == State::Ready && CatalogDetail::reports_promotion(&seen.detail))
    }

    /// Like [`Self::call`], but then waits a moment until all catalogs show the changed books.
    pub async fn change_books(
        &self,
        request: &impl Call<Response = Vec<ItemState>>,
    ) -> Result<Vec<ItemState>, Problem> {
        let changed = self.call(request).await?;
        if let Some(last) = changed.last() {
            self.wait_until_shown(last).await;
        }
        Ok(changed)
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

    /// Returns a page of the list of books that staff see.
    ///
    /// # Errors
    /// 422 for an invalid query; 503 if no catalog answers, or if the page needs a search index that is not ready.
    pub async fn list_books(&self, request: &BookListRequest) -> Result<BookListPage, Problem> {
        let ask = |member: Member| async move {
            match self.replicas.caller().call(&member, request).await {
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
