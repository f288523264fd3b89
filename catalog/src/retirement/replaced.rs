//! Retires the actor of data that `catalog restore` replaced, so that its units can be sold again.
//!
//! The restore command has held the lock on the old data and moved them aside, so no process can sell from them. It records
//! their actor in a file, and the restored replica has that actor retired as soon as the shop runs. Without old data there is
//! no record: the disk may only be missing for now, with entries that no other replica has. Then the operator decides.

use crate::peers::Peers;
use journal::ActorId;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;
use wire::retirement::{Done, RetirementRequest, taker};

/// The file in the replica's directory, with one actor per line.
const FILE: &str = "replaced-actors";
/// The first and the longest pause before another attempt.
const PAUSE: (Duration, Duration) = (Duration::from_millis(250), Duration::from_mins(1));

/// The record of replaced data in the directory of a replica.
#[derive(Clone, Debug)]
pub(crate) struct ReplacedData(PathBuf);

impl ReplacedData {
    /// The record in this directory, whether or not it exists.
    pub(crate) fn in_directory(directory: &Path) -> Self {
        Self(directory.join(FILE))
    }

    /// Notes that the data of `actor` were replaced. It is on disk when this returns.
    pub(crate) fn note(&self, actor: ActorId) -> io::Result<()> {
        let mut file = File::options().create(true).append(true).open(&self.0)?;
        writeln!(file, "{actor}")?;
        file.sync_all()
    }

    /// The actors whose data were replaced and that are not retired yet. A file that can't be read counts as none: the alarm
    /// about stranded units remains.
    pub(crate) fn actors(&self) -> BTreeSet<ActorId> {
        let text = fs::read_to_string(&self.0).unwrap_or_default();
        text.lines().filter_map(|line| line.parse().ok()).collect()
    }

    fn forget(&self) {
        if let Err(error) = fs::remove_file(&self.0) {
            tracing::warn!(%error, file = %self.0.display(), "can't remove the file; the actors it lists will be retired again at the next start");
        }
    }
}

/// Requests the retirement of the actors of replaced data. Retries until it succeeds, since other replicas may still be
/// starting.
pub(crate) async fn retire_replaced(replaced: ReplacedData, peers: Peers) {
    // Stagger the start: if two restored replicas requested their retirements at the same moment, both would be refused.
    let before_me = peers.fleet.members().iter().filter(|peer| peer.name < peers.me.name).count();
    tokio::time::sleep(PAUSE.0 * u32::try_from(before_me).unwrap_or(0)).await;
    let mut pause = PAUSE.0;
    loop {
        let actors = replaced.actors();
        if actors.is_empty() {
            return;
        }
        if peers.replica.published().me.is_some_and(|me| actors.contains(&me)) {
            // The operator has put the old data back, and this replica sells from them.
            return replaced.forget();
        }
        match ask_to_retire(&peers, actors).await {
            Ok(Done { unfinished: true, .. }) => (),
            Ok(_) => {
                tracing::info!("the units held before the restore can be sold again");
                return replaced.forget();
            }
            Err(error) => {
                tracing::warn!(why = error, "the units held before the restore can't be sold yet; trying again");
                tokio::time::sleep(pause).await;
                pause = (pause * 2).min(PAUSE.1);
            }
        }
    }
}

async fn ask_to_retire(peers: &Peers, actors: BTreeSet<ActorId>) -> Result<Done, String> {
    let replicas = BTreeSet::from([peers.me.name.to_string()]);
    let members = || peers.fleet.members().iter().chain([&peers.me]);
    let name = taker(members().map(|member| member.name.as_str()), &replicas).unwrap_or_default().to_owned();
    let taker = members().find(|member| member.name.as_str() == name).unwrap_or(&peers.me);
    let by = "catalog restore".parse().unwrap_or_default();
    let request = RetirementRequest { actors, ..RetirementRequest::new(replicas, by) };
    peers.caller.call(taker, &request).await.map_err(|error| error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn actors_of_replaced_data_are_remembered_until_they_are_retired() {
        let directory = tempfile::tempdir().expect("a directory");
        let replaced = ReplacedData::in_directory(directory.path());
        assert_eq!(replaced.actors(), BTreeSet::new());
        let actors = [1, 2].map(ActorId::from_bits);
        for actor in actors {
            replaced.note(actor).expect("written");
        }
        assert_eq!(replaced.actors(), BTreeSet::from(actors));
        replaced.forget();
        assert_eq!(replaced.actors(), BTreeSet::new());
    }
}
