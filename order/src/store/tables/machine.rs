//! Connects the writer to the order tables: loads and saves the data of a batch. The crate `order-rules` decides.

use super::listing::{self, terms};
use super::{Before, Tables, customers, events, save};
use config::ReplicaName;
use domain::event::EventKind;
use journal::{ActorId, Arrived};
use order_rules::{Batch, Command, Op};
use replica::Stored;
use serve::clock;
use sql::{Data, signed};
use std::cell::RefCell;

/// The order tables, for the writer.
pub(crate) struct OrderTables {
    replica: ReplicaName,
    before: Before,
}

impl OrderTables {
    pub(crate) fn new(replica: ReplicaName) -> Self {
        Self { replica, before: Before::default() }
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
        let tables = Tables { data: database, before: RefCell::default() };
        let batch = Batch::load(&tables, commands, arrived)?;
        self.before = tables.before.into_inner();
        Ok(batch)
    }

    fn save(&self, database: &dyn Data, batch: &Batch) -> sql::Result<()> {
        let entries = listing::entries(batch.ledger());
        terms::remove_outdated(database, &self.before.entries, &entries)?;
        save(database, batch.ledger(), batch.compared(), &self.before, &entries)?;
        listing::save(database, batch.ledger(), &self.before.entries, &entries)?;
        events::save(database, batch.ledger())?;
        customers::save(database, batch, &entries, signed(clock::now_ms()))?;
        terms::add(database, batch.terms())
    }

    fn needs_scrub(&self, batch: &Batch) -> bool {
        batch.ledger().changed_orders().any(|stored| {
            let had_customer = self.before.entries.get(&stored.order.id).is_some_and(|entry| entry.customer.is_some());
            had_customer && stored.order.has_event(&EventKind::Erased)
        })
    }

    fn committed(&mut self, _batch: Batch) {}

    fn opening(&self) -> Op {
        Op::Open { replica: self.replica.to_string() }
    }
}
