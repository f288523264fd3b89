//! Connects the writer to the order tables: loads and saves the data of a batch. The crate `order-rules` decides.

use super::{Tables, customers, events, save};
use cluster::ReplicaName;
use journal::{ActorId, Arrived};
use order_rules::{Batch, Command, Op};
use replica::Stored;
use serve::clock;
use sql::{Data, signed};

/// The order tables, for the writer.
pub(crate) struct OrderTables {
    replica: ReplicaName,
}

impl OrderTables {
    pub(crate) fn new(replica: ReplicaName) -> Self {
        Self { replica }
    }
}

impl Stored for OrderTables {
    type Machine = Batch;

    fn load(
        &mut self,
        database: &dyn Data,
        _me: ActorId,
        commands: &[Command],
        arrived: &[Arrived<Op>],
    ) -> sql::Result<Batch> {
        Batch::load(&Tables(database), commands, arrived)
    }

    fn save(&self, database: &dyn Data, batch: &Batch) -> sql::Result<()> {
        save(database, batch.ledger(), batch.compared())?;
        events::save(database, batch.ledger())?;
        customers::save(database, batch, signed(clock::now_ms()))
    }

    fn committed(&mut self, _batch: Batch) {}

    fn opening(&self) -> Op {
        Op::Open { replica: self.replica.to_string() }
    }
}
