//! Fulfilment of an order: which of two sales counts, and which replica may advance the order.
//!
//! Only the replica that made the valid sale decides, so an order is never both shipped and cancelled. Two sales of one order
//! exist only if replicas could not communicate. Then both may have taken steps. A shipped sale is the valid one, because its
//! books have left the shop. Otherwise a cancellation ends the order. Otherwise a sale that waits for no book is valid, and
//! among equals that of the smaller actor. Each actor cancels its own sales that are not valid, so every copy that was sold is one
//! that leaves the shop, and all others are in stock.

use crate::waiting::held_line;
use crate::{KnownSale, Op, Reference, Shelf};
use domain::fulfilment::{Remainder, open_line};
use domain::sale::SoldLine;
use domain::{Fulfilment, FulfilmentStep, ItemId, OrderId};
use journal::ActorId;
use std::collections::BTreeSet;

/// Why an order is not advanced here. Nothing has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AdvanceError {
    /// This replica knows no sale of it.
    #[error("this replica has no record of a sale for this order")]
    Unknown,
    /// Another actor made the valid sale, and decides.
    #[error("another replica sold this order")]
    DecidedBy(ActorId),
    /// The release may be in a journal that this replica has not read yet.
    #[error("as far as this replica knows, this order is still waiting for books")]
    NotReleased,
    /// The catalog of another sale may have booked the same delivery.
    #[error("this order has several sales, so all journals have to be read first")]
    SeveralSales,
    #[error("this delivery has already been recorded with a different number of copies")]
    OtherDelivery,
    /// The order can't take this step from its current state.
    #[error("an order that is {now} can't be marked as {to}")]
    NoSuchStep {
        /// Its current state.
        now: Fulfilment,
        /// The requested state.
        to: Fulfilment,
    },
}

impl Shelf {
    /// All steps of `order`, by their journal entries.
    pub fn advances(&self, order: OrderId) -> Vec<FulfilmentStep> {
        self.steps(order).copied().collect()
    }

    pub(crate) fn steps(&self, order: OrderId) -> impl Iterator<Item = &FulfilmentStep> {
        self.advances.get(&order).into_iter().flatten()
    }

    /// The step of any actor that leaves the fewest copies of this line.
    fn cancellation(&self, order: OrderId, item: ItemId) -> Option<&FulfilmentStep> {
        self.steps(order).filter(|step| step.cancelled_line == Some(item)).min_by_key(|step| step.remaining)
    }

    pub(crate) fn open_lines<'a>(&'a self, stored: &'a KnownSale) -> impl Iterator<Item = SoldLine> {
        stored.sale.lines.iter().filter_map(|line| open_line(line, self.steps(stored.sale.order)))
    }

    /// The current state of `order`.
    pub fn fulfilment(&self, order: OrderId) -> Fulfilment {
        domain::fulfilment::reached(&self.advances(order))
    }

    /// Whether `actor` has shipped `order`.
    fn shipped_by(&self, order: OrderId, actor: ActorId) -> bool {
        self.steps(order).any(|step| step.at.actor == actor && step.to == Fulfilment::Shipped)
    }

    /// The sales of `order` that are not cancelled; the valid one first.
    pub(crate) fn live_sales(&self, order: OrderId) -> Vec<&KnownSale> {
        let mut live: Vec<&KnownSale> = self.sales.get(&order).into_iter().flatten().filter(|sale| sale.live).collect();
        live.sort_by_key(|sale| (!self.shipped_by(order, sale.at.actor), !self.is_complete(sale), sale.at));
        live
    }

    /// Returns the sale that answers a repeated purchase of `order`: the valid one, or the cancelled one of a cancelled order,
    /// which is not sold again.
    pub fn sale_for_replay(&self, order: OrderId) -> Option<&KnownSale> {
        let cancelled = || {
            let sales = self.sales.get(&order).filter(|_| self.fulfilment(order) == Fulfilment::Cancelled)?;
            sales.iter().min_by_key(|sale| sale.at)
        };
        self.live_sales(order).first().copied().or_else(cancelled)
    }

    /// Returns the entries that cancel this replica's invalid sales of `orders`, and the copies that other replicas cancelled.
    ///
    /// This needs no message: both sides see all entries sooner or later, and decide the same.
    pub fn voids(&self, orders: impl IntoIterator<Item = OrderId>) -> Vec<Op> {
        let entries = |order| {
            if self.is_invalid(order, self.me) {
                vec![Op::Void { order }]
            } else {
                self.follow_line_cancellations(order)
            }
        };
        orders.into_iter().flat_map(entries).collect()
    }

    /// Whether `actor` has a sale of `order` that it has to take back.
    fn is_invalid(&self, order: OrderId, actor: ActorId) -> bool {
        let live = self.live_sales(order);
        let Some(own) = live.iter().find(|sale| sale.at.actor == actor) else { return false };
        let stands = live.first().is_some_and(|sale| sale.at.actor == actor);
        let cancelled = || self.steps(order).any(|step| step.to == Fulfilment::Cancelled);
        if self.shipped_by(order, actor) {
            // If both replicas shipped, two parcels have left the shop. At the counter, a retry has repeated one handover.
            let is_at_counter = own.sale.buyer.is_at_counter() && own.sale.terms.is_none();
            let is_repeated = |line: &SoldLine| {
                live[0].sale.lines.iter().any(|other| (other.item, other.quantity) == (line.item, line.quantity))
            };
            return !stands && is_at_counter && own.sale.lines.iter().all(is_repeated);
        }
        !stands || cancelled()
    }

    fn has_packed(&self, order: OrderId, actor: ActorId) -> bool {
        self.steps(order).any(|step| step.at.actor == actor && step.to != Fulfilment::Placed)
    }

    /// The references under which units of a retired actor's sale may have returned to the stock.
    pub fn return_references(&self, order: OrderId, actor: ActorId) -> BTreeSet<String> {
        let is_valid = self.live_sales(order).first().is_some_and(|sale| sale.at.actor == actor);
        let whole_lines = self.lines_of_retired(order, actor).into_iter().map(|line| (line.item, 0));
        let reductions = self.steps(order).filter_map(|step| Some((step.cancelled_line?, step.remaining)));
        let mut references = BTreeSet::new();
        for (item, remaining) in whole_lines.chain(reductions) {
            references.insert(second_sale_reference(order, item, actor, remaining));
            references.extend(is_valid.then(|| cancellation_reference(order, item, remaining)));
        }
        references
    }

    /// Returns the additions that stand in for the [`voids`](Self::voids) of a retired actor, each with its reference. The shelf
    /// needs the stored ones of the [`return_references`](Self::return_references).
    pub fn unreturned_units(&self, order: OrderId, actor: ActorId) -> Vec<(String, Reference)> {
        let names = self.return_references(order, actor);
        let addition = |SoldLine { item, quantity, .. }| {
            let remaining = if self.is_invalid(order, actor) {
                0
            } else {
                self.cancellation(order, item).filter(|_| !self.has_packed(order, actor))?.remaining
            };
            let earlier = names.iter().filter_map(|name| self.references.get(name)).filter(|one| one.item == item);
            let delta = i64::from(quantity.units()) - i64::from(remaining) - earlier.map(|one| one.delta).sum::<i64>();
            (delta > 0).then(|| (second_sale_reference(order, item, actor, remaining), Reference { item, delta }))
        };
        self.lines_of_retired(order, actor).into_iter().filter_map(addition).collect()
    }

    /// Like [`Self::sold_lines`], with the copies that others have filled in place of the actor.
    fn lines_of_retired(&self, order: OrderId, actor: ActorId) -> Vec<SoldLine> {
        let Some(sale) = self.live_sale_of(order, actor) else { return Vec::new() };
        self.uncancelled_lines(sale).filter_map(|line| held_line(sale, line, self.steps(order))).collect()
    }

    /// Cancels the copies of the own sale that were cancelled in another sale of the order. Books that are packed here stay
    /// sold.
    fn follow_line_cancellations(&self, order: OrderId) -> Vec<Op> {
        if self.has_packed(order, self.me) {
            return Vec::new();
        }
        let follow = |SoldLine { item, quantity, .. }| {
            let FulfilmentStep { remaining, at_ms, .. } = *self.cancellation(order, item)?;
            (remaining < quantity.units()).then_some(Op::CancelLine { order, item, remaining, at_ms })
        };
        self.live_sale_of(order, self.me)
            .into_iter()
            .flat_map(|sale| self.uncancelled_lines(sale))
            .filter_map(follow)
            .collect()
    }

    /// Advances `order`. The returned entries have to be written next; there are none if it took the step before.
    ///
    /// `from` is the order's state as the caller knows it, because the last steps of a retired actor may be in orders only.
    /// `instead_of` is a retired actor for whose sales this replica decides; units of a cancelled order are then added here.
    /// `now_ms` is Unix milliseconds, and only shown to people.
    pub fn advance(
        &self,
        order: OrderId,
        (from, to): (Fulfilment, Fulfilment),
        instead_of: Option<ActorId>,
        now_ms: u64,
    ) -> Result<Vec<Op>, AdvanceError> {
        let stands = self.sale_for_replay(order).ok_or(AdvanceError::Unknown)?;
        let now = self.fulfilment(order).max(from);
        if now == to {
            return Ok(Vec::new());
        }
        let seller = self.decider(stands, instead_of)?;
        if !now.next().contains(&to) {
            return Err(AdvanceError::NoSuchStep { now, to });
        }
        if to != Fulfilment::Cancelled && !self.is_complete(stands) {
            return Err(AdvanceError::NotReleased);
        }
        let mut ops = vec![Op::Advance { order, to, at_ms: now_ms, provenance: None }];
        if to == Fulfilment::Cancelled && seller != self.me {
            ops.extend(self.open_lines(stands).filter_map(|line| self.mint_cancelled(stands, line, 0)));
        }
        Ok(ops)
    }

    /// Reduces lines of an order that is not packed yet, and cancels the order itself if no copy remains. Lines that were
    /// reduced as far before need no entry. The other arguments are those of [`advance`](Self::advance).
    pub fn cancel_lines(
        &self,
        order: OrderId,
        (from, remainders): (Fulfilment, &[Remainder]),
        instead_of: Option<ActorId>,
        now_ms: u64,
    ) -> Result<Vec<Op>, AdvanceError> {
        let stands = self.sale_for_replay(order).ok_or(AdvanceError::Unknown)?;
        let (now, to) = (self.fulfilment(order).max(from), Fulfilment::Cancelled);
        let reduction = |line: SoldLine| {
            let remaining = Remainder::smallest(remainders, line.item)?;
            (remaining < line.quantity.units()).then_some((line, remaining))
        };
        let chosen: Vec<(SoldLine, u32)> = self.open_lines(stands).filter_map(reduction).collect();
        if now == to || chosen.is_empty() {
            return Ok(Vec::new());
        }
        let seller = self.decider(stands, instead_of)?;
        if now != Fulfilment::Placed {
            return Err(AdvanceError::NoSuchStep { now, to });
        }
        if self.open_lines(stands).all(|line| Remainder::smallest(remainders, line.item) == Some(0)) {
            return self.advance(order, (from, to), instead_of, now_ms);
        }
        let cancellations =
            chosen.iter().map(|&(line, remaining)| Op::CancelLine { order, item: line.item, remaining, at_ms: now_ms });
        let mints = chosen
            .iter()
            .filter(|_| seller != self.me)
            .filter_map(|(line, remaining)| self.mint_cancelled(stands, *line, *remaining));
        Ok(cancellations.chain(mints).collect())
    }

    /// Returns the seller, if this replica decides for it.
    pub(crate) fn decider(&self, sale: &KnownSale, instead_of: Option<ActorId>) -> Result<ActorId, AdvanceError> {
        let seller = sale.at.actor;
        if seller == self.me || Some(seller) == instead_of { Ok(seller) } else { Err(AdvanceError::DecidedBy(seller)) }
    }

    /// Adds the units that a retired actor's sale holds of a line, except for the `remaining` ones.
    pub(crate) fn mint_cancelled(&self, sale: &KnownSale, line: SoldLine, remaining: u32) -> Option<Op> {
        let reference = cancellation_reference(sale.sale.order, line.item, remaining);
        let n = self.held_units(sale, line).saturating_sub(remaining).into();
        (n > 0).then_some(Op::Mint { item: line.item, n, reference, provenance: None })
    }
}

fn cancellation_reference(order: OrderId, item: ItemId, remaining: u32) -> String {
    with_remainder(format!("cancelled-{order}-{item}"), remaining)
}

fn second_sale_reference(order: OrderId, item: ItemId, actor: ActorId, remaining: u32) -> String {
    with_remainder(format!("sold-twice-{order}-{item}-{actor}"), remaining)
}

fn with_remainder(reference: String, remaining: u32) -> String {
    if remaining == 0 { reference } else { format!("{reference}-to-{remaining}") }
}
