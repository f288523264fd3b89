//! Fills an empty cart replica, for `bookend restore` and `bookend store copy`. The states of each object are merged.

use crate::layout_status::{Identity, LayoutEvent};
use crate::store::Store;
use ::serve::command_line::{Fatal, ReplicaConfig};
use backup::Row;
use cluster::Member;
use std::thread::JoinHandle;
use tokio::runtime::Handle;
use uuid::Uuid;
use wire::cart::{Layout, Layouts, Merge, Merged, shop_actor};

/// A cart replica that is being filled. Its methods wait, so they need a thread that may, in a runtime.
pub struct CartLoader {
    me: Identity,
    store: Store,
    writer: JoinHandle<()>,
    runtime: Handle,
}

impl CartLoader {
    /// Opens the data of the replica at `config`.
    ///
    /// # Errors
    /// If it can't be opened.
    pub fn start(config: &ReplicaConfig) -> Result<Self, Fatal> {
        let me = Identity { name: config.member.name.clone(), birth: Uuid::new_v4().to_string() };
        let actor = shop_actor(Uuid::new_v4().as_u128());
        let (store, writer) = match config.roster.store() {
            Some(address) => Store::open_shared(address, me.clone(), actor)?,
            None => Store::open(&config.paths.replica_dir(&me.name), None, me.clone(), actor)?,
        };
        Ok(Self { me, store, writer, runtime: Handle::current() })
    }

    /// Stores objects of a backup.
    ///
    /// # Errors
    /// If they can't be read or written.
    pub fn load_rows(&self, rows: &[Row]) -> Result<(), Fatal> {
        let merge = |row: &Row| Some(Merge::new(row.key.parse().ok()?, serde_json::from_str(&row.value).ok()?));
        let unreadable = "a cart, list or account can't be read: if a later version of Bookend wrote it, use that";
        self.merge(rows.iter().map(merge).collect::<Option<_>>().ok_or_else(|| Fatal::Failed(unreadable.into()))?)
    }

    pub(crate) fn merge(&self, merges: Vec<Merge>) -> Result<(), Fatal> {
        let results =
            self.runtime.block_on(self.store.merge(merges)).map_err(|error| Fatal::Failed(error.to_string()))?;
        match results.into_iter().find(|result| *result != Merged::Stored) {
            None => Ok(()),
            Some(refused) => Err(Fatal::Failed(format!("{}: an object can't be merged: {refused:?}", self.me.name))),
        }
    }

    /// Stores the first layout of all `members`, with the `loaded` replicas as its only founders. The others then count towards no
    /// quorum until they have the objects. Without it, two empty replicas would answer that an account does not exist.
    ///
    /// # Errors
    /// If it can't be written.
    pub fn found_layout(loaded: &[Self], members: &[Member]) -> Result<(), Fatal> {
        let layout = Layout::first(members.iter().map(|member| (member.name.to_string(), member.ip.to_string())));
        let layouts = Layouts::first(layout, loaded.iter().map(|loader| loader.me.birth.clone()).collect());
        for loader in loaded.iter().filter(|loader| !loader.store.is_shared()) {
            let learnt = loader.runtime.block_on(loader.store.learn(LayoutEvent::Heard(layouts.clone())));
            learnt
                .map_err(|error| Fatal::Failed(error.to_string()))?
                .map_err(|error| Fatal::Failed(error.to_string()))?;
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
