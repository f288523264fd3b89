//! `/topics`: all top-level topics. The home page shows only the largest.

use super::form::Visit;
use super::topic_href;
use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use askama::Template;
use domain::Problem;
use domain::item::TopicCount;
use futures::future::join_all;
use shop::Shop;
use shop::books::topics::{children, has_topics, largest};
use text::Texts;
use web::failure::PageResult;
use web::page::{Frame, cover_href, page};
use web::static_files::WINDOW_STYLE_HREF;
use web::visitor;

/// Maximum tiles with covers on a page. Each needs a search.
const MAX_WITH_COVERS: usize = 24;

/// A topic, as a tile with its name, its size and some covers.
pub(super) struct Tile {
    pub(super) href: String,
    pub(super) topic: String,
    /// `12 titles`.
    pub(super) titles: String,
    /// The addresses of the covers.
    pub(super) covers: Vec<String>,
}

impl Tile {
    /// Returns a tile for each topic. Only the largest topics get covers.
    pub(super) async fn all(shop: &Shop, texts: Texts, topics: Vec<TopicCount>) -> Vec<Self> {
        let with_covers = largest(topics.clone(), MAX_WITH_COVERS);
        let tile = async |topic: &TopicCount| {
            let has_covers = with_covers.contains(topic);
            let books = if has_covers { shop.books.browse.topic_covers(&topic.topic).await } else { Vec::new() };
            Self {
                href: topic_href(&topic.topic),
                topic: text::topic_label(texts, &topic.topic).to_owned(),
                titles: texts.titles(topic.titles),
                covers: books.iter().map(|book| cover_href(book)).collect(),
            }
        };
        join_all(topics.iter().map(tile)).await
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
            topics: Tile::all(&shop, texts, children(&topics.value, None)).await,
        },
    );
    Ok(visit.answered(&shop, &request, answer))
}
