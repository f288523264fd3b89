//! The database of a cart replica: a file of its own, or tables that all cart replicas share.

use replica::{Checkpoints, Database, Readers, Shared, WriteError};
use sql::Data;

/// Begins a batch on shared tables. One replica writes at a time, so that no merge is lost.
const LOCK: &str = "begin; select only_one from writer for update";

/// The database that the writer uses.
pub(super) enum Engine {
    /// A file of this replica.
    Own(Box<Database>, Checkpoints),
    /// Tables that all replicas write.
    Shared(Box<Shared>),
}

impl Engine {
    /// Connections that only read.
    pub(super) fn readers(&self) -> Readers {
        match self {
            Self::Own(database, _) => database.readers.clone(),
            Self::Shared(shared) => shared.confirmed_readers(LOCK),
        }
    }

    pub(super) fn is_shared(&self) -> bool {
        matches!(self, Self::Shared(_))
    }

    /// Runs `work` in one transaction.
    pub(super) fn transact<T>(&mut self, work: impl FnOnce(&dyn Data) -> sql::Result<T>) -> Result<T, WriteError> {
        match self {
            Self::Own(database, _) => {
                let done = database.writer.transaction().map_err(sql::Error::from).and_then(|transaction| {
                    let done = work(&*transaction)?;
                    transaction.commit()?;
                    Ok(done)
                });
                done.map_err(|error| WriteError::of_disk(&error, &database.writer))
            }
            Self::Shared(shared) => shared.transact(LOCK, work),
        }
    }

    /// Maintenance after each batch. It may go on until the writer has further work.
    pub(super) fn after_commit(&mut self, has_work: impl Fn() -> bool) {
        if let Self::Own(database, checkpoints) = self {
            checkpoints.after_commit(&database.writer);
            checkpoints.finish_scrub(&database.writer, has_work);
        }
    }

    /// Removes deleted content from the files. PostgreSQL does that in its own time.
    pub(super) fn scrub(&mut self) {
        if let Self::Own(database, checkpoints) = self {
            checkpoints.scrub(&database.writer);
        }
    }

    /// Maintenance after the last batch.
    pub(super) fn close(&self) {
        if let Self::Own(database, _) = self {
            replica::truncate_log(&database.writer);
        }
    }
}
