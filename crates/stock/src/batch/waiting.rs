//! Waiting orders in a batch. Each decision here depends on the entries of the one before.

use super::Batch;
use crate::waiting_actions::delivery_reference;
use crate::{AdvanceError, ConservationError, Op};
use domain::sale::RecordedSale;
use domain::waiting::{WaitingAction, WaitingRequest};
use domain::{ItemId, OrderId};
use journal::{ActorId, EntryWriter};
use std::collections::BTreeSet;

impl Batch {
    pub(super) fn update_waiting(
        &mut self,
        request: &WaitingRequest,
        instead_of: Option<ActorId>,
        has_all_journals: bool,
        entry_writer: &mut EntryWriter<Op>,
    ) -> Result<RecordedSale, AdvanceError> {
        let sale = self.shelf.sale_for_replay(request.order).ok_or(AdvanceError::Unknown)?.clone();
        self.shelf.decider(&sale, instead_of)?;
        if delivery_reference(request).is_some() && request.only_sale != Some(sale.at) {
            // While the order knows just another sale, that sale's catalog would book a repetition without asking anybody.
            let has_rival = self.shelf.sales[&request.order].iter().any(|other| Some(other.at) == request.only_sale);
            if has_rival || !has_all_journals {
                return Err(AdvanceError::SeveralSales);
            }
        }
        self.write_each(entry_writer, self.shelf.missed_cancellations(&sale, &request.steps));
        self.write_each(entry_writer, self.shelf.missed_losses(&sale, &request.steps, self.now_ms));
        if let WaitingAction::Fill { item, total } = request.action {
            self.pool_units(item, self.shelf.missing_units(&sale, item, total, &request.steps).into(), entry_writer);
        }
        self.write_each(entry_writer, self.shelf.waiting_entries(&sale, request, self.now_ms)?);
        self.write_steps(request.order, Ok(self.shelf.repair_totals(&sale, &request.steps, self.now_ms)), entry_writer)
    }

    /// Brings the sales of an order into line with what other actors have written about it, in all journals that this replica writes.
    pub(super) fn settle(&mut self, order: OrderId, entry_writer: &mut EntryWriter<Op>) {
        for journal in entry_writer.journals() {
            self.write_as(journal, entry_writer, |batch, entry_writer| batch.settle_own_sale(order, entry_writer));
        }
    }

    fn settle_own_sale(&mut self, order: OrderId, entry_writer: &mut EntryWriter<Op>) {
        self.write_each(entry_writer, self.shelf.voids([order]));
        if let Some(sale) = self.shelf.live_sale_of(order, self.shelf.me()) {
            self.write_each(entry_writer, self.shelf.repair_totals(sale, &[], self.now_ms));
        }
    }

    /// Adopts a lost release, and returns whether there was one. The lines of other lost fills wait again.
    pub(super) fn adopt_waiting(
        &mut self,
        placed: &RecordedSale,
        from: &[ActorId],
        lost_deliveries: &BTreeSet<ItemId>,
        entry_writer: &mut EntryWriter<Op>,
    ) -> Result<bool, ConservationError> {
        let order = placed.sale.order;
        let Some(sale) = self.shelf.sale_to_complete(placed).cloned() else {
            if let Some(valid) = self.shelf.sale_for_replay(order) {
                self.write_each(entry_writer, self.shelf.repair_totals(valid, &placed.advances, self.now_ms));
            }
            return Ok(false);
        };
        self.write_each(entry_writer, self.shelf.missed_cancellations(&sale, &placed.advances));
        self.write_doubting(entry_writer, self.shelf.adopt_release(&sale, placed, from, lost_deliveries)?);
        self.settle(order, entry_writer);
        Ok(true)
    }
}
