//! A retirement in a batch: what only the orders know is written again, and then the remaining units are inherited.

use super::Batch;
use crate::command::Reply;
use crate::lost_steps::{is_cancelled, own_reductions};
use crate::{ConservationError, Op};
use domain::sale::RecordedSale;
use domain::{Fulfilment, ItemId};
use journal::{ActorId, EntryWriter};
use std::collections::BTreeSet;

impl Batch {
    /// Takes over the units that `from` has left of all these books, or of none. Returns the number of units.
    pub(super) fn inherit(
        &mut self,
        from: ActorId,
        items: &[ItemId],
        entry_writer: &mut EntryWriter<Op>,
    ) -> Result<u64, ConservationError> {
        let ops = items.iter().filter_map(|item| self.shelf.inherit(*item, from).transpose());
        let ops = ops.collect::<Result<Vec<_>, _>>()?;
        if self.shelf.check.doubts_copies_of(from) {
            self.write_each(entry_writer, self.shelf.doubt(ops.iter().flat_map(Op::items)));
        }
        let held = |batch: &Self| items.iter().map(|item| batch.own_units(*item)).sum::<u64>();
        let before = held(self);
        self.write_each(entry_writer, ops);
        Ok(held(self) - before)
    }

    pub(super) fn add_lost_books(&mut self, sales: &[RecordedSale], entry_writer: &mut EntryWriter<Op>) -> Reply {
        for placed in sales {
            self.write_doubting(entry_writer, self.shelf.lost_books(placed));
        }
        Reply::TakenOver(Ok(0))
    }

    fn own_units(&self, item: ItemId) -> u64 {
        self.shelf.book(item).map_or(0, |book| book.units_of(self.shelf.me))
    }

    /// Repeats the lost cancellations of sales that the journals have. Their units go to a retired actor, where nobody can sell
    /// them: a lost sale may have taken the same copy. Returns the number of orders that had any.
    pub(super) fn reclaim(
        &mut self,
        from: &[ActorId],
        sales: &[RecordedSale],
        entry_writer: &mut EntryWriter<Op>,
    ) -> u64 {
        let Some(&to) = from.first() else { return 0 };
        let mut reclaimed = 0;
        let retired: BTreeSet<ActorId> = entry_writer.held().retired.keys().chain(from).copied().collect();
        for placed in sales {
            let order = placed.sale.order;
            let is_retired = |actor| retired.contains(&actor);
            if self.shelf.lost_cancellations(placed, is_retired).is_empty() {
                continue;
            }
            reclaimed += 1;
            self.doubt_cancelled_titles(placed, entry_writer);
            let before: Vec<_> = placed.sale.lines.iter().map(|line| (line.item, self.own_units(line.item))).collect();
            // First, so that a copy which a count did not find stays out of the stock.
            let mut counts = placed.advances.clone();
            counts.retain(|step| step.to == Fulfilment::Placed);
            if let Some(sale) = self.shelf.sale_for_replay(order) {
                self.write_each(entry_writer, self.shelf.missed_losses(sale, &counts, self.now_ms));
            }
            self.advance(order, entry_writer, |shelf| Ok(shelf.lost_cancellations(placed, is_retired)));
            for (item, before) in before {
                if let units @ 1.. = self.own_units(item).saturating_sub(before) {
                    let given = self.shelf.book(item).map_or(0, |book| book.given(self.shelf.me, to));
                    self.write(entry_writer, Op::Give { item, to, cum: given + units });
                }
            }
        }
        reclaimed
    }

    /// A cancelled copy may have been written off as well, which no order shows.
    fn doubt_cancelled_titles(&mut self, placed: &RecordedSale, entry_writer: &mut EntryWriter<Op>) {
        let is_reduced = |item| own_reductions(placed).any(|step| step.cancelled_line == Some(item));
        let items = placed.sale.lines.iter().map(|line| line.item).filter(|_| !placed.sale.buys_gift_card());
        let cancelled = items.filter(|item| is_cancelled(placed) || is_reduced(*item));
        self.write_each(entry_writer, self.shelf.doubt(cancelled));
    }

    /// Adopts the sales one by one and returns how many were new. If one fails, the earlier ones stay adopted.
    pub(super) fn adopt(
        &mut self,
        from: &[ActorId],
        sales: &[RecordedSale],
        lost_deliveries: &BTreeSet<ItemId>,
        entry_writer: &mut EntryWriter<Op>,
    ) -> Result<u64, ConservationError> {
        let mut adopted = self.reclaim(from, sales, entry_writer);
        for placed in sales {
            self.write_doubting(entry_writer, self.shelf.lost_books(placed));
            let ops = self.shelf.adopt(placed, from, lost_deliveries)?;
            let is_new = !ops.is_empty();
            if is_new {
                self.doubt_cancelled_titles(placed, entry_writer);
            }
            self.write_doubting(entry_writer, ops);
            let is_released = self.adopt_waiting(placed, from, lost_deliveries, entry_writer)?;
            if let Some(valid) = self.shelf.sale_for_replay(placed.sale.order) {
                self.write_each(entry_writer, self.shelf.missed_losses(valid, &placed.advances, self.now_ms));
            }
            let progress = self.shelf.lost_progress(placed);
            adopted += u64::from(is_new || is_released || !progress.is_empty());
            self.write_each(entry_writer, progress);
        }
        Ok(adopted)
    }

    /// Writes entries of an adoption. A title for which they have to add the book or units is in doubt.
    pub(super) fn write_doubting(&mut self, entry_writer: &mut EntryWriter<Op>, ops: Vec<Op>) {
        let additions = ops.iter().filter(|op| matches!(op, Op::Mint { .. } | Op::Set { .. }));
        self.write_each(entry_writer, self.shelf.doubt(additions.flat_map(Op::items)));
        self.write_each(entry_writer, ops);
    }
}
