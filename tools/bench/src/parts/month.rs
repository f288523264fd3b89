//! The download for the tax adviser, with many documents and with a tenth of them.

use super::Setting;
use crate::error::{BenchError, While as _};
use crate::figures::{Figure, Unit};
use crate::retail::{CLIENTS, Channel, RetailShop};
use std::time::{Duration, Instant};

const SAMPLE_INTERVAL: Duration = Duration::from_millis(20);
/// The processes that work for a download.
const PROCESSES: [&str; 3] = ["frontend", "orderA", "orderB"];

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let documents = setting.sizes.orders_of_this_month * 5 / 2;
    let shops = [open(setting, documents).await?, open(setting, documents / 10).await?];
    let mut samples = [Vec::new(), Vec::new()];
    for _ in setting.rounds() {
        for (retail, samples) in shops.iter().zip(&mut samples) {
            samples.push(download(retail).await?);
        }
    }
    let figure = |name: &str, unit, column: usize| {
        let [many, few] = samples.each_ref().map(|rounds| rounds.iter().map(|round| round[column]).collect());
        Figure::beside(name, unit, many, "a tenth of them", few)
    };
    Ok(vec![
        figure(&format!("a month with {documents} documents"), Unit::Seconds, 0),
        figure("peak memory of the frontend", Unit::Mebibytes, 1),
        figure("with the order replicas", Unit::Mebibytes, 2),
    ])
}

async fn open(setting: &Setting, documents: u32) -> Result<RetailShop, BenchError> {
    let retail = RetailShop::open(&setting.place).await?;
    retail.ship(&retail.place_orders(Channel::Direct, documents, CLIENTS).await?).await?;
    retail.wait_until_idle().await?;
    // Otherwise the memory would be that of the purchases.
    retail.shop.down()?;
    retail.shop.up().await?;
    Ok(retail)
}

/// Returns the seconds, and the most memory of the frontend and of all [`PROCESSES`].
async fn download(retail: &RetailShop) -> Result<[f64; 3], BenchError> {
    let session = retail.sign_in().await?;
    let began = Instant::now();
    let mut download = std::pin::pin!(discard(session.get("/desk/reports/accounts.zip")));
    let (mut frontend, mut all) = (0.0_f64, 0.0_f64);
    loop {
        let result = tokio::time::timeout(SAMPLE_INTERVAL, &mut download).await;
        let memory = PROCESSES.iter().map(|name| retail.shop.memory(name)).collect::<Result<Vec<_>, _>>()?;
        frontend = frontend.max(memory[0]);
        all = all.max(memory.iter().sum());
        if let Ok(result) = result {
            return result.map(|()| [began.elapsed().as_secs_f64(), frontend, all]).during("downloading the accounts");
        }
    }
}

/// Reads a large file, and keeps nothing of it.
async fn discard(request: reqwest::RequestBuilder) -> reqwest::Result<()> {
    let mut response = request.timeout(Duration::from_mins(10)).send().await?.error_for_status()?;
    while response.chunk().await?.is_some() {}
    Ok(())
}
