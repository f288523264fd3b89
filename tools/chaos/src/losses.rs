//! Losses of data: a stand-in's disk, a whole machine, and everything since a backup.
//!
//! Every title has one copy. Customers order all the time, while a bookseller adds books, and ships and cancels orders. After each loss
//! the bookseller does what the card on Today asks. A lost machine doesn't return, so the run opens one shop after another.
//! `judge/losses.rs` compares each shop with what has really happened.

mod bookseller;
mod customers;
mod shop;

use crate::error::ChaosError;
use crate::judge::Verdict;
use crate::judge::losses::{LossRecord, judge};
use crate::run::Plan;
use bookseller::Bookseller;
use parking_lot::Mutex;
use rand::prelude::*;
use shop::LossShop;
use std::time::{Duration, Instant};

/// The range of the time for which the shop trades between two events, in milliseconds.
const TRADE_MS: std::ops::Range<u64> = 1_500..4_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Store {
    Sqlite,
    Postgres,
}

#[derive(Clone, Copy, Debug)]
enum Loss {
    StandIn,
    Machine,
    Restore,
}

/// A lost machine leaves one catalog, which has no stand-in.
const SEQUENCES: [[Loss; 3]; 3] = [
    [Loss::Restore, Loss::StandIn, Loss::Machine],
    [Loss::StandIn, Loss::Restore, Loss::Machine],
    [Loss::StandIn, Loss::Machine, Loss::Restore],
];

/// Takes shops through all losses until the plan's time is up, or one has broken a promise.
///
/// # Errors
/// If a shop doesn't open, or a command or a step of the bookseller keeps failing. The logs are then in the plan's report.
pub async fn run(plan: &Plan, store: Store) -> Result<Verdict, ChaosError> {
    let mut random = StdRng::seed_from_u64(plan.seed);
    let began = Instant::now();
    let mut records = Vec::new();
    while records.is_empty() || began.elapsed() < plan.length && judge(&records).holds() {
        let shop = LossShop::open(plan, store).await?;
        let record = Mutex::default();
        let customers = customers::order_forever(&shop, &record, random.random());
        let bookseller = Bookseller::new(&shop, &record, random.random());
        tokio::select! {
            result = Box::pin(suffer_losses(&shop, bookseller, &mut random)) => result?,
            never = customers => match never {},
        }
        Bookseller::new(&shop, &record, random.random()).take_final_stock().await?;
        records.push(record.into_inner());
    }
    Ok(judge(&records))
}

async fn suffer_losses(shop: &LossShop, mut bookseller: Bookseller<'_>, random: &mut StdRng) -> Result<(), ChaosError> {
    let sequence = SEQUENCES[random.random_range(0..SEQUENCES.len())];
    let machine_stands_in = random.random_bool(0.5);
    let mut time = || Duration::from_millis(random.random_range(TRADE_MS));
    for loss in sequence {
        bookseller.trade(time()).await?;
        match loss {
            Loss::StandIn => {
                shop.succeeds(&["down", "catalogB"]).await?;
                bookseller.trade(time()).await?;
                shop.lose_stand_in().await?;
            }
            Loss::Machine if machine_stands_in => {
                shop.succeeds(&["down", "catalogA"]).await?;
                bookseller.trade(time()).await?;
                shop.lose_machine().await?;
            }
            Loss::Machine => shop.lose_machine().await?,
            Loss::Restore => {
                let backup = shop.back_up().await?;
                bookseller.trade(time()).await?;
                shop.restore(&backup).await?;
            }
        }
        // Customers come before the bookseller has seen the card.
        tokio::time::sleep(time()).await;
        bookseller.check_shop().await?;
    }
    bookseller.trade(time()).await
}

/// What has really happened in one shop, as all its people know it.
type SharedRecord = Mutex<LossRecord>;
