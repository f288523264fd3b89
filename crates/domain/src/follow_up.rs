//! The automatic follow-up of an order: mails to the shop's staff, and the end of an uncollected order.

use serde::{Deserialize, Serialize};

/// The weeks for which a completed order keeps its customer, unless the owner has chosen another time.
pub const DEFAULT_CUSTOMER_WEEKS: u8 = 8;

/// The owner's choices at the time of an order. They are part of its terms, so a new choice never reaches older orders.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct FollowUp {
    /// Whether the shop gets a mail about the new order.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub mails_shop: bool,
    /// The days after packing at which the customer is reminded to collect the books.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reminder_days: Option<u16>,
    /// The whole days after packing for which unpaid books are kept.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lapse_days: Option<u16>,
    /// The weeks for which the completed order keeps its customer; `None` for [`DEFAULT_CUSTOMER_WEEKS`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer_weeks: Option<u8>,
}

impl FollowUp {
    /// Whether nothing follows.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// A mail to the shop about what a customer has done. An order has each at most once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ShopMail {
    /// The order was placed.
    Placed,
    /// The customer cancelled copies, and this many remain.
    Cancelled(u32),
    /// The customer withdrew, after this many other withdrawals. Undone ones count too.
    Withdrawn(usize),
}
