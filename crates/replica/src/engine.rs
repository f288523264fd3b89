//! The database that the writer uses: its own SQLite file, or a PostgreSQL that all replicas of the tier share.

use crate::checkpoint::{Checkpoints, truncate_log};
use crate::database::OpenError;
use crate::facts::Fact;
use crate::readers::Readers;
use crate::replica::WriteError;
use crate::restore::RestoreWatch;
use crate::shared_state::{self, LOCK, SharedState};
use crate::store;
use crate::witness::WitnessFile;
use config::StoreAddress;
use journal::{ActorId, Head, Held, Witness};
use sql::{Data, Postgres, Servers, SharedTables};
use std::time::{Duration, Instant};

/// Maximum wait for a server during a batch. Its callers have left by then.
const MAX_WAIT: Duration = Duration::from_secs(5);
/// Delay between two attempts to reach a server.
const PAUSE: Duration = Duration::from_millis(200);
/// Time between two messages about a server that can't be reached.
const REPORT_INTERVAL: Duration = Duration::from_secs(10);

/// The writer's database.
pub(crate) enum Engine {
    /// A file of this replica.
    Own(Own),
    /// Tables that all replicas of the tier write.
    Shared(Shared, Option<RestoreWatch>),
}

/// A database in a file, with the witness that detects old data.
pub(crate) struct Own {
    pub(crate) database: rusqlite::Connection,
    pub(crate) witness: WitnessFile,
    pub(crate) checkpoints: Checkpoints,
}

/// The tables that all replicas of a tier write, in a PostgreSQL cluster.
pub struct Shared {
    servers: Servers,
    tables: SharedTables,
    /// `None` after an error, until a server answers again.
    connection: Option<Postgres>,
}

/// The transaction of a batch. A SQLite transaction is rolled back when it is dropped. With shared tables,
/// [`Engine::handle_batch_error`] rolls it back by closing the connection.
pub(crate) enum Transaction<'e> {
    Own(rusqlite::Transaction<'e>),
    Shared(&'e mut Option<Postgres>),
}

impl Engine {
    /// Begins the transaction of a batch. With shared tables, returns how far their journals go.
    pub(crate) fn begin(&mut self) -> sql::Result<(Transaction<'_>, Option<Held>)> {
        match self {
            // Without a write it takes no lock and touches no disk.
            Self::Own(own) => Ok((Transaction::Own(own.database.transaction()?), None)),
            Self::Shared(shared, watch) => {
                let held = shared.read_state(watch.as_mut(), shared_state::lock)?.held;
                Ok((Transaction::Shared(&mut shared.connection), Some(held)))
            }
        }
    }

    /// Reads the state of shared tables; `None` for a file, which only this replica changes.
    pub(crate) fn read_shared_state(&mut self) -> sql::Result<Option<SharedState>> {
        match self {
            Self::Own(_) => Ok(None),
            Self::Shared(shared, watch) => shared.read_state(watch.as_mut(), shared_state::look).map(Some),
        }
    }

    /// Writes the witness of a committed batch. An entry must not be visible if a lost disk could remove it unnoticed.
    pub(crate) fn witness(&mut self, witness: &Witness) {
        let Self::Own(own) = self else { return };
        if let Err(error) = own.witness.write(witness) {
            tracing::error!(%error, "the witness can't be written; exiting before the last batch becomes visible");
            std::process::exit(1);
        }
    }

    /// Remembers how far the shared journal went at a commit, whichever replica wrote its last entry.
    pub(crate) fn remember(&mut self, last: Witness) {
        if let Self::Shared(_, Some(watch)) = self {
            watch.remember(last);
        }
    }

    /// Finds out whether the batch that ends with entry `last` of `actor` is committed, although its commit returned an error. If
    /// so, returns the number of standbys that have it. Waits without a time limit until PostgreSQL and its synchronous standbys
    /// answer. Always `None` with SQLite.
    pub(crate) fn recover_commit(&mut self, actor: ActorId, last: Head) -> Option<usize> {
        let Self::Shared(shared, _) = self else { return None };
        loop {
            // The lock waits for a commit that is still going on.
            let standbys = shared.connect().and_then(|connection| {
                connection.begin(LOCK)?;
                if store::hash_at(connection, actor, last.seq)? != Some(last.hash) {
                    return connection.rollback().map(|()| None);
                }
                // A primary that was restarted shows commits that no standby has. This commit waits for them.
                shared_state::commit(connection).map(Some)
            });
            match standbys {
                Ok(standbys) => return standbys,
                Err(error) => {
                    tracing::warn!(%error, "it is not yet known whether a batch was committed");
                    shared.connection = None;
                    std::thread::sleep(PAUSE);
                }
            }
        }
    }

    /// Whether shared tables can grow. Without this trial, a quiet shop would not notice that a full disk has been freed.
    pub(crate) fn has_room(&mut self) -> bool {
        let Self::Shared(shared, _) = self else { return true };
        let trial = shared.connect().and_then(|connection| {
            connection.begin("begin")?;
            store::append_ballast(connection)?;
            connection.send_changes()?;
            connection.rollback()
        });
        trial.inspect_err(|_| shared.connection = None).is_ok()
    }

    /// Maintenance after each batch. It may go on until the writer has further work.
    pub(crate) fn after_commit(&mut self, has_work: impl Fn() -> bool) {
        if let Self::Own(own) = self {
            own.checkpoints.after_commit(&own.database);
            own.checkpoints.finish_scrub(&own.database, has_work);
        }
    }

    /// Removes deleted content from the files. PostgreSQL does that when it vacuums.
    pub(crate) fn scrub(&mut self) {
        if let Self::Own(own) = self {
            own.checkpoints.scrub(&own.database);
        }
    }

    /// Maintenance after the last batch.
    pub(crate) fn close(&mut self) {
        if let Self::Own(own) = self {
            truncate_log(&own.database);
        }
    }

    /// Handles a batch that was not committed, and returns the error for its callers. With SQLite, it ends the process unless the
    /// disk is full. With PostgreSQL, it closes the connection, which rolls the batch back.
    pub(crate) fn handle_batch_error(&mut self, error: &sql::Error) -> WriteError {
        match self {
            Self::Own(own) => WriteError::of_disk(error, &own.database),
            Self::Shared(shared, watch) => {
                // An alarm is logged once.
                if watch.as_ref().and_then(RestoreWatch::alarm).is_none() {
                    tracing::error!(%error, "PostgreSQL rejected a batch; nothing was written");
                }
                shared.connection = None;
                if error.is_disk_full() { WriteError::Full } else { WriteError::NoDatabase(error.to_string()) }
            }
        }
    }
}

impl Shared {
    /// Opens the tables, and creates or changes them first if necessary. Waits for the server.
    pub fn open(store: &StoreAddress, tables: SharedTables) -> Result<Self, OpenError> {
        let servers: Servers = store.expose().parse().map_err(OpenError::Address)?;
        // The caller may be asynchronous code, which must not wait.
        let opened = std::thread::scope(|scope| {
            let open = || {
                let connection = Postgres::connect(&servers)?;
                connection.open(tables).map(|()| connection)
            };
            scope.spawn(open).join().expect("it does not panic")
        });
        let connection = Some(opened.map_err(OpenError::Shared)?);
        Ok(Self { servers, tables, connection })
    }

    /// Checks that the PostgreSQL at this address accepts writes now.
    pub async fn probe(store: &StoreAddress) -> Result<(), OpenError> {
        let servers: Servers = store.expose().parse().map_err(OpenError::Address)?;
        servers.probe().await.map_err(OpenError::Shared)
    }

    /// Connections that only read the same tables.
    pub fn readers(&self) -> Readers {
        Readers::shared(self.servers.clone(), self.tables, None)
    }

    /// Readers for tables without a journal. After each start of the server, they first commit a transaction that begins with
    /// `lock`, so that they show nothing that a synchronous standby lacks.
    pub fn confirmed_readers(&self, lock: &'static str) -> Readers {
        Readers::shared(self.servers.clone(), self.tables, Some(lock))
    }

    /// Runs `work` in a transaction that begins with the statements `begin`.
    ///
    /// # Errors
    /// [`WriteError::NoDatabase`] if nothing was written, [`WriteError::Unsure`] if the commit had no answer.
    pub fn transact<T>(
        &mut self,
        begin: &str,
        work: impl FnOnce(&dyn Data) -> sql::Result<T>,
    ) -> Result<T, WriteError> {
        let started = self.begin(|connection| connection.begin(begin).map(drop));
        let done = started.and_then(|()| self.connect()).and_then(|connection| {
            let done = work(connection)?;
            connection.send_changes()?;
            Ok((done, connection.commit()))
        });
        let error = match done {
            Ok((done, Ok(()))) => return Ok(done),
            Ok((_, Err(error))) => WriteError::Unsure(error.to_string()),
            Err(error) => WriteError::NoDatabase(error.to_string()),
        };
        tracing::error!(%error, "PostgreSQL rejected a batch");
        self.connection = None;
        Err(error)
    }

    /// Reads the state of the journals with `read`. Fails from the moment that `watch` finds the tables outdated.
    pub(crate) fn read_state(
        &mut self,
        watch: Option<&mut RestoreWatch>,
        read: fn(&Postgres, Option<Witness>) -> sql::Result<SharedState>,
    ) -> sql::Result<SharedState> {
        let Some(watch) = watch else { return self.begin(|connection| read(connection, None)) };
        let refuse =
            |watch: &RestoreWatch| watch.alarm().map_or(Ok(()), |alarm| Err(sql::Error::Refused(alarm.into())));
        refuse(watch)?;
        let state = self.begin(|connection| read(connection, watch.last()))?;
        if watch.check(&state) {
            // This ends the transaction of `read`. A restored server may have no standby yet, and a failure is logged.
            self.connection = None;
            drop(self.transact("begin; set local synchronous_commit = local", |data| Fact::Loss.write(data, &true)));
        }
        refuse(watch).map(|()| state)
    }

    /// Begins a transaction. Replaces a connection that was lost since the last one.
    fn begin<T>(&mut self, begin: impl Fn(&Postgres) -> sql::Result<T>) -> sql::Result<T> {
        let started = begin(self.connect()?);
        if started.is_ok() {
            return started;
        }
        self.connection = None;
        begin(self.connect()?)
    }

    /// The connection. Waits for a server that accepts writes.
    pub(crate) fn connect(&mut self) -> sql::Result<&Postgres> {
        let (mut reported, began) = (None::<Instant>, Instant::now());
        while self.connection.is_none() {
            // It creates no tables: they are missing only while an operator restores them.
            let connected = Postgres::connect(&self.servers)
                .and_then(|connection| connection.use_schema(self.tables.schema).map(|()| connection));
            match connected {
                Ok(connection) => {
                    if reported.is_some() {
                        tracing::info!(seconds = began.elapsed().as_secs(), "PostgreSQL is responding again");
                    }
                    self.connection = Some(connection);
                }
                Err(error) if began.elapsed() > MAX_WAIT => return Err(error),
                Err(error) => {
                    if reported.is_none_or(|at| at.elapsed() > REPORT_INTERVAL) {
                        tracing::warn!(%error, "waiting for PostgreSQL");
                        reported = Some(Instant::now());
                    }
                    std::thread::sleep(PAUSE);
                }
            }
        }
        self.connection.as_ref().ok_or(sql::Error::NoRow)
    }
}

impl Transaction<'_> {
    pub(crate) fn data(&self) -> &dyn Data {
        match self {
            Self::Own(transaction) => &**transaction,
            Self::Shared(connection) => connection.as_ref().expect("a transaction has a connection"),
        }
    }

    /// Sends all changes, so that only the commit is left.
    pub(crate) fn send_changes(&self) -> sql::Result<()> {
        match self {
            Self::Own(_) => Ok(()),
            Self::Shared(connection) => connection.as_ref().map_or(Ok(()), Postgres::send_changes),
        }
    }

    /// Commits, and returns the number of standbys that have the batch. With shared tables, the batch may be committed although
    /// there is an error.
    pub(crate) fn commit(self) -> sql::Result<usize> {
        match self {
            Self::Own(transaction) => Ok(transaction.commit().map(|()| 0)?),
            Self::Shared(connection) => {
                let committed = shared_state::commit(connection.as_ref().expect("a transaction has a connection"));
                if committed.is_err() {
                    *connection = None;
                }
                committed
            }
        }
    }
}
