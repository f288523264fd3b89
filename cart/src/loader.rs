//! Fills an empty cart replica, for `bookend restore` and `bookend store copy`. The states of each object are merged.

use crate::layout_status::{Identity, LayoutEvent};
use crate::store::Store;
use ::serve::command_line::{Fatal, ReplicaConfig};
use backup::Row;
use config::Member;
use std::collections::BTreeSet;
use std::thread::JoinHandle;
use tokio::runtime::Handle;
use uuid::Uuid;
use wire::cart::{Layout, LayoutRequest, Layouts, Merge, Merged, shop_actor};

/// A cart replica that is being filled. Its methods wait, so they need a thread that may, in a runtime.
pub struct CartLoader {
    me: Identity,
    store: Store,
    writer: JoinHandle<()>,
    runtime: Handle,
}

impl CartLoader {
    /// Opens the data of the replica at `config`.
    pub fn start(config: &ReplicaConfig) -> Result<Self, Fatal> {
        let me = Identity { name: config.member.name.clone(), birth: Uuid::new_v4().to_string() };
        let actor = shop_actor(Uuid::new_v4().as_u128());
        let (store, writer) = match config.roster.store() {
            Some(address) => Store::open_shared(address, me.clone(), actor)?,
            None => Store::open(&config.paths.replica_dir(&me.name), None, me.clone(), actor)?,
        };
        Ok(Self { me, store, writer, runtime: Handle::current() })
    }

    /// Stores objects of a backup. Returns the number of those that have no usable state: one object that was damaged before the
    /// backup must not cost the whole shop.
    pub fn load_rows(&self, rows: &[Row]) -> Result<usize, Fatal> {
        let merge = |row: &Row| Some(Merge::new(row.key.parse().ok()?, serde_json::from_str(&row.value).ok()?));
        let (keys, merges): (Vec<&str>, Vec<Merge>) =
            rows.iter().filter_map(|row| Some((row.key.as_str(), merge(row)?))).unzip();
        let results = self.runtime.block_on(self.store.merge(merges)).map_err(failed)?;
        let mut unusable: BTreeSet<&str> = rows.iter().map(|row| row.key.as_str()).collect();
        for (key, _) in keys.into_iter().zip(results).filter(|(_, result)| *result == Merged::Stored) {
            unusable.remove(key);
        }
        Ok(unusable.len())
    }

    /// Stores objects of a shop that moves.
    pub(crate) fn merge(&self, merges: Vec<Merge>) -> Result<(), Fatal> {
        let results = self.runtime.block_on(self.store.merge(merges)).map_err(failed)?;
        match results.into_iter().find(|result| *result != Merged::Stored) {
            None => Ok(()),
            Some(refused) => Err(Fatal::Failed(format!("{}: an object can't be merged: {refused:?}", self.me.name))),
        }
    }

    /// Stores a first layout of the `loaded` replicas, and its change to all `members`. So the others count towards no quorum
    /// until they have their objects. Otherwise two empty replicas would answer that an account does not exist.
    pub fn found_layout(loaded: &[Self], members: &[Member]) -> Result<(), Fatal> {
        let host = |member: &Member| (member.name.to_string(), member.host.to_string());
        let is_loaded = |member: &&Member| loaded.iter().any(|loader| loader.me.name == member.name);
        let first = Layout::first(members.iter().filter(is_loaded).map(host));
        let first = Layouts::first(first, loaded.iter().map(|loader| loader.me.birth.clone()).collect());
        let Layout { holders, by, lost, .. } = Layout::first(members.iter().map(host));
        let change = (loaded.len() < members.len()).then_some(LayoutEvent::Change(LayoutRequest { holders, by, lost }));
        for loader in loaded.iter().filter(|loader| !loader.store.is_shared()) {
            for event in [LayoutEvent::Heard(first.clone())].into_iter().chain(change.clone()) {
                loader.runtime.block_on(loader.store.learn(event)).map_err(failed)?.map_err(failed)?;
            }
        }
        Ok(())
    }

    /// Checks and closes the data. Returns the number of objects.
    ///
    /// # Errors
    /// If an object differs from its digest or its indexes.
    pub fn finish(self) -> Result<usize, Fatal> {
        let checked = self.runtime.block_on(self.store.check());
        self.runtime.block_on(self.store.stop());
        // If the writer panicked, the log has the reason already.
        drop(self.writer.join());
        let (objects, differences) = checked?;
        match differences.first() {
            None => Ok(objects),
            Some(difference) => Err(Fatal::Failed(format!("{} differs after the copy: {difference}", self.me.name))),
        }
    }
}

#[expect(clippy::needless_pass_by_value, reason = "for `map_err(failed)`")]
fn failed(error: impl ToString) -> Fatal {
    Fatal::Failed(error.to_string())
}
