//! Changes gift cards and limited codes, in the steps that `crates/stock/src/balances.rs` explains.
//!
//! The catalog with the first name decides about all balances. Each change needs every catalog anyway, so spreading them would
//! keep no card usable. Catalogs that share a PostgreSQL have no peers: each of them decides, and the database keeps them apart.

use crate::peers::{Peers, REQUEST_TIMEOUT};
use domain::balance::{BalanceId, BalanceRefusal, BalanceRequest, ConfirmedChange};
use domain::{OrderId, Problem, ProblemKind};
use futures::future::join_all;
use std::time::Duration;
use stock::command::Command;
use tokio::time::{sleep, timeout};
use wire::balance::BalanceStates;

/// Maximum wait until all catalogs have an entry.
const SPREAD_TIMEOUT: Duration = Duration::from_secs(2);
/// Pause before the peers are asked again for an entry that a third catalog has to send them.
const PAUSE: Duration = Duration::from_millis(20);

/// Makes changes, and answers when every catalog has stored them.
///
/// # Errors
/// 421 if another catalog decides, and 503 if one does not answer. If the error is uncertain, the changes may have been made.
pub(crate) async fn change(
    peers: &Peers,
    request: BalanceRequest,
) -> Result<Vec<Result<ConfirmedChange, BalanceRefusal>>, Problem> {
    if let Some(first) = peers.fleet.members().iter().find(|peer| peer.name < peers.me.name) {
        let detail = format!("{} decides about gift cards", first.name);
        return Err(Problem::definite(421, ProblemKind::DecidedElsewhere, detail));
    }
    // This catalog may have lost its disk. And while a peer is down, nothing should be written that can't be confirmed.
    read_all_journals(peers).await?;
    if let Some(order) = request.cancelled_order {
        check_cancellation(peers, order).await?;
    }
    let changes = request.changes.clone();
    let decisions = peers.replica.execute(Command::ChangeBalances(request)).await?.balances();
    let unconfirmed = |problem: Problem| Problem::uncertain(503, ProblemKind::BalancesUnavailable, problem.detail);
    // Also after a repetition, because the first request may have given up at this point.
    if decisions.iter().any(Result::is_ok) {
        spread_journals(peers).await.map_err(unconfirmed)?;
    }
    let balances = peers.store.touched_balances(changes.clone()).await.map_err(|error| unconfirmed(error.into()))?;
    let confirm = |((id, change), decision): (_, Result<bool, _>)| {
        let is_new = decision?;
        Ok(ConfirmedChange { balance: balances.confirm(id, change)?, is_new })
    };
    Ok(changes.into_iter().zip(decisions).map(confirm).collect())
}

pub(crate) async fn read(peers: &Peers, ids: Vec<BalanceId>) -> Result<BalanceStates, Problem> {
    let is_available = read_all_journals(peers).await.is_ok();
    Ok(BalanceStates { balances: peers.store.balances(ids).await?, is_available })
}

/// Fails unless the order is cancelled for good. Once every catalog has the cancellation, none of them ships a second sale.
async fn check_cancellation(peers: &Peers, order: OrderId) -> Result<(), Problem> {
    spread_journals(peers).await?;
    let (sales, steps) = peers.store.sales_and_steps(vec![order]).await?;
    let steps: Vec<_> = steps.into_iter().map(|(_, step)| step).collect();
    let published = peers.replica.published();
    if stock::is_cancelled_for_good(&sales, &steps, |actor| published.held.retired.contains_key(&actor)) {
        return Ok(());
    }
    Err(Problem::definite(409, ProblemKind::OrderChanged, "the order has a sale that is not cancelled"))
}

async fn read_all_journals(peers: &Peers) -> Result<(), Problem> {
    let read = async |peer: &cluster::Member| {
        // A customer is waiting, so a peer that is known to be down is not asked.
        let is_read = !peers.fleet.is_down(&peer.name)
            && timeout(REQUEST_TIMEOUT, peers.links.catch_up_with(peer)).await.is_ok_and(|result| result.is_ok());
        is_read.then_some(()).ok_or_else(|| unavailable(&format!("{} is not responding", peer.name)))
    };
    join_all(peers.fleet.members().iter().map(read)).await.into_iter().collect()
}

/// Waits until every peer has all entries that this catalog has now, and then reads their journals.
async fn spread_journals(peers: &Peers) -> Result<(), Problem> {
    let names = peers.links.peers();
    let published = peers.replica.published();
    let have_all = || {
        let copies = |actor, seq| peers.replica.copies(names.iter().map(String::as_str), actor, seq);
        published.held.heads.iter().all(|(actor, head)| copies(*actor, head.seq) == names.len())
    };
    let spread = async {
        if let Some(me) = published.me {
            peers.replica.wait_for_copies(&names, me, published.seq(me), SPREAD_TIMEOUT).await;
        }
        while !have_all() {
            // Their answers also say what they have.
            read_all_journals(peers).await?;
            sleep(PAUSE).await;
        }
        Ok::<(), Problem>(())
    };
    timeout(SPREAD_TIMEOUT, spread).await.map_err(|_| unavailable("a catalog has not stored the latest changes"))??;
    read_all_journals(peers).await
}

fn unavailable(reason: &str) -> Problem {
    Problem::definite(503, ProblemKind::BalancesUnavailable, format!("gift cards need all catalogs, but {reason}"))
}
