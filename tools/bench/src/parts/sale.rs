//! Anonymous purchases of one title, and of any of 10,000, compared with the same sale in PostgreSQL.
//!
//! PostgreSQL has a synchronous standby, because an order of the shop has two copies. pgbench takes a copy and inserts an order
//! over a Unix socket, in one statement or in a transaction, whichever is faster. It has no HTTP and no idempotency keys.

use super::Setting;
use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::load::{self, Ask, Load};
use crate::postgres::{Postgres, Sale};
use crate::shop::{Shop, TITLES};
use std::time::Duration;

const CLIENTS: u32 = 64;
/// Time for which each form of the sale in SQL is tried before the rounds.
const TRIAL: Duration = Duration::from_secs(1);

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let shop = Shop::open(&setting.place).await?;
    let postgres = match &setting.postgres {
        Some(install) => Some(Postgres::start(install.clone(), &setting.place.scratch, TITLES).await?),
        None => None,
    };
    let mut figures = Vec::new();
    let mut copies = Vec::new();
    for (ask, titles) in [(Ask::OneTitle, 1), (Ask::AnyTitle, TITLES)] {
        let reference = match &postgres {
            Some(postgres) => Some((postgres, choose_faster(postgres, titles).await?)),
            None => None,
        };
        let mut shop_rates = Vec::new();
        let mut postgres_rates = Vec::new();
        for _ in setting.rounds() {
            if let Some((postgres, sale)) = reference {
                postgres_rates.push(postgres.sells(sale, titles, CLIENTS, setting.span).await?.per_second);
            }
            let outcome = load::run(&shop.origin(), ask, Load::Clients(CLIENTS), setting.span).await?;
            shop_rates.push(load::all_answered(&outcome)?.per_second);
            copies.push(load::two_copies(&outcome));
        }
        let what = format!("{ask}, {CLIENTS} clients");
        figures.push(match reference {
            Some(_) => Figure::beside(what, Unit::PerSecond, shop_rates, "PostgreSQL", postgres_rates),
            None => Figure::alone(what, Unit::PerSecond, shop_rates),
        });
    }
    shop.close();
    figures.push(Figure::alone("buys answered with two copies", Unit::Share, copies));
    Ok(figures)
}

/// Returns the form of the sale with which PostgreSQL is faster for so many titles.
async fn choose_faster(postgres: &Postgres, titles: u32) -> Result<Sale, BenchError> {
    let statement = postgres.sells(Sale::Statement, titles, CLIENTS, TRIAL).await?.per_second;
    let transaction = postgres.sells(Sale::Transaction, titles, CLIENTS, TRIAL).await?.per_second;
    eprintln!("  PostgreSQL, {titles} titles: {statement:.0}/s as a statement, {transaction:.0}/s as a transaction");
    Ok(if statement > transaction { Sale::Statement } else { Sale::Transaction })
}
