//! One attempt at an order's next step. It follows `frontend/shop/src/orders/balances.rs` and `catalog/src/balances.rs`.

use super::facts::{Fact, Facts};
use super::model::Model;
use super::sales::{BALANCE, NOW_MS, actor_id, order_id};
use super::scenario::Rule;
use super::world::World;
use domain::OperatorName;
use domain::balance::{BalanceChange, BalanceRefusal};
use domain::draw::BalanceEvent;
use domain::order::Order;
use order_rules::balances::{BalanceStep, next_step, return_request, take_event, take_request};
use stock::Balances;

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub(super) struct Attempt {
    pub(super) order: usize,
    /// What the frontend knows of the order, and may not hear again from the replica that records its answer.
    pub(super) memory: Facts,
    pub(super) stage: Stage,
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub(super) enum Stage {
    /// The request is on its way to a catalog.
    Transit(Request),
    /// This catalog works on the request.
    Catalog(usize, CatalogStep, Request),
    /// The frontend has yet to record the answer.
    Answer(BalanceEvent),
    /// The frontend has yet to cancel the order.
    Cancellation,
}

/// What a catalog does next, after its first reading of all journals.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub(super) enum CatalogStep {
    SpreadCancellation,
    /// Read all journals again, and check that the order is cancelled for good.
    CheckCancellation,
    Decide,
    Spread,
    ReadAgain,
    Confirm,
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub(super) struct Request {
    pub(super) step: BalanceStep,
    change: BalanceChange,
    is_cancellation: bool,
    /// What a return adds to the total that its order shows. Only a catalog without [`Rule::RunningTotal`] uses it.
    increment: u64,
}

impl Attempt {
    /// Returns the attempt at an order's next step; `None` if there is none.
    pub(super) fn new(index: usize, order: &Order, memory: Facts) -> Option<Self> {
        let step = next_step(order)?;
        let (request, increment) = match step {
            BalanceStep::Take(draw) => (take_request(order, draw), 0),
            BalanceStep::Return(key, total) => {
                (return_request(order, key, total), total - order.draw_totals(key).returned)
            }
            BalanceStep::Advance(_) => return Some(Self { order: index, memory, stage: Stage::Cancellation }),
            BalanceStep::ReportCancellation { .. } => unreachable!("no order is split"),
            BalanceStep::Issue(_) | BalanceStep::Simulate | BalanceStep::Block(_) | BalanceStep::Unblock(_) => {
                unreachable!("no order buys a card")
            }
        };
        let (_, change) = request.changes[0];
        let request = Request { step, change, is_cancellation: request.cancelled_order.is_some(), increment };
        Some(Self { order: index, memory, stage: Stage::Transit(request) })
    }
}

impl Request {
    fn answer(self, refusal: Option<BalanceRefusal>) -> Option<Stage> {
        match (self.step, refusal) {
            (BalanceStep::Take(draw), _) => Some(Stage::Answer(take_event(draw, refusal))),
            (BalanceStep::Return(key, total), None) => Some(Stage::Answer(BalanceEvent::Returned(key, total))),
            _ => None,
        }
    }

    /// Returns the change of a catalog that adds each refund to the earlier ones, up to what the draw has taken.
    fn incremental_change(self, balances: &Balances) -> BalanceChange {
        let BalanceChange::Return { draw, total, purpose } = self.change else { return self.change };
        let totals = balances.draws.get(&(BALANCE, draw)).copied().unwrap_or_default();
        BalanceChange::Return { draw, total: (totals.returned + self.increment).min(totals.taken).max(total), purpose }
    }
}

impl Model {
    pub(super) fn arrive(&self, world: &mut World, attempt: Attempt, catalog: usize) -> Option<Stage> {
        let Stage::Transit(request) = attempt.stage else { return None };
        self.read_peer(world, catalog);
        let needs_check = request.is_cancellation && !self.scenario.omits(Rule::CancellationCheck);
        let step = if needs_check { CatalogStep::SpreadCancellation } else { CatalogStep::Decide };
        Some(Stage::Catalog(catalog, step, request))
    }

    /// Does the catalog's next step, and returns the stage after it; `None` if the catalog rejects the request.
    pub(super) fn proceed(&self, world: &mut World, attempt: Attempt) -> Option<Stage> {
        let Stage::Catalog(catalog, step, request) = attempt.stage else { return None };
        let next = match step {
            CatalogStep::SpreadCancellation => {
                self.spread(world, catalog);
                CatalogStep::CheckCancellation
            }
            CatalogStep::CheckCancellation => {
                self.read_again(world, catalog);
                self.is_cancelled_for_good(world, catalog, attempt.order).then_some(CatalogStep::Decide)?
            }
            CatalogStep::Decide if world.stopped == Some(catalog) => return None,
            CatalogStep::Decide => match self.decide(world, catalog, request) {
                Ok(()) => CatalogStep::Spread,
                Err(refusal) => return request.answer(Some(refusal)),
            },
            CatalogStep::Spread => {
                self.spread(world, catalog);
                CatalogStep::ReadAgain
            }
            CatalogStep::ReadAgain if self.scenario.omits(Rule::Confirmation) => return request.answer(None),
            CatalogStep::ReadAgain => {
                self.read_again(world, catalog);
                CatalogStep::Confirm
            }
            CatalogStep::Confirm => {
                let result =
                    self.catalog(world, catalog).shelf.balances().confirm(BALANCE, request.change, None, NOW_MS);
                return request.answer(result.err());
            }
        };
        Some(Stage::Catalog(catalog, next, request))
    }

    /// Waits until the other catalog has all that this one has, unless the other one is stopped.
    fn spread(&self, world: &mut World, catalog: usize) {
        if !self.scenario.omits(Rule::Wait) && !world.stands_in(catalog) {
            self.read_peer(world, 1 - catalog);
        }
    }

    fn read_again(&self, world: &mut World, catalog: usize) {
        if !self.scenario.omits(Rule::SecondReading) {
            self.read_peer(world, catalog);
        }
    }

    fn is_cancelled_for_good(&self, world: &World, catalog: usize, order: usize) -> bool {
        let order = order_id(order);
        let tables = &self.catalog(world, catalog).shelf;
        let sales: Vec<_> = tables.new_sales().filter(|known| known.sale.order == order).cloned().collect();
        let retired = world.lost_catalog.map(actor_id);
        stock::is_cancelled_for_good(&sales, &tables.advances(order), |actor| Some(actor) == retired)
    }

    fn decide(&self, world: &mut World, catalog: usize, request: Request) -> Result<(), BalanceRefusal> {
        let view = self.catalog(world, catalog);
        let balances = view.shelf.balances();
        let change =
            if self.scenario.omits(Rule::RunningTotal) { request.incremental_change(balances) } else { request.change };
        let entry = balances.decide(BALANCE, change, &OperatorName::default(), NOW_MS)?;
        world.catalogs[catalog] |= self.views.table.set(entry.map(|entry| Fact::Change(entry.change)));
        Ok(())
    }
}
