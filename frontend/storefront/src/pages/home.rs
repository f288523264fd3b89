//! `/`: the owner's welcome, the staff picks, the newest books and the topics.

use super::card::Card;
use super::form::Visit;
use super::topics::Tile;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::Problem;
use futures::future::join_all;
use shop::Shop;
use shop::settings::Setting;
use shop::topics::{children, has_topics, largest};
use web::failure::PageRefusal;
use web::page::{Frame, page};
use web::visitor;

/// New titles on the page. This number fills rows of two, three, four, six and eight.
const NEW_TITLES: usize = 24;
/// Maximum topics on the page. `/topics` has all of them.
const MAX_TOPICS: usize = 24;
/// Maximum books that are visible without scrolling. Their covers are loaded at once.
const IN_SIGHT: usize = 4;

#[derive(Template)]
#[template(path = "pages/home.html")]
struct Home {
    frame: Frame,
    /// The owner's texts; empty if there are none.
    headline: String,
    introduction: String,
    /// A sentence about the number of titles, for a shop without an introduction.
    lede: String,
    picks: Vec<Card>,
    topics: Vec<Tile>,
    /// The text of the link to all topics; `None` if the page shows all.
    all_topics: Option<String>,
    newest: Vec<Card>,
}

pub(super) async fn home(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let (texts, visit) = (visitor::texts(&request), Visit::begin(&shop, &request));
    let (settings, seen) = (shop.settings.current(), &visit.session.seen);
    let picks = join_all(settings.picks().into_iter().map(|id| shop.browse.offered_book(id, seen)));
    let (topics, newest, picks) =
        futures::join!(shop.browse.topics(), shop.browse.newest_titles(NEW_TITLES, seen), picks);
    let (topics, newest) = (topics.map_err(Problem::from)?, newest.map_err(Problem::from)?);
    let titles: u64 = topics.value.iter().map(|topic| topic.titles).sum();
    let topics = if has_topics(&topics.value) { children(&topics.value, None) } else { Vec::new() };
    let all_topics = (topics.len() > MAX_TOPICS).then(|| texts.browse().all_topics(texts.number(topics.len() as u64)));

    // A pick that is archived or can't be read is left out.
    let picks: Vec<_> = picks.into_iter().flatten().map(|found| found.value).collect();
    let mut picks = shop.browse.with_offers(&picks, seen).await;
    picks.retain(|pick| pick.lead().is_some());
    let books = picks.iter().chain(&newest).enumerate();
    let mut cards = books.map(|(at, book)| Card { in_sight: at < IN_SIGHT, ..Card::from_title(texts, book, &shop) });
    let headline = settings.text(Setting::Headline);
    let title = if headline.is_empty() { settings.name().into() } else { format!("{} · {headline}", settings.name()) };
    let home = Home {
        frame: Frame { title, ..Frame::titled(&request, "").with_session(&shop, &visit.session) },
        headline: headline.into(),
        introduction: settings.text(Setting::Introduction).into(),
        lede: texts.browse().home_intro(texts.titles(titles)),
        picks: cards.by_ref().take(picks.len()).collect(),
        topics: largest(topics, MAX_TOPICS).iter().map(|topic| Tile::from_topic(texts, topic)).collect(),
        all_topics,
        newest: cards.collect(),
    };
    Ok(visit.answered(&shop, &request, page(StatusCode::OK, &home)))
}
