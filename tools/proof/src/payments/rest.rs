//! What follows a quiet state once the faults end: the shop works until the order is at rest.

use super::action::{Action, Deed, Fate};
use super::frontend::Frontend;
use super::model::Model;
use super::scenario::END_MS;
use super::world::World;
use domain::online_payment::provider::RefundState;

/// More steps or attempts than any task needs. An order that needs them is in a loop.
const MAX_ROUNDS: usize = 16;

impl Model {
    /// The state after the replicas have met and done all tasks, before any time passes. It has one replica.
    pub(super) fn recover(&self, world: &World) -> World {
        let mut world = world.clone();
        for from in 1..world.replicas.len() {
            self.take(&mut world, Action::Replicate { from, to: 0 });
        }
        world.replicas.truncate(1);
        self.take(&mut world, Action::ReadCatalog(0));
        self.work(&mut world);
        world
    }

    /// The state after all deadlines, in which neither frontends nor staff have work; `None` if it never comes.
    pub(super) fn rest(&self, world: &World) -> Option<World> {
        let mut world = self.recover(world);
        world.provider.now_ms = END_MS;
        for index in 0..world.provider.pages.len() {
            self.take(&mut world, Action::Expire(index));
        }
        for _ in world.replicas[0].knowledge.credited_copies..world.credited_copies {
            self.take(&mut world, Action::Act(Deed::CreditReturn, 0))?;
        }
        for payout in world.provider.payouts.iter_mut().filter(|payout| payout.state == RefundState::Pending) {
            payout.state = RefundState::Succeeded;
        }
        self.review(&mut world, 0);
        for _ in 0..MAX_ROUNDS {
            self.work(&mut world);
            if self.take(&mut world, Action::Act(Deed::ClearObstacle, 0)).is_none() {
                let view = &world.replicas[0];
                let has_task = self.scenario.has_task(view) || view.decisions.lapse_ms.is_some();
                return (!has_task).then_some(world);
            }
        }
        None
    }

    /// Lets the first frontend and the first replica do their tasks without faults, until the order stays as it is.
    pub(super) fn work(&self, world: &mut World) {
        for _ in 0..MAX_ROUNDS {
            let before = world.replicas[0].clone();
            if self.scenario.has_task(&before) {
                self.take(world, Action::Begin { frontend: 0, replica: 0 });
            }
            for _ in 0..MAX_ROUNDS {
                let action = match world.frontends[0] {
                    Frontend::Idle => break,
                    Frontend::Calling(..) => Action::Call(0, Fate::Answer),
                    Frontend::Recording(..) => Action::Record { frontend: 0, replica: 0 },
                };
                self.take(world, action);
            }
            self.take(world, Action::Lapse(0));
            if world.replicas[0] == before {
                return;
            }
        }
    }
}
