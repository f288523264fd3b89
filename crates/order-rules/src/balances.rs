//! Decides what an order needs from gift cards and limited codes, and when it issues a card. [`domain::balance`] has the protocol.
//!
//! A frontend does the [`next_step`], records the answer, and begins again. It may stop anywhere, its order may be outdated, and
//! others may work on the same order meanwhile. These rules make that safe:
//!
//! 1. An order relies on a draw only after the catalogs have confirmed it.
//! 2. A refund is a running total, so two frontends that make the same one make it once.
//! 3. A draw that may have been taken is returned only when its order is cancelled. Until then, another frontend may be about to
//!    record it as a payment.
//! 4. A cancelled order returns such a draw even if it was refused, because a second request for it may still be on its way.
//! 5. An order takes the draws of all its sales. If it is then overpaid, the ordinary refund puts that right.

use crate::events::with_event;
use crate::long_waits::is_later_order_due;
use crate::online_payment::{self, pending_cents};
use crate::step_obstacle::{StepObstacle, Warning, has_test_money, step_obstacle};
use domain::OrderNumber;
use domain::balance::BalanceId;
use domain::balance::{BalanceChange, BalanceRefusal, BalanceRequest, Purpose};
use domain::booking::Direction;
use domain::discount::DiscountName;
use domain::draw::{BalanceEvent, Draw, DrawKey, DrawKind};
use domain::event::{Disposal, EventKind, Return};
use domain::gift_card::{ARTICLE, CardKey, OrderCard};
use domain::order::Order;
use domain::{Fulfilment, OperatorName, Quantity};
use std::collections::BTreeSet;

/// A customer whose card is refused later than this after the order has left the checkout, and needs a mail.
const CHECKOUT_WAIT_MS: u64 = 15_000;

/// What a frontend does next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BalanceStep {
    /// Send [`take_request`], and record [`take_event`].
    Take(Draw),
    /// Send [`return_request`] with this running total, and record [`BalanceEvent::Returned`].
    Return(DrawKey, u64),
    /// Cancel an order whose draw was refused, or complete one for a card.
    Advance(Fulfilment),
    /// Open the card's balance, and record [`BalanceEvent::Issued`].
    Issue(OrderCard),
    /// Record [`BalanceEvent::Simulated`].
    Simulate,
    /// Block the order's cards, warn the orders that they have paid for, and record [`BalanceEvent::Blocked`].
    Block(usize),
    /// Take that back, as far as staff have not blocked the cards too, and record [`BalanceEvent::Unblocked`].
    Unblock(usize),
    /// Record [`BalanceEvent::PartCancelled`] in the order from which this one was split off, and then [`BalanceEvent::CancellationReported`].
    ReportCancellation { origin: OrderNumber, is_from_checkout: bool },
}

pub fn next_step(order: &Order) -> Option<BalanceStep> {
    draw_step(order).or_else(|| completion(order)).or_else(|| card_step(order)).or_else(|| report(order))
}

fn draw_step(order: &Order) -> Option<BalanceStep> {
    let draws = order.all_draws();
    if draws.is_empty() {
        return None;
    }
    if order.fulfilment() == Fulfilment::Cancelled {
        return release(order, &draws).or_else(|| undo(order)).or_else(|| refund(order));
    }
    if order.fulfilment() == Fulfilment::Placed && checkout_refusal(order).is_some() {
        return Some(BalanceStep::Advance(Fulfilment::Cancelled));
    }
    // Refunds wait for all answers, so that every frontend divides them among the cards in the same way.
    let open = draws.iter().find(|draw| is_open(order, **draw));
    open.map(|draw| BalanceStep::Take(*draw)).or_else(|| undo(order)).or_else(|| refund(order))
}

fn is_open(order: &Order, draw: Draw) -> bool {
    !order.is_drawn(draw) && order.refusal_of(draw).is_none()
}

/// Returns what a cancelled order holds without a booking: the use of its code, and draws that were never confirmed.
fn release(order: &Order, draws: &[Draw]) -> Option<BalanceStep> {
    let passes_discount_on = has_remaining_part(order) && order.has_checkout_draws();
    let is_due = |draw: &&Draw| match draw.kind {
        DrawKind::Card { .. } => !order.is_drawn(**draw),
        DrawKind::Use { .. } => !passes_discount_on,
    };
    let draw = draws.iter().filter(is_due).find(|draw| order.draw_totals(draw.key).returned < draw.amount())?;
    Some(BalanceStep::Return(draw.key, draw.amount()))
}

/// Whether an order that was split off from this one may still get its discount.
fn has_remaining_part(order: &Order) -> bool {
    let remains = |is_from_checkout| !order.has_balance_event(BalanceEvent::PartCancelled { is_from_checkout });
    let has_later_order = order.has_event(&EventKind::LaterOrderPlaced) || is_later_order_due(order);
    has_later_order && remains(true) || !order.split_lines().is_empty() && remains(false)
}

/// Only the first part of a split order holds the use of its code, so it has to learn when the others are cancelled.
fn report(order: &Order) -> Option<BalanceStep> {
    let origin = order.split_origin().filter(|_| order.fulfilment() == Fulfilment::Cancelled)?;
    let has_code = order.discount().is_some_and(|discount| matches!(discount.name, DiscountName::Code(_)));
    let is_due = has_code && !has_remaining_part(order) && !order.has_balance_event(BalanceEvent::CancellationReported);
    is_due
        .then_some(BalanceStep::ReportCancellation { origin: origin.number, is_from_checkout: origin.is_from_checkout })
}

fn undo(order: &Order) -> Option<BalanceStep> {
    order.balance_events().find_map(|event| {
        let BalanceEvent::Undone(key) = event else { return None };
        let totals = order.draw_totals(key);
        (totals.kept() > 0).then_some(BalanceStep::Return(key, totals.taken))
    })
}

/// Refunds the first card that has not got everything back.
fn refund(order: &Order) -> Option<BalanceStep> {
    let due_cents = Some(card_refund_cents(order)).filter(|cents| *cents > 0)?;
    let cards = order.all_draws().into_iter().filter(|draw| draw.ending().is_some());
    let (key, totals) =
        cards.map(|draw| (draw.key, order.draw_totals(draw.key))).find(|(_, totals)| totals.kept() > 0)?;
    Some(BalanceStep::Return(key, totals.returned + due_cents.min(totals.kept())))
}

/// The cents that are about to go back to gift cards. They come first, so that a card is never turned into cash.
pub fn card_refund_cents(order: &Order) -> u64 {
    match order.card_held_cents() {
        0 => 0,
        held_cents => held_cents.min(order.refund_due_cents().saturating_sub(pending_cents(order))),
    }
}

/// Whether a refund can be store credit. A test payment must not become a real card, nor a stolen payment pass from a bought card
/// to another one.
pub fn takes_store_credit(order: &Order) -> bool {
    order.holds_other_money() && !order.buys_gift_card() && !has_test_money(order)
}

/// The cents that a return would leave for store credit: what would be refunded for it, other than to gift cards.
pub fn store_credit_cents(order: &Order, copies: Return) -> u64 {
    let money_cents = |order: &Order| order.refund_due_cents() - card_refund_cents(order);
    money_cents(&with_event(order, EventKind::Returned(copies))).saturating_sub(money_cents(order))
}

/// Completes a paid order for a card. The catalog decides between that and a cancellation, so a refunded order never has a card.
fn completion(order: &Order) -> Option<BalanceStep> {
    if !order.buys_gift_card() || order.payment_due_cents() > 0 {
        return None;
    }
    let to = *order.fulfilment().next().first()?;
    let is_free = matches!(step_obstacle(order, to), None | Some(StepObstacle::Warning(Warning::TestPayment)));
    is_free.then_some(BalanceStep::Advance(to))
}

fn card_step(order: &Order) -> Option<BalanceStep> {
    if let Some(card) = order.cards().into_iter().find(|card| !is_ready(order, card.key)) {
        let is_specimen = card.key == CardKey::BOUGHT && has_test_money(order);
        return Some(if is_specimen { BalanceStep::Simulate } else { BalanceStep::Issue(card) });
    }
    cards_in_circulation(order).next().and_then(|_| blocking(order))
}

/// Keeps an order's cards blocked for as long as the money for them is missing.
fn blocking(order: &Order) -> Option<BalanceStep> {
    let round = current_round(order);
    match (has_money_for_cards(order), order.has_balance_event(BalanceEvent::Blocked(round))) {
        (false, false) => Some(BalanceStep::Block(round)),
        (true, true) => Some(BalanceStep::Unblock(round)),
        (true, false) | (false, true) => None,
    }
}

/// How often the order's cards have been unblocked.
fn current_round(order: &Order) -> usize {
    (0..usize::MAX).take_while(|round| order.has_balance_event(BalanceEvent::Unblocked(*round))).count()
}

/// The round in which the order's cards are blocked; `None` if they are not.
pub fn blocked_round(order: &Order) -> Option<usize> {
    Some(current_round(order)).filter(|round| order.has_balance_event(BalanceEvent::Blocked(*round)))
}

fn has_money_for_cards(order: &Order) -> bool {
    let has_chargeback = || order.valid_bookings(Direction::Refund).any(|one| order.is_chargeback(one.booking));
    // Store credit is among the refunds. A refund that the owner adds at the provider is a gift, as long as the payment covers it.
    let price_cents = if order.buys_gift_card() {
        order.first_total_cents()
    } else if has_chargeback() {
        order.payable_amounts().total_cents()
    } else {
        0
    };
    order.refunded_cents() + pending_cents(order) + price_cents <= order.paid_cents()
}

/// Whether the customer can be shown this card.
pub fn is_ready(order: &Order, key: CardKey) -> bool {
    order.has_balance_event(BalanceEvent::Issued(key)) || is_specimen(order, key)
}

pub fn is_specimen(order: &Order, key: CardKey) -> bool {
    key == CardKey::BOUGHT && order.has_balance_event(BalanceEvent::Simulated)
}

/// The cards that the order has issued, and not taken back.
pub fn cards_in_circulation(order: &Order) -> impl Iterator<Item = CardKey> {
    order.balance_events().filter_map(|event| match event {
        BalanceEvent::Issued(key) if !is_revoked(order, key) => Some(key),
        _ => None,
    })
}

pub fn is_revoked(order: &Order, key: CardKey) -> bool {
    order.has_balance_event(BalanceEvent::Revoked(key))
}

/// Whether a refund has gone to a lost card, so that the customer needs another one.
pub fn has_refund_to_blocked_card(order: &Order) -> bool {
    let is_unpaid = |key: DrawKey| unpaid_cards(order).any(|card| card == key.balance);
    order.balance_events().any(|event| matches!(event, BalanceEvent::ReturnedToBlocked(key) if !is_unpaid(key)))
}

/// The cards that have paid for this order, and whose own payment has gone back.
pub fn unpaid_cards(order: &Order) -> impl Iterator<Item = BalanceId> {
    order.balance_events().filter_map(|event| match event {
        BalanceEvent::CardUnpaid(card, round) if !order.has_balance_event(BalanceEvent::CardPaid(card, round)) => {
            Some(card)
        }
        _ => None,
    })
}

/// The cents that those cards have paid, and not got back.
pub fn unpaid_card_cents(order: &Order) -> u64 {
    let is_unpaid = |key: &DrawKey| unpaid_cards(order).any(|card| card == key.balance);
    let keys: BTreeSet<DrawKey> = order.all_draws().iter().map(|draw| draw.key).filter(is_unpaid).collect();
    keys.into_iter().map(|key| order.draw_totals(key).kept()).sum()
}

/// The return that refunds a bought card. Nothing goes back on a shelf.
pub fn card_return() -> Return {
    Return { disposal: Disposal::Kept, ..Return::for_shelf(ARTICLE, 0, Quantity::ONE) }
}

pub fn take_request(order: &Order, draw: Draw) -> BalanceRequest {
    let max_uses = match draw.kind {
        DrawKind::Card { .. } => None,
        DrawKind::Use { max_uses } => Some(max_uses),
    };
    let purpose = Purpose::Order(order.number);
    let change = BalanceChange::Take { draw: draw.key.id(order.id), total: draw.amount(), purpose, max_uses };
    let request = order.events.iter().find(|event| event.kind == BalanceEvent::Requested(draw).into());
    let by = request.map_or_default(|event| event.by.clone());
    BalanceRequest::new(vec![(draw.key.balance, change)], by)
}

pub const fn take_event(draw: Draw, refusal: Option<BalanceRefusal>) -> BalanceEvent {
    match refusal {
        None => BalanceEvent::Drawn(draw),
        Some(refusal) => BalanceEvent::Refused(draw, refusal),
    }
}

pub fn return_request(order: &Order, key: DrawKey, total: u64) -> BalanceRequest {
    let change = BalanceChange::Return { draw: key.id(order.id), total, purpose: Purpose::Order(order.number) };
    let cancelled_order = (order.fulfilment() == Fulfilment::Cancelled).then_some(order.id);
    BalanceRequest { cancelled_order, ..BalanceRequest::new(vec![(key.balance, change)], OperatorName::default()) }
}

/// Whether the order can't go on, because a card or a code of its checkout is not confirmed.
pub fn awaits_draws(order: &Order) -> bool {
    order.fulfilment() == Fulfilment::Placed && !order.has_checkout_draws()
}

/// Whether a card that staff have taken has yet to be confirmed or refused.
pub fn has_open_request(order: &Order) -> bool {
    let is_open_request = |event| matches!(event, BalanceEvent::Requested(draw) if is_open(order, draw));
    order.fulfilment() != Fulfilment::Cancelled && order.balance_events().any(is_open_request)
}

/// The draw of the checkout that was refused, and why.
pub fn checkout_refusal(order: &Order) -> Option<(Draw, BalanceRefusal)> {
    order.checkout_draws().iter().find_map(|draw| Some((*draw, order.refusal_of(*draw)?)))
}

/// Whether the refusal came when the customer was no longer at the checkout.
pub fn is_refused_late(order: &Order) -> bool {
    let refusal = checkout_refusal(order).map(|(draw, refusal)| EventKind::from(BalanceEvent::Refused(draw, refusal)));
    let event = order.events.iter().find(|event| Some(&event.kind) == refusal.as_ref());
    event.is_some_and(|event| order.created_ms + CHECKOUT_WAIT_MS < event.at_ms)
}

/// Whether a gift card can pay for this order after its checkout.
pub fn takes_card(order: &Order) -> bool {
    order.payment_due_cents() > 0
        && !order.buys_gift_card()
        && !awaits_draws(order)
        && !has_open_request(order)
        && (online_payment::takes_booking(order, Direction::Payment) || can_lower_online_payment(order))
}

/// Whether the provider has yet to be asked for the payment, or can be asked for less in a new round.
pub fn can_lower_online_payment(order: &Order) -> bool {
    let is_in_round = online_payment::is_awaited(order) && online_payment::rounds::apply_to(order);
    order.is_paid_online() && (order.is_payment_deferred() || is_in_round)
}

/// Whether the customer can enter a card on the order's page. The cards of a checkout pay only for its first order.
pub fn takes_customers_card(order: &Order) -> bool {
    order.split_origin().is_some() && order.fulfilment() == Fulfilment::Placed && takes_card(order)
}

/// Whether staff can give a card back what they have taken from it. The shop can't have refunded more than it then got.
pub fn is_undoable(order: &Order, key: DrawKey) -> bool {
    let kept_cents = order.draw_totals(key).kept();
    let is_valid = key.form != 0 && !order.has_balance_event(BalanceEvent::Undone(key));
    // A payment page that was closed or lowered for the card can't ask for more again.
    let has_changed_page = online_payment::rounds::apply_to(order)
        && order.terms.as_ref().is_some_and(|terms| terms.payment.is_online())
        && order.charges().is_empty()
        && !order.is_paid_in_shop();
    is_valid && !has_changed_page && kept_cents > 0 && order.refunded_cents() + kept_cents <= order.paid_cents()
}

/// Whether an order accepts this event. What the catalogs have done is a fact, whatever has become of the order.
pub(crate) fn accepts(order: &Order, event: BalanceEvent) -> bool {
    match event {
        BalanceEvent::Requested(draw) => {
            let is_new = draw.key.form != 0 && order.all_draws().iter().all(|other| other.key != draw.key);
            is_new && takes_card(order) && (1..=order.payment_due_cents()).contains(&draw.cents())
        }
        BalanceEvent::Undone(key) => is_undoable(order, key),
        BalanceEvent::Drawn(_)
        | BalanceEvent::Refused(..)
        | BalanceEvent::Returned(..)
        | BalanceEvent::Issued(_)
        | BalanceEvent::Simulated
        | BalanceEvent::Revoked(_)
        | BalanceEvent::ReturnedToBlocked(_)
        | BalanceEvent::Blocked(_)
        | BalanceEvent::CardUnpaid(..)
        | BalanceEvent::CardPaid(..)
        | BalanceEvent::PartCancelled { .. }
        | BalanceEvent::CancellationReported
        | BalanceEvent::Unblocked(_) => true,
    }
}
