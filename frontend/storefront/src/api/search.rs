//! `GET /search`: the books of a topic, or those that match search words.

use super::{ready, with_replica_header};
use actix_web::http::header::{HeaderValue, LINK};
use actix_web::web::{Bytes, Data};
use actix_web::{HttpRequest, HttpResponse};
use domain::{ItemId, Problem};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serve::ClassicRefusal;
use serve::params::Params;
use shop::Shop;
use shop::books::browse::{Book, list_body};
use std::borrow::Cow;
use std::fmt::Display;
use std::pin::pin;
use std::sync::Arc;
use web::cursor::Cursor;
use web::page::see_other;
use web::visitor;
use wire::search::SearchRequest;

/// Maximum results in a response when the request has no limit. The `Link` header has the address of the next page. Only a
/// topic without limit and cursor is returned whole.
const MAX_FOUND: usize = 1_000;
/// Maximum length of a query that [`plain_topic`] parses, in bytes.
const MAX_PLAIN_LENGTH: usize = 128;

/// Lists the books of a topic by id, or those that match search words, best match first.
///
/// The address of the next page is in the `Link` header, because the published body has no field for it.
pub(super) async fn search(shop: Data<Shop>, request: HttpRequest, body: Bytes) -> HttpResponse {
    if let Some(href) = search_page(&request) {
        return see_other(&href);
    }
    with_replica_header(&shop, pin!(respond(&shop, &request, &body))).await
}

/// Returns the search page for a person who follows an old link: Shopify has its search page at `/search?q=`.
fn search_page(request: &HttpRequest) -> Option<String> {
    let query = request.query_string();
    let words = query.split('&').find(|pair| pair.starts_with("q="))?;
    let header = |name| request.headers().get(name).and_then(|value| value.to_str().ok());
    // Browsers send `Sec-Fetch-Mode` only over HTTPS and to localhost. Some programs accept `text/html`, but not XHTML too.
    let is_navigation = match header("sec-fetch-mode") {
        Some(mode) => mode == "navigate",
        None => header("accept").is_some_and(|types| types.starts_with("text/html,application/xhtml+xml")),
    };
    is_navigation.then(|| format!("/find?{words}"))
}

async fn respond(shop: &Shop, request: &HttpRequest, body: &Bytes) -> Result<HttpResponse, ClassicRefusal> {
    if let Some(topic) = plain_topic(request.query_string()).filter(|_| body.is_empty()) {
        return by_topic(shop, request, &topic, None, None).await;
    }
    let params = Params::read(request, body)?;
    let limit = params.limit()?;
    match (params.id()?, params.text("topic")?, params.text("q")?) {
        (Some(id), None, None) => super::lookup::answer(shop, request, id).await,
        (None, Some(topic), None) => {
            let after = params.parsed("cursor")?.map(|Cursor(id)| id);
            by_topic(shop, request, topic, after, limit).await
        }
        (None, None, Some(words)) => by_words(shop, request, words, params.text("cursor")?, limit).await,
        (None, None, None) => {
            Err(Problem::missing("topic", "Give topic, q or id: what to search for is missing.").into())
        }
        (id, ..) => {
            let field = if id.is_some() { "id" } else { "q" };
            Err(Problem::invalid(field, "Give one of topic, q and id, not several.").into())
        }
    }
}

/// Parses `topic=…` alone, which nearly all clients send, without building a parameter table.
fn plain_topic(query: &str) -> Option<Cow<'_, str>> {
    if !query.starts_with("topic=") || query.contains('&') || query.len() > MAX_PLAIN_LENGTH {
        return None;
    }
    let (_, topic) = form_urlencoded::parse(query.as_bytes()).next()?;
    Some(topic).filter(|topic| !topic.is_empty())
}

async fn by_topic(
    shop: &Shop,
    request: &HttpRequest,
    topic: &str,
    after: Option<ItemId>,
    limit: Option<usize>,
) -> Result<HttpResponse, ClassicRefusal> {
    let seen = visitor::seen(request, &shop.people.signer);
    let (None, None) = (after, limit) else {
        let limit = limit.unwrap_or(MAX_FOUND);
        let found = shop.books.browse.books(Some(topic), after, limit, &seen).await.map_err(Problem::from)?;
        let link = next_link("topic", topic, limit, found.value.next.map(Cursor));
        return Ok(linked(ready(shop, found.map(|part| rendered(&part.books))), link));
    };
    let found = shop.books.browse.topic_body(topic, &seen).await.map_err(Problem::from)?;
    Ok(ready(shop, found))
}

async fn by_words(
    shop: &Shop,
    request: &HttpRequest,
    words: &str,
    cursor: Option<&str>,
    limit: Option<usize>,
) -> Result<HttpResponse, ClassicRefusal> {
    if words.trim().is_empty() {
        return Err(Problem::invalid("q", "q is empty: give at least one word.").into());
    }
    let seen = visitor::seen(request, &shop.people.signer);
    let limit = limit.unwrap_or(MAX_FOUND);
    let query =
        SearchRequest { q: words.to_owned(), limit, cursor: cursor.map(str::to_owned), ..SearchRequest::default() };
    let found = shop.books.browse.search(query, &seen).await?;
    let link = next_link("q", words, limit, found.value.next.as_ref());
    Ok(linked(ready(shop, found.map(|results| rendered(&results.books))), link))
}

fn rendered(books: &[Arc<Book>]) -> Bytes {
    list_body(books.iter().map(Arc::as_ref))
}

/// Returns the `Link` header (RFC 8288) to the next page.
fn next_link(name: &str, value: &str, limit: usize, next: Option<impl Display>) -> Option<HeaderValue> {
    let cursor = next?;
    let value = utf8_percent_encode(value, NON_ALPHANUMERIC);
    let link = format!("</search?{name}={value}&limit={limit}&cursor={cursor}>; rel=\"next\"");
    // Always ASCII: the value is percent-encoded, and a cursor is letters and digits.
    HeaderValue::from_str(&link).ok()
}

fn linked(mut answer: HttpResponse, link: Option<HeaderValue>) -> HttpResponse {
    if let Some(link) = link {
        answer.headers_mut().insert(LINK, link);
    }
    answer
}
