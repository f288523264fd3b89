//! The addresses that the shop had at Shopify or WooCommerce, which search engines and bookmarks still know.
//!
//! An import stores the handle of each Shopify product. WooCommerce exports none, but makes it from the title, so a book with such
//! a title counts too. If nothing fits, the page searches for the words in the address.

use super::form::Visit;
use super::picks::Picks;
use super::topic_href;
use actix_web::http::StatusCode;
use actix_web::http::header::{CACHE_CONTROL, LOCATION};
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::{ItemState, Problem, topic};
use own_pages::slug;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;
use session::Seen;
use shop::Shop;
use shop::books::browse::Title;
use web::failure::PageRefusal;
use web::page::{Frame, page};
use web::visitor;
use wire::search::SearchRequest;

const MAX_SUGGESTIONS: usize = 12;
/// Maximum words of an address that are searched.
const MAX_WORDS: usize = 12;

#[derive(Deserialize)]
pub(super) struct OldAddress {
    name: String,
}

#[derive(Template)]
#[template(path = "pages/not_found.html")]
struct NotFoundPage<'a> {
    frame: Frame,
    search_href: String,
    picks: Picks<'a>,
}

pub(super) async fn product(
    shop: Data<Shop>,
    address: Path<OldAddress>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let books = shop.books.browse.books_by_id(shop.books.browse.by_handle(&address.name.to_lowercase()).await?).await?;
    // The variants of a product share its handle.
    let offers = books.iter().map(|book| book.state()).filter(|book| !book.is_archived());
    if let Some(book) = offers.min_by_key(|book| (book.count() == 0, !book.is_new(), book.id)) {
        return Ok(moved(&format!("/books/{}", book.id)));
    }
    let titles = search(&shop, &address.name).await?;
    Ok(match only_work_named(&titles, &slug(&address.name)) {
        Some(book) => moved(&format!("/books/{}", book.id)),
        None => render(&shop, &request, &address.name, &titles),
    })
}

/// The first of the books whose title or ISBN is this name, unless they are different works.
fn only_work_named<'a>(titles: &'a [Title], name: &str) -> Option<&'a ItemState> {
    let has_name = |book: &&ItemState| {
        let isbn = book.isbn.value.map(String::from);
        [book.title.value.clone(), book.full_title()].into_iter().chain(isbn).any(|text| slug(&text) == name)
    };
    let mut books = titles.iter().map(|title| title.book.state()).filter(has_name);
    let first = books.next()?;
    books.all(|other| other.work_key().is_some() && other.work_key() == first.work_key()).then_some(first)
}

pub(super) async fn collection(
    shop: Data<Shop>,
    address: Path<OldAddress>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let name = slug(&address.name);
    if let Some(page) = shop.pages.current().find(&name) {
        return Ok(moved(&page.href()));
    }
    let topics = shop.books.browse.topics().await.map_err(Problem::from)?.value;
    let topics = topics.iter().flat_map(|count| topic::above(&count.topic).chain([count.topic.as_str()]));
    let has_name = |topic: &&str| !name.is_empty() && [topic::name(topic), topic].map(slug).contains(&name);
    match (topics.filter(has_name).min_by_key(|topic| topic.len()), name.as_str()) {
        (Some(topic), _) => Ok(moved(&topic_href(topic))),
        // Every Shopify shop has these two.
        (None, "all") => Ok(moved("/find?available=true")),
        (None, "frontpage") => Ok(moved("/")),
        (None, _) => not_found(&shop, &request, &name).await,
    }
}

/// Redirects for good. Browsers ask again each time, because staff may give the address to another page.
pub(super) fn moved(href: &str) -> HttpResponse {
    HttpResponse::MovedPermanently().insert_header((LOCATION, href)).insert_header((CACHE_CONTROL, "no-cache")).finish()
}

/// Returns the page 404, with the books that match the words of `name`.
pub(super) async fn not_found(shop: &Shop, request: &HttpRequest, name: &str) -> Result<HttpResponse, PageRefusal> {
    Ok(render(shop, request, name, &search(shop, name).await.unwrap_or_default()))
}

fn words(name: &str) -> String {
    format!("{:.100}", slug(name).split('-').take(MAX_WORDS).collect::<Vec<_>>().join(" "))
}

async fn search(shop: &Shop, name: &str) -> Result<Vec<Title>, Problem> {
    let (q, seen) = (words(name), Seen::default());
    if q.is_empty() {
        return Ok(Vec::new());
    }
    let request = SearchRequest { q, limit: MAX_SUGGESTIONS, by_title: true, ..SearchRequest::default() };
    Ok(shop.books.browse.found_titles(&shop.books.browse.search(request, &seen).await?.value, &seen).await)
}

fn render(shop: &Shop, request: &HttpRequest, name: &str, titles: &[Title]) -> HttpResponse {
    let (texts, visit, words) = (visitor::texts(request), Visit::begin(shop, request), words(name));
    let frame = Frame::titled(request, texts.browse().moved_title()).searching(&words).unlisted();
    let not_found = NotFoundPage {
        frame: frame.with_session(shop, &visit.session),
        search_href: format!("/find?q={}", utf8_percent_encode(&words, NON_ALPHANUMERIC)),
        picks: Picks::from_titles(shop, texts, titles),
    };
    visit.answered(shop, request, page(StatusCode::NOT_FOUND, &not_found))
}
