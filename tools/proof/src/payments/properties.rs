//! What must hold in every state, by the provider's records, and the situations that a run must reach.

use super::action::Deed;
use super::frontend::Frontend;
use super::model::Model;
use super::provider::{Outcome, PageParameters, PageState};
use super::scenario::{Sale, Scenario, Start};
use super::world::World;
use domain::Fulfilment;
use domain::online_payment::provider::RefundState;
use domain::online_payment::{Obstacle, PaymentEvent};
use order_rules::online_payment::pending_cents;
use order_rules::tasks::ToDo;
use stateright::Property;

/// The provider takes money at most once.
pub const ONE_CHARGE: &str = "an order is charged at most once";
pub const ONE_PAYABLE: &str = "at most one session is open or paid";
/// An order that was cancelled as overdue, or says so, has no session that is paid or open.
pub const LAPSED_UNPAID: &str = "a lapsed order is neither paid nor payable";
/// The catalog packs and ships only an order that is paid, and the owner has not refunded before.
pub const PACKED_PAID: &str = "no order is packed unpaid";
/// A customer who has paid in the shop has not paid online, and can't any more.
pub const PAID_ONCE: &str = "no order is paid both online and in the shop";
/// From when a second order asks for a moved copy, the first one has no money for that copy, and gets none.
pub const MOVED_COPY_PAID_ONCE: &str = "a copy that is paid for and not refunded is not charged again";
/// Refunds, in cash too, leave the shop what the order is worth at its lowest price.
pub const NO_EXCESS_REFUND: &str = "no more is refunded than is owed";
/// No order shows money as paid back that the provider still holds.
pub const PENDING_UNPAID: &str = "a pending refund is not booked";
/// Once the faults end, the customer can't pay a cancelled order, even before its deadline.
pub const CANCELLED_CLOSED: &str = "the page of a cancelled order gets closed";
/// Once the faults end, all tasks end.
pub const REST: &str = "the order comes to rest";
/// At rest, the shop has what the order is worth, and the order shows the provider's amounts. If a second sale has raised
/// the price, the order is on the list of uneven payments instead.
pub const EVEN: &str = "at rest, charged minus refunded is payable";
/// The model keeps events as a set, which is right only if this holds.
pub const EVENT_ORDER: &str = "the order and repetition of events decide nothing";

type Condition = fn(&Model, &World) -> bool;

pub(super) fn for_scenario(scenario: &Scenario) -> Vec<Property<Model>> {
    let invariants: [(&str, Condition); 12] = [
        (MOVED_COPY_PAID_ONCE, |model, world| {
            let held_cents = world.provider.charged_cents().saturating_sub(world.refunded_cents());
            !world.is_moved_copy_due || held_cents <= world.payable_cents(model.scenario.first_sale)
        }),
        (PAID_ONCE, |_, world| world.till_cents == 0 || world.provider.charged_cents() == 0 && !is_offered(world)),
        (ONE_PAYABLE, |_, world| {
            world.provider.pages.iter().filter(|page| page.state != PageState::Expired).count() <= 1
        }),
        (PENDING_UNPAID, |_, world| {
            let sent = world.provider.payouts.iter().filter(|payout| payout.state != RefundState::Pending);
            let sent_cents = world.cash_cents + sent.map(|payout| payout.cents).sum::<u64>();
            world.replicas.iter().all(|view| view.order.refunded_cents() <= sent_cents)
        }),
        (ONE_CHARGE, |_, world| world.provider.count_pages(PageState::Paid) <= 1),
        (LAPSED_UNPAID, |_, world| is_lapse_final(world)),
        (PACKED_PAID, |_, world| {
            !is_packed(world) || world.provider.charged_cents() + world.till_cents > 0 && !world.is_given_back()
        }),
        (NO_EXCESS_REFUND, are_refunds_owed),
        (CANCELLED_CLOSED, |model, world| {
            !world.is_quiet() || !is_cancelled(world) || !is_offered(&model.recover(world))
        }),
        (REST, |model, world| !world.is_quiet() || model.rest(world).is_some()),
        (EVEN, |model, world| !world.is_quiet() || model.rest(world).is_none_or(|rest| is_even(&rest))),
        (EVENT_ORDER, |_, world| world.replicas.iter().all(|view| view.ignores_event_order)),
    ];
    let invariants = invariants.into_iter().map(|(name, condition)| Property::always(name, condition));
    let goals = payment_goals(scenario).into_iter().chain(refund_goals(scenario));
    let goals = goals.filter(|(applies, ..)| *applies).map(|(_, name, condition)| Property::sometimes(name, condition));
    invariants.chain(goals).collect()
}

/// Situations until the payment, each with whether the scenario must reach it.
fn payment_goals(scenario: &Scenario) -> [(bool, &'static str, Condition); 14] {
    let is_unpaid = scenario.start == Start::Placed;
    let can = |deed| scenario.deeds.contains(&deed);
    let has_errors = scenario.faults.errors > 0;
    [
        (
            scenario.frontends > 1,
            "frontends call with different orders",
            |_, world| matches!(&world.frontends[..], [Frontend::Calling(one, _), Frontend::Calling(other, _), ..] if one != other),
        ),
        (is_unpaid, "an order lapses after its page expired", |_, world| {
            world.has_lapsed && !world.provider.pages.is_empty()
        }),
        (scenario.first_sale.has_rounds, "the second round is paid", |_, world| {
            world.provider.pages.get(1).is_some_and(|page| page.state == PageState::Paid)
        }),
        (can(Deed::Release), "a preorder is paid before its release", |_, world| {
            world.provider.charged_cents() > 0 && !world.catalog.is_released
        }),
        (can(Deed::AskForMovedCopy), "a moved copy is asked for after its refund", |_, world| {
            world.is_moved_copy_due && world.provider.refunded_cents() > 0
        }),
        (can(Deed::TakeCash), "an order is paid in the shop, and packed", |_, world| {
            world.till_cents > 0 && is_packed(world)
        }),
        (can(Deed::Waive), "the customer pays online while the page is being closed", |_, world| {
            world.provider.charged_cents() > 0 && world.replicas.iter().any(|view| view.order.is_paid_in_shop())
        }),
        (is_unpaid, "an order lapses without a page", |_, world| world.has_lapsed && world.provider.pages.is_empty()),
        (is_unpaid, "the customer can pay in the last moment", |_, world| {
            world.provider.pages.iter().any(|page| page.is_offered && page.expires_ms < world.provider.now_ms)
        }),
        (is_unpaid && can(Deed::CancelOrder), "the customer can pay after cancelling", |_, world| {
            is_cancelled(world) && is_offered(world)
        }),
        (is_unpaid && has_errors, "a search finds the session behind a stored error", |_, world| {
            matches!(world.provider.session_keys.values().next(), Some((_, Outcome::ServerError))) && is_offered(world)
        }),
        (is_unpaid && scenario.faults.late_requests > 0, "a request is under way after the lapse", |_, world| {
            world.has_lapsed && !world.late_requests.is_empty()
        }),
        (
            can(Deed::Pack) && scenario.faults.lost_disks > 0,
            "all records of a packed order's charge are lost",
            |_, world| is_packed(world) && world.replicas.iter().all(|view| view.order.charges().is_empty()),
        ),
        (scenario.second_sale.is_some(), "the second sale gets the charge of the first", |_, world| {
            let is_first = |(page, _): (PageParameters, Outcome)| page.expires_ms == Some(Sale::FIRST.deadline_ms());
            world.provider.session_keys.values().copied().any(is_first)
                && world
                    .replicas
                    .iter()
                    .any(|view| view.knowledge.sale != Sale::FIRST && !view.order.charges().is_empty())
        }),
    ]
}

/// Situations of refunds, each with whether the scenario must reach it.
fn refund_goals(scenario: &Scenario) -> [(bool, &'static str, Condition); 7] {
    let can = |deed| scenario.deeds.contains(&deed);
    let has_obstacles = can(Deed::ClearObstacle) && scenario.faults.errors > 0;
    let has_two_refunds = can(Deed::CreditReturn) || can(Deed::CancelCopy) && can(Deed::CancelOrder);
    [
        (can(Deed::CancelOrder) || can(Deed::CreditReturn), "everything is refunded", |_, world| {
            world.provider.charged_cents() > 0 && world.provider.refunded_cents() == world.provider.charged_cents()
        }),
        (has_two_refunds, "the provider makes two refunds", |_, world| {
            world.provider.payouts.iter().filter(|payout| payout.state == RefundState::Succeeded).count() == 2
        }),
        (has_obstacles, "a refund follows a failed one", |_, world| {
            is_refunded_after(world, |obstacle| matches!(obstacle, Obstacle::Failure(_)))
        }),
        (has_obstacles, "a refund follows a refusal", |_, world| {
            is_refunded_after(world, |obstacle| matches!(obstacle, Obstacle::Refusal { .. }))
        }),
        (has_obstacles, "a refund follows a stored error", |_, world| {
            is_refunded_after(world, |obstacle| matches!(obstacle, Obstacle::Doubt(_)))
        }),
        (scenario.has_reviews, "an order has a pending refund", |_, world| {
            world.replicas.iter().any(|view| pending_cents(&view.order) > 0)
        }),
        (can(Deed::RefundByHand), "staff refund in cash", |_, world| world.cash_cents > 0),
    ]
}

fn is_packed(world: &World) -> bool {
    matches!(world.catalog.state, Fulfilment::Packed | Fulfilment::Shipped)
}

fn is_cancelled(world: &World) -> bool {
    world.catalog.state == Fulfilment::Cancelled
}

fn is_offered(world: &World) -> bool {
    world.provider.pages.iter().any(|page| page.is_offered)
}

fn is_lapse_final(world: &World) -> bool {
    let has_lapsed = world.has_lapsed || world.replicas.iter().any(|view| view.has_lapsed);
    !has_lapsed || world.provider.count_pages(PageState::Expired) == world.provider.pages.len()
}

fn are_refunds_owed(model: &Model, world: &World) -> bool {
    let payable_cents = model.scenario.sales().map(|sale| world.payable_cents(sale)).min().unwrap_or_default();
    world.refunded_cents() <= world.provider.charged_cents().saturating_sub(payable_cents)
}

fn is_even(world: &World) -> bool {
    let view = &world.replicas[0];
    let sale = view.knowledge.sale;
    let charged_cents = world.provider.charged_cents() + world.till_cents;
    let refunded_cents = world.refunded_cents();
    let is_recorded = view.order.paid_cents() == charged_cents && view.order.refunded_cents() == refunded_cents;
    let is_listed = sale.copy_cents > Sale::FIRST.copy_cents && ToDo::UnevenPayment.applies_to(&view.order);
    // Staff settle an order that is paid in the shop: they take its money, or pay it back if a replica has let the order lapse.
    let is_for_staff = [ToDo::AdvancePayment, ToDo::Refund].iter().any(|to_do| to_do.applies_to(&view.order));
    let is_listed = is_listed || view.order.is_paid_in_shop() && is_for_staff;
    is_recorded && (charged_cents == refunded_cents + world.payable_cents(sale) || is_listed)
}

/// Whether staff have cleared such an obstacle, and the provider has paid money back.
fn is_refunded_after(world: &World, is_kind: fn(&Obstacle) -> bool) -> bool {
    let mut events = world.replicas[0].knowledge.payment_events.iter();
    world.provider.refunded_cents() > 0
        && events.any(|event| matches!(event, PaymentEvent::RefundResumed(obstacle) if is_kind(obstacle)))
}
