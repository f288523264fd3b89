//! `cart serve`: runs one replica until a clean stop.

use crate::heal::{self, Compared, Peers};
use crate::http::{self, AppState};
use crate::layout_status::Identity;
use crate::store::{KIND, Store};
use config::{Member, Roster, Secrets};
use membership::{BootId, Membership, Settings, View};
use peers::{Caller, Fleet};
use replica::SizeLimit;
use serde_json::json;
use serve::command_line::{Fatal, ReplicaConfig};
use serve::{Limits, Readiness, Server, clock, task};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{oneshot, watch};
use tokio::task::JoinSet;
use uuid::Uuid;
use wire::cart::shop_actor;
use wire::readiness::CartDetail;

/// Where the other replicas are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// In env.cfg, and perhaps more in ZooKeeper.
    EnvCfg,
    /// Only in ZooKeeper: the replica has joined a shop whose env.cfg does not name it.
    ZooKeeper,
}

/// Serves until the process is told to stop. All accepted writes are on disk when it returns. Carts that have been empty for
/// `forget_after` are deleted.
pub(crate) async fn serve(
    mut config: ReplicaConfig,
    origin: Origin,
    room: Option<SizeLimit>,
    forget_after: Duration,
) -> Result<(), Fatal> {
    config.begin_serving()?;
    KIND.admit(&config)?;
    let disk = KIND.disk_probe(&config, room);
    let ReplicaConfig { roster, mut secrets, member, paths } = config;
    let readiness = Readiness::new(&member.name);
    readiness.set_roster(&roster);
    let directory = paths.replica_dir(&member.name);
    let actor = shop_actor(Uuid::new_v4().as_u128());
    let me = Identity { name: member.name.clone(), birth: Uuid::new_v4().to_string() };
    let (objects, writer) = match roster.store() {
        Some(address) => Store::open_shared(address, me.clone(), actor)?,
        None => Store::open(&directory, room, me.clone(), actor)?,
    };
    readiness.watch_disk(disk);

    // Replicas that ZooKeeper lists may be on other machines, so encrypt the calls.
    secrets.encrypt |= origin == Origin::ZooKeeper;
    let membership = join(&roster, &member, &secrets, directory.join("membership.json"))?;
    let caller = Caller::new(&secrets, &member.name);
    let app = AppState { me, objects: objects.clone() };
    let (shown, views) = (objects.clone(), membership.views());
    readiness.set_detail(Arc::new(move || {
        let (view, layout_status) = (views.borrow(), shown.layout_status());
        // In statements of their own, so that the two locks are never held together.
        let objects = shown.digests().objects();
        let hints = shown.owed().len() as u64;
        let detail = CartDetail {
            objects: Some(objects),
            hints,
            layout: layout_status.as_ref().map(|layout_status| layout_status.epoch().to_string()),
            whole: Some(layout_status.is_some_and(|layout_status| layout_status.is_whole())),
            present: view.members.iter().map(|one| one.member.name.to_string()).collect(),
        };
        let mut detail = json!(detail);
        // For operators; no other tier reads these.
        detail["present_by"] = json!(view.source);
        detail["present_fresh"] = json!(view.healthy);
        detail
    }));

    let members: Vec<Member> = roster.in_tier(member.tier).cloned().collect();
    let server = Server { member, secrets, certificate: None, readiness: readiness.clone(), limits: Limits::default() };
    let bound = server.bind(http::routes(&app))?;
    let joined_marker = directory.join("share-taken");
    let healer = Healer { app, caller, origin, joined_marker, readiness, forget_after };
    let (stop, stopped) = oneshot::channel();
    let healing = task::spawn(healer.rejoin_and_heal(members, membership.views(), stopped));
    bound.run().await?;

    drop(stop);
    drop(healing.await);
    membership.close().await;
    objects.stop().await;
    // If the writer panicked, the log has the reason already.
    drop(tokio::task::spawn_blocking(move || writer.join()).await);
    Ok(())
}

/// Registers this replica in ZooKeeper, and watches which others are registered.
fn join(roster: &Roster, member: &Member, secrets: &Secrets, file: PathBuf) -> Result<Membership, Fatal> {
    let boot = BootId::random().map_err(|error| Fatal::Failed(format!("can't get a random number: {error}")))?;
    let settings = Settings::new(roster, member.tier, secrets.cluster, clock::now_ms).remembering(file);
    let settings = settings.accepting_others().registering(&member.name, boot);
    Ok(Membership::start(settings.map_err(|error| Fatal::Usage(error.to_string()))?))
}

/// Keeps this replica equal to the others.
struct Healer {
    app: AppState,
    caller: Caller,
    origin: Origin,
    /// The marker file that exists once a replica outside env.cfg has added itself to the layout. It does so only once, because
    /// an operator may remove it later.
    joined_marker: PathBuf,
    readiness: Readiness,
    forget_after: Duration,
}

impl Healer {
    /// Rejoins the tier: finds the layout, reports this replica ready, and runs the repair tasks until `stopped`. Restarts the
    /// tasks when ZooKeeper lists a replica that is not among `members`.
    async fn rejoin_and_heal(
        self,
        mut members: Vec<Member>,
        mut views: watch::Receiver<View>,
        mut stopped: oneshot::Receiver<()>,
    ) {
        let named = members.len();
        self.readiness.hold("layout", "asking the other cart replicas for the layout");
        if !self.app.objects.is_shared() {
            self.readiness.hold("store", "asking the other cart replicas where the shop keeps its carts");
        }
        self.readiness.release("starting");
        let compared = Compared::default();
        loop {
            let listed = views.borrow_and_update().extend(&members);
            members = listed.unwrap_or(members);
            let has_others = self.origin == Origin::ZooKeeper || members.len() > named;
            let mut tasks = self.start(&members, &compared, has_others);
            let is_over = tokio::select! {
                _ = &mut stopped => true,
                Ok(_) = views.wait_for(|view| view.extend(&members).is_some()) => false,
            };
            tasks.shutdown().await;
            if is_over {
                return;
            }
            tracing::info!("ZooKeeper lists another replica");
        }
    }

    /// Starts all tasks. `has_others`: whether a replica is only listed in ZooKeeper, so that calls have to be encrypted.
    fn start(&self, members: &[Member], compared: &Compared, has_others: bool) -> JoinSet<()> {
        let caller = if has_others { self.caller.encrypting() } else { self.caller.clone() };
        let is_shared = self.app.objects.is_shared();
        let is_other = |one: &&Member| one.name != self.app.me.name && !is_shared;
        let others: Vec<Member> = members.iter().filter(is_other).cloned().collect();
        let fleet = Fleet::watch(caller.clone(), others.clone());
        let peers = Peers { app: self.app.clone(), caller, fleet, compared: compared.clone() };
        let mut tasks = JoinSet::new();
        if is_shared {
            tasks.spawn(task::essential(heal::forget_empty(peers.clone(), self.forget_after)));
            // Replicas of env.cfg only: ZooKeeper may list the others to one replica earlier than to another.
            let is_new = self.app.objects.layout_status().is_none();
            let is_named = |one: &&Member| self.origin == Origin::EnvCfg || one.name != self.app.me.name;
            let (readiness, named) =
                (self.readiness.clone(), members.iter().filter(is_named).cloned().collect::<Vec<_>>());
            tasks.spawn(task::essential(async move {
                if is_new {
                    heal::init_shared_layout(&peers, &named).await;
                }
                readiness.release("layout");
            }));
            return tasks;
        }
        tasks.spawn(task::essential(heal::refuse_beside_shared_store(
            peers.clone(),
            others.clone(),
            self.readiness.clone(),
        )));
        tasks.spawn(task::essential(heal::deliver(peers.clone())));
        tasks.spawn(task::essential(heal::move_misplaced_objects(peers.clone())));
        for other in others {
            tasks.spawn(task::essential(heal::compare(peers.clone(), other)));
        }
        tasks.spawn(task::essential(heal::forget_empty(peers.clone(), self.forget_after)));
        tasks.spawn(task::essential(heal::mark_complete_when_synced(peers.clone())));
        let (readiness, members, joined_marker) =
            (self.readiness.clone(), members.to_vec(), self.joined_marker.clone());
        let is_named = self.origin == Origin::EnvCfg;
        tasks.spawn(task::essential(async move {
            if let Err(error) = heal::find_layout(&peers, &members, is_named).await {
                // Without a layout, this replica refuses all reads and writes.
                tracing::error!(%error, "can't join the shop");
                readiness.hold("layout", error.to_string());
                return;
            }
            readiness.release("layout");
            if !is_named && joined_marker.exists() {
                let name = peers.app.me.name.as_str();
                tracing::info!(
                    "this replica has joined the layout before. If it was removed, add it with `bookend cart layout \
                     --add {name}`"
                );
            } else if !is_named {
                heal::join_layout(&peers, &members).await;
                if let Err(error) = std::fs::write(&joined_marker, "") {
                    tracing::warn!(%error, "can't record the join: this replica will join the layout again after a restart");
                }
            }
        }));
        tasks
    }
}
