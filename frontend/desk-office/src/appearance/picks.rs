//! `/desk/settings/appearance/picks`: adds, moves and removes the staff picks of the home page.

use super::page::{Part, View};
use super::{Editor, Response, form_with};
use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use desk::access::AdministratorForm;
use domain::{ItemId, Problem};
use futures::future::join_all;
use serde::Deserialize;
use shop::Shop;
use shop::browse::Book;
use shop::session::Seen;
use shop::settings::Setting;
use shop::settings::appearance::{MAX_PICKS, picks_text};
use text::Texts;
use web::page::{cover_href, status_of};
use wire::search::SearchRequest;

/// Maximum books among which staff choose.
const MAX_CANDIDATES: usize = 8;

/// A book in a list of the page.
pub(super) struct PickRow {
    pub(super) id: ItemId,
    pub(super) title: String,
    /// The authors and the ISBN.
    pub(super) details: String,
    /// The address of its cover; `None` if no catalog answers.
    pub(super) cover: Option<String>,
    pub(super) is_archived: bool,
}

impl PickRow {
    fn from_book(texts: Texts, book: &Book) -> Self {
        let state = book.state();
        let mut details = vec![texts.authors(&state.authors.value)];
        details.extend(state.isbn.value.map(|isbn| isbn.to_string()));
        details.retain(|detail| !detail.is_empty());
        Self {
            id: state.id,
            title: texts.offer_title(state),
            details: details.join(" · "),
            cover: Some(cover_href(book)),
            is_archived: state.is_archived(),
        }
    }
}

/// The books that match what was typed.
#[derive(Default)]
pub(super) struct Candidates {
    pub(super) books: Vec<PickRow>,
    pub(super) has_more: bool,
}

/// Returns a row for each pick, also for one whose book can't be read, so that it can be removed.
pub(super) async fn pick_rows(shop: &Shop, texts: Texts, picks: &[ItemId]) -> Vec<PickRow> {
    let seen = Seen::default();
    let books = join_all(picks.iter().map(|id| shop.browse.book(*id, &seen))).await;
    let rows = picks.iter().zip(books).map(|(&id, book)| match book {
        Ok(book) => PickRow::from_book(texts, &book.value),
        Err(_) => {
            PickRow { id, title: texts.unnamed_book(id), details: String::new(), cover: None, is_archived: false }
        }
    });
    rows.collect()
}

/// The form: the id of a book in the field of the button that was pressed, or else a search.
#[derive(Deserialize)]
pub(crate) struct PicksForm {
    #[serde(default)]
    q: String,
    add: Option<u32>,
    up: Option<u32>,
    remove: Option<u32>,
}

pub(crate) async fn change(
    shop: Data<Shop>,
    AdministratorForm(session, form): AdministratorForm<PicksForm>,
    request: HttpRequest,
) -> Response {
    let editor = Editor { shop: &shop, request: &request, session };
    shop.settings.refresh().await;
    let mut picks = shop.settings.loaded().await.map_err(Problem::from)?.picks();
    if let Some(id) = form.remove {
        picks.retain(|pick| *pick != ItemId(id));
    } else if let Some(id) = form.up {
        if let Some(at) = picks.iter().position(|pick| *pick == ItemId(id)) {
            picks.swap(at, at.saturating_sub(1));
        }
    } else {
        let id = match form.add {
            Some(id) => shop.browse.book(ItemId(id), &Seen::default()).await.map_err(Problem::from)?.value.id(),
            None => match find_book(&shop, editor.texts(), form.q.trim()).await {
                Ok(id) => id,
                Err((status, view)) => return editor.show(status, View { query: form.q, ..*view }).await,
            },
        };
        if !picks.contains(&id) {
            picks.push(id);
        }
    }
    if picks.len() > MAX_PICKS {
        let message = editor.texts().desk_appearance().picks_full(MAX_PICKS);
        return editor.refuse(StatusCode::UNPROCESSABLE_ENTITY, Part::Picks, message).await;
    }
    editor.save(Part::Picks, form_with(Setting::Picks, picks_text(&picks))).await
}

/// Returns the one book that a query means, or the page that asks for a better one.
async fn find_book(shop: &Shop, texts: Texts, query: &str) -> Result<ItemId, (StatusCode, Box<View>)> {
    let words = texts.desk_appearance();
    let refusal = |status, message: &str| {
        let error = Some((Part::Picks, message.to_owned()));
        (status, Box::new(View { error, invalid: Some(Setting::Picks), ..View::default() }))
    };
    if query.is_empty() {
        return Err(refusal(StatusCode::UNPROCESSABLE_ENTITY, words.no_query()));
    }
    let search = SearchRequest { q: query.into(), limit: MAX_CANDIDATES, ..SearchRequest::default() };
    let found = match shop.browse.search(search, &Seen::default()).await {
        Ok(found) if !found.value.books.is_empty() => found.value,
        Err(problem) if problem.status >= 500 => return Err(refusal(status_of(&problem), words.no_search())),
        Ok(_) | Err(_) => return Err(refusal(StatusCode::UNPROCESSABLE_ENTITY, &words.no_book(query))),
    };
    match &found.books[..] {
        [book] if !found.partial && found.meant.is_none() => Ok(book.id()),
        books => {
            let books = books.iter().map(|book| PickRow::from_book(texts, book)).collect();
            let candidates = Candidates { books, has_more: found.next.is_some() };
            Err((StatusCode::OK, Box::new(View { candidates, ..View::default() })))
        }
    }
}
