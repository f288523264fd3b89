//! The books that a book's page shows beside it.

use super::{Book, Browse, Title};
use domain::work::{author_key, title_key};
use domain::{ItemId, ItemState};
use session::Seen;
use std::collections::HashSet;
use std::sync::Arc;
use tier_clients::cache::ListKey;

/// Maximum books in a row of the page: six, or two rows of three on a narrow screen.
const ROW: usize = 6;

#[derive(Debug, Default)]
pub struct Relatives {
    /// The other formats of its work.
    pub formats: Vec<Title>,
    /// The volumes around it in their order, with the book itself; empty if it is the only one.
    pub volumes: Vec<Title>,
    /// Other works of its first author.
    pub by_author: Vec<Title>,
    /// Books of its topic, if the others are few.
    pub of_topic: Vec<Title>,
}

impl Relatives {
    /// Sorts what a catalog proposes. The index may be older than the books, so their own fields decide.
    fn from_titles(book: &ItemState, titles: Vec<Title>) -> Self {
        let first_author =
            |book: &ItemState| book.first_author().as_deref().map(author_key).filter(|key| !key.is_empty());
        let series = |book: &ItemState| Some(title_key(&book.series.value)).filter(|key| !key.is_empty());
        let (own_work, own_author, own_series) = (book.work_key(), first_author(book), series(book));
        let (mut relatives, mut shown_works) = (Self::default(), HashSet::new());
        for title in titles {
            let other = title.book.state();
            // A mug's author is its maker, and a book is no relative of it.
            let are_books = book.is_book() && other.is_book();
            if other.id != book.id && (other.is_special_order() || !are_books && other.topic.value != book.topic.value)
            {
                continue;
            }
            let work = other.work_key().filter(|_| are_books);
            let list = if other.id != book.id && work.is_some() && work == own_work {
                &mut relatives.formats
            } else if work.is_some_and(|work| !shown_works.insert(work)) {
                continue;
            } else if are_books && own_series.is_some() && series(other) == own_series {
                &mut relatives.volumes
            } else if other.id == book.id {
                continue;
            } else if are_books && other.people().iter().any(|person| Some(author_key(&person.name)) == own_author) {
                &mut relatives.by_author
            } else {
                &mut relatives.of_topic
            };
            list.push(title);
        }
        if relatives.volumes.iter().all(|volume| volume.book.id() == book.id) {
            relatives.volumes.clear();
        }
        relatives
    }
}

impl Browse {
    /// Returns a book with the other offers of its ISBN, and the relatives of their lead. What can't be loaded is left out.
    pub async fn title_with_relatives(&self, book: &Arc<Book>, seen: &Seen) -> (Title, Relatives) {
        let (title, mut related) = futures::join!(self.title(book, seen), self.related(book.id(), seen));
        let lead = title.lead().unwrap_or(title.book.state());
        if lead.id != book.id() {
            related = self.related(lead.id, seen).await;
        }
        let relatives = Relatives::from_titles(lead, self.leads(&related, seen).await);
        (title, relatives)
    }

    async fn related(&self, item: ItemId, seen: &Seen) -> Vec<Arc<Book>> {
        self.list(ListKey::Related { item, limit: ROW }, seen).await.map_or_default(|found| found.value)
    }
}
