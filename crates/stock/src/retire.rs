//! Taking over the units of an actor that will never write again: its disk is lost, or its replica was removed.
//!
//! Only an operator can know that. If the actor is alive after all, it may sell units that were taken over, until it reads of
//! its retirement. The excess is limited to those units, and every replica reports entries after the end ([`journal::Held`]).

use crate::lost_steps::{is_cancelled, kept_line, own_reductions, repeat_step};
use crate::{KnownSale, Op, Shelf};
use domain::fulfilment::{open_line, reached};
use domain::sale::{RecordedSale, SoldLine};
use domain::waiting::Release;
use domain::{Fulfilment, FulfilmentStep, ItemId};
use journal::ActorId;
use std::collections::BTreeSet;

/// The start of the reference of units that an adopted sale needed, because their delivery is in no journal.
pub const LOST_DELIVERY_PREFIX: &str = "lost-delivery-";

/// Why units can't be taken over: this replica lacks entries about them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConservationError {
    /// Its known entries sell or give more units than it had.
    #[error(
        "item {item}: the actor sold or transferred {short} more units than it is known to have had; this replica is \
         missing a transfer to it"
    )]
    Overdrawn {
        item: ItemId,
        /// The number of missing units.
        short: u64,
    },
    /// An order contains a sale that needs more units than are left.
    #[error("item {item}: a confirmed order needs {required} units, but only {held} are left to take over")]
    Oversold {
        item: ItemId,
        /// The number of units in that sale.
        required: u64,
        /// The number of units that the retired actors and this replica have left.
        held: u64,
    },
}

impl Shelf {
    /// Takes over all units of `item` that `from` has left; `None` if there are none.
    pub fn inherit(&self, item: ItemId, from: ActorId) -> Result<Option<Op>, ConservationError> {
        let Some(book) = self.book(item) else { return Ok(None) };
        let rights = book.accounts.get(&from).map_or(0, crate::Account::rights);
        if rights < 0 {
            let short = u64::try_from(-rights).unwrap_or(u64::MAX);
            return Err(ConservationError::Overdrawn { item, short });
        }
        let units = u64::try_from(rights).unwrap_or(u64::MAX);
        let cum = book.given(from, self.me).saturating_add(units);
        Ok((units > 0 && from != self.me).then_some(Op::Inherit { item, from, cum }))
    }

    /// Adopts a sale that is in an order but in no journal, because its actor lost its last entries. The order keeps its id,
    /// number and price, and takes no units for its cancelled copies. Does nothing if the order is sold already, as far as known here.
    ///
    /// The units come from the retired actors `from`, first from the one that sold, and then from this replica. They are taken
    /// over together with the sale: units that were taken over before could have been sold in between.
    ///
    /// For the books in `lost_deliveries`, units that are still missing are added. The sale uses them at once, so no further unit
    /// can be sold.
    ///
    /// # Errors
    /// [`ConservationError::Oversold`] if units of another book are missing.
    pub fn adopt(
        &self,
        placed: &RecordedSale,
        from: &[ActorId],
        lost_deliveries: &BTreeSet<ItemId>,
    ) -> Result<Vec<Op>, ConservationError> {
        let order = &placed.sale.order;
        if !self.needs_new_sale(placed) {
            return Ok(Vec::new());
        }
        let mut ops = Vec::new();
        for line in placed.sale.stocked_lines().filter_map(|line| kept_line(placed, line)) {
            ops.extend(self.take_units(placed, (line.item, line.quantity.units().into()), from, lost_deliveries)?);
        }
        ops.push(Op::Sell(placed.sale.clone()));
        for step in own_reductions(placed) {
            let (remaining, at_ms) = (step.remaining, step.at_ms);
            ops.extend(step.cancelled_line.map(|item| Op::CancelLine { order: *order, item, remaining, at_ms }));
        }
        ops.extend(repeat_step(placed, Fulfilment::Cancelled).filter(|_| is_cancelled(placed)));
        Ok(ops)
    }

    /// Whether the customer has a promise that no known sale keeps.
    fn lacks_promise(&self, placed: &RecordedSale) -> bool {
        let order = placed.sale.order;
        placed.is_promise()
            && !is_cancelled(placed)
            && self.fulfilment(order) != Fulfilment::Cancelled
            && self.sale_for_replay(order).is_none_or(|sale| !self.is_complete(sale))
    }

    /// The waiting sale that has to keep a lost promise: the one that was released, or else this replica's own.
    pub(crate) fn sale_to_complete(&self, placed: &RecordedSale) -> Option<&KnownSale> {
        let order = placed.sale.order;
        let release = placed.advances.iter().find_map(FulfilmentStep::release);
        let released =
            self.live_sales(order).into_iter().find(|sale| release.is_some_and(|release| release.sale == sale.at));
        released.or_else(|| self.live_sale_of(order, self.me)).filter(|_| self.lacks_promise(placed))
    }

    fn needs_new_sale(&self, placed: &RecordedSale) -> bool {
        let order = placed.sale.order;
        // Its books have left the shop, even if another catalog has cancelled a second sale.
        let is_shipped = reached(&placed.advances) == Fulfilment::Shipped;
        self.sale_for_replay(order).is_none()
            || is_shipped && self.live_sales(order).is_empty()
            || self.lacks_promise(placed) && self.sale_to_complete(placed).is_none()
    }

    /// The copies that an adoption would take; `None` if it would write nothing.
    pub fn lines_to_adopt(&self, placed: &RecordedSale) -> Option<Vec<SoldLine>> {
        let open = |line: &SoldLine| open_line(line, &placed.advances);
        if self.needs_new_sale(placed) {
            let filled = placed.sale.lines.iter().filter(|line| placed.is_promise() && placed.sale.awaits(line.item));
            let filled = filled.filter(|_| !is_cancelled(placed)).filter_map(open);
            return Some(
                placed.sale.stocked_lines().filter_map(|line| kept_line(placed, line)).chain(filled).collect(),
            );
        }
        if let Some(sale) = self.sale_to_complete(placed) {
            let missing = |line: SoldLine| {
                let units = open(&line)?.quantity.units().saturating_sub(self.held_units(sale, line));
                Some(SoldLine { quantity: u64::from(units).try_into().ok()?, ..line })
            };
            return Some(self.open_lines(sale).filter_map(missing).collect());
        }
        let valid = self.sale_for_replay(placed.sale.order)?;
        let steps = [
            self.repair_totals(valid, &placed.advances, 0),
            self.missed_losses(valid, &placed.advances, 0),
            self.lost_cancellations(placed, |_| false),
            self.lost_progress(placed),
        ];
        steps.iter().any(|ops| !ops.is_empty()).then(Vec::new)
    }

    /// Fills and releases the [sale that keeps a lost promise](Self::sale_to_complete), with units as in [`Self::adopt`].
    pub(crate) fn adopt_release(
        &self,
        sale: &KnownSale,
        placed: &RecordedSale,
        from: &[ActorId],
        lost_deliveries: &BTreeSet<ItemId>,
    ) -> Result<Vec<Op>, ConservationError> {
        let order = placed.sale.order;
        let lost = placed.advances.iter().find_map(|step| Some((step.at_ms, step.release()?)));
        // Without a release, the lost sale has awaited nothing. The order then takes its amount and deadline from that sale.
        let (at_ms, release) =
            lost.unwrap_or((placed.sale.at_ms, Release { sale: sale.at, cents: 0, pay_by_ms: None }));
        let mut ops = Vec::new();
        for line in self.open_lines(sale) {
            if let units @ 1.. = line.quantity.units() - self.held_units(sale, line) {
                ops.extend(self.take_units(placed, (line.item, units.into()), from, lost_deliveries)?);
                ops.push(Op::Fill { order, fill: self.next_fill(sale, line, units, &placed.advances), at_ms });
            }
        }
        ops.push(Op::Release { order, release: Release { sale: sale.at, ..release }, at_ms });
        Ok(ops)
    }

    fn take_units(
        &self,
        placed: &RecordedSale,
        (item, required): (ItemId, u64),
        from: &[ActorId],
        lost_deliveries: &BTreeSet<ItemId>,
    ) -> Result<Vec<Op>, ConservationError> {
        let order = placed.sale.order;
        let mut ops = Vec::new();
        let mut missing = required;
        let sold_it = |actor: &&ActorId| **actor == placed.at.actor;
        let others = from.iter().filter(|actor| !sold_it(actor) && **actor != self.me);
        for actor in from.iter().filter(sold_it).take(1).chain(others) {
            let Some(book) = self.book(item) else { break };
            let units = book.units_of(*actor).min(missing);
            if units > 0 {
                ops.push(Op::Inherit { item, from: *actor, cum: book.given(*actor, self.me).saturating_add(units) });
                missing -= units;
            }
        }
        let own = self.book(item).map_or(0, |book| book.units_of(self.me));
        if own < missing {
            if !lost_deliveries.contains(&item) {
                return Err(ConservationError::Oversold { item, required, held: required - missing + own });
            }
            let reference = format!("{LOST_DELIVERY_PREFIX}{order}-{item}");
            ops.push(Op::Mint { item, n: missing - own, reference, provenance: None });
        }
        Ok(ops)
    }
}
