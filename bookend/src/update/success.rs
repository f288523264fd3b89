//! Records that a program has opened the shop, which makes it worth going back to. Also ends the time for a rollback.

use crate::out::{say, warn};
use crate::programs::Programs;
use crate::shop::{Shop, failed};
use config::{Roster, Tier};
use serve::command_line::Fatal;
use std::convert::Infallible;
use std::fs;
use std::time::Duration;

/// Keeps a program that has opened the shop, or names the way back from one that never has.
pub(crate) fn after_start(shop: &Shop, is_open: bool) {
    let programs = Programs::new(shop);
    programs.expire();
    if shop.paths.rehearsal().exists() || programs.current().is_some_and(|current| current.success_mark().exists()) {
        return;
    }
    if is_open {
        keep(&programs)
            .unwrap_or_else(|error| say(format_args!("Back up by hand before the next update, because {error}.")));
    } else if let Some(previous) = programs.previous() {
        warn(format_args!("Run `bookend rollback` to go back to version {}.", previous.version()));
    }
}

fn keep(programs: &Programs) -> Result<(), Fatal> {
    let _lock = programs.lock()?;
    if programs.current().is_none() {
        programs.commit(&programs.stage()?)?;
    }
    programs.current().map_or(Ok(()), |current| fs::write(current.success_mark(), "").map_err(failed))
}

/// Records the success of a start that no command has waited for, and ends the time for a rollback. Supervisors run this.
pub(crate) async fn follow_up(shop: &Shop) -> Infallible {
    let programs = Programs::new(shop);
    while let Some(mark) = programs.current().map(|current| current.success_mark()).filter(|mark| !mark.exists()) {
        tokio::time::sleep(Duration::from_secs(5)).await;
        if can_sell(shop).await {
            drop(fs::write(mark, ""));
        }
    }
    loop {
        tokio::time::sleep(Duration::from_hours(1)).await;
        programs.expire();
    }
}

async fn can_sell(shop: &Shop) -> bool {
    let mut missing = vec![Tier::Frontend, Tier::Catalog, Tier::Order];
    for member in shop.roster().iter().flat_map(Roster::members) {
        if shop.not_ready(member).await.is_none() {
            missing.retain(|tier| *tier != member.tier);
        }
    }
    missing.is_empty()
}
