//! Reads and writes the objects of the pages, and keeps their last states.
//!
//! Each page is the object `page/<id>`. The object `shop/pages` is their index: it counts the edits of each page, and has their order.
//! A frontend reads the index every few seconds, and then only the pages whose count has changed.

use crate::edit::Edit;
use crate::from_settings::with_settings;
use crate::page::slot;
use crate::slots::Slots;
use crate::{EditRefusal, Page, PageForm, PageId, Site};
use crdt::{CounterMap, EditError, Object};
use domain::Problem;
use futures::{StreamExt as _, stream};
use settings::{ChangeError, Setting, SettingsStore, ShopSettings};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tier_clients::catalogs::Catalogs;
use tier_clients::objects::{Author, Objects, ObjectsError, counters, empty_map};
use wire::cart::Key;

/// A change at another frontend is visible here after at most this time.
const REFRESH_INTERVAL: Duration = Duration::from_secs(3);
/// After this time a page is read again although its count is the same: its editor's frontend may have stopped before it counted.
const MAX_AGE: Duration = Duration::from_mins(5);
const CONCURRENT_READS: usize = 8;
/// Deleted pages that can be brought back.
const MAX_DELETED: usize = 100;
/// With fewer sample books on sale, staff have begun to replace them, and a sample's note could land on a book of the shop.
const MIN_SAMPLES: u64 = 300;
/// Items of the index: before the id of a page, and the count of the times that the sample books were removed or brought back.
const PAGE_ITEM: &str = "page:";
const SAMPLES_ITEM: &str = "samples";

/// Why a page was not changed.
#[derive(Debug)]
pub enum PageError {
    Refused(EditRefusal),
    /// The change was not stored, or the result is unknown.
    Store(Problem),
}

impl From<ObjectsError> for PageError {
    fn from(error: ObjectsError) -> Self {
        Self::Store(error.into())
    }
}

impl From<EditError> for PageError {
    fn from(error: EditError) -> Self {
        Self::Store(ChangeError::from(error).into())
    }
}

/// The pages as this frontend knows them.
pub struct PageStore {
    objects: Objects,
    catalogs: Arc<Catalogs>,
    settings: Arc<SettingsStore>,
    preview_secret: [u8; 32],
    state: Mutex<State>,
}

/// Each object is the merge of all its states that were read, so that an outdated replica can't undo a change.
#[derive(Default)]
struct State {
    index: CounterMap,
    pages: BTreeMap<PageId, StoredPage>,
    /// Whether the shop sells the sample books, and when that was asked.
    samples: Option<(bool, Reading)>,
    is_loaded: bool,
    /// Made from the above, and from the texts of the two settings. `None` after a change.
    site: Option<(Arc<Site>, [String; 2])>,
}

struct StoredPage {
    map: CounterMap,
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
    fn merge_index(&mut self, read: Option<&Object>) {
        if let Some(Object::Counters(map)) = read
            && self.index.merge(map)
        {
            self.site = None;
        }
    }

    fn merge_page(&mut self, id: &PageId, read: &CounterMap, reading: Option<Reading>) {
        let empty = || {
            let page = Arc::new(Page::new(id.clone(), Slots::default()));
            StoredPage { map: CounterMap::new(), page, reading: None }
        };
        let stored = self.pages.entry(id.clone()).or_insert_with(empty);
        stored.reading = reading.or(stored.reading);
        if stored.map.merge(read) {
            stored.page = Arc::new(Page::new(id.clone(), Slots::from_map(&stored.map)));
            self.site = None;
        }
    }

    /// The pages to read now, with their counts: those that have changed, and one that was read long ago.
    fn outdated_pages(&self) -> Vec<(PageId, i64)> {
        let lines = self.index.lines();
        let listed =
            lines.iter().filter_map(|(item, line)| Some((item.strip_prefix(PAGE_ITEM)?.parse().ok()?, line.count)));
        let reading = |id: &PageId| self.pages.get(id).and_then(|stored| stored.reading);
        let (current, mut outdated): (Vec<_>, Vec<_>) =
            listed.partition(|(id, edits)| reading(id).is_some_and(|reading| reading.edits == *edits));
        outdated.extend(current.into_iter().find(|(id, _)| reading(id).is_some_and(|old| old.at.elapsed() > MAX_AGE)));
        outdated
    }

    fn build_site(&self, settings: &ShopSettings) -> Site {
        // Until the pages are read, nothing tells whether staff have replaced what the settings say.
        let settings = if self.is_loaded { settings } else { &ShopSettings::default() };
        let built_in = [PageId::picks(), PageId::about()].map(|id| {
            let slots = self.pages.get(&id).map(|stored| stored.page.slots.clone()).unwrap_or_default();
            Arc::new(Page::new(id.clone(), with_settings(&id, slots, settings)))
        });
        let others = self.pages.values().map(|stored| Arc::clone(&stored.page));
        let others = others.filter(|page| !page.id.is_built_in() && page.slots.has(slot::CREATED));
        let pages = built_in.into_iter().chain(others).collect();
        let index = Slots::from_map(&self.index);
        let new_site =
            if self.samples.is_some_and(|(has_samples, _)| has_samples) { Site::with_samples } else { Site::new };
        new_site(pages, index.get(slot::ORDER))
    }
}

impl PageStore {
    /// Creates the store of the shop with this secret. It has no pages until [`Self::refresh`].
    pub fn new(objects: Objects, catalogs: Arc<Catalogs>, settings: Arc<SettingsStore>, secret: &str) -> Self {
        let preview_secret = blake3::derive_key("Bookend preview of a page", secret.as_bytes());
        Self { objects, catalogs, settings, preview_secret, state: Mutex::default() }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The last known pages. It asks no other tier.
    pub fn current(&self) -> Arc<Site> {
        let settings = self.settings.current();
        let sources = [Setting::Picks, Setting::About].map(|setting| settings.text(setting));
        let mut state = self.state();
        if let Some((site, _)) = state.site.as_ref().filter(|(_, used)| *used == sources) {
            return Arc::clone(site);
        }
        let site = Arc::new(state.build_site(&settings));
        state.site = Some((Arc::clone(&site), sources.map(str::to_owned)));
        site
    }

    /// Whether the pages have been read at least once, so that a missing one does not exist.
    pub fn is_loaded(&self) -> bool {
        self.objects.is_none() || self.state().is_loaded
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
        while !self.objects.is_none() {
            tokio::time::sleep(REFRESH_INTERVAL).await;
            if let Err(error) = self.refresh().await {
                tracing::debug!(%error, "the shop's pages can't be read");
            }
        }
    }

    /// Reads what has changed. The last state stays if that fails.
    pub async fn refresh(&self) -> Result<(), ObjectsError> {
        let index = self.objects.see(&index_key()).await;
        self.state().merge_index(index.as_ref().ok().and_then(|index| index.object.as_ref()));
        // The sample pages are not stored, so a new shop shows them before its cart replicas answer.
        self.check_samples().await;
        let index = index?;
        let outdated = self.state().outdated_pages();
        let reads = stream::iter(outdated).map(|(id, edits)| self.read_page(id, edits));
        let results: Vec<_> = reads.buffer_unordered(CONCURRENT_READS).collect().await;
        results.into_iter().collect::<Result<(), _>>()?;
        let mut state = self.state();
        if !state.is_loaded && (index.quorum || index.object.is_some()) {
            (state.is_loaded, state.site) = (true, None);
        }
        Ok(())
    }

    async fn read_page(&self, id: PageId, edits: i64) -> Result<(), ObjectsError> {
        let seen = self.objects.see(&page_key(&id)).await?;
        let reading = seen.quorum.then(|| Reading { at: Instant::now(), edits });
        let mut object = seen.object.unwrap_or_else(empty_map);
        self.state().merge_page(&id, counters(&mut object)?, reading);
        Ok(())
    }

    async fn check_samples(&self) {
        let (known, edits) = {
            let state = self.state();
            (state.samples, state.index.count(SAMPLES_ITEM))
        };
        let is_current = |(has_samples, reading): (bool, Reading)| {
            reading.edits == edits && (!has_samples || reading.at.elapsed() < MAX_AGE)
        };
        if !known.is_some_and(is_current)
            && !self.catalogs.fleet().ready().is_empty()
            && let Ok(counts) = self.catalogs.samples().await
        {
            let mut state = self.state();
            state.samples = Some((counts.on_sale >= MIN_SAMPLES, Reading { at: Instant::now(), edits }));
            state.site = None;
        }
    }

    /// Makes all frontends count the sample books again. If that fails, they do so a few minutes later.
    pub async fn recount_samples(&self) {
        self.state().samples = None;
        drop(self.change_index(|index, author| index.add(author.actor, SAMPLES_ITEM, 1).map(drop)).await);
        self.check_samples().await;
    }

    /// Saves a form, all or nothing. It is checked against the state that it is written to. Returns whether it changed a field.
    pub async fn save(&self, id: &PageId, form: &PageForm) -> Result<bool, PageError> {
        if id.is_built_in() {
            self.settings.refresh().await;
        }
        let site = self.latest().await.map_err(PageError::Store)?;
        let settings = self.settings.current();
        let mut changes_field = false;
        let edit = |object: &mut Object, author: Author| -> Result<(), PageError> {
            let map = counters(object)?;
            // The replicas that answered may know less than this frontend.
            if let Some(stored) = self.state().pages.get(id) {
                map.merge(&stored.map);
            }
            let before = Slots::from_map(map);
            let slots = with_settings(id, before.clone(), &settings);
            changes_field = form.changes_any(&slots);
            let after = Edit { id, slots, site: &site, now_ms: author.stamp }.apply(form);
            Ok(after.map_err(PageError::Refused)?.write(&before, map, author)?)
        };
        let mut changed = self.objects.change(&page_key(id), empty_map, edit).await?;
        self.state().merge_page(id, counters(&mut changed.object)?, None);
        self.change_index(|index, author| index.add(author.actor, &page_item(id), 1).map(drop)).await?;
        if let Err(error) = self.forget_old_deleted_pages().await {
            tracing::debug!(?error, "an old deleted page is kept for now");
        }
        Ok(changes_field)
    }

    /// Moves a page before its neighbour in the menu and on the home page.
    pub async fn move_up(&self, id: &PageId) -> Result<(), PageError> {
        let order = self.latest().await.map_err(PageError::Store)?.order_after_move_up(id);
        let edit = |index: &mut CounterMap, author| {
            let before = Slots::from_map(index);
            let mut after = before.clone();
            after.set(slot::ORDER, order);
            after.write(&before, index, author)
        };
        self.change_index(edit).await
    }

    /// Drops the oldest deleted pages for good, because the index has room for only 1,000 pages.
    async fn forget_old_deleted_pages(&self) -> Result<(), PageError> {
        let site = self.current();
        let mut deleted: Vec<&Page> = site.all().filter(|page| page.is_deleted() && !page.id.is_built_in()).collect();
        deleted.sort_by_key(|page| Reverse(page.time(slot::DELETED)));
        for page in deleted.into_iter().skip(MAX_DELETED) {
            self.objects.clear(&page_key(&page.id)).await?;
            self.change_index(|index, author| index.remove(author.actor, &page_item(&page.id)).map(drop)).await?;
            self.read_page(page.id.clone(), 0).await?;
        }
        Ok(())
    }

    async fn change_index(
        &self,
        edit: impl FnOnce(&mut CounterMap, Author) -> Result<(), EditError>,
    ) -> Result<(), PageError> {
        let edit = |object: &mut Object, author: Author| -> Result<(), PageError> {
            let map = counters(object)?;
            map.merge(&self.state().index);
            Ok(edit(map, author)?)
        };
        let changed = self.objects.change(&index_key(), empty_map, edit).await?;
        self.state().merge_index(Some(&changed.object));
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

fn page_item(id: &PageId) -> String {
    format!("{PAGE_ITEM}{id}")
}

fn page_key(id: &PageId) -> Key {
    Key::from_parts("page", id).expect("an id is short and visible")
}

fn index_key() -> Key {
    Key::from_parts("shop", "pages").expect("a valid key")
}
