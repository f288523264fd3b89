//! The table of sales tax by ZIP code. It is a stored file, which [`Setting::ZipTable`] names.
//!
//! Each frontend reads it once and keeps it with the settings, so a checkout makes no call for it.

use crate::{Setting, ShopSettings};
use pricing::ZipRates;
use records::{Files, ObjectsError, Store, StoreError};

/// Maximum rows of a table. The United States have about 42,000 codes.
pub const MAX_CODES: usize = 100_000;

/// The present and earlier tables.
pub struct ZipTables(Files);

impl ZipTables {
    pub(crate) fn new(store: &Store) -> Self {
        Self(Files::new(store, "zip"))
    }

    /// Stores a table, and returns its name. It applies only once the settings name it.
    pub async fn store(&self, rates: &ZipRates) -> Result<String, StoreError> {
        self.0.write(rates.to_string().as_bytes()).await
    }

    /// Returns the table with this name; `None` if the shop has no such table.
    pub async fn load(&self, name: &str) -> Result<Option<ZipRates>, ObjectsError> {
        let file = self.0.read(name).await?;
        Ok(file.and_then(|file| ZipRates::from_stored(str::from_utf8(&file).ok()?)))
    }
}

impl ShopSettings {
    /// Whether the settings name a table that the cart replicas no longer have. The rates of the states apply meanwhile.
    pub fn has_lost_zip_table(&self) -> bool {
        !self.loaded_zip_table.is_empty() && self.pricing.zip_rates.is_empty()
    }

    /// Whether the settings name a table, and this frontend has not read any. An earlier table stays in force until then.
    pub(crate) fn awaits_zip_table(&self) -> bool {
        !self.text(Setting::ZipTable).is_empty() && self.loaded_zip_table.is_empty()
    }
}
