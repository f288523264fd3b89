//! Finds books by ISBN, the shop's own number or their former address, and books related to another one.

use super::books::{states, texts};
use domain::code::{Code, Lookup};
use domain::{Isbn, ItemId, ItemState};
use search::RelativeIds;
use sql::{Data, all, each, of_each, parsed};
use std::collections::{BTreeMap, BTreeSet};
use stock::Book;
use wire::book::CodeMatch;

/// Other volumes and works of the author that are enough for a book's page.
const MIN_RELATIVES: usize = 3;

const SET: &str = "insert into found_by (item, isbn, sku, handle) values (?1, ?2, ?3, ?4)
    on conflict (item) do update set isbn = excluded.isbn, sku = excluded.sku, handle = excluded.handle";
const BY_HANDLE: &str = "select handle, item from found_by where handle = ?1 and handle <> ''";
const BY_ISBN: &str = "select isbn, item from found_by where isbn = ?1 and isbn <> ''";
const BY_SKU: &str = "select sku, item from found_by where sku = ?1 and sku <> ''";
const BY_LOWER_SKU: &str = "select item from found_by where lower(sku) = ?1 and sku <> '' limit 2";
// The two queries wrap around the topic, so that each book of a large topic gets different related books.
const AFTER: &str = "select state from item where topic = ?1 and id > ?2 and words <> '' order by id limit ?3";
const BEFORE: &str = "select state from item where topic = ?1 and id < ?2 and words <> '' order by id limit ?3";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[SET, BY_ISBN, BY_SKU, BY_LOWER_SKU, BY_HANDLE, AFTER, BEFORE];

/// The row of a book with a title.
pub(super) fn row(state: &ItemState) -> (u32, String, &str, &str) {
    let isbn = state.isbn.value.map_or_default(|isbn| isbn.to_string());
    (state.id.0, isbn, &state.sku.value, &state.handle.value)
}

/// Updates the numbers of books with changed fields.
pub(super) fn write(to: &dyn Data, described: &[&Book]) -> sql::Result<()> {
    each(to, SET, described.iter().filter(|book| book.exists()).map(|book| row(&book.state)))
}

/// The books with each of these ISBNs. Unknown ISBNs are omitted.
pub(crate) fn by_isbn(from: &dyn Data, isbns: &[Isbn]) -> sql::Result<BTreeMap<Isbn, BTreeSet<ItemId>>> {
    let keys: Vec<String> = isbns.iter().map(Isbn::to_string).collect();
    of_each(from, BY_ISBN, &keys, |row| Ok((parsed(row, "isbn")?, ItemId(row.get("item")?)))).map(by_key)
}

/// The books of ISBNs that have several.
pub(crate) type SharedIsbns = BTreeMap<Isbn, Vec<ItemState>>;

/// The given ISBNs that several books have.
pub(crate) fn shared_isbns(from: &dyn Data, isbns: &[Isbn]) -> sql::Result<SharedIsbns> {
    let ids: Vec<ItemId> = by_isbn(from, isbns)?.into_values().filter(|ids| ids.len() > 1).flatten().collect();
    let mut shared = SharedIsbns::new();
    for book in states(from, &ids)?.values().filter_map(|state| serde_json::from_str::<ItemState>(state).ok()) {
        if let Some(isbn) = book.isbn.value {
            shared.entry(isbn).or_default().push(book);
        }
    }
    Ok(shared)
}

/// The books with each of these SKUs. Only disconnected catalogs and older data give one to several.
pub(crate) fn by_sku(from: &dyn Data, skus: &[String]) -> sql::Result<BTreeMap<String, BTreeSet<ItemId>>> {
    of_each(from, BY_SKU, skus, |row| Ok((row.get("sku")?, ItemId(row.get("item")?)))).map(by_key)
}

/// The books that had each of these addresses in another shop.
pub(crate) fn by_handle(from: &dyn Data, handles: &[String]) -> sql::Result<BTreeMap<String, BTreeSet<ItemId>>> {
    let handles: Vec<String> = handles.iter().map(|handle| handle.replace('\0', "")).collect();
    of_each(from, BY_HANDLE, &handles, |row| Ok((row.get("handle")?, ItemId(row.get("item")?)))).map(by_key)
}

/// The books that a scanned or typed code names.
pub(crate) fn by_code(from: &dyn Data, code: &str) -> sql::Result<CodeMatch> {
    // No number contains the character 0, and PostgreSQL refuses it.
    for lookup in Code::read(&code.replace('\0', "")).lookups() {
        let items: Vec<ItemId> = match lookup {
            Lookup::Isbn(isbn) => match by_isbn(from, &[isbn])?.remove(&isbn) {
                Some(offers) => return Ok(CodeMatch::Isbn(offers)),
                None => continue,
            },
            Lookup::Sku(sku) => by_sku(from, &[sku])?.into_values().flatten().take(1).collect(),
            Lookup::Id(item) => states(from, &[item])?.into_keys().collect(),
            Lookup::SkuInAnyCase(sku) => {
                all(from, BY_LOWER_SKU, [sku.to_ascii_lowercase()], |row| row.get("item").map(ItemId))?
            }
        };
        if let [item] = items[..] {
            return Ok(CodeMatch::OwnNumber(item));
        }
    }
    Ok(CodeMatch::None)
}

fn by_key<K: Ord>(rows: Vec<(K, ItemId)>) -> BTreeMap<K, BTreeSet<ItemId>> {
    let mut items: BTreeMap<K, BTreeSet<ItemId>> = BTreeMap::new();
    for (key, item) in rows {
        items.entry(key).or_default().insert(item);
    }
    items
}

/// The states, as JSON, of the relatives of `book`. If they are few, at most `limit` books of the same topic follow.
pub(crate) fn related(
    from: &dyn Data,
    book: &ItemState,
    relatives: &RelativeIds,
    limit: u32,
) -> sql::Result<Vec<String>> {
    let RelativeIds { formats, volumes, by_author } = relatives;
    let ids = [&formats[..], volumes, by_author].concat();
    let mut by_id = states(from, &ids)?;
    let mut found: Vec<String> = ids.iter().filter_map(|id| by_id.remove(id)).collect();
    let other_works = volumes.len().saturating_sub(1) + by_author.len();
    if book.topic.value.is_empty() || other_works >= MIN_RELATIVES {
        return Ok(found);
    }
    let most = found.len() + limit as usize;
    for statement in [AFTER, BEFORE] {
        let room = most - found.len();
        if room == 0 {
            break;
        }
        // Some of these may be in the result already, so `limit` rows are read although fewer are needed.
        let more = texts(from, statement, (&book.topic.value, book.id.0, limit))?;
        let more: Vec<String> = more.into_iter().filter(|state| !found.contains(state)).take(room).collect();
        found.extend(more);
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::KIND;
    use crate::store::tables::shelved::{Shelved, fields};
    use replica::Database;
    use stock::Fields;

    fn ids(states: sql::Result<Vec<String>>) -> Vec<u32> {
        let id = |state: &String| serde_json::from_str::<ItemState>(state).expect("a state").id.0;
        states.expect("can be read").iter().map(id).collect()
    }

    #[test]
    fn a_book_is_found_by_its_current_isbn_and_by_its_own_number() {
        let mut books = Shelved::new();
        let isbn = |text: &str| text.parse::<Isbn>().expect("an ISBN");
        let (one, other) = (isbn("9780306406157"), isbn("080442957X"));
        let with = |isbn| Fields { isbn: Some(isbn), ..fields("A", "B", "c") };
        books.shelve(7, with(one));
        books.shelve(8, with(one));
        assert_eq!(
            by_isbn(books.tables(), &[one, other]).expect("can be read"),
            [(one, [ItemId(7), ItemId(8)].into())].into()
        );
        books.shelve(7, with(other));
        let found = by_isbn(books.tables(), &[one, other]).expect("can be read");
        assert_eq!(found, [(one, [ItemId(8)].into()), (other, [ItemId(7)].into())].into());
        books.shelve(9, Fields { sku: Some("A-17".into()), ..with(one) });
        let skus = ["A-17", "", "a-17"].map(str::to_owned);
        assert_eq!(
            by_sku(books.tables(), &skus).expect("can be read"),
            [("A-17".to_owned(), [ItemId(9)].into())].into()
        );
    }

    #[test]
    fn few_relatives_are_followed_by_books_of_the_same_topic() {
        let mut shelved = Shelved::new();
        for (item, topic) in [(1, "t"), (2, "t"), (3, "other"), (4, "t"), (5, "t"), (6, "t")] {
            shelved.shelve(item, fields("T", "A", topic));
        }
        let of = |item, by_author: &[u32], limit| {
            let relatives =
                RelativeIds { by_author: by_author.iter().copied().map(ItemId).collect(), ..RelativeIds::default() };
            ids(related(shelved.tables(), shelved.state(item), &relatives, limit))
        };
        assert_eq!(of(5, &[3, 2], 9), [3, 2, 6, 1, 4]);
        assert_eq!(of(5, &[3, 2, 1], 9), [3, 2, 1]);
        assert_eq!(of(4, &[], 3), [5, 6, 1]);
    }

    #[test]
    fn books_in_older_data_are_found_by_isbn() {
        let directory = tempfile::tempdir().expect("a directory");
        let with_authors = Database::open(directory.path(), KIND.file, &KIND.tables[..7]).expect("opens");
        let insert = "insert into found_by (item, isbn, author) values (1, '9780306406157', 'Ada')";
        with_authors.writer.execute(insert, ()).expect("is written");
        drop(with_authors);
        let isbn: Isbn = "9780306406157".parse().expect("an ISBN");
        let database = Database::open(directory.path(), KIND.file, KIND.tables).expect("opens");
        assert_eq!(by_isbn(&database.writer, &[isbn]).expect("can be read"), [(isbn, [ItemId(1)].into())].into());
    }
}
