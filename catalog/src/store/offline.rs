//! The data of a replica on this machine, read without the replica.

use super::tables::check::{self, CheckReport};
use super::tables::{books, stranded};
use super::{KIND, UnpackedOrders};
use domain::ItemId;
use journal::ActorId;
use replica::{DataPlace, Fact, OfflineReader, ReadError};
use serve::command_line::{Fatal, ReplicaConfig};
use std::collections::BTreeMap;
use wire::count::ShelfStock;
use wire::currency::ShopCurrency;

/// The data of a replica, whether it runs or not. Nothing can be written.
pub(crate) struct OfflineData(OfflineReader);

impl OfflineData {
    /// Whether there is any data.
    pub(crate) fn exists(config: &ReplicaConfig) -> bool {
        config.roster.store().is_some() || KIND.path(config).exists()
    }

    /// Opens the data.
    ///
    /// # Errors
    /// [`Fatal::Failed`] if it can't be read, or does not exist.
    pub(crate) fn open(config: &ReplicaConfig) -> Result<Self, Fatal> {
        Ok(Self(KIND.read_only(config)?))
    }

    /// Opens the data at this place.
    pub(crate) fn at(place: &DataPlace) -> Result<Self, Fatal> {
        Ok(Self(place.read_only()?))
    }

    /// The currency of the shop, if one is recorded.
    pub(crate) fn currency(&self) -> Result<Option<ShopCurrency>, ReadError> {
        Ok(self.0.read(|data| Fact::Currency.read(data))?)
    }

    /// Whether the shop has sold anything.
    pub(crate) fn has_sales(&self) -> Result<bool, ReadError> {
        Ok(self.0.read(stranded::has_sales)?)
    }

    /// The states of at most `limit` books with ids above `after`, by id.
    pub(crate) fn books_after(&self, after: Option<ItemId>, limit: u32) -> Result<Vec<String>, ReadError> {
        Ok(self.0.read(|data| books::of_spelling(data, None, after, limit))?)
    }

    /// The copies on the shelf of these books.
    pub(crate) fn shelves(
        &self,
        unpacked: &mut UnpackedOrders,
        items: &[ItemId],
    ) -> Result<BTreeMap<ItemId, ShelfStock>, ReadError> {
        self.0.snapshot(|data| unpacked.shelves(data, items))
    }

    /// The actor of the data; `None` for a copy that no replica has started on.
    pub(crate) fn actor(&self) -> Result<Option<ActorId>, ReadError> {
        Ok(self.0.read(stranded::written_by)?)
    }

    /// Compares the tables with the journals.
    pub(crate) fn check(&self) -> Result<CheckReport, ReadError> {
        self.0.snapshot(check::check)
    }
}
