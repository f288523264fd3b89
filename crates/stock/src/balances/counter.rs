//! Decides a payment at the counter. Unlike an order, a till keeps its own record, so its last answer has to stay true.
//!
//! **A refused key takes nothing afterwards.** The exception is a till without `final_refusal`, which may try again, for example after
//! the card was unblocked. Its new request looks like an old one that was held up. So the first request that the card could pay only
//! starts a pause, and is told to come back after it. A later request is taken as the sign that the till still waits, although it
//! could be a second one that was held up. It must have reached its frontend after the pause began, so that a frontend's own retries
//! don't count.

use super::{check_enough, missing_amount};
use domain::balance::{Balance, BalanceChange, BalanceRefusal, DrawId, DrawTotals, Purpose};

/// A frontend that was stalled gets several old requests at once. The pause is long enough to turn all of them away.
const PAUSE_S: u16 = 60;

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
    pub(super) fn decide(
        self,
        known_pause_ms: Option<u64>,
        now_ms: u64,
    ) -> Result<Option<BalanceChange>, BalanceRefusal> {
        // A refund must reach every catalog before the till hears of it.
        if self.totals.returned > 0 || missing_amount(self.totals, self.total, Purpose::Counter)? == 0 {
            return Ok(None);
        }
        if let Err(reason) = self.check_card(now_ms) {
            return Ok(Some(self.refuse(reason)));
        }
        let needs_pause = match self.totals.refusal {
            None => false,
            // A till that reuses keys may ask at once for what it was told is left.
            Some(BalanceRefusal::Short(cents)) if known_pause_ms.is_some() => self.total > cents,
            Some(_) => true,
        };
        if !needs_pause {
            return Ok(Some(self.take()));
        }
        match (self.pause_left_s(now_ms), known_pause_ms) {
            (Some(0), Some(known_ms)) if known_ms == self.totals.paused_ms => Ok(Some(self.take())),
            // This leaves the outcome open, so it need not wait for the other catalogs.
            (Some(seconds), Some(_)) => Err(BalanceRefusal::TooSoon(seconds.max(1))),
            _ => Ok(Some(self.refuse(BalanceRefusal::TooSoon(PAUSE_S)))),
        }
    }

    pub(super) fn confirm(self, written: Option<BalanceChange>, now_ms: u64) -> Result<(), BalanceRefusal> {
        if missing_amount(self.totals, self.total, Purpose::Counter)? == 0 {
            return match written {
                // A later attempt has taken the money, and the other catalogs may not have stored that yet.
                Some(BalanceChange::Refuse { .. }) => Err(BalanceRefusal::Overtaken),
                _ if self.balance.is_overdrawn() => Err(BalanceRefusal::Overdrawn),
                _ => Ok(()),
            };
        }
        // No till may hear a refusal during a pause, because the next request after the pause is accepted.
        if let Some(seconds) = self.pause_left_s(now_ms) {
            return Err(BalanceRefusal::TooSoon(seconds.max(1)));
        }
        // A till can be refused again for another reason, and needs the current one.
        self.check_card(now_ms)?;
        Err(self.totals.refusal.unwrap_or(BalanceRefusal::Overtaken))
    }

    fn check_card(self, now_ms: u64) -> Result<(), BalanceRefusal> {
        check_enough(&self.balance, self.total, (Purpose::Counter, None), now_ms)
    }

    /// The seconds that are left of the pause; `None` if none has begun since the latest refusal.
    fn pause_left_s(self, now_ms: u64) -> Option<u16> {
        let end_ms = self.totals.paused_ms + u64::from(PAUSE_S) * 1000;
        let seconds = end_ms.saturating_sub(now_ms).div_ceil(1000).try_into().unwrap_or(u16::MAX);
        (self.totals.paused_ms > self.totals.refused_ms).then_some(seconds)
    }

    const fn take(self) -> BalanceChange {
        BalanceChange::Take { draw: self.draw, total: self.total, purpose: Purpose::Counter, max_uses: None }
    }

    const fn refuse(self, reason: BalanceRefusal) -> BalanceChange {
        BalanceChange::Refuse { draw: self.draw, reason }
    }
}
