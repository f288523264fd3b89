//! A cached book with its rendered answer, so that a cache hit only copies a pointer.

use bytes::{BufMut as _, Bytes, BytesMut};
use domain::{ItemId, ItemState};
use public_api::classic::{Item, Items};
use serve::clock;
use std::sync::OnceLock;

const HEAD: &[u8] = Items::BEGIN.as_bytes();
const TAIL: &[u8] = Items::END.as_bytes();

/// The state of a book, and the body of its classic `GET /lookup`. The body is rendered when it is first needed: at the
/// latest when the cache weighs the book.
#[derive(Debug)]
pub struct Book {
    state: ItemState,
    lookup: OnceLock<Bytes>,
    /// The body while a sale runs. No message tells the cache when that begins or ends.
    sale_lookup: OnceLock<Bytes>,
}

impl Book {
    /// Creates the book of `state`.
    pub fn new(state: ItemState) -> Self {
        Self { state, lookup: OnceLock::new(), sale_lookup: OnceLock::new() }
    }

    pub fn state(&self) -> &ItemState {
        &self.state
    }

    /// Returns the number of the book.
    pub fn id(&self) -> ItemId {
        self.state.id
    }

    /// Returns the body of `GET /lookup`.
    pub fn lookup(&self) -> &Bytes {
        // Without a sale, the time does not matter.
        let now_ms = self.state.sale.value.map_or(0, |_| clock::now_ms());
        let body = if self.state.running_promotion(now_ms).is_some() { &self.sale_lookup } else { &self.lookup };
        body.get_or_init(|| rendered(&self.state, now_ms))
    }

    /// Returns the book's JSON alone, as an element of a list.
    fn row(&self) -> &[u8] {
        let lookup = self.lookup();
        &lookup[HEAD.len()..lookup.len() - TAIL.len()]
    }

    /// Approximate memory use, in bytes.
    pub fn weight(&self) -> usize {
        let state = &self.state;
        let texts = [
            &state.title,
            &state.subtitle,
            &state.series,
            &state.authors,
            &state.translator,
            &state.illustrator,
            &state.topic,
            &state.publisher,
            &state.description,
        ];
        let texts: usize = texts.into_iter().map(|text| text.value.len()).sum();
        // 900 bytes cover the stamps, ids, map nodes and the cache's own bookkeeping.
        900 + texts + 64 * self.state.parts.len() + self.lookup().len()
    }
}

fn rendered(state: &ItemState, now_ms: u64) -> Bytes {
    let texts = state.title.value.len() + state.topic.value.len();
    let mut body = BytesMut::with_capacity(HEAD.len() + TAIL.len() + 96 + texts);
    body.put_slice(HEAD);
    serde_json::to_writer((&mut body).writer(), &Item::new(state, now_ms))
        .expect("a book has only texts and numbers, and memory takes any length");
    body.put_slice(TAIL);
    body.freeze()
}

/// Returns the body of the classic `GET /search` with these books, in this order.
pub fn list_body<'a>(books: impl Iterator<Item = &'a Book> + Clone) -> Bytes {
    let rows: usize = books.clone().map(|book| book.row().len() + 1).sum();
    let mut body = BytesMut::with_capacity(HEAD.len() + TAIL.len() + rows);
    body.put_slice(HEAD);
    for (position, book) in books.enumerate() {
        if position > 0 {
            body.put_u8(b',');
        }
        body.put_slice(book.row());
    }
    body.put_slice(TAIL);
    body.freeze()
}

#[cfg(test)]
mod tests {
    use super::*;
    use fixtures::{register, state};

    #[test]
    fn rendered_bodies_equal_the_published_format_byte_for_byte() {
        let mut hostile = state(2, &[]);
        hostile.title = register("</script>\"\\ \u{202e}日本".into(), 1);
        let books = [Book::new(state(1, &[(1, 1, 7)])), Book::new(hostile)];
        for count in 0..=2 {
            let books = &books[..count];
            let expected = Items::found(books.iter().map(|book| Item::new(book.state(), 0)).collect());
            assert_eq!(list_body(books.iter()), serde_json::to_vec(&expected).expect("plain data"));
        }
        let expected = Items::found(vec![Item::new(books[0].state(), 0)]);
        assert_eq!(*books[0].lookup(), serde_json::to_vec(&expected).expect("plain data"));
    }
}
