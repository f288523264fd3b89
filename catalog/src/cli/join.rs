//! The second step of `catalog join`: fetches the covers, whose bytes are not in the journals.

use crate::covers::{FetchResult, fetch_missing_covers};
use crate::followers::ChangedBooks;
use crate::store::{Catalog, JOURNALLED};
use cluster::Member;
use replica::{Replica, Setup};
use serve::command_line::{Fatal, Place};
use serve::{Caller, Readiness, clock};
use std::collections::BTreeSet;

pub(super) async fn covers(place: &Place) -> Result<(), Fatal> {
    let name = &place.member.name;
    let caller = Caller::new(&place.secrets, name);
    let tables = Catalog::new(name.clone(), ChangedBooks::default(), clock::now_ms);
    let setup = Setup::new(place, JOURNALLED, None);
    let peers: Vec<Member> = place.roster.peers_of(name).into_iter().cloned().collect();
    let (replica, writer) = Replica::start(setup, tables, caller.clone(), Readiness::new(name))?;
    let mended = fetch_missing_covers(&replica, &caller, &peers, &BTreeSet::new()).await;
    replica.stop().await;
    writer.finished().await;
    let FetchResult { found, left } = mended.map_err(Fatal::Failed)?;
    if found > 0 {
        println!("{name} has read {found} covers.");
    }
    if !left.is_empty() {
        println!("{} covers are missing at all replicas that answer now: it asks again while it runs.", left.len());
    }
    Ok(())
}
