//! What a retirement repeats from an order besides its sale: packing, shipping, cancellations, and the books themselves.
//!
//! A lost journal may have had all of these. Without them, a cancelled or shipped order would hold its copies again, and a new book
//! would get the id of a lost one.

use crate::command::UNSORTED;
use crate::{Adjusted, Fields, KnownSale, Op, Shelf};
use domain::fulfilment::{open_line, reached};
use domain::sale::{RecordedSale, SoldLine};
use domain::{Fulfilment, FulfilmentStep, ItemId};
use journal::ActorId;

/// The lost actor's own cancellations of copies. It may have packed copies that were cancelled at another catalog.
pub(crate) fn own_reductions(placed: &RecordedSale) -> impl Iterator<Item = &FulfilmentStep> {
    placed.advances.iter().filter(|step| step.at.actor == placed.at.actor && step.cancelled_line.is_some())
}

/// Returns what a line of a lost sale keeps; `None` if all its copies are cancelled.
pub(crate) fn kept_line(placed: &RecordedSale, line: &SoldLine) -> Option<SoldLine> {
    open_line(line, own_reductions(placed)).filter(|_| !is_cancelled(placed))
}

pub(crate) fn is_cancelled(placed: &RecordedSale) -> bool {
    reached(&placed.advances) == Fulfilment::Cancelled
}

/// Repeats the order's step to this state, with its original time.
pub(crate) fn repeat_step(placed: &RecordedSale, to: Fulfilment) -> Option<Op> {
    let at_ms = placed.advances.iter().filter(|step| step.to == to).map(|step| step.at_ms).min()?;
    Some(Op::Advance { order: placed.sale.order, to, at_ms, provenance: None })
}

impl Shelf {
    /// The lines of a known sale that lost cancellations have reduced, each with the copies that remain.
    fn reduced_lines(&self, placed: &RecordedSale) -> Option<(&KnownSale, Vec<(SoldLine, u32)>)> {
        let order = placed.sale.order;
        let may_be_reduced = match self.fulfilment(order) {
            Fulfilment::Placed => true,
            Fulfilment::Packed => is_cancelled(placed),
            Fulfilment::Cancelled | Fulfilment::Shipped => false,
        };
        let sale = *self.live_sales(order).first().filter(|_| may_be_reduced)?;
        let reduction = |line: SoldLine| {
            let remaining = kept_line(placed, &line).map_or(0, |kept| kept.quantity.units());
            (remaining < line.quantity.units()).then_some((line, remaining))
        };
        let lines: Vec<_> = self.open_lines(sale).filter_map(reduction).collect();
        (!lines.is_empty()).then_some((sale, lines))
    }

    /// The copies of a known sale that lost cancellations have put back on sale, if its seller `is_gone`. A seller that still runs
    /// takes its own units back.
    pub fn freed_units(&self, placed: &RecordedSale, is_gone: impl Fn(ActorId) -> bool) -> Vec<(ItemId, u32)> {
        let reduced = self.reduced_lines(placed).filter(|(sale, _)| is_gone(sale.at.actor));
        let Some((sale, lines)) = reduced else { return Vec::new() };
        let freed = |(line, remaining): (SoldLine, u32)| {
            (line.item, self.present_units(sale, line, &placed.advances).saturating_sub(remaining))
        };
        lines.into_iter().map(freed).collect()
    }

    /// Repeats the lost cancellations of a known sale. If its seller is retired, their units are added here.
    pub(crate) fn lost_cancellations(&self, placed: &RecordedSale, is_retired: impl Fn(ActorId) -> bool) -> Vec<Op> {
        let Some((sale, lines)) = self.reduced_lines(placed) else { return Vec::new() };
        let reduce = |&(SoldLine { item, .. }, remaining): &(SoldLine, u32)| {
            let step =
                own_reductions(placed).find(|step| (step.cancelled_line, step.remaining) == (Some(item), remaining))?;
            Some(Op::CancelLine { order: placed.sale.order, item, remaining, at_ms: step.at_ms })
        };
        let mut ops: Vec<Op> = if is_cancelled(placed) {
            repeat_step(placed, Fulfilment::Cancelled).into_iter().collect()
        } else {
            lines.iter().filter_map(reduce).collect()
        };
        if is_retired(sale.at.actor) {
            ops.extend(lines.into_iter().filter_map(|(line, remaining)| self.mint_cancelled(sale, line, remaining)));
        }
        ops
    }

    /// Repeats the lost packing and shipping of a known sale.
    pub(crate) fn lost_progress(&self, placed: &RecordedSale) -> Vec<Op> {
        let order = placed.sale.order;
        if is_cancelled(placed) || !self.live_sales(order).first().is_some_and(|sale| self.is_complete(sale)) {
            return Vec::new();
        }
        let later = [Fulfilment::Packed, Fulfilment::Shipped].into_iter().filter(|to| self.fulfilment(order) < *to);
        later.filter_map(|to| repeat_step(placed, to)).collect()
    }

    /// Adds the books of a sale that no journal has, so that their ids stay taken. They are archived, because an order says
    /// too little about a book to offer it. Their stamps are the oldest, so any real field wins.
    pub(crate) fn lost_books(&self, placed: &RecordedSale) -> Vec<Op> {
        let sale = &placed.sale;
        let add = |(index, line): (usize, &SoldLine)| {
            if sale.buys_gift_card() || self.book(line.item).is_some_and(crate::Book::exists) {
                return None;
            }
            let sold = sale.terms.as_ref().and_then(|terms| terms.books.get(index));
            let fields = Fields {
                title: Some(sold.map_or_else(|| format!("#{}", line.item), |book| book.title.clone())),
                topic: Some(UNSORTED.into()),
                cost: Some(line.cost),
                isbn: sold.and_then(|book| book.isbn),
                format: sold.and_then(|book| book.format),
                condition: Some(line.condition),
                archived: Some(true),
                ..Fields::default()
            };
            let Ok(Adjusted::Now(ops)) = self.set(line.item, &fields, 0) else { return None };
            Some(ops)
        };
        sale.lines.iter().enumerate().filter_map(add).flatten().collect()
    }
}
