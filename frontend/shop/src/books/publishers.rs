//! [`Publishers`]: the addresses that staff enter once for a publisher, for books that name no manufacturer of their own.

use crate::common::shop_object::ShopObject;
use crdt::{Line, Lines};
use domain::Problem;
use futures::future::try_join_all;
use serde::{Deserialize, Serialize};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};
use tier_clients::objects::Objects;
use unicode_normalization::UnicodeNormalization;

/// The objects of the cart tier among which they are divided. Each has room for several hundred.
const PARTS: u8 = 16;
const FIELD: &str = "contact";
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

struct Part {
    object: ShopObject,
    cache: Mutex<Option<(Instant, Arc<Lines>)>>,
}

pub struct Publishers(Vec<Part>);

/// The form in which names are compared: without case, spaces and punctuation.
pub fn name_key(publisher: &str) -> String {
    publisher.nfkc().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

impl Publishers {
    pub(crate) fn new(objects: &Objects) -> Self {
        Self(
            (0..PARTS)
                .map(|part| Part {
                    object: ShopObject::new(objects.clone(), &format!("publishers-{part}")),
                    cache: Mutex::default(),
                })
                .collect(),
        )
    }

    fn place(&self, publisher: &str) -> (&Part, String) {
        let hash = blake3::hash(name_key(publisher).as_bytes());
        (&self.0[usize::from(hash.as_bytes()[0] % PARTS)], hash.to_hex()[..24].to_owned())
    }

    /// Returns what was entered for a publisher. While the cart tier is down, that is what was read last.
    pub async fn find(&self, publisher: &str) -> Option<PublisherContact> {
        let (part, item) = self.place(Some(publisher).filter(|name| !name.is_empty())?);
        let cached = part.cache.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let lines = match cached {
            Some((read_at, lines)) if read_at.elapsed() < CACHE_TIME => lines,
            outdated => {
                let fresh = tokio::time::timeout(READ_TIMEOUT, part.object.lines()).await.ok().and_then(Result::ok);
                part.remember(fresh.map(Arc::new).or(outdated.map(|(_, lines)| lines)).unwrap_or_default())
            }
        };
        read(lines.get(&item)?)
    }

    pub async fn all(&self) -> Result<Vec<PublisherContact>, Problem> {
        let parts = try_join_all(self.0.iter().map(|part| part.object.lines())).await?;
        Ok(parts.iter().flat_map(Lines::values).filter_map(read).collect())
    }

    /// Stores a contact, or removes it if it has no address.
    pub async fn save(&self, contact: &PublisherContact) -> Result<(), Problem> {
        let (part, item) = self.place(&contact.publisher);
        let line =
            Line { fields: [(FIELD.to_owned(), serde_json::json!(contact).to_string())].into(), ..Line::from_count(1) };
        let mut saved = Lines::new();
        part.object
            .change(|lines| {
                if contact.address.is_empty() {
                    lines.remove(&item);
                } else {
                    lines.insert(item, line);
                }
                saved.clone_from(lines);
            })
            .await?;
        part.remember(Arc::new(saved));
        Ok(())
    }
}

impl Part {
    fn remember(&self, lines: Arc<Lines>) -> Arc<Lines> {
        *self.cache.lock().unwrap_or_else(PoisonError::into_inner) = Some((Instant::now(), Arc::clone(&lines)));
        lines
    }
}

fn read(line: &Line) -> Option<PublisherContact> {
    serde_json::from_str(line.fields.get(FIELD)?).ok()
}
