//! Fills and releases of orders that wait for books; see [`domain::waiting`].
//!
//! Each names its sale, so two sales of an order never count each other's copies. A sale holds the highest total of its fills, less
//! what was cancelled.

use crate::{KnownSale, Op, Shelf};
use domain::sale::SoldLine;
use domain::waiting::{Fill, newest_fill};
use domain::{Fulfilment, FulfilmentStep};

/// Returns the part of an open line that a sale holds after these steps; `None` if it holds no copy.
pub(crate) fn held_line<'a>(
    sale: &KnownSale,
    line: SoldLine,
    steps: impl Iterator<Item = &'a FulfilmentStep>,
) -> Option<SoldLine> {
    if !sale.sale.awaits(line.item) {
        return (!sale.sale.buys_gift_card()).then_some(line);
    }
    let fills = steps.filter_map(FulfilmentStep::fill).filter(|fill| fill.sale == sale.at && fill.item == line.item);
    let units = fills.map(|fill| fill.total).max()?.min(line.quantity.units());
    Some(SoldLine { quantity: u64::from(units).try_into().ok()?, ..line })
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
    pub(crate) fn is_waiting(&self, sale: &KnownSale, shown: &[FulfilmentStep]) -> bool {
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
    pub(crate) fn repair_totals(&self, sale: &KnownSale, shown: &[FulfilmentStep], at_ms: u64) -> Vec<Op> {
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
