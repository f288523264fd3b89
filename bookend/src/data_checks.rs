//! Finds data with which the replicas would refuse to start, before any of them starts or new secrets are created.

use crate::shop::{Shop, failed};
use config::Roster;
use replica::{DataPlace, Kind};
use serve::command_line::Fatal;

/// The data of the tiers that the shop has.
pub(crate) fn kinds(roster: &Roster) -> Vec<Kind> {
    let all = [catalog::KIND, order::KIND, cart::KIND];
    all.into_iter().filter(|kind| roster.in_tier(kind.tier).next().is_some()).collect()
}

/// Runs work that waits for a database.
pub(crate) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Fatal> + Send + 'static,
) -> Result<T, Fatal> {
    tokio::task::spawn_blocking(work).await.map_err(failed)?
}

impl Shop {
    /// All data of the shop on this machine, or in its PostgreSQL.
    pub(crate) fn places(&self, roster: &Roster) -> Vec<DataPlace> {
        kinds(roster).into_iter().flat_map(|kind| DataPlace::all(kind, &self.paths, roster.store())).collect()
    }

    /// Checks the data of the replicas in `env.cfg`. Data that can't be read is left to its replica, which reports or awaits it.
    pub(crate) async fn check_data(&self, roster: &Roster) -> Result<(), Fatal> {
        let is_shared = roster.store().is_some();
        let mut places = self.places(roster);
        places.retain(|place| {
            is_shared || roster.member(place.name().as_str()).is_some_and(|member| self.is_on_this_machine(member))
        });
        blocking(move || {
            for place in places {
                match place.check().and_then(|()| catalog::check_currency(&place)) {
                    Err(refusal @ Fatal::Usage(_)) => return Err(refusal),
                    Err(Fatal::Failed(_)) if is_shared => break,
                    Ok(()) | Err(Fatal::Failed(_)) => (),
                }
            }
            Ok(())
        })
        .await
    }
}
