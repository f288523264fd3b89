//! The list of books that staff see, and what they do with ticked books: archive them, bring them back, or put them on sale.

use super::{CatalogAnswer, Catalogs, CatalogsError};
use config::Member;
use domain::promotion::SaleLimit;
use domain::{ItemId, ItemState, Money, Problem, ProblemKind, timeouts};
use futures::StreamExt as _;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serve::{CallError, State};
use std::collections::BTreeMap;
use std::time::Duration;
use wire::item::{ArchiveRequest, BookListPage, BookListRequest, SampleCounts};
use wire::paths;
use wire::promotion::{FormerPromotionRequest, FormerPromotions, PriorPriceRequest, PromotionRequest};
use wire::readiness::CatalogDetail;

/// Maximum time to wait until all catalogs show a change, and the pause between two looks.
const SYNC_TIMEOUT: Duration = Duration::from_secs(1);
const SYNC_INTERVAL: Duration = Duration::from_millis(10);

impl Catalogs {
    /// Archives books or brings them back, at any catalog, and returns the changed ones. A repetition is safe.
    ///
    /// # Errors
    /// The refusal of the last catalog that was asked, or 503.
    pub async fn archive(&self, request: &ArchiveRequest) -> Result<Vec<ItemState>, Problem> {
        self.change_books(paths::ARCHIVE_BOOKS, request).await
    }

    /// Sets or ends sales, at any catalog, and returns the books. A repetition is safe.
    ///
    /// # Errors
    /// As [`Self::archive`].
    pub async fn set_promotions(&self, request: &PromotionRequest) -> Result<Vec<ItemState>, Problem> {
        self.change_books(paths::PROMOTIONS, request).await
    }

    /// Gives all open promotions this limit, and returns how many that has changed.
    ///
    /// # Errors
    /// As [`Self::archive`].
    pub async fn limit_sales(&self, limit: Option<SaleLimit>) -> Result<usize, Problem> {
        self.post_to_any(paths::SALE_LIMIT, &limit).await
    }

    /// Returns the lowest price of each book in the 30 days before a promotion.
    ///
    /// # Errors
    /// As [`Self::archive`].
    pub async fn prior_prices(&self, request: &PriorPriceRequest) -> Result<BTreeMap<ItemId, Money>, Problem> {
        self.post_to_any(paths::PRIOR_PRICES, request).await
    }

    /// Returns the changes that undo a bulk sale for some books.
    ///
    /// # Errors
    /// As [`Self::archive`].
    pub async fn former_promotions(&self, request: &FormerPromotionRequest) -> Result<FormerPromotions, Problem> {
        self.post_to_any(paths::FORMER_PROMOTIONS, request).await
    }

    /// Whether a catalog has reported that books are on sale. This sends no request.
    pub fn has_promotion(&self) -> bool {
        let view = self.fleet().view();
        view.iter().any(|seen| seen.state == State::Ready && CatalogDetail::reports_promotion(&seen.detail))
    }

    async fn change_books(&self, path: &str, request: &(impl Serialize + Sync)) -> Result<Vec<ItemState>, Problem> {
        let changed: Vec<ItemState> = self.post_to_any(path, request).await?;
        if let Some(last) = changed.last() {
            self.wait_until_shown(last).await;
        }
        Ok(changed)
    }

    async fn post_to_any<T: DeserializeOwned>(&self, path: &str, body: &(impl Serialize + Sync)) -> Result<T, Problem> {
        let mut failure = Problem::from(CatalogsError(self.fleet().summary()));
        for member in self.ready_in_turn() {
            failure = match self.replicas.caller().post(&member, path, body, timeouts::REQUEST).await {
                Ok(response) => return Ok(response),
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
        self.get(paths::SAMPLES).await
    }

    /// Returns a page of the list of books that staff see.
    ///
    /// # Errors
    /// 422 for an invalid query; 503 if no catalog answers, or if the page needs a search index that is not ready.
    pub async fn list_books(&self, request: &BookListRequest) -> Result<BookListPage, Problem> {
        let ask = |member: Member| async move {
            match self.replicas.caller().post(&member, paths::LIST_BOOKS, request, timeouts::REQUEST).await {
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
