//! Counts what each visitor of a public shop has ordered without paying in the last day, and whom they have made the shop mail.
//!
//! Like the rate limiters, each frontend counts for itself, in memory. It does not hear of payments and cancellations: the caller
//! looks the orders up when a visitor seems to be at a limit.
//!
//! How the shop stops a stranger who orders too much:
//!
//! 1. `crates/serve/src/shared_addresses.rs` decides whether a request's address stands for a single visitor. In the same folder,
//!    `connection_slots.rs` limits the connections from such an address, and `head_timeout.rs` closes connections that stall.
//! 2. `frontend/shop/src/buying/checkout/limits.rs` has each purchase counted here before it is sent. The lookup for a visitor at a limit
//!    is in `frontend/shop/src/orders/visitor_limits.rs`.
//! 3. Staff mark a fake order with an event before they cancel it, so that it sends no emails (`crates/order-rules/src/unpaid.rs`).

use derive_more::Display;
use domain::{DAY_MS, OrderId, VisitorLimit};
use std::collections::{BTreeSet, VecDeque};

/// Maximum entries. The oldest one goes first, so a visitor needs hundreds of addresses to push their own out.
const MAX_ENTRIES: usize = 20_000;
/// Mailboxes that one network may name in a day, however few copies it may order.
const MIN_RECIPIENTS: u32 = 20;

/// A keyed hash that stands for a network or a mailbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Display)]
#[display("{_0:012x}")]
pub struct SenderCode(pub u64);

/// An order or a mail that a visitor asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Demand {
    /// `None` if many visitors share the address.
    pub network: Option<SenderCode>,
    pub mailbox: Option<SenderCode>,
    /// `None` for a mail with a link.
    pub order: Option<OrderId>,
    pub copies: u32,
}

/// Names a counted [`Demand`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryId(u64);

/// What has become of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holding {
    /// It holds or awaits so many unpaid copies.
    Unpaid(u32),
    /// It holds nothing any more, but its mails were sent.
    Cancelled,
    /// It is paid or has left the shop, so it was a real one.
    Honoured,
}

struct Entry {
    id: EntryId,
    at_ms: u64,
    demand: Demand,
    /// Whether it was met, and can't be given back any more.
    is_kept: bool,
}

/// The demands of the last day, the oldest first.
#[derive(Default)]
pub struct Allowances {
    entries: VecDeque<Entry>,
    last_id: u64,
}

impl Demand {
    fn has_same_network(&self, other: &Self) -> bool {
        self.network.is_some() && self.network == other.network
    }

    fn has_same_mailbox(&self, other: &Self) -> bool {
        self.mailbox.is_some() && self.mailbox == other.mailbox
    }
}

impl Allowances {
    /// Checks a demand at this time of `clock::steady_ms`, without counting it.
    pub fn check(&mut self, demand: &Demand, max_copies: u32, steady_ms: u64) -> Result<(), VisitorLimit> {
        while self.entries.front().is_some_and(|entry| entry.at_ms + DAY_MS <= steady_ms) {
            self.entries.pop_front();
        }
        let left = max_copies.checked_sub(demand.copies).ok_or(VisitorLimit::LargeOrder)?;
        let ordered = self.ordered_copies(demand, Demand::has_same_network);
        if demand.copies > 0 && ordered > left {
            return Err(VisitorLimit::Network { ordered });
        }
        if demand.copies > 0 && self.ordered_copies(demand, Demand::has_same_mailbox) > left {
            return Err(VisitorLimit::Mailbox);
        }
        if self.has_too_many_recipients(demand, max_copies) {
            return Err(VisitorLimit::Recipients);
        }
        Ok(())
    }

    /// Counts a demand at this time of `clock::steady_ms`, unless it exceeds a limit.
    pub fn take(&mut self, demand: Demand, max_copies: u32, steady_ms: u64) -> Result<EntryId, VisitorLimit> {
        self.check(&demand, max_copies, steady_ms)?;
        if self.entries.len() == MAX_ENTRIES {
            self.entries.pop_front();
        }
        self.last_id += 1;
        let id = EntryId(self.last_id);
        self.entries.push_back(Entry { id, at_ms: steady_ms, demand, is_kept: false });
        Ok(id)
    }

    /// Takes back a demand that was not met.
    pub fn give_back(&mut self, id: EntryId) {
        self.entries.retain(|entry| entry.id != id);
    }

    /// Records that a demand was met. A repetition of one that was met before needs no entry of its own.
    pub fn keep(&mut self, id: EntryId) {
        let Some(own) = self.entries.iter().rposition(|entry| entry.id == id) else { return };
        if self.entries.iter().any(|entry| entry.is_kept && entry.demand == self.entries[own].demand) {
            self.entries.remove(own);
        } else {
            self.entries[own].is_kept = true;
        }
    }

    /// Returns the open orders that count against a demand.
    pub fn orders_against(&self, demand: &Demand) -> BTreeSet<OrderId> {
        let own = self.demands().filter(|other| other.has_same_network(demand) || other.has_same_mailbox(demand));
        own.filter_map(|other| other.order).collect()
    }

    /// Records what has become of an order.
    pub fn update(&mut self, order: OrderId, holding: Holding) {
        self.entries.retain_mut(|Entry { demand, .. }| {
            match holding {
                _ if demand.order != Some(order) => (),
                Holding::Unpaid(copies) => demand.copies = copies,
                Holding::Cancelled => *demand = Demand { order: None, copies: 0, ..*demand },
                Holding::Honoured => return false,
            }
            true
        });
    }

    /// Forgets an order that does not exist, unless its purchase began after `before_ms` and may still succeed.
    pub fn forget_unknown(&mut self, order: OrderId, before_ms: u64) {
        self.entries.retain(|entry| entry.demand.order != Some(order) || entry.at_ms > before_ms);
    }

    /// An id makes one order at most, so earlier requests for the same order do not count.
    fn ordered_copies(&self, demand: &Demand, is_same: fn(&Demand, &Demand) -> bool) -> u32 {
        let others = self.demands().filter(|other| other.order != demand.order && is_same(other, demand));
        others.fold(0, |sum, other| sum.saturating_add(other.copies))
    }

    fn has_too_many_recipients(&self, demand: &Demand, max_copies: u32) -> bool {
        let Some(mailbox) = demand.mailbox else { return false };
        let own = self.demands().filter(|other| other.has_same_network(demand));
        let recipients: BTreeSet<SenderCode> = own.filter_map(|other| other.mailbox).collect();
        !recipients.contains(&mailbox) && recipients.len() as u64 >= u64::from(MIN_RECIPIENTS.max(max_copies / 2))
    }

    fn demands(&self) -> impl Iterator<Item = &Demand> {
        self.entries.iter().map(|entry| &entry.demand)
    }
}

/// The codes have 48 bits, so that staff can search for one.
#[cfg(test)]
mod tests {
    use super::*;
    use uuid::Uuid;

    fn order(id: u128) -> OrderId {
        OrderId(Uuid::from_u128(id))
    }

    /// Network 0 is a shared address.
    fn demand(network: u64, mailbox: u64, id: u128, copies: u32) -> Demand {
        let network = (network > 0).then_some(SenderCode(network));
        Demand { network, mailbox: Some(SenderCode(mailbox)), order: Some(order(id)), copies }
    }

    #[test]
    fn a_network_and_a_mailbox_each_hold_fifty_copies_a_day() {
        let mut allowances = Allowances::default();
        let mut limit = |demand, steady_ms| allowances.take(demand, 50, steady_ms).err();
        assert_eq!(limit(demand(1, 1, 1, 50), 0), None);
        assert_eq!(limit(demand(0, 1, 2, 51), 0), Some(VisitorLimit::LargeOrder));
        assert_eq!(limit(demand(1, 2, 2, 1), 0), Some(VisitorLimit::Network { ordered: 50 }));
        assert_eq!(limit(demand(2, 1, 2, 1), 0), Some(VisitorLimit::Mailbox));
        assert_eq!(limit(demand(1, 1, 1, 50), 0), None, "a repetition");
        assert_eq!([demand(0, 3, 3, 50), demand(0, 4, 4, 50)].map(|one| limit(one, 0)), [None; 2], "a shared address");
        assert_eq!(limit(demand(1, 1, 5, 50), DAY_MS), None);
    }

    #[test]
    fn a_refused_repetition_does_not_free_the_copies_of_its_order() {
        let mut allowances = Allowances::default();
        let refused = allowances.take(demand(1, 1, 1, 50), 50, 0).expect("allowed");
        let bought = allowances.take(demand(1, 1, 1, 50), 50, 0).expect("allowed");
        let smaller = allowances.take(demand(1, 1, 1, 1), 50, 0).expect("allowed");
        allowances.keep(bought);
        allowances.give_back(refused);
        allowances.give_back(smaller);
        allowances.forget_unknown(order(2), 1);
        assert_eq!(allowances.take(demand(1, 1, 2, 1), 50, 0), Err(VisitorLimit::Network { ordered: 50 }));
    }

    #[test]
    fn cancelling_frees_the_copies_but_only_paying_frees_the_recipient() {
        let mut allowances = Allowances::default();
        for id in 1..=25 {
            assert!(allowances.take(demand(1, id, id.into(), 50), 50, 0).is_ok());
            allowances.update(order(id.into()), Holding::Cancelled);
        }
        assert_eq!(allowances.take(demand(1, 26, 26, 1), 50, 0), Err(VisitorLimit::Recipients));
        assert!(allowances.take(demand(1, 25, 26, 1), 50, 0).is_ok());
        for id in 100..200 {
            assert!(allowances.take(demand(2, id, id.into(), 50), 50, 0).is_ok());
            allowances.update(order(id.into()), Holding::Honoured);
        }
    }
}
