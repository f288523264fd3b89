//! The addresses that the shop had at Shopify or WooCommerce, which search engines and bookmarks still know.
//!
//! An import stores the handle of each Shopify product. WooCommerce exports none, but makes it from the title, so a book with such
//! a title counts too. If nothing fits, the page searches for the words in the address.

mod path;

use super::form::Visit;
use super::picks::Picks;
use super::topic_href;
use actix_web::http::header::{CACHE_CONTROL, LOCATION};
use actix_web::http::{Method, StatusCode};
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::fold::slug;
use domain::{ItemState, Problem, topic};
use path::{ALL_BOOKS, OldAddress, loose};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use session::Seen;
use shop::Shop;
use shop::books::browse::Title;
use web::failure::PageResult;
use web::page::{Frame, page};
use web::paths::is_for_customers;
use web::visitor;
use wire::search::SearchRequest;

const MAX_SUGGESTIONS: usize = 12;
/// Maximum words of an address that are searched.
const MAX_WORDS: usize = 12;

#[derive(Template)]
#[template(path = "pages/not_found.html")]
struct NotFoundPage<'a> {
    frame: Frame,
    search_href: String,
    picks: Picks<'a>,
}

/// Redirects an old address. It also answers every request for which the shop has no route.
pub async fn show(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    let is_read = [Method::GET, Method::HEAD].contains(request.method());
    let Some(address) = OldAddress::parse(request.path()).filter(|_| is_read) else {
        return Ok(HttpResponse::NotFound().finish());
    };
    match (new_address(&shop, &request, &address).await?, address.name()) {
        (Some(href), _) => Ok(moved(&href)),
        (None, Some(name)) => not_found(&shop, &request, name).await,
        (None, None) => Ok(HttpResponse::NotFound().finish()),
    }
}

/// Returns the book or the topic that WooCommerce had at `/shop/{name}`, where this shop has its legal pages.
pub(super) async fn in_shop(shop: &Shop, request: &HttpRequest) -> Option<String> {
    let OldAddress::InShop(names) = OldAddress::parse(request.path())? else { return None };
    product_or_category(shop, &names).await.ok()?
}

async fn new_address(shop: &Shop, request: &HttpRequest, address: &OldAddress) -> Result<Option<String>, Problem> {
    let is_legal_page = |name: &str| shop.settings.current().pages().any(|page| page.name() == name);
    match address {
        OldAddress::Product(name) => product(shop, name).await,
        OldAddress::Category(names) => category(shop, names).await,
        OldAddress::InShop(names) => match &names[..] {
            [name] if is_legal_page(name) => Ok(Some(format!("/shop/{name}"))),
            _ => product_or_category(shop, names).await,
        },
        OldAddress::Fixed(href) => Ok(Some((*href).to_owned())),
        OldAddress::Other(path) if path == "/search" || is_for_customers(path) => {
            let is_new = path != request.path() && request.resource_map().has_resource(path);
            let query = Some(request.query_string()).filter(|query| !query.is_empty());
            Ok(is_new.then(|| query.map_or_else(|| path.clone(), |query| format!("{path}?{query}"))))
        }
        // WordPress has its pages at the top.
        OldAddress::Other(path) => Ok(path::only_name(path).and_then(|name| own_page(shop, &name))),
    }
}

fn own_page(shop: &Shop, name: &str) -> Option<String> {
    let (site, wanted) = (shop.pages.current(), loose(name));
    let page = site.find(name).or_else(|| site.public().find(|page| loose(&page.address) == wanted))?;
    Some(page.href())
}

async fn product_or_category(shop: &Shop, names: &[String]) -> Result<Option<String>, Problem> {
    let Some(last) = names.last() else { return Ok(Some(ALL_BOOKS.into())) };
    match product(shop, last).await? {
        None => topic_page(shop, std::slice::from_ref(last)).await,
        found => Ok(found),
    }
}

async fn product(shop: &Shop, name: &str) -> Result<Option<String>, Problem> {
    let books = shop.books.browse.books_by_id(shop.books.browse.by_handle(&name.to_lowercase()).await?).await?;
    // The variants of a product share its handle.
    let offers = books.iter().map(|book| book.state()).filter(|book| !book.is_archived());
    let item = match offers.min_by_key(|book| (book.count() == 0, !book.is_new(), book.id)) {
        Some(book) => Some(book.id),
        None => only_work_named(&search(shop, name).await?, &loose(name)).map(|book| book.id),
    };
    Ok(item.map(|item| format!("/books/{item}")))
}

/// The first of the books whose title or ISBN is this name, unless they are different works. Failing that, a variation of a
/// product with this name, such as `Night Ferry - Hardback`.
fn only_work_named<'a>(titles: &'a [Title], name: &str) -> Option<&'a ItemState> {
    let all = || titles.iter().map(|title| title.book.state());
    let has_name = |book: &&ItemState| {
        let isbn = book.isbn.value.map(String::from);
        [book.title.value.clone(), book.full_title()].into_iter().chain(isbn).any(|text| loose(&text) == name)
    };
    let is_variation = |book: &&ItemState| {
        let product = [" - ", " – "].into_iter().find_map(|dash| book.title.value.split_once(dash));
        product.is_some_and(|(product, _)| loose(product) == name) || loose(&book.handle.value) == name
    };
    let (mut books, mut variations) = (all().filter(has_name), all().filter(is_variation));
    if let Some(first) = books.next() {
        let is_same_product =
            |other: &ItemState| !other.handle.value.is_empty() && other.handle.value == first.handle.value;
        let is_same_work = |other: &ItemState| other.work_key().is_some() && other.work_key() == first.work_key();
        return books.all(|other| is_same_work(other) || is_same_product(other)).then_some(first);
    }
    let first = variations.next()?;
    variations.all(|other| other.authors.value == first.authors.value).then_some(first)
}

/// Returns the page that was made from a tag, or else the topic. One that the shop lacks leads to its parent.
async fn category(shop: &Shop, names: &[String]) -> Result<Option<String>, Problem> {
    let name = names.last().map_or_default(|name| slug(name));
    if let Some(href) = own_page(shop, &name) {
        return Ok(Some(href));
    }
    Ok(match (topic_page(shop, names).await?, name.as_str()) {
        // Every Shopify shop has these two.
        (None, "all") => Some(ALL_BOOKS.into()),
        (None, "frontpage") => Some("/".into()),
        (href, _) => href,
    })
}

async fn topic_page(shop: &Shop, names: &[String]) -> Result<Option<String>, Problem> {
    let counts = shop.books.browse.topics().await?.value;
    let topics = topic::with_parents(counts.iter().map(|count| (count.topic.as_str(), count.titles)));
    let topics: Vec<_> =
        topics.into_iter().map(|(topic, _)| (topic, loose(topic), loose(topic::name(topic)))).collect();
    let find = |names: &[String]| {
        let (whole, name) = (loose(&names.join("-")), loose(names.last()?));
        let matching = topics.iter().filter(|(_, path, own)| !name.is_empty() && (*own == name || *path == name));
        matching.min_by_key(|(topic, path, _)| (*path != whole, topic.len())).map(|(topic, ..)| topic_href(topic))
    };
    Ok((1..=names.len()).rev().find_map(|depth| find(&names[..depth])))
}

/// Redirects for good. Browsers ask again each time, because staff may give the address to another page.
pub(super) fn moved(href: &str) -> HttpResponse {
    HttpResponse::MovedPermanently().insert_header((LOCATION, href)).insert_header((CACHE_CONTROL, "no-cache")).finish()
}

/// Returns the page 404, with the books that match the words of `name`.
pub(super) async fn not_found(shop: &Shop, request: &HttpRequest, name: &str) -> PageResult {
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
