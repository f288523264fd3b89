//! Stores the shop's own data in the cart tier: settings, staff, accounts, pages, discount codes and more.
//!
//! A [`Table`] has records by key, sets of texts, and texts with versions. A [`Kind`] says how one type of record is stored in it,
//! so a service writes `table.put(&CODE, name, &code)`. [`Files`] has what is too large for a record.
//!
//! **A write touches only its own key.** Suppose one person lowers a discount code while another, at a frontend that has not seen
//! this yet, saves a second code. The second write says nothing about the first code, so both edits stay when the replicas merge.
//! Of two writes to the same key, the later one wins. A `put` wins over a removal that had not seen it.
//!
//! **Quorums.** [`Table::read`] and [`Table::change`] work as long as one replica responds. A decision that an outdated replica must
//! not influence uses [`Table::certain`], and the writes that it has to see use [`Table::with_quorum`].

mod contents;
mod files;
mod kind;
mod old_formats;
mod shard;
mod table;
mod texts;

use domain::{Problem, ProblemKind};
use serve::KeyedLock;
use tier_clients::objects::{Listing, Objects};
use wire::cart::Key;

pub use contents::{Contents, Edit};
pub use files::Files;
pub use kind::{Fields, Kind, Record};
pub use table::Table;
pub use texts::{MAX_TEXT_BYTES, Versions};
pub use tier_clients::objects::ObjectsError;

/// Why a table was not changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StoreError {
    #[error(transparent)]
    Objects(#[from] ObjectsError),
    /// Some replicas have stored the change, but fewer than the table needs.
    #[error("no quorum has confirmed the write")]
    NoQuorum,
    /// The table would exceed this limit.
    #[error("{0}")]
    TooLarge(String),
}

impl From<StoreError> for Problem {
    fn from(error: StoreError) -> Self {
        match error {
            StoreError::Objects(ObjectsError::None) => Self::definite(
                ProblemKind::NoCarts,
                "Settings and staff are stored by cart replicas. Add some to env.cfg.",
            ),
            StoreError::Objects(error) => error.into(),
            StoreError::NoQuorum => ObjectsError::Uncertain.into(),
            StoreError::TooLarge(limit) => {
                Self::definite(ProblemKind::TooLarge, "This list of the shop is full.").because(limit)
            }
        }
    }
}

/// The tables in the cart tier. Clones share all state.
#[derive(Clone)]
pub struct Store {
    objects: Objects,
    /// The changes of a table run one after the other, so each one sees those that this frontend has made before.
    turns: KeyedLock<Key>,
}

impl Store {
    pub fn new(objects: Objects) -> Self {
        Self { objects, turns: KeyedLock::default() }
    }

    /// Whether the shop has no cart replicas. Its tables are then empty, and can't be changed.
    pub fn is_none(&self) -> bool {
        self.objects.is_none()
    }

    /// Returns the table `<group>/<name>`, which has room for 1,000 records or 512 KiB.
    ///
    /// # Panics
    /// If that is no valid key. Hash what a user has typed before it becomes a name.
    pub fn table(&self, group: &str, name: impl std::fmt::Display) -> Table {
        let key = key(group, name);
        Table::new(self.clone(), key.clone(), [key])
    }

    /// Like [`Self::table`], with `shards` times the room. The number of shards is part of the stored format.
    pub fn sharded_table(&self, group: &str, name: &str, shards: u8) -> Table {
        Table::new(self.clone(), key(group, name), (0..shards).map(|shard| key(group, format!("{name}-{shard}"))))
    }

    /// Returns some names of the tables of a group, and the key after which the next ones begin.
    pub async fn names(&self, group: &str, after: Option<&Key>) -> Result<(Vec<String>, Option<Key>), ObjectsError> {
        let page = self.objects.list(Listing::Kind(group), after).await?;
        let names = page.keys.iter().map(Key::name).filter(|name| !name.ends_with(shard::SUCCESSOR));
        Ok((names.map(String::from).collect(), page.next))
    }
}

fn key(group: &str, name: impl std::fmt::Display) -> Key {
    Key::from_parts(group, name).expect("the names of tables are short and visible")
}
