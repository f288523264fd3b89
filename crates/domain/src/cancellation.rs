//! The copies of an order that its customer has cancelled before it was packed. [`crate::fulfilment`] defines the steps.
//!
//! A cancellation puts units back on sale, so it is a step in the journal of the catalog that sold the order. A withdrawal (a
//! return request at the desk) is an event of the order instead; see `crates/order-rules/src/withdrawals.rs`.
//!
//! For both, forms, entries and events state how many copies of a line *remain*, and the smallest remainder applies. So a change
//! counts only once, even if its form is sent twice or two replicas record it. For example, "2 of the 3 copies remain" cancels one
//! copy however often it is recorded.

use crate::fulfilment::{Remainder, open_line};
use crate::order::Order;
use crate::sale::SoldLine;
use crate::{Fulfilment, FulfilmentStep, ItemId};
use std::collections::BTreeSet;

impl Order {
    /// The lines without their cancelled copies. Lines without a copy are omitted.
    pub fn open_lines(&self) -> impl Iterator<Item = SoldLine> {
        self.lines.iter().filter_map(|line| open_line(line, &self.advances))
    }

    /// The copies of a book that are ordered and not cancelled.
    pub fn open_units(&self, item: ItemId) -> u32 {
        let line = self.lines.iter().find(|line| line.item == item);
        line.and_then(|line| open_line(line, &self.advances)).map_or(0, |line| line.quantity.units())
    }

    /// Whether all copies of this book were cancelled while the rest of the order stayed.
    pub fn is_line_cancelled(&self, item: ItemId) -> bool {
        self.advances.iter().any(|step| step.cancelled_line == Some(item) && step.remaining == 0)
    }

    /// The number of times that the customer reduced a line. Two catalogs that record the same cancellation count once.
    pub fn cancellation_count(&self) -> usize {
        let steps = self.advances.iter().filter(|step| !self.is_reduction(step));
        let remainders = steps.filter_map(|step| Some((step.cancelled_line?, step.remaining)));
        remainders.collect::<BTreeSet<_>>().len()
    }

    /// The copies that a step has cancelled, beyond those of the steps before it.
    pub fn cancelled_units(&self, step: &FulfilmentStep) -> u32 {
        let earlier = self.advances.iter().filter(|other| other.remaining > step.remaining);
        let line = self.lines.iter().find(|line| Some(line.item) == step.cancelled_line);
        let before = line.and_then(|line| open_line(line, earlier));
        before.map_or(0, |line| line.quantity.units().saturating_sub(step.remaining))
    }

    /// The order as it would be after a cancellation, for a preview of its amounts.
    #[must_use]
    pub fn with_cancellation(&self, remainders: &[Remainder]) -> Self {
        let step = |remainder: &Remainder| FulfilmentStep {
            at: self.sale,
            to: Fulfilment::Placed,
            at_ms: self.created_ms,
            cancelled_line: Some(remainder.item),
            remaining: remainder.copies,
            waiting: None,
        };
        let mut order = self.clone();
        order.advances.extend(remainders.iter().map(step));
        order
    }
}
