//! `/api/v1/books` and `/api/v1/suggestions`: lists of books, searches, one book, and suggestions while a customer types.

use actix_web::web::{Bytes, Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::{ItemId, Problem};
use public_api::v1::{Book, Books, Offer, Suggestions};
use serve::Refusal;
use serve::params::Params;
use shop::Shop;
use web::cursor::Cursor;
use web::visitor;
use wire::search::SearchRequest;

/// Books per page when the request has no limit.
const DEFAULT_LIMIT: usize = 100;
/// Parameters that make a list a search: the search index sorts and counts the results.
const SEARCHED_BY: [&str; 11] =
    ["q", "author", "series", "language", "min_price", "max_price", "available", "format", "used", "reduced", "sort"];

/// Lists books. `topic` filters, `limit` and `cursor` page, the others search. Without a search, books are sorted by id.
pub(super) async fn list(shop: Data<Shop>, request: HttpRequest, body: Bytes) -> Result<HttpResponse, Refusal> {
    let params = Params::read(&request, &body)?;
    params.only(&[&SEARCHED_BY[..], &["topic", "limit", "cursor"]].concat())?;
    if SEARCHED_BY.iter().any(|name| params.has(name)) {
        return search(&shop, &request, &params).await;
    }
    let (limit, after) = (params.limit()?.unwrap_or(DEFAULT_LIMIT), params.parsed("cursor")?.map(|Cursor(id)| id));
    let seen = visitor::seen(&request, &shop.people.signer);
    let found =
        shop.books.browse.books_below(params.text("topic")?, after, limit, &seen).await.map_err(Problem::from)?;
    let books = found.value.books.iter().map(|book| shop.books.sourcing.api_book(book.state())).collect();
    let next = found.value.next.map(|last| Cursor(last).to_string());
    Ok(response(&shop, found.hit, found.stale, &Books { books, next, ..Books::default() }))
}

async fn search(shop: &Shop, request: &HttpRequest, params: &Params) -> Result<HttpResponse, Refusal> {
    let text = |name| params.text(name).map(|text| text.map(str::to_owned));
    let query = SearchRequest {
        q: text("q")?.unwrap_or_default(),
        topic: text("topic")?,
        language: text("language")?,
        min_price: params.parsed("min_price")?,
        max_price: params.parsed("max_price")?,
        available: params.parsed("available")?,
        author: text("author")?,
        series: text("series")?,
        format: params.parsed("format")?,
        used: params.parsed("used")?,
        reduced: params.parsed("reduced")?.unwrap_or(false),
        sort: text("sort")?,
        limit: params.limit()?.unwrap_or(DEFAULT_LIMIT),
        cursor: text("cursor")?,
        by_title: false,
    };
    let found = shop.books.browse.search(query, &visitor::seen(request, &shop.people.signer)).await?;
    let results = found.value;
    let body = Books {
        books: results.books.iter().map(|book| shop.books.sourcing.api_book(book.state())).collect(),
        next: results.next,
        total: Some(results.total),
        facets: Some(results.facets),
        did_you_mean: results.meant,
    };
    Ok(response(shop, found.hit, found.stale, &body))
}

fn response(shop: &Shop, hit: bool, stale: bool, body: &Books) -> HttpResponse {
    let mut answer = HttpResponse::Ok();
    answer.insert_header((web::headers::SERVED_BY, shop.system.served_by.header_value(hit)));
    visitor::mark_stale(&mut answer, stale);
    answer.json(body)
}

/// `GET /api/v1/suggestions?q=`: the best results of a search, for a list under the search box.
pub(super) async fn suggest(shop: Data<Shop>, request: HttpRequest, body: Bytes) -> Result<HttpResponse, Refusal> {
    let params = Params::read(&request, &body)?;
    params.only(&["q"])?;
    let typed = params.text("q")?.ok_or_else(|| Problem::missing("q", "q is missing: send the text to search for."))?;
    let suggestions = shop.books.browse.suggestions(typed).await?;
    Ok(HttpResponse::Ok().json(Suggestions { suggestions }))
}

/// Returns one book with all its fields.
pub(super) async fn show(shop: Data<Shop>, id: Path<String>, request: HttpRequest) -> Result<HttpResponse, Refusal> {
    let id: ItemId = id.parse().map_err(|error| Problem::invalid("id", format!("id is wrong: {error}.")))?;
    let seen = visitor::seen(&request, &shop.people.signer);
    let found = shop.books.browse.offered_book(id, &seen).await?;
    let mut answer = HttpResponse::Ok();
    answer.insert_header((web::headers::SERVED_BY, shop.system.served_by.header_value(found.hit)));
    visitor::mark_stale(&mut answer, found.stale);
    let title = shop.books.browse.title(&found.value, &seen).await;
    let offers = title.available().into_iter().map(|offer| Offer::new(offer, serve::clock::now_ms())).collect();
    Ok(answer.json(Book { offers: Some(offers), ..shop.books.sourcing.api_book(title.book.state()) }))
}
