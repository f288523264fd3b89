//! The pages of books and authors in a shop with a million titles. No address is asked for twice, so no cache has it.

use super::{CLIENTS, wait_until_indexed};
use crate::error::{BenchError, While};
use crate::floor::client;
use crate::parts::Setting;
use crate::shop::{Shop, TITLES};
use crate::stats::{float, median};
use std::fmt::Write as _;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

/// The books of two authors.
pub(in crate::parts) const MANY_BOOKS: u64 = 5_000;
pub(in crate::parts) const FEW_BOOKS: u64 = 50;
/// A prime step between the ids of two requests, which spreads them over all books.
const ID_STEP: u64 = 7_919;

/// Median milliseconds of a page, for the author with many books and for the one with few.
pub(in crate::parts) struct AuthorTimes {
    pub(in crate::parts) many: f64,
    pub(in crate::parts) few: f64,
}

async fn open_page(http: &reqwest::Client, url: String) -> Result<(), BenchError> {
    let answer = http.get(url).send().await.and_then(reqwest::Response::error_for_status);
    answer.during("opening a page")?.bytes().await.during("opening a page").map(drop)
}

/// Returns the pages of books per second. `requests` counts the pages of all calls, so that each call opens other books.
pub(in crate::parts) async fn book_page_rate(
    setting: &Setting,
    shop: &Shop,
    requests: &AtomicU64,
) -> Result<f64, BenchError> {
    let (http, origin) = (client()?, shop.origin());
    let span = setting.span * 2;
    let (end, before) = (Instant::now() + span, requests.load(Ordering::Relaxed));
    let visitor = async |_| {
        while Instant::now() < end {
            let id = requests.fetch_add(1, Ordering::Relaxed) * ID_STEP % setting.sizes.titles + 1;
            open_page(&http, format!("{origin}/books/{id}")).await?;
        }
        Ok::<_, BenchError>(())
    };
    futures::future::try_join_all((0..CLIENTS).map(visitor)).await?;
    Ok(float(requests.load(Ordering::Relaxed) - before) / span.as_secs_f64())
}

/// Adds the two authors, and times their own pages and those of their books.
pub(in crate::parts) async fn time_authors(
    setting: &Setting,
    shop: &Shop,
    file: &Path,
) -> Result<[AuthorTimes; 2], BenchError> {
    let titles = setting.sizes.titles + u64::from(TITLES);
    let mut rows = String::from("id,title,authors,format,year,topic,price,units\n");
    for nth in 1..=FEW_BOOKS + MANY_BOOKS {
        let author = if nth <= FEW_BOOKS { "few" } else { "many" };
        let _ = writeln!(rows, "{},Tale {nth},{author},paperback,{},tales,9,1", titles + nth, 1900 + nth % 100);
    }
    std::fs::write(file, rows).during("writing the authors' books")?;
    shop.catalog(&["import".as_ref(), file.as_os_str()]).await?;
    wait_until_indexed(shop, &format!("{} titles", titles + FEW_BOOKS + MANY_BOOKS)).await?;
    // A limit that excludes no book makes each address a new one.
    let of_authors = |nth| ["many", "few"].map(|author| format!("/authors/{author}?max_price={}", 100 + nth));
    let of_books = |nth| [FEW_BOOKS + nth, nth].map(|book| format!("/books/{}", titles + book));
    Ok([time_in_turns(shop, of_authors).await?, time_in_turns(shop, of_books).await?])
}

async fn time_in_turns(shop: &Shop, paths: impl Fn(u64) -> [String; 2]) -> Result<AuthorTimes, BenchError> {
    let (http, mut times) = (client()?, [Vec::new(), Vec::new()]);
    for nth in 1..=FEW_BOOKS {
        for (path, times) in paths(nth).into_iter().zip(&mut times) {
            let sent = Instant::now();
            open_page(&http, shop.origin() + &path).await?;
            times.push(sent.elapsed().as_secs_f64() * 1000.0);
        }
    }
    let [many, few] = times.map(|times| median(&times).unwrap_or_default());
    Ok(AuthorTimes { many, few })
}
