//! Waits for a PostgreSQL that starts later than the shop, refuses one that is set up unsafely, and backs it up for containers.

use crate::back_up::{BackupArgs, back_up};
use crate::data_checks::blocking;
use crate::out::say;
use crate::shop::Shop;
use config::{Member, Roster, StoreAddress, Tier};
use replica::{DataPlace, OpenError, Shared};
use serve::command_line::Fatal;
use std::time::{Duration, Instant};

/// Interval between two attempts.
const POLL: Duration = Duration::from_millis(500);

/// Waits until the shop's PostgreSQL accepts writes, if one of the replicas `here` needs it. Without a `timeout`, it waits as long
/// as it takes. An unsafe server is left to [`reject_unsafe_postgres`], because the version before an update may still use it.
///
/// # Errors
/// After the timeout, or at once if waiting can't help, as with a wrong password.
pub(crate) async fn wait_for_postgres(
    roster: &Roster,
    here: &[Member],
    timeout: Option<Duration>,
) -> Result<(), Fatal> {
    let is_needed = here.iter().any(|member| member.name.tier() != Tier::Frontend);
    let Some(address) = roster.store().filter(|_| is_needed) else { return Ok(()) };
    let began = Instant::now();
    let mut reported = String::new();
    loop {
        let reason = match Shared::probe(address).await {
            Ok(()) | Err(OpenError::Shared(sql::Error::Unsafe(_))) => return Ok(()),
            Err(OpenError::Shared(error)) if !error.is_permanent() => error.to_string(),
            Err(OpenError::Shared(error)) => {
                return Err(Fatal::Failed(format!("{error}. Check the store setting in env.cfg")));
            }
            Err(error) => return Err(error.into()),
        };
        if timeout.is_some_and(|timeout| began.elapsed() > timeout) {
            return Err(Fatal::Failed(format!(
                "{reason}. Start PostgreSQL and try again, or use `bookend run`, which waits"
            )));
        }
        if reason != reported {
            say(format_args!("Waiting for PostgreSQL: {reason}."));
            reported = reason;
        }
        tokio::time::sleep(POLL).await;
    }
}

/// Refuses a PostgreSQL whose certificate can't be trusted, or whose failover could lose orders. Other faults are no error here.
pub(crate) async fn reject_unsafe_postgres(store: Option<&StoreAddress>) -> Result<(), Fatal> {
    let Some(address) = store else { return Ok(()) };
    match Shared::probe(address).await {
        Err(OpenError::Shared(sql::Error::Unsafe(reason))) => Err(Fatal::Failed(reason)),
        Ok(()) | Err(_) => Ok(()),
    }
}

/// Backs up a shop whose replicas will migrate their tables in PostgreSQL when they start.
pub(crate) async fn back_up_before_migration(shop: Shop) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let catalogs: Vec<Member> = roster.in_tier(Tier::Catalog).cloned().collect();
    wait_for_postgres(&roster, &catalogs, None).await?;
    reject_unsafe_postgres(roster.store()).await?;
    let places = shop.places(&roster);
    if !blocking(move || Ok(places.iter().any(DataPlace::needs_shared_backup))).await? {
        return Ok(());
    }
    let folder = replica::migration_backups(&shop.paths);
    back_up(shop, BackupArgs::from_directory(folder)).await
}
