//! The content of the OPDS catalogue in any format: places with links and books.
//!
//! This module does no I/O. `opds2` writes the content as JSON, `opds1` as Atom.

use covers::{PNG_SIZE, png_href};
use domain::cover::Media;
use domain::{ItemId, ItemState};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use shop::books::browse::Book;
use std::sync::Arc;
use uuid::Uuid;
use web::cursor::Cursor;
use web::page::cover_href;

/// A version of OPDS.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Version {
    /// 1.2: Atom.
    V1,
    /// 2.0: JSON.
    V2,
}

impl Version {
    /// Returns the beginning of all paths of this version.
    pub(super) const fn base(self) -> &'static str {
        match self {
            Self::V1 => "/opds1",
            Self::V2 => "/opds",
        }
    }
}

/// A place in the catalogue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum FeedLocation {
    /// The start, with links to the other places.
    Start,
    /// The newest books.
    New,
    /// All books, sorted by id.
    All(Option<Cursor>),
    /// The books of a topic and its subtopics.
    Topic(String, Option<Cursor>),
    /// The results of a search.
    Find(String, Option<String>),
    Book(ItemId),
}

impl FeedLocation {
    pub(super) fn path(&self, version: Version) -> String {
        let encoded = |text: &str| utf8_percent_encode(text, NON_ALPHANUMERIC).to_string();
        let behind = |cursor: &Option<Cursor>| cursor.map_or_default(|cursor| format!("?cursor={cursor}"));
        let path = match self {
            Self::Start => String::new(),
            Self::New => "/new".into(),
            Self::All(cursor) => format!("/books{}", behind(cursor)),
            Self::Topic(topic, cursor) => format!("/topics/{}{}", encoded(topic), behind(cursor)),
            Self::Find(words, None) => format!("/find?query={}", encoded(words)),
            Self::Find(words, Some(cursor)) => format!("/find?query={}&cursor={}", encoded(words), encoded(cursor)),
            Self::Book(id) => format!("/books/{id}"),
        };
        format!("{}{path}", version.base())
    }

    /// Returns the id for feeds, a UUID in the shop's namespace. It is the same in both versions, on all pages of a list, and
    /// at every address of the shop.
    pub(super) fn id(&self, shop: Uuid) -> String {
        let first = match self {
            Self::All(_) => Self::All(None),
            Self::Topic(topic, _) => Self::Topic(topic.clone(), None),
            Self::Find(words, _) => Self::Find(words.clone(), None),
            place => place.clone(),
        };
        Uuid::new_v5(&shop, first.path(Version::V2).as_bytes()).urn().to_string()
    }
}

/// A link to another place.
#[derive(Clone, Debug)]
pub(super) struct Way {
    pub(super) to: FeedLocation,
    pub(super) title: String,
    /// Number of titles there.
    pub(super) titles: Option<u64>,
}

/// A page of the catalogue.
#[derive(Debug)]
pub(super) struct Feed {
    pub(super) here: FeedLocation,
    pub(super) title: String,
    pub(super) ways: Vec<Way>,
    pub(super) books: Vec<Arc<Book>>,
    /// Number of books on all pages, if known.
    pub(super) total: Option<u64>,
    pub(super) next: Option<FeedLocation>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Picture {
    pub(super) path: String,
    pub(super) media: &'static str,
    pub(super) width: u16,
    pub(super) height: u16,
}

/// Returns the title of an entry. Each offer has its own, so that of a used copy names its condition.
pub(super) fn title(book: &ItemState) -> String {
    text::ENGLISH.book_name(&book.full_title(), None, book.condition.value)
}

/// Returns the pictures of a book, best first. At least one is PNG or JPEG: OPDS requires it, and reading apps show no other
/// format.
pub(super) fn pictures(book: &Book) -> Vec<Picture> {
    let state = book.state();
    let own = state.cover.value.map(|cover| Picture {
        path: cover_href(book),
        media: cover.media.media_type(),
        width: cover.width,
        height: cover.height,
    });
    let is_enough = state.cover.value.is_some_and(|cover| cover.media != Media::Webp);
    let (width, height) = PNG_SIZE;
    let drawn = Picture { path: png_href(state), media: Media::Png.media_type(), width, height };
    own.into_iter().chain((!is_enough).then_some(drawn)).collect()
}

/// The shop's settings for addresses, prices and ids.
#[derive(Clone, Copy)]
pub(super) struct Setting<'a> {
    /// The origin of the shop, such as `https://shop.example`. Empty if the request does not name a valid one.
    pub(super) origin: &'a str,
    /// ISO 4217 code, if known. Without it, feeds have no prices.
    pub(super) currency: Option<&'a str>,
    /// The namespace of the ids.
    pub(super) ids: Uuid,
    /// Whether the book's page takes an order, also one that has to wait.
    pub(super) can_buy: &'a dyn Fn(&ItemState) -> bool,
}

impl Setting<'_> {
    pub(super) fn availability(self, book: &ItemState) -> &'static str {
        if (self.can_buy)(book) { "available" } else { "unavailable" }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::cover::Cover;
    use fixtures::{register, state};

    #[test]
    fn paths_escape_topics_and_search_words() {
        let path = |place: FeedLocation| place.path(Version::V2);
        assert_eq!(path(FeedLocation::Start), "/opds");
        assert_eq!(path(FeedLocation::Book(ItemId(7))), "/opds/books/7");
        assert_eq!(path(FeedLocation::Topic("a / b".into(), None)), "/opds/topics/a%20%2F%20b");
        assert_eq!(
            path(FeedLocation::Find("c&d=#".into(), Some("x-y".into()))),
            "/opds/find?query=c%26d%3D%23&cursor=x%2Dy"
        );
        assert_eq!(FeedLocation::New.path(Version::V1), "/opds1/new");
    }

    #[test]
    fn every_book_has_a_png_or_jpeg_picture() {
        let media = |own: Option<Media>| {
            let mut state = state(7, &[]);
            let hash = domain::cover::hash_of(b"x");
            state.cover = register(own.map(|media| Cover { hash, media, width: 3, height: 4 }), 1);
            pictures(&Book::new(state)).iter().map(|picture| picture.media).collect::<Vec<_>>()
        };
        assert_eq!(media(None), ["image/png"]);
        assert_eq!(media(Some(Media::Jpeg)), ["image/jpeg"]);
        assert_eq!(media(Some(Media::Webp)), ["image/webp", "image/png"]);
    }

    #[test]
    fn an_id_belongs_to_one_place_of_one_shop() {
        let (shop, other) = (Uuid::from_u128(1), Uuid::from_u128(2));
        let id = FeedLocation::Book(ItemId(7)).id(shop);
        // Reading apps store ids for years. With another id, they would show every book as new.
        assert_eq!(id, "urn:uuid:03d596c6-f1d3-5d6c-8198-e27aa34c25c6");
        assert_ne!(id, FeedLocation::Book(ItemId(7)).id(other));
        assert_ne!(id, FeedLocation::Book(ItemId(8)).id(shop));
        assert_eq!(FeedLocation::All(Some(Cursor(ItemId(9)))).id(shop), FeedLocation::All(None).id(shop));
    }
}
