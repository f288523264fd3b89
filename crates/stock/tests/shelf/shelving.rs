//! Tests imports of new books, known books, and books whose id the import chose.

use crate::no_rows::NoRows;
use domain::cover::{Media, hash_of};
use domain::{Cover, Isbn, ItemId, Money};
use journal::{ActorId, Draft, Held, decide};
use stock::command::{Command, Image, NewBook, Reply, Shelved};
use stock::{Batch, Fields, Numbers, Op};

const ME: ActorId = ActorId::from_bits(1);

fn isbn(nth: u64) -> Option<Isbn> {
    Isbn::of_body(978_000_000_000 + nth).ok()
}

fn book(id: u32, nth: u64) -> NewBook {
    let (title, cost) = (Some(format!("Book {nth}")), Money::from_cents(100).ok());
    let fields = Fields { title, topic: Some("t".into()), cost, isbn: isbn(nth), ..Fields::default() };
    NewBook::counted(ItemId(id), fields, 2)
}

/// A book's id, ISBN and units.
type BookSummary = (u32, Option<Isbn>, u64);

/// Runs these imports in order. Returns the result of each, and the books afterwards.
fn shelved(batches: Vec<Vec<NewBook>>) -> (Vec<Shelved>, Vec<BookSummary>) {
    let commands: Vec<_> = batches.into_iter().map(Command::Shelve).collect();
    let numbers = Numbers::new('A', 0, false);
    let loaded = Batch::load(&NoRows, ME, numbers, 7, &commands, &[]);
    let mut batch = loaded.unwrap_or_else(|never| match never {});
    let opening = || Op::Open { replica: "catalogA".into() };
    let decided = decide(&mut batch, Draft::new(ME, Held::default()), opening, commands);
    let books = batch.shelf().changed_books().map(|book| (book.state.id.0, book.state.isbn.value, book.total()));
    (decided.replies.into_iter().flatten().map(Reply::shelved).collect(), books.collect())
}

/// Imports book 5, then runs these commands. Returns their replies, the cover of the book, the number of images to store, and
/// the number of entries.
fn covered(commands: Vec<Command>) -> (Vec<Reply>, Option<Cover>, usize, usize) {
    let commands: Vec<_> = [Command::Shelve(vec![book(5, 1)])].into_iter().chain(commands).collect();
    let loaded = Batch::load(&NoRows, ME, Numbers::new('A', 0, false), 7, &commands, &[]);
    let mut batch = loaded.unwrap_or_else(|never| match never {});
    let opening = || Op::Open { replica: "catalogA".into() };
    let decided = decide(&mut batch, Draft::new(ME, Held::default()), opening, commands);
    let cover = batch.shelf().book(ItemId(5)).and_then(|book| book.state.cover.value);
    (decided.replies.into_iter().flatten().skip(1).collect(), cover, batch.images().len(), decided.entries.len())
}

fn image(bytes: &[u8]) -> Image {
    Image { cover: Cover { hash: hash_of(bytes), media: Media::Png, width: 2, height: 3 }, bytes: bytes.into() }
}

#[test]
fn a_cover_is_named_by_one_entry_its_bytes_are_stored_and_it_can_be_taken_away() {
    let (item, one) = (ItemId(5), image(b"one"));
    let give = |item, image| Command::Cover { item, image };
    let entries = covered(Vec::new()).3;
    let (replies, cover, stored, written) = covered(vec![give(item, Some(one.clone())), give(item, Some(one.clone()))]);
    assert!(replies.into_iter().all(|reply| reply.adjusted().is_ok()));
    // Setting the same cover again writes no entry. Its image is stored again, because the replica may lack it.
    assert_eq!((cover, stored, written - entries), (Some(one.cover), 2, 1));
    let (_, cover, stored, written) = covered(vec![give(item, Some(one.clone())), give(item, None), give(item, None)]);
    assert_eq!((cover, stored, written - entries), (None, 1, 2));
    let (replies, _, stored, written) = covered(vec![give(ItemId(6), Some(one.clone()))]);
    assert!(replies.into_iter().all(|reply| reply.adjusted().is_err()), "there is no such book");
    assert_eq!((stored, written), (0, entries), "a refused command changes nothing");
    let (_, cover, stored, written) = covered(vec![Command::Keep(one)]);
    assert_eq!((cover, stored, written), (None, 1, entries), "a fetched image writes no entry");
}

#[test]
fn a_cover_does_not_come_in_without_its_bytes() {
    let mut book = book(5, 1);
    assert!(book.check().is_ok());
    book.fields.cover = Some(Some(image(b"one").cover));
    assert_eq!(book.check().map_err(|(field, _)| field), Err("cover"));
}

#[test]
fn drawn_id_of_another_book_is_refused_and_a_retry_changes_nothing() {
    let drawn = |id, nth| NewBook { drawn: true, ..book(id, nth) };
    let (replies, books) = shelved(vec![vec![drawn(5, 1)], vec![drawn(5, 2), drawn(6, 3)], vec![drawn(5, 1)]]);
    assert_eq!(replies[0], Shelved { added: 1, ..Shelved::default() });
    assert_eq!(replies[1], Shelved { added: 1, taken: vec![ItemId(5)], ..Shelved::default() });
    assert_eq!(replies[2], Shelved::default());
    assert_eq!(books, [(5, isbn(1), 2), (6, isbn(3), 2)]);
}

#[test]
fn a_known_book_keeps_its_units() {
    let (replies, books) = shelved(vec![vec![book(5, 1)], vec![NewBook { units: Some(7), ..book(5, 1) }]]);
    assert_eq!(replies[1], Shelved { other_units: 1, ..Shelved::default() });
    assert_eq!(books, [(5, isbn(1), 2)]);
}

/// Imports book 5 with two units, runs these commands, and returns its units.
fn units_after(commands: Vec<Command>) -> u64 {
    let commands: Vec<_> = [Command::Shelve(vec![book(5, 1)])].into_iter().chain(commands).collect();
    let loaded = Batch::load(&NoRows, ME, Numbers::new('A', 0, false), 7, &commands, &[]);
    let mut batch = loaded.unwrap_or_else(|never| match never {});
    decide(&mut batch, Draft::new(ME, Held::default()), || Op::Open { replica: "catalogA".into() }, commands);
    batch.shelf().book(ItemId(5)).expect("it was imported").total()
}

#[test]
fn a_count_is_booked_once_and_never_below_zero() {
    let count = |difference| Command::BookCount {
        item: ItemId(5),
        difference,
        is_promised: None,
        supply: None,
        reference: "count".into(),
    };
    assert_eq!(units_after(vec![count(3), count(3)]), 5);
    assert_eq!(units_after(vec![count(0), count(1)]), 2, "a count without a difference is remembered too");
    assert_eq!(units_after(vec![count(-3)]), 0);
}

#[test]
fn a_known_book_without_a_count_keeps_its_units_and_a_new_one_has_none() {
    let uncounted = |id, nth| NewBook { units: None, ..book(id, nth) };
    let (replies, books) = shelved(vec![vec![book(5, 1), uncounted(6, 2)], vec![uncounted(5, 3), uncounted(6, 2)]]);
    assert_eq!(replies[0].added, 2);
    assert_eq!(replies[1], Shelved { changed: 1, ..Shelved::default() });
    assert_eq!(books, [(5, isbn(3), 2), (6, isbn(2), 0)]);
}

#[test]
fn an_update_changes_what_it_has_and_adds_no_incomplete_book() {
    let update =
        |id| NewBook::counted(ItemId(id), Fields { cost: Money::from_cents(200).ok(), ..Fields::default() }, 2);
    let (replies, books) = shelved(vec![vec![book(5, 1)], vec![update(5), update(6)]]);
    assert_eq!(replies[1], Shelved { changed: 1, incomplete: vec![ItemId(6)], ..Shelved::default() });
    assert_eq!(books, [(5, isbn(1), 2)]);
}

#[test]
fn a_new_book_without_a_topic_is_unsorted_and_a_known_one_keeps_its_own() {
    let without = |id, nth| NewBook { fields: Fields { topic: None, ..book(id, nth).fields }, ..book(id, nth) };
    let commands = vec![Command::Shelve(vec![book(5, 1), without(6, 2)]), Command::Shelve(vec![without(5, 1)])];
    let loaded = Batch::load(&NoRows, ME, Numbers::new('A', 0, false), 7, &commands, &[]);
    let mut batch = loaded.unwrap_or_else(|never| match never {});
    let opening = || Op::Open { replica: "catalogA".into() };
    decide(&mut batch, Draft::new(ME, Held::default()), opening, commands);
    let topics: Vec<_> = batch.shelf().changed_books().map(|book| book.state.topic.value.as_str()).collect();
    assert_eq!(topics, ["t", "unsorted"]);
    assert_eq!(without(6, 2).check(), Ok(()));
}

#[test]
fn only_a_row_with_copies_brings_an_archived_book_back() {
    let archived =
        |id, nth| NewBook { fields: Fields { archived: Some(true), ..book(id, nth).fields }, ..book(id, nth) };
    let with = |id, nth, units| NewBook { units, ..book(id, nth) };
    let rows = || vec![with(5, 1, None), with(6, 2, Some(0)), with(7, 3, Some(2))];
    let (replies, _) = shelved(vec![vec![archived(5, 1), archived(6, 2), archived(7, 3)], rows(), rows()]);
    let outcomes: Vec<_> =
        replies.iter().map(|reply| (reply.brought_back, reply.still_archived, reply.changed)).collect();
    assert_eq!(outcomes, [(0, 0, 0), (1, 2, 1), (0, 2, 0)]);
}

#[test]
fn a_field_that_is_too_long_is_named() {
    let with = |change: fn(&mut Fields)| {
        let mut book = book(1, 1);
        change(&mut book.fields);
        book.check().map_err(|(field, _)| field)
    };
    assert_eq!(with(|_| ()), Ok(()));
    assert_eq!(with(|fields| fields.title = Some("é".repeat(1000))), Ok(()));
    assert_eq!(with(|fields| fields.title = Some("é".repeat(1001))), Err("title"));
    assert_eq!(with(|fields| fields.sku = Some("x".repeat(61))), Err("sku"));
    assert_eq!(with(|fields| fields.shelf = Some("x".repeat(41))), Err("shelf"));
    assert_eq!(with(|fields| fields.topic = Some(String::new())), Err("topic"));
    assert_eq!(with(|fields| fields.publisher = Some("x".repeat(201))), Err("publisher"));
    assert_eq!(with(|fields| fields.description = Some("é".repeat(2001))), Err("description"));
    assert_eq!(with(|fields| fields.language = Some("x".repeat(36))), Err("language"));
}
