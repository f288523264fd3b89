//! `/topics/{topic}`: the subtopics of a topic, and the books of all of them, one page at a time.

use super::card::Card;
use super::form::Visit;
use super::{TopicLink, topic_href};
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::item::TopicCount;
use domain::{Problem, ProblemKind};
use serde::Deserialize;
use serve::input::parse_pairs;
use shop::Shop;
use shop::topics::children;
use text::Texts;
use web::cursor::Cursor;
use web::failure::PageRefusal;
use web::page::{Frame, page};
use web::visitor;

/// Books per page.
const PAGE: usize = 48;

#[derive(Template)]
#[template(path = "pages/topic.html")]
struct TopicPage {
    frame: Frame,
    topic: String,
    /// Links to the parent topics.
    above: Vec<TopicLink>,
    below: Vec<Subtopic>,
    books: Vec<Card>,
    /// The address of the first page, if this is a later one.
    first: Option<String>,
    next: Option<String>,
    /// The text of the link to the next page.
    more: String,
}

/// A subtopic of the topic on the page.
struct Subtopic {
    link: TopicLink,
    /// `12 titles`.
    titles: String,
}

#[derive(Deserialize)]
struct TopicQuery {
    cursor: Option<String>,
}

pub(super) async fn topic(
    shop: Data<Shop>,
    topic: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let query: TopicQuery = parse_pairs(request.query_string().as_bytes())?;
    let after = query.cursor.map(|text| text.parse::<Cursor>()).transpose();
    let after = after.map_err(|error| Problem::invalid("cursor", format!("{error}.")))?.map(|cursor| cursor.0);
    let (texts, visit) = (visitor::texts(&request), Visit::begin(&shop, &request));
    let seen = &visit.session.seen;
    let (part, topics) = futures::join!(shop.browse.titles_below(&topic, after, PAGE, seen), shop.browse.topics());
    let (titles, next) = part.map_err(Problem::from)?;
    // A topic whose used copies are all sold still has its link on other pages.
    let is_known =
        topics.as_ref().is_ok_and(|all| all.value.iter().any(|one| domain::topic::holds(&topic, &one.topic)));
    if titles.is_empty() && after.is_none() && !is_known {
        return Err(Problem::definite(404, ProblemKind::NoSuchTopic, "We have no books under this topic.").into());
    }
    let href = topic_href(&topic);
    let label = text::topic_label(texts, &topic);
    let answer = page(
        StatusCode::OK,
        &TopicPage {
            frame: Frame::titled(&request, label).with_session(&shop, &visit.session),
            above: TopicLink::above(&topic),
            // If the topic tree is not available, the books are shown without it.
            below: topics.map_or_else(|_| Vec::new(), |topics| below(texts, &topics.value, &topic)),
            topic: domain::topic::name(label).to_owned(),
            more: texts.browse().more_of_topic(domain::topic::name(label)),
            books: titles.iter().map(|book| Card::from_title(texts, book, &shop)).collect(),
            next: next.map(|last| format!("{href}?cursor={}", Cursor(last))),
            first: after.map(|_| href),
        },
    );
    Ok(visit.answered(&shop, &request, answer))
}

fn below(texts: Texts, topics: &[TopicCount], topic: &str) -> Vec<Subtopic> {
    let below = |count: &TopicCount| Subtopic { link: TopicLink::to(&count.topic), titles: texts.titles(count.titles) };
    children(topics, Some(topic)).iter().map(below).collect()
}
