//! Starts a replica: opens its data, decides which actor it is, and starts the writer.

use crate::checkpoint::Checkpoints;
use crate::engine::{Engine, Own, Shared};
use crate::http::{ReadEvidence, ReadHeads};
use crate::replica::{Peers, Published, Replica};
use crate::restore::RestoreWatch;
use crate::{Journalled, OpenError, SizeLimit, Stored, shared, store, witness::WitnessFile, writer::Writer};
use config::{Member, Paths, StoreAddress};
use futures::future::join_all;
use journal::{ActorId, Rejoin, Sighting, Tail, Verdict, Witness, judge, rejoin};
use parking_lot::Mutex;
use peers::Caller;
use rusqlite::Connection;
use serve::command_line::ReplicaConfig;
use serve::{Readiness, task};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::{mpsc, watch};

/// Maximum queued work of the writer.
pub(crate) const QUEUE_LENGTH: usize = 16_384;
/// Own entries in memory for peers: more than a peer that keeps up can lack. That is most during an import, which has four batches of
/// about 2,000 entries in flight.
pub(crate) const TAIL_LENGTH: usize = 8000;
/// Maximum wait for all members, if the files do not prove which actor this is.
const MAX_WAIT: Duration = Duration::from_secs(15);

/// The parameters of a start.
pub struct Setup {
    pub(crate) member: Member,
    /// The other replicas of the tier, which hold this replica's journal.
    pub(crate) peers: Vec<Member>,
    /// Replicas of another tier that can report which entries of this replica they have seen.
    evidence: Vec<Member>,
    paths: Paths,
    pub(crate) data: Journalled,
    room: Option<SizeLimit>,
    /// The PostgreSQL cluster with the tables, if the replicas of the tier share them.
    store: Option<StoreAddress>,
    /// Whether shared tables are compared with what this replica has confirmed before.
    watches_restores: bool,
    /// See [`Writer::is_loading`].
    is_loading: bool,
}

impl Setup {
    /// The replica at `config`, with `data` of this kind, limited to `room`; without a limit if that is `None`.
    pub fn new(config: &ReplicaConfig, data: Journalled, room: Option<SizeLimit>) -> Self {
        let ReplicaConfig { roster, paths, member, .. } = config;
        let evidence = data.evidence.map(|tier| roster.in_tier(tier).cloned().collect());
        Self {
            member: member.clone(),
            peers: roster.peers_of(&member.name).into_iter().cloned().collect(),
            evidence: evidence.unwrap_or_default(),
            paths: paths.clone(),
            data,
            room,
            store: roster.store().cloned(),
            watches_restores: true,
            is_loading: false,
        }
    }

    /// Accepts shared tables that lack confirmed entries, for commands that fill or repair them.
    #[must_use]
    pub fn without_restore_watch(self) -> Self {
        Self { watches_restores: false, ..self }
    }

    /// For an empty replica that is filled with journals.
    pub(crate) fn for_loading(self) -> Self {
        Self { is_loading: true, ..self.without_restore_watch() }
    }
}

/// The writer's thread. Wait for it after [`Replica::stop`], so that all accepted work is on disk.
pub struct WriterThread(pub(crate) std::thread::JoinHandle<()>);

impl WriterThread {
    /// Waits until the writer has finished.
    pub async fn finished(self) {
        // A panic is in the log already.
        drop(tokio::task::spawn_blocking(move || self.0.join()).await);
    }
}

/// The decision from the files at startup.
struct Files {
    database: Connection,
    witness: WitnessFile,
    tail: Arc<Mutex<Option<Tail>>>,
    actor: Option<ActorId>,
    rejoin: Rejoin,
}

impl<M: Stored> Replica<M> {
    /// Opens the data and starts the writer on its own thread.
    ///
    /// Returns at once, even if other members have to be asked which actor this is. `readiness` reports that meanwhile, heads
    /// can be read (two replicas may be asking each other), and commands wait.
    pub fn start(
        setup: Setup,
        tables: M,
        caller: Caller,
        readiness: Readiness,
    ) -> Result<(Self, WriterThread), OpenError> {
        readiness.hold("identity", "checking whether the data is up to date");
        if let Some((store, shared_tables)) = setup.store.as_ref().zip(setup.data.kind.shared) {
            let database = Shared::open(store, shared_tables)?;
            // The witness of a replica's own file stays: the shop may move back to it.
            let witness = setup.paths.witness(&setup.member.name).with_extension("shared");
            let watch = setup.watches_restores.then(|| RestoreWatch::new(&witness, readiness.clone()));
            return shared::start(database, watch, tables, &readiness, setup.is_loading);
        }
        let directory = setup.paths.replica_dir(&setup.member.name);
        let database = setup.data.kind.open(&directory)?;
        let broken = |error| OpenError::Database(directory.join(setup.data.kind.file), error);
        setup.room.map_or(Ok(()), |room| room.limit(&database.writer)).map_err(|error| broken(error.into()))?;
        let held = store::held(&database.writer).map_err(broken)?;
        let actor = store::identity(&database.writer).map_err(broken)?;
        let path = setup.paths.witness(&setup.member.name);
        let unwitnessed = |error| OpenError::Directory(path.clone(), error);
        let (mut witness, last) = WitnessFile::open::<Witness>(&path).map_err(unwitnessed)?;
        let at_witness = match last {
            Some(last) => store::hash_at(&database.writer, last.actor, last.head.seq).map_err(broken)?,
            None => None,
        };
        let rejoin = rejoin(actor, &held, last, |_, _| at_witness);
        if let (Rejoin::Same, Some(actor)) = (rejoin, actor) {
            // The last process may have ended between a commit and its witness. From now on the commit may be visible.
            witness.write(&held.witness(actor)).map_err(unwitnessed)?;
        }
        let (published, follow) =
            watch::channel(Arc::new(Published { me: None, held, standbys: 0, is_failing: false, is_full: false }));
        let (queue, work) = mpsc::channel(QUEUE_LENGTH);
        let tail = Arc::new(Mutex::new(None));
        let replica = Self {
            queue,
            published: follow,
            readers: database.readers,
            tail: tail.clone(),
            peers: Arc::new(Mutex::new(Peers::default())),
            reached: watch::channel(()).0,
            pushes: Arc::default(),
            heads_requests: Arc::default(),
        };
        task::spawn(hold_readiness_when_actor_ends(replica.follow(), readiness.clone()));
        let files = Files { database: database.writer, witness, tail, actor, rejoin };
        let lock = database.lock;
        let runtime = tokio::runtime::Handle::current();
        // It waits for the disk, so it has its own thread.
        let thread = task::spawn_thread("writer", move || {
            let writer = runtime.block_on(choose_actor(files, &setup, tables, &caller, published));
            tracing::info!(actor = %writer.me, ?rejoin, "chose this replica's actor");
            readiness.release("identity");
            writer.run(work);
            // Only now may the next process open the data.
            drop(lock);
        });
        let thread = thread.map_err(|error| OpenError::Directory(directory, error))?;
        Ok((replica, WriterThread(thread)))
    }
}

/// A replica whose actor is frozen or retired is not ready, and sells nothing, until it is a new actor.
async fn hold_readiness_when_actor_ends(mut follow: watch::Receiver<Arc<Published>>, readiness: Readiness) {
    let end = |published: &Arc<Published>| published.me.and_then(|me| published.held.end_reason(me));
    while let Ok(Some(reason)) = follow.wait_for(|published| end(published).is_some()).await.map(|last| end(&last)) {
        readiness.hold(
            "ended",
            format!("{reason}; make sure that no other process writes as this actor, then restart this replica"),
        );
        if follow.wait_for(|published| end(published).is_none()).await.is_err() {
            return;
        }
        readiness.release("ended");
    }
}

/// Chooses this replica's actor, and returns its writer. Without a witness, it asks all members whether the data is current.
async fn choose_actor<M: Stored>(
    mut files: Files,
    setup: &Setup,
    tables: M,
    caller: &Caller,
    published: watch::Sender<Arc<Published>>,
) -> Writer<M> {
    let snapshot = published.borrow().clone();
    let same = match (files.rejoin, files.actor) {
        (Rejoin::Same, Some(_)) => true,
        (Rejoin::Ask, Some(actor)) => all_members_agree(&files.database, setup, caller, actor, &snapshot).await,
        _ => false,
    };
    let me = match files.actor {
        Some(actor) if same => actor,
        before => {
            if let Some(before) = before {
                tracing::warn!(%before, "the data is outdated or unconfirmed, or its actor was retired or frozen: continuing as a new actor without units");
            }
            let me = random_actor();
            if let Err(error) = store::become_actor(&files.database, me) {
                tracing::error!(%error, "can't store the new actor in the database");
                std::process::exit(1);
            }
            me
        }
    };
    let head = snapshot.held.head(me);
    if same
        && files.rejoin == Rejoin::Ask
        && let Err(error) = files.witness.write(&snapshot.held.witness(me))
    {
        tracing::error!(%error, "can't write the witness file");
        std::process::exit(1);
    }
    *files.tail.lock() = Some(Tail::new(me, head, TAIL_LENGTH));
    let Files { database, witness, tail, .. } = files;
    let database = Engine::Own(Own { database, witness, checkpoints: Checkpoints::default() });
    Writer { tables, database, tail, me, published, is_loading: setup.is_loading }
}

pub(crate) fn random_actor() -> ActorId {
    let mut bits = [0; 16];
    getrandom::fill(&mut bits).expect("the operating system has random bits");
    ActorId::from_bits(u128::from_be_bytes(bits))
}

/// Whether all members confirm that this replica's data is current. False if one does not answer within [`MAX_WAIT`].
async fn all_members_agree(
    database: &Connection,
    setup: &Setup,
    caller: &Caller,
    actor: ActorId,
    snapshot: &Published,
) -> bool {
    tracing::warn!(%actor, "this data has no witness: asking all members whether it is up to date");
    let hash_at = |actor, seq| store::hash_at(database, actor, seq).ok().flatten();
    let mut answers: BTreeMap<String, Sighting> = BTreeMap::new();
    let began = Instant::now();
    let member_count = setup.peers.len() + setup.evidence.len();
    while answers.len() < member_count && began.elapsed() < MAX_WAIT {
        for peer in &setup.peers {
            if let Ok(report) = caller.call(peer, &ReadHeads).await {
                let sighting = Sighting::from_peer(actor, &snapshot.held, &report.held, hash_at);
                answers.insert(peer.name.to_string(), sighting);
            }
        }
        let silent = setup.evidence.iter().filter(|member| !answers.contains_key(member.name.as_str()));
        let ask = |member| async move { (member, caller.call(member, &ReadEvidence { actor }).await) };
        for (member, answer) in join_all(silent.map(ask).collect::<Vec<_>>()).await {
            if let Ok(evidence) = answer {
                answers.insert(member.name.to_string(), Sighting { seq: evidence.seq, agrees: true });
            }
        }
        if answers.len() < member_count {
            tokio::time::sleep(Duration::from_millis(250)).await;
        }
    }
    let members = setup.peers.iter().chain(&setup.evidence);
    let answers: Vec<_> = members.map(|member| answers.get(member.name.as_str()).copied()).collect();
    judge(actor, &snapshot.held, &answers) == Verdict::Same
}
