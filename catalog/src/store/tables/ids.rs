//! The ids of all books, for clients that list the whole shop range by range.
//!
//! Reads `found_by`, which has one short row for each book with a title. The index of topics tells which are archived.

use domain::ItemId;
use sql::{Data, all, first, only};

const IDS: &str = "select item from found_by where item >= ?1 and item < ?2
    and not exists (select 1 from item where topic = '' and id = found_by.item) order by found_by.item";
const AFTER: &str = "select item from found_by where item > ?1 order by item limit ?2";
const NEXT: &str = "select item from found_by where item >= ?1
    and not exists (select 1 from item where topic = '' and id = found_by.item) order by found_by.item limit 1";
const LAST: &str = "select max(item) as item from found_by";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[IDS, AFTER, NEXT, LAST];

/// The ids of the offered books from `least` up to but not including `below`, in order.
pub(crate) fn ids(from: &dyn Data, least: u64, below: u64) -> sql::Result<Vec<ItemId>> {
    let end = |id: u64| i64::try_from(id).unwrap_or(i64::MAX);
    all(from, IDS, (end(least), end(below)), |row| row.get("item").map(ItemId))
}

/// The ids of the next `most` books after `after`, or of the first ones, in order.
pub(crate) fn ids_after(from: &dyn Data, after: Option<ItemId>, most: usize) -> sql::Result<Vec<ItemId>> {
    let after = after.map_or(-1, |id| i64::from(id.0));
    all(from, AFTER, (after, i64::try_from(most).unwrap_or(i64::MAX)), |row| row.get("item").map(ItemId))
}

/// The highest id of any book.
pub(crate) fn last_id(from: &dyn Data) -> sql::Result<Option<ItemId>> {
    let last: Option<u32> = only(from, LAST, (), |row| row.get("item"))?;
    Ok(last.map(ItemId))
}

/// Divides all ids into ranges of `size`, and returns the numbers of the first `most` ranges that contain an offered book, from 0.
/// Each range costs one index lookup, however many books it contains.
pub(crate) fn ranges(from: &dyn Data, size: u32, most: usize) -> sql::Result<Vec<u32>> {
    let (mut found, mut least) = (Vec::new(), 0);
    while found.len() < most {
        let next: Option<u32> = first(from, NEXT, [i64::try_from(least).unwrap_or(i64::MAX)], |row| row.get("item"))?;
        let Some(id) = next else { break };
        let range = id / size;
        found.push(range);
        least = (u64::from(range) + 1) * u64::from(size);
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::tables::shelved::{Shelved, fields};
    use stock::Op;

    #[test]
    fn ranges_with_books_are_found_and_books_without_a_title_are_omitted() {
        let mut books = Shelved::new();
        for item in [0, 9, 10, 25, u32::MAX] {
            books.shelve(item, fields("T", "", "t"));
        }
        books.apply(Op::Mint { item: ItemId(77), n: 1, reference: "only units".into(), provenance: None });
        let found = |least, below| ids(books.tables(), least, below).expect("reads");
        assert_eq!(found(0, 10), [ItemId(0), ItemId(9)]);
        assert_eq!(found(70, 80), []);
        assert_eq!(found(4_294_967_290, 5_000_000_000), [ItemId(u32::MAX)]);
        let after = |after, most| ids_after(books.tables(), after, most).expect("reads");
        assert_eq!(after(None, 2), [ItemId(0), ItemId(9)]);
        assert_eq!(after(Some(ItemId(25)), 2), [ItemId(u32::MAX)]);
        let cut = |most| ranges(books.tables(), 10, most).expect("reads");
        assert_eq!(cut(100), [0, 1, 2, u32::MAX / 10]);
        assert_eq!(cut(2), [0, 1]);
    }
}
