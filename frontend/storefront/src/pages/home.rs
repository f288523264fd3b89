//! `/`: the topics and the newest books.

use super::card::Card;
use super::form::Visit;
use super::topics::Tile;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::Problem;
use shop::Shop;
use shop::topics::{children, largest};
use web::failure::PageRefusal;
use web::page::{Frame, page};
use web::visitor;

/// New titles on the page. This number fills rows of two, three, four, six and eight.
const NEW_TITLES: usize = 24;
/// Maximum topics on the page. `/topics` has all of them.
const MAX_TOPICS: usize = 24;
/// Maximum new titles that are visible without scrolling. Their covers are loaded at once.
const IN_SIGHT: usize = 4;

#[derive(Template)]
#[template(path = "pages/home.html")]
struct Home {
    frame: Frame,
    /// A sentence about the number and kind of titles.
    lede: String,
    topics: Vec<Tile>,
    /// The text of the link to all topics; `None` if the page shows all.
    all_topics: Option<String>,
    newest: Vec<Card>,
}

pub(super) async fn home(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let (texts, visit) = (visitor::texts(&request), Visit::begin(&shop, &request));
    let (topics, newest) = futures::join!(shop.browse.topics(), shop.browse.newest(NEW_TITLES, &visit.session.seen));
    let (topics, newest) = (topics.map_err(Problem::from)?, newest.map_err(Problem::from)?);
    let titles: u64 = topics.value.iter().map(|topic| topic.titles).sum();
    let cards = newest.value.iter().map(|book| Card::from_book(texts, book, &shop.currency));
    let topics = children(&topics.value, None);
    let all_topics = (topics.len() > MAX_TOPICS).then(|| texts.browse().all_topics(texts.number(topics.len() as u64)));
    let answer = page(
        StatusCode::OK,
        &Home {
            frame: Frame {
                title: texts.browse().home_title().into(),
                ..Frame::titled(&request, "").with_session(&shop, &visit.session)
            },
            lede: texts.browse().home_intro(texts.titles(titles)),
            topics: largest(topics, MAX_TOPICS).iter().map(|topic| Tile::from_topic(texts, topic)).collect(),
            all_topics,
            newest: cards.enumerate().map(|(at, card)| Card { in_sight: at < IN_SIGHT, ..card }).collect(),
        },
    );
    Ok(visit.answered(&shop, &request, answer))
}
