//! The work of a catalog that stands in for a stopped one, and so writes two journals; see [`journal::Handover`].
//!
//! Each entry goes where it would go if both catalogs were running. For example, the stand-in cancels an order in the journal of
//! the actor that sold it, and the copies return to that actor. So no rule about units or orders needs a case for handovers.
//!
//! The stand-in's entries in one journal depend on those in the other. Suppose it cancels that order, and sells the copy again in
//! its own journal. If a peer read only the sale, and the stand-in then lost its disk, two orders would have the same copy. So each
//! change of journal is marked with [`Op::After`], and peers accept the entries in the order in which they were written.

use super::Batch;
use crate::Op;
use domain::{ItemId, OrderId};
use journal::{ActorId, EntryWriter};

impl Batch {
    /// Passes a journal to another actor. Returns false if this replica can't pass it on.
    pub(super) fn hand_over(&mut self, journal: ActorId, to: ActorId, entry_writer: &mut EntryWriter<Op>) -> bool {
        let Some(handover) = entry_writer.held().handover(self.shelf.me, journal, to) else { return false };
        self.write_as(journal, entry_writer, |batch, entry_writer| batch.write(entry_writer, Op::HandOver(handover)));
        true
    }

    /// Takes a step of an order in the journal of its seller, if this replica writes that journal.
    pub(super) fn write_as_seller<T>(
        &mut self,
        order: OrderId,
        entry_writer: &mut EntryWriter<Op>,
        step: impl FnOnce(&mut Self, &mut EntryWriter<Op>) -> T,
    ) -> T {
        // Entries about the order may have arrived while no replica could write the seller's journal.
        self.settle(order, entry_writer);
        let seller = self.shelf.sale_for_replay(order).map(|sale| sale.at.actor);
        let journal = seller.filter(|seller| entry_writer.journals().contains(seller)).unwrap_or(self.shelf.me);
        self.write_as(journal, entry_writer, step)
    }

    /// Does `work` as the owner of `journal` would.
    pub(super) fn write_as<T>(
        &mut self,
        journal: ActorId,
        entry_writer: &mut EntryWriter<Op>,
        work: impl FnOnce(&mut Self, &mut EntryWriter<Op>) -> T,
    ) -> T {
        let before = std::mem::replace(&mut self.shelf.me, journal);
        entry_writer.switch_to(journal);
        let result = work(self, entry_writer);
        self.shelf.me = before;
        entry_writer.switch_to(before);
        // At once, because the next batch won't know which journal came last.
        if entry_writer.journals().contains(&before) {
            self.mark_change_of_journal(entry_writer);
        }
        result
    }

    /// Writes an [`Op::After`] in the current journal, if the last entry went to another one.
    pub(super) fn mark_change_of_journal(&mut self, entry_writer: &mut EntryWriter<Op>) {
        let last = std::mem::replace(&mut self.last_journal, self.shelf.me);
        if last != self.shelf.me {
            let entries = [(last, entry_writer.held().head(last).seq)].into();
            entry_writer.write(&Op::After { entries });
        }
    }

    /// Moves units from the other journals that this replica writes, until the current actor holds `required` units or the others
    /// have none left. Returns whether any have moved.
    pub(super) fn pool_units(&mut self, item: ItemId, required: u64, entry_writer: &mut EntryWriter<Op>) -> bool {
        let to = self.shelf.me;
        let mut has_moved = false;
        for from in entry_writer.journals().into_iter().filter(|from| *from != to) {
            let Some(book) = self.shelf.book(item) else { break };
            let units = required.saturating_sub(book.units_of(to)).min(book.units_of(from));
            if units == 0 {
                continue;
            }
            let cum = book.given(from, to).saturating_add(units);
            self.write_as(from, entry_writer, |batch, entry_writer| {
                batch.write(entry_writer, Op::Give { item, to, cum })
            });
            has_moved = true;
        }
        has_moved
    }
}
