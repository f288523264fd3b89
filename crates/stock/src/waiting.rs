//! Fills and releases of orders that wait for books; see [`domain::waiting`].
//!
//! Each names its sale, so two sales of an order never count each other's copies. A sale holds the highest total of its fills, less
//! what was cancelled.

use crate::{AdjustError, Adjusted, AdvanceError, KnownSale, Op, Shelf};
use domain::fulfilment::Remainder;
use domain::sale::SoldLine;
use domain::waiting::{Fill, Release, WaitingAction, WaitingRequest, newest_fill};
use domain::{Fulfilment, FulfilmentStep};

/// Returns the part of an open line that a sale holds after these steps; `None` if it holds no copy.
pub(crate) fn held_line<'a>(
    sale: &KnownSale,
    line: SoldLine,
    steps: impl Iterator<Item = &'a FulfilmentStep>,
) -> Option<SoldLine> {
    if !sale.sale.awaits(line.item) {
        return Some(line);
    }
    let fills = steps.filter_map(FulfilmentStep::fill).filter(|fill| fill.sale == sale.at && fill.item == line.item);
    let units = fills.map(|fill| fill.total).max()?.min(line.quantity.units());
    Some(SoldLine { quantity: u64::from(units).try_into().ok()?, ..line })
}

/// The reference under which a request adds delivered copies: that of any change of stock with this key.
pub(crate) fn delivery_reference(request: &WaitingRequest) -> Option<String> {
    match request.action {
        WaitingAction::Receive { delivery, .. } => Some(format!("key-{}", delivery.simple())),
        WaitingAction::Fill { .. } | WaitingAction::Release { .. } | WaitingAction::WriteOff { .. } => None,
    }
}

impl Shelf {
    pub(crate) fn held_units(&self, sale: &KnownSale, line: SoldLine) -> u32 {
        held_line(sale, line, self.steps(sale.sale.order)).map_or(0, |held| held.quantity.units())
    }

    fn is_released(&self, sale: &KnownSale) -> bool {
        self.steps(sale.sale.order).filter_map(FulfilmentStep::release).any(|release| release.sale == sale.at)
    }

    /// Whether a sale waits for no book. That never changes back, so of two sales at most one gives way.
    pub(crate) fn is_complete(&self, sale: &KnownSale) -> bool {
        !sale.sale.has_awaited_lines() || self.is_released(sale)
    }

    /// Whether an order is neither cancelled nor released, here or in the `shown` steps of an order replica.
    fn is_waiting(&self, sale: &KnownSale, shown: &[FulfilmentStep]) -> bool {
        self.steps(sale.sale.order).chain(shown).all(|step| step.to == Fulfilment::Placed) && !self.is_released(sale)
    }

    /// Repeats the cancellations of copies that only the order shows. Otherwise the sale would wait for those copies for ever.
    pub(crate) fn missed_cancellations(&self, sale: &KnownSale, shown: &[FulfilmentStep]) -> Vec<Op> {
        let repeat = |SoldLine { item, quantity, .. }| {
            let cancellations = shown.iter().filter(|step| step.cancelled_line == Some(item));
            let FulfilmentStep { remaining, at_ms, .. } = *cancellations.min_by_key(|step| step.remaining)?;
            (remaining < quantity.units()).then_some(Op::CancelLine { order: sale.sale.order, item, remaining, at_ms })
        };
        self.open_lines(sale).filter(|_| self.is_waiting(sale, shown)).filter_map(repeat).collect()
    }

    /// Returns the entries for a request about the valid sale. There are none if it can't be met now.
    pub(crate) fn serve(
        &self,
        sale: &KnownSale,
        request: &WaitingRequest,
        at_ms: u64,
    ) -> Result<Vec<Op>, AdvanceError> {
        let order = request.order;
        let is_waiting = self.is_waiting(sale, &request.steps);
        let fill = |item, total: u32, available: u32, delivery| {
            let line = self.open_lines(sale).find(|line| line.item == item && is_waiting)?;
            let units = total.min(line.quantity.units()).saturating_sub(self.held_units(sale, line)).min(available);
            let fill = Fill { delivery, ..self.next_fill(sale, line, units, &request.steps) };
            (units > 0).then_some(Op::Fill { order, fill, at_ms })
        };
        match request.action {
            WaitingAction::Fill { item, total } => {
                let own = self.book(item).map_or(0, |book| book.units_of(self.me));
                Ok(Vec::from_iter(fill(item, total, own.try_into().unwrap_or(u32::MAX), None)))
            }
            WaitingAction::Receive { item, copies, delivery } => {
                // The entries of the first booking may be lost, and an adoption has then added its copies.
                let mut shown = request.steps.iter().filter_map(FulfilmentStep::fill);
                let is_adopted = !is_waiting && shown.any(|fill| fill.item == item && fill.delivery == Some(delivery));
                match self.adjust(item, copies.into(), &delivery_reference(request).unwrap_or_default()) {
                    Ok(Adjusted::Now(mint)) if !is_adopted => {
                        Ok(mint.into_iter().chain(fill(item, u32::MAX, copies, Some(delivery))).collect())
                    }
                    Ok(_) => Ok(Vec::new()),
                    Err(AdjustError::OtherUse) => Err(AdvanceError::OtherDelivery),
                    Err(AdjustError::NoSuchItem { .. } | AdjustError::Short { .. }) => Err(AdvanceError::Unknown),
                }
            }
            WaitingAction::WriteOff { item, remaining } => {
                let lines = [Remainder { item, copies: remaining }];
                let mut ops = self.cancel_lines(
                    order,
                    (domain::fulfilment::reached(&request.steps), &lines),
                    Some(sale.at.actor),
                    at_ms,
                )?;
                let line = self.open_lines(sale).find(|line| line.item == item && !ops.is_empty());
                let n = line.map_or(0, |line| self.held_units(sale, line).saturating_sub(remaining).into());
                ops.extend((n > 0).then(|| Op::Burn {
                    item,
                    n,
                    reference: format!("written-off-{}-{item}-to-{remaining}", order.without_secret()),
                    provenance: None,
                }));
                Ok(ops)
            }
            WaitingAction::Release { day, pay_by_ms } => {
                let is_here = |line: SoldLine| self.held_units(sale, line) == line.quantity.units();
                let is_on_sale =
                    |line: SoldLine| self.book(line.item).is_some_and(|book| book.state.embargo(day).is_none());
                let release = Release { sale: sale.at, cents: request.cents, pay_by_ms };
                let is_due = is_waiting && self.open_lines(sale).all(|line| is_here(line) && is_on_sale(line));
                Ok(Vec::from_iter(is_due.then_some(Op::Release { order, release, at_ms })))
            }
        }
    }

    pub(crate) fn next_fill(&self, sale: &KnownSale, line: SoldLine, units: u32, shown: &[FulfilmentStep]) -> Fill {
        let newest = newest_fill(self.steps(sale.sale.order).chain(shown), line.item);
        Fill {
            sale: sale.at,
            item: line.item,
            units,
            total: self.held_units(sale, line) + units,
            revision: newest.map_or(0, |fill| fill.revision.saturating_add(1)),
            delivery: None,
        }
    }

    /// Writes the true totals again where the order shows those of a lost entry or of another sale.
    pub(crate) fn corrections(&self, sale: &KnownSale, shown: &[FulfilmentStep], at_ms: u64) -> Vec<Op> {
        let order = sale.sale.order;
        let correct = |line: SoldLine| {
            let newest = newest_fill(self.steps(order).chain(shown), line.item);
            // The order may show another sale, in which this line waits.
            let is_awaited_elsewhere = || self.sales[&order].iter().any(|other| other.sale.awaits(line.item));
            let total = newest.map(|fill| fill.total).or_else(|| is_awaited_elsewhere().then_some(0))?;
            let fill = self.next_fill(sale, line, 0, shown);
            (total.min(line.quantity.units()) != fill.total).then_some(Op::Fill { order, fill, at_ms })
        };
        if self.is_complete(sale) || !self.is_waiting(sale, shown) {
            return Vec::new();
        }
        self.open_lines(sale).filter_map(correct).collect()
    }
}
