//! The account of one actor for one book: the units that it added, removed, sold, received and gave.

use journal::ActorId;
use std::collections::BTreeMap;

/// Totals over all entries that were read, in units.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Account {
    /// The actor's last entry that changed the shown state of this book.
    pub seq: u64,
    /// Units that it added to the shop.
    pub minted: u64,
    /// Units that it removed from the shop.
    pub burned: u64,
    /// Units in its sales that are not cancelled.
    pub sold: u64,
    /// Units that it got from others.
    pub got: u64,
    /// Units that it gave to others.
    pub gave: u64,
}

/// The accounts of all actors for one book.
pub type Accounts = BTreeMap<ActorId, Account>;

impl Account {
    /// The number of units that this actor may sell, give or remove, as far as known here.
    ///
    /// For this replica's own actor it is exact and never negative. For another it may be negative for a while: its sale has
    /// arrived, but not the transfer before it.
    pub fn rights(&self) -> i128 {
        i128::from(self.minted) + i128::from(self.got)
            - i128::from(self.gave)
            - i128::from(self.burned)
            - i128::from(self.sold)
    }

    /// The same as an unsigned number; 0 if it is negative.
    pub fn units(&self) -> u64 {
        u64::try_from(self.rights()).unwrap_or(0)
    }

    /// How this actor changed the number of units in the shop. Transfers cancel out.
    pub fn net(&self) -> i64 {
        let net = i128::from(self.minted) - i128::from(self.burned) - i128::from(self.sold);
        i64::try_from(net).unwrap_or(if net < 0 { i64::MIN } else { i64::MAX })
    }
}
