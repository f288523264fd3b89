//! Read-only database connections, for code that must not wait for the disk.

use crate::Kind;
use crate::database::{OpenError, reader};
use config::StoreAddress;
use domain::{Problem, ProblemKind};
use parking_lot::Mutex;
use serve::command_line::Fatal;
use serve::{ClassicRefusal, Refusal};
use sql::{Data, Postgres, Servers, SharedTables};
use std::any::Any;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use tokio::runtime::Handle;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// Maximum concurrent readers; further callers wait.
const READERS: usize = 3;
/// Maximum time that a caller waits.
const MAX_WAIT: Duration = Duration::from_secs(2);

/// The data of a replica can't be read. Nothing happened, and another replica may do better.
#[derive(Debug, thiserror::Error)]
#[error("the data can't be read: {0}")]
pub struct ReadError(#[from] sql::Error);

impl From<rusqlite::Error> for ReadError {
    fn from(error: rusqlite::Error) -> Self {
        Self(error.into())
    }
}

impl From<ReadError> for Problem {
    fn from(error: ReadError) -> Self {
        tracing::error!(%error);
        Self::definite(ProblemKind::Unreadable, "this replica can't read its data; try again")
    }
}

impl From<ReadError> for Refusal {
    fn from(error: ReadError) -> Self {
        Self(error.into())
    }
}

impl From<ReadError> for ClassicRefusal {
    fn from(error: ReadError) -> Self {
        Self(error.into())
    }
}

impl From<ReadError> for Fatal {
    fn from(error: ReadError) -> Self {
        Self::Failed(error.to_string())
    }
}

/// The data that connections read.
#[derive(Clone, Debug)]
enum Source {
    File(PathBuf),
    Shared(Servers, SharedTables, Option<Arc<Barrier>>),
}

/// A commit before the first read from a server that has started. Such a server shows commits that no standby has.
#[derive(Debug)]
struct Barrier {
    /// Begins a transaction that locks a row, so that its commit waits for the synchronous standbys.
    lock: &'static str,
    /// The start of the server at which it was last passed.
    passed: Mutex<String>,
}

impl Barrier {
    fn pass(&self, connection: &Postgres) -> sql::Result<()> {
        let mut passed = self.passed.lock();
        if *passed != connection.server_start() {
            connection.begin(self.lock)?;
            connection.commit()?;
            connection.server_start().clone_into(&mut passed);
        }
        Ok(())
    }
}

/// A connection that only reads.
pub(crate) enum Reader {
    File(rusqlite::Connection),
    Shared(Postgres),
}

impl Source {
    fn open(&self) -> sql::Result<Reader> {
        match self {
            Self::File(path) => Ok(Reader::File(reader(path)?)),
            Self::Shared(servers, tables, barrier) => {
                let connection = Postgres::connect(servers)?;
                connection.use_schema(tables.schema)?;
                barrier.as_ref().map_or(Ok(()), |barrier| barrier.pass(&connection))?;
                Ok(Reader::Shared(connection))
            }
        }
    }
}

impl Reader {
    /// Connects to the tables of a tier in PostgreSQL.
    pub(crate) fn shared(address: &StoreAddress, kind: Kind) -> Result<Self, OpenError> {
        let servers = address.expose().parse().map_err(OpenError::Address)?;
        let tables = kind.shared.ok_or_else(|| OpenError::Shared(sql::Error::NoRow))?;
        let source = Source::Shared(servers, tables, None);
        may_wait(|| source.open()).map_err(OpenError::Shared)
    }

    /// Runs work that waits for the database.
    pub(crate) fn wait<T>(&self, work: impl FnOnce(&Self) -> T) -> T {
        match self {
            Self::File(_) => work(self),
            Self::Shared(_) => may_wait(|| work(self)),
        }
    }

    /// Begins to read one snapshot.
    pub(crate) fn begin(&self) -> sql::Result<()> {
        match self {
            // Statements of a `Transaction` are not cached, and compiling one takes as long as reading a few rows.
            Self::File(file) => Ok(file.prepare_cached("begin")?.execute(()).map(drop)?),
            // Disables the idle timeout: a reader holds no lock, and may compute between two pages.
            Self::Shared(shared) => {
                let begin = "begin isolation level repeatable read read only; set local idle_in_transaction_session_timeout = 0";
                shared.script(begin).map(drop)
            }
        }
    }

    pub(crate) fn end(&self) -> sql::Result<()> {
        match self {
            Self::File(file) => Ok(file.prepare_cached("commit")?.execute(()).map(drop)?),
            Self::Shared(shared) => shared.script("commit").map(drop),
        }
    }

    pub(crate) fn data(&self) -> &dyn Data {
        match self {
            Self::File(file) => file,
            Self::Shared(shared) => shared,
        }
    }
}

/// Runs work that waits, also in a command's asynchronous code.
fn may_wait<T>(work: impl FnOnce() -> T) -> T {
    if Handle::try_current().is_ok() { tokio::task::block_in_place(work) } else { work() }
}

/// A pool of read-only connections. Cheap to clone.
#[derive(Clone)]
pub struct Readers(Arc<Pool>);

impl std::fmt::Debug for Readers {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Readers").field(&self.0.source).finish()
    }
}

/// A read without its types. tokio's code for a blocking task would otherwise be compiled again for each query.
type Job = Box<dyn FnOnce(&Pool, OwnedSemaphorePermit) -> sql::Result<Box<dyn Any + Send>> + Send>;

struct Pool {
    source: Source,
    idle: Mutex<Vec<Reader>>,
    turns: Arc<Semaphore>,
}

impl Pool {
    /// Returns a connection that has begun to read a snapshot.
    fn begin(&self) -> sql::Result<Reader> {
        let idle = self.idle.lock().pop();
        if let Some(connection) = idle.filter(|idle| idle.begin().is_ok()) {
            return Ok(connection);
        }
        // Replaces a connection that was lost in a panic, or with its server.
        let connection = self.source.open()?;
        connection.begin()?;
        Ok(connection)
    }

    fn end(&self, connection: Reader) {
        // A transaction that can't end would show this snapshot for ever, so its connection is replaced.
        if connection.end().is_ok() {
            self.idle.lock().push(connection);
        }
    }

    fn look<T>(&self, turn: OwnedSemaphorePermit, look: impl FnOnce(&dyn Data) -> sql::Result<T>) -> sql::Result<T> {
        let connection = self.begin()?;
        let seen = look(connection.data());
        self.end(connection);
        drop(turn);
        seen
    }

    fn look_once<T>(&self, turn: OwnedSemaphorePermit, look: impl Fn(&dyn Data) -> sql::Result<T>) -> sql::Result<T> {
        let idle = self.idle.lock().pop();
        let seen = idle.and_then(|idle| Some((look(idle.data()).ok()?, idle)));
        let (seen, connection) = if let Some(seen) = seen {
            seen
        } else {
            // The connection may have been lost with its server.
            let connection = self.source.open()?;
            (look(connection.data())?, connection)
        };
        self.idle.lock().push(connection);
        drop(turn);
        Ok(seen)
    }
}

impl Readers {
    pub(crate) fn open(path: &Path) -> rusqlite::Result<Self> {
        let idle = (0..READERS).map(|_| reader(path).map(Reader::File)).collect::<rusqlite::Result<Vec<_>>>()?;
        Ok(Self::from_source(Source::File(path.to_owned()), idle))
    }

    /// Readers of shared tables. They connect when they are needed. With a `lock`, they have a [`Barrier`].
    pub(crate) fn shared(servers: Servers, tables: SharedTables, lock: Option<&'static str>) -> Self {
        let barrier = lock.map(|lock| Arc::new(Barrier { lock, passed: Mutex::default() }));
        Self::from_source(Source::Shared(servers, tables, barrier), Vec::new())
    }

    fn from_source(source: Source, idle: Vec<Reader>) -> Self {
        Self(Arc::new(Pool { source, idle: Mutex::new(idle), turns: Arc::new(Semaphore::new(READERS)) }))
    }

    pub(crate) fn is_shared(&self) -> bool {
        matches!(self.0.source, Source::Shared(..))
    }

    /// Runs `look` on a thread that may wait for the disk. It sees one snapshot of the data.
    ///
    /// # Errors
    /// [`ReadError`], also if no connection was free for two seconds.
    pub async fn read<T: Send + 'static>(
        &self,
        look: impl FnOnce(&dyn Data) -> sql::Result<T> + Send + 'static,
    ) -> Result<T, ReadError> {
        self.on_thread(|pool, turn| pool.look(turn, look)).await
    }

    /// The same on the calling thread, which may wait.
    ///
    /// # Panics
    /// On a thread of the async runtime, or without a runtime.
    pub fn read_here<T>(&self, look: impl FnOnce(&dyn Data) -> sql::Result<T>) -> Result<T, ReadError> {
        Ok(self.0.look(Handle::current().block_on(self.turn())?, look)?)
    }

    /// Runs `look`, which makes one query, without a transaction: with shared tables, that is one round trip and not three.
    pub async fn read_once<T: Send + 'static>(
        &self,
        look: impl Fn(&dyn Data) -> sql::Result<T> + Send + 'static,
    ) -> Result<T, ReadError> {
        self.on_thread(|pool, turn| pool.look_once(turn, look)).await
    }

    async fn on_thread<T: Send + 'static>(
        &self,
        look: impl FnOnce(&Pool, OwnedSemaphorePermit) -> sql::Result<T> + Send + 'static,
    ) -> Result<T, ReadError> {
        let value = self.run_job(Box::new(|pool, turn| Ok(Box::new(look(pool, turn)?)))).await?;
        Ok(*value.downcast().expect("the job returns the result of `look`"))
    }

    async fn run_job(&self, job: Job) -> Result<Box<dyn Any + Send>, ReadError> {
        let turn = self.turn().await?;
        let pool = self.0.clone();
        // The permit moves to the thread, because the connection stays in use if the caller leaves.
        let looked = tokio::task::spawn_blocking(move || job(&pool, turn));
        Ok(looked.await.unwrap_or_else(|error| Err(busy(error.to_string())))?)
    }

    async fn turn(&self) -> sql::Result<OwnedSemaphorePermit> {
        let turn = tokio::time::timeout(MAX_WAIT, self.0.turns.clone().acquire_owned()).await;
        turn.ok().and_then(Result::ok).ok_or_else(|| busy("all read connections are in use"))
    }
}

fn busy(reason: impl Into<String>) -> sql::Error {
    sql::Error::Busy(reason.into())
}
