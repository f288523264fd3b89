//! Starts a replica whose tables are in a PostgreSQL that all replicas of its tier share.
//!
//! All of them write one journal as one actor, one after the other, so every unit can be sold by each of them. The database
//! copies the data, and decides which server has the latest.

use crate::engine::{Engine, Shared};
use crate::replica::{Peers, Published, Replica};
use crate::restore::RestoreWatch;
use crate::shared_state;
use crate::start::QUEUE_LENGTH;
use crate::store;
use crate::stored::Stored;
use crate::writer::{Work, Writer};
use crate::{OpenError, WriterThread};
use journal::{ActorId, Head, Held};
use parking_lot::Mutex;
use serve::{Readiness, task};
use sql::{Postgres, each};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot, watch};

/// Interval between polls for the writes of other replicas.
const POLL_INTERVAL: Duration = Duration::from_millis(250);

const IDENTIFY: &str = "insert into identity (only_one, actor) values (1, ?1) on conflict (only_one) do nothing";
const BEGIN_JOURNAL: &str = "insert into head (actor, seq, hash) values (?1, 0, ?2) on conflict (actor) do nothing";

/// Opens the tables and starts the writer on its own thread.
pub(crate) fn start<M: Stored>(
    mut shared: Shared,
    mut watch: Option<RestoreWatch>,
    machine: M,
    readiness: &Readiness,
    is_loading: bool,
) -> Result<(Replica<M>, WriterThread), OpenError> {
    let readers = shared.readers();
    let joined = on_blocking_thread(|| join(&mut shared, watch.as_mut()));
    if let Some(alarm) = watch.as_ref().and_then(RestoreWatch::alarm) {
        return Err(OpenError::Restored(alarm));
    }
    let (me, held, standbys) = joined.map_err(OpenError::Shared)?;
    tracing::info!(actor = %me, "this replica writes to PostgreSQL");
    let (published, follow) =
        watch::channel(Arc::new(Published { me: Some(me), held, standbys, is_failing: false, is_full: false }));
    let (queue, work) = mpsc::channel(QUEUE_LENGTH);
    let tail = Arc::new(Mutex::new(None));
    let replica = Replica {
        queue,
        published: follow,
        readers,
        tail: tail.clone(),
        peers: Arc::new(Mutex::new(Peers::default())),
        reached: watch::channel(()).0,
        pushes: Arc::default(),
        heads_requests: Arc::default(),
    };
    let writer = Writer { tables: machine, database: Engine::Shared(shared, watch), tail, me, published, is_loading };
    let thread = task::spawn_thread("writer", move || {
        writer.run(work);
    });
    let thread =
        thread.map_err(|error| OpenError::Shared(sql::Error::NoServer(format!("can't start a thread: {error}"))))?;
    readiness.release("identity");
    task::spawn(poll_other_writers(replica.queue.clone()));
    Ok((replica, WriterThread(thread)))
}

/// Runs `work` on a thread that may wait for the database.
fn on_blocking_thread<T: Send>(work: impl FnOnce() -> T + Send) -> T {
    std::thread::scope(|scope| scope.spawn(work).join().expect("it does not panic"))
}

/// Returns the actor of the shared tables, their journals, and the number of standbys that have them.
fn join(shared: &mut Shared, mut watch: Option<&mut RestoreWatch>) -> sql::Result<(ActorId, Held, usize)> {
    let me = identify(shared.connect()?)?;
    let held = shared.read_state(watch.as_deref_mut(), shared_state::lock)?.held;
    let standbys = shared_state::commit(shared.connect()?)?;
    if let Some(watch) = watch {
        watch.remember(held.witness(me));
    }
    Ok((me, held, standbys))
}

/// Returns the actor of the shared tables. The first replica chooses it. It is replaced if it has ended, which happens when the
/// shop moves to another store and back.
fn identify(connection: &Postgres) -> sql::Result<ActorId> {
    let actor = crate::start::random_actor();
    connection.begin("begin; lock table identity in exclusive mode")?;
    each(connection, IDENTIFY, [[actor.to_string()]])?;
    let mut me = store::identity(connection)?.ok_or(sql::Error::NoRow)?;
    if store::held(connection)?.has_ended(me) {
        store::become_actor(connection, actor)?;
        me = actor;
    }
    each(connection, BEGIN_JOURNAL, [(me.to_string(), Head::genesis(me).hash.to_string())])?;
    connection.commit()?;
    Ok(me)
}

/// Periodically publishes the writes of other replicas, by queueing an empty batch that reads them.
async fn poll_other_writers<M: Stored>(queue: mpsc::Sender<Work<M>>) {
    loop {
        serve::idle::pause(POLL_INTERVAL).await;
        let (answer, answered) = oneshot::channel();
        if queue.send(Work::Absorb(Vec::new(), answer)).await.is_err() {
            return;
        }
        drop(answered.await);
    }
}
