//! Decides whether a gift card or a limited code takes a change. This is the rule that prevents double spending.
//!
//! Unlike a unit of stock, a balance has no owner. A catalog that changes one works in three steps:
//!
//! 1. It writes what [`Balances::decide`] allows. It also writes that it refuses an order or a payment at the counter, because an
//!    earlier attempt may still be on its way.
//! 2. It waits until every catalog has stored the entry, and then reads their journals.
//! 3. It answers with [`Balances::confirm`].
//!
//! The first step is enough while one catalog decides and no disk fails. The wait keeps a lost disk from bringing spent money back.
//! The last step matters if two catalogs both believe that they decide: at least one of them then sees the other's entry.

mod counter;

use crate::KnownSale;
use counter::Payment;
use domain::balance::BlockReason;
use domain::balance::{Balance, BalanceChange, BalanceEntry, BalanceId, BalanceRefusal, DrawId, DrawTotals, Purpose};
use domain::fulfilment::reached;
use domain::sale::SaleRef;
use domain::{Fulfilment, FulfilmentStep, OperatorName};
use journal::ActorId;
use std::collections::BTreeMap;

/// The stored state of some balances and draws. One that is not loaded counts as new.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Balances {
    pub balances: BTreeMap<BalanceId, Balance>,
    pub draws: BTreeMap<(BalanceId, DrawId), DrawTotals>,
}

/// An entry, to be found by its balance and by its draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BalanceRow {
    pub balance: BalanceId,
    pub draw: Option<DrawId>,
    pub at: SaleRef,
}

impl Balances {
    pub fn balance(&self, id: BalanceId) -> Balance {
        self.balances.get(&id).copied().unwrap_or_default()
    }

    fn totals(&self, id: BalanceId, change: BalanceChange) -> DrawTotals {
        change.draw().and_then(|draw| self.draws.get(&(id, draw))).copied().unwrap_or_default()
    }

    /// Applies a journal entry, of any actor.
    pub fn apply(&mut self, entry: &BalanceEntry) {
        let totals = self.totals(entry.balance, entry.change);
        self.balances.entry(entry.balance).or_default().apply(entry, totals);
        if let Some(draw) = entry.change.draw() {
            self.draws.insert((entry.balance, draw), totals.after(entry));
        }
    }

    /// Returns the entry that a change needs, if it needs one. Apply it before deciding another one.
    pub fn decide(
        &self,
        id: BalanceId,
        change: BalanceChange,
        by: &OperatorName,
        now_ms: u64,
    ) -> Result<Option<BalanceEntry>, BalanceRefusal> {
        let balance = self.balance(id);
        let totals = self.totals(id, change);
        let entry = |change| BalanceEntry { balance: id, change, revision: 0, at_ms: now_ms, by: by.clone() };
        let mut revision = 0;
        let is_new = match change {
            // A card keeps its first value, so an import that is repeated after some spending refills nothing.
            BalanceChange::Open(_) => balance.card().is_none(),
            BalanceChange::Take { draw, total, purpose: Purpose::Counter, .. } => {
                return Ok(Payment { balance, draw, totals, total }.decide(now_ms)?.map(entry));
            }
            // `confirm` reports the refusal, once every catalog has stored it.
            BalanceChange::Take { .. } if totals.refusal.is_some() => false,
            BalanceChange::Refuse { .. } | BalanceChange::Reveal => true,
            BalanceChange::Take { draw, total, purpose, max_uses } => {
                let missing = missing_amount(totals, total, purpose)?;
                if missing == 0 {
                    return Ok(None);
                }
                match (check_enough(&balance, missing, (purpose, max_uses), now_ms), purpose) {
                    (Ok(()), _) => true,
                    // The card may be refunded or unblocked at any moment.
                    (Err(reason), Purpose::Order(_)) => return Ok(Some(entry(BalanceChange::Refuse { draw, reason }))),
                    (Err(reason), _) => return Err(reason),
                }
            }
            BalanceChange::Return { total, .. } => totals.returned < total,
            BalanceChange::BlockFor(_) | BalanceChange::Unblock => {
                balance.card().ok_or(BalanceRefusal::Unknown)?;
                revision = balance.block_revision.saturating_add(1);
                balance.block_reason != entry(change).block_reason()
            }
        };
        Ok(is_new.then(|| BalanceEntry { revision, ..entry(change) }))
    }

    /// Returns the entry that repeats a change which an order shows, if it is lost. The money has moved, so no balance refuses it.
    pub fn rebook(&self, entry: BalanceEntry) -> Option<BalanceEntry> {
        let balance = self.balance(entry.balance);
        let totals = self.totals(entry.balance, entry.change);
        let (is_lost, revision) = match entry.change {
            BalanceChange::Open(_) => (balance.card().is_none(), 0),
            BalanceChange::Take { total, .. } => (totals.taken < total, 0),
            BalanceChange::Return { total, .. } => (totals.returned < total, 0),
            // If the card has had this many changes of its block, staff have overruled the order.
            BalanceChange::BlockFor(_) => {
                (!balance.is_blocked() && balance.block_revision < entry.revision, entry.revision)
            }
            BalanceChange::Unblock => {
                let is_unpaid = balance.block_reason == Some(BlockReason::Unpaid);
                (is_unpaid && balance.block_revision < entry.revision, entry.revision)
            }
            BalanceChange::Refuse { .. } | BalanceChange::Reveal => (false, 0),
        };
        is_lost.then_some(BalanceEntry { revision, ..entry })
    }

    /// Checks a change that [`Self::decide`] has accepted, after every catalog has stored it and all journals were read again.
    /// `written` is the change in the entry that it has returned.
    pub fn confirm(
        &self,
        id: BalanceId,
        change: BalanceChange,
        written: Option<BalanceChange>,
        now_ms: u64,
    ) -> Result<Balance, BalanceRefusal> {
        let balance = self.balance(id);
        let totals = self.totals(id, change);
        if let BalanceChange::Take { draw, total, purpose: Purpose::Counter, .. } = change {
            return Payment { balance, draw, totals, total }.confirm(written, now_ms).map(|()| balance);
        }
        if let (BalanceChange::Take { total, .. }, Some(reason)) = (change, totals.refusal)
            && totals.taken < total
        {
            return Err(reason);
        }
        match change {
            BalanceChange::Take { total, purpose, .. } if is_too_late(totals, total, purpose) => {
                Err(BalanceRefusal::Returned)
            }
            BalanceChange::Take { max_uses: Some(uses), .. } if balance.used > uses.into() => {
                Err(BalanceRefusal::UsedUp)
            }
            BalanceChange::Take { .. } if balance.is_overdrawn() => Err(BalanceRefusal::Overdrawn),
            BalanceChange::Take { .. }
            | BalanceChange::Open(_)
            | BalanceChange::Return { .. }
            | BalanceChange::Refuse { .. }
            | BalanceChange::BlockFor(_)
            | BalanceChange::Reveal
            | BalanceChange::Unblock => Ok(balance),
        }
    }
}

/// Whether a return stops a request to take this total. A request that was held up must not undo the cancellation of its order.
///
/// An order may still ask for what it has taken before, because its replica may lack the first answer. A refusal would cancel a paid
/// order, or hide its payment.
const fn is_too_late(totals: DrawTotals, total: u64, purpose: Purpose) -> bool {
    let is_repetition = matches!(purpose, Purpose::Order(_)) && total <= totals.taken;
    totals.returned > 0 && !is_repetition
}

/// Returns what a draw has yet to take of this total.
const fn missing_amount(totals: DrawTotals, total: u64, purpose: Purpose) -> Result<u64, BalanceRefusal> {
    if is_too_late(totals, total, purpose) {
        return Err(BalanceRefusal::Returned);
    }
    // Only an order can want two amounts under one id. At the counter, this is a second purchase on an old form.
    if !matches!(purpose, Purpose::Order(_)) && totals.taken > 0 && totals.taken != total {
        return Err(BalanceRefusal::OtherAmount);
    }
    Ok(total.saturating_sub(totals.taken))
}

fn check_enough(
    balance: &Balance,
    amount: u64,
    (purpose, max_uses): (Purpose, Option<u32>),
    now_ms: u64,
) -> Result<(), BalanceRefusal> {
    if let Some(max_uses) = max_uses {
        let is_left = balance.used.saturating_add(amount) <= max_uses.into();
        return is_left.then_some(()).ok_or(BalanceRefusal::UsedUp);
    }
    let cents = match purpose {
        Purpose::Order(_) | Purpose::Counter => balance.spendable_cents(now_ms)?,
        Purpose::Replacement(_) if balance.block_reason == Some(BlockReason::Unpaid) => {
            return Err(BalanceRefusal::Blocked);
        }
        // The card may be blocked or expired by now.
        Purpose::Revocation | Purpose::LostInRestore | Purpose::Replacement(_) => balance.remaining_cents(),
    };
    (amount <= cents).then_some(()).ok_or(BalanceRefusal::Short(cents))
}

/// Whether no catalog has shipped an order or can still ship it. Every catalog must hold these sales and steps.
///
/// An order can have two sales, of which one is cancelled while the other is shipped. Its draws must then stay taken. The
/// cancellation of a retired actor may be known only to the order replicas, but its retirement has told all of them.
pub fn is_cancelled_for_good(
    sales: &[KnownSale],
    steps: &[FulfilmentStep],
    is_retired: impl Fn(ActorId) -> bool,
) -> bool {
    match reached(steps) {
        Fulfilment::Cancelled => true,
        Fulfilment::Shipped => false,
        Fulfilment::Placed | Fulfilment::Packed => sales.iter().all(|sale| !sale.live || is_retired(sale.at.actor)),
    }
}
