//! The data of a cart replica: [`Store`] reads objects, and writes them in batches.
//!
//! No other module of the tier knows the database, whose SQL is in [`tables`]. Another engine has to pass the tests in
//! `conformance`.

mod check;
#[cfg(test)]
mod conformance;
mod engine;
mod tables;
mod writer;

use crate::layout_status::LayoutStatus;
use crdt::Object;
use replica::ReadError;
use serve::command_line::{Fatal, ReplicaConfig};
use std::collections::BTreeSet;
use wire::cart::{DeleteRequest, Digest, Key, Merge, ObjectDigests};

pub use tables::KIND;
pub(crate) use writer::Store;

/// Reads committed data. Each method sees one snapshot, and fails with [`ReadError`] if the data can't be read.
impl Store {
    /// The data for backups.
    pub(crate) fn exporter(&self) -> replica::Exporter {
        replica::Exporter { kind: KIND, readers: self.readers().clone() }
    }

    pub(crate) async fn object(&self, key: Key) -> Result<Option<(Object, Digest)>, ReadError> {
        self.readers().read(move |data| tables::load(data, &key)).await
    }

    /// The objects with these keys, in their order.
    pub(crate) async fn objects(&self, keys: Vec<Key>) -> Result<Vec<Option<Object>>, ReadError> {
        self.readers().read(move |data| tables::load_all(data, &keys)).await
    }

    /// The digests of the objects in one bucket.
    pub(crate) async fn bucket(&self, bucket: u16) -> Result<ObjectDigests, ReadError> {
        self.readers().read(move |data| tables::bucket(data, bucket)).await
    }

    /// Carts that have been empty since `before_ms` or longer, the longest first.
    pub(crate) async fn empty_since(&self, before_ms: u64) -> Result<Vec<DeleteRequest>, ReadError> {
        self.readers().read(move |data| tables::empty_since(data, before_ms)).await
    }

    /// At most `limit` carts after the key `after` that contain a book of this category, by key.
    pub(crate) async fn of_category(&self, category: String, after: String, limit: u32) -> Result<Vec<Key>, ReadError> {
        self.readers().read(move |data| tables::of_category(data, &category, &after, limit)).await
    }

    /// Compares all objects with their digests and indexes. Returns their number, and the differences.
    pub(crate) async fn check(&self) -> Result<(usize, Vec<String>), ReadError> {
        self.readers().read(check::compare).await
    }

    /// At most `limit` objects of one kind after the key `after`, by key.
    pub(crate) async fn of_kind(&self, kind: String, after: String, limit: u32) -> Result<Vec<Key>, ReadError> {
        self.readers().read(move |data| tables::of_kind(data, &kind, &after, limit)).await
    }
}

/// The replicas that have objects, as far as this database knows.
pub(crate) fn holders(from: &dyn sql::Data) -> Result<BTreeSet<String>, Fatal> {
    let layout_status = tables::layout_status(from).map_err(ReadError::from)?;
    let layouts = layout_status.iter().map(LayoutStatus::layouts);
    Ok(layouts.flat_map(|layouts| layouts.now().holders.keys().cloned()).collect())
}

/// Calls `merge` with all objects in this database, a few at a time.
pub(crate) fn each_part(from: &dyn sql::Data, merge: impl FnMut(Vec<Merge>) -> Result<(), Fatal>) -> Result<(), Fatal> {
    let (mut merge, mut after) = (merge, String::new());
    loop {
        let page = tables::page(from, &after).map_err(ReadError::from)?;
        let Some(last) = page.last() else { return Ok(()) };
        after = last.key.to_string();
        merge(page.into_iter().map(|stored| Merge::new(stored.key, stored.object)).collect())?;
    }
}

/// Checks the objects of a replica on this machine, whether it runs or not: their number, and the differences.
pub(crate) fn check_offline(config: &ReplicaConfig) -> Result<(usize, Vec<String>), Fatal> {
    Ok(KIND.read_only(config)?.snapshot(check::compare)?)
}
