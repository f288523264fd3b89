//! A small shop beside the same with a wholesaler's list, and "Books to buy" with few and many waiting lines.

use super::Setting;
use super::lists::{self, SUPPLIER, SUPPLIER_FLAG};
use super::million::{self, questions::Questions};
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::shop::{Shop, ShopPaths};
use crate::stats::{float, median};
use serde_json::json;
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;
use user_agent::DeskSession;

const SHELF_TITLES: u64 = 5_000;
/// Requests for each shop in a round.
const BOOK_PAGES: u64 = 300;
const DESK_PAGES: u64 = 7;

struct OrderingShop {
    shop: Shop,
    http: reqwest::Client,
    desk: DeskSession,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let directory = tempfile::tempdir_in(&setting.place.scratch).during("making a directory")?;
    let (list, next_list) = (directory.path().join("list.csv"), directory.path().join("next.csv"));
    let titles = setting.sizes.titles + SHELF_TITLES;
    lists::generate(setting, &list, titles).await?;

    let (large, small) =
        (OrderingShop::open(&setting.place, &list).await?, OrderingShop::open(&setting.place, &list).await?);
    for ordering in [&large, &small] {
        ordering.desk.submit("/desk/settings", &[SUPPLIER]).await?;
    }
    large.import(&list, SUPPLIER_FLAG, titles).await?;
    // Each page is asked for once, so no cache has it.
    let [with_list, alone] =
        time_pages(setting, [&large, &small], BOOK_PAGES, |nth| format!("/books/{}", nth % SHELF_TITLES + 1)).await?;
    let mut figures =
        vec![Figure::beside("a book's page, p50", Unit::Milliseconds, with_list, "without the list", alone)];
    if let Some(place) = &setting.baseline {
        let baseline = OrderingShop::open(place, &list).await?;
        baseline.import(&list, "--by=bench", titles).await?;
        figures.extend(
            compare_searches(setting, [&large, &baseline], &Arc::new(Questions::from_file(&list, titles)?)).await?,
        );
    }

    copy_rows(&list, &next_list, titles, ["availability", "no"])?;
    let before = large.journal_entries().await?;
    large.import(&next_list, SUPPLIER_FLAG, titles).await?;
    figures.push(Figure::alone(
        "journal entries for the next day's list",
        Unit::Mean,
        vec![float(large.journal_entries().await? - before)],
    ));

    let lines = u64::from(setting.sizes.orders_of_this_month);
    copy_rows(&list, &next_list, SHELF_TITLES + lines, ["availability", "no"])?;
    small.import(&next_list, SUPPLIER_FLAG, SHELF_TITLES + lines).await?;
    large.place_waiting_orders(lines).await?;
    small.place_waiting_orders(lines / 10).await?;
    let [many, few] = time_pages(setting, [&large, &small], DESK_PAGES, |_| "/desk/to-order".into()).await?;
    figures.push(Figure::beside(
        format!("Books to buy with {lines} waiting lines, p50"),
        Unit::Milliseconds,
        many,
        "a tenth of them",
        few,
    ));
    Ok(figures)
}

impl OrderingShop {
    /// Opens a shop with the first titles of the list on its shelf.
    async fn open(place: &ShopPaths, list: &Path) -> Result<Self, BenchError> {
        let shop = Shop::create(place, &["cartA"], "")?;
        copy_rows(list, &shop.folder().join("books.csv"), SHELF_TITLES, ["remark", ""])?;
        shop.up().await?;
        let http = user_agent::client().build().during("making an HTTP client")?;
        Ok(Self { desk: shop.sign_in(&http).await?, http, shop })
    }

    async fn import(&self, list: &Path, flag: &str, titles: u64) -> Result<(), BenchError> {
        self.shop.catalog(&["import".as_ref(), list.as_os_str(), flag.as_ref()]).await?;
        million::wait_until_indexed(&self.shop, &format!("{titles} titles")).await
    }

    async fn journal_entries(&self) -> Result<u64, BenchError> {
        Ok(self
            .shop
            .state("catalogA")
            .await
            .ok_or_else(|| BenchError::new("catalogA does not answer"))?
            .heads
            .values()
            .sum())
    }

    /// Each order is of another guest, for another title.
    async fn place_waiting_orders(&self, count: u64) -> Result<(), BenchError> {
        for nth in 1..=count {
            let body = json!({"lines": [{"item": SHELF_TITLES + nth, "quantity": 1, "wait": true}], "customer": {"name": format!("Guest {nth}"), "email": format!("guest{nth}@example.org")}});
            let request = self
                .http
                .post(format!("{}/api/v1/orders", self.shop.origin()))
                .header("Idempotency-Key", nth)
                .header("X-Forwarded-For", format!("127.1.{}.{}", nth / 256, nth % 256));
            request.json(&body).send().await.and_then(reqwest::Response::error_for_status).during("ordering")?;
        }
        Ok(())
    }
}

/// Copies the first rows of a file, with one more column: its name, and its value in all rows.
fn copy_rows(from: &Path, to: &Path, rows: u64, [name, value]: [&str; 2]) -> Result<(), BenchError> {
    let copy = || -> csv::Result<()> {
        let (mut reader, mut writer) = (csv::Reader::from_path(from)?, csv::Writer::from_path(to)?);
        writer.write_record(reader.headers()?.iter().chain([name]))?;
        for (_, row) in (0..rows).zip(reader.records()) {
            writer.write_record(row?.iter().chain([value]))?;
        }
        Ok(writer.flush()?)
    };
    copy().during("copying the list")
}

/// Returns each shop's median milliseconds in each round. The requests alternate.
async fn time_pages(
    setting: &Setting,
    shops: [&OrderingShop; 2],
    requests: u64,
    path: impl Fn(u64) -> String,
) -> Result<[Vec<f64>; 2], BenchError> {
    let mut medians = [Vec::new(), Vec::new()];
    for round in setting.rounds().map(u64::from) {
        let mut latencies = [Vec::new(), Vec::new()];
        for nth in round * requests..(round + 1) * requests {
            for (shop, latencies) in shops.iter().zip(&mut latencies) {
                let sent = Instant::now();
                shop.desk.page(&path(nth)).await?;
                latencies.push(sent.elapsed().as_secs_f64() * 1000.0);
            }
        }
        medians.iter_mut().zip(latencies).for_each(|(medians, latencies)| medians.extend(median(&latencies)));
    }
    Ok(medians)
}

async fn compare_searches(
    setting: &Setting,
    shops: [&OrderingShop; 2],
    questions: &Arc<Questions>,
) -> Result<Vec<Figure>, BenchError> {
    let mut figures = Vec::new();
    for path in ["/find", "/api/v1/books"] {
        for ordering in shops {
            read_files(&ordering.shop.data()).during("reading the data")?;
        }
        let mut rates = [Vec::new(), Vec::new()];
        // Round 0 fills the processes' own caches.
        for round in std::iter::once(0).chain(setting.rounds()) {
            for (ordering, rates) in shops.iter().zip(&mut rates) {
                let (http, url) = (ordering.http.clone(), format!("{}{path}", ordering.shop.origin()));
                let search = move |typed| {
                    let request = http.get(&url).query(&[("q", typed)]);
                    async move {
                        request
                            .send()
                            .await
                            .and_then(reqwest::Response::error_for_status)
                            .during("searching")?
                            .bytes()
                            .await
                            .during("searching")
                            .map(drop)
                    }
                };
                let searches = million::clients(questions, round.into(), setting.span, search).await?.len();
                rates.extend((round > 0).then(|| float(searches as u64) / setting.span.as_secs_f64()));
            }
        }
        let [own, baseline] = rates;
        figures.push(Figure::beside(
            format!("searches at {path}, 8 clients"),
            Unit::PerSecond,
            own,
            "baseline",
            baseline,
        ));
    }
    Ok(figures)
}

/// Brings files into the page cache. The shop that was filled first would otherwise be the only one that waits for the disk.
fn read_files(path: &Path) -> std::io::Result<()> {
    if path.is_dir() {
        return std::fs::read_dir(path)?.try_for_each(|entry| read_files(&entry?.path()));
    }
    if path.is_file() {
        std::io::copy(&mut std::fs::File::open(path)?, &mut std::io::sink())?;
    }
    Ok(())
}
