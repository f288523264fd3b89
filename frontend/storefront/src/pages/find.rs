//! `/find?q=…`: the results of a search, with filters and sort orders.
//!
//! Each of them is a link, and the whole search is in the address, so that customers can bookmark and share a page.
//! `find/choices.rs` creates the links. `static/search.js` shows suggestions in the search box.

mod choices;

use super::card::Card;
use super::form::Visit;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use choices::{Chosen, Facet, Sorting};
use domain::Problem;
use shop::Shop;
use shop::browse::{Results, Title};
use text::Texts;
use web::failure::PageRefusal;
use web::page::{Frame, page};
use web::visitor;
use wire::search::SearchRequest;

/// Books per page.
const PAGE: usize = 48;
/// Maximum length of a search text, in bytes.
const MAX_LENGTH: usize = 512;

#[derive(Template)]
#[template(path = "pages/find.html")]
struct FindPage {
    frame: Frame,
    query: String,
    /// Whether the address has a search.
    has_query: bool,
    /// `12 titles`.
    total: String,
    books: Vec<Card>,
    facets: Vec<Facet>,
    sorting: Vec<Sorting>,
    meant: Option<Correction>,
    /// Whether the books match only some of the words.
    partial: bool,
    unknown: Vec<String>,
    /// If only the filters exclude all books: `Without them: 3 titles`, and the address.
    without: Option<(String, String)>,
    first: Option<String>,
    next: Option<String>,
}

/// A correction of the search words.
struct Correction {
    words: String,
    href: String,
}

pub(super) async fn find(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let chosen = Chosen::read(request.query_string())?;
    if chosen.q.len() > MAX_LENGTH {
        return Err(Problem::invalid("q", "That is a very long search: try a few words of it.").into());
    }
    let (texts, visit) = (visitor::texts(&request), Visit::begin(&shop, &request));
    let mut found = if chosen.is_empty() {
        FindPage::empty(&request, &chosen)
    } else {
        let search = SearchRequest { limit: PAGE, by_title: true, ..chosen.to_request()? };
        let results = shop.browse.search(search, &visit.session.seen).await?.value;
        let titles = shop.browse.found_titles(&results, &visit.session.seen).await;
        FindPage::from_results(&request, texts, &chosen, &results, &titles, &shop)
    };
    found.frame = found.frame.with_session(&shop, &visit.session);
    Ok(visit.answered(&shop, &request, page(StatusCode::OK, &found)))
}

impl FindPage {
    fn empty(request: &HttpRequest, chosen: &Chosen) -> Self {
        Self {
            frame: Frame::titled(request, visitor::texts(request).search().title()).searching(&chosen.q).unlisted(),
            query: String::new(),
            has_query: false,
            total: String::new(),
            books: Vec::new(),
            facets: Vec::new(),
            sorting: Vec::new(),
            meant: None,
            partial: false,
            unknown: Vec::new(),
            without: None,
            first: None,
            next: None,
        }
    }

    fn from_results(
        request: &HttpRequest,
        texts: Texts,
        chosen: &Chosen,
        results: &Results,
        titles: &[Title],
        shop: &Shop,
    ) -> Self {
        let query = chosen.q.trim().to_owned();
        let title = if query.is_empty() { texts.search().books() } else { &query };
        let meant = results.meant.as_ref().map(|words| {
            let href = chosen.asking(words).href();
            Correction { words: words.clone(), href }
        });
        let without = (results.total == 0 && results.unfiltered > 0)
            .then(|| (texts.search().without_filters(texts.titles(results.unfiltered)), chosen.unfiltered().href()));
        Self {
            frame: Frame::titled(request, title).searching(&query).unlisted(),
            has_query: true,
            total: texts.titles(results.total),
            books: titles.iter().map(|book| Card::from_title(texts, book, shop)).collect(),
            facets: choices::facets(texts, chosen, &results.facets, &shop.currency),
            sorting: choices::sorting(texts, chosen),
            meant,
            partial: results.partial,
            unknown: results.unknown.clone(),
            without,
            first: chosen.cursor.as_ref().map(|_| chosen.first_page().href()),
            next: results.next.as_ref().map(|next| chosen.going_on(next).href()),
            query,
        }
    }
}
