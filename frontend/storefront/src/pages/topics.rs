//! `/topics`: all top-level topics. The home page shows only the largest.

use super::form::Visit;
use super::topic_href;
use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use askama::Template;
use domain::Problem;
use domain::item::TopicCount;
use shop::Shop;
use shop::books::topics::{children, has_topics};
use text::Texts;
use web::failure::PageResult;
use web::page::{Frame, page};
use web::static_files::WINDOW_STYLE_HREF;
use web::visitor;

/// A topic, as a tile with its name and size.
pub(super) struct Tile {
    pub(super) href: String,
    pub(super) topic: String,
    /// `12 titles`.
    pub(super) titles: String,
}

impl Tile {
    pub(super) fn from_topic(texts: Texts, topic: &TopicCount) -> Self {
        Self {
            href: topic_href(&topic.topic),
            topic: text::topic_label(texts, &topic.topic).to_owned(),
            titles: texts.titles(topic.titles),
        }
    }
}

#[derive(Template)]
#[template(path = "pages/topics.html")]
struct TopicsPage {
    frame: Frame,
    has_books: bool,
    has_topics: bool,
    topics: Vec<Tile>,
}

pub(super) async fn topics(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    let (texts, visit) = (visitor::texts(&request), Visit::begin(&shop, &request));
    let topics = shop.books.browse.topics().await.map_err(Problem::from)?;
    let frame = Frame::titled(&request, texts.layout().topics()).with_session(&shop, &visit.session);
    let answer = page(
        StatusCode::OK,
        &TopicsPage {
            frame: Frame { style: &WINDOW_STYLE_HREF, ..frame },
            has_books: !topics.value.is_empty(),
            has_topics: has_topics(&topics.value),
            topics: children(&topics.value, None).iter().map(|topic| Tile::from_topic(texts, topic)).collect(),
        },
    );
    Ok(visit.answered(&shop, &request, answer))
}
