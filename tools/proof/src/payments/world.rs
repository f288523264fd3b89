//! A state of the model.

use super::frontend::Frontend;
use super::provider::{Provider, Request};
use super::scenario::{COPIES, Faults, Sale};
use super::view::{Progress, View};
use crate::peers::Peers;
use domain::Fulfilment;
use domain::online_payment::provider::RefundState;

/// A state of the model.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct World {
    pub(super) provider: Provider,
    pub(super) catalog: Progress,
    pub(super) replicas: Peers<View>,
    pub(super) frontends: Peers<Frontend>,
    pub(super) late_requests: Peers<Request>,
    /// The faults that may still happen.
    pub(super) faults: Faults,
    /// Whether the catalog cancelled the order because it was overdue.
    pub(super) has_lapsed: bool,
    /// The copies that staff have credited, whether or not a replica still knows it.
    pub(super) credited_copies: u32,
    /// The cents that staff have paid back in cash.
    pub(super) cash_cents: u64,
    /// The cents that the customer has paid in the shop.
    pub(super) till_cents: u64,
    /// Whether the first refund is one that the owner made unasked.
    pub(super) is_refunded_unasked: bool,
    /// Whether the customer has been asked to pay for the moved copy in its second order.
    pub(super) is_moved_copy_due: bool,
}

impl World {
    /// Whether no work is under way. Every state leads to such a one: frontends crash, and late requests arrive.
    pub(super) fn is_quiet(&self) -> bool {
        self.frontends.iter().all(|frontend| matches!(frontend, Frontend::Idle))
            && self.late_requests.is_empty()
            && self.provider.unfinished_refunds.is_empty()
    }

    /// Whether the owner has refunded everything at the provider, and that has not failed.
    pub(super) fn is_given_back(&self) -> bool {
        self.is_refunded_unasked && self.provider.payouts[0].state != RefundState::Failed
    }

    /// The cents that the customer has got back, or is about to.
    pub(super) fn refunded_cents(&self) -> u64 {
        self.provider.refunded_cents() + self.cash_cents
    }

    /// What the order is worth at the prices of this sale, in cents.
    pub(super) fn payable_cents(&self, sale: Sale) -> u64 {
        let copies = match self.catalog.state {
            _ if self.is_given_back() => 0,
            Fulfilment::Cancelled => 0,
            Fulfilment::Placed | Fulfilment::Packed | Fulfilment::Shipped => {
                COPIES.saturating_sub(u32::from(self.catalog.is_copy_cancelled) + self.credited_copies)
            }
        };
        sale.price_cents(copies)
    }
}
