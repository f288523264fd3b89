//! `/topics/{topic}`: the subtopics of a topic, and the books of all of them, one page at a time.

use super::TopicLink;
use super::form::Visit;
use super::listing::{Chosen, Listing, ListingPage, PAGE};
use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use askama::Template;
use domain::item::TopicCount;
use domain::{Problem, ProblemKind};
use session::Seen;
use shop::Shop;
use shop::books::topics::{children, usual_spelling};
use text::Texts;
use web::cursor::Cursor;
use web::failure::PageResult;
use web::page::{Frame, page};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/topic.html")]
struct TopicPage {
    frame: Frame,
    topic: String,
    /// Links to the parent topics.
    above: Vec<TopicLink>,
    below: Vec<Subtopic>,
    listing: Listing,
}

/// A subtopic of the topic on the page.
struct Subtopic {
    link: TopicLink,
    /// `12 titles`.
    titles: String,
}

pub(super) async fn topic(shop: Data<Shop>, topic: Path<String>, request: HttpRequest) -> PageResult {
    let chosen = Chosen::read(ListingPage::Topic(topic.clone()), request.query_string())?;
    let (texts, visit) = (visitor::texts(&request), Visit::begin(&shop, &request));
    let frame = Frame::titled(&request, text::topic_label(texts, &topic)).with_session(&shop, &visit.session);
    let frame = Frame { listed: chosen.is_plain(), ..frame };
    let (listing, topics) =
        futures::join!(listing(&shop, &frame, &topic, &chosen, &visit.session.seen), shop.books.browse.topics());
    let mut listing = listing?;
    let spelling = topics.as_ref().ok().and_then(|all| usual_spelling(&all.value, &topic));
    let label = text::topic_label(texts, spelling.as_ref().unwrap_or(&topic));
    // A topic whose used copies are all sold still has its link on other pages.
    let is_unknown = listing.books.is_empty() && chosen.cursor.is_none() && spelling.is_none();
    if is_unknown || domain::topic::is_same(&topic, domain::topic::SPECIAL_ORDER) {
        return Err(Problem::definite(ProblemKind::NoSuchTopic, "We have no books under this topic.").into());
    }
    listing.more = Some(texts.browse().more_of_topic(domain::topic::name(label)));
    let answer = page(
        StatusCode::OK,
        &TopicPage {
            frame,
            above: TopicLink::above(&topic),
            // If the topic tree is not available, the books are shown without it.
            below: topics.map_or_else(|_| Vec::new(), |topics| below(texts, &topics.value, &topic)),
            topic: domain::topic::name(label).to_owned(),
            listing,
        },
    );
    Ok(visit.answered(&shop, &request, answer))
}

/// The search index sorts and filters. While it is being built, or does not have the topic yet, the books are listed by id.
async fn listing(shop: &Shop, frame: &Frame, topic: &str, chosen: &Chosen, seen: &Seen) -> Result<Listing, Problem> {
    let after = chosen.cursor.as_ref().and_then(|text| text.parse::<Cursor>().ok()).map(|cursor| cursor.0);
    if after.is_none() {
        let needs_index = !chosen.is_plain() || chosen.cursor.is_some();
        match shop.books.browse.cached_search(chosen.to_request()?, seen).await {
            Ok(found) if found.value.total > 0 || needs_index => {
                let titles = shop.books.browse.found_titles(&found.value, seen).await;
                return Ok(Listing::new(shop, frame, chosen, &found.value, &titles));
            }
            Err(problem) if needs_index => return Err(problem),
            Ok(_) | Err(_) => (),
        }
    }
    let (titles, last) = shop.books.browse.titles_below(topic, after, PAGE, seen).await?;
    Ok(Listing::without_choices(shop, frame, chosen, &titles, last.map(|last| Cursor(last).to_string()).as_deref()))
}

fn below(texts: Texts, topics: &[TopicCount], topic: &str) -> Vec<Subtopic> {
    let below = |count: &TopicCount| Subtopic { link: TopicLink::to(&count.topic), titles: texts.titles(count.titles) };
    children(topics, Some(topic)).iter().map(below).collect()
}
