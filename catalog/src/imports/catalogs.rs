//! What an import reads from the catalog replicas. The stand-in of a stopped one answers in its place.

use config::Member;
use domain::{IdempotencyKey, ItemId, ItemState, offers};
use futures::future::try_join_all;
use placement::home;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serve::stand_in::{CatalogRouter, Target};
use serve::{CallError, Caller};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;
use std::time::Duration;
use wire::change::Writers;
use wire::count::{BookedQuery, ShelfStock};
use wire::paths;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);

/// All catalog replicas of the shop.
#[derive(Clone)]
pub(super) struct Catalogs {
    /// In the order of env.cfg.
    pub(super) members: Vec<Member>,
    pub(super) caller: Caller,
    pub(super) router: CatalogRouter,
}

impl Catalogs {
    pub(super) fn home_of(&self, item: ItemId) -> &Member {
        let home = home::home_among(&item.key(), &self.members, |member| member.name.as_str());
        home.expect("a shop has a catalog replica")
    }

    /// Reads from a catalog, or from its stand-in. Returns the one that answered.
    pub(super) async fn get<T: DeserializeOwned>(&self, from: &Member, path: &str) -> Result<(Member, T), CallError> {
        self.router.call(from, |to| async move { self.caller.get(&to.member, path, REQUEST_TIMEOUT).await }).await
    }

    /// Sends a request that any catalog can answer to this one, or to its stand-in.
    pub(super) async fn post<T: DeserializeOwned>(
        &self,
        to: &Member,
        path: &str,
        body: &(impl Serialize + Sync),
    ) -> Result<T, CallError> {
        let post = |to: Target| async move { self.caller.post(&to.member, path, body, REQUEST_TIMEOUT).await };
        Ok(self.router.call(to, post).await?.1)
    }

    /// Sends a change that belongs to `home`.
    pub(super) async fn change_at<T: DeserializeOwned>(
        &self,
        home: &Member,
        path: &str,
        body: &(impl Serialize + Sync),
    ) -> Result<T, CallError> {
        let post =
            |to: Target| async move { self.caller.post(&to.member, &to.path(path), body, REQUEST_TIMEOUT).await };
        Ok(self.router.call(home, post).await?.1)
    }

    /// Asks all replicas for the books with these keys.
    pub(super) async fn find<K>(
        &self,
        path: &str,
        keys: &BTreeSet<K>,
    ) -> Result<BTreeMap<K, BTreeSet<ItemId>>, CallError>
    where
        K: Ord + Clone + Hash + Serialize + DeserializeOwned + Sync,
    {
        let mut found: BTreeMap<K, BTreeSet<ItemId>> = BTreeMap::new();
        if keys.is_empty() {
            return Ok(found);
        }
        let calls = self.members.iter().map(|member| self.post::<BTreeMap<K, BTreeSet<ItemId>>>(member, path, keys));
        for (key, items) in try_join_all(calls).await?.into_iter().flatten() {
            found.entry(key).or_default().extend(items);
        }
        Ok(found)
    }

    /// Finds a book by the shop's own number if the fields have one, and otherwise the new book with their ISBN.
    pub(super) async fn find_by_number(&self, fields: &stock::Fields) -> Result<Option<ItemId>, CallError> {
        if let Some(sku) = &fields.sku {
            return Ok(self.find(paths::READ_SKUS, &[sku.clone()].into()).await?.into_values().flatten().next());
        }
        let offers = self.find(paths::READ_ISBNS, &fields.isbn.into_iter().collect()).await?;
        let offers = self.states(&offers.into_values().flatten().collect()).await?;
        Ok(offers::new_book(offers.values()).map(|book| book.id))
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

    /// Who gave the fields of these books their values.
    pub(super) async fn writers(&self, items: &BTreeSet<ItemId>) -> Result<BTreeMap<ItemId, Writers>, CallError> {
        let writers: Vec<BTreeMap<ItemId, Writers>> = self.read_at_homes(paths::READ_WRITERS, items).await?;
        Ok(writers.into_iter().flatten().collect())
    }

    /// The books for which this count is booked already.
    pub(super) async fn booked_counts(
        &self,
        key: &IdempotencyKey,
        counted: &BTreeMap<ItemId, u64>,
    ) -> Result<BTreeSet<ItemId>, CallError> {
        let query = BookedQuery { key: key.clone(), counted: counted.clone() };
        let calls = self.members.iter().map(|member| self.post(member, paths::READ_BOOKED_COUNTS, &query));
        let booked: Vec<Vec<ItemId>> = try_join_all(calls).await?;
        Ok(booked.into_iter().flatten().collect())
    }

    /// Sends each home the ids of its books, and returns the responses.
    async fn read_at_homes<T: DeserializeOwned>(
        &self,
        path: &str,
        items: &BTreeSet<ItemId>,
    ) -> Result<Vec<T>, CallError> {
        let mut homes: BTreeMap<&str, (&Member, Vec<ItemId>)> = BTreeMap::new();
        for item in items {
            let home = self.home_of(*item);
            homes.entry(home.name.as_str()).or_insert((home, Vec::new())).1.push(*item);
        }
        let requests = homes.into_values().map(|(home, items)| async move { self.post(home, path, &items).await });
        try_join_all(requests).await
    }
}
