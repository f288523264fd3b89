//! Reads and writes the table with the shop's settings and staff, and keeps its last state.

use super::access::AccessFile;
use super::appearance::Logos;
use super::cipher::SettingsCipher;
use super::zip_table::ZipTables;
use super::{Deployment, Draft, Setting, SettingError, SettingTexts, SettingsForm, ShopSettings, record, stripe_key};
use derive_more::From;
use records::{Contents, Edit, ObjectsError, Store, StoreError, Table};
use std::ops::Deref;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use text::{ENGLISH, Texts};
use tokio::sync::watch;

/// What the keys of the table's objects begin with.
pub const SETTINGS_KEY: &str = "shop/settings";
/// Time between two reads. A change made at another frontend is visible here after at most this time.
const REFRESH_INTERVAL: Duration = Duration::from_secs(3);
/// The same until a quorum has responded, because staff are signed out for so long.
const RETRY_INTERVAL: Duration = Duration::from_millis(250);
/// The recipient of secrets in forms. It differs from those of stored ones, so that neither can stand in for the other.
const FORM_RECIPIENT: &str = "the next form";

/// Why a form was not saved.
#[derive(From)]
pub enum SaveError {
    /// The draft has conflicts, or these errors.
    Refused(Box<Draft>, Vec<SettingError>),
    /// The change was not stored, or the result is unknown.
    #[from]
    Store(StoreError),
}

/// The settings as this frontend knows them.
pub struct SettingsStore {
    /// The pictures that [`Setting::Logo`](super::Setting::Logo) and issued documents name.
    pub logos: Logos,
    pub zip_tables: ZipTables,
    store: Store,
    table: Table,
    pub(crate) cipher: SettingsCipher,
    /// The settings before the first read.
    defaults: Arc<ShopSettings>,
    access_file: Option<AccessFile>,
    /// The sign or code of the shop's currency, which the catalogs store.
    currency: Arc<dyn Deref<Target = str> + Send + Sync>,
    /// The table and the settings in it. `None` before the first read.
    cached: watch::Sender<Option<(Contents, Arc<ShopSettings>)>>,
}

impl SettingsStore {
    /// The settings of the shop with this secret. They are empty until [`refresh`](Self::refresh), except for what
    /// `access_file` remembers.
    pub fn new(
        store: &Store,
        secret: &str,
        currency: Arc<impl Deref<Target = str> + Send + Sync + 'static>,
        deployment: Deployment,
        access_file: Option<PathBuf>,
    ) -> Self {
        let access_file = access_file.map(AccessFile::open);
        let access = access_file.as_ref().and_then(AccessFile::content);
        Self {
            logos: Logos::new(store),
            zip_tables: ZipTables::new(store),
            store: store.clone(),
            table: store.table("shop", "settings"),
            cipher: SettingsCipher::new(secret),
            defaults: Arc::new(ShopSettings {
                deployment,
                access: access.unwrap_or_default(),
                ..ShopSettings::default()
            }),
            access_file,
            currency,
            cached: watch::Sender::default(),
        }
    }

    /// The last known settings, for pages.
    pub fn current(&self) -> Arc<ShopSettings> {
        let settings = Arc::clone(self.cached.borrow().as_ref().map_or(&self.defaults, |(_, settings)| settings));
        // The desk saves no key in such a currency, but an operator can name one afterwards.
        if settings.stripe_key().is_some() && stripe_key::is_unclear_currency(&self.currency) {
            return Arc::new(ShopSettings { has_unclear_currency: true, ..Arc::unwrap_or_clone(settings) });
        }
        settings
    }

    /// The last known settings, for orders, invoices and mails, which must not take unread settings for empty ones.
    ///
    /// # Errors
    /// [`ObjectsError`] if this frontend has never read valid ones, and can't now.
    pub async fn loaded(&self) -> Result<Arc<ShopSettings>, ObjectsError> {
        Some(self.loaded_for_editing().await?)
            .filter(|settings| !settings.are_unreadable())
            .ok_or(ObjectsError::Unreachable)
    }

    /// Like [`Self::loaded`], but also returns [unreadable](ShopSettings::are_unreadable) settings, so that staff can correct them.
    ///
    /// # Errors
    /// [`ObjectsError`] if this frontend has never reached the stored ones, and can't now.
    pub async fn loaded_for_editing(&self) -> Result<Arc<ShopSettings>, ObjectsError> {
        let complete = || self.has_table().then(|| self.current()).filter(|settings| !settings.awaits_zip_table());
        if let Some(settings) = complete() {
            return Ok(settings);
        }
        self.refresh().await;
        complete().ok_or(ObjectsError::Unreachable)
    }

    /// Whether everyone may buy without naming a customer. The remembered answer serves while the cart replicas are down.
    ///
    /// # Errors
    /// [`ObjectsError`] if this frontend has never read the settings, also before its last start, and can't now.
    pub async fn has_open_purchases(&self) -> Result<bool, ObjectsError> {
        if !self.has_table() && self.access_file.as_ref().is_some_and(|file| file.content().is_none()) {
            self.loaded_for_editing().await?;
        }
        Ok(self.current().has_open_purchases())
    }

    /// Whether this frontend has read valid settings, or the shop can't have any.
    pub fn is_loaded(&self) -> bool {
        self.has_table() && !self.current().are_unreadable()
    }

    fn has_table(&self) -> bool {
        self.store.is_none() || self.cached.borrow().is_some()
    }

    /// Whether the shop has staff or settings.
    ///
    /// # Errors
    /// [`ObjectsError`] if none are known, and no quorum can tell.
    pub async fn is_set_up(&self) -> Result<bool, ObjectsError> {
        let is_certain = self.store.is_none() || self.refresh().await;
        let is_set_up = self.contents().is_some_and(|table| !table.is_empty());
        if is_set_up || is_certain { Ok(is_set_up) } else { Err(ObjectsError::Unreachable) }
    }

    /// Waits until the shop has staff or settings.
    pub async fn until_set_up(&self) {
        let is_set_up = |cached: &Option<(Contents, _)>| cached.as_ref().is_some_and(|(table, _)| !table.is_empty());
        // The sender lives as long as `self`.
        drop(self.cached.subscribe().wait_for(is_set_up).await);
    }

    /// Reads the settings periodically, and encrypts plain secrets. Never returns, unless the shop has no carts.
    pub async fn keep_current(&self) {
        while !self.store.is_none() {
            tokio::time::sleep(if self.table.is_confirmed() { REFRESH_INTERVAL } else { RETRY_INTERVAL }).await;
            if let Some(table) = self.certain_contents().await {
                self.encrypt_plain_secrets(&table).await;
            }
        }
    }

    /// Reads the settings, and returns whether a quorum answered. Keeps the last state if they can't be read.
    pub async fn refresh(&self) -> bool {
        match self.table.read().await {
            Ok(table) if !self.store.is_none() && (table.is_certain() || table.exists()) => {
                self.update_cache();
                self.load_zip_table().await;
                table.is_certain()
            }
            _ => {
                tracing::debug!("the shop's settings can't be read");
                false
            }
        }
    }

    /// Reads the table of ZIP codes that the settings name, unless they have its rates already.
    async fn load_zip_table(&self) {
        let settings = self.current();
        let name = settings.text(Setting::ZipTable);
        if name == settings.loaded_zip_table && !settings.has_lost_zip_table() {
            return;
        }
        let Ok(rates) = self.zip_tables.load(name).await else { return };
        self.cached.send_modify(|cached| {
            // The settings may name another table by now.
            if let Some((_, settings)) =
                cached.as_mut().filter(|(_, settings)| settings.text(Setting::ZipTable) == name)
            {
                let settings = Arc::make_mut(settings);
                settings.pricing.zip_rates = Arc::new(rates.unwrap_or_default());
                name.clone_into(&mut settings.loaded_zip_table);
            }
        });
    }

    fn read(&self, values: SettingTexts, texts: Texts) -> Result<ShopSettings, Vec<SettingError>> {
        Ok(ShopSettings { deployment: self.defaults.deployment.clone(), ..ShopSettings::read(values, texts)? })
    }

    fn update_cache(&self) {
        self.cached.send_modify(|cached| {
            let (table, settings) = cached.get_or_insert_with(|| (Contents::default(), Arc::clone(&self.defaults)));
            let before = std::mem::replace(table, self.table.last());
            if table.is_same(&before) || !table.exists() {
                return;
            }
            let values = record::texts(table, &self.cipher);
            match self.read(values.clone(), ENGLISH) {
                Ok(mut read) => {
                    read.pricing.zip_rates = Arc::clone(&settings.pricing.zip_rates);
                    read.loaded_zip_table.clone_from(&settings.loaded_zip_table);
                    *settings = Arc::new(read);
                }
                Err(errors) if Arc::ptr_eq(settings, &self.defaults) || settings.are_unreadable() => {
                    tracing::error!(
                        ?errors,
                        "the shop's settings are not valid here; correct them at the desk to sell again"
                    );
                    Arc::make_mut(settings).unreadable = Some(values);
                }
                Err(errors) => {
                    tracing::warn!(?errors, "the shop's settings are not valid here; keeping the previous ones");
                }
            }
        });
        if let Some(file) = &self.access_file {
            file.update(self.current().access);
        }
    }

    /// Encrypts a secret that is entered, but not saved, for a hidden field of the next form.
    pub fn seal_entry(&self, secret: Setting, text: &str) -> String {
        self.cipher.seal(secret, FORM_RECIPIENT, text)
    }

    /// Decrypts the result of [`seal_entry`](Self::seal_entry); `None` for any other text.
    pub fn open_entry(&self, secret: Setting, entry: &str) -> Option<String> {
        self.cipher.open(secret, FORM_RECIPIENT, entry)
    }

    /// Applies a form to the last known settings, without saving it.
    pub fn draft(&self, form: &SettingsForm) -> Draft {
        let stored = self.contents().map_or_default(|table| record::texts(&table, &self.cipher));
        Draft::new(&self.cipher, &stored, form)
    }

    /// Saves the changes of a form, all or none. They are checked against the state that they are written to.
    pub async fn save(&self, form: &SettingsForm, currency: &str, texts: Texts) -> Result<Draft, SaveError> {
        let save = |edit: &mut Edit| {
            let draft = Draft::new(&self.cipher, &record::texts(edit, &self.cipher), form);
            let errors = match self.read(draft.texts.clone(), texts) {
                Ok(settings) => settings.new_mistakes(&draft.changed().collect::<Vec<_>>(), currency, texts),
                Err(errors) => errors,
            };
            if !errors.is_empty() || !draft.conflicts.is_empty() {
                return Err(SaveError::Refused(Box::new(draft), errors));
            }
            record::write(edit, &self.cipher, &draft.texts);
            Ok(draft)
        };
        let draft = self.try_change(save).await?;
        self.load_zip_table().await;
        Ok(draft)
    }

    /// The last known table, for granting access; `None` until a quorum has responded, because one replica may have missed a removal.
    pub fn confirmed_contents(&self) -> Option<Contents> {
        self.table.is_confirmed().then(|| self.table.last())
    }

    /// Like [`Self::confirmed_contents`], but asks the replicas if necessary.
    pub async fn load_confirmed(&self) -> Result<Contents, ObjectsError> {
        if !self.table.is_confirmed() {
            self.refresh().await;
        }
        self.confirmed_contents().ok_or(ObjectsError::Unreachable)
    }

    /// The last known table, which also has the staff and the API tokens; `None` before the first read.
    pub fn contents(&self) -> Option<Contents> {
        self.cached.borrow().as_ref().map(|(table, _)| table.clone())
    }

    /// Reads the table; `None` unless a quorum responds.
    pub async fn certain_contents(&self) -> Option<Contents> {
        self.refresh().await.then(|| self.table.last())
    }

    /// Changes the table, like [`Table::change`].
    pub async fn change<T>(&self, change: impl FnOnce(&mut Edit) -> T) -> Result<T, StoreError> {
        self.try_change(|edit| Ok(change(edit))).await
    }

    /// Changes the table, like [`Table::try_change`].
    pub async fn try_change<T, E: From<StoreError>>(
        &self,
        change: impl FnOnce(&mut Edit) -> Result<T, E>,
    ) -> Result<T, E> {
        if self.store.is_none() {
            return Err(StoreError::from(ObjectsError::None).into());
        }
        let result = self.table.try_change(change).await?;
        self.update_cache();
        Ok(result)
    }
}

/// Returns the text of [`Setting::Offsite`] while no frontend runs. `states` are the JSON texts that replicas or a backup have at
/// [`SETTINGS_KEY`].
pub fn stored_offsite_setting(states: &[String], secret: &str) -> Option<String> {
    record::texts(&Contents::from_states(states), &SettingsCipher::new(secret)).remove(&Setting::Offsite)
}

/// Like [`stored_offsite_setting`], for [`Setting::BackupKey`].
pub fn stored_backup_key(states: &[String], secret: &str) -> Option<String> {
    record::texts(&Contents::from_states(states), &SettingsCipher::new(secret)).remove(&Setting::BackupKey)
}
