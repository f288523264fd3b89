//! `/desk/books`: lists and finds books. A scanned ISBN, the shop's own number or an id opens its book at once.

use crate::access::{redirect_to_sign_in, session};
use crate::page::{DeskFrame, Section, frame};
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::{Isbn, ItemId, ItemState, Problem};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;
use serve::input::parse_pairs;
use shop::Shop;
use shop::browse::Book;
use shop::session::Seen;
use std::sync::Arc;
use web::cursor::Cursor;
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other};
use web::visitor;
use wire::search::SearchRequest;

/// Books per page.
const PAGE: usize = 50;

#[derive(Template)]
#[template(path = "pages/desk/books.html")]
struct BooksPage {
    frame: Frame,
    desk: DeskFrame,
    query: String,
    /// The ISBN in the query, for the form of a new book.
    isbn: Option<Isbn>,
    books: Vec<Row>,
    next: Option<String>,
}

struct Row {
    id: ItemId,
    title: String,
    authors: String,
    price: String,
    count: u64,
}

#[derive(Deserialize)]
struct BookListQuery {
    #[serde(default)]
    q: String,
    cursor: Option<String>,
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(redirect_to_sign_in()) };
    let params: BookListQuery = parse_pairs(request.query_string().as_bytes())?;
    let (query, texts) = (params.q.trim(), visitor::texts(&request));
    // Numbers work also while the search index is built.
    let found = search(&shop, query, params.cursor).await;
    if let Some(id) = exact_match(&shop, query, found.as_ref().map_or(&[], |(books, _)| books)).await? {
        return Ok(see_other(&format!("/desk/books/{id}")));
    }
    let (books, next) = found?;
    let row = |state: &ItemState| Row {
        id: state.id,
        title: state.title.value.clone(),
        authors: state.authors.value.clone(),
        price: texts.money(state.cost.value.cents().into(), &shop.currency),
        count: state.count(),
    };
    let encoded = |text: &str| utf8_percent_encode(text, NON_ALPHANUMERIC).to_string();
    let page = BooksPage {
        frame: frame(&request, texts.desk().stock()),
        desk: DeskFrame::new(&shop, &session, Section::Books),
        query: query.to_owned(),
        isbn: query.parse().ok(),
        books: books.iter().map(|book| row(book.state())).collect(),
        next: next.map(|cursor| format!("/desk/books?q={}&cursor={}", encoded(query), encoded(&cursor))),
    };
    Ok(private_page(StatusCode::OK, &page))
}

/// Returns the one book that a number names. Used copies can share an ISBN: then the list of `found` books is shown.
async fn exact_match(shop: &Shop, query: &str, found: &[Arc<Book>]) -> Result<Option<ItemId>, Problem> {
    Ok(match query.parse::<Isbn>() {
        _ if query.is_empty() => None,
        Ok(_) if found.len() > 1 => None,
        Ok(isbn) => shop.inventory.by_isbn(isbn).await?,
        Err(_) => match query.parse() {
            Ok(id) if shop.browse.book(id, &Seen::default()).await.is_ok() => Some(id),
            _ => shop.inventory.by_sku(query).await?,
        },
    })
}

/// Returns a page of books, and the cursor of the next one.
async fn search(shop: &Shop, query: &str, cursor: Option<String>) -> Result<(Vec<Arc<Book>>, Option<String>), Problem> {
    if query.is_empty() {
        let after = cursor.map(|text| text.parse::<Cursor>()).transpose();
        let after = after.map_err(|error| Problem::invalid("cursor", format!("{error}.")))?.map(|cursor| cursor.0);
        let part = shop.browse.books(None, after, PAGE, &Seen::default()).await?.value;
        return Ok((part.books, part.next.map(|last| Cursor(last).to_string())));
    }
    let request = SearchRequest { q: query.into(), limit: PAGE, cursor, ..SearchRequest::default() };
    let found = shop.browse.search(request, &Seen::default()).await?.value;
    Ok((found.books, found.next))
}
