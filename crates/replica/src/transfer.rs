//! Copies the data of a closed shop from its files to PostgreSQL, or back.
//!
//! The journals are copied, and the new tables are made from them. The new replica has an actor of its own, as every replica
//! without earlier data.

use crate::database::OpenError;
use crate::readers::Reader;
use crate::witness::WitnessFile;
use crate::{Database, Journalled, Kind, ReadError, Replica, Setup, Stored, WriterThread, store};
use cluster::{MembershipSetting, Paths, ReplicaName, Roster, StoreAddress, Tier};
use journal::{ActorId, Held};
use serve::command_line::{Fatal, ReplicaConfig, ShopArgs};
use serve::{Caller, Readiness};
use sql::{Data, Postgres};
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use tokio::runtime::Handle;

/// Maximum entries in one transaction.
const PAGE_SIZE: u32 = 2000;
/// Time between two progress messages.
const REPORT_INTERVAL: Duration = Duration::from_secs(2);

/// A copy of all data of a closed shop. Its methods wait, so they need a thread that may, in a runtime.
#[derive(Clone, Debug)]
pub struct StoreCopy {
    /// The shop.
    pub shop: ShopArgs,
    /// The PostgreSQL with the data; `None` if each replica has a file.
    pub from: Option<StoreAddress>,
    /// The PostgreSQL that gets the data; `None` for files.
    pub to: Option<StoreAddress>,
}

/// The data of a replica, or the tables that all share. Replicas can't open the file while this exists.
pub struct Source {
    name: ReplicaName,
    data: SourceData,
}

enum SourceData {
    File(Box<Database>),
    Shared(Box<Postgres>),
}

impl StoreCopy {
    /// Opens all data of a tier on this machine.
    ///
    /// # Errors
    /// If there is none, or it can't be opened.
    pub fn sources(&self, kind: Kind) -> Result<Vec<Source>, Fatal> {
        let configs = self.shop.configs(kind.tier, None)?;
        let Some(first) = configs.first() else { return Ok(Vec::new()) };
        let sources = if let Some(address) = &self.from {
            let Reader::Shared(tables) = Reader::shared(address, kind)? else { return Ok(Vec::new()) };
            vec![Source { name: first.member.name.clone(), data: SourceData::Shared(Box::new(tables)) }]
        } else {
            // A replica that is not in env.cfg, or no longer, may have the only copy of some data.
            let paths = &first.paths;
            let names = ReplicaName::of(kind.tier).filter(|name| paths.replica_dir(name).join(kind.file).exists());
            names.map(|name| Source::file(paths, name, kind)).collect::<Result<_, _>>()?
        };
        if sources.is_empty() {
            let root = first.paths.root().display();
            return Err(Fatal::Usage(format!("{root} has no data of a {} replica", kind.tier)));
        }
        Ok(sources)
    }

    /// The replicas that get the data: all for files, the first one for PostgreSQL. Each is alone in its shop.
    ///
    /// # Errors
    /// [`Fatal::Usage`] if one of them has data already, or is on another machine.
    pub fn targets(&self, kind: Kind) -> Result<Vec<ReplicaConfig>, Fatal> {
        let mut configs = self.shop.configs(kind.tier, None)?;
        if self.to.is_some() {
            configs.truncate(1);
        } else {
            if let Some(away) = configs.iter().find(|config| !config.member.is_here()) {
                return Err(Fatal::Usage(format!(
                    "{} is on another machine: copy to files with an env.cfg for this machine only, and add the others afterwards",
                    away.member.name
                )));
            }
            if let Some(config) = configs.iter().find(|config| kind.path(config).exists()) {
                let directory = config.paths.replica_dir(&config.member.name);
                let directory = directory.display();
                return Err(Fatal::Usage(format!("{directory} has data already: move it away first")));
            }
        }
        for config in &mut configs {
            config.roster = Roster::alone(config.member.clone(), MembershipSetting::Static).stored_in(self.to.clone());
        }
        Ok(configs)
    }

    /// The first of [`Self::targets`]. The others read its journals when they start.
    ///
    /// # Errors
    /// Also if no replica of the tier is on this machine.
    pub fn target(&self, kind: Kind) -> Result<ReplicaConfig, Fatal> {
        let missing = |tier: Tier| Fatal::Usage(format!("env.cfg has no {tier} replica on this machine"));
        self.targets(kind)?.into_iter().next().ok_or_else(|| missing(kind.tier))
    }
}

impl Source {
    fn file(paths: &Paths, name: ReplicaName, kind: Kind) -> Result<Self, Fatal> {
        let database = Database::open(&paths.replica_dir(&name), kind.file, kind.tables)?;
        Ok(Self { name, data: SourceData::File(Box::new(database)) })
    }

    /// The replica whose data this is; the first of the tier for shared tables.
    pub fn name(&self) -> &ReplicaName {
        &self.name
    }

    /// Whether all replicas of the tier share these data.
    pub fn is_shared(&self) -> bool {
        matches!(self.data, SourceData::Shared(_))
    }

    /// The data. Only this process can change it.
    pub fn data(&self) -> &dyn Data {
        match &self.data {
            SourceData::File(database) => &database.writer,
            SourceData::Shared(tables) => &**tables,
        }
    }

    /// Returns the actor that wrote last. Fails if the witness shows that the data lacks some of its entries.
    fn actor(&self, copy: &StoreCopy, held: &Held) -> Result<Option<ActorId>, Fatal> {
        let actor = store::identity(self.data()).map_err(ReadError::from)?;
        if let (Some(actor), SourceData::File(_)) = (actor, &self.data) {
            let path = Paths::new(&copy.shop.data).witness(&self.name);
            let witness = WitnessFile::open(&path).map_err(|error| Fatal::from(OpenError::Directory(path, error)))?.1;
            if witness.is_some_and(|last| last.actor == actor && last.head.seq > held.head(actor).seq) {
                let name = &self.name;
                return Err(Fatal::Usage(format!(
                    "the data of {name} is older than what it last wrote: open the shop, close it, and try again"
                )));
            }
        }
        Ok(actor)
    }
}

/// A replica that got the journals of a closed shop.
pub struct Copied<S: Stored> {
    /// The replica.
    pub replica: Replica<S>,
    /// The actors that wrote last at the sources. All their entries are here.
    pub complete: BTreeSet<ActorId>,
    writer: WriterThread,
    runtime: Handle,
}

impl<S: Stored> Copied<S> {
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

/// Copies all journals to the replica at `config`, which has no others. If the command was interrupted, it continues.
///
/// # Errors
/// If the target has data of another shop, or the journals can't be copied as a whole.
pub fn copy_journals<S: Stored>(
    copy: &StoreCopy,
    sources: &[Source],
    config: &ReplicaConfig,
    (data, tables): (Journalled, impl Fn() -> S),
) -> Result<Copied<S>, Fatal> {
    let runtime = Handle::current();
    let name = &config.member.name;
    let caller = Caller::new(&config.secrets, name);
    let mut read = Vec::with_capacity(sources.len());
    let mut complete = BTreeSet::new();
    for source in sources {
        let held = store::held(source.data()).map_err(ReadError::from)?;
        complete.extend(source.actor(copy, &held)?);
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

    let attempt = || {
        let (replica, writer) = {
            let _context = runtime.enter();
            Replica::start(Setup::new(config, data, None), tables(), caller.clone(), Readiness::new(name))?
        };
        let copied = Copied { replica, complete: complete.clone(), writer, runtime: runtime.clone() };
        copied.wait(copied.replica.settled()).map_err(failed)?;
        let done = copied.reject_other_shop(&read).and_then(|()| {
            let mut reported = Instant::now();
            read.iter().try_for_each(|(source, held)| copied.take(source, held, &ends, &mut reported))
        });
        let Err(error) = done else { return Ok(Ok(copied)) };
        let published = copied.replica.published();
        let is_retired = published.me.is_some_and(|me| published.held.has_ended(me));
        copied.close();
        if is_retired { Ok(Err(error)) } else { Err(error) }
    };
    // If the shop used this target before, the first attempt finds its actor retired. The second runs as a new actor.
    match attempt()? {
        Ok(copied) => Ok(copied),
        Err(_) => attempt()?,
    }
}

impl<S: Stored> Copied<S> {
    /// Rejects a target with entries that are not from these sources.
    fn reject_other_shop(&self, sources: &[(&Source, Held)]) -> Result<(), Fatal> {
        let published = self.replica.published();
        let is_known = |actor: &ActorId| sources.iter().any(|(_, held)| held.heads.contains_key(actor));
        let mut others = published.held.heads.keys().filter(|actor| Some(**actor) != published.me).peekable();
        // A new actor has one entry, its first.
        let is_new = others.peek().is_none() && published.me.is_some_and(|me| published.seq(me) <= 1);
        let continues = others.peek().is_some() && others.all(is_known);
        if is_new || continues {
            return Ok(());
        }
        Err(Fatal::Usage("the target has data of another shop: empty it, or name another one".into()))
    }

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
                    let name = &source.name;
                    return Err(Fatal::Failed(format!(
                        "{name}: the journal of {actor} can't be copied after entry {before}. If the shop was open since an earlier copy, \
                         empty the target first"
                    )));
                }
                if reported.elapsed() > REPORT_INTERVAL {
                    *reported = Instant::now();
                    let entries: u64 = self.replica.published().held.heads.values().map(|head| head.seq).sum();
                    eprintln!("{}: {entries} entries so far", source.name.tier());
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
