//! Detects that shared tables were restored to an older state. Writing on would give order and invoice numbers a second time.
//!
//! Each replica remembers the last entry that it has confirmed, in memory and in a witness file. If the tables lack it, the replica
//! stops, and marks them so that the others stop too. [`record_restore`] ends that. The time that it stores makes all earlier
//! witnesses void, also those on other machines.

use crate::facts::Fact;
use crate::shared_state::SharedState;
use crate::start::random_actor;
use crate::witness::WitnessFile;
use crate::{Kind, Shared, store};
use config::{StoreAddress, Tier};
use journal::Witness;
use serde::{Deserialize, Serialize};
use serve::command_line::Fatal;
use serve::{Readiness, clock};
use std::path::Path;

const LOST: &str = "ALARM: PostgreSQL lacks changes that the shop has confirmed, as after a restore, so order and invoice numbers \
    would be given twice. If store in env.cfg names the right database, run `bookend down`, `bookend store restored` and \
    `bookend up`";
const RESTORED: &str = "`bookend store restored` was run while this replica was running: restart it";

/// What a replica knows of shared tables.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct SharedWitness {
    last: Witness,
    /// The time of the last recorded restore in those tables; 0 if there was none.
    restored_ms: u64,
}

/// The result of comparing the tables with a witness.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Verdict {
    /// Nothing is known to be missing.
    Current,
    /// An entry is missing.
    Lost,
    /// A restore was recorded after the witness.
    Restored,
}

fn judge(witness: Option<SharedWitness>, state: &SharedState) -> Verdict {
    match witness {
        _ if state.has_loss => Verdict::Lost,
        Some(witness) if state.restored_ms > witness.restored_ms => Verdict::Restored,
        Some(witness) if state.hash_at_witness != Some(witness.last.head.hash) => Verdict::Lost,
        _ => Verdict::Current,
    }
}

/// Compares each state of the tables with what this replica has confirmed.
pub(crate) struct RestoreWatch {
    witness: Option<SharedWitness>,
    file: Option<WitnessFile>,
    /// The time of the last recorded restore; `None` before the first check.
    restored_ms: Option<u64>,
    /// Why this replica has stopped writing.
    alarm: Option<&'static str>,
    readiness: Readiness,
}

impl RestoreWatch {
    /// Continues from the witness file at `path`. A replica without a writable disk has only its memory.
    pub(crate) fn new(path: &Path, readiness: Readiness) -> Self {
        let opened = WitnessFile::open(path).inspect_err(|error| {
            tracing::warn!(%error, path = %path.display(), "without a witness, a restore is detected only while this replica is running");
        });
        let (file, witness) = opened.map_or((None, None), |(file, witness)| (Some(file), witness));
        Self { witness, file, restored_ms: None, alarm: None, readiness }
    }

    /// The entry whose hash [`Self::check`] needs.
    pub(crate) fn last(&self) -> Option<Witness> {
        self.witness.map(|witness| witness.last)
    }

    /// Why this replica has stopped writing, if it has.
    pub(crate) fn alarm(&self) -> Option<&'static str> {
        self.alarm
    }

    /// Raises the alarm if the tables are outdated. Returns whether they have to be marked for the other replicas.
    pub(crate) fn check(&mut self, state: &SharedState) -> bool {
        let verdict = judge(self.witness, state);
        let alarm = match verdict {
            Verdict::Lost => LOST,
            Verdict::Restored if self.restored_ms.is_some() => RESTORED,
            Verdict::Current | Verdict::Restored => {
                self.witness = self.witness.filter(|_| verdict == Verdict::Current);
                self.restored_ms = Some(state.restored_ms);
                return false;
            }
        };
        tracing::error!("{alarm}");
        self.readiness.hold("restored", alarm);
        self.alarm = Some(alarm);
        // Tables without this journal may be those of another shop, which a wrong address must not close.
        verdict == Verdict::Lost && self.last().is_some_and(|last| state.held.heads.contains_key(&last.actor))
    }

    /// Remembers an entry that the synchronous standbys have.
    pub(crate) fn remember(&mut self, last: Witness) {
        let witness = SharedWitness { last, restored_ms: self.restored_ms.unwrap_or(0) };
        if last.head.seq == 0 || self.witness == Some(witness) {
            return;
        }
        self.witness = Some(witness);
        // Without a sync, which would slow each batch: after a power cut, an earlier witness still detects an older backup.
        if let Some(Err(error)) = self.file.as_mut().map(|file| file.write_unsynced(&witness)) {
            tracing::warn!(%error, "the witness can't be written: a restore is detected only while this replica is running");
            self.file = None;
        }
    }
}

/// Records that the shared tables of a closed tier were restored, and ends the alarm. Order replicas continue as a new actor, and
/// so with new series of documents. Catalogs must have skipped their order numbers before.
///
/// # Errors
/// If PostgreSQL can't be used. It is safe to try again.
pub fn record_restore(address: &StoreAddress, kind: Kind) -> Result<(), Fatal> {
    let Some(tables) = kind.shared else { return Ok(()) };
    let recorded = Shared::open(address, tables)?.transact("begin", |data| {
        if kind.tier == Tier::Order {
            store::become_actor(data, random_actor())?;
        }
        let before: u64 = Fact::Restored.read(data)?.unwrap_or(0);
        Fact::Restored.write(data, &clock::now_ms().max(before + 1))?;
        Fact::Loss.remove(data)
    });
    recorded.map_err(|error| Fatal::Failed(format!("{error}. Run the command again")))
}

#[cfg(test)]
mod tests {
    use super::{RestoreWatch, SharedState};
    use journal::{ActorId, Body, Head, Witness};
    use serve::Readiness;
    use std::path::Path;

    const ACTOR: ActorId = ActorId::from_bits(1);

    fn entry(text: &str) -> Head {
        Head::genesis(ACTOR).next(&Body::write(&text).expect("JSON"))
    }

    fn tables(head: Head, restored_ms: u64) -> SharedState {
        let mut state = SharedState { hash_at_witness: Some(head.hash), restored_ms, ..SharedState::default() };
        state.held.heads.insert(ACTOR, head);
        state
    }

    fn start(directory: &Path) -> RestoreWatch {
        RestoreWatch::new(&directory.join("witness"), Readiness::new(&"orderA".parse().expect("a name")))
    }

    /// A replica that has confirmed a sale, after a restore at time 5.
    fn running(directory: &Path) -> RestoreWatch {
        let mut watch = start(directory);
        watch.check(&tables(entry("sale"), 5));
        watch.remember(Witness { actor: ACTOR, head: entry("sale"), foreign_entries: 0 });
        watch
    }

    #[test]
    fn a_replica_starts_only_with_its_last_entry_or_after_a_later_restore() {
        let directory = tempfile::tempdir().expect("a directory");
        drop(running(directory.path()));
        for (state, starts) in [
            (tables(entry("sale"), 5), true),
            (tables(entry("other sale"), 5), false),
            (tables(entry("other sale"), 4), false),
            (tables(entry("other sale"), 6), true),
            (SharedState { has_loss: true, ..tables(entry("sale"), 6) }, false),
        ] {
            let mut watch = start(directory.path());
            watch.check(&state);
            assert_eq!(watch.alarm().is_none(), starts, "restored at {}", state.restored_ms);
        }
    }

    #[test]
    fn a_running_replica_stops_at_a_recorded_restore() {
        let directory = tempfile::tempdir().expect("a directory");
        let mut watch = running(directory.path());
        assert!(!watch.check(&tables(entry("sale"), 6)));
        assert_eq!(watch.alarm(), Some(super::RESTORED));
    }

    #[test]
    fn the_tables_of_another_shop_are_not_marked() {
        let directory = tempfile::tempdir().expect("a directory");
        drop(running(directory.path()));
        let marks = |state| start(directory.path()).check(&state);
        assert_eq!([tables(entry("other sale"), 5), SharedState::default()].map(marks), [true, false]);
    }
}
