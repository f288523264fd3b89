//! What the product's code makes of a set of facts. Many states share a set, so each is judged once.

use super::attempt::Attempt;
use super::facts::{EntryKind, Fact, FactTable, Facts};
use super::sales::{actor_id, balance_op, entry_fact, opening, order_id, returned_copy};
use super::scenario::{Rule, Scenario};
use domain::Fulfilment;
use domain::order::Order;
use domain::sale::RecordedSale;
use order_rules::balances::checkout_refusal;
use order_rules::events::with_event;
use order_rules::ledger;
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;
use stock::{Numbers, Op, Shelf};

/// An order as an order replica or a frontend knows it.
pub(super) struct OrderView {
    pub(super) order: Order,
    /// What a frontend begins with this order; `None` if it needs nothing.
    pub(super) attempt: Option<Attempt>,
    pub(super) payable_cents: u64,
}

/// The tables of a catalog.
pub(super) struct CatalogView {
    pub(super) shelf: Shelf,
    /// What the catalog writes as soon as it has read the other sale of an order.
    pub(super) voids: Facts,
    /// The sales and steps, which order replicas read.
    pub(super) order_entries: Facts,
    /// For each order, the valid sale and all steps. They are the answer to a step.
    pub(super) answers: Vec<Facts>,
}

/// Views by their facts, and by the index of their order or actor.
type Cache<View> = Mutex<HashMap<(Facts, usize), Arc<View>>>;

/// All views of a run.
pub(super) struct Views {
    scenario: Scenario,
    pub(super) table: FactTable,
    orders: Cache<OrderView>,
    catalogs: Cache<CatalogView>,
}

impl Views {
    pub(super) fn new(scenario: Scenario) -> Self {
        Self { scenario, table: FactTable::default(), orders: Cache::default(), catalogs: Cache::default() }
    }

    pub(super) fn order(&self, facts: Facts, order: usize) -> Arc<OrderView> {
        let mut views = self.orders.lock();
        Arc::clone(views.entry((facts, order)).or_insert_with(|| Arc::new(self.build_order_view(facts, order))))
    }

    pub(super) fn catalog(&self, facts: Facts, actor: usize) -> Arc<CatalogView> {
        let mut views = self.catalogs.lock();
        Arc::clone(views.entry((facts, actor)).or_insert_with(|| Arc::new(self.build_catalog_view(facts, actor))))
    }

    fn build_order_view(&self, facts: Facts, index: usize) -> OrderView {
        let facts = self.table.filter(facts, |fact| fact.order() == Some(index));
        let order = self.build_order(&self.table.list(facts));
        let keeps_refused_draw = self.scenario.omits(Rule::ReturnRefused)
            && order.fulfilment() == Fulfilment::Cancelled
            && checkout_refusal(&order).is_some();
        let attempt = Attempt::new(index, &order, facts).filter(|_| !keeps_refused_draw);
        OrderView { attempt, payable_cents: order.payable_amounts().total_cents(), order }
    }

    fn build_order(&self, facts: &[Fact]) -> Order {
        let mut sales = Vec::new();
        let mut advances = Vec::new();
        let mut events = Vec::new();
        for fact in facts {
            match *fact {
                Fact::Entry { order, actor, kind } => match self.scenario.entry(order, actor, kind) {
                    (at, Op::Sell(sale)) => {
                        sales.push((sale, at, facts.contains(&Fact::Confirmation { order, actor })));
                    }
                    (at, op) => advances.extend(op.step(at).map(|(_, step)| step)),
                },
                Fact::Event { event, .. } => events.push(event.into()),
                Fact::ReturnedCopy { .. } => events.push(returned_copy()),
                Fact::Change(_) | Fact::Confirmation { .. } => (),
            }
        }
        let to_order = |(sale, at, is_confirmed)| {
            ledger::order(RecordedSale { sale, at, advances: advances.clone() }, is_confirmed)
        };
        let order = sales.into_iter().map(to_order).reduce(ledger::join).expect("every replica knows a sale");
        events.into_iter().fold(order, |order, event| with_event(&order, event))
    }

    fn build_catalog_view(&self, facts: Facts, me: usize) -> CatalogView {
        let mut tables = Shelf::new(actor_id(me), Numbers::new('A', 0, false));
        if !self.scenario.is_code {
            tables.apply(actor_id(me), 0, opening());
        }
        for fact in self.table.list(facts) {
            match fact {
                Fact::Entry { order, actor, kind } => {
                    let (at, op) = self.scenario.entry(order, actor, kind);
                    tables.apply(at.actor, at.seq, op);
                }
                Fact::Change(change) => tables.apply(actor_id(me), 0, balance_op(change)),
                Fact::Confirmation { .. } | Fact::Event { .. } | Fact::ReturnedCopy { .. } => (),
            }
        }
        let order_entries =
            self.table.filter(facts, |fact| matches!(fact, Fact::Entry { kind, .. } if *kind != EntryKind::Void));
        let mut voids = Facts::default();
        let mut answers = Vec::new();
        for order in 0..self.scenario.orders.len() {
            voids |= self.table.set(tables.voids([order_id(order)]).iter().filter_map(|op| entry_fact(order, me, op)));
            let seller = tables.sale_for_replay(order_id(order)).map(|sale| sale.at.actor);
            let is_other_sale = |fact: &Fact| matches!(fact, Fact::Entry { actor, kind: EntryKind::Sale, .. } if Some(actor_id(*actor)) != seller);
            answers.push(self.table.filter(order_entries, |fact| fact.order() == Some(order) && !is_other_sale(fact)));
        }
        CatalogView { shelf: tables, voids, order_entries, answers }
    }
}
