//! The command that the [script for the next boot](crate::autostart) runs.

use crate::autostart::script_path;
use crate::database::{reject_unsafe_postgres, wait_for_postgres};
use crate::local_start::{Start, start_here};
use crate::opener::Opener;
use crate::out::say;
use crate::shop::Shop;
use crate::update::{self, UpdateArgs};
use domain::calendar::timestamp;
use launch::RestartDelay;
use serve::clock;
use serve::command_line::Fatal;
use std::time::Duration;

/// Interval for checking whether the shop was closed while it waits for PostgreSQL.
const POLL: Duration = Duration::from_secs(1);

/// Starts the replicas after the machine has booted. It tries until they run or the shop is closed: the machine may get its
/// address late, and PostgreSQL may start later still.
pub(crate) async fn boot(shop: &mut Shop, how: &Start) {
    say(format_args!("The machine booted at {:.0}.", timestamp(clock::now_ms())));
    let script = script_path(shop);
    let mut delay = RestartDelay::default();
    let mut reported = String::new();
    while script.exists() {
        let Err(error) = start_unless_closed(shop, how).await else { return };
        if error.to_string() != reported {
            reported = error.to_string();
            say(format_args!("Retrying until this is resolved: {reported}"));
        }
        tokio::time::sleep(delay.after(Duration::ZERO)).await;
    }
}

async fn start_unless_closed(shop: &mut Shop, how: &Start) -> Result<(), Fatal> {
    // This is tried again, unless the shop is closed meanwhile.
    shop.wait_for_names(Opener::Up).await?;
    shop.reject_lost_data()?;
    let roster = shop.roster()?;
    shop.create_directories()?;
    let here = shop.members_here(&roster)?;
    let script = script_path(shop);
    let until_closed = async {
        while script.exists() {
            tokio::time::sleep(POLL).await;
        }
    };
    tokio::select! {
        () = until_closed => {}
        ready = wait_for_postgres(&roster, &here, None) => ready?,
    }
    if !script.exists() {
        return Ok(());
    }
    update::before_start(shop, UpdateArgs::default(), Opener::Run).await?;
    reject_unsafe_postgres(roster.store()).await?;
    shop.check_data(&roster).await?;
    shop.reject_lost_database(&roster).await?;
    shop.reject_second_shop(&roster).await?;
    shop.reject_lost_changes(&roster).await?;
    start_here(shop, &roster, how, false).await?;

    if !script.exists() {
        // `down` came just before the start, and has found nothing to stop.
        let _lock = shop.lock()?;
        shop.stop_all().await;
    }
    Ok(())
}
