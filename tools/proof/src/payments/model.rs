//! The model: which actions are possible, and what each does.

use super::action::{Action, Deed, Fate};
use super::frontend::Frontend;
use super::properties;
use super::provider::{Error, MIN_LIFE_MS, PageState, Payout, Provider, unavailable};
use super::scenario::{END_MS, Rule, Sale, Scenario, Start};
use super::view::{Knowledge, Progress, Views, cash_payment, cash_refund, credited_return};
use super::world::World;
use crate::peers::Peers;
use domain::online_payment::PaymentEvent;
use domain::online_payment::provider::RefundState;
use domain::{Fulfilment, MINUTE_MS};
use order_rules::delays::holds_payment_for_moved_copies;
use order_rules::online_payment::steps::{Call, PaymentStep};
use order_rules::online_payment::{is_paid_back, review};
use stateright::Property;

/// An order that is paid online, within the bounds of a scenario.
pub struct Model {
    pub(super) scenario: Scenario,
    views: Views,
}

impl stateright::Model for Model {
    type State = World;
    type Action = Action;

    fn init_states(&self) -> Vec<World> {
        vec![self.opening()]
    }

    fn actions(&self, world: &World, actions: &mut Vec<Action>) {
        for frontend in 0..world.frontends.len() {
            self.add_frontend_actions(world, frontend, actions);
        }
        for to in 0..world.replicas.len() {
            actions.extend(self.scenario.deeds.iter().map(|deed| Action::Act(*deed, to)));
            let view = &world.replicas[to];
            actions.extend(view.decisions.lapse_ms.map(|_| Action::Lapse(to)));
            actions.extend((view.knowledge.progress != world.catalog).then_some(Action::ReadCatalog(to)));
            actions.extend((world.faults.lost_disks > 0).then_some(Action::LoseDisk(to)));
            let others = (0..world.replicas.len()).filter(|from| world.replicas[*from] != *view);
            actions.extend(others.map(|from| Action::Replicate { from, to }));
        }
        for (index, page) in world.provider.pages.iter().enumerate() {
            if page.state == PageState::Open {
                actions.extend([Action::Pay(index), Action::Expire(index)]);
            }
        }
        for (index, payout) in world.provider.payouts.iter().enumerate() {
            let ends: &[RefundState] = match payout.state {
                RefundState::Pending => &[RefundState::Succeeded, RefundState::Failed],
                RefundState::Succeeded if self.scenario.has_reviews && world.faults.errors > 0 => {
                    &[RefundState::Failed]
                }
                RefundState::Succeeded | RefundState::Failed => &[],
            };
            actions.extend(ends.iter().map(|state| Action::EndRefund(index, *state)));
        }
        actions.extend((0..world.late_requests.len()).map(Action::Arrive));
        actions.extend((!world.provider.unfinished_refunds.is_empty()).then_some(Action::FinishRefund));
        if self.next_moment_ms(world.provider.now_ms).is_some() {
            actions.push(Action::Tick);
        } else if world.faults.errors > 0 {
            actions.push(Action::ForgetKey);
        }
    }

    fn next_state(&self, before: &World, action: Action) -> Option<World> {
        let mut world = before.clone();
        self.take(&mut world, action)?;
        Some(world)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        properties::for_scenario(&self.scenario)
    }
}

impl Model {
    pub fn new(scenario: Scenario) -> Self {
        Self { views: Views::new(scenario.omits(Rule::PrepaidRelease)), scenario }
    }

    /// Describes a path from the first state: a line for each action, with the call or event of its frontend.
    pub fn trace(&self, actions: &[Action]) -> String {
        let mut world = self.opening();
        let mut lines = Vec::new();
        for action in actions {
            let frontend = match *action {
                Action::Call(frontend, _) | Action::Record { frontend, .. } => &world.frontends[frontend],
                _ => &Frontend::Idle,
            };
            lines.push(match frontend {
                Frontend::Idle => format!("  {action:?}"),
                Frontend::Calling(_, call) => format!("  {action:?}: {call:?}"),
                Frontend::Recording(_, event) => format!("  {action:?}: {event:?}"),
            });
            self.take(&mut world, *action);
        }
        lines.join("\n")
    }

    fn opening(&self) -> World {
        let Scenario { start, frontends, replicas, faults, second_sale, .. } = self.scenario;
        let mut world = World {
            provider: Provider::new(Sale::FIRST.at_ms),
            catalog: Progress::default(),
            replicas: Peers(vec![self.views.get(Knowledge::new(self.scenario.first_sale))]),
            frontends: Peers(vec![Frontend::Idle; frontends]),
            late_requests: Peers(Vec::new()),
            faults,
            has_lapsed: false,
            credited_copies: 0,
            cash_cents: 0,
            till_cents: 0,
            is_refunded_unasked: false,
            is_moved_copy_due: false,
        };
        if start != Start::Placed {
            self.work(&mut world);
            self.take(&mut world, Action::Pay(0)).expect("the page is offered");
            self.work(&mut world);
            world.provider.now_ms = END_MS;
        }
        if start == Start::Shipped {
            for deed in [Deed::Pack, Deed::Ship] {
                self.act(&mut world, deed, 0).expect("the order is paid");
            }
        }
        world.replicas = Peers(vec![world.replicas[0].clone(); replicas]);
        if let Some(sale) = second_sale {
            world.replicas[replicas - 1] = self.views.get(Knowledge::new(sale));
        }
        world
    }

    fn add_frontend_actions(&self, world: &World, frontend: usize, actions: &mut Vec<Action>) {
        let replicas = 0..world.replicas.len();
        match &world.frontends[frontend] {
            Frontend::Idle => {
                if self.scenario.has_reviews {
                    actions.extend(replicas.clone().map(|replica| Action::Review { frontend, replica }));
                }
                let unfinished =
                    replicas.filter(|replica| world.replicas[*replica].decisions.first_step != PaymentStep::Done);
                actions.extend(unfinished.map(|replica| Action::Begin { frontend, replica }));
            }
            Frontend::Recording(..) => {
                actions.push(Action::Crash(frontend));
                actions.extend(replicas.map(|replica| Action::Record { frontend, replica }));
            }
            Frontend::Calling(view, call) => {
                let request = self.scenario.request(view, call);
                let call = |fate| Action::Call(frontend, fate);
                actions.extend([Action::Crash(frontend), call(Fate::Answer), call(Fate::LostRequest)]);
                if request.has_effect() {
                    actions.extend([call(Fate::LostAnswer), call(Fate::LateRequest)]);
                }
                if world.faults.errors > 0 {
                    let errors = world.provider.possible_errors(request).iter();
                    let errors = errors.filter(|error| self.scenario.has_reviews || **error != Error::PendingRefund);
                    actions.extend(errors.map(|error| call(Fate::Error(*error))));
                }
            }
        }
    }

    /// Takes an action; `None` if it is not possible.
    pub(super) fn take(&self, world: &mut World, action: Action) -> Option<()> {
        let now_ms = world.provider.now_ms;
        match action {
            Action::Begin { frontend, replica } => {
                world.frontends[frontend] = self.scenario.begin(&world.replicas[replica], now_ms);
            }
            Action::Review { frontend, replica } => {
                let view = &world.replicas[replica];
                let payment = review::payment(&view.order).filter(|_| !self.scenario.omits(Rule::Review))?.clone();
                world.frontends[frontend] = Frontend::Calling(view.clone(), Call::Refunds { payment, used_key: None });
            }
            Action::EndRefund(index, state) => {
                if world.provider.payouts[index].state == RefundState::Succeeded {
                    spend(&mut world.faults.errors)?;
                }
                world.provider.payouts[index].state = state;
            }
            Action::Call(frontend, fate) => self.call(world, frontend, fate)?,
            Action::Record { frontend, replica } => {
                let before = std::mem::replace(&mut world.frontends[frontend], Frontend::Idle);
                let Frontend::Recording(view, event) = before else { return None };
                self.record(world, replica, event);
                world.frontends[frontend] =
                    self.scenario.begin(&self.views.join(&view, &world.replicas[replica]), now_ms);
            }
            Action::Crash(frontend) => world.frontends[frontend] = Frontend::Idle,
            Action::Arrive(index) => {
                let _unread = world.provider.serve(world.late_requests.remove(index), None);
            }
            Action::FinishRefund => {
                let cents = world.provider.unfinished_refunds.pop()?;
                world.provider.pay_out(Payout { cents, state: RefundState::Succeeded });
            }
            Action::ForgetKey => {
                spend(&mut world.faults.errors)?;
                world.provider.session_keys.pop_first()?;
            }
            Action::Tick => world.provider.now_ms = self.next_moment_ms(now_ms)?,
            Action::Expire(index) => {
                let page = &mut world.provider.pages[index];
                require(page.state == PageState::Open && page.expires_ms <= now_ms)?;
                page.state = PageState::Expired;
            }
            Action::Pay(index) => {
                let page = &mut world.provider.pages[index];
                require(page.state == PageState::Open && page.is_offered)?;
                page.state = PageState::Paid;
            }
            Action::Act(deed, replica) => self.act(world, deed, replica)?,
            Action::Lapse(replica) => {
                require(world.replicas[replica].decisions.lapse_ms? <= now_ms)?;
                self.advance(world, replica, Fulfilment::Cancelled)?;
                world.has_lapsed = true;
            }
            Action::ReadCatalog(replica) => self.read_catalog(world, replica)?,
            Action::Replicate { from, to } => {
                world.replicas[to] = self.views.join(&world.replicas[to], &world.replicas[from]);
            }
            Action::LoseDisk(replica) => {
                spend(&mut world.faults.lost_disks)?;
                world.replicas[replica] = self.views.get(Knowledge::new(world.replicas[replica].knowledge.sale));
            }
        }
        for index in world.replicas.iter().filter_map(|view| view.decisions.offered_page) {
            world.provider.pages[index].is_offered = true;
        }
        // An ended page can't be paid, so states that differ only in its offer are one.
        for page in &mut world.provider.pages {
            page.is_offered &= page.state == PageState::Open;
        }
        Some(())
    }

    /// The next time at which the provider answers differently, in Unix milliseconds.
    fn next_moment_ms(&self, now_ms: u64) -> Option<u64> {
        let limits =
            self.scenario.sales().flat_map(Sale::session_ends_ms).flat_map(|end_ms| [end_ms - MIN_LIFE_MS, end_ms]);
        limits.map(|limit_ms| limit_ms + MINUTE_MS).filter(|moment_ms| now_ms < *moment_ms).min()
    }

    fn call(&self, world: &mut World, frontend: usize, fate: Fate) -> Option<()> {
        let before = std::mem::replace(&mut world.frontends[frontend], Frontend::Idle);
        let Frontend::Calling(view, call) = before else { return None };
        let request = self.scenario.request(&view, &call);
        let answer = match fate {
            Fate::Answer => world.provider.serve(request, None),
            Fate::LostRequest => Err(unavailable()),
            Fate::LostAnswer => {
                let _unread = world.provider.serve(request, None);
                Err(unavailable())
            }
            Fate::LateRequest => {
                require(world.late_requests.len() < usize::from(world.faults.late_requests))?;
                world.late_requests.push(request);
                Err(unavailable())
            }
            Fate::Error(error) => {
                spend(&mut world.faults.errors)?;
                world.provider.serve(request, Some(error))
            }
        };
        world.frontends[frontend] = self.scenario.follow_answer(&view, call, answer);
        Some(())
    }

    fn record(&self, world: &mut World, replica: usize, event: PaymentEvent) {
        if world.replicas[replica].accepts(event.clone().into()) {
            world.replicas[replica] = self.views.change(&world.replicas[replica], |knowledge| {
                knowledge.payment_events.insert(event);
            });
        }
    }

    fn act(&self, world: &mut World, deed: Deed, replica: usize) -> Option<()> {
        let view = world.replicas[replica].clone();
        match deed {
            Deed::CancelCopy => {
                require(world.catalog == Progress::default())?;
                world.catalog.is_copy_cancelled = true;
                self.read_catalog(world, replica)?;
            }
            Deed::Release => {
                require(world.catalog.state == Fulfilment::Placed && !world.catalog.is_released)?;
                world.catalog.is_released = true;
                self.read_catalog(world, replica)?;
            }
            Deed::AskForMovedCopy => {
                require(view.knowledge.progress.is_copy_cancelled && !world.is_moved_copy_due)?;
                require(!holds_payment_for_moved_copies(&view.order) || self.scenario.omits(Rule::RefundFirst))?;
                world.is_moved_copy_due = true;
            }
            Deed::CancelOrder => self.advance(world, replica, Fulfilment::Cancelled)?,
            Deed::Pack => {
                require(!view.order.is_waiting())?;
                require(!view.decisions.is_awaited || self.scenario.omits(Rule::PackPaid))?;
                self.review(world, replica);
                if !is_paid_back(&world.replicas[replica].order) {
                    self.advance(world, replica, Fulfilment::Packed)?;
                }
            }
            Deed::Ship => self.advance(world, replica, Fulfilment::Shipped)?,
            Deed::CreditReturn => {
                let before = view.knowledge.credited_copies;
                require(view.accepts(credited_return(before)))?;
                world.replicas[replica] = self.views.change(&view, |knowledge| knowledge.credited_copies += 1);
                world.credited_copies = world.credited_copies.max(before + 1);
            }
            Deed::ClearObstacle => {
                require(world.provider.unfinished_refunds.is_empty())?;
                self.record(world, replica, PaymentEvent::RefundResumed(view.decisions.obstacles.first()?.clone()));
            }
            Deed::RefundByHand => {
                require(is_safe_to_refund(world))?;
                self.refund_in_cash(world, replica)?;
                let view = world.replicas[replica].clone();
                world.replicas.fill(view);
            }
            Deed::RefundAtProvider => {
                let cents = view.decisions.refund_due_cents;
                require(cents > 0 && !view.decisions.obstacles.is_empty() && is_safe_to_refund(world))?;
                world.provider.pay_out(Payout { cents, state: RefundState::Succeeded })?;
            }
            Deed::RefundUnasked => {
                require(world.catalog.state == Fulfilment::Placed && world.provider.payouts.is_empty())?;
                let cents = world.provider.charged_cents();
                world.provider.pay_out(Payout { cents, state: RefundState::Pending })?;
                world.is_refunded_unasked = true;
            }
            Deed::RefundUnchecked => self.refund_in_cash(world, replica)?,
            Deed::Waive => {
                require(view.accepts(PaymentEvent::Waived.into()))?;
                self.record(world, replica, PaymentEvent::Waived);
            }
            Deed::TakeCash => {
                let cents = view.order.payment_due_cents();
                let skips_closing = self.scenario.omits(Rule::CloseBeforeCash) && view.order.is_paid_in_shop();
                require(world.till_cents == 0 && (view.accepts(cash_payment(cents)) || skips_closing))?;
                world.replicas[replica] = self.views.change(&view, |knowledge| knowledge.cash_payment = Some(cents));
                world.till_cents = cents;
            }
        }
        Some(())
    }

    /// Reviews the payment without a fault, if the order is open or has that task.
    pub(super) fn review(&self, world: &mut World, replica: usize) {
        let view = world.replicas[replica].clone();
        let is_due = review::due_ms(&view.order).is_some() || !view.order.fulfilment().next().is_empty();
        if self.scenario.has_reviews && !self.scenario.omits(Rule::Review) && is_due {
            for event in review::news(&view.order, &world.provider.refunds(), &[]) {
                self.record(world, replica, event);
            }
        }
    }

    /// Staff pay cash at most once.
    fn refund_in_cash(&self, world: &mut World, replica: usize) -> Option<()> {
        let view = &world.replicas[replica];
        let cents = view.decisions.refund_due_cents;
        require(world.cash_cents == 0 && cents > 0)?;
        let refund = (view.order.bookings().len(), cents);
        require(view.accepts(cash_refund(refund)))?;
        world.replicas[replica] = self.views.change(view, |knowledge| knowledge.cash_refund = Some(refund));
        world.cash_cents = cents;
        Some(())
    }

    fn advance(&self, world: &mut World, replica: usize, to: Fulfilment) -> Option<()> {
        require(world.catalog.state.next().contains(&to))?;
        world.catalog.state = to;
        self.read_catalog(world, replica)
    }

    fn read_catalog(&self, world: &mut World, replica: usize) -> Option<()> {
        let progress = world.catalog;
        require(world.replicas[replica].knowledge.progress != progress)?;
        world.replicas[replica] =
            self.views.change(&world.replicas[replica], |knowledge| knowledge.progress = progress);
        Some(())
    }
}

/// Whether nothing is under way, the replicas agree, and the order shows all refunds that the provider has.
fn is_safe_to_refund(world: &World) -> bool {
    let view = &world.replicas[0];
    world.is_quiet()
        && world.replicas.iter().all(|other| other == view)
        && review::news(&view.order, &world.provider.refunds(), &[]).is_empty()
}

fn require(condition: bool) -> Option<()> {
    condition.then_some(())
}

fn spend(budget: &mut u8) -> Option<()> {
    *budget = budget.checked_sub(1)?;
    Some(())
}
