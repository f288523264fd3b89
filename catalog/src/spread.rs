//! Rebalances the stock in the background: each replica asks for its share.
//!
//! `stock::share` computes the shares. This affects availability only. A book is checked when it changes, and once with each
//! replica that returns (`stock::Sweep`).

use crate::followers::Follower;
use crate::peers::Peers;
use config::Member;
use domain::ItemId;
use journal::ActorId;
use replica::ReadError;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use stock::{Page, ShareRequest, Sweep, TransferMode, TransferRequest};

/// Books per round, both of changed ones and of a pass over all.
const MAX: usize = 1000;
/// Pause between two rounds, which leaves the processor to the shop.
const PAUSE: Duration = Duration::from_millis(250);
/// Time after which a new peer is noticed, and for which a silent one is not asked.
const PEER_RECHECK_INTERVAL: Duration = Duration::from_secs(1);

/// Runs as long as the process.
pub(crate) async fn spread(peers: Peers, follower: Follower<()>) {
    let (mut sweep, mut again) = (Sweep::default(), BTreeSet::new());
    loop {
        if follower.has_missed_some() {
            sweep.missed_some();
        }
        // Together with changed books, not after them: a busy shop always has changed books, and only the pass spreads a new
        // shop's stock.
        let others = peers.others();
        let page = sweep.next(&others.keys().copied().collect());
        let mut items: Vec<ItemId> = follower.take(MAX).into_keys().collect();
        items.extend(again.extract_if(.., |_| true).take(MAX));
        if let Some(page) = page {
            items.extend(read(&peers, &mut sweep, page).await);
        } else if items.is_empty() {
            // A peer may return without any change of a book.
            drop(tokio::time::timeout(PEER_RECHECK_INTERVAL, follower.wait()).await);
            continue;
        }
        let unanswered = look_at(&peers, &others, &items).await.unwrap_or_else(|error| {
            tracing::warn!(%error, "can't read the stock to rebalance it");
            items
        });
        // A peer that did not answer is not asked for a while.
        let pause = if unanswered.is_empty() { PAUSE } else { PEER_RECHECK_INTERVAL };
        again.extend(unanswered);
        tokio::time::sleep(pause).await;
    }
}

/// The books of a page. Books that can't be read are read again.
async fn read(peers: &Peers, sweep: &mut Sweep, page: Page) -> Vec<ItemId> {
    let Ok(items) = peers.store.ids_after(page.after, MAX).await else { return Vec::new() };
    sweep.looked_at(items.last().copied());
    items
}

/// Asks peers for this replica's share of these books. Returns the books whose giver did not answer, to be asked again.
async fn look_at(
    peers: &Peers,
    others: &BTreeMap<ActorId, Member>,
    items: &[ItemId],
) -> Result<Vec<ItemId>, ReadError> {
    let Some(me) = peers.replica.published().me else { return Ok(items.to_vec()) };
    // Most books are balanced, so only their accounts are read.
    let accounts = peers.store.accounts(items.to_vec()).await?;
    let short = accounts.into_iter().filter_map(|(item, accounts)| {
        let home = &peers.home_of(item).name;
        let others = others.iter().map(|(actor, member)| (*actor, member.name == *home));
        let givers: Vec<_> = others.chain([(me, peers.me.name == *home)]).collect();
        Some((item, stock::share_request(&accounts, me, &givers)?))
    });
    let short: BTreeMap<ItemId, ShareRequest> = short.collect();
    let books = peers.store.books(short.keys().copied().collect()).await?;
    let mut by_holder: BTreeMap<ActorId, Vec<TransferRequest>> = BTreeMap::new();
    for book in books.iter().filter(|book| book.exists()) {
        let (item, request) = (book.state.id, short[&book.state.id]);
        let at_least = book.given(request.from, me) + request.units;
        let mode = TransferMode::Balance { keep: request.keep };
        by_holder.entry(request.from).or_default().push(TransferRequest { item, to: me, at_least, mode });
    }
    let mut unanswered = Vec::new();
    for (actor, requests) in by_holder {
        if !ask(peers, &others[&actor], &requests).await {
            unanswered.extend(requests.iter().map(|request| request.item));
        }
    }
    Ok(unanswered)
}

async fn ask(peers: &Peers, giver: &Member, requests: &[TransferRequest]) -> bool {
    let result = peers.ask_for(giver, requests).await;
    match &result {
        Ok(_) => tracing::debug!(giver = %giver.name, books = requests.len(), "asked for a share of the stock"),
        Err(error) => tracing::debug!(giver = %giver.name, %error, "a stock transfer failed; will retry"),
    }
    result.is_ok()
}
