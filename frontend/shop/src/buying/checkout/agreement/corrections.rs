//! The corrections and the special orders of the property test.

use super::Trade;
use domain::correction::{CreditReason, Reissue, ReissueReason, RemovalReason};
use domain::customer::CustomerId;
use domain::event::EventKind;
use domain::fulfilment::Remainder;
use domain::sale::SoldLine;
use domain::tax::Exemption;
use domain::waiting::{AwaitedLine, Expectation, Fill, Release, WaitingStep};
use domain::{Fulfilment, ItemId, Money};
use order_rules::{corrections, delays};

impl Trade {
    pub(super) fn credit(&mut self, item: Option<ItemId>, units: u64) {
        let prices = |trade: &Self| {
            let amounts = trade.order.payable_amounts();
            amounts.goods() + amounts.delivery()
        };
        let before = prices(self);
        let cents = (units * self.unit).min(corrections::creditable_cents(&self.order, item));
        if let Ok(credit) =
            corrections::credit(&self.order, item, Money::from_cents(cents).expect("an amount"), CreditReason::Goodwill)
        {
            assert!(self.record(EventKind::Credited(credit)));
            self.repeat_last_event();
            assert_eq!(prices(self), before - cents.cast_signed());
        }
    }

    pub(super) fn undo_credit(&mut self) {
        if let Some(credit) = corrections::undoable_credits(&self.order).pop() {
            assert!(self.record(EventKind::CreditUndone(credit)));
        }
    }

    pub(super) fn reissue(&mut self, item: ItemId, is_exempt: bool) {
        let Ok(invoice) = corrections::open_invoice(&self.order) else { return };
        let taxes = corrections::corrected_taxes(
            self.order.taxes(),
            &[(item, "13".parse().expect("a rate"))],
            is_exempt.then_some(Exemption::Export),
        );
        let reissue = Reissue {
            replaces: invoice.index,
            address: CustomerId(uuid::Uuid::nil()),
            taxes,
            reason: ReissueReason::Tax,
        };
        let documents = self.order.documents().count();
        assert!(self.record(EventKind::Reissued(Box::new(reissue))));
        self.repeat_last_event();
        self.issue_documents();
        assert_eq!(self.order.documents().count(), documents + 2);
        assert_eq!(
            self.order.document_amounts(self.order.invoice().expect("the new one")).gross(),
            self.order.payable_amounts().gross()
        );
    }

    pub(super) fn remove_copy(&mut self, line: SoldLine) {
        let rest = Remainder { item: line.item, copies: line.quantity.units() - 1 };
        if let Ok(reduction) = corrections::removal(&self.order, rest, RemovalReason::NotFound) {
            assert!(self.record(EventKind::Removed(reduction, RemovalReason::NotFound)));
            self.repeat_last_event();
            self.reduce(line, rest.copies);
        }
    }

    pub(super) fn await_first_line(&mut self) {
        self.order.terms.as_mut().expect("its terms").awaited =
            vec![AwaitedLine { item: ItemId(1), expectation: Expectation::NoDate }];
    }

    pub(super) fn supply(&mut self, has_come: bool) {
        let sale = self.order.sale;
        let awaited = self.order.open_lines().find(|line| line.item == ItemId(1) && self.order.is_waiting());
        match awaited {
            Some(line) if has_come => self.wait_step(WaitingStep::Fill(Fill {
                sale,
                item: line.item,
                units: line.quantity.units(),
                total: line.quantity.units(),
                revision: 1,
                delivery: None,
            })),
            Some(line) => {
                assert!(
                    self.record(EventKind::Unobtainable(delays::reduction(&self.order, line.item, 0).expect("copies")))
                );
                self.reduce(line, 0);
            }
            None => (),
        }
        if self.order.is_waiting() {
            self.wait_step(WaitingStep::Release(Release { sale, cents: self.order.total_cents(), pay_by_ms: None }));
        }
    }

    fn wait_step(&mut self, step: WaitingStep) {
        self.step(Fulfilment::Placed, None, 0);
        self.order.advances.last_mut().expect("the step").waiting = Some(step);
    }

    fn reduce(&mut self, line: SoldLine, remaining: u32) {
        if remaining == 0 && self.order.open_lines().count() == 1 {
            return self.step(Fulfilment::Cancelled, None, 0);
        }
        self.removed_cents += line.cost.times(line.quantity.units() - remaining);
        self.step(Fulfilment::Placed, Some(line.item), remaining);
    }

    /// A disconnected replica has recorded the same.
    fn repeat_last_event(&mut self) {
        self.order.events.extend(self.order.events.last().cloned());
    }
}
