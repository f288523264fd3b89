//! Purchases of a shop whose replicas share a PostgreSQL, compared with one transaction for each sale in the same cluster.

use super::Setting;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Goal, Unit};
use crate::load::{self, Ask, Load};
use crate::postgres::{Postgres, Sale};
use crate::shop::{Shop, TITLES};
use launch::Ports;

const CLIENTS: u32 = 64;

/// The measured purchases: their requests, the number of titles, and the minimum ratio.
const PURCHASES: [(Ask, u32, f64); 2] = [(Ask::OneTitle, 1, 10.0), (Ask::AnyTitle, TITLES, 1.0)];

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let install = setting.postgres.clone().ok_or_else(|| BenchError::new("PostgreSQL is not installed"))?;
    let ports = Ports::reserve(2).during("looking for free ports")?;
    let listen = [ports.port(0), ports.port(1)];
    let cluster = Postgres::start_on(install, &setting.place.scratch, TITLES, listen).await?;
    let shop = Shop::open_in(&setting.place, &[], &cluster.empty_database().await?).await?;
    let mut rates = PURCHASES.map(|_| [Vec::new(), Vec::new()]);
    let mut copies = Vec::new();
    for _ in setting.rounds() {
        for ((ask, titles, _), rates) in PURCHASES.into_iter().zip(&mut rates) {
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
    let figure = |((_, titles, least), [bought, sold]): ((Ask, u32, f64), [Vec<f64>; 2])| {
        let name = if titles == 1 { "buys of one title" } else { "buys of 10,000 titles" };
        let figure =
            Figure::beside(format!("{name}, {CLIENTS} clients"), Unit::PerSecond, bought, "transactions", sold);
        figure.aims(Goal::AtLeast(least))
    };
    let copies = Figure::alone("buys that the standby had", Unit::Share, copies).aims(Goal::AtLeast(1.0));
    Ok(PURCHASES.into_iter().zip(rates).map(figure).chain([copies]).collect())
}
