//! Books with the other offers of their ISBN, for pages that show each title once.

use super::search::Results;
use super::{Answer, Book, Browse};
use domain::calendar::Date;
use domain::{ItemId, ItemState, offers};
use session::Seen;
use std::sync::Arc;
use tier_clients::cache::ListKey;
use wire::search::SearchRequest;

/// Books that are read at once where sold or further copies leave a page short.
const REFILL: usize = 400;
/// Maximum such reads for a page of a topic. After them it stays short, and leads on to the next one.
const MAX_REFILLS: usize = 25;

/// A book with all offers of its ISBN.
#[derive(Clone, Debug)]
pub struct Title {
    /// A used copy has the details that the new book lends it; see [`offers::with_details`].
    pub book: Arc<Book>,
    others: Vec<Arc<Book>>,
}

impl Title {
    /// All books that are not archived.
    pub fn offers(&self) -> impl Iterator<Item = &ItemState> {
        self.others.iter().chain([&self.book]).map(|book| book.state()).filter(|book| !book.is_archived())
    }

    /// The offers with copies, the best condition first.
    pub fn available(&self) -> Vec<&ItemState> {
        let mut available: Vec<_> = self.offers().filter(|book| book.count() > 0).collect();
        let now_ms = serve::clock::now_ms();
        available.sort_by_key(|book| (book.condition.value, book.price_at(now_ms), book.id));
        available
    }

    /// Returns the book without the other offers, for a page that is about this very copy.
    #[must_use]
    pub fn alone(self) -> Self {
        Self { book: self.book, others: Vec::new() }
    }

    pub fn lead(&self) -> Option<&ItemState> {
        offers::lead(self.offers())
    }

    pub fn is_lead(&self) -> bool {
        self.lead().is_some_and(|lead| lead.id == self.book.id())
    }
}

impl Browse {
    /// Adds the other offers to each book. If no catalog answers, each stands alone.
    pub async fn with_offers(&self, books: &[Arc<Book>], seen: &Seen) -> Vec<Title> {
        let isbns: Vec<_> = books.iter().filter_map(|book| book.state().isbn.value).collect();
        let shared = if isbns.is_empty() {
            Vec::new()
        } else {
            self.list(ListKey::Offers(isbns), seen).await.map_or_default(|found| found.value)
        };
        let title = |book: &Arc<Book>| {
            let isbn = book.state().isbn.value;
            let is_other =
                |other: &&Arc<Book>| other.id() != book.id() && isbn.is_some() && other.state().isbn.value == isbn;
            let others: Vec<_> = shared.iter().filter(is_other).cloned().collect();
            let detailed = offers::with_details(book.state(), others.iter().chain([book]).map(|offer| offer.state()));
            Title { book: detailed.map_or_else(|| Arc::clone(book), |state| Arc::new(Book::new(state))), others }
        };
        books.iter().map(title).collect()
    }

    /// Like [`Self::with_offers`], but most results need no second call.
    pub async fn found_titles(&self, results: &Results, seen: &Seen) -> Vec<Title> {
        if !results.has_single_offers {
            return self.with_offers(&results.books, seen).await;
        }
        results.books.iter().map(|book| Title { book: Arc::clone(book), others: Vec::new() }).collect()
    }

    pub async fn title(&self, book: &Arc<Book>, seen: &Seen) -> Title {
        self.with_offers(std::slice::from_ref(book), seen).await.swap_remove(0)
    }

    /// Returns a used copy with the cover and description of its ISBN, and a new book as it is.
    pub async fn with_details(&self, book: Arc<Book>) -> Arc<Book> {
        if book.state().is_new() { book } else { self.title(&book, &Seen::default()).await.book }
    }

    /// Returns the leads among these books.
    pub async fn leads(&self, books: &[Arc<Book>], seen: &Seen) -> Vec<Title> {
        self.with_offers(books, seen).await.into_iter().filter(Title::is_lead).collect()
    }

    /// Returns these books with one call, also archived ones. Unknown books are left out.
    pub async fn listed_books(&self, items: Vec<ItemId>, seen: &Seen) -> Answer<Vec<Arc<Book>>> {
        if items.is_empty() { Ok(Vec::new()) } else { Ok(self.list(ListKey::Items(items), seen).await?.value) }
    }

    /// Returns the newest books of which customers can buy a copy today, without mugs and special orders.
    pub async fn just_in(&self, limit: usize, today: Date, seen: &Seen) -> Answer<Vec<Title>> {
        let on_sale = async |books: &[Arc<Book>]| {
            let titles = self.leads(books, seen).await.into_iter();
            let has_copy = |title: &Title| title.offers().any(|book| book.count() > 0 && !book.is_held_back(today));
            titles
                .filter(|title| title.book.state().is_recommendable())
                .filter(has_copy)
                .take(limit)
                .collect::<Vec<_>>()
        };
        let books = self.newest(2 * limit, seen).await?.value;
        let titles = on_sale(&books).await;
        if titles.len() == limit || books.len() < 2 * limit {
            return Ok(titles);
        }
        let books = self.newest(REFILL, seen).await?.value;
        let with_copies: Vec<_> = books
            .iter()
            .filter(|book| book.state().count() > 0 && book.state().is_recommendable())
            .take(2 * limit)
            .cloned()
            .collect();
        let mut titles = on_sale(&with_copies).await;
        if titles.len() == limit || books.len() < REFILL {
            return Ok(titles);
        }
        // After a wholesaler's list, the last titles that were added are not in the shop.
        let in_stock = SearchRequest {
            available: Some(true),
            sort: Some("newest".into()),
            limit: 2 * limit,
            by_title: true,
            ..SearchRequest::default()
        };
        if let Ok(in_stock) = self.list(ListKey::Search(in_stock.into()), seen).await {
            let mut more = on_sale(&in_stock.value).await;
            more.retain(|other| titles.iter().all(|title| title.book.id() != other.book.id()));
            titles.extend(more.into_iter().take(limit - titles.len()));
        }
        Ok(titles)
    }

    /// Returns a page of a topic and those below it by id, and the book after which the next one begins. It needs no search index.
    pub async fn titles_below(
        &self,
        topic: &str,
        mut after: Option<ItemId>,
        limit: usize,
        seen: &Seen,
    ) -> Answer<(Vec<Title>, Option<ItemId>)> {
        let mut titles = Vec::new();
        for size in [limit].into_iter().chain([REFILL; MAX_REFILLS]) {
            let part = self.books_below(Some(topic), after, size, seen).await?.value;
            titles.extend(self.leads(&part.books, seen).await);
            after = part.next;
            if after.is_none() || titles.len() >= limit {
                break;
            }
        }
        if titles.len() > limit {
            titles.truncate(limit);
            after = titles.last().map(|title| title.book.id());
        }
        Ok((titles, after))
    }
}
