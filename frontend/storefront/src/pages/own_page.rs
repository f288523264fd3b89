//! `/pages/{address}`: a page that staff have written. With the key of its preview, `address` is the id of a page in any state.

use super::form::Visit;
use super::old_address::{moved, not_found};
use super::picks::{PickedTitles, Picks};
use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use askama::Template;
use domain::{Problem, ProblemKind};
use own_pages::{Page, PageId, Pick};
use serde::Deserialize;
use serve::input::parse_pairs;
use session::Seen;
use shop::{ObjectsError, Shop};
use web::failure::PageResult;
use web::page::{Frame, no_store, page};
use web::static_files::WINDOW_STYLE_HREF;
use web::visitor;

/// This number fills rows of two, three, four and six.
const BOOKS_PER_PART: usize = 48;
/// The usual addresses at Shopify of what the About page has here.
const ABOUT_ELSEWHERE: [&str; 4] = ["about", "about-us", "contact", "contact-us"];

#[derive(Template)]
#[template(path = "pages/own_page.html")]
struct OwnPage<'a> {
    frame: Frame,
    page: &'a Page,
    is_preview: bool,
    shelf: Shelf<'a>,
}

/// Links in newsletters have further parameters, which are ignored.
#[derive(Deserialize)]
pub(super) struct PageQuery {
    preview: Option<String>,
    /// The number of a part of its books, from 1.
    page: Option<usize>,
}

/// A part of the books of a page.
pub(super) struct Shelf<'a> {
    pub(super) picks: Picks<'a>,
    pub(super) number: usize,
    pub(super) parts: usize,
    /// The address of a part, up to its number.
    pub(super) href: String,
}

impl PageQuery {
    pub(super) fn from_request(request: &HttpRequest) -> Result<Self, Problem> {
        parse_pairs(request.query_string().as_bytes())
    }

    /// The number of the requested part, which is the last one if the page has become shorter, and its books.
    fn part<'a>(&self, page: &'a Page) -> (usize, &'a [Pick]) {
        let parts = page.books.chunks(BOOKS_PER_PART).take(self.page.unwrap_or(1).max(1));
        (1..).zip(parts).last().unwrap_or((1, &[]))
    }

    pub(super) async fn titles(&self, shop: &Shop, page: &Page, seen: &Seen) -> Result<PickedTitles, Problem> {
        PickedTitles::load(shop, self.part(page).1.iter(), seen).await
    }

    pub(super) fn shelf<'a>(&self, shop: &Shop, frame: &Frame, page: &'a Page, titles: &'a PickedTitles) -> Shelf<'a> {
        let (number, books) = self.part(page);
        let mut picks = Picks::new(shop, frame.texts, &titles.visible(books));
        if page.picture.is_none() {
            picks.put_in_sight();
        }
        let href = match self.preview {
            Some(_) if shop.pages.is_preview_key(&page.id, self.key()) => shop.pages.preview_href(&page.id) + "&page=",
            _ => page.href() + "?page=",
        };
        Shelf { picks, number, parts: page.books.len().div_ceil(BOOKS_PER_PART), href }
    }

    fn key(&self) -> &str {
        self.preview.as_deref().unwrap_or_default()
    }
}

pub(super) async fn show(shop: Data<Shop>, address: Path<String>, request: HttpRequest) -> PageResult {
    let query = PageQuery::from_request(&request)?;
    if let Some(id) = address.parse::<PageId>().ok().filter(|id| shop.pages.is_preview_key(id, query.key())) {
        // Another frontend may have saved it a moment ago.
        let site = shop.pages.latest().await?;
        let page = site.page(&id).filter(|page| !page.is_deleted());
        let page = page.ok_or_else(|| Problem::definite(ProblemKind::NoSuchPage, "This page was deleted."))?;
        return render(&shop, &request, page, &query, true).await.map(no_store);
    }
    match shop.pages.current().find(&address) {
        Some(page) if page.address == *address => render(&shop, &request, page, &query, false).await,
        Some(page) => Ok(moved(&page.href())),
        None if ABOUT_ELSEWHERE.contains(&address.as_str()) => Ok(moved("/about")),
        None if shop.pages.is_loaded() => not_found(&shop, &request, &address).await,
        None => Err(Problem { kind: ProblemKind::NoSuchPage, ..ObjectsError::Unreachable.into() }.into()),
    }
}

async fn render(shop: &Shop, request: &HttpRequest, shown: &Page, query: &PageQuery, is_preview: bool) -> PageResult {
    let visit = Visit::begin(shop, request);
    let titles = query.titles(shop, shown, &visit.session.seen).await?;
    let frame = Frame::titled(request, shown.title(visitor::texts(request))).with_session(shop, &visit.session);
    let frame = Frame { style: &WINDOW_STYLE_HREF, listed: !is_preview && !shown.is_sample, ..frame };
    let shelf = query.shelf(shop, &frame, shown, &titles);
    Ok(visit.answered(shop, request, page(StatusCode::OK, &OwnPage { frame, page: shown, is_preview, shelf })))
}
