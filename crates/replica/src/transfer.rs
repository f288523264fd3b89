//! Fills an empty replica with journals: those of a backup, or of a closed shop that moves to PostgreSQL or back.
//! `restore_target.rs` or `store_copy.rs` has prepared the target.
//!
//! The journals are copied, and the new tables are made from them. The new replica has an actor of its own, as every replica
//! without earlier data.

use crate::database::OpenError;
use crate::witness::WitnessFile;
use crate::{Journalled, ReadError, Replica, Setup, Source, Stored, WriterThread, store};
use anstream::eprintln;
use config::Tier;
use journal::{ActorId, Held, Run};
use peers::Caller;
use serve::Readiness;
use serve::command_line::{Fatal, ReplicaConfig};
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use tokio::runtime::Handle;

/// Maximum entries in one transaction.
const PAGE_SIZE: u32 = 2000;
/// Time between two progress messages.
const REPORT_INTERVAL: Duration = Duration::from_secs(2);

impl Source {
    /// Returns the actor that wrote last. Fails if the witness shows that the data lacks some of its entries.
    fn actor(&self, held: &Held) -> Result<Option<ActorId>, Fatal> {
        let actor = store::identity(self.data()).map_err(ReadError::from)?;
        if let Some(actor) = actor.filter(|_| !self.is_shared()) {
            let path = self.place.paths.witness(self.name());
            let witness = WitnessFile::open::<journal::Witness>(&path)
                .map_err(|error| Fatal::from(OpenError::Directory(path, error)))?
                .1;
            if witness.is_some_and(|last| last.actor == actor && !last.is_covered_by(held)) {
                let name = self.name();
                return Err(Fatal::Usage(format!(
                    "the data of {name} is older than what it last wrote: open the shop, close it, and try again"
                )));
            }
        }
        Ok(actor)
    }
}

/// A replica that gets the journals of a backup or of a closed shop.
pub struct Copied<S: Stored> {
    pub replica: Replica<S>,
    /// The journals that the sources were writing. All their entries are here.
    pub complete: BTreeSet<ActorId>,
    writer: WriterThread,
    runtime: Handle,
}

impl<S: Stored> Copied<S> {
    /// Starts the replica at `config`, which is empty and has no others.
    ///
    /// # Errors
    /// If its data can't be opened.
    pub fn start(config: &ReplicaConfig, mut data: Journalled, tables: S) -> Result<Self, Fatal> {
        data.kind.pages = data.kind.pages.with_cache_for_loading();
        let (runtime, name) = (Handle::current(), &config.member.name);
        let setup = Setup::new(config, data, None).for_loading();
        let (replica, writer) =
            Replica::start(setup, tables, Caller::new(&config.secrets, name), Readiness::new(name))?;
        let copied = Self { replica, complete: BTreeSet::new(), writer, runtime };
        copied.wait(copied.replica.settled()).map_err(failed)?;
        Ok(copied)
    }

    /// Stores the next entries of journals in one transaction. Those after the end of a retired actor are ignored.
    ///
    /// # Errors
    /// If they can't be written, or are refused.
    pub fn load(&self, runs: Vec<Run>) -> Result<(), Fatal> {
        let ends: BTreeMap<ActorId, u64> = runs.iter().map(|run| (run.actor, run.head.seq)).collect();
        self.wait(self.replica.absorb(runs)).map_err(failed)?;
        let published = self.replica.published();
        for (actor, last) in ends {
            let stored = published.seq(actor);
            if stored < published.held.retired.get(&actor).map_or(last, |end| end.seq.min(last)) {
                return Err(Fatal::Failed(format!(
                    "the journal of {actor} can't be read after entry {stored}: if a later version of Bookend wrote \
                     it, use that version"
                )));
            }
        }
        Ok(())
    }

    /// Waits for work on the replica.
    pub fn wait<T>(&self, work: impl Future<Output = T>) -> T {
        self.runtime.block_on(work)
    }

    /// Stops the replica. All its data is on disk.
    pub fn close(self) {
        self.runtime.block_on(async {
            self.replica.stop().await;
            self.writer.finished().await;
        });
    }
}

/// Copies all journals to the replica at `config`, which is empty and has no others.
///
/// # Errors
/// If the journals can't be copied as a whole.
pub fn copy_journals<S: Stored>(
    sources: &[Source],
    config: &ReplicaConfig,
    data: Journalled,
    tables: S,
) -> Result<Copied<S>, Fatal> {
    let mut read = Vec::with_capacity(sources.len());
    let mut writers = BTreeSet::new();
    for source in sources {
        let held = store::held(source.data()).map_err(ReadError::from)?;
        writers.extend(source.actor(&held)?);
        read.push((source, held));
    }
    // Entries after the end of a retired actor are ignored.
    let ends: BTreeMap<ActorId, u64> =
        read.iter().flat_map(|(_, held)| &held.retired).map(|(actor, end)| (*actor, end.seq)).collect();
    // Only a fork of a catalog is an error: missing orders are rebuilt from the sales of the catalogs.
    let is_forked = |actor: &&ActorId| data.kind.tier == Tier::Catalog && !ends.contains_key(actor);
    if let Some(actor) = read.iter().flat_map(|(_, held)| held.frozen.keys()).find(is_forked) {
        return Err(Fatal::Failed(format!(
            "the journal of {actor} has two histories: open the shop, and retire its replica with `bookend catalog retire`"
        )));
    }

    // The source with the most entries of a journal knows its last writer.
    let is_complete = |journal: &ActorId| {
        let latest = read.iter().map(|(_, held)| held).max_by_key(|held| held.head(*journal).seq);
        latest.is_some_and(|held| writers.contains(&held.writer_of(*journal)))
    };
    let complete = read.iter().flat_map(|(_, held)| held.heads.keys()).copied().filter(is_complete).collect();

    let copied = Copied { complete, ..Copied::start(config, data, tables)? };
    let mut reported = Instant::now();
    let done = read.iter().try_for_each(|(source, held)| copied.take(source, held, &ends, &mut reported));
    match done {
        Ok(()) => Ok(copied),
        Err(error) => {
            copied.close();
            Err(error)
        }
    }
}

impl<S: Stored> Copied<S> {
    /// Copies the entries of one source that the target lacks.
    fn take(
        &self,
        source: &Source,
        theirs: &Held,
        ends: &BTreeMap<ActorId, u64>,
        reported: &mut Instant,
    ) -> Result<(), Fatal> {
        for (actor, head) in &theirs.heads {
            let end = ends.get(actor).map_or(head.seq, |end| head.seq.min(*end));
            loop {
                let before = self.replica.published().seq(*actor);
                if before >= end {
                    break;
                }
                let run = store::run_after(source.data(), *actor, before, end, PAGE_SIZE).map_err(ReadError::from)?;
                self.wait(self.replica.absorb(run.into_iter().collect())).map_err(failed)?;
                if self.replica.published().seq(*actor) == before {
                    if theirs.frozen.contains_key(actor) {
                        break;
                    }
                    let name = source.name();
                    return Err(Fatal::Failed(format!(
                        "{name}: the journal of {actor} can't be copied after entry {before}"
                    )));
                }
                if reported.elapsed() > REPORT_INTERVAL {
                    *reported = Instant::now();
                    let entries: u64 = self.replica.published().held.heads.values().map(|head| head.seq).sum();
                    eprintln!("{}: {entries} entries so far", source.name().tier());
                }
            }
        }
        Ok(())
    }
}

#[expect(clippy::needless_pass_by_value, reason = "for `map_err(failed)`")]
fn failed(error: impl ToString) -> Fatal {
    Fatal::Failed(error.to_string())
}
