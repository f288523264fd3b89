//! The import of a till's sales file, with many lines and with a tenth of them. Each round has new shops.

use super::Setting;
use crate::error::{BenchError, While as _};
use crate::figures::{Figure, Unit};
use crate::retail::RetailShop;
use domain::calendar::Zone;
use std::fmt::Write as _;
use std::time::{Instant, UNIX_EPOCH};

/// The titles that the till sells.
const TITLES: u32 = 2_000;

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let lines = setting.sizes.orders_of_this_month * 10;
    let mut samples = [Vec::new(), Vec::new()];
    for _ in setting.rounds() {
        for (lines, samples) in [lines, lines / 10].into_iter().zip(&mut samples) {
            samples.push(import(setting, lines).await?);
        }
    }
    let figure = |name: &str, column: usize| {
        let [many, few] = samples.each_ref().map(|rounds| rounds.iter().map(|round| round[column]).collect());
        Figure::beside(name, Unit::Seconds, many, "a tenth of them", few)
    };
    Ok(vec![
        figure(&format!("preview of {lines} lines"), 0),
        figure("their import", 1),
        figure("the same file again", 2),
    ])
}

/// Returns the seconds of the preview, of the import, and of its repetition.
async fn import(setting: &Setting, lines: u32) -> Result<[f64; 3], BenchError> {
    let shop = RetailShop::open(&setting.place).await?.shop;
    let (books, sales) = (shop.folder().join("titles.csv"), shop.folder().join("sales.csv"));
    let mut text = String::from("sku,title,topic,price,units\n");
    for title in 0..TITLES {
        writeln!(text, "T{title},Title {title},novels,9,100").during("writing the books")?;
    }
    std::fs::write(&books, text).during("writing the books")?;
    shop.catalog(&["import".as_ref(), books.as_os_str(), "--books".as_ref()]).await?;
    std::fs::write(&sales, sales_file(lines)?).during("writing the sales")?;

    let time = async |options: &[&str], new_sales: u32| {
        let began = Instant::now();
        let output = shop.till_sales(&sales, options).await?;
        let is_right = output.contains(&format!("New sales: {new_sales}\n"));
        is_right.then(|| began.elapsed().as_secs_f64()).ok_or(output).during("importing the sales")
    };
    let new_sales = lines * 9 / 10;
    Ok([time(&["--check"], new_sales).await?, time(&["--from=2020-01-01"], new_sales).await?, time(&[], 0).await?])
}

/// A file in Square's form. Every tenth line is coffee. The sales are an hour ahead, so that they come after the books' first copies.
fn sales_file(lines: u32) -> Result<String, BenchError> {
    let at_ms = UNIX_EPOCH.elapsed().during("reading the clock")?.as_secs() * 1000 + domain::HOUR_MS;
    let time = Zone::UTC.local_time(at_ms).strftime("%Y-%m-%d,%H:%M:%S+00:00").to_string();
    let mut file = String::from("Date,Time,Item,Qty,SKU,Net Sales,Tax,Transaction ID\n");
    for line in 0..lines {
        let sku = if line % 10 == 0 { "COFFEE".to_owned() } else { format!("T{}", line % TITLES) };
        writeln!(file, "{time},{sku},1.0,{sku},8.41,0.59,R{}", line / 2).during("writing the sales")?;
    }
    Ok(file)
}
