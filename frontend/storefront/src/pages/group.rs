//! `/authors/{name}`: an author's books, newest first. `/series/{name}`: the volumes of a series in their order, each work once.
//! `/sale`: the books with reduced prices.
//!
//! A name may have any spelling. The page uses that of its first book.

use super::card::Card;
use super::form::Visit;
use super::listing::{Chosen, Listing, ListingPage};
use super::{author_href, series_href};
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::work::author_key;
use domain::{Problem, ProblemKind};
use shop::Shop;
use shop::books::browse::{Results, Title};
use web::failure::PageResult;
use web::page::{Frame, page};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/group.html")]
struct GroupPage {
    frame: Frame,
    name: String,
    /// The address with the usual spelling, if this page has another.
    canonical: Option<String>,
    listing: Listing,
}

/// The books of a page, and how they were asked for.
struct GroupBooks {
    visit: Visit,
    chosen: Chosen,
    results: Results,
    titles: Vec<Title>,
}

impl GroupBooks {
    async fn load(shop: &Shop, request: &HttpRequest, listed: ListingPage) -> Result<Self, Problem> {
        let (visit, chosen) = (Visit::begin(shop, request), Chosen::read(listed, request.query_string())?);
        let results = shop.books.browse.cached_search(chosen.to_request()?, &visit.session.seen).await?.value;
        // Links to a sale outlive it.
        if results.unfiltered == 0 && chosen.cursor.is_none() && !chosen.is_sale() {
            return Err(Problem::definite(ProblemKind::NoSuchItem, "We have no books under this name."));
        }
        let titles = shop.books.browse.found_titles(&results, &visit.session.seen).await;
        Ok(Self { visit, chosen, results, titles })
    }

    fn frame(&self, shop: &Shop, request: &HttpRequest, name: &str) -> Frame {
        Frame { listed: self.chosen.is_plain(), ..Frame::titled(request, name).with_session(shop, &self.visit.session) }
    }

    fn show(&self, shop: &Shop, request: &HttpRequest, content: &GroupPage) -> HttpResponse {
        self.visit.answered(shop, request, page(StatusCode::OK, content))
    }
}

fn absolute(request: &HttpRequest, path: &str) -> String {
    visitor::origin(request).unwrap_or_default() + path
}

pub(super) async fn author(shop: Data<Shop>, typed: Path<String>, request: HttpRequest) -> PageResult {
    let group = GroupBooks::load(&shop, &request, ListingPage::Author(typed.clone())).await?;
    let mut names = group.titles.iter().flat_map(|title| title.book.state().people()).map(|person| person.name);
    let name = names.find(|name| author_key(name) == author_key(&typed));
    let name = name.as_deref().unwrap_or(&typed);
    let frame = group.frame(&shop, &request, name);
    let listing = Listing::new(&shop, &frame, &group.chosen, &group.results, &group.titles);
    let canonical = (name != *typed && group.chosen.cursor.is_none()).then(|| absolute(&request, &author_href(name)));
    Ok(group.show(&shop, &request, &GroupPage { frame, name: name.into(), canonical, listing }))
}

pub(super) async fn series(shop: Data<Shop>, typed: Path<String>, request: HttpRequest) -> PageResult {
    let group = GroupBooks::load(&shop, &request, ListingPage::Series(typed.clone())).await?;
    let name = group.titles.first().map_or(&*typed, |title| &title.book.state().series.value);
    let frame = group.frame(&shop, &request, name);
    let mut listing = Listing::without_choices(&shop, &frame, &group.chosen, &[], group.results.next.as_deref());
    listing.books = group.titles.iter().map(|title| Card::from_volume(frame.texts, title, &shop)).collect();
    let canonical = (*name != *typed && group.chosen.cursor.is_none()).then(|| absolute(&request, &series_href(name)));
    Ok(group.show(&shop, &request, &GroupPage { frame, name: name.clone(), canonical, listing }))
}

pub(super) async fn sale(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    let group = GroupBooks::load(&shop, &request, ListingPage::Sale).await?;
    let name = visitor::texts(&request).discounts().sale();
    let frame = group.frame(&shop, &request, name);
    let listing = Listing::new(&shop, &frame, &group.chosen, &group.results, &group.titles);
    Ok(group.show(&shop, &request, &GroupPage { frame, name: name.into(), canonical: None, listing }))
}
