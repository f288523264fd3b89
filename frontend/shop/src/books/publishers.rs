//! [`Publishers`]: the addresses that staff enter once for a publisher, for books that name no manufacturer of their own.

use domain::Problem;
use records::{Edit, Kind, Store, Table};
use serde::{Deserialize, Serialize};
use std::time::Duration;
use unicode_normalization::UnicodeNormalization;

/// Each shard has room for several hundred publishers.
const SHARDS: u8 = 16;
const CONTACT: Kind<PublisherContact> = Kind::json("", "contact");
const CACHE_TIME: Duration = Duration::from_secs(10);
/// Maximum time that a book's page waits for the cart tier.
const READ_TIMEOUT: Duration = Duration::from_millis(300);

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct PublisherContact {
    /// The name as books have it.
    pub publisher: String,
    /// The manufacturer's name and postal address.
    pub address: String,
    pub email: String,
    /// The same of the responsible person, for a manufacturer outside the EU.
    pub representative: String,
}

pub struct Publishers(Table);

/// The form in which names are compared: without case, spaces and punctuation.
pub fn name_key(publisher: &str) -> String {
    publisher.nfkc().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// A name may be too long for a key.
fn record_key(name_key: &str) -> String {
    blake3::hash(name_key.as_bytes()).to_hex()[..24].to_owned()
}

impl Publishers {
    pub(crate) fn new(store: &Store) -> Self {
        Self(store.sharded_table("shop", "publishers", SHARDS))
    }

    /// Returns what was entered for a publisher. While the cart tier is down, that is what was read last.
    pub async fn find(&self, publisher: &str) -> Option<PublisherContact> {
        let key = name_key(Some(publisher).filter(|name| !name.is_empty())?);
        self.0.shard(&key).recent(CACHE_TIME, READ_TIMEOUT).await.get(&CONTACT, &record_key(&key))
    }

    pub async fn all(&self) -> Result<Vec<PublisherContact>, Problem> {
        Ok(self.0.read().await?.all(&CONTACT).into_values().collect())
    }

    /// Stores a contact, or removes it if it has no address.
    pub async fn save(&self, contact: &PublisherContact) -> Result<(), Problem> {
        let key = name_key(&contact.publisher);
        let save = |edit: &mut Edit| {
            if contact.address.is_empty() {
                edit.remove(&CONTACT, &record_key(&key));
            } else {
                edit.put(&CONTACT, &record_key(&key), contact);
            }
        };
        Ok(self.0.shard(&key).change(save).await?)
    }
}
