//! Changes gift cards and limited codes, in the steps that `crates/stock/src/balances.rs` explains.
//!
//! The catalog with the first name decides about all balances, or its stand-in. Each change needs every catalog that has not
//! handed over, so spreading them would keep no card usable. Catalogs that share a PostgreSQL have no peers: each of them decides,
//! and the database keeps them apart.

use crate::checking::reject_unsettled_loss;
use crate::peers::Peers;
use domain::balance::{BalanceId, BalanceRefusal, BalanceRequest, ConfirmedChange};
use domain::{OrderId, Problem, ProblemKind, timeouts};
use serve::clock;
use std::time::Duration;
use stock::command::Command;
use tokio::time::{sleep, timeout};
use wire::balance::BalanceStates;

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
    check_role(peers).await?;
    // This catalog may have lost its disk. And while a peer is down, nothing should be written that can't be confirmed.
    read_all_journals(peers).await?;
    // The journals may name a catalog that was unknown here.
    let first = check_role(peers).await?;
    reject_unsettled_loss(peers, ProblemKind::BalancesUnavailable).await?;
    if request.changes.iter().any(|(_, change)| change.is_spending()) {
        reject_frozen_balances(peers).await?;
    }
    if let Some(order) = request.cancelled_order {
        check_cancellation(peers, order).await?;
    }
    let changes = request.changes.clone();
    let duty = peers.begin_duty(&first).await?;
    let decisions = peers.replica.execute(Command::ChangeBalances(request)).await?.balances();
    drop(duty);
    let unconfirmed = |problem: Problem| Problem::uncertain(ProblemKind::BalancesUnavailable, problem.detail);
    // Also after a repetition, because the first request may have given up at this point.
    if decisions.iter().any(Result::is_ok) {
        spread_journals(peers).await.map_err(unconfirmed)?;
    }
    let balances = peers.store.touched_balances(changes.clone()).await.map_err(|error| unconfirmed(error.into()))?;
    let confirm = |((id, change), decision): (_, Result<Option<_>, _>)| {
        let written = decision?;
        let balance = balances.confirm(id, change, written, clock::now_ms())?;
        Ok(ConfirmedChange { balance, is_new: written.is_some() })
    };
    Ok(changes.into_iter().zip(decisions).map(confirm).collect())
}

pub(crate) async fn read(peers: &Peers, ids: Vec<BalanceId>) -> Result<BalanceStates, Problem> {
    let is_available = read_all_journals(peers).await.is_ok()
        && find_decider(peers).await.is_ok()
        && reject_unsettled_loss(peers, ProblemKind::BalancesUnavailable).await.is_ok()
        && reject_frozen_balances(peers).await.is_ok();
    Ok(BalanceStates { balances: peers.store.balances(ids).await?, is_available })
}

async fn reject_frozen_balances(peers: &Peers) -> Result<(), Problem> {
    if !peers.store.losses().await?.freezes_cards() {
        return Ok(());
    }
    let detail = "Gift cards are frozen after a loss of data, until an administrator ends the check on Today.";
    Err(Problem::definite(ProblemKind::BalancesUnavailable, detail))
}

/// Fails unless this catalog decides. Returns the name of the catalog whose work that is.
async fn check_role(peers: &Peers) -> Result<String, Problem> {
    let first = find_decider(peers).await?;
    if !peers.acts_for(&first) {
        let detail = format!("{first} or its stand-in decides about gift cards");
        return Err(Problem::definite(ProblemKind::DecidedElsewhere, detail));
    }
    Ok(first)
}

/// Returns the name of the catalog that decides, which is the first in the alphabet.
///
/// Fails if that catalog is missing from env.cfg, unless it has handed over or is retired. It may still be running with its old
/// list, and two catalogs that both decide could spend the same money.
async fn find_decider(peers: &Peers) -> Result<String, Problem> {
    peers.load_names().await?;
    let listed = peers.fleet.members().iter().map(|peer| &peer.name).fold(&peers.me.name, Ord::min).as_str();
    let mut earlier = peers.store.incarnations().await?;
    let published = peers.replica.published();
    earlier.retain(|actor, name| {
        let is_listed = peers.catalogs.iter().any(|catalog| catalog.name.as_str() == name);
        // The actor of a shared database keeps the name of the catalog that created it, which may have been removed.
        name.as_str() < listed && !is_listed && published.me != Some(*actor) && !published.held.has_ended(*actor)
    });
    if let Some((_, name)) = earlier.iter().find(|(actor, _)| published.held.writer_of(**actor) == **actor) {
        let me = &peers.me.name;
        let reason = format!("{name} is missing from the env.cfg of {me}: add it, or stop it and then retire it");
        // Every listed replica is ready, and the pages only say that cards can't be used at the moment.
        tracing::warn!("gift cards are refused, because {reason}");
        return Err(unavailable(&reason));
    }
    Ok(earlier.into_values().min().unwrap_or_else(|| listed.into()))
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
    Err(Problem::definite(ProblemKind::OrderChanged, "the order has a sale that is not cancelled"))
}

async fn read_all_journals(peers: &Peers) -> Result<(), Problem> {
    peers.read_all_journals_quickly().await.map_err(|peer| unavailable(&format!("{peer} is not responding")))
}

/// Waits until every active peer has all entries that this catalog has now, and then reads their journals. A stopped peer gets
/// them before it has its journal back.
async fn spread_journals(peers: &Peers) -> Result<(), Problem> {
    let names = || -> Vec<String> { peers.active_peers().iter().map(|peer| peer.name.to_string()).collect() };
    let published = peers.replica.published();
    let have_all = || {
        let names = names();
        let copies = |actor, seq| peers.replica.copies(names.iter().map(String::as_str), actor, seq);
        published.held.heads.iter().all(|(actor, head)| copies(*actor, head.seq) == names.len())
    };
    let spread = async {
        if let Some(me) = published.me {
            // Then the peers are asked, because one of them may have stopped meanwhile.
            peers.replica.wait_for_copies(&names(), me, published.seq(me), peers.links.copy_wait()).await;
        }
        while !have_all() {
            // Their answers also say what they have.
            read_all_journals(peers).await?;
            sleep(PAUSE).await;
        }
        Ok::<(), Problem>(())
    };
    timeout(timeouts::REQUEST, spread)
        .await
        .map_err(|_| unavailable("a catalog has not stored the latest changes"))??;
    read_all_journals(peers).await
}

fn unavailable(reason: &str) -> Problem {
    Problem::definite(ProblemKind::BalancesUnavailable, format!("gift cards need all catalogs, but {reason}"))
}
