//! The audit after a run: requests the data that `ledger` checks.

use crate::drive::RunContext;
use crate::error::ClientError;
use crate::ledger::Replay;
use crate::outcome::Audit;
use crate::question::{Failed, Question};
use crate::shop::Connection;
use crate::title_picker::{Stock, stock};
use std::time::{Duration, Instant};

/// Maximum time until every purchase has a definite answer, and until the displayed stock has all sales.
const SETTLE_TIMEOUT: Duration = Duration::from_secs(10);
/// Time between two requests for the same data.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// Maximum orders that are requested again.
const MAX_REPLAYS: usize = 200;

/// Checks the shop's promises. `before` is the stock of its first `most` titles before the run.
pub(crate) async fn audit(run_context: &RunContext, before: &Stock, most: usize) -> Result<Audit, ClientError> {
    let mut connection = Connection::new(&run_context.shop);
    settle(run_context, &mut connection).await;
    let mut replays: Vec<Replay> = Vec::new();
    let sample = run_context.ledger().sample(MAX_REPLAYS);
    let began = Instant::now();
    let sample_size = sample.len();
    for bought in sample {
        if began.elapsed() > SETTLE_TIMEOUT {
            break;
        }
        let answer = connection.ask(&Question::Buy(bought.purchase.clone())).await;
        // A failed request says nothing about the order.
        if !matches!(answer.reply, Err(Failed { definite: false, .. })) {
            replays.push((bought, answer.reply));
        }
    }
    let began = Instant::now();
    let after = loop {
        let after = stock(&connection.books(most).await?);
        // The displayed stock may be out of date for a moment.
        if run_context.ledger().has_left(before, &after) || began.elapsed() > SETTLE_TIMEOUT {
            break after;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    };
    Ok(run_context.ledger().audit(before, &after, &replays, sample_size))
}

/// Repeats purchases without a definite answer, with the same keys.
async fn settle(run_context: &RunContext, connection: &mut Connection) {
    let began = Instant::now();
    loop {
        let unsure = run_context.ledger().take_unsure();
        if unsure.is_empty() {
            return;
        }
        for (at, purchase) in unsure.iter().enumerate() {
            if began.elapsed() > SETTLE_TIMEOUT {
                let unknown = Failed { reason: String::new(), definite: false };
                unsure[at..]
                    .iter()
                    .for_each(|purchase| run_context.ledger().note(purchase.clone(), &Err(unknown.clone())));
                return;
            }
            run_context.ask(connection, &Question::Buy(purchase.clone())).await;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
