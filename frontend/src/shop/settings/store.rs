//! Reads and writes the object with the shop's settings and staff, and keeps its last state.

use super::{Setting, ShopSettings, record};
use crate::tiers::objects::{Author, Objects, ObjectsError, counters, empty_map};
use crdt::{CounterMap, EditError, Object};
use domain::Problem;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use wire::cart::Key;

/// Time between two reads. A change made at another frontend is visible here after at most this time.
const REFRESH_INTERVAL: Duration = Duration::from_secs(3);

/// Why the settings can't be changed.
#[derive(Debug, thiserror::Error)]
pub enum ChangeError {
    /// The cart tier can't store them.
    #[error(transparent)]
    Objects(#[from] ObjectsError),
    /// The object can't be edited.
    #[error(transparent)]
    Edit(#[from] EditError),
}

impl From<ChangeError> for Problem {
    fn from(why: ChangeError) -> Self {
        match why {
            ChangeError::Objects(ObjectsError::None) => {
                Self::definite(404, "no-carts", "Settings and staff are stored by cart replicas. Add some to env.cfg.")
            }
            ChangeError::Objects(why) => why.into(),
            ChangeError::Edit(why) => Self::definite(500, "internal", format!("Nothing was saved: {why}.")),
        }
    }
}

/// The settings as this frontend knows them.
pub struct SettingsStore {
    objects: Objects,
    /// The merge of all states that were read, so that an outdated replica can't undo a change. `None` before the first read.
    known: watch::Sender<Option<(Object, Arc<ShopSettings>)>>,
}

impl SettingsStore {
    /// Settings that are stored in `objects`. They are empty until [`refresh`](Self::refresh).
    pub fn new(objects: Objects) -> Self {
        Self { objects, known: watch::Sender::default() }
    }

    /// The last known settings, for pages.
    pub fn current(&self) -> Arc<ShopSettings> {
        self.known.borrow().as_ref().map(|(_, settings)| settings.clone()).unwrap_or_default()
    }

    /// The last known settings, for orders, invoices and mails, which must not take unread settings for empty ones.
    ///
    /// # Errors
    /// [`ObjectsError`] if this frontend has never read them, and can't now.
    pub async fn loaded(&self) -> Result<Arc<ShopSettings>, ObjectsError> {
        let is_loaded = || self.objects.is_none() || self.known.borrow().is_some();
        if !is_loaded() {
            self.refresh().await;
        }
        if is_loaded() { Ok(self.current()) } else { Err(ObjectsError::Unreachable) }
    }

    /// Reads the settings periodically. Never returns, unless the shop has no carts.
    pub async fn keep_current(&self) {
        while !self.objects.is_none() {
            tokio::time::sleep(REFRESH_INTERVAL).await;
            self.refresh().await;
        }
    }

    /// Reads the settings. Keeps the last state if they can't be read.
    pub async fn refresh(&self) {
        match self.objects.see(&key()).await {
            Ok(seen) if seen.quorum || seen.object.is_some() => self.merge(&seen.object.unwrap_or_else(empty_map)),
            _ => tracing::debug!("the settings of the shop can't be read"),
        }
    }

    fn merge(&self, read: &Object) {
        self.known.send_modify(|known| {
            let (object, settings) = known.get_or_insert_with(|| (empty_map(), Arc::default()));
            if object == read || object.merge(read).is_err() {
                return;
            }
            match ShopSettings::read(record::texts(Some(object))) {
                Ok(read) => *settings = Arc::new(read),
                // Another version of the program may have written them.
                Err(errors) => {
                    tracing::warn!(?errors, "the settings of the shop are not valid here; the last ones stay");
                }
            }
        });
    }

    /// Changes settings. Only those whose text differs are written, so that concurrent changes of others remain.
    ///
    /// # Errors
    /// [`ChangeError`] if the change was not stored, or the result is unknown.
    pub async fn change(&self, wanted: &ShopSettings) -> Result<(), ChangeError> {
        let before = self.current();
        let mut changed = Setting::ALL.into_iter().filter(|setting| wanted.text(*setting) != before.text(*setting));
        self.edit(|map, Author { actor, stamp }| {
            changed.try_for_each(|setting| record::write(map, actor, stamp, setting, wanted.text(setting)))
        })
        .await
    }

    /// Calls `look` with the last known object.
    pub(crate) fn inspect<T>(&self, look: impl FnOnce(&CounterMap) -> Option<T>) -> Option<T> {
        match &*self.known.borrow() {
            Some((Object::Counters(map), _)) => look(map),
            _ => None,
        }
    }

    /// Changes the object.
    pub(crate) async fn edit(
        &self,
        edit: impl FnOnce(&mut CounterMap, Author) -> Result<(), EditError>,
    ) -> Result<(), ChangeError> {
        let edit = |object: &mut Object, author: Author| Ok::<_, ChangeError>(edit(counters(object)?, author)?);
        self.merge(&self.objects.change(&key(), empty_map, edit).await?.object);
        Ok(())
    }
}

fn key() -> Key {
    Key::of("shop", "settings").unwrap_or_else(|_| unreachable!("a kind and a visible name are a key"))
}
