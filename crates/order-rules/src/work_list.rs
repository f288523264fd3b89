//! The lists of orders that staff work off, the oldest first, and the messages that read them in parts.

use crate::tasks::{ToDo, last_activity_ms};
use domain::order::Order;
use domain::{Fulfilment, OrderNumber};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Orders that need the same work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum WorkList {
    /// The orders in this state, by the time of their sale, except those of [`ToDo::AdvancePayment`].
    State(Fulfilment),
    /// The orders with this reason, by the time of their last step or event.
    ToDo(ToDo),
}

impl WorkList {
    /// The position of an order in this list.
    pub fn position(self, order: &Order) -> WorkPosition {
        let since_ms = match self {
            Self::State(_) => order.created_ms,
            Self::ToDo(_) => last_activity_ms(order),
        };
        WorkPosition { since_ms, number: order.number }
    }
}

/// A position in a list. It stays valid while earlier orders leave the list, and gives no access to its order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct WorkPosition {
    /// Since when the order waits, in Unix milliseconds.
    pub since_ms: u64,
    /// The order's number.
    pub number: OrderNumber,
}

/// A request for a part of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WorkQuery {
    /// The list.
    pub list: WorkList,
    /// Only orders after this position; all if it is `None`.
    pub after: Option<WorkPosition>,
    /// Maximum orders of the answer.
    pub limit: u32,
}

/// A part of a list.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct WorkPart {
    /// The orders, the oldest first.
    pub orders: Vec<Order>,
    /// The number of orders after these.
    pub more: u64,
}

impl WorkPart {
    /// Merges the answers of several replicas, each of which may lack orders.
    pub fn merge(query: &WorkQuery, parts: Vec<Self>) -> Self {
        let longest = parts.iter().map(|part| part.orders.len() as u64 + part.more).max().unwrap_or(0);
        let mut by_id = BTreeMap::<_, Order>::new();
        for order in parts.into_iter().flat_map(|part| part.orders) {
            if by_id.get(&order.id).is_none_or(|other| other.advances.len() < order.advances.len()) {
                by_id.insert(order.id, order);
            }
        }
        let total = longest.max(by_id.len() as u64);
        let mut orders: Vec<Order> = by_id.into_values().collect();
        orders.sort_by_key(|order| query.list.position(order));
        orders.truncate(query.limit as usize);
        Self { more: total - orders.len() as u64, orders }
    }

    /// The position after which the next part begins; `None` at the end of the list.
    pub fn next(&self, list: WorkList) -> Option<WorkPosition> {
        self.orders.last().filter(|_| self.more > 0).map(|last| list.position(last))
    }
}
