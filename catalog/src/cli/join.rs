//! The second step of `catalog join`: fetches the covers, whose bytes are not in the journals.

use crate::covers::{FetchResult, fetch_missing_covers};
use crate::followers::ChangedBooks;
use crate::store::{CatalogTables, JOURNALLED};
use anstream::println;
use config::Member;
use peers::Caller;
use replica::{Replica, Setup};
use serve::command_line::{Fatal, ReplicaConfig};
use serve::{Readiness, clock};
use std::collections::BTreeSet;

pub(super) async fn covers(config: &ReplicaConfig) -> Result<(), Fatal> {
    let name = &config.member.name;
    let caller = Caller::new(&config.secrets, name);
    let tables = CatalogTables::new(name.clone(), ChangedBooks::default(), clock::now_ms);
    let setup = Setup::new(config, JOURNALLED, None);
    let peers: Vec<Member> = config.roster.peers_of(name).into_iter().cloned().collect();
    let (replica, writer) = Replica::start(setup, tables, caller.clone(), Readiness::new(name))?;
    let result = fetch_missing_covers(&replica, &caller, &peers, &BTreeSet::new()).await;
    replica.stop().await;
    writer.finished().await;
    let FetchResult { found, left } = result.map_err(Fatal::Failed)?;
    if found > 0 {
        println!("{name} fetched {found} covers.");
    }
    if !left.is_empty() {
        println!(
            "{} covers were not found on any reachable replica. This replica will try again once it is running.",
            left.len()
        );
    }
    Ok(())
}
