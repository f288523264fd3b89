//! The format of a backup: records as lines of JSON, compressed with gzip, and encrypted with age if the owner has saved a key.
//!
//! It has the journals and the few rows outside them, but no table that follows from them. So it is the same for SQLite and
//! PostgreSQL and for any number of replicas, and a migration of tables does not change it.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use config::{ClusterId, Restore};
use journal::{Heads, Run};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The version of the format of a whole backup.
pub(crate) const FORMAT: u32 = 1;
/// The version of an increment, and the latest that this program reads. It differs so that no reader takes it for a whole backup.
pub(crate) const INCREMENT_FORMAT: u32 = 2;

/// The first line.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Signature {
    pub(crate) bookend_backup: u32,
}

/// The second line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Header {
    /// When the backup was begun. It has all that the shop had confirmed before.
    pub at_ms: u64,
    /// The configuration and the secrets.
    pub files: ShopFiles,
    /// The currency, as catalogs store it.
    pub currency: Option<serde_json::Value>,
    /// The last entry of each journal in the backup.
    pub journals: BTreeMap<Part, Heads>,
    /// The replicas that could not be read. Changes that only they had are missing.
    pub missing: Vec<String>,
    /// In an increment of the off-site copy, the name of the file that it continues. It has only the later entries, and the rows
    /// that have changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous: Option<String>,
}

impl Header {
    /// Returns the id of the shop.
    pub fn shop(&self) -> Option<ClusterId> {
        self.files.secrets.get("cluster.id")?.trim().parse().ok()
    }

    /// Returns the text of [`config::Secrets::names`].
    pub fn names_secret(&self) -> &str {
        ["names.token", "cluster.token"]
            .iter()
            .find_map(|file| self.files.secrets.get(*file))
            .map_or("", |text| text.trim())
    }

    /// Returns the shop's earlier restores, oldest first.
    pub fn restores(&self) -> impl Iterator<Item = Restore> {
        self.files
            .secrets
            .get(Restore::FILE)
            .into_iter()
            .flat_map(|text| text.lines())
            .filter_map(|line| line.parse().ok())
    }

    /// Returns the time of the shop's last restore; 0 if there was none.
    pub fn generation(&self) -> u64 {
        self.restores().last().map_or(0, |restore| restore.at_ms)
    }
}

/// The files that every machine of a shop needs, by name.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShopFiles {
    /// The text of `env.cfg`.
    pub env_cfg: String,
    /// The files of the data directory with the id and the secrets.
    pub secrets: BTreeMap<String, String>,
    /// Files with a path that is relative to `env.cfg`.
    pub beside: BTreeMap<String, String>,
}

impl std::fmt::Debug for ShopFiles {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("ShopFiles")
    }
}

/// The data of a tier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Part {
    /// Orders and documents in journals; customers as rows.
    Order,
    /// Books and stock in journals; covers as rows.
    Catalog,
    /// Carts, lists, accounts and settings as rows.
    Cart,
}

/// A line after the header. All entries come before the rows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Record {
    /// The next entries of a journal.
    Entries(Part, Run),
    /// Data outside the journals. A key is repeated if replicas had different values.
    Rows(Part, Vec<Row>),
}

/// A cover, a customer, or an object of the cart tier.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Row {
    /// Its key in its table.
    pub key: String,
    /// Its text, or its bytes in Base64.
    pub value: String,
}

impl Row {
    /// Creates a row whose value is no text.
    pub fn from_bytes(key: String, bytes: &[u8]) -> Self {
        Self { key, value: STANDARD.encode(bytes) }
    }

    /// Returns the value of a row from [`Self::from_bytes`].
    pub fn bytes(&self) -> Option<Vec<u8>> {
        STANDARD.decode(&self.value).ok()
    }
}
