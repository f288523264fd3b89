//! A wholesaler's list: its first import and that of the next day beside the baseline, and a file of changes.

use super::{Setting, million};
use crate::comparison::Comparison;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::shop::{Shop, TITLES};
use std::ffi::OsStr;
use std::path::Path;
use std::time::Instant;

pub(super) const SUPPLIER_FLAG: &str = "--supplier=Wholesale";
pub(super) const SUPPLIER: (&str, &str) = ("suppliers", "Wholesale; ; ; 2");
/// Each round imports the list twice into both builds, which takes minutes.
const MAX_ROUNDS: usize = 3;
const CHANGES: usize = 1000;

/// Seconds.
struct Times {
    first: f64,
    next_day: f64,
    /// `None` for the baseline, which may not know files of changes.
    changes: Option<f64>,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let directory = tempfile::tempdir_in(&setting.place.scratch).during("making a directory")?;
    let (list, changes) = (directory.path().join("list.csv"), directory.path().join("changes.csv"));
    generate(setting, &list, setting.sizes.titles).await?;
    write_changes(&list, &changes, setting.sizes.titles).during("writing the changes")?;
    let times = Comparison::measure(setting, setting.rounds().take(MAX_ROUNDS), async |place| {
        let shop = Shop::open_with(place, &["cartA"]).await?;
        let http = user_agent::client().build().during("making an HTTP client")?;
        shop.sign_in(&http).await?.submit("/desk/settings", &[SUPPLIER]).await?;
        let first = import(&shop, &list, &[]).await?;
        million::wait_until_indexed(&shop, &format!("{} titles", setting.sizes.titles + u64::from(TITLES))).await?;
        let next_day = import(&shop, &list, &[]).await?;
        let is_own = std::ptr::eq(place, &raw const setting.place);
        let changes = if is_own {
            Some(import(&shop, &changes, &["--changes".as_ref(), "--allow-tenfold".as_ref()]).await?)
        } else {
            None
        };
        shop.close();
        Ok(Times { first, next_day, changes })
    })
    .await?;
    let (changes, first) = times.own().iter().filter_map(|times| Some((times.changes?, times.first))).unzip();
    Ok(vec![
        times.figure("the first list", Unit::Seconds, |times| times.first),
        times.figure("the same list on the next day", Unit::Seconds, |times| times.next_day),
        Figure::beside(format!("{CHANGES} changes"), Unit::Seconds, changes, "the first list", first),
    ])
}

async fn import(shop: &Shop, file: &Path, flags: &[&OsStr]) -> Result<f64, BenchError> {
    let began = Instant::now();
    shop.catalog(&[&["import".as_ref(), file.as_os_str(), SUPPLIER_FLAG.as_ref()], flags].concat()).await?;
    Ok(began.elapsed().as_secs_f64())
}

/// Writes invented titles. None is an e-book, because the import of a list leaves those out.
pub(super) async fn generate(setting: &Setting, list: &Path, titles: u64) -> Result<(), BenchError> {
    let draft = list.with_file_name("draft.csv");
    let shop = Shop::create(&setting.place, &[], "")?;
    shop.catalog(&["generate".as_ref(), titles.to_string().as_ref(), "--output".as_ref(), draft.as_os_str()]).await?;
    let copy = || -> csv::Result<()> {
        let (mut reader, mut writer) = (csv::Reader::from_path(&draft)?, csv::Writer::from_path(list)?);
        writer.write_record(reader.headers()?)?;
        for row in reader.records() {
            writer.write_record(row?.iter().map(|cell| if cell == "e-book" { "paperback" } else { cell }))?;
        }
        writer.flush()?;
        Ok(std::fs::remove_file(&draft)?)
    };
    copy().during("writing the list")
}

/// Gives titles from all over the list another price and another availability.
fn write_changes(list: &Path, changes: &Path, titles: u64) -> csv::Result<()> {
    let (mut reader, mut writer) = (csv::Reader::from_path(list)?, csv::Writer::from_path(changes)?);
    let column = reader.headers()?.iter().position(|name| name == "isbn").unwrap_or_default();
    let step = (usize::try_from(titles).unwrap_or(usize::MAX) / CHANGES).max(1);
    writer.write_record(["isbn", "price", "availability"])?;
    for row in reader.records().step_by(step).take(CHANGES) {
        writer.write_record([&row?[column], "19.37", "reprinting"])?;
    }
    Ok(writer.flush()?)
}
