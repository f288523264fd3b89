//! Searches and pages in a million titles, beside the baseline.
//!
//! Each build imports the titles once, and both shops stay open. So the two measurements of a round are seconds apart, and other
//! work on the machine slows both alike.

use super::Setting;
use super::million::pages::{self, AuthorTimes, FEW_BOOKS, MANY_BOOKS};
use super::million::{self, questions::Questions};
use crate::comparison::Comparison;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::shop::{Shop, ShopPaths};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// A shop with the titles, and what it has been asked so far. No round repeats the requests of another one.
struct FilledShop {
    shop: Shop,
    questions: Arc<Questions>,
    search_runs: AtomicU64,
    opened_pages: AtomicU64,
}

struct Round {
    searches_per_second: f64,
    pages_per_second: f64,
    index_mib: f64,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let directory = tempfile::tempdir_in(&setting.place.scratch).during("making a directory")?;
    let file = directory.path().join("titles.csv");
    let own = FilledShop::open(setting, &setting.place, &file).await?;
    let baseline = match &setting.baseline {
        Some(place) => Some(FilledShop::open(setting, place, &file).await?),
        None => None,
    };
    let rounds = Comparison::measure(setting, setting.rounds(), async |place| {
        let is_own = std::ptr::eq(place, &raw const setting.place);
        baseline.as_ref().filter(|_| !is_own).unwrap_or(&own).measure(setting).await
    })
    .await?;
    // The baseline may have no pages of authors.
    let [authors_page, authors_book] = pages::time_authors(setting, &own.shop, &file).await?;
    for filled in baseline.into_iter().chain([own]) {
        filled.shop.close();
    }
    Ok(vec![
        rounds.figure("searches, 8 clients", Unit::PerSecond, |round| round.searches_per_second),
        rounds.figure("pages of books, 8 clients", Unit::PerSecond, |round| round.pages_per_second),
        rounds.figure("size of the search index", Unit::Mebibytes, |round| round.index_mib),
        author_figure("the page", &authors_page),
        author_figure("a book", &authors_book),
    ])
}

fn author_figure(page: &str, times: &AuthorTimes) -> Figure {
    let what = format!("{page} of an author with {MANY_BOOKS} books, p50");
    Figure::beside(what, Unit::Milliseconds, vec![times.many], format!("with {FEW_BOOKS}"), vec![times.few])
}

impl FilledShop {
    /// Imports the titles, and measures once to read the index and the tables from disk.
    async fn open(setting: &Setting, place: &ShopPaths, file: &Path) -> Result<Self, BenchError> {
        let shop = Shop::open(place).await?;
        million::import_titles(setting, &shop, file).await?;
        let questions = Arc::new(Questions::from_file(file, setting.sizes.titles)?);
        let filled = Self { shop, questions, search_runs: AtomicU64::new(0), opened_pages: AtomicU64::new(0) };
        filled.measure(setting).await?;
        Ok(filled)
    }

    async fn measure(&self, setting: &Setting) -> Result<Round, BenchError> {
        let seed = self.search_runs.fetch_add(1, Ordering::Relaxed);
        Ok(Round {
            searches_per_second: million::search_rate(setting, &self.shop, &self.questions, seed).await?,
            pages_per_second: pages::book_page_rate(setting, &self.shop, &self.opened_pages).await?,
            index_mib: million::index_size(&self.shop)?,
        })
    }
}
