//! Imports: a million titles with their searches and pages beside the baseline, and how the check of a price list grows with its length.

use super::million::pages::{self, AuthorTimes, FEW_BOOKS, MANY_BOOKS};
use super::{Setting, million};
use crate::comparison::Comparison;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::shop::Shop;
use std::path::Path;
use std::time::Instant;

/// Each round imports the titles into both builds, which takes minutes.
const MAX_ROUNDS: usize = 3;
const MAX_PRICES: u64 = 30_000;

struct Round {
    titles_per_second: f64,
    searches_per_second: f64,
    pages_per_second: f64,
    index_mib: f64,
    /// `None` for the baseline, which may have no pages of authors.
    authors: Option<[AuthorTimes; 2]>,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let directory = tempfile::tempdir_in(&setting.place.scratch).during("making a directory")?;
    let file = directory.path().join("titles.csv");
    let rounds = Comparison::measure(setting, setting.rounds().take(MAX_ROUNDS), async |place| {
        let shop = Shop::open(place).await?;
        let is_own = std::ptr::eq(place, &raw const setting.place);
        let round = Round {
            titles_per_second: million::import_titles(setting, &shop, &file).await?,
            searches_per_second: million::search_rate(setting, &shop, &file).await?,
            pages_per_second: pages::book_page_rate(setting, &shop).await?,
            index_mib: million::index_size(&shop)?,
            authors: if is_own { Some(pages::time_authors(setting, &shop, &file).await?) } else { None },
        };
        shop.close();
        Ok(round)
    })
    .await?;
    let of_author = |page: usize, what: String| {
        let times = rounds.own().iter().filter_map(|round| Some(&round.authors.as_ref()?[page]));
        let (many, few) = times.map(|times| (times.many, times.few)).unzip();
        Figure::beside(what, Unit::Milliseconds, many, format!("with {FEW_BOOKS}"), few)
    };
    Ok(vec![
        rounds.figure("import of new titles", Unit::PerSecond, |round| round.titles_per_second),
        rounds.figure("searches, 8 clients", Unit::PerSecond, |round| round.searches_per_second),
        rounds.figure("pages of books, 8 clients", Unit::PerSecond, |round| round.pages_per_second),
        rounds.figure("size of the search index", Unit::Mebibytes, |round| round.index_mib),
        of_author(0, format!("the page of an author with {MANY_BOOKS} books, p50")),
        of_author(1, format!("a book of an author with {MANY_BOOKS} books, p50")),
        check_prices(setting, &file).await?,
    ])
}

async fn check_prices(setting: &Setting, file: &Path) -> Result<Figure, BenchError> {
    let shop = Shop::open(&setting.place).await?;
    let import = async |books: u64, price: fn(u64) -> u64, flag: &str| {
        let isbn = |book| domain::Isbn::of_body(979_980_000_000 + book).expect("an ISBN");
        let rows: Vec<_> = (0..books).map(|book| format!("{},Title {book},{}\n", isbn(book), price(book))).collect();
        std::fs::write(file, format!("isbn,title,price\n{}", rows.concat())).during("writing a price list")?;
        let began = Instant::now();
        shop.catalog(&["import".as_ref(), file.as_os_str(), flag.as_ref()]).await?;
        Ok::<_, BenchError>(began.elapsed().as_secs_f64() * 1000.0)
    };
    let books = MAX_PRICES.min(setting.sizes.titles);
    import(books, |_| 10, "--by=bench").await?;
    let (mut short, mut long) = (Vec::new(), Vec::new());
    for _ in setting.rounds() {
        short.push(import(books / 10, |book| 11 + book % 50, "--check").await?);
        long.push(import(books, |book| 11 + book % 50, "--check").await?);
    }
    shop.close();
    Ok(Figure::beside(format!("a check of {books} changed prices"), Unit::Milliseconds, long, "a tenth of them", short))
}
