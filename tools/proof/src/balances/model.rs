//! The model: which actions are possible, and what each does.

use super::attempt::{Attempt, Stage};
use super::facts::{EntryKind, Fact, Facts};
use super::properties;
use super::sales::{BOOK, NOW_MS, actor_id, entry_fact, order_id, returned_copy};
use super::scenario::{COPY_CENTS, Deed, Rule, Scenario, Tier};
use super::views::{CatalogView, Views};
use super::world::{Action, CATALOGS, World};
use crate::peers::Peers;
use domain::draw::BalanceEvent;
use domain::event::EventKind;
use domain::fulfilment::Remainder;
use domain::{Fulfilment, OperatorName};
use order_rules::events::EventRequest;
use order_rules::step_obstacle::{Prohibition, prohibition};
use stateright::{Model as _, Property};
use std::sync::Arc;
use stock::AdvanceError;

/// More actions than any order needs. An order that needs them is in a loop.
const MAX_ACTIONS: usize = 200;

/// Orders that use one gift card or code, within the bounds of a scenario.
pub struct Model {
    pub(super) scenario: Scenario,
    pub(super) views: Views,
}

impl stateright::Model for Model {
    type State = World;
    type Action = Action;

    fn init_states(&self) -> Vec<World> {
        vec![self.opening()]
    }

    fn actions(&self, world: &World, actions: &mut Vec<Action>) {
        self.add_work(world, actions);
        actions.extend((0..world.attempts.len()).map(Action::Fail));
        actions.extend((0..CATALOGS).map(Action::ReadPeer));
        for (replica, catalog) in routes(world) {
            actions.push(Action::ReadCatalog { replica, catalog });
            for (order, deeds) in self.scenario.deeds.iter().enumerate() {
                actions.extend(deeds.iter().map(|&deed| Action::Act { deed, order, replica, catalog }));
            }
        }
        let replicas = 0..world.replicas.len();
        for to in replicas.clone() {
            actions.extend(replicas.clone().filter(|from| *from != to).map(|from| Action::Replicate { from, to }));
        }
        if world.stopped.is_some() {
            actions.push(Action::HandBack);
        } else if self.scenario.has_handovers {
            actions.extend((0..CATALOGS).map(Action::HandOver));
        }
        match self.scenario.lost_disk {
            Some(Tier::Catalog) if world.lost_catalog.is_none() => {
                actions.extend((0..CATALOGS).map(Action::LoseCatalogDisk));
            }
            Some(Tier::Order) if !world.has_lost_replica => actions.extend(replicas.map(Action::LoseReplicaDisk)),
            Some(Tier::Catalog | Tier::Order) | None => (),
        }
    }

    fn next_state(&self, before: &World, action: Action) -> Option<World> {
        let mut world = before.clone();
        self.take(&mut world, action)?;
        world.history = world.replicas.iter().fold(world.history, |history, facts| history | *facts);
        if self.scenario.lost_disk != Some(Tier::Order) || world.has_lost_replica {
            world.forget_common_facts();
        }
        (world != *before).then_some(world)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        properties::for_scenario(&self.scenario)
    }
}

impl Model {
    pub fn new(scenario: Scenario) -> Self {
        Self { views: Views::new(scenario), scenario }
    }

    /// Describes a path from the first state: a line for each action, with the step and stage of its attempt.
    pub fn trace(&self, actions: &[Action]) -> String {
        let mut world = self.opening();
        let mut lines = Vec::new();
        for action in actions {
            lines.push(match *action {
                Action::Arrive { attempt, .. } | Action::Proceed(attempt) | Action::Record { attempt, .. } => {
                    let Attempt { order, stage, .. } = world.attempts[attempt];
                    match stage {
                        Stage::Transit(request) => format!("  {action:?}: order {order}, {:?}", request.step),
                        Stage::Catalog(_, step, _) => format!("  {action:?}: order {order}, {step:?}"),
                        Stage::Answer(_) | Stage::Cancellation => format!("  {action:?}: order {order}, {stage:?}"),
                    }
                }
                _ => format!("  {action:?}"),
            });
            self.take(&mut world, *action);
        }
        lines.join("\n")
    }

    fn opening(&self) -> World {
        let mut catalogs = [Facts::default(); CATALOGS];
        let mut replicas = vec![Facts::default(); self.scenario.replicas];
        let mut history = Facts::default();
        for (order, sales) in self.scenario.orders.iter().enumerate() {
            let sale = |actor| Fact::Entry { order, actor, kind: EntryKind::Sale };
            let confirmed_sale = |actor| self.views.table.set([sale(actor), Fact::Confirmation { order, actor }]);
            for (catalog, facts) in catalogs.iter_mut().enumerate() {
                *facts |= self.views.table.set([sale(catalog % sales.len())]);
            }
            for (replica, facts) in replicas.iter_mut().enumerate() {
                *facts |= confirmed_sale(replica % sales.len());
                history |= *facts;
            }
        }
        let attempts = Peers(Vec::new());
        World {
            catalogs,
            replicas: Peers(replicas),
            attempts,
            history,
            lost_catalog: None,
            has_lost_replica: false,
            stopped: None,
        }
    }

    /// Adds the actions with which frontends and catalogs get on with their work.
    fn add_work(&self, world: &World, actions: &mut Vec<Action>) {
        let replicas = 0..world.replicas.len();
        for (attempt, Attempt { stage, .. }) in world.attempts.iter().enumerate() {
            match stage {
                Stage::Transit(_) => {
                    let decides = |catalog: &usize| {
                        world.stands_in(*catalog) || world.stopped.is_none() && *catalog < self.scenario.deciders
                    };
                    actions.extend((0..CATALOGS).filter(decides).map(|catalog| Action::Arrive { attempt, catalog }));
                }
                Stage::Catalog(..) => actions.push(Action::Proceed(attempt)),
                Stage::Answer(_) => actions.extend(replicas.clone().map(|replica| Action::Record { attempt, replica })),
                Stage::Cancellation => {
                    actions.extend(routes(world).map(|(replica, catalog)| Action::CancelRefused {
                        attempt,
                        replica,
                        catalog,
                    }));
                }
            }
        }
        if world.attempts.len() < self.scenario.attempts {
            for order in 0..self.scenario.orders.len() {
                actions.extend(replicas.clone().map(|replica| Action::Begin { order, replica }));
            }
        }
    }

    /// Takes an action; `None` if it is not possible.
    fn take(&self, world: &mut World, action: Action) -> Option<()> {
        match action {
            Action::Begin { order, replica } => {
                let attempt = self.views.order(world.replicas[replica], order).attempt?;
                world.attempts.push(attempt);
            }
            Action::Arrive { attempt, catalog } => {
                world.attempts[attempt].stage = self.arrive(world, world.attempts[attempt], catalog)?;
            }
            Action::Proceed(attempt) => world.attempts[attempt].stage = self.proceed(world, world.attempts[attempt])?,
            Action::Record { attempt, replica } => {
                let Attempt { order, stage: Stage::Answer(event), .. } = world.attempts[attempt] else { return None };
                self.record(world, replica, Fact::Event { order, event }, event.into())?;
                self.go_on(world, attempt, replica);
            }
            Action::CancelRefused { attempt, replica, catalog } => {
                self.act(world, Deed::Cancel, world.attempts[attempt].order, (replica, catalog))?;
                self.go_on(world, attempt, replica);
            }
            Action::Fail(attempt) => _ = world.attempts.remove(attempt),
            Action::Act { deed, order, replica, catalog } => self.act(world, deed, order, (replica, catalog))?,
            Action::ReadPeer(catalog) => self.read_peer(world, catalog),
            Action::ReadCatalog { replica, catalog } => {
                let entries = self.catalog(world, catalog).order_entries;
                world.replicas[replica] |= entries;
            }
            Action::Replicate { from, to } => world.replicas[to] = world.replicas[to] | world.replicas[from],
            Action::HandOver(catalog) => {
                world.catalogs[1 - catalog] = world.catalogs[0] | world.catalogs[1];
                world.stopped = Some(catalog);
                self.read_peer(world, 1 - catalog);
            }
            Action::HandBack => {
                let catalog = world.stopped.take()?;
                self.read_peer(world, catalog);
            }
            Action::LoseCatalogDisk(catalog) => {
                world.stopped = world.stopped.filter(|stopped| *stopped == catalog);
                world.lost_catalog = Some(catalog);
                world.catalogs[catalog] = self.sales(world.catalogs[catalog]);
                world.attempts.retain(|attempt| !matches!(attempt.stage, Stage::Catalog(at, ..) if at == catalog));
                if !self.scenario.omits(Rule::RetirementReading) {
                    let all = world.replicas.iter().fold(Facts::default(), |all, facts| all | *facts);
                    world.replicas.iter_mut().for_each(|facts| *facts = all);
                }
            }
            Action::LoseReplicaDisk(replica) => {
                world.has_lost_replica = true;
                world.replicas[replica] = self.sales(world.replicas[replica]);
            }
        }
        Some(())
    }

    /// What a replica finds again after it has lost its disk.
    fn sales(&self, facts: Facts) -> Facts {
        self.views
            .table
            .filter(facts, |fact| matches!(fact, Fact::Entry { kind: EntryKind::Sale, .. } | Fact::Confirmation { .. }))
    }

    pub(super) fn catalog(&self, world: &World, catalog: usize) -> Arc<CatalogView> {
        self.views.catalog(world.catalogs[catalog], world.actor(catalog))
    }

    /// A catalog reads the journals of the other, unless it stands in for it. It then takes back the sales that are no longer valid.
    pub(super) fn read_peer(&self, world: &mut World, catalog: usize) {
        if !world.stands_in(catalog) {
            world.catalogs[catalog] = world.catalogs[0] | world.catalogs[1];
        }
        for actor in world.journals(catalog) {
            let voids = self.views.catalog(world.catalogs[catalog], actor).voids;
            world.catalogs[catalog] |= voids;
        }
    }

    /// Replaces a finished attempt with the frontend's next one.
    fn go_on(&self, world: &mut World, attempt: usize, replica: usize) {
        let Attempt { order, memory, .. } = world.attempts.remove(attempt);
        let next = self.views.order(memory | world.replicas[replica], order).attempt;
        world.attempts.extend(next);
    }

    /// Records an event, if the replica's order accepts it or has it already.
    fn record(&self, world: &mut World, replica: usize, fact: Fact, event: EventKind) -> Option<()> {
        let order = &self.views.order(world.replicas[replica], fact.order()?).order;
        let request = EventRequest::Record(event, OperatorName::default());
        if !request.is_fulfilled(order) {
            request.decide(order, ("", 0))?;
            world.replicas[replica] |= self.views.table.set([fact]);
        }
        Some(())
    }

    fn act(&self, world: &mut World, deed: Deed, order: usize, route @ (replica, _): (usize, usize)) -> Option<()> {
        match deed {
            Deed::Pack => self.advance(world, order, route, Fulfilment::Packed, &[]),
            Deed::Ship => self.advance(world, order, route, Fulfilment::Shipped, &[]),
            Deed::Cancel => self.advance(world, order, route, Fulfilment::Cancelled, &[]),
            Deed::CancelCopy => {
                self.advance(world, order, route, Fulfilment::Cancelled, &[Remainder { item: BOOK, copies: 1 }])
            }
            Deed::ReturnCopy => self.record(world, replica, Fact::ReturnedCopy { order }, returned_copy()),
            Deed::TakeCard => {
                let event = BalanceEvent::Requested(self.scenario.draw(2 * COPY_CENTS, 1));
                self.record(world, replica, Fact::Event { order, event }, event.into())
            }
        }
    }

    /// Advances or reduces an order, as `order/src/packing.rs` and `catalog/src/seller/steps.rs` do.
    fn advance(
        &self,
        world: &mut World,
        order: usize,
        (replica, catalog): (usize, usize),
        to: Fulfilment,
        lines: &[Remainder],
    ) -> Option<()> {
        let view = self.views.order(world.replicas[replica], order);
        match prohibition(&view.order, to) {
            None | Some(Prohibition::NotPacked) => (),
            Some(Prohibition::UnconfirmedDraws) if self.scenario.omits(Rule::PackDrawn) => (),
            Some(_) => return None,
        }
        let from = view.order.fulfilment();
        let seller = self.catalog(world, catalog).shelf.sale_for_replay(order_id(order)).map(|sale| sale.at.actor);
        let is_seller = |actor: &usize| Some(actor_id(*actor)) == seller;
        let actor = world.journals(catalog).into_iter().find(is_seller).unwrap_or(world.actor(catalog));
        if world.stopped == Some(catalog) {
            return None;
        }
        let decide = |world: &World, instead_of| {
            let tables = &self.views.catalog(world.catalogs[catalog], actor).shelf;
            if lines.is_empty() {
                tables.advance(order_id(order), (from, to), instead_of, NOW_MS)
            } else {
                tables.cancel_lines(order_id(order), (from, lines), instead_of, NOW_MS)
            }
        };
        let ops = match decide(world, None) {
            // The seller is this catalog's former actor, for which it stands in.
            Err(AdvanceError::DecidedBy(seller)) if seller == actor_id(catalog) => {
                self.read_peer(world, catalog);
                decide(world, Some(seller)).ok()?
            }
            result => result.ok()?,
        };
        world.catalogs[catalog] |= self.views.table.set(ops.iter().filter_map(|op| entry_fact(order, actor, op)));
        let answer = self.catalog(world, catalog).answers[order];
        world.replicas[replica] |= answer;
        Some(())
    }

    /// The state after the faults have ended, all replicas have met, and all work is done; `None` if the work never ends. It has
    /// one order replica.
    pub(super) fn rest(&self, world: &World) -> Option<World> {
        let mut world = world.clone();
        let returned_copies = self.views.table.filter(world.history, |fact| matches!(fact, Fact::ReturnedCopy { .. }));
        world.replicas = Peers(vec![world.replicas.iter().fold(returned_copies, |all, facts| all | *facts)]);
        self.take(&mut world, Action::HandBack);
        for _ in 0..MAX_ACTIONS {
            for catalog in [0, 1, 0] {
                self.read_peer(&mut world, catalog);
            }
            self.take(&mut world, Action::ReadCatalog { replica: 0, catalog: 0 });
            let mut actions = Vec::new();
            self.add_work(&world, &mut actions);
            match actions.into_iter().find_map(|action| self.next_state(&world, action)) {
                Some(next) => world = next,
                None => return world.attempts.is_empty().then_some(world),
            }
        }
        None
    }
}

/// All pairs of an order replica and a catalog.
fn routes(world: &World) -> impl Iterator<Item = (usize, usize)> {
    (0..world.replicas.len()).flat_map(|replica| (0..CATALOGS).map(move |catalog| (replica, catalog)))
}
