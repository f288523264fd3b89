//! Balances: the money on a gift card, and the uses of a limited discount code. They are never spent twice.
//!
//! How an order is paid with a gift card (`docs/design/decisions/0028`):
//!
//! 1. The checkout reads the card's balance, and lists a [`Draw`](crate::draw::Draw) in the order's terms. The sale commits as usual.
//! 2. `crates/order-rules/src/balances.rs` sees that the draw is open. Until it is confirmed, the order is not packed, charged or
//!    mailed. `frontend/shop/src/orders/balances.rs` asks the catalogs at once, and again from the outbox.
//! 3. One catalog writes the draw to its journal, if enough is left (`crates/stock/src/balances.rs`). It confirms the draw only when
//!    every catalog has stored it (`catalog/src/balances.rs`). So no lost disk brings spent money back.
//! 4. The order records the answer as an event, which counts as a payment. An order whose draw is refused is cancelled.
//! 5. While the shop holds more than the order is worth, the difference is returned to its cards.
//!
//! If the money for a card goes back to its buyer, the order that issued it blocks it, with the cards that have replaced it. It also
//! warns each order that those cards have paid for.
//!
//! A draw has two running totals, *taken* and *returned*, which only grow. So a repeated request changes nothing, and the
//! journals can be read in any sequence. `tools/proof` checks these steps in every possible sequence.

pub mod history;

use crate::gift_card::CodeEnding;
use crate::{DAY_MS, NotValid, OperatorName, OrderId, OrderNumber, Problem, ProblemKind, range};
use derive_more::Display;
use serde::{Deserialize, Serialize};
use std::str::FromStr;
use strum::IntoStaticStr;
use uuid::Uuid;

/// How long an expired card can be used again after a refund to it, in milliseconds: 30 days.
const REFUND_GRACE_MS: u64 = 30 * DAY_MS;

/// A keyed hash of a code. It does not reveal the code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, Display)]
#[serde(transparent)]
pub struct BalanceId(pub Uuid);

impl FromStr for BalanceId {
    type Err = NotValid;

    fn from_str(text: &str) -> Result<Self, NotValid> {
        text.parse().map(Self).map_err(|_| NotValid("a gift card's id must be a UUID"))
    }
}

/// Tells the draws from one balance apart. It follows from the order or the form, so a repetition has the same one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct DrawId(pub Uuid);

/// A gift card, as it was issued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Card {
    #[serde(deserialize_with = "range::count")]
    pub cents: u64,
    pub ending: CodeEnding,
    pub origin: CardOrigin,
    /// The order with which it was bought, or for which it is store credit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order: Option<OrderNumber>,
    /// For a replacement, the order that issued the first card.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_order: Option<OrderNumber>,
    /// From when it is no longer valid, in Unix milliseconds. Only imported cards expire.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "range::count_if_any")]
    pub expires_ms: Option<u64>,
    /// A number of the form that has issued it under its own code. It tells a repetition from a second sale of that plastic card.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub form: Option<u32>,
}

impl Card {
    /// The order whose payment has brought the money on the card.
    pub fn paying_order(self) -> Option<OrderNumber> {
        self.order.or(self.first_order)
    }
}

/// Why a gift card was issued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum CardOrigin {
    /// A customer paid for it.
    Sold,
    /// A customer got it instead of a refund.
    StoreCredit,
    /// It replaces a lost card, or one from another system.
    Replacement,
    /// It came from a spreadsheet, with its code.
    Imported,
}

impl CardOrigin {
    /// The origins that staff can choose.
    pub const BY_HAND: [Self; 3] = [Self::Sold, Self::StoreCredit, Self::Replacement];

    /// The name as in JSON, forms and reports.
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// What a draw is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Purpose {
    Order(OrderNumber),
    /// A purchase at the shop's till.
    Counter,
    /// The card is taken back whole, because its buyer gets a refund or it was issued by mistake.
    Revocation,
    /// A payment whose record was lost, as by a restore.
    LostInRestore,
    /// The money moves to this new card.
    Replacement(BalanceId),
}

impl Purpose {
    /// Whether it only puts a card's record right. Staff can do that while cards are frozen after a loss.
    pub const fn is_correction(self) -> bool {
        match self {
            Self::Revocation | Self::LostInRestore => true,
            Self::Order(_) | Self::Counter | Self::Replacement(_) => false,
        }
    }
}

/// Why a card is blocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum BlockReason {
    /// It is lost or stolen, so its holder gets another one.
    Lost,
    /// Staff doubt that its holder has a right to the money.
    Suspicion,
    /// The money for it has gone back to its buyer, as in a chargeback.
    Unpaid,
}

impl BlockReason {
    /// The reasons that staff can choose.
    pub const BY_HAND: [Self; 2] = [Self::Lost, Self::Suspicion];

    /// The name as in JSON and forms.
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A change of a balance. Amounts are cents for a card, and uses for a code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BalanceChange {
    Open(Card),
    /// Raises what a draw has taken to this total.
    Take {
        draw: DrawId,
        #[serde(deserialize_with = "range::count")]
        total: u64,
        purpose: Purpose,
        /// The uses that a code has in all. The limit is stored with the code, where staff can change it. `None` for a card.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        max_uses: Option<u32>,
    },
    /// Raises what a draw has returned to this total. The draw takes nothing afterwards, so this also stops a request that is
    /// still on its way.
    Return {
        draw: DrawId,
        #[serde(deserialize_with = "range::count")]
        total: u64,
        purpose: Purpose,
    },
    /// Records that a draw was refused, so that a repetition that is still on its way takes nothing.
    Refuse {
        draw: DrawId,
        reason: BalanceRefusal,
    },
    BlockFor(BlockReason),
    Unblock,
    /// A member of staff has seen the code.
    Reveal,
}

impl BalanceChange {
    pub const fn draw(self) -> Option<DrawId> {
        match self {
            Self::Take { draw, .. } | Self::Return { draw, .. } | Self::Refuse { draw, .. } => Some(draw),
            Self::Open(_) | Self::BlockFor(_) | Self::Unblock | Self::Reveal => None,
        }
    }

    /// Whether it spends money or a use, which a frozen balance refuses.
    pub const fn is_spending(self) -> bool {
        matches!(self, Self::Take { purpose, .. } if !purpose.is_correction())
    }

    pub const fn purpose(self) -> Option<Purpose> {
        match self {
            Self::Take { purpose, .. } | Self::Return { purpose, .. } => Some(purpose),
            Self::Open(_) | Self::Refuse { .. } | Self::BlockFor(_) | Self::Unblock | Self::Reveal => None,
        }
    }
}

/// A change in a catalog's journal.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(from = "crate::old_formats::AnyBalanceEntry")]
pub struct BalanceEntry {
    pub balance: BalanceId,
    pub change: BalanceChange,
    /// For blocking and unblocking: higher than that of each earlier such entry, whatever the clocks say.
    #[serde(skip_serializing_if = "range::is_zero")]
    pub revision: u32,
    /// The time in Unix milliseconds, by the writer's clock.
    pub at_ms: u64,
    pub by: OperatorName,
}

impl BalanceEntry {
    /// The reason, if the entry blocks a card.
    pub const fn block_reason(&self) -> Option<BlockReason> {
        if let BalanceChange::BlockFor(reason) = self.change { Some(reason) } else { None }
    }
}

impl BalanceId {
    /// The change that takes this card back whole.
    pub fn revocation(self, cents: u64) -> BalanceChange {
        let draw = DrawId(Uuid::new_v5(&self.0, b"revocation"));
        BalanceChange::Take { draw, total: cents, purpose: Purpose::Revocation, max_uses: None }
    }
}

/// The running totals of a draw.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct DrawTotals {
    pub taken: u64,
    pub returned: u64,
    /// Why the draw was refused. Of several reasons, this is the one that allows the least.
    pub refusal: Option<BalanceRefusal>,
}

impl DrawTotals {
    /// What the draw keeps. It is never below zero, so a return can't create money.
    pub const fn kept(self) -> u64 {
        self.taken.saturating_sub(self.returned)
    }

    /// Returns the totals after an entry of this draw.
    #[must_use]
    pub fn after(self, entry: &BalanceEntry) -> Self {
        match entry.change {
            BalanceChange::Take { total, .. } => Self { taken: self.taken.max(total), ..self },
            BalanceChange::Return { total, .. } => Self { returned: self.returned.max(total), ..self },
            BalanceChange::Refuse { reason, .. } => {
                Self { refusal: Some(self.refusal.map_or(reason, |earlier| earlier.min(reason))), ..self }
            }
            BalanceChange::Open(_) | BalanceChange::BlockFor(_) | BalanceChange::Unblock | BalanceChange::Reveal => {
                self
            }
        }
    }
}

/// The state of a balance. It does not depend on the sequence in which its entries were applied.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Balance {
    /// The time of issue in Unix milliseconds, and the card. `None` for a code, and for a card that the shop does not know.
    pub issue: Option<(u64, Card)>,
    /// What all its draws keep.
    pub used: u64,
    pub block_revision: u32,
    /// `None` unless it is blocked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub block_reason: Option<BlockReason>,
    /// The time of the latest return, in Unix milliseconds.
    pub last_return_ms: Option<u64>,
}

impl Balance {
    /// Applies an entry. `totals` are those of its draw before the entry.
    pub fn apply(&mut self, entry: &BalanceEntry, totals: DrawTotals) {
        self.used = self.used.saturating_add(totals.after(entry).kept()).saturating_sub(totals.kept());
        match entry.change {
            BalanceChange::Open(card) => {
                let issue = (entry.at_ms, card);
                self.issue = Some(self.issue.map_or(issue, |earlier| earlier.min(issue)));
            }
            BalanceChange::Take { .. } | BalanceChange::Refuse { .. } | BalanceChange::Reveal => (),
            BalanceChange::Return { .. } => self.last_return_ms = self.last_return_ms.max(Some(entry.at_ms)),
            BalanceChange::BlockFor(_) | BalanceChange::Unblock => {
                // Of two entries with one revision, the one that blocks wins.
                let new = (entry.revision, entry.block_reason());
                (self.block_revision, self.block_reason) = new.max((self.block_revision, self.block_reason));
            }
        }
    }

    pub const fn is_blocked(&self) -> bool {
        self.block_reason.is_some()
    }

    pub fn card(&self) -> Option<Card> {
        self.issue.map(|(_, card)| card)
    }

    /// The cents on the card, whether or not they can be spent.
    pub fn remaining_cents(&self) -> u64 {
        self.card().map_or(0, |card| card.cents.saturating_sub(self.used))
    }

    pub fn is_overdrawn(&self) -> bool {
        self.card().is_some_and(|card| card.cents < self.used)
    }

    /// From when the card is no longer valid, in Unix milliseconds. A refund must not vanish in an expired card, so it extends this.
    pub fn expires_ms(&self) -> Option<u64> {
        let extended_ms = self.last_return_ms.map_or(0, |at_ms| at_ms + REFUND_GRACE_MS);
        Some(self.card()?.expires_ms?.max(extended_ms))
    }

    /// The cents that can be spent at this time, in Unix milliseconds.
    ///
    /// # Errors
    /// If the card is unknown, blocked or expired.
    pub fn spendable_cents(&self, now_ms: u64) -> Result<u64, BalanceRefusal> {
        if self.issue.is_none() {
            Err(BalanceRefusal::Unknown)
        } else if self.is_blocked() {
            Err(BalanceRefusal::Blocked)
        } else if self.expires_ms().is_some_and(|expires_ms| expires_ms <= now_ms) {
            Err(BalanceRefusal::Expired)
        } else {
            Ok(self.remaining_cents())
        }
    }
}

/// A request to a catalog. A repetition moves no money.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BalanceRequest {
    /// Each is decided on its own.
    pub changes: Vec<(BalanceId, BalanceChange)>,
    pub by: OperatorName,
    /// The order whose cancellation is the reason. The request fails while a second sale of that order could still be shipped.
    pub cancelled_order: Option<OrderId>,
}

impl BalanceRequest {
    pub const fn new(changes: Vec<(BalanceId, BalanceChange)>, by: OperatorName) -> Self {
        Self { changes, by, cancelled_order: None }
    }
}

/// A change that every catalog has stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ConfirmedChange {
    pub balance: Balance,
    /// False if an earlier request had made it.
    pub is_new: bool,
}

/// Why a balance does not take a change. The texts are those of the API.
///
/// The sequence matters to [`DrawTotals::refusal`]: the reasons that stop every amount come before [`Self::Short`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum BalanceRefusal {
    #[error("There is no gift card with this code")]
    Unknown,
    #[error("This gift card is blocked")]
    Blocked,
    #[error("This gift card has expired")]
    Expired,
    #[error("This gift card has only {0} cents left")]
    Short(u64),
    #[error("This code has been used as often as it may be")]
    UsedUp,
    #[error("This payment has been refunded")]
    Returned,
    #[error("This key has been used with another amount")]
    OtherAmount,
    /// The change is written, but two catalogs have given the same money away.
    #[error("This gift card is overdrawn")]
    Overdrawn,
    /// The card could pay now, but this may be an attempt that the till has given up.
    #[error("This payment was refused before. Use a new key to try again")]
    RefusedBefore,
    #[error("Another request with this key has taken the payment. Send this one again")]
    Overtaken,
}

impl From<BalanceRefusal> for Problem {
    fn from(refusal: BalanceRefusal) -> Self {
        let detail = format!("{refusal}.");
        match refusal {
            BalanceRefusal::OtherAmount => Self::definite(ProblemKind::KeyReused, detail).at("Idempotency-Key"),
            BalanceRefusal::UsedUp => Self::definite(ProblemKind::CodeRefused, detail).at("discount_code"),
            BalanceRefusal::Overtaken => Self::uncertain(ProblemKind::BalancesUnavailable, detail),
            BalanceRefusal::Unknown
            | BalanceRefusal::Blocked
            | BalanceRefusal::Expired
            | BalanceRefusal::Short(_)
            | BalanceRefusal::Returned
            | BalanceRefusal::RefusedBefore
            | BalanceRefusal::Overdrawn => Self::definite(ProblemKind::GiftCardRefused, detail),
        }
    }
}
