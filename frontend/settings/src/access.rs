//! Whether the shop is public, and who may buy without naming a customer.
//!
//! Anonymous purchases go on while the cart replicas, which have the settings, are down. So a frontend keeps these two facts in a
//! file, and a restart during such an outage doesn't open the shop to everyone.

use crate::{EVERYONE, Setting, SettingTexts, ShopSettings};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serve::ShopUrl;
use std::path::PathBuf;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Access {
    /// Whether the desk has a web address other than loopback.
    has_public_url: bool,
    /// The owner's choice of [`Setting::OpenPurchases`], if they have made one.
    has_open_purchases: Option<bool>,
}

impl Access {
    pub(crate) fn from_texts(texts: &SettingTexts) -> Self {
        let is_loopback = |text: &String| text.parse().is_ok_and(|url: ShopUrl| url.is_loopback());
        Self {
            has_public_url: texts.get(&Setting::Url).is_some_and(|text| !is_loopback(text)),
            has_open_purchases: texts.get(&Setting::OpenPurchases).map(|choice| choice == EVERYONE),
        }
    }
}

impl ShopSettings {
    /// Whether the defaults are those for the internet, because the operator or the desk has named a web address.
    pub const fn is_public(&self) -> bool {
        self.deployment.has_public_url || self.access.has_public_url
    }

    /// Whether `/buy`, and API orders without a customer, need no token.
    pub fn has_open_purchases(&self) -> bool {
        self.access.has_open_purchases.unwrap_or(!self.is_public())
    }
}

/// The file in which a frontend keeps the last [`Access`] that it has read.
pub(crate) struct AccessFile {
    path: PathBuf,
    stored: Mutex<Option<Access>>,
}

impl AccessFile {
    pub(crate) fn open(path: PathBuf) -> Self {
        let access = std::fs::read(&path).ok().and_then(|bytes| serde_json::from_slice(&bytes).ok());
        Self { path, stored: Mutex::new(access) }
    }

    /// Returns `None` if this frontend has never read the settings.
    pub(crate) fn content(&self) -> Option<Access> {
        *self.stored.lock()
    }

    /// Writes the file if it differs. After a failure, the next call tries again.
    pub(crate) fn update(&self, access: Access) {
        let mut stored = self.stored.lock();
        if *stored == Some(access) {
            return;
        }
        match config::replace_file(&self.path, serde_json::json!(access).to_string().as_bytes(), 0o600) {
            Ok(()) => *stored = Some(access),
            Err(error) => tracing::warn!(%error, "this frontend can't remember whether the shop is public"),
        }
    }
}
