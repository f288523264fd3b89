//! Takes up journals: a catalog's own when it is back, and any that is handed to it.

use super::Handovers;
use super::duties::LentJournal;
use crate::peers::Peers;
use domain::Problem;
use journal::ActorId;
use replica::Published;
use std::sync::atomic::Ordering;
use std::time::Duration;
use stock::command::Command;
use wire::handover::HandBack;

/// The topic of `/readyz` while another catalog writes this one's journal.
const TOPIC: &str = "handed-over";
/// Pause before a stand-in is asked again.
const PAUSE: Duration = Duration::from_millis(200);
/// Maximum orders that are settled in one commit.
const ORDERS: usize = 200;

/// Asks the stand-ins once for all journals with this catalog's name. A catalog that is back with an empty disk therefore gets
/// the journal of its former actor, and sells its copies too. Returns whether it has all of them.
pub(crate) async fn take_back(handovers: &Handovers) -> bool {
    let Handovers { peers, readiness, .. } = handovers;
    if peers.replica.published().held.handovers.is_empty() {
        return true;
    }
    let failure = ask_for_journals(peers).await.err();
    if let Some(error) = &failure {
        tracing::debug!(%error, "can't take this catalog's journal back; trying again");
    }
    let published = peers.replica.published();
    let lent = peers.lent_journals(&published.held, peers.me.name.as_str());
    let Some(me) = published.me.filter(|me| published.held.writer_of(*me) != *me) else {
        readiness.release(TOPIC);
        return lent.is_empty();
    };
    let stand_in =
        peers.store.incarnations().await.ok().and_then(|mut names| names.remove(&published.held.writer_of(me)));
    let stand_in = stand_in.unwrap_or_else(|| "another catalog".into());
    let is_running = peers.peer(&stand_in).is_some_and(|peer| !peers.fleet.is_down(&peer.name));
    let message = if lent.is_empty() {
        format!("its stand-in {stand_in} has lost its data or left the shop: run `bookend catalog retire {stand_in}`")
    } else if is_running {
        let reason = failure.map_or_default(|problem| format!(": {}", problem.detail));
        format!("its stand-in {stand_in} is running, but has not handed its work back yet{reason}")
    } else {
        format!(
            "it can't sell until it has heard from its stand-in {stand_in}: start {stand_in}, or if its data is lost \
             for good, run `bookend catalog retire {stand_in}`"
        )
    };
    readiness.hold(TOPIC, message);
    false
}

async fn ask_for_journals(peers: &Peers) -> Result<(), Problem> {
    // This waits until the actor is chosen. An actor that has ended gets an error.
    drop(peers.replica.settled().await);
    peers.load_names().await?;
    let published = peers.replica.published();
    let Some(me) = published.me else { return Ok(()) };
    if published.held.retired.contains_key(&me) && published.held.writer_of(me) != me {
        // It has written nothing since its handover, so no operator has to check for sales after the retirement.
        return Ok(peers.replica.become_new_actor().await?);
    }
    for LentJournal { journal, stand_in, .. } in peers.lent_journals(&published.held, peers.me.name.as_str()) {
        let Some(stand_in) = peers.peer(&stand_in) else { continue };
        let request = HandBack { from: peers.me.name.to_string(), journals: [(journal, me)].into() };
        peers.fleet.while_up(stand_in, peers.caller.call(stand_in, &request)).await?;
        // If this fails, the regular comparison of heads brings the entry.
        drop(peers.links.catch_up_with(stand_in).await);
    }
    Ok(())
}

/// Repeats [`take_back`] until it has succeeded, and whenever this catalog learns of another handover. Ends with the process.
pub(crate) async fn keep_taking_back(handovers: Handovers) {
    let mut follow = handovers.peers.replica.follow();
    loop {
        let known = follow.borrow().held.handovers.clone();
        // Otherwise it would ask for the journal that it has just handed over.
        if handovers.is_stopping.load(Ordering::SeqCst) {
            return;
        }
        if !take_back(&handovers).await {
            tokio::time::sleep(PAUSE).await;
        } else if follow.wait_for(|published| published.held.handovers != known).await.is_err() {
            return;
        }
    }
}

/// Notices each handover at once, and settles the orders in the journals that come to this catalog. Ends with the process.
pub(crate) async fn follow_handovers(peers: Peers) {
    let journals = |published: &Published| published.me.map(|me| published.held.journals_written_by(me));
    let mut follow = peers.replica.follow();
    // Empty at first, because the last process may have ended before it had settled.
    let mut settled = Vec::new();
    loop {
        let published = follow.borrow().clone();
        if !published.held.handovers.is_empty() {
            peers.duties.change_times(&published.held);
            let written = journals(&published).unwrap_or_default();
            let new = written.iter().copied().filter(|journal| !settled.contains(journal)).collect();
            if let Err(error) = settle(&peers, new).await {
                tracing::debug!(%error, "can't settle the orders of a journal; trying again");
                tokio::time::sleep(PAUSE).await;
                continue;
            }
            settled = written;
        }
        let has_changed = |now: &Published| now.held.handovers != published.held.handovers || now.me != published.me;
        if follow.wait_for(|now| has_changed(now)).await.is_err() {
            return;
        }
    }
}

/// Takes back the second sales in these journals. The other sale of such an order may have arrived while no catalog wrote them.
async fn settle(peers: &Peers, journals: Vec<ActorId>) -> Result<(), Problem> {
    peers.load_names().await?;
    for journal in journals {
        for orders in peers.store.orders_sold_twice(journal).await?.chunks(ORDERS) {
            peers.replica.execute(Command::Settle(orders.to_vec())).await?;
        }
    }
    Ok(())
}
