//! Imports: a million titles beside the baseline, and how the check of a price list grows with its length.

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

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let directory = tempfile::tempdir_in(&setting.place.scratch).during("making a directory")?;
    let file = directory.path().join("titles.csv");
    let rounds = Comparison::measure(setting, setting.rounds().take(MAX_ROUNDS), async |place| {
        let shop = Shop::open(place).await?;
        let titles_per_second = million::import_titles(setting, &shop, &file).await?;
        shop.close();
        Ok(titles_per_second)
    })
    .await?;
    Ok(vec![
        rounds.figure("import of new titles", Unit::PerSecond, |titles_per_second| *titles_per_second),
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
