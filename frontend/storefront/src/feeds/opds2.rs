//! Writes a page of the catalogue in OPDS 2.0: JSON, with publications as in the Readium Web Publication Manifest. This module
//! does no I/O.

use super::shelf::{Feed, FeedLocation, Picture, Setting, Version, Way, pictures, title};
use crate::pages::preview;
use domain::{ItemState, work};
use serde_json::{Map, Value, json};
use shop::books::browse::Book;
use text::ENGLISH;
use text::formats::Moment;

/// The media type of a feed.
pub(super) const FEED: &str = "application/opds+json";
/// The media type of one book.
pub(super) const PUBLICATION: &str = "application/opds-publication+json";

/// The link relation for buying in OPDS.
pub(super) const BUY: &str = "http://opds-spec.org/acquisition/buy";

pub(super) fn feed(feed: &Feed, set: Setting<'_>) -> Value {
    let mut metadata = json!({"title": feed.title});
    if let Some(total) = feed.total {
        metadata["numberOfItems"] = total.into();
    }
    let link = |rel: &str, to: &FeedLocation| json!({"rel": rel, "href": href(to, set), "type": FEED});
    let search = json!({"rel": "search", "href": format!("{}/opds/find{{?query}}", set.origin), "type": FEED,
        "templated": true});
    let mut links = vec![link("self", &feed.here), link("start", &FeedLocation::Start), search];
    links.extend(feed.next.as_ref().map(|next| link("next", next)));
    let mut whole = json!({"metadata": metadata, "links": links});
    if !feed.ways.is_empty() {
        whole["navigation"] = feed.ways.iter().map(|way| navigation(way, set)).collect();
    }
    // OPDS requires `publications` or `navigation`.
    if !feed.books.is_empty() || feed.ways.is_empty() {
        whole["publications"] = feed.books.iter().map(|book| publication(book, set, Extent::Row)).collect();
    }
    whole
}

fn navigation(way: &Way, set: Setting<'_>) -> Value {
    let rel = if way.to == FeedLocation::New { "http://opds-spec.org/sort/new" } else { "subsection" };
    let mut link = json!({"href": href(&way.to, set), "title": way.title, "type": FEED, "rel": rel});
    if let Some(titles) = way.titles {
        link["properties"] = json!({"numberOfItems": titles});
    }
    link
}

/// How much of the description a publication has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Extent {
    /// The beginning, for a list.
    Row,
    Whole,
}

pub(super) fn publication(book: &Book, set: Setting<'_>, extent: Extent) -> Value {
    let state = book.state();
    let page = format!("{}/books/{}", set.origin, state.id);
    let mut buy = json!({"rel": BUY, "href": page, "type": "text/html"});
    let available = set.availability(state);
    buy["properties"] = json!({"availability": {"state": available}});
    if let Some(currency) = set.currency {
        buy["properties"]["price"] = json!({"value": state.price_at(serve::clock::now_ms()), "currency": currency});
    }
    let itself = json!({"rel": "self", "href": href(&FeedLocation::Book(state.id), set), "type": PUBLICATION});
    let images: Vec<Value> = pictures(book)
        .into_iter()
        .map(|Picture { path, media, width, height }| {
            json!({"href": format!("{}{path}", set.origin), "type": media, "width": width, "height": height})
        })
        .collect();
    json!({"metadata": metadata(state, set, extent), "links": [itself, buy], "images": images})
}

fn metadata(state: &ItemState, set: Setting<'_>, extent: Extent) -> Map<String, Value> {
    let series = |name: Value| match work::volume_order(&state.volume.value) {
        work::NO_VOLUME => json!({"series": [{"name": name}]}),
        hundredths => json!({"series": [{"name": name, "position": f64::from(hundredths) / 100.0}]}),
    };
    let text = |text: &str| (!text.is_empty()).then(|| json!(text));
    let people: Vec<Value> =
        state.names(domain::people::Role::Author).iter().map(|name| json!({"name": name})).collect();
    let identifier =
        state.isbn.value.map_or_else(|| FeedLocation::Book(state.id).id(set.ids), |isbn| format!("urn:isbn:{isbn}"));
    let topic = &state.topic.value;
    let subject = || json!([{"name": topic, "links": [{"href": href(&FeedLocation::Topic(topic.clone(), None), set), "type": FEED}]}]);
    let described = !state.description.value.is_empty();
    let description = match extent {
        Extent::Row => described.then(|| json!(preview(ENGLISH, state))),
        Extent::Whole => text(&state.description.value),
    };
    // OPDS requires a full date; readers would reject a year alone.
    let published = state.published.value.filter(|date| date.day().is_some());
    let fields = [
        ("@type", Some(json!("http://schema.org/Book"))),
        ("identifier", Some(json!(identifier))),
        ("title", Some(json!(title(state)))),
        ("belongsTo", text(&state.series.value).map(series)),
        ("author", (!people.is_empty()).then(|| json!(people))),
        ("language", text(&state.language.value)),
        ("publisher", text(&state.publisher.value)),
        ("published", published.map(|date| json!(date))),
        ("modified", Some(json!(Moment::from_ms(state.latest()).machine))),
        ("description", description),
        ("subject", (!topic.is_empty()).then(subject)),
    ];
    fields.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect()
}

fn href(to: &FeedLocation, set: Setting<'_>) -> String {
    format!("{}{}", set.origin, to.path(Version::V2))
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::ItemId;
    use fixtures::{register, state};
    use std::sync::Arc;
    use uuid::Uuid;

    const SET: Setting<'_> = Setting {
        origin: "https://shop.example",
        currency: Some("EUR"),
        ids: Uuid::nil(),
        can_buy: &|book| book.count() > 0,
    };

    fn book() -> Book {
        Book::new(ItemState {
            isbn: register("9780306406157".parse().ok(), 3),
            published: register("2024-05-17".parse().ok(), 1),
            description: register("word ".repeat(100), 1),
            authors: register("Ada; Ben".into(), 1),
            ..state(7, &[(1, 1, 3)])
        })
    }

    #[test]
    fn a_publication_has_the_known_fields_the_price_and_a_link_to_buy() {
        let document = publication(&book(), SET, Extent::Whole);
        let about = &document["metadata"];
        assert_eq!(about["@type"], "http://schema.org/Book");
        assert_eq!(
            (&about["identifier"], &about["published"]),
            (&json!("urn:isbn:9780306406157"), &json!("2024-05-17"))
        );
        assert_eq!((&about["author"][1]["name"], &about["language"]), (&json!("Ben"), &json!("en")));
        assert_eq!(
            (&about["subject"][0]["name"], &about["modified"]),
            (&json!("novels"), &json!("1970-01-01T00:00:00Z"))
        );
        let buy = &document["links"][1];
        assert_eq!((&buy["rel"], &buy["href"]), (&json!(BUY), &json!("https://shop.example/books/7")));
        assert_eq!(buy["properties"]["price"], json!({"value": 12.5, "currency": "EUR"}));
        assert_eq!(buy["properties"]["availability"]["state"], "available");
        assert!(
            document["images"][0]["href"]
                .as_str()
                .is_some_and(|cover| cover.starts_with("https://shop.example/covers/7"))
        );
        let row = publication(&book(), SET, Extent::Row);
        let length = |document: &Value| document["metadata"]["description"].as_str().map(str::len);
        assert!(length(&row) < length(&document), "one of many is told of shortly");
    }

    #[test]
    fn unknown_fields_are_left_out() {
        let mut state = state(1, &[]);
        state.published = register("2024-05".parse().ok(), 1);
        state.topic = register(String::new(), 1);
        state.authors = register(String::new(), 1);
        let document = publication(&Book::new(state), Setting { currency: None, ..SET }, Extent::Whole);
        for absent in ["published", "publisher", "description", "subject", "author"] {
            assert!(document["metadata"].get(absent).is_none(), "{absent}: {document}");
        }
        assert_eq!(document["metadata"]["identifier"], FeedLocation::Book(ItemId(1)).id(SET.ids).as_str());
        assert!(document["links"][1]["properties"].get("price").is_none(), "a price without a currency is none");
        assert_eq!(document["links"][1]["properties"]["availability"]["state"], "unavailable");
    }

    #[test]
    fn a_feed_links_to_itself_the_start_a_search_and_the_next_page() {
        let next = Some(FeedLocation::Find("a b".into(), Some("xyz".into())));
        let here = FeedLocation::Find("a b".into(), None);
        let part =
            Feed { here, title: "a b".into(), ways: vec![], books: vec![Arc::new(book())], total: Some(99), next };
        let document = feed(&part, SET);
        let rels: Vec<&str> =
            document["links"].as_array().expect("links").iter().filter_map(|link| link["rel"].as_str()).collect();
        assert_eq!(rels, ["self", "start", "search", "next"]);
        assert_eq!(document["links"][2]["href"], "https://shop.example/opds/find{?query}");
        assert_eq!(document["links"][3]["href"], "https://shop.example/opds/find?query=a%20b&cursor=xyz");
        assert_eq!(
            (&document["metadata"]["numberOfItems"], document["publications"].as_array().map(Vec::len)),
            (&json!(99), Some(1))
        );
        assert!(document.get("navigation").is_none());
    }
}
