//! The books in the editor of a page, and the search for another one.

use actix_web::http::StatusCode;
use desk_frame::access::Desk;
use domain::code::Code;
use domain::{ItemId, Problem, offers};
use own_pages::Page;
use session::Seen;
use shop::books::browse::Book;
use std::collections::HashMap;
use text::Texts;
use web::page::{cover_href, status_of};
use wire::search::SearchRequest;

/// Maximum books among which staff choose.
const MAX_CANDIDATES: usize = 8;

pub(super) struct BookRow {
    pub(super) id: ItemId,
    pub(super) title: String,
    /// The authors and the ISBN.
    pub(super) details: String,
    /// The address of its cover; `None` if no catalog answers.
    pub(super) cover: Option<String>,
    /// Why customers may not see it.
    pub(super) warning: Option<&'static str>,
}

impl BookRow {
    fn from_book(texts: Texts, book: &Book) -> Self {
        let (state, words) = (book.state(), texts.desk_pages());
        let mut details = vec![texts.authors(&state.authors.value)];
        details.extend(state.isbn.value.map(|isbn| isbn.to_string()));
        details.retain(|detail| !detail.is_empty());
        let is_sold_copy = !state.is_new() && state.count() == 0;
        Self {
            id: state.id,
            title: texts.offer_title(state),
            details: details.join(" · "),
            cover: Some(cover_href(book)),
            warning: if state.is_archived() {
                Some(words.hidden_book())
            } else {
                is_sold_copy.then(|| words.sold_copy())
            },
        }
    }
}

/// Returns a row for each book of a page, also for one that can't be read, so that its note can be edited.
pub(super) async fn book_rows(desk: &Desk, page: &Page) -> Vec<BookRow> {
    let items: Vec<ItemId> = page.books.iter().map(|pick| pick.item).collect();
    let books = desk.shop.books.browse.listed_books(items.clone(), &Seen::default()).await.unwrap_or_default();
    let books: HashMap<ItemId, &Book> = books.iter().map(|book| (book.id(), book.as_ref())).collect();
    let row = |id| match books.get(&id) {
        Some(book) => BookRow::from_book(desk.texts, book),
        None => BookRow { id, title: desk.texts.unnamed_book(id), details: String::new(), cover: None, warning: None },
    };
    items.into_iter().map(row).collect()
}

/// The result of a scan or a search that does not name one book.
pub(super) enum Unclear {
    Candidates { books: Vec<BookRow>, has_more: bool },
    Error(StatusCode, String),
}

/// Returns the one book that a code or some words mean.
pub(super) async fn find_book(desk: &Desk, query: &str) -> Result<ItemId, Unclear> {
    let words = desk.texts.desk_pages();
    let no_book = || Unclear::Error(StatusCode::UNPROCESSABLE_ENTITY, words.no_book(query));
    let failure = |problem: Problem| match problem.status {
        500.. => Unclear::Error(status_of(&problem), words.no_search().into()),
        _ => no_book(),
    };
    if query.is_empty() {
        return Err(Unclear::Error(StatusCode::UNPROCESSABLE_ENTITY, words.no_query().into()));
    }
    let scanned = desk.shop.books.browse.by_code(query).await.map_err(failure)?.items();
    let scanned = desk.shop.books.browse.books_by_id(scanned).await.map_err(failure)?;
    if let Some(lead) = offers::lead(scanned.iter().map(|book| book.state()).filter(|book| !book.is_archived())) {
        return Ok(lead.id);
    }
    if Code::read(query).is_number() {
        return Err(no_book());
    }
    let search = SearchRequest { q: query.into(), limit: MAX_CANDIDATES, by_title: true, ..SearchRequest::default() };
    let found = desk.shop.books.browse.search(search, &Seen::default()).await.map_err(failure)?.value;
    match &found.books[..] {
        [] => Err(no_book()),
        [book] if !found.partial && found.meant.is_none() => Ok(book.id()),
        books => Err(Unclear::Candidates {
            books: books.iter().map(|book| BookRow::from_book(desk.texts, book)).collect(),
            has_more: found.next.is_some(),
        }),
    }
}
