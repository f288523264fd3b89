//! Writes a page of the catalogue in OPDS 1.2. That is Atom (RFC 4287), so any feed reader can subscribe to the new titles.
//! This module does no I/O.

use super::opds2::BUY;
use super::shelf::{Feed, FeedLocation, Setting, Version, Way, pictures, title};
use crate::pages::{paragraphs, preview};
use domain::ItemState;
use quick_xml::escape::escape;
use shop::books::browse::Book;
use std::fmt::{self, Write as _};
use text::ENGLISH;
use text::formats::Moment;

/// The media type of a feed with links to other feeds.
pub(super) const NAVIGATION: &str = "application/atom+xml;profile=opds-catalog;kind=navigation";
/// The media type of a feed of books.
pub(super) const ACQUISITION: &str = "application/atom+xml;profile=opds-catalog;kind=acquisition";
/// The media type of one book.
pub(super) const ENTRY: &str = "application/atom+xml;type=entry;profile=opds-catalog";

const DECLARATION: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
const NAMESPACES: &str = "xmlns=\"http://www.w3.org/2005/Atom\" xmlns:dc=\"http://purl.org/dc/terms/\" \
                      xmlns:opds=\"http://opds-spec.org/2010/catalog\" xmlns:thr=\"http://purl.org/syndication/thread/1.0\"";

/// Returns a feed. Its date is that of the latest change to its books, or `now_ms` if it has none.
pub(super) fn feed(feed: &Feed, set: Setting<'_>, shop_name: &str, now_ms: u64) -> String {
    let changed = feed.books.iter().map(|book| book.state().latest()).max();
    let updated = Moment::from_ms(changed.unwrap_or(now_ms)).machine;
    let kind = |place: &FeedLocation| if *place == FeedLocation::Start { NAVIGATION } else { ACQUISITION };
    let mut to = format!("{DECLARATION}<feed {NAMESPACES}>\n");
    text_element(&mut to, "id", &feed.here.id(set.ids));
    text_element(&mut to, "title", &feed.title);
    text_element(&mut to, "updated", &updated);
    to.push_str("<author>");
    text_element(&mut to, "name", shop_name);
    to.push_str("</author>\n");
    link(&mut to, "self", kind(&feed.here), &href(&feed.here, set));
    link(&mut to, "start", NAVIGATION, &href(&FeedLocation::Start, set));
    link(&mut to, "search", "application/opensearchdescription+xml", &format!("{}/opensearch.xml", set.origin));
    if let Some(next) = &feed.next {
        link(&mut to, "next", ACQUISITION, &href(next, set));
    }
    if feed.here == FeedLocation::Start {
        feed.ways.iter().for_each(|way| navigation(&mut to, way, set, &updated));
    } else {
        // In a feed of books the links are facets, because Atom entries of such a feed must be books.
        feed.ways.iter().for_each(|way| facet(&mut to, way, set));
    }
    for book in &feed.books {
        to.push_str("<entry>\n");
        write_book(&mut to, book, set, &preview(ENGLISH, book.state()));
        to.push_str("</entry>\n");
    }
    to.push_str("</feed>\n");
    to
}

/// Returns the document of one book.
pub(super) fn entry(book: &Book, set: Setting<'_>) -> String {
    let mut to = format!("{DECLARATION}<entry {NAMESPACES}>\n");
    write_book(&mut to, book, set, &paragraphs(book.state()).join("\n\n"));
    to.push_str("</entry>\n");
    to
}

fn write_book(to: &mut String, book: &Book, set: Setting<'_>, about: &str) {
    let state = book.state();
    let page = format!("{}/books/{}", set.origin, state.id);
    text_element(to, "id", &FeedLocation::Book(state.id).id(set.ids));
    text_element(to, "title", &title(state));
    text_element(to, "updated", &Moment::from_ms(state.latest()).machine);
    for name in &state.names(domain::people::Role::Author) {
        to.push_str("<author>");
        text_element(to, "name", name);
        to.push_str("</author>\n");
    }
    write_edition(to, state);
    if !about.is_empty() {
        text_element(to, "content", about);
    }
    for picture in pictures(book) {
        link(to, "http://opds-spec.org/image", picture.media, &format!("{}{}", set.origin, picture.path));
    }
    link(to, "alternate", ENTRY, &href(&FeedLocation::Book(state.id), set));
    link(to, "alternate", "text/html", &page);
    put(to, format_args!("<link rel=\"{BUY}\" type=\"text/html\" href=\"{}\">", escape_text(&page)));
    if let Some(currency) = set.currency {
        let price = state.price_at(serve::clock::now_ms());
        put(to, format_args!("<opds:price currencycode=\"{currency}\">{price}</opds:price>"));
    }
    let available = set.availability(state);
    put(to, format_args!("<opds:availability status=\"{available}\"/></link>\n"));
}

/// Writes the known fields of the edition.
fn write_edition(to: &mut String, state: &ItemState) {
    let fields = [
        ("dc:identifier", state.isbn.value.map(|isbn| format!("urn:isbn:{isbn}"))),
        ("dc:language", Some(state.language.value.clone())),
        ("dc:publisher", Some(state.publisher.value.clone())),
        ("dc:issued", state.published.value.map(|date| date.to_string())),
    ];
    for (name, text) in
        fields.into_iter().filter_map(|(name, text)| Some((name, text.filter(|text| !text.is_empty())?)))
    {
        text_element(to, name, &text);
    }
    if !state.topic.value.is_empty() {
        let topic = escape_text(&state.topic.value);
        put(to, format_args!("<category term=\"{topic}\" label=\"{topic}\"/>\n"));
    }
}

fn navigation(to: &mut String, way: &Way, set: Setting<'_>, updated: &str) {
    let rel = if way.to == FeedLocation::New { "http://opds-spec.org/sort/new" } else { "subsection" };
    let href = href(&way.to, set);
    to.push_str("<entry>\n");
    text_element(to, "id", &way.to.id(set.ids));
    text_element(to, "title", &way.title);
    text_element(to, "updated", updated);
    let titles = way.titles.map_or_default(|titles| text::formats::counted(titles, "title", "titles"));
    text_element(to, "content", &titles);
    link(to, rel, ACQUISITION, &href);
    to.push_str("</entry>\n");
}

fn facet(to: &mut String, way: &Way, set: Setting<'_>) {
    let (title, href) = (escape_text(&way.title), href(&way.to, set));
    let count = way.titles.map_or_default(|titles| format!(" thr:count=\"{titles}\""));
    put(
        to,
        format_args!(
            "<link rel=\"http://opds-spec.org/facet\" type=\"{ACQUISITION}\" href=\"{}\" title=\"{title}\" \
         opds:facetGroup=\"Categories\"{count}/>\n",
            escape_text(&href)
        ),
    );
}

fn put(to: &mut String, text: fmt::Arguments<'_>) {
    to.write_fmt(text).expect("a text takes everything");
}

fn text_element(to: &mut String, name: &str, text: &str) {
    put(to, format_args!("<{name}>{}</{name}>\n", escape_text(text)));
}

fn link(to: &mut String, rel: &str, media: &str, href: &str) {
    put(to, format_args!("<link rel=\"{rel}\" type=\"{media}\" href=\"{}\"/>\n", escape_text(href)));
}

/// Escapes a text for XML elements and attributes. Removes control characters, because XML 1.0 does not allow most of them in
/// any form.
fn escape_text(text: &str) -> String {
    let allowed: String = text.chars().filter(|letter| !is_forbidden(*letter)).collect();
    escape(allowed).into_owned()
}

fn is_forbidden(letter: char) -> bool {
    matches!(letter, '\u{0}'..='\u{8}' | '\u{b}' | '\u{c}' | '\u{e}'..='\u{1f}' | '\u{fffe}' | '\u{ffff}')
}

fn href(to: &FeedLocation, set: Setting<'_>) -> String {
    format!("{}{}", set.origin, to.path(Version::V1))
}

#[cfg(test)]
mod tests {
    use super::*;
    use fixtures::{register, state};
    use quick_xml::Reader;
    use quick_xml::events::Event;
    use std::sync::Arc;
    use uuid::Uuid;

    const SET: Setting<'_> = Setting {
        origin: "https://shop.example",
        currency: Some("EUR"),
        ids: Uuid::nil(),
        can_buy: &|book| book.count() > 0,
    };

    /// Returns the names of all elements. Panics if the document is not well-formed.
    fn elements(xml: &str) -> Vec<String> {
        let (mut reader, mut names, mut open) = (Reader::from_str(xml), Vec::new(), 0);
        loop {
            match reader.read_event().unwrap_or_else(|error| panic!("{error}: {xml}")) {
                Event::Start(start) => {
                    open += 1;
                    names.push(start.name().as_ref().to_owned());
                }
                Event::Empty(empty) => names.push(empty.name().as_ref().to_owned()),
                Event::End(_) => open -= 1,
                Event::Eof => break,
                _ => (),
            }
        }
        assert_eq!(open, 0, "{xml}");
        names
    }

    fn hostile() -> Book {
        Book::new(ItemState {
            title: register("]]></title><script>\u{0}\u{1b}\u{ffff}&amp;".into(), 5_000),
            topic: register("a\"/><x y='".into(), 1),
            authors: register("<b>Ada</b>; Ben & Co".into(), 1),
            isbn: register("9780306406157".parse().ok(), 1),
            description: register("One <i>.\n\nTwo.".into(), 1),
            ..state(7, &[(1, 1, 3)])
        })
    }

    #[test]
    fn texts_of_a_book_are_escaped() {
        let way = Way { to: FeedLocation::Topic("<x>".into(), None), title: "<x>".into(), titles: Some(2) };
        let here = FeedLocation::Topic("\"".into(), None);
        let part = Feed {
            here,
            title: "<".into(),
            ways: vec![way],
            books: vec![Arc::new(hostile())],
            total: None,
            next: None,
        };
        let (many, one) = (feed(&part, SET, "Quill & Sons", 0), entry(&hostile(), SET));
        for xml in [&many, &one] {
            let names = elements(xml);
            assert!(!names.iter().any(|name| matches!(name.as_str(), "script" | "b" | "x" | "i")), "{names:?}");
            assert!(!xml.contains(is_forbidden), "{xml}");
            assert_eq!(names.iter().filter(|name| *name == "name").count(), if xml == &one { 2 } else { 3 });
        }
        assert!(many.contains("<updated>1970-01-01T00:00:05Z</updated>"), "{many}");
        assert!(one.contains("<opds:price currencycode=\"EUR\">12.50</opds:price>"), "{one}");
        assert!(one.contains("<dc:identifier>urn:isbn:9780306406157</dc:identifier>"), "{one}");
    }

    #[test]
    fn the_start_links_by_entries_and_a_topic_by_facets() {
        let way = || Way { to: FeedLocation::Topic("novels".into(), None), title: "novels".into(), titles: Some(12) };
        let feed_of =
            |here| Feed { here, title: "T".into(), ways: vec![way()], books: vec![], total: None, next: None };
        let start = feed(&feed_of(FeedLocation::Start), SET, "Quill & Sons", 1_800_000_000_000);
        assert!(start.contains("rel=\"subsection\"") && start.contains("<content>12 titles</content>"), "{start}");
        assert!(start.contains("<updated>2027-01-15T08:00:00Z</updated>"), "{start}");
        let topic = feed(&feed_of(FeedLocation::Topic("fiction".into(), None)), SET, "Quill & Sons", 0);
        assert!(
            topic.contains("opds:facetGroup=\"Categories\" thr:count=\"12\"") && !topic.contains("<entry>"),
            "{topic}"
        );
        elements(&start);
        elements(&topic);
    }

    #[test]
    fn ids_stay_when_the_address_of_the_shop_changes() {
        let ids = |origin| {
            let part = Feed {
                here: FeedLocation::New,
                title: "T".into(),
                ways: vec![],
                books: vec![Arc::new(hostile())],
                total: None,
                next: None,
            };
            let xml = feed(&part, Setting { origin, ..SET }, "Quill & Sons", 0);
            xml.lines().filter(|line| line.starts_with("<id>")).map(str::to_owned).collect::<Vec<_>>()
        };
        let before = ids("http://127.0.0.1:8010");
        assert_eq!(before.len(), 2);
        assert_eq!(before, ids("https://shop.example"));
    }
}
