//! A shop with a million titles: their import, searches, and the planned stop and the start of a catalog.
//!
//! There are two references for searches: the engine with its own queries, and the index alone. Both use a copy of a
//! catalog's files and get the same queries in this process, from as many clients, with one search per core at a time.

pub(super) mod pages;
pub(super) mod questions;

use super::Setting;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::floor::client;
use crate::shop::{Shop, TITLES};
use crate::stats::{float, percentile};
use questions::Questions;
use search::{Engine, Index, IndexError, IndexRequest};
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use wire::search::SearchRequest;

/// Clients that search without pauses.
const CLIENTS: u64 = 8;
/// Books on a page.
const PAGE: usize = 24;
/// The replica that is measured, and the other one.
const REPLICA: &str = "catalogA";
const OTHER: &str = "catalogB";
/// Maximum segments of an index that has finished merging.
const MAX_SEGMENTS: usize = 4;
/// Maximum time to build an index or to start with it.
const INDEX_TIMEOUT: Duration = Duration::from_mins(10);

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let shop = Shop::open(&setting.place).await?;
    let directory = tempfile::Builder::new().prefix("titles-").tempdir_in(&setting.place.scratch);
    let directory = directory.during("making a directory")?;
    let file = directory.path().join("titles.csv");
    let imported = import_titles(setting, &shop, &file).await?;
    let all = all_titles(setting);
    let memory_after_import = shop.memory(REPLICA)?;
    // The files are complete only after the process has ended.
    let mut stops = vec![measure_stop(&shop).await?];
    let copy = directory.path().join("index");
    copy_files(&shop.data().join(REPLICA).join("search"), &copy)?;
    let (mut ready, mut searching) = (Vec::new(), Vec::new());
    for round in setting.rounds() {
        if round > 1 {
            stops.push(measure_stop(&shop).await?);
        }
        let (up, started) = tokio::join!(shop.up(), measure_start(&shop, &all));
        up?;
        let (to_ready, to_search) = started?;
        ready.push(to_ready);
        searching.push(to_search);
    }
    let found = compare_searches(setting, &shop, &copy, &file).await?;
    let memory = shop.memory(REPLICA)?;
    shop.close();
    let mut figures = vec![
        Figure::alone("import of new titles", Unit::PerSecond, vec![imported]),
        Figure::alone("a catalog hands over and stops", Unit::Seconds, stops),
        Figure::alone("a catalog starts, until it is ready", Unit::Seconds, ready),
        Figure::alone("a catalog starts, until it searches", Unit::Seconds, searching),
        Figure::alone("memory of a catalog, after the import", Unit::Mebibytes, vec![memory_after_import]),
        Figure::alone("memory of a catalog that was started, after the searches", Unit::Mebibytes, vec![memory]),
    ];
    figures.extend(found);
    Ok(figures)
}

/// Percentiles in milliseconds, with one value for each round.
#[derive(Default)]
struct Times {
    p50: Vec<f64>,
    p99: Vec<f64>,
}

impl Times {
    fn note(&mut self, waited: &[f64]) -> Result<(), BenchError> {
        let of = |percent| percentile(waited, percent).ok_or_else(|| BenchError::new("no search was sent"));
        self.p50.push(of(50)?);
        self.p99.push(of(99)?);
        Ok(())
    }
}

/// Measures searches of the shop, through a frontend that does not cache them, and of the references, in turns.
async fn compare_searches(setting: &Setting, shop: &Shop, copy: &Path, file: &Path) -> Result<Vec<Figure>, BenchError> {
    let origin = &shop.origin();
    let (index, _writer, _) = Index::open(copy).during("opening a copy of the index")?;
    let questions = Arc::new(Questions::from_file(file, setting.sizes.titles)?);
    let engine = Arc::new(Engine::open(copy).during("opening a copy of the index")?);
    let index = move |ask: &IndexRequest| index.search(ask).map(drop);
    let engine = move |ask: &IndexRequest| engine.search(ask).map(drop);
    let (mut through, mut alone, mut by_itself) = (Times::default(), Times::default(), Times::default());
    // The first run of each reads the files from disk, so it does not count.
    search_shop(origin, &questions, 0, setting.span).await?;
    search_locally(&index, &questions, 0, setting.span).await?;
    search_locally(&engine, &questions, 0, setting.span).await?;
    for seed in setting.rounds().map(u64::from) {
        by_itself.note(&search_locally(&engine, &questions, seed, setting.span).await?)?;
        through.note(&search_shop(origin, &questions, seed, setting.span).await?)?;
        alone.note(&search_locally(&index, &questions, seed, setting.span).await?)?;
    }
    let (unit, engine, index) = (Unit::Milliseconds, "the engine by itself", "the index alone");
    let what = |percentile: &str| format!("a search, {CLIENTS} clients, {percentile}");
    Ok(vec![
        Figure::beside(what("p99"), unit, through.p99.clone(), engine, by_itself.p99),
        Figure::beside(what("p50"), unit, through.p50.clone(), engine, by_itself.p50),
        Figure::beside(what("p99"), unit, through.p99, index, alone.p99),
        Figure::beside(what("p50"), unit, through.p50, index, alone.p50),
    ])
}

/// Returns the latency of each search through the frontend at `origin`, in milliseconds.
async fn search_shop(
    origin: &str,
    questions: &Arc<Questions>,
    seed: u64,
    span: Duration,
) -> Result<Vec<f64>, BenchError> {
    let http = client()?;
    let url = format!("{origin}/api/v1/books");
    clients(questions, seed, span, move |typed| {
        let (http, url) = (http.clone(), url.clone());
        async move {
            let answer = http.get(url).query(&[("q", typed), ("limit", PAGE.to_string())]).send().await;
            let answer = answer.during("searching")?.error_for_status().during("searching")?;
            answer.bytes().await.during("searching").map(drop)
        }
    })
    .await
}

/// Returns the latency of each search with `search` in milliseconds, including the wait for a free core.
async fn search_locally<S>(
    search: &S,
    questions: &Arc<Questions>,
    seed: u64,
    span: Duration,
) -> Result<Vec<f64>, BenchError>
where
    S: Fn(&IndexRequest) -> Result<(), IndexError> + Clone + Send + 'static,
{
    let turns = Arc::new(Semaphore::new(std::thread::available_parallelism().map_or(2, usize::from)));
    let search = search.clone();
    clients(questions, seed, span, move |typed| {
        let (search, turns) = (search.clone(), turns.clone());
        async move {
            let request = SearchRequest { q: typed, limit: PAGE, ..SearchRequest::default() };
            let ask = IndexRequest::try_from(&request).map_err(|problem| BenchError::new(problem.to_string()))?;
            let turn = turns.acquire_owned().await.during("waiting for a turn")?;
            let search = move || {
                let found = search(&ask);
                drop(turn);
                found
            };
            tokio::task::spawn_blocking(search).await.during("searching")?.during("searching")
        }
    })
    .await
}

/// Runs clients that each send one query after the other. Returns the latency of each in milliseconds.
pub(super) async fn clients<F, A>(
    questions: &Arc<Questions>,
    seed: u64,
    span: Duration,
    ask: F,
) -> Result<Vec<f64>, BenchError>
where
    F: Fn(String) -> A + Clone + Send + 'static,
    A: Future<Output = Result<(), BenchError>> + Send,
{
    let mut clients = JoinSet::new();
    let end = Instant::now() + span;
    for client in 0..CLIENTS {
        let (ask, mut queries) = (ask.clone(), Questions::typed(questions, seed * CLIENTS + client));
        clients.spawn(async move {
            let mut waited = Vec::new();
            while Instant::now() < end {
                let typed = queries.next();
                let began = Instant::now();
                ask(typed).await?;
                waited.push(began.elapsed().as_secs_f64() * 1000.0);
            }
            Ok::<_, BenchError>(waited)
        });
    }
    let mut all = Vec::new();
    while let Some(client) = clients.join_next().await {
        all.extend(client.during("searching")??);
    }
    Ok(all)
}

/// Waits until the replica's index has all titles.
async fn wait_for_index(shop: &Shop, replica: &str, all: &str) -> Result<(), BenchError> {
    let began = Instant::now();
    while began.elapsed() < INDEX_TIMEOUT {
        if shop.state(replica).await.is_some_and(|state| state.search.as_deref() == Some(all)) {
            return Ok(());
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    Err(BenchError::new(format!("{replica} does not have {all} in its index")))
}

/// Waits until the index in `directory` has merged its segments, which it does after an import.
async fn wait_for_merge(directory: &Path) -> Result<(), BenchError> {
    let began = Instant::now();
    while began.elapsed() < INDEX_TIMEOUT {
        let files = fs::read_dir(directory).during("reading the search index")?.filter_map(Result::ok);
        if files.filter(|file| file.path().extension() == Some(OsStr::new("store"))).count() <= MAX_SEGMENTS {
            return Ok(());
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    Err(BenchError::new(format!("the index in {} did not finish merging its segments", directory.display())))
}

/// Returns the seconds from SIGTERM until the replica has handed over and ended.
async fn measure_stop(shop: &Shop) -> Result<f64, BenchError> {
    let began = Instant::now();
    shop.stop(REPLICA).await?;
    let seconds = began.elapsed().as_secs_f64();
    let stands_in = shop.state(OTHER).await.is_some_and(|state| state.stands_in);
    stands_in.then_some(seconds).ok_or_else(|| BenchError::new(format!("{OTHER} does not stand in for {REPLICA}")))
}

/// Returns the seconds from the start of the replica until it is ready, which includes taking its work back, and until it answers
/// searches.
async fn measure_start(shop: &Shop, all: &str) -> Result<(f64, f64), BenchError> {
    let (began, mut ready) = (Instant::now(), None);
    while began.elapsed() < INDEX_TIMEOUT {
        if let Some(state) = shop.state(REPLICA).await {
            let up_for = state.up_for.as_secs_f64();
            ready = ready.or(state.ready.then_some(up_for));
            if let Some(ready) = ready.filter(|_| state.search.as_deref() == Some(all)) {
                return Ok((ready, up_for));
            }
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    Err(BenchError::new(format!("{REPLICA} did not start")))
}

/// Returns the size of a catalog's index in MiB.
pub(super) fn index_size(shop: &Shop) -> Result<f64, BenchError> {
    let files = fs::read_dir(shop.data().join(REPLICA).join("search")).during("reading the search index")?;
    // A merge may delete a file meanwhile.
    let bytes = files.filter_map(|file| file.ok()?.metadata().ok()).map(|file| file.len()).sum();
    Ok(float(bytes) / f64::from(1 << 20))
}

/// Copies the files of a directory.
fn copy_files(from: &Path, to: &PathBuf) -> Result<(), BenchError> {
    fs::create_dir_all(to).during("making a directory")?;
    for entry in fs::read_dir(from).during("reading the search index")? {
        let path = entry.during("reading the search index")?.path();
        let name = path.file_name().unwrap_or(OsStr::new("file"));
        fs::copy(&path, to.join(name)).during("copying the search index")?;
    }
    Ok(())
}

/// Generates `file`, imports it and waits for the index. Returns the imported titles per second.
pub(super) async fn import_titles(setting: &Setting, shop: &Shop, file: &Path) -> Result<f64, BenchError> {
    eprintln!("  generating {} titles", setting.sizes.titles);
    let number = setting.sizes.titles.to_string();
    shop.catalog(&["generate".as_ref(), number.as_ref(), "--output".as_ref(), file.as_os_str()]).await?;
    let began = Instant::now();
    shop.catalog(&["import".as_ref(), file.as_os_str()]).await?;
    let imported = float(setting.sizes.titles) / began.elapsed().as_secs_f64();
    wait_until_indexed(shop, &all_titles(setting)).await?;
    Ok(imported)
}

pub(super) async fn wait_until_indexed(shop: &Shop, all: &str) -> Result<(), BenchError> {
    eprintln!("  waiting for the search index");
    for replica in [REPLICA, OTHER] {
        wait_for_index(shop, replica, all).await?;
        wait_for_merge(&shop.data().join(replica).join("search")).await?;
    }
    Ok(())
}

/// What a catalog reports when its index is complete.
fn all_titles(setting: &Setting) -> String {
    format!("{} titles", setting.sizes.titles + u64::from(TITLES))
}

/// Returns the searches per second for the queries that follow from `seed`.
pub(super) async fn search_rate(
    setting: &Setting,
    shop: &Shop,
    questions: &Arc<Questions>,
    seed: u64,
) -> Result<f64, BenchError> {
    let span = setting.span * 3;
    Ok(float(search_shop(&shop.origin(), questions, seed, span).await?.len() as u64) / span.as_secs_f64())
}
