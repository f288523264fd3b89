//! One batch of an order replica: the orders that it needs, and the effect of each command.
//!
//! Pure. The rows come through [`Rows`].

use crate::advance_payment::CLOCK_MARGIN_MS;
use crate::events::EventRequest;
use crate::ledger::{Ledger, Op, StoredOrder, sale_of};
use crate::search::CustomerTerms;
use domain::customer::SealedCustomer;
use domain::event::{Event, EventKind};
use domain::{OrderId, RecordedSale};
use journal::{ActorId, Arrived, EntryWriter, Machine};
use std::collections::{BTreeMap, BTreeSet};

/// The commands of an order replica's writer.
#[derive(Clone, Debug)]
pub enum Command {
    /// Store the order of this sale.
    Place {
        /// The sale, with the steps of the order.
        recorded: RecordedSale,
        /// Whether a customer gets this order as the answer.
        confirmed: bool,
    },
    /// All sales of this catalog actor up to this entry have been compared with the orders.
    Compared(ActorId, u64),
    /// Store the data of a customer. This writes no entry, so that the data can be erased.
    Keep(SealedCustomer),
    /// Delete old data of customers whose purchases made no order.
    Forget,
    /// Make customers searchable. This writes no entry, so that their terms can be erased.
    Index(Vec<CustomerTerms>),
    /// Store an order again without a change. That fills the lists after a migration has emptied them.
    Relist(OrderId),
    /// Add an event to an order, if the order accepts it.
    Event {
        order: OrderId,
        request: EventRequest,
        /// The series of document numbers that this actor writes now.
        series: String,
        /// The time in Unix milliseconds.
        now_ms: u64,
    },
}

/// The stored state between two batches.
pub trait Rows {
    /// The error when rows can't be read.
    type Error;

    /// Returns those of these orders that are stored.
    fn orders(&self, orders: &BTreeSet<OrderId>) -> Result<Vec<StoredOrder>, Self::Error>;

    /// Returns the last number in a series of documents; 0 if there is none.
    fn last_serial(&self, series: &str) -> Result<u64, Self::Error>;
}

/// The state of one batch.
#[derive(Debug, Default)]
pub struct Batch {
    ledger: Ledger,
    compared: BTreeMap<ActorId, u64>,
    customers: Vec<SealedCustomer>,
    forgets: bool,
    terms: Vec<CustomerTerms>,
    /// The last number in each series that a command may use.
    serials: BTreeMap<String, u64>,
}

impl Batch {
    /// Loads the orders that `commands` and the entries that `arrived` will touch.
    pub fn load<R: Rows>(rows: &R, commands: &[Command], arrived: &[Arrived<Op>]) -> Result<Self, R::Error> {
        let placed = commands.iter().filter_map(|command| match command {
            Command::Place { recorded, .. } => Some(recorded.sale.order),
            Command::Compared(..) | Command::Keep(_) | Command::Forget | Command::Index(_) => None,
            Command::Event { order, .. } | Command::Relist(order) => Some(*order),
        });
        let heard = arrived.iter().filter_map(|entry| entry.op.order());
        let mut ledger = Ledger::default();
        let stored = rows.orders(&placed.chain(heard).collect())?;
        ledger.orders.extend(stored.into_iter().map(|stored| (stored.order.id, stored)));
        let mut serials = BTreeMap::new();
        for command in commands {
            if let Command::Event { request: EventRequest::Issue(_), series, .. } = command {
                serials.insert(series.clone(), rows.last_serial(series)?);
            }
        }
        Ok(Self { ledger, serials, ..Self::default() })
    }

    /// Returns the entry for an event, if one is to be written. A document takes its number here and commits with it, so a
    /// crash neither skips nor repeats a number.
    fn decide_event(
        &mut self,
        me: ActorId,
        order: OrderId,
        request: EventRequest,
        series: &str,
        now_ms: u64,
    ) -> Option<Op> {
        let stored = self.ledger.orders.get(&order)?;
        let order = &stored.order;
        let last = self.serials.entry(series.to_owned()).or_default();
        let (kind, by) = request.decide(order, (series, *last + 1))?;
        *last += u64::from(matches!(kind, EventKind::Issued(_)));
        // After all known events, also if the clock was set back.
        let at_ms = order.events.last().map_or(now_ms, |event| now_ms.max(event.at_ms + 1)).min(domain::range::LAST_MS);
        let clock_ms = (at_ms.saturating_sub(now_ms) > CLOCK_MARGIN_MS).then_some(now_ms);
        let event = Event { at_ms, kind, by, clock_ms };
        if stored.is_in_journal(me, order.sale) {
            return Some(Op::Note { order: order.id, event });
        }
        Some(Op::Event { recorded: sale_of(order), event })
    }

    /// Returns the entry for a sale and its steps, if one is to be written.
    fn decide_place(&self, me: ActorId, recorded: RecordedSale, confirmed: bool) -> Option<Op> {
        if self.ledger.knows(&recorded, confirmed) {
            return None;
        }
        let stored = self.ledger.orders.get(&recorded.sale.order);
        if !confirmed && stored.is_some_and(|stored| stored.is_in_journal(me, recorded.at)) {
            return Some(Op::Steps { order: recorded.sale.order, advances: recorded.advances });
        }
        Some(Op::Place { recorded, confirmed })
    }

    /// The ledger, with all changes of the batch.
    pub fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    /// How far the sales of each catalog actor have been compared.
    pub fn compared(&self) -> &BTreeMap<ActorId, u64> {
        &self.compared
    }

    pub fn customers(&self) -> &[SealedCustomer] {
        &self.customers
    }

    /// The search terms of customers.
    pub fn terms(&self) -> &[CustomerTerms] {
        &self.terms
    }

    /// Marks an order as changed, with its customer.
    fn relist(&mut self, id: OrderId) {
        let Some(stored) = self.ledger.orders.get(&id) else { return };
        self.ledger.named.extend(stored.order.terms.as_ref().map(|terms| (terms.customer, id)));
        self.ledger.changed.insert(id);
    }

    /// Whether to delete old data of customers without an order.
    pub fn forgets(&self) -> bool {
        self.forgets
    }
}

impl Machine for Batch {
    type Op = Op;
    type Command = Command;
    /// The stored order, for [`Command::Place`] and [`Command::Event`].
    type Reply = Option<StoredOrder>;

    fn absorb(&mut self, arrived: Vec<Arrived<Op>>, _: &mut EntryWriter<Op>) {
        for Arrived { actor, seq, op } in arrived {
            self.ledger.apply(actor, seq, op);
        }
    }

    fn decide(&mut self, command: Command, entry_writer: &mut EntryWriter<Op>) -> Option<StoredOrder> {
        let (recorded, confirmed) = match command {
            Command::Place { recorded, confirmed } => (recorded, confirmed),
            Command::Compared(actor, seq) => {
                self.compared.insert(actor, seq);
                return None;
            }
            Command::Keep(customer) => {
                self.customers.push(customer);
                return None;
            }
            Command::Forget => {
                self.forgets = true;
                return None;
            }
            Command::Index(terms) => {
                self.terms.extend(terms);
                return None;
            }
            Command::Relist(order) => {
                self.relist(order);
                return None;
            }
            Command::Event { order, request, series, now_ms } => {
                if let Some(op) = self.decide_event(entry_writer.actor(), order, request, &series, now_ms) {
                    let seq = entry_writer.write(&op);
                    self.ledger.apply(entry_writer.actor(), seq, op);
                }
                return self.ledger.orders.get(&order).cloned();
            }
        };
        let id = recorded.sale.order;
        if let Some(op) = self.decide_place(entry_writer.actor(), recorded, confirmed) {
            let seq = entry_writer.write(&op);
            self.ledger.apply(entry_writer.actor(), seq, op);
        }
        self.ledger.orders.get(&id).cloned()
    }
}
