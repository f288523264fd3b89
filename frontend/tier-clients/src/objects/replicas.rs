//! The connections to the cart replicas: their states, the holders of each key, and a batch queue to each replica.
//!
//! The replicas report their layouts. A request under outdated layouts gets the newer ones instead of an answer, and the caller
//! repeats it under those.

use crate::counter::Counter;
use crate::failure_log::log_failed_call;
use config::{Member, ReplicaName};
use crdt::Object;
use domain::{Problem, ProblemKind, timeouts};
use futures::future::join_all;
use parking_lot::RwLock;
use peers::{BatchLimits, BatchQueue, CallError, Caller, Fleet};
use quorum::Copies;
use serve::recent::PerSecond;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use wire::call::Call;
use wire::calls::{MergeObjects, ReadObjects};
use wire::cart::{Epoch, Key, KeyPage, Layout, Layouts, Merge, Merged, Places, ReadReply, ReadRequest};

pub struct Replicas {
    /// Whether all replicas share their data.
    are_shared: bool,
    connected: RwLock<Arc<Connected>>,
    cached: RwLock<Arc<CachedLayouts>>,
}

/// How many replicas have a copy of each object, and for how many of them a request waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumSize {
    pub holders: usize,
    pub needed: usize,
}

/// What this frontend has asked of one replica.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CartWork {
    /// The reads and writes that it has answered in the last ten seconds.
    pub recent_answers: u64,
    /// The copies that reads have repaired on it.
    pub repairs: u64,
}

/// The replicas that can be asked.
struct Connected {
    caller: Caller,
    fleet: Fleet,
    queues: BTreeMap<ReplicaName, Arc<Queues>>,
}

struct Queues {
    reads: BatchQueue<ReadRequest, ReadReply>,
    merges: BatchQueue<Merge, Merged>,
    answers: PerSecond,
    repairs: Counter,
}

/// The latest layouts that a replica has reported.
struct CachedLayouts {
    layouts: Layouts,
    places: Option<Places>,
}

/// The replicas of a key, for one read or write.
pub(super) struct KeyReplicas {
    /// The replicas that hold the key.
    pub(super) copies: Copies<ReplicaName>,
    /// The next replicas in order of preference. They keep copies for holders that are down.
    pub(super) after: Vec<ReplicaName>,
    /// Holders that seem to be down. They are asked only if the others are not enough.
    pub(super) spared: Vec<ReplicaName>,
    /// Holders that a quorum does not need now. A read asks them like those that are down, and a write reaches them a moment later.
    pub(super) surplus: Vec<ReplicaName>,
    /// Whether the other replicas have the same data as the one that answers.
    pub(super) is_shared: bool,
    epoch: Epoch,
}

/// Which holders of a key get a request at once.
#[derive(Clone, Copy, Debug)]
pub(super) enum Fanout {
    /// All of them, so that the fastest answer and a read repairs every copy.
    All,
    /// Only a quorum.
    Quorum,
    /// None, because no caller waits for the write.
    Later,
}

/// The reason why a replica gave no answer.
#[derive(Debug, thiserror::Error)]
pub(super) enum ReplicaError {
    /// The replica knows newer layouts. Ask again under those.
    #[error("the replica has a newer layout")]
    Behind,
    /// The replica is down, and the caller has stopped waiting for it.
    #[error("the replica is not responding to probes either")]
    Silent,
    /// The call failed or was not made.
    #[error(transparent)]
    Call(#[from] CallError),
}

impl ReplicaError {
    /// Whether the request has certainly had no effect.
    pub(super) fn definite(&self) -> bool {
        match self {
            Self::Behind => true,
            Self::Silent => false,
            Self::Call(error) => error.definite(),
        }
    }
}

impl CachedLayouts {
    fn from_layouts(layouts: Layouts) -> Self {
        let places = Places::under(&layouts).inspect_err(|error| {
            // A shop without cart replicas has nothing to place.
            if !layouts.latest().holders.is_empty() {
                tracing::error!(%error, "the cart replicas reported invalid layouts: no cart or list can be read");
            }
        });
        Self { places: places.ok(), layouts }
    }
}

/// Parses the names of cart replicas. A layout may name replicas that this process can't reach; they still count for a quorum.
fn names(names: &[String]) -> Vec<ReplicaName> {
    names.iter().filter_map(|name| name.parse().ok()).collect()
}

impl Connected {
    fn to(caller: &Caller, members: Vec<Member>) -> Self {
        // One call at a time makes batches larger. A call costs more than the objects in it.
        let limits = BatchLimits { in_flight: 1, ..BatchLimits::default() };
        let queues = |to: &Member| Queues {
            reads: BatchQueue::new(caller.clone(), to.clone(), ReadObjects, limits),
            merges: BatchQueue::new(caller.clone(), to.clone(), MergeObjects, limits),
            answers: PerSecond::default(),
            repairs: Counter::new(metrics::counter!("frontend_read_repairs_total", "to" => to.name.to_string())),
        };
        let queues = members.iter().map(|member| (member.name.clone(), Arc::new(queues(member)))).collect();
        Self { caller: caller.clone(), fleet: Fleet::watch(caller.clone(), members), queues }
    }
}

impl Replicas {
    /// Starts to watch these replicas, which may share their data in one database.
    ///
    /// # Panics
    /// Outside a tokio runtime.
    pub fn watch(caller: &Caller, members: Vec<Member>, are_shared: bool) -> Self {
        let assumed = Layout::first(members.iter().map(|member| (member.name.to_string(), member.host.to_string())));
        let cached = CachedLayouts::from_layouts(Layouts::first(assumed, BTreeSet::new()).assumed());
        let connected = RwLock::new(Arc::new(Connected::to(caller, members)));
        Self { are_shared, connected, cached: RwLock::new(Arc::new(cached)) }
    }

    /// Asks these replicas from now on. Some are only listed in ZooKeeper, so all calls are encrypted.
    pub(super) fn replace(&self, members: Vec<Member>) {
        let connected = Arc::new(Connected::to(&self.caller().encrypting(), members));
        *self.connected.write() = connected;
    }

    fn connected(&self) -> Arc<Connected> {
        Arc::clone(&self.connected.read())
    }

    /// Returns the replicas and their states.
    pub(super) fn fleet(&self) -> Fleet {
        self.connected().fleet.clone()
    }

    /// Whether a request should stop waiting for this replica: it is absent, or it is the only one that is slow.
    pub(super) fn can_do_without(&self, name: &ReplicaName) -> bool {
        let fleet = self.fleet();
        let mut others = fleet.members().iter().filter(|other| other.name != *name);
        let is_spare = fleet.members().len() > 2 && others.all(|other| fleet.is_ready(&other.name));
        fleet.is_absent(name) || fleet.is_down(name) && is_spare
    }

    /// Whether this replica has been silent for so long that a request should make do with the answers that it has.
    pub(super) fn is_overdue(&self, name: &ReplicaName) -> bool {
        let fleet = self.fleet();
        fleet.is_down(name) && fleet.downtime(name) > timeouts::Patience::Request.with_round_trip(fleet.round_trip())
    }

    pub(super) fn is_starting(&self) -> bool {
        self.connected().fleet.is_starting()
    }

    /// Returns the client for requests outside the batch queues.
    pub(super) fn caller(&self) -> Caller {
        self.connected().caller.clone()
    }

    /// Whether the shop has no cart replicas.
    pub(super) fn is_empty(&self) -> bool {
        self.connected().queues.is_empty()
    }

    pub(super) fn count_repair(&self, name: &ReplicaName) {
        self.connected().queues.get(name).inspect(|queues| queues.repairs.increment());
    }

    pub(super) fn work(&self) -> BTreeMap<String, CartWork> {
        let work = |queues: &Queues| CartWork {
            recent_answers: queues.answers.in_window(),
            repairs: queues.repairs.read().total,
        };
        self.connected().queues.iter().map(|(name, queues)| (name.to_string(), work(queues))).collect()
    }

    pub(super) fn quorum_size(&self) -> QuorumSize {
        let cached = self.cached_layouts();
        let holders = cached.places.iter().flat_map(|places| places.sets(0)).next().map_or(0, <[String]>::len);
        QuorumSize { holders, needed: quorum::majority(holders) }
    }

    /// Whether the latest known layout names this replica.
    pub(super) fn is_in_layout(&self, name: &str) -> bool {
        self.cached_layouts().layouts.latest().holders.contains_key(name)
    }

    /// Returns the replicas of this key under the latest known layouts.
    pub(super) fn place(&self, key: &Key, fanout: Fanout) -> KeyReplicas {
        let cached = self.cached_layouts();
        let bucket = Places::bucket_of(key);
        if self.are_shared {
            return self.place_shared(bucket, cached.layouts.epoch());
        }
        let mut sets = cached.places.iter().flat_map(|places| places.sets(bucket)).map(names);
        let first = Copies::from_replicas(sets.next().unwrap_or_default());
        let copies = sets.fold(first, Copies::and);
        let after = cached.places.as_ref().map_or_default(|places| names(places.after(bucket)));
        let connected = self.connected();
        let down: Vec<_> = copies.all().into_iter().filter(|name| connected.fleet.is_down(name)).collect();
        let surplus = match fanout {
            Fanout::All => Vec::new(),
            Fanout::Quorum | Fanout::Later => copies.surplus(&down),
        };
        // Replicas that are down are not asked while enough others seem to be up.
        let spared = if copies.are_enough(|name| !down.contains(name)) { down } else { Vec::new() };
        KeyReplicas { copies, after, spared, surplus, is_shared: false, epoch: cached.layouts.epoch() }
    }

    /// Chooses one replica that seems to be up. The others are asked if it fails.
    fn place_shared(&self, bucket: u16, epoch: Epoch) -> KeyReplicas {
        let connected = self.connected();
        let mut all: Vec<ReplicaName> = connected.queues.keys().cloned().collect();
        let count = all.len().max(1);
        all.rotate_left(usize::from(bucket) % count);
        let chosen = all.iter().position(|name| !connected.fleet.is_down(name)).unwrap_or(0);
        let spared = all.iter().enumerate().filter(|(at, _)| *at != chosen).map(|(_, name)| name.clone()).collect();
        KeyReplicas {
            copies: Copies::shared(all),
            after: Vec::new(),
            spared,
            surplus: Vec::new(),
            is_shared: true,
            epoch,
        }
    }

    /// Reads a replica's copy of this key, and whether the answer counts towards a quorum.
    pub(super) async fn read(
        &self,
        from: &ReplicaName,
        key: &Key,
        place: &KeyReplicas,
    ) -> Result<(Option<Object>, bool), ReplicaError> {
        let queues = self.queues(from)?;
        let ask = ReadRequest { key: key.clone(), epoch: Some(place.epoch) };
        match self.record_result(from, queues.reads.ask(ask).await)? {
            ReadReply::Copy { object, counts } => Ok((object, counts)),
            ReadReply::Behind(layouts) => Err(self.behind(&layouts)),
        }
    }

    /// Sends a state to a replica, which merges and stores it. After a refusal, the state is certainly not stored. It may
    /// wait up to `delay` for another call.
    pub(super) async fn merge(
        &self,
        to: &ReplicaName,
        merge: Merge,
        place: &KeyReplicas,
        delay: Duration,
    ) -> Result<(), ReplicaError> {
        let queues = self.queues(to)?;
        let merge = Merge { epoch: Some(place.epoch), ..merge };
        match self.record_result(to, queues.merges.ask_within(merge, delay).await)? {
            Merged::Stored => Ok(()),
            Merged::Behind(layouts) => Err(self.behind(&layouts)),
            Merged::Refused(reason) => {
                tracing::warn!(%to, why = reason, "a cart replica rejected an object's state");
                let problem = Box::new(Problem::definite(ProblemKind::Refused, reason).with_status(422));
                Err(CallError::Refused { to: to.clone(), problem }.into())
            }
        }
    }

    fn cached_layouts(&self) -> Arc<CachedLayouts> {
        Arc::clone(&self.cached.read())
    }

    fn behind(&self, layouts: &Layouts) -> ReplicaError {
        self.learn(layouts);
        ReplicaError::Behind
    }

    /// Merges the layouts that a replica knows into the known ones.
    fn learn(&self, layouts: &Layouts) {
        let mut cached = self.cached.write();
        let mut joined = cached.layouts.clone();
        if joined.join(layouts) {
            tracing::info!(epoch = %joined.epoch(), "learnt newer layouts of the cart tier");
            *cached = Arc::new(CachedLayouts::from_layouts(joined));
        }
    }

    /// Returns the keys that each available replica lists.
    ///
    /// Returns `None` if too few replicas answer to have seen every write that met its quorum.
    pub(super) async fn listed(&self, query: &impl Call<Response = KeyPage>) -> Option<Vec<Vec<Key>>> {
        let Connected { caller, fleet, .. } = &*self.connected();
        let calls = fleet.members().iter().map(async |member| {
            let call = caller.call(member, query);
            let give_up = fleet.until_dispensable(&member.name, None, || self.can_do_without(&member.name));
            let answer = peers::fleet::abandon_when(member, give_up, call).await;
            answer
                .inspect_err(|error| {
                    log_failed_call(fleet, &member.name, error, "a cart replica did not list its keys");
                })
                .ok()
                .map(|listed| (&member.name, listed))
        });
        let answers: Vec<_> = join_all(calls).await.into_iter().flatten().collect();
        for (_, listed) in &answers {
            self.learn(&listed.layouts);
        }
        let cached = self.cached_layouts();
        let epoch = cached.layouts.epoch();
        let whole = |listed: &KeyPage| listed.whole && listed.layouts.epoch() == epoch;
        let counts = |name: &ReplicaName| answers.iter().any(|(of, listed)| *of == name && whole(listed));
        // A write meets its quorum under every active layout, so checking the first layout is enough.
        let holders = |bucket| cached.places.iter().flat_map(move |places| places.sets(bucket)).next().map(names);
        let covered = |bucket| {
            (self.are_shared && !answers.is_empty())
                || Copies::from_replicas(holders(bucket).unwrap_or_default()).are_enough(counts)
        };
        Places::buckets().all(covered).then(|| answers.into_iter().map(|(_, listed)| listed.keys).collect())
    }

    fn queues(&self, name: &ReplicaName) -> Result<Arc<Queues>, CallError> {
        let unknown = || CallError::Unreachable { to: name.clone(), reason: "its address is not known".into() };
        self.connected().queues.get(name).cloned().ok_or_else(unknown)
    }

    fn record_result<T>(&self, name: &ReplicaName, answer: Result<T, CallError>) -> Result<T, CallError> {
        let connected = self.connected();
        match &answer {
            Ok(_) => {
                connected.fleet.worked(name);
                connected.queues.get(name).inspect(|queues| queues.answers.increment());
            }
            Err(error) => connected.fleet.failed(name, error),
        }
        answer
    }
}
