//! The thread that maintains the search index: it opens the index, or rebuilds it, and then follows the journals.
//!
//! It reads committed data and writes only the index. Each commit of the index contains its position in the journals, so after
//! a crash only the entries since then are read again. After each update it pauses for ten times the update's duration, so that
//! its reads and syncs do not slow down sales. During an import it waits until the end, or two minutes, because indexing at the
//! same time would double the import's duration.
//!
//! No entry marks the start or the end of a sale. So the keeper remembers the next such moment, and then indexes the books with a
//! sale again. It also does so after a start, because it may have missed one.

use super::document::{documents, next_change_ms};
use super::{Finder, Progress, State};
use crate::store::{BookChanges, CatalogTables, SharedIsbns, Store, described_without_copies};
use domain::{ItemId, ItemState};
use futures::future::OptionFuture;
use journal::Heads;
use replica::{Published, ReadError, Replica};
use search::{Document, Group, Index, IndexError, Scope, Writer};
use serve::clock;
use std::path::PathBuf;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use tokio::runtime::Handle;
use tokio::sync::watch;

/// Books per read during a rebuild.
const PAGE_SIZE: u32 = 2_000;
/// The shortest and the longest pause after an update. All changes in between become one commit.
const PAUSE: (Duration, Duration) = (Duration::from_millis(100), Duration::from_mins(2));
/// More than this number of entries within this duration indicates an import. The index is updated when the import ends.
const IMPORT_RATE: (u64, Duration) = (1_000, Duration::from_secs(1));
/// Maximum entries read without a commit. They are read again after a crash.
const MAX_UNSAVED: u64 = 20_000;
/// Changed books after which the index commits, without waiting for the rest.
const COMMIT_AFTER: usize = 100_000;
/// Delay before the next try after an error.
const RETRY_DELAY: Duration = Duration::from_secs(5);

/// Time between two looks at the clock while a sale is going to begin or end. The clock can jump, so a timer would not do.
const CLOCK_INTERVAL: Duration = Duration::from_millis(500);

/// Why the index was closed. It is then opened again or rebuilt.
#[derive(Debug, thiserror::Error)]
enum KeeperError {
    #[error(transparent)]
    Index(#[from] IndexError),
    #[error(transparent)]
    Data(#[from] ReadError),
    #[error("a search could not read it")]
    Broken,
    #[error("its position can't be read")]
    Position,
    /// A database server has lost entries in a failover.
    #[error("the journals no longer contain the entries it was built from")]
    OtherData,
}

/// A merge of index segments.
type Merge = Pin<Box<dyn Future<Output = ()>>>;

/// Waits for a merge. A merge fails, for example, if one of its segments has lost its last book meanwhile. The index stays
/// valid, and the next merge follows after a pause.
async fn wait_for_merge(gathering: impl Future<Output = Result<(), IndexError>>) {
    if let Err(error) = gathering.await {
        tracing::info!(why = %error, "can't merge the segments of the search index");
        tokio::time::sleep(PAUSE.1).await;
    }
}

/// Maintains the index of one replica.
pub(crate) struct Keeper {
    finder: Finder,
    store: Store,
    directory: PathBuf,
    published: watch::Receiver<Arc<Published>>,
    runtime: Handle,
    /// Whether the replica has stopped, so that no more changes follow.
    ended: bool,
    /// The next moment at which a sale begins or ends, in Unix milliseconds.
    sale_change_ms: Option<u64>,
}

/// The thread of the keeper. Wait for it after the replica has stopped.
pub(crate) struct KeeperThread(std::thread::JoinHandle<()>);

impl KeeperThread {
    /// Waits until the keeper has saved its position.
    pub(crate) async fn finished(self) {
        // If the thread panicked, the log has the reason, and the next start opens or rebuilds the index.
        drop(tokio::task::spawn_blocking(move || self.0.join()).await);
    }
}

impl Keeper {
    /// Starts to maintain the index of `replica` in `directory`, for searches by `finder`.
    ///
    /// # Errors
    /// If the thread can't be started.
    pub(crate) fn start(
        finder: Finder,
        replica: &Replica<CatalogTables>,
        directory: PathBuf,
    ) -> Result<KeeperThread, std::io::Error> {
        let (published, runtime) = (replica.follow(), Handle::current());
        let store = Store::from_replica(replica);
        let mut keeper = Self { finder, store, directory, published, runtime, ended: false, sale_change_ms: None };
        serve::task::spawn_thread("search", move || keeper.run()).map(KeeperThread)
    }

    fn run(&mut self) {
        // The data can't be read before the replica knows its own actor.
        let has_actor = self.runtime.block_on(self.published.wait_for(|published| published.me.is_some())).is_ok();
        let mut fresh = false;
        while has_actor && !self.ended {
            let kept = self.opened(fresh).and_then(|(index, writer, position)| self.keep(&index, writer, position));
            self.finder.set(State::Opening);
            if let Err(error) = kept {
                tracing::warn!(why = %error, "the search index failed; will retry");
                // If the tables could not be read, the index itself is still good.
                fresh = !matches!(error, KeeperError::Data(_));
                self.rest(RETRY_DELAY.min(PAUSE.0 * 10));
            }
        }
    }

    /// Opens the index on disk, or builds a new one.
    fn opened(&mut self, fresh: bool) -> Result<(Index, Writer, Heads), KeeperError> {
        if !fresh {
            match Index::open(&self.directory) {
                Ok((index, writer, position)) => {
                    let heads: Heads = serde_json::from_str(&position).map_err(|_| KeeperError::Position)?;
                    let held = self.held();
                    if self.runtime.block_on(self.store.contains(heads.clone(), held))? {
                        tracing::info!(titles = index.books(), "the search index was opened");
                        return Ok((index, writer, heads));
                    }
                    tracing::warn!("the search index does not match the data: rebuilding it");
                }
                Err(error) => tracing::info!(why = %error, "the search index can't be opened: building it"),
            }
        }
        self.build()
    }

    /// Builds the index from the tables. It starts with the position before the build, so later changes follow from the
    /// journals.
    fn build(&mut self) -> Result<(Index, Writer, Heads), KeeperError> {
        let (began, progress) = (Instant::now(), Arc::new(Progress::default()));
        self.finder.set(State::Building(Arc::clone(&progress), began));
        let position = self.held();
        let titles = self.runtime.block_on(self.store.titles())?;
        progress.total.store(titles, Ordering::Relaxed);
        let (index, mut writer) = Index::create(&self.directory)?;
        let mut after: Option<ItemId> = None;
        loop {
            let page = self.runtime.block_on(self.store.books_after(None, after, PAGE_SIZE))?;
            let books: Vec<ItemState> = page.iter().filter_map(|state| serde_json::from_str(state).ok()).collect();
            after = books.last().map(|book| book.id).or(after);
            self.add_books(&mut writer, &books)?;
            progress.done.fetch_add(page.len() as u64, Ordering::Relaxed);
            if page.len() < PAGE_SIZE as usize || self.has_ended() {
                break;
            }
        }
        if self.has_ended() {
            // Without a commit, the next start builds the index again.
            return Ok((index, writer, position));
        }
        writer.commit(&written(&position))?;
        tracing::info!(titles = index.books(), took = ?began.elapsed(), "the search index was built");
        Ok((index, writer, position))
    }

    /// Adds books that are not in the index.
    fn add_books(&mut self, writer: &mut Writer, books: &[ItemState]) -> Result<(), KeeperError> {
        let isbns = books.iter().filter_map(|book| book.isbn.value).collect();
        let shared = self.runtime.block_on(self.store.shared_isbns(isbns))?;
        let sold_out = self.runtime.block_on(self.store.ever_stocked(described_without_copies(books)))?;
        let now_ms = clock::now_ms();
        self.note_sales(books, &shared, now_ms);
        for document in books.iter().flat_map(|book| documents(book, &shared, &sold_out, now_ms)) {
            writer.add(&document)?;
        }
        Ok(())
    }

    fn note_sales(&mut self, books: &[ItemState], shared: &SharedIsbns, now_ms: u64) {
        let changes = books.iter().filter_map(|book| next_change_ms(book, shared, now_ms));
        self.sale_change_ms = changes.chain(self.sale_change_ms).min();
    }

    /// Indexes the books with a sale again if one has begun or ended, and returns their number.
    fn update_sales(&mut self, index: &Index, writer: &mut Writer) -> Result<usize, KeeperError> {
        if self.sale_change_ms.take_if(|change_ms| *change_ms <= clock::now_ms()).is_none() {
            return Ok(0);
        }
        let ids = Vec::from_iter(index.ids_of(&Group::OpenSale)?);
        for part in ids.chunks(PAGE_SIZE as usize) {
            let books = self.runtime.block_on(self.store.parsed_states(part.to_vec()))?;
            books.iter().try_for_each(|book| writer.remove(book.id))?;
            self.add_books(writer, &books)?;
        }
        Ok(ids.len())
    }

    /// Follows the journals until the replica stops.
    fn keep(&mut self, index: &Index, mut writer: Writer, mut position: Heads) -> Result<(), KeeperError> {
        let (mut unsaved, mut shown, mut gathering) = (0, false, None);
        self.sale_change_ms = Some(0);
        while !self.has_ended() {
            let began = Instant::now();
            let held = self.held();
            if !self.runtime.block_on(self.store.contains(position.clone(), held.clone()))? {
                return Err(KeeperError::OtherData);
            }
            let (mut changed, mut read) = (self.update_sales(index, &mut writer)?, 0);
            loop {
                let news = self.runtime.block_on(self.store.changed_since(position.clone(), held.clone()))?;
                let now_ms = clock::now_ms();
                self.note_sales(&news.states, &news.shared, now_ms);
                changed += put(index, &mut writer, &news, now_ms)?;
                unsaved += news.entries;
                read += news.entries;
                position = news.read;
                if !news.more {
                    break;
                }
                if changed >= COMMIT_AFTER {
                    writer.commit(&written(&position))?;
                    (changed, unsaved) = (0, 0);
                }
            }
            if changed > 0 || unsaved >= MAX_UNSAVED {
                writer.commit(&written(&position))?;
                unsaved = 0;
            }
            if changed > 0 || !shown {
                self.finder.0.has_promotion.store(!index.ids_of(&Group::Reduced)?.is_empty(), Ordering::Relaxed);
            }
            if !shown {
                // The index becomes ready only now, because after a crash it has to catch up first.
                self.finder.set(State::Ready(index.clone()));
                shown = true;
            }
            let is_import = read >= IMPORT_RATE.0;
            self.rest(if is_import { PAUSE.1 } else { (began.elapsed() * 10).clamp(PAUSE.0, PAUSE.1) });
            gathering = gathering.or_else(|| Some(Box::pin(wait_for_merge(writer.gather()?)) as Merge));
            self.wait_for_news(&mut gathering)?;
        }
        if unsaved > 0 {
            writer.commit(&written(&position))?;
        }
        Ok(())
    }

    fn held(&mut self) -> Heads {
        self.published.borrow_and_update().held.heads.clone()
    }

    fn has_ended(&mut self) -> bool {
        self.ended |= self.published.has_changed().is_err();
        self.ended
    }

    /// Waits for a commit of the replica, for its end, for a sale to begin or end, or for the end of a merge, after which another
    /// merge may be due.
    fn wait_for_news(&mut self, gathering: &mut Option<Merge>) -> Result<(), KeeperError> {
        let (broken, published) = (&self.finder.0.broken, &mut self.published);
        let sale_change = self.sale_change_ms.map(async |change_ms| {
            while clock::now_ms() < change_ms {
                tokio::time::sleep(CLOCK_INTERVAL).await;
            }
        });
        self.runtime.block_on(async {
            tokio::select! {
                Some(()) = OptionFuture::from(sale_change) => Ok(()),
                () = broken.notified() => Err(KeeperError::Broken),
                // If the replica has stopped, the next check notices it.
                _ = published.changed() => Ok(()),
                Some(()) = OptionFuture::from(gathering.as_mut()) => {
                    *gathering = None;
                    Ok(())
                }
            }
        })
    }

    /// Pauses, but not beyond the end of the replica or of an import.
    fn rest(&mut self, how_long: Duration) {
        let (published, mut news) = (&mut self.published, false);
        let ended = async {
            loop {
                let before = entries(&published.borrow());
                let passes_over = async {
                    while published.changed().await.is_ok() {
                        news = true;
                    }
                };
                if tokio::time::timeout(IMPORT_RATE.1, passes_over).await.is_ok() {
                    return true;
                }
                if entries(&published.borrow()) - before < IMPORT_RATE.0 {
                    return false;
                }
            }
        };
        self.ended |= self.runtime.block_on(async { tokio::time::timeout(how_long, ended).await.unwrap_or(false) });
        if news {
            // The changes during the pause still have to be indexed.
            self.published.mark_changed();
        }
    }
}

/// The number of entries in all journals of a replica.
fn entries(published: &Published) -> u64 {
    published.held.heads.values().map(|head| head.seq).sum()
}

/// Writes changed books to the index, and returns their number. Books with only another number of units are skipped, unless
/// they are sold out or available again, or offers of a title.
fn put(index: &Index, writer: &mut Writer, news: &BookChanges, now_ms: u64) -> Result<usize, IndexError> {
    let mut changed = 0;
    for state in &news.states {
        let is_described = news.described.contains(&state.id);
        let documents = documents(state, &news.shared, &news.sold_out, now_ms);
        let is_current = match documents.as_slice() {
            _ if is_described => false,
            [] => true,
            [only] if only.scope == Scope::All => !has_wrong_availability(index, only)?,
            _ => false,
        };
        if is_current {
            continue;
        }
        writer.remove(state.id)?;
        for document in &documents {
            writer.add(document)?;
        }
        changed += 1;
    }
    Ok(changed)
}

/// Whether the index has the wrong availability of a book.
fn has_wrong_availability(index: &Index, document: &Document) -> Result<bool, IndexError> {
    Ok(index.available(document.id)? != Some(document.available))
}

fn written(position: &Heads) -> String {
    serde_json::to_string(position).expect("actors, numbers and hashes have a JSON form")
}
