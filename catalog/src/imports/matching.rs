//! Finds which books of a file the shop has: by id, by the shop's own number, or by ISBN.

use book_files::FiledBook;
use cluster::Member;
use domain::{Isbn, ItemId, ItemState};
use futures::future::try_join_all;
use placement::home;
use serve::{CallError, Caller};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;
use std::time::Duration;
use wire::count::ShelfStock;
use wire::paths;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);

/// All catalog replicas of the shop.
#[derive(Clone)]
pub(super) struct Fleet {
    /// In the order of env.cfg.
    pub(super) members: Vec<Member>,
    pub(super) caller: Caller,
}

/// The book of the shop that a row is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Match {
    /// The row names this id, or a number that this book has.
    Known(ItemId),
    /// No book has the row's numbers.
    None,
    /// The row has the ISBN of this book, but the id of another one.
    Conflict(ItemId),
}

/// The books of the shop that match some rows.
#[derive(Debug, Default)]
pub(super) struct Matches {
    isbns: BTreeMap<Isbn, ItemId>,
    skus: BTreeMap<String, ItemId>,
    /// The states of books for which an ISBN alone does not decide.
    states: BTreeMap<ItemId, ItemState>,
    /// Books that the file gives an id and an ISBN.
    named: BTreeMap<Isbn, ItemId>,
}

impl Fleet {
    pub(super) fn home_of(&self, item: ItemId) -> &Member {
        let home = home::home_among(&item.key(), &self.members, |member| member.name.as_str());
        home.expect("a shop has a catalog replica")
    }

    /// Asks all replicas for the books with these keys. If they disagree, the lowest id counts, so the choice is always the same.
    async fn find<K>(&self, path: &str, keys: &BTreeSet<K>) -> Result<BTreeMap<K, ItemId>, CallError>
    where
        K: Ord + Clone + Hash + serde::Serialize + serde::de::DeserializeOwned,
    {
        let mut found: BTreeMap<K, ItemId> = BTreeMap::new();
        if keys.is_empty() {
            return Ok(found);
        }
        let calls = self.members.iter().map(|member| async move {
            let found: Result<BTreeMap<K, ItemId>, _> = self.caller.post(member, path, keys, REQUEST_TIMEOUT).await;
            found
        });
        for (key, item) in try_join_all(calls).await?.into_iter().flatten() {
            found.entry(key).and_modify(|lowest| *lowest = item.min(*lowest)).or_insert(item);
        }
        Ok(found)
    }

    /// Finds a book by the shop's own number if the fields have one, and otherwise by their ISBN.
    pub(super) async fn find_by_number(&self, fields: &stock::Fields) -> Result<Option<ItemId>, CallError> {
        Ok(match &fields.sku {
            Some(sku) => self.find(paths::READ_SKUS, &[sku.clone()].into()).await?.into_values().next(),
            None => self.find(paths::READ_ISBNS, &fields.isbn.into_iter().collect()).await?.into_values().next(),
        })
    }

    /// The states of these books at their homes. Unknown books are omitted.
    pub(super) async fn states(&self, items: &BTreeSet<ItemId>) -> Result<BTreeMap<ItemId, ItemState>, CallError> {
        let states: Vec<Vec<Option<ItemState>>> = self.read_at_homes(paths::READ_ITEMS, items).await?;
        let states = states.into_iter().flatten().flatten();
        Ok(states.filter(|state| !state.title.is_unset()).map(|state| (state.id, state)).collect())
    }

    /// The copies on the shelf of these books. Unknown books are omitted.
    pub(super) async fn shelves(&self, items: &BTreeSet<ItemId>) -> Result<BTreeMap<ItemId, ShelfStock>, CallError> {
        let shelves: Vec<BTreeMap<ItemId, ShelfStock>> = self.read_at_homes(paths::READ_SHELVES, items).await?;
        Ok(shelves.into_iter().flatten().collect())
    }

    /// Sends each home the ids of its books, and returns the responses.
    async fn read_at_homes<T: serde::de::DeserializeOwned>(
        &self,
        path: &str,
        items: &BTreeSet<ItemId>,
    ) -> Result<Vec<T>, CallError> {
        let mut homes: BTreeMap<&str, (&Member, Vec<ItemId>)> = BTreeMap::new();
        for item in items {
            let home = self.home_of(*item);
            homes.entry(home.name.as_str()).or_insert((home, Vec::new())).1.push(*item);
        }
        let requests = homes
            .into_values()
            .map(|(home, items)| async move { self.caller.post(home, path, &items, REQUEST_TIMEOUT).await });
        try_join_all(requests).await
    }

    /// Finds the books of these rows.
    pub(super) async fn matches(&self, books: &[FiledBook]) -> Result<Matches, CallError> {
        let isbns = books.iter().filter_map(|book| book.fields.isbn).collect();
        let skus = books.iter().filter(|book| book.id.is_none()).filter_map(|book| book.fields.sku.clone()).collect();
        let isbns = self.find(paths::READ_ISBNS, &isbns).await?;
        let skus = self.find(paths::READ_SKUS, &skus).await?;
        let unsure = books.iter().flat_map(|book| {
            let by_isbn = book.fields.isbn.and_then(|isbn| isbns.get(&isbn)).copied();
            let is_unsure = by_isbn.is_some() && by_isbn != book.id && (book.id.is_some() || book.fields.sku.is_some());
            [by_isbn, book.id].into_iter().flatten().filter(move |_| is_unsure)
        });
        let states = self.states(&unsure.collect()).await?;
        let named = books.iter().filter_map(|book| book.fields.isbn.zip(book.id)).collect();
        Ok(Matches { isbns, skus, states, named })
    }
}

impl Matches {
    pub(super) fn match_book(&self, book: &FiledBook) -> Match {
        let isbn = book.fields.isbn;
        let by_isbn = isbn.and_then(|isbn| self.isbns.get(&isbn)).copied();
        match (book.id, &book.fields.sku) {
            (Some(id), _) => match by_isbn.filter(|other| *other != id && !self.has_isbn(id, isbn)) {
                Some(other) => Match::Conflict(other),
                None => Match::Known(id),
            },
            (None, Some(sku)) => {
                // A known book without an SKU gets the row's SKU.
                let without =
                    by_isbn.filter(|item| self.states.get(item).is_some_and(|state| state.sku.value.is_empty()));
                self.skus.get(sku).copied().or(without).map_or(Match::None, Match::Known)
            }
            (None, None) => {
                let named = isbn.and_then(|isbn| self.named.get(&isbn)).copied();
                named.into_iter().chain(by_isbn).min().map_or(Match::None, Match::Known)
            }
        }
    }

    /// Whether the book has this ISBN already. Several books of older data may share one.
    fn has_isbn(&self, item: ItemId, isbn: Option<Isbn>) -> bool {
        self.states.get(&item).is_some_and(|state| state.isbn.value == isbn)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::item::{Register, Stamp};
    use journal::ActorId;
    use stock::Fields;

    fn row(id: Option<u32>, isbn: &str, sku: &str) -> FiledBook {
        let sku = Some(sku.to_owned()).filter(|sku| !sku.is_empty());
        FiledBook {
            id: id.map(ItemId),
            fields: Fields { isbn: isbn.parse().ok(), sku, ..Fields::default() },
            ..FiledBook::default()
        }
    }

    fn state(id: u32, isbn: &str, sku: &str) -> (ItemId, ItemState) {
        let stamp = Stamp(1, ActorId::from_bits(1));
        let isbn = Register { value: isbn.parse().ok(), stamp };
        let sku = Register { value: sku.to_owned(), stamp };
        (ItemId(id), ItemState { isbn, sku, ..ItemState::unknown(ItemId(id)) })
    }

    #[test]
    fn a_row_is_matched_by_its_id_or_its_own_number_or_its_isbn() {
        const ONE: &str = "9780306406157";
        const OTHER: &str = "9780804429573";
        let matches = Matches {
            isbns: [(ONE, 3), (OTHER, 4)].map(|(isbn, id)| (isbn.parse().expect("an ISBN"), ItemId(id))).into(),
            skus: [("A-17".to_owned(), ItemId(5))].into(),
            states: [state(3, ONE, ""), state(4, OTHER, "B-1"), state(6, ONE, "")].into(),
            named: BTreeMap::new(),
        };
        for (book, found) in [
            (row(Some(9), "", ""), Match::Known(ItemId(9))),
            (row(None, ONE, ""), Match::Known(ItemId(3))),
            (row(None, ONE, "A-17"), Match::Known(ItemId(5))),
            (row(None, ONE, "new"), Match::Known(ItemId(3))),
            (row(None, OTHER, "new"), Match::None),
            (row(Some(9), ONE, ""), Match::Conflict(ItemId(3))),
            (row(Some(6), ONE, ""), Match::Known(ItemId(6))),
            (row(None, "9780140449136", ""), Match::None),
        ] {
            assert_eq!(matches.match_book(&book), found, "{book:?}");
        }
    }
}
