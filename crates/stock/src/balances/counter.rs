//! Decides a payment at the counter. Unlike an order, a till keeps its own record, so its last answer has to stay true.
//!
//! **A refused key takes nothing afterwards,** even if the card could pay by then. A new request with that key looks like an old
//! one that was held up, and the till may have taken cash since.

use super::{check_enough, missing_amount};
use domain::balance::{Balance, BalanceChange, BalanceRefusal, DrawId, DrawTotals, Purpose};

#[derive(Clone, Copy)]
pub(super) struct Payment {
    pub(super) balance: Balance,
    pub(super) draw: DrawId,
    pub(super) totals: DrawTotals,
    /// The amount in cents.
    pub(super) total: u64,
}

impl Payment {
    /// Returns the change to write. [`Self::confirm`] gives the answer, once every catalog has stored the change.
    pub(super) fn decide(self, now_ms: u64) -> Result<Option<BalanceChange>, BalanceRefusal> {
        // A refund must reach every catalog before the till hears of it.
        if self.totals.returned > 0 || missing_amount(self.totals, self.total, Purpose::Counter)? == 0 {
            return Ok(None);
        }
        let refusal = self.check_card(now_ms).err().or(self.totals.refusal);
        Ok(Some(refusal.map_or(self.take(), |reason| self.refuse(reason))))
    }

    pub(super) fn confirm(self, written: Option<BalanceChange>, now_ms: u64) -> Result<(), BalanceRefusal> {
        if missing_amount(self.totals, self.total, Purpose::Counter)? == 0 {
            return match written {
                // Another catalog has taken the money, and the other catalogs may not have stored that yet.
                Some(BalanceChange::Refuse { .. }) => Err(BalanceRefusal::Overtaken),
                _ if self.balance.is_overdrawn() => Err(BalanceRefusal::Overdrawn),
                _ => Ok(()),
            };
        }
        // A till can be refused again for another reason, and needs the current one.
        self.check_card(now_ms)?;
        Err(if self.totals.refusal.is_some() { BalanceRefusal::RefusedBefore } else { BalanceRefusal::Overtaken })
    }

    fn check_card(self, now_ms: u64) -> Result<(), BalanceRefusal> {
        check_enough(&self.balance, self.total, (Purpose::Counter, None), now_ms)
    }

    const fn take(self) -> BalanceChange {
        BalanceChange::Take { draw: self.draw, total: self.total, purpose: Purpose::Counter, max_uses: None }
    }

    const fn refuse(self, reason: BalanceRefusal) -> BalanceChange {
        BalanceChange::Refuse { draw: self.draw, reason }
    }
}
