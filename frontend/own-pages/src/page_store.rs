//! Reads and writes the tables of the pages, and keeps their last states.
//!
//! Each page is the table `page/<id>`. The table `shop/pages` is their index: it counts the edits of each page, and has their order.
//! A frontend reads the index every few seconds, and then only the pages whose count has changed.

use crate::edit::Edit;
use crate::page::{slot, with_defaults};
use crate::slots::Slots;
use crate::{EditRefusal, Page, PageForm, PageId, Site};
use domain::Problem;
use futures::{StreamExt as _, stream};
use parking_lot::Mutex;
use records::{Contents, Kind, ObjectsError, Store, StoreError, Table};
use serve::clock;
use settings::SettingsStore;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tier_clients::catalogs::Catalogs;
use wire::calls::CountSamples;

/// A change at another frontend is visible here after at most this time.
const REFRESH_INTERVAL: Duration = Duration::from_secs(3);
/// After this time a page is read again although its count is the same: its editor's frontend may have stopped before it counted.
const MAX_AGE: Duration = Duration::from_mins(5);
const CONCURRENT_READS: usize = 8;
/// Deleted pages that can be brought back.
const MAX_DELETED: usize = 100;
/// With fewer sample books on sale, staff have begun to replace them, and a sample's note could land on a book of the shop.
const MIN_SAMPLES: u64 = 300;
/// In the index: the edits of each page, by its id.
const EDITS: Kind<()> = Kind::flag("page:");
/// In the index: the times that the sample books were removed or brought back.
const SAMPLE_CHANGES: Kind<()> = Kind::flag("samples");

/// Why a page was not changed.
#[derive(Debug)]
pub enum PageError {
    Refused(EditRefusal),
    /// The change was not stored, or the result is unknown.
    Store(Problem),
}

impl From<StoreError> for PageError {
    fn from(error: StoreError) -> Self {
        Self::Store(error.into())
    }
}

/// The pages as this frontend knows them.
pub struct PageStore {
    store: Store,
    index: Table,
    catalogs: Arc<Catalogs>,
    pub(crate) settings: Arc<SettingsStore>,
    preview_secret: [u8; 32],
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    index: Contents,
    pages: BTreeMap<PageId, StoredPage>,
    /// Whether the shop sells the sample books, and when that was asked.
    samples: Option<(bool, Reading)>,
    is_loaded: bool,
    /// Made from the above. `None` after a change.
    site: Option<Arc<Site>>,
}

struct StoredPage {
    table: Table,
    /// The contents from which `page` was made.
    contents: Contents,
    page: Arc<Page>,
    /// `None` until a quorum has answered.
    reading: Option<Reading>,
}

/// When something was read, and its count in the index before that.
#[derive(Clone, Copy)]
struct Reading {
    at: Instant,
    edits: i64,
}

impl State {
    fn update_index(&mut self, index: &Table) {
        let contents = index.last();
        if !contents.is_same(&self.index) {
            self.index = contents;
            self.site = None;
        }
    }

    fn update_page(&mut self, id: &PageId, reading: Option<Reading>) {
        let Some(stored) = self.pages.get_mut(id) else { return };
        stored.reading = reading.or(stored.reading);
        let contents = stored.table.last();
        if !contents.is_same(&stored.contents) {
            stored.page = Arc::new(Page::new(id.clone(), Slots::from_table(&contents)));
            stored.contents = contents;
            self.site = None;
        }
    }

    /// The pages to read now, with their counts: those that have changed, and one that was read long ago.
    fn outdated_pages(&self) -> Vec<(PageId, i64)> {
        let listed = self.index.all(&EDITS).into_keys();
        let listed = listed.filter_map(|id| Some((id.parse().ok()?, self.index.count(&EDITS, &id))));
        let reading = |id: &PageId| self.pages.get(id).and_then(|stored| stored.reading);
        let (current, mut outdated): (Vec<_>, Vec<_>) =
            listed.partition(|(id, edits)| reading(id).is_some_and(|reading| reading.edits == *edits));
        outdated.extend(current.into_iter().find(|(id, _)| reading(id).is_some_and(|old| old.at.elapsed() > MAX_AGE)));
        outdated
    }

    fn build_site(&self) -> Site {
        let built_in = [PageId::picks(), PageId::about()].map(|id| {
            let slots = self.pages.get(&id).map_or_default(|stored| stored.page.slots.clone());
            Arc::new(Page::new(id.clone(), with_defaults(&id, slots)))
        });
        let others = self.pages.values().map(|stored| Arc::clone(&stored.page));
        let others = others.filter(|page| !page.id.is_built_in() && page.slots.has(slot::CREATED));
        let pages = built_in.into_iter().chain(others).collect();
        let index = Slots::from_table(&self.index);
        let new_site =
            if self.samples.is_some_and(|(has_samples, _)| has_samples) { Site::with_samples } else { Site::new };
        new_site(pages, index.get(slot::ORDER))
    }
}

impl PageStore {
    /// Creates the store of the shop with this secret. It has no pages until [`Self::refresh`].
    pub fn new(store: &Store, catalogs: Arc<Catalogs>, settings: Arc<SettingsStore>, secret: &str) -> Self {
        let preview_secret = blake3::derive_key("Bookend preview of a page", secret.as_bytes());
        let index = store.table("shop", "pages");
        Self { store: store.clone(), index, catalogs, settings, preview_secret, state: Mutex::default() }
    }

    /// The last known pages. It asks no other tier.
    pub fn current(&self) -> Arc<Site> {
        let mut state = self.state.lock();
        let site = state.site.take().unwrap_or_else(|| Arc::new(state.build_site()));
        Arc::clone(state.site.insert(site))
    }

    /// Whether the pages have been read at least once, so that a missing one does not exist.
    pub fn is_loaded(&self) -> bool {
        self.store.is_none() || self.state.lock().is_loaded
    }

    /// The pages as they are now, for staff.
    ///
    /// # Errors
    /// If the shop has no cart replicas, or none answers.
    pub async fn latest(&self) -> Result<Arc<Site>, Problem> {
        self.settings.loaded().await?;
        self.refresh().await?;
        Ok(self.current())
    }

    /// Reads the pages periodically. Never returns, unless the shop has no carts.
    pub async fn keep_current(&self) {
        while !self.store.is_none() {
            tokio::time::sleep(REFRESH_INTERVAL).await;
            if let Err(error) = self.refresh().await {
                tracing::debug!(%error, "the shop's pages can't be read");
            }
        }
    }

    /// Reads what has changed. The last state stays if that fails.
    pub async fn refresh(&self) -> Result<(), ObjectsError> {
        let index = if self.store.is_none() { Err(ObjectsError::None) } else { self.index.read().await };
        self.state.lock().update_index(&self.index);
        // The sample pages are not stored, so a new shop shows them before its cart replicas answer.
        self.check_samples().await;
        let index = index?;
        let outdated = self.state.lock().outdated_pages();
        let reads = stream::iter(outdated).map(|(id, edits)| self.read_page(id, edits));
        let results: Vec<_> = reads.buffer_unordered(CONCURRENT_READS).collect().await;
        results.into_iter().collect::<Result<(), _>>()?;
        self.state.lock().is_loaded |= index.is_certain() || index.exists();
        Ok(())
    }

    /// Returns the table of a page. All callers share what it remembers.
    pub(crate) fn table(&self, id: &PageId) -> Table {
        let empty = || StoredPage {
            table: self.store.table("page", id),
            contents: Contents::default(),
            page: Arc::new(Page::new(id.clone(), Slots::default())),
            reading: None,
        };
        self.state.lock().pages.entry(id.clone()).or_insert_with(empty).table.clone()
    }

    async fn read_page(&self, id: PageId, edits: i64) -> Result<(), ObjectsError> {
        let is_certain = self.table(&id).read().await?.is_certain();
        self.state.lock().update_page(&id, is_certain.then(|| Reading { at: Instant::now(), edits }));
        Ok(())
    }

    async fn check_samples(&self) {
        let (known, edits) = {
            let state = self.state.lock();
            (state.samples, state.index.count(&SAMPLE_CHANGES, ""))
        };
        let is_current = |(has_samples, reading): (bool, Reading)| {
            reading.edits == edits && (!has_samples || reading.at.elapsed() < MAX_AGE)
        };
        if !known.is_some_and(is_current)
            && !self.catalogs.fleet().ready().is_empty()
            && let Ok(counts) = self.catalogs.read(&CountSamples).await
        {
            let mut state = self.state.lock();
            state.samples = Some((counts.on_sale >= MIN_SAMPLES, Reading { at: Instant::now(), edits }));
            state.site = None;
        }
    }

    /// Makes all frontends count the sample books again. If that fails, they do so a few minutes later.
    pub async fn recount_samples(&self) {
        self.state.lock().samples = None;
        drop(self.change_index(|index| index.increment(&SAMPLE_CHANGES, "")).await);
        self.check_samples().await;
    }

    /// Saves a form, all or nothing. It is checked against the state that it is written to. Returns whether it changed a field.
    pub async fn save(&self, id: &PageId, form: &PageForm) -> Result<bool, PageError> {
        let site = self.latest().await.map_err(PageError::Store)?;
        self.finish_takeover(id).await?;
        let save = |edit: &mut records::Edit| -> Result<bool, PageError> {
            let slots = with_defaults(id, Slots::from_table(edit));
            let changes_field = form.changes_any(&slots);
            let now_ms = clock::now_ms();
            Edit { id, slots, site: &site, now_ms }.apply(form).map_err(PageError::Refused)?.write(edit, now_ms);
            Ok(changes_field)
        };
        let changes_field = self.table(id).try_change(save).await?;
        self.announce_edit(id).await?;
        if let Err(error) = self.forget_old_deleted_pages().await {
            tracing::debug!(?error, "an old deleted page is kept for now");
        }
        Ok(changes_field)
    }

    /// Shows the new state of a page here, and makes the other frontends read it.
    pub(crate) async fn announce_edit(&self, id: &PageId) -> Result<(), StoreError> {
        self.state.lock().update_page(id, None);
        self.change_index(|index| index.increment(&EDITS, &id.to_string())).await
    }

    /// Moves a page before its neighbour in the menu and on the home page.
    pub async fn move_up(&self, id: &PageId) -> Result<(), PageError> {
        let order = self.latest().await.map_err(PageError::Store)?.order_after_move_up(id);
        let reorder = |index: &mut records::Edit| {
            let mut slots = Slots::from_table(index);
            slots.set(slot::ORDER, order);
            slots.write(index, clock::now_ms());
        };
        Ok(self.change_index(reorder).await?)
    }

    /// Drops the oldest deleted pages for good, because the index has room for only 1,000 pages.
    async fn forget_old_deleted_pages(&self) -> Result<(), StoreError> {
        let site = self.current();
        let mut deleted: Vec<&Page> = site.all().filter(|page| page.is_deleted() && !page.id.is_built_in()).collect();
        deleted.sort_by_key(|page| Reverse(page.time(slot::DELETED)));
        for page in deleted.into_iter().skip(MAX_DELETED) {
            self.table(&page.id).clear().await?;
            self.change_index(|index| index.remove(&EDITS, &page.id.to_string())).await?;
            self.read_page(page.id.clone(), 0).await?;
        }
        Ok(())
    }

    async fn change_index<T>(&self, change: impl FnOnce(&mut records::Edit) -> T) -> Result<(), StoreError> {
        self.index.change(change).await?;
        self.state.lock().update_index(&self.index);
        Ok(())
    }

    /// The address at which everyone who knows it can see a page before it is published.
    pub fn preview_href(&self, id: &PageId) -> String {
        format!("/pages/{id}?preview={}", self.preview_key(id))
    }

    pub fn is_preview_key(&self, id: &PageId, key: &str) -> bool {
        // Hashes are compared in constant time.
        blake3::Hash::from_hex(key).is_ok_and(|key| key == self.preview_key(id))
    }

    fn preview_key(&self, id: &PageId) -> blake3::Hash {
        blake3::keyed_hash(&self.preview_secret, id.to_string().as_bytes())
    }
}
