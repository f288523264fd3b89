//! The interface between the driver and a tier's tables: what one batch loads and stores.

use journal::{ActorId, Arrived, Machine};
use sql::Data;

/// The tables of a tier. `load` and `save` run SQL and decide nothing; the [`Machine`] decides. One batch is one transaction.
pub trait Stored: Send + 'static {
    /// The state of one batch, which decides.
    type Machine: Machine + Send;

    /// Loads the rows that `commands` and the entries that `arrived` will touch.
    fn load(
        &mut self,
        database: &dyn Data,
        me: ActorId,
        commands: &[Command<Self>],
        arrived: &[Arrived<Op<Self>>],
    ) -> sql::Result<Self::Machine>;

    /// Stores the changes of the batch, inside its transaction.
    ///
    /// # Errors
    /// When they can't or must not be stored. Then nothing of the batch is committed.
    fn save(&self, database: &dyn Data, batch: &Self::Machine) -> sql::Result<()>;

    /// Whether the batch has deleted personal data, whose remains have to leave the files of the database.
    fn needs_scrub(&self, _batch: &Self::Machine) -> bool {
        false
    }

    /// Called when the batch is on disk.
    fn committed(&mut self, batch: Self::Machine);

    /// Called when another replica has written to the same tables. Cached rows may be outdated.
    fn forget(&mut self) {}

    /// The first entry in the journal of a new actor.
    fn opening(&self) -> Op<Self>;
}

/// The operations in a tier's journal.
pub type Op<S> = <<S as Stored>::Machine as Machine>::Op;
/// The commands of a tier's writer.
pub type Command<S> = <<S as Stored>::Machine as Machine>::Command;
/// The replies to them.
pub type Reply<S> = <<S as Stored>::Machine as Machine>::Reply;
