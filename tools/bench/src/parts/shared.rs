//! Purchases of a shop whose replicas share a PostgreSQL, compared with one transaction for each sale in the same cluster.

use super::Setting;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::load::{self, Ask, Load};
use crate::postgres::{Postgres, Sale};
use crate::shop::{Shop, TITLES};
use launch::Ports;

const CLIENTS: u32 = 64;

/// The measured purchases: their requests and the number of titles.
const PURCHASES: [(Ask, u32); 2] = [(Ask::OneTitle, 1), (Ask::AnyTitle, TITLES)];

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let install = setting.postgres.clone().ok_or_else(|| BenchError::new("PostgreSQL is not installed"))?;
    let ports = Ports::reserve(2).during("looking for free ports")?;
    let listen = [ports.port(0), ports.port(1)];
    let cluster = Postgres::start_on(install, &setting.place.scratch, TITLES, listen).await?;
    let shop = Shop::open_in(&setting.place, &[], &cluster.empty_database().await?).await?;
    let mut rates = PURCHASES.map(|_| [Vec::new(), Vec::new()]);
    let mut copies = Vec::new();
    for _ in setting.rounds() {
        for ((ask, titles), rates) in PURCHASES.into_iter().zip(&mut rates) {
            let sold = cluster.sells(Sale::Transaction, titles, CLIENTS, setting.span).await?;
            let outcome = load::run(&shop.origin(), ask, Load::Clients(CLIENTS), setting.span).await?;
            let bought = load::all_answered(&outcome)?.per_second;
            eprintln!("    {ask}: {bought:.0}/s, transactions: {:.0}/s", sold.per_second);
            rates[0].push(bought);
            rates[1].push(sold.per_second);
            copies.push(load::two_copies(&outcome));
        }
    }
    shop.close();
    cluster.stop();
    let figure = |((ask, _), [bought, sold]): ((Ask, u32), [Vec<f64>; 2])| {
        Figure::beside(format!("{ask}, {CLIENTS} clients"), Unit::PerSecond, bought, "transactions", sold)
    };
    let copies = Figure::alone("buys that the standby had", Unit::Share, copies);
    Ok(PURCHASES.into_iter().zip(rates).map(figure).chain([copies]).collect())
}
