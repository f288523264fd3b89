//! What must hold in every state, and the situations that a run must reach.
//!
//! Orders are judged by all that was ever recorded about them, so books that have left the shop count even if no replica knows.

use super::model::Model;
use super::sales::BALANCE;
use super::scenario::{Deed, Scenario, Tier};
use super::views::OrderView;
use super::world::World;
use domain::Fulfilment;
use domain::balance::{BalanceRefusal, DrawTotals};
use domain::order::Order;
use order_rules::balances::checkout_refusal;
use stateright::Property;
use std::sync::Arc;

/// What shipped and open orders rely on, less their refunds, is at most the card's value, or the code's one use.
pub const SPENT_ONCE: &str = "nothing is spent twice";
pub const ONE_DISCOUNT: &str = "a single-use code serves at most one shipped order";
/// What is left and what orders rely on are together at most what there was.
pub const NO_NEW_MONEY: &str = "no money or use is created";
/// The catalogs return to an open or shipped order only what it does not need.
pub const NO_EXCESS_REFUND: &str = "no more is returned than is owed";
/// No order replica has a paid order cancelled because a part of its payment has gone back to the card.
pub const REFUND_KEEPS_ORDER: &str = "a partial refund does not cancel its order";
/// Once the faults end, all work ends.
pub const REST: &str = "the orders come to rest";
/// At rest, the balance has lost exactly what the open and shipped orders show, and none of them has more than its price.
pub const EVEN: &str = "at rest, no money or use is stuck";
/// At rest, a cancelled order keeps nothing, by its own events and at the catalogs.
pub const CANCELLED_RETURNED: &str = "at rest, a cancelled order has given everything back";

type Condition = fn(&Model, &World) -> bool;

pub(super) fn for_scenario(scenario: &Scenario) -> Vec<Property<Model>> {
    let invariants: [(&str, Condition); 8] = [
        (SPENT_ONCE, |model, world| reliance(model, world) <= model.scenario.limit()),
        (ONE_DISCOUNT, |model, world| {
            let has_discount = |order: &Order| is_shipped(order) && !order.checkout_draws().is_empty();
            !model.scenario.is_code || orders(model, world).filter(|view| has_discount(&view.order)).count() <= 1
        }),
        (NO_NEW_MONEY, |model, world| {
            let limit = model.scenario.limit();
            limit.saturating_sub(used(model, world)) + reliance(model, world) <= limit
        }),
        (NO_EXCESS_REFUND, are_returns_owed),
        (REFUND_KEEPS_ORDER, |model, world| !is_cancelling_refunded_order(model, world)),
        // Every state leads to one without attempts, because each of them can fail.
        (REST, |model, world| !world.attempts.is_empty() || model.rest(world).is_some()),
        (EVEN, |model, world| holds_at_rest(model, world, is_even)),
        (CANCELLED_RETURNED, |model, world| holds_at_rest(model, world, have_cancelled_orders_returned)),
    ];
    let always = invariants.into_iter().map(|(name, condition)| Property::always(name, condition));
    always.chain(situations(scenario)).collect()
}

fn situations(scenario: &Scenario) -> impl Iterator<Item = Property<Model>> + use<> {
    let has_deed = |deed| scenario.deeds.iter().any(|deeds| deeds.contains(&deed));
    let is_race = scenario.orders.len() > 1 && has_deed(Deed::Cancel);
    let has_sale_without_draw = matches!(scenario.orders[0], [_, 0]);
    let situations: [(bool, &str, Condition); 8] = [
        (has_deed(Deed::Ship), "an order is shipped with its draw", |model, world| {
            orders(model, world).any(|view| is_shipped(&view.order) && recorded_totals(&view.order).taken > 0)
        }),
        (is_race, "what one order has returned is spent by another", |model, world| {
            let taken: u64 = orders(model, world).map(|view| recorded_totals(&view.order).taken).sum();
            taken > model.scenario.limit()
        }),
        (scenario.deciders > 1, "a draw is taken although its order has recorded a refusal", |model, world| {
            let is_refused = |order: &Order| order.all_draws().iter().any(|draw| order.refusal_of(*draw).is_some());
            orders(model, world)
                .any(|view| is_refused(&view.order) && stored_totals(model, world, &view.order).kept() > 0)
        }),
        (scenario.deciders > 1, "two catalogs overdraw the balance", |model, world| {
            used(model, world) > model.scenario.limit()
        }),
        (has_deed(Deed::ReturnCopy), "a shipped order is refunded in part", |model, world| {
            let is_partial = |totals: DrawTotals| totals.returned > 0 && totals.kept() > 0;
            orders(model, world).any(|view| is_shipped(&view.order) && is_partial(recorded_totals(&view.order)))
        }),
        (
            has_sale_without_draw && has_deed(Deed::Ship) && has_deed(Deed::Cancel),
            "one sale is cancelled and one shipped",
            |model, world| {
                let order = &model.views.order(world.history, 0).order;
                is_shipped(order) && order.advances.iter().any(|step| step.to == Fulfilment::Cancelled)
            },
        ),
        (scenario.lost_disk == Some(Tier::Catalog), "a catalog has lost a confirmed draw", |model, world| {
            let is_empty = |catalog| model.catalog(world, catalog).shelf.balances().draws.is_empty();
            world.lost_catalog.is_some_and(is_empty) && reliance(model, world) > 0
        }),
        (scenario.lost_disk == Some(Tier::Order), "all order replicas have lost a confirmed draw", |model, world| {
            let is_drawn = |facts| recorded_totals(&model.views.order(facts, 0).order).taken > 0;
            is_drawn(world.history) && !world.replicas.iter().copied().any(is_drawn)
        }),
    ];
    let possible = situations.into_iter().filter(|(is_possible, ..)| *is_possible);
    possible.map(|(_, name, condition)| Property::sometimes(name, condition))
}

fn orders(model: &Model, world: &World) -> impl Iterator<Item = Arc<OrderView>> {
    (0..model.scenario.orders.len()).map(|order| model.views.order(world.history, order))
}

fn is_shipped(order: &Order) -> bool {
    order.fulfilment() == Fulfilment::Shipped
}

fn is_cancelled(order: &Order) -> bool {
    order.fulfilment() == Fulfilment::Cancelled
}

/// The totals that an order's events show. No order in the model has draws with two keys.
fn recorded_totals(order: &Order) -> DrawTotals {
    order.all_draws().first().map_or_default(|draw| order.draw_totals(draw.key))
}

/// What all draws keep, by the entries of both catalogs.
fn used(model: &Model, world: &World) -> u64 {
    model.views.catalog(world.catalogs[0] | world.catalogs[1], 0).shelf.balances().balance(BALANCE).used
}

/// The totals of an order's draw, by the entries of both catalogs.
fn stored_totals(model: &Model, world: &World, order: &Order) -> DrawTotals {
    let view = model.views.catalog(world.catalogs[0] | world.catalogs[1], 0);
    let id = order.all_draws().first().map(|draw| draw.key.id(order.id));
    id.and_then(|id| view.shelf.balances().draws.get(&(BALANCE, id)).copied()).unwrap_or_default()
}

fn are_returns_owed(model: &Model, world: &World) -> bool {
    orders(model, world).filter(|view| !is_cancelled(&view.order)).all(|view| {
        let totals = stored_totals(model, world, &view.order);
        totals.returned <= totals.taken.saturating_sub(view.payable_cents)
    })
}

/// What the orders count on. Only the price limits it, not what they have returned: a refund that was not owed must not hide that
/// the books are unpaid. A packed order counts on a draw even if that was never confirmed.
fn reliance(model: &Model, world: &World) -> u64 {
    let amount = |(view, sales): (Arc<OrderView>, &&[u64])| {
        let confirmed = recorded_totals(&view.order).taken;
        let amount = match view.order.fulfilment() {
            Fulfilment::Cancelled => 0,
            Fulfilment::Placed => confirmed,
            Fulfilment::Packed | Fulfilment::Shipped => confirmed.max(sales.iter().copied().min().unwrap_or(0)),
        };
        amount.min(view.payable_cents)
    };
    orders(model, world).zip(model.scenario.orders).map(amount).sum()
}

fn is_cancelling_refunded_order(model: &Model, world: &World) -> bool {
    let is_refused_for_refund = |order: &Order| {
        order.fulfilment() == Fulfilment::Placed
            && matches!(checkout_refusal(order), Some((_, BalanceRefusal::Returned)))
    };
    orders(model, world).enumerate().any(|(index, view)| {
        !is_cancelled(&view.order)
            && view.order.has_checkout_draws()
            && world.replicas.iter().any(|facts| is_refused_for_refund(&model.views.order(*facts, index).order))
    })
}

/// At rest, orders are judged by what their replica shows, because that is what staff and customers see.
fn holds_at_rest(model: &Model, world: &World, condition: Condition) -> bool {
    !world.attempts.is_empty()
        || model.rest(world).is_none_or(|rest| condition(model, &World { history: rest.replicas[0], ..rest }))
}

fn is_even(model: &Model, world: &World) -> bool {
    let kept = |view: &OrderView| if is_cancelled(&view.order) { 0 } else { recorded_totals(&view.order).kept() };
    orders(model, world).all(|view| kept(&view) <= view.payable_cents)
        && orders(model, world).map(|view| kept(&view)).sum::<u64>() == used(model, world)
}

fn have_cancelled_orders_returned(model: &Model, world: &World) -> bool {
    let mut cancelled = orders(model, world).filter(|view| is_cancelled(&view.order));
    cancelled
        .all(|view| recorded_totals(&view.order).kept() == 0 && stored_totals(model, world, &view.order).kept() == 0)
}
