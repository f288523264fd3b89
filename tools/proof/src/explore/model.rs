//! The model: its possible actions and its properties.

use super::action::Action;
use super::steps::order_id;
use super::world::{Budget, Reached, World};
use crate::catalog::Fault;
use stateright::Property;

/// A small shop, the events that may happen in it, and an optional fault.
#[derive(Clone, Debug)]
pub struct Model {
    /// Number of catalogs.
    pub replicas: usize,
    /// Initial units of the book, all at the first catalog.
    pub units: u64,
    pub orders: usize,
    /// How many of the orders wait for their copy.
    pub waiting: usize,
    /// Maximum number of events of each kind.
    pub budget: Budget,
    /// Whether each new actor sorts before all earlier ones. If two actors sell one order, the larger takes its sale back,
    /// so tests run both ways.
    pub descending: bool,
    /// Whether an actor that is still in use may be retired.
    pub retire_the_living: bool,
    /// The protocol rule that is left out.
    pub fault: Fault,
}

impl Default for Model {
    fn default() -> Self {
        Self {
            replicas: 2,
            units: 2,
            orders: 3,
            waiting: 0,
            budget: Budget { gives: 2, ..Budget::default() },
            descending: false,
            retire_the_living: false,
            fault: Fault::None,
        }
    }
}

impl stateright::Model for Model {
    type State = World;
    type Action = Action;

    fn init_states(&self) -> Vec<World> {
        vec![self.opening()]
    }

    fn actions(&self, world: &World, actions: &mut Vec<Action>) {
        if world.broken.is_some() {
            return;
        }
        for at in 0..self.replicas {
            self.possible_at(world, at, actions);
        }
        let tells = world.answers.values().filter_map(|placed| {
            let order = (0..self.orders).find(|order| order_id(*order) == placed.sale.order)?;
            Some([Action::Tell { order, actor: placed.at.actor }, Action::LoseAnswer { order, actor: placed.at.actor }])
        });
        actions.extend(tells.flatten());
    }

    fn next_state(&self, before: &World, action: Action) -> Option<World> {
        let mut world = before.clone();
        self.take(&mut world, action)?;
        Some(world)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let always = Property::always;
        let sometimes = Property::<Self>::sometimes;
        let mut properties = vec![
            always("nothing is oversold", |_, world: &World| world.nothing_is_oversold()),
            always("the product finds nothing broken", |_, world: &World| world.broken.is_none()),
            always("held journals are prefixes", |_, world: &World| world.held_journals_are_prefixes()),
            always("equal journals mean one live sale an order", |_, world: &World| {
                world.equal_journals_mean_one_live_sale_an_order()
            }),
            sometimes("everything was sold", |model: &Self, world: &World| {
                world.confirmed() == model.units.min(model.orders as u64)
            }),
        ];
        if self.waiting > 0 {
            properties.push(sometimes("an order was released", |_, world| !world.promised.is_empty()));
        }
        if self.waiting > 0 || self.budget.stops > 0 {
            properties.extend(self.unit_properties());
        }
        if self.budget.stops > 0 {
            properties.extend(self.handover_properties());
        }
        if self.units > 1 {
            properties.push(sometimes("both sides sold one order", |_, world| {
                world.confirmed.values().any(|sales| sales.len() > 1)
            }));
            properties.push(sometimes("a sale was taken back", |_, world| {
                world.replicas.iter().flat_map(|r| r.disk.fold.sales.values().flatten()).any(|sale| !sale.live)
            }));
        }
        if self.budget.put_backs + self.budget.losses > 0 {
            properties
                .push(sometimes("a replica went on as a new actor", |_, world| world.has_reached(Reached::NewActor)));
        }
        if self.budget.kills > 0 {
            properties.extend([
                sometimes("a replica was who its witness said", |_, world| world.has_reached(Reached::SameByWitness)),
                sometimes("a replica was who all others said", |_, world| world.has_reached(Reached::SameByAsking)),
            ]);
        }
        if self.budget.retirements > 0 && self.budget.losses > 0 {
            properties.extend([
                sometimes("units were inherited", |_, world| world.has_reached(Reached::Inherited)),
                sometimes("a last sale was adopted", |_, world| world.has_reached(Reached::Adopted)),
            ]);
        }
        properties
    }
}
