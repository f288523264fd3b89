//! The steps around `bookend restore`, which ensure that it destroys no shop, and that no replica starts with a part of a backup.
//!
//! The catalogs' place is the first to be marked as unfinished, and the last to lose the mark. While it has the mark, nothing was
//! sold, so the next restore may discard the data of all tiers.

use crate::admission::{Standing, fingerprint};
use crate::facts::Fact;
use crate::{DataPlace, Kind};
use config::{Paths, StoreAddress, Tier, Token};
use serve::command_line::Fatal;
use std::fs;

/// The places that a restore fills. Its methods wait, so they need a thread that may, in a runtime.
pub struct RestoreTarget {
    /// With the catalogs' first.
    places: Vec<DataPlace>,
    /// The data that is there, also of replicas that get none now.
    leftovers: Vec<DataPlace>,
}

impl RestoreTarget {
    /// The target of a restore that discards all data in `store`, or else in the data directory.
    pub fn replacing(mut places: Vec<DataPlace>, kinds: &[Kind], paths: &Paths, store: Option<&StoreAddress>) -> Self {
        places.sort_by_key(|place| place.kind.tier != Tier::Catalog);
        Self { places, leftovers: kinds.iter().flat_map(|kind| DataPlace::all(*kind, paths, store)).collect() }
    }

    /// Checks that it would discard no shop. Changes nothing.
    ///
    /// # Errors
    /// [`Fatal::Usage`] if a tier has data, or the error of reading it.
    pub fn check_empty(&self) -> Result<(), Fatal> {
        let store = self.places.iter().find_map(|place| place.store.as_ref());
        let (mut in_use, mut is_interrupted) = (Vec::new(), false);
        for place in &self.leftovers {
            let standing = match place.read(|data| Standing::read(place.kind, data, None)) {
                Err(error) if store.is_some() => return Err(error),
                // A damaged file may be all that is left of something.
                Err(_) => Standing { has_rows: true, ..Standing::default() },
                Ok(standing) => standing,
            };
            is_interrupted |= standing.is_unfinished_restore && place.kind.tier == Tier::Catalog;
            if standing.has_rows {
                in_use.push(format!("  {place}\n"));
            }
        }
        if !in_use.is_empty() && !is_interrupted {
            let advice = match store {
                Some(_) => "Restore into an empty database: create one, and name it with --store",
                None => "Restore in an empty folder, or move the data directory away first",
            };
            let in_use = in_use.concat();
            return Err(Fatal::Usage(format!("a restore would replace existing data:\n{in_use}{advice}")));
        }
        Ok(())
    }

    /// Discards the leftovers, and marks the places as unfinished.
    ///
    /// # Errors
    /// If a place can't be written. It is safe to try again.
    pub fn begin(&self) -> Result<(), Fatal> {
        let (catalogs, others): (Vec<_>, Vec<_>) =
            self.leftovers.iter().partition(|place| place.kind.tier == Tier::Catalog);
        for place in others.into_iter().chain(catalogs) {
            if let Some(aside) = place.vacate()? {
                fs::remove_dir_all(&aside).map_err(|error| Fatal::Failed(format!("{}: {error}", aside.display())))?;
            }
        }
        self.places.iter().try_for_each(|place| place.open()?.with(|data| Fact::UnfinishedRestore.write(data, &true)))
    }

    /// Records the secret of the data, and removes the marks. Call it when all tiers are loaded.
    ///
    /// # Errors
    /// If a place can't be written. Then the restore has to be repeated.
    pub fn finish(&self, secret: &Token) -> Result<(), Fatal> {
        self.places.iter().rev().try_for_each(|place| {
            let data = place.open()?;
            place.record_owner(&data, &fingerprint(secret))?;
            data.with(|data| Fact::UnfinishedRestore.remove(data))
        })
    }
}
