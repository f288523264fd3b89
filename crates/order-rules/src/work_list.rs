//! The lists of orders that staff work off, the oldest first, and the messages that read them in parts.

use crate::tasks::{ToDo, last_activity_ms};
use domain::Fulfilment;
use domain::order::Order;
use serde::{Deserialize, Serialize};

pub use crate::listing::WorkPosition;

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
    /// The position after which the next part begins; `None` at the end of the list.
    pub fn next(&self, list: WorkList) -> Option<WorkPosition> {
        self.orders.last().filter(|_| self.more > 0).map(|last| list.position(last))
    }
}
