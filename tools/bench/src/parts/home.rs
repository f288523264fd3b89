//! The home page with five rows of the shop's own, compared with the baseline's home page with its twelve staff picks.

use super::Setting;
use crate::comparison::Comparison;
use crate::error::{BenchError, While as _};
use crate::figures::{Figure, Unit};
use crate::floor::client;
use crate::shop::{FEW_TITLES, Shop};
use crate::stats::float;
use futures::future::try_join_all;
use reqwest::StatusCode;
use reqwest::header::{ACCEPT, ACCEPT_ENCODING, LOCATION};
use std::time::{Duration, Instant};
use user_agent::DeskSession;

const CLIENTS: usize = 16;
/// Rows of each kind have this many books: the staff picks, and the other pages.
const BOOKS: u32 = 12;
const OTHER_PAGES: u32 = 4;
const WARM_UP: Duration = Duration::from_secs(1);

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let rates = Comparison::measure(setting, setting.rounds(), async |place| {
        let shop = Shop::open_settled(place, FEW_TITLES).await?;
        fill_home_page(&shop).await?;
        measure_rate(&shop, WARM_UP).await?;
        measure_rate(&shop, setting.span).await
    })
    .await?;
    Ok(vec![rates.figure(format!("home pages, {CLIENTS} clients"), Unit::PerSecond, |rate| *rate)])
}

async fn fill_home_page(shop: &Shop) -> Result<(), BenchError> {
    let http = user_agent::client().build().during("making an HTTP client")?;
    let desk = shop.sign_in(&http).await?;
    for item in 1..=BOOKS {
        desk.submit("/desk/settings/appearance/picks", &[("add", &item.to_string())]).await.during("adding a pick")?;
    }
    // An earlier release has no pages.
    if desk.get("/desk/pages").send().await.during("listing the pages")?.status() == StatusCode::NOT_FOUND {
        return Ok(());
    }
    let note = "Give it a hundred pages. After that, you will miss these people for years.";
    desk.submit("/desk/pages/picks", &[("note-1", note), ("note-2", note), ("note-3", note)])
        .await
        .during("writing notes")?;
    for number in 1..=OTHER_PAGES {
        publish_table(shop, &http, &desk, number).await?;
    }
    Ok(())
}

async fn publish_table(shop: &Shop, http: &reqwest::Client, desk: &DeskSession, number: u32) -> Result<(), BenchError> {
    let books: Vec<String> = (1..=BOOKS).map(|place| (number * BOOKS + place).to_string()).collect();
    let fields = [("title", &*format!("Table {number}")), ("books", &*books.join("."))];
    let created = desk.add_form(http.post(format!("{}/desk/pages", shop.origin())), &fields).send().await;
    let created = created.during("creating a page")?;
    let editor = created.headers().get(LOCATION).and_then(|value| value.to_str().ok());
    let editor = editor.ok_or_else(|| BenchError::new(format!("a new page was refused with {}", created.status())))?;
    let fields =
        [("text", "The table by the door."), ("ticks", ""), ("menu", "yes"), ("home", "yes"), ("do", "publish")];
    desk.submit(editor, &fields).await.during("publishing a page")
}

/// Returns the pages a second that new visitors get, compressed as for a browser.
async fn measure_rate(shop: &Shop, span: Duration) -> Result<f64, BenchError> {
    let (http, url, began) = (client()?, shop.origin(), Instant::now());
    let visit = async |_| {
        let mut pages = 0;
        while began.elapsed() < span {
            let response =
                http.get(&url).header(ACCEPT, "text/html").header(ACCEPT_ENCODING, "gzip, br").send().await?;
            response.error_for_status()?.bytes().await?;
            pages += 1;
        }
        Ok::<u64, reqwest::Error>(pages)
    };
    let pages = try_join_all((0..CLIENTS).map(visit)).await.during("reading the home page")?;
    Ok(float(pages.into_iter().sum::<u64>()) / began.elapsed().as_secs_f64())
}
