//! What staff and their programs do with a gift card that belongs to no order. Every call can be repeated.

use super::GiftCards;
use domain::balance::history::CardHistory;
use domain::balance::{
    BalanceChange, BalanceId, BalanceRefusal, BalanceRequest, Card, CardOrigin, ConfirmedChange, DrawId, Purpose,
};
use domain::gift_card::{CardCode, CodeEnding};
use domain::{IdempotencyKey, OperatorName, Problem, ProblemKind};
use uuid::Uuid;
use wire::balance::{CardQuery, MAX_BALANCES};

/// Why a card was not changed, or may not have been.
#[derive(Clone, Debug, thiserror::Error)]
pub enum CounterError {
    #[error(transparent)]
    Refused(#[from] BalanceRefusal),
    #[error(transparent)]
    Failed(#[from] Problem),
}

impl From<CounterError> for Problem {
    fn from(error: CounterError) -> Self {
        match error {
            CounterError::Refused(refusal) => refusal.into(),
            CounterError::Failed(problem) => problem,
        }
    }
}

#[derive(Debug)]
pub struct IssuedCard {
    pub id: BalanceId,
    pub code: CardCode,
}

impl GiftCards {
    /// Returns a card with all its entries, also while a catalog is down.
    pub async fn history(&self, id: BalanceId) -> Result<Option<CardHistory>, Problem> {
        Ok(self.catalogs.gift_cards(CardQuery::One(id)).await?.pop())
    }

    /// Returns the cards that were issued last, before this time and id.
    pub async fn latest(
        &self,
        ending: Option<CodeEnding>,
        before: Option<(u64, BalanceId)>,
        limit: u32,
    ) -> Result<Vec<CardHistory>, Problem> {
        Ok(self.catalogs.gift_cards(CardQuery::Latest { ending, before, limit }).await?)
    }

    pub(crate) async fn change_card(
        &self,
        id: BalanceId,
        change: BalanceChange,
        by: &OperatorName,
    ) -> Result<ConfirmedChange, CounterError> {
        let request = BalanceRequest { changes: vec![(id, change)], by: by.clone(), cancelled_order: None };
        Ok(self.change(&request).await??)
    }

    pub async fn issue(
        &self,
        cents: u64,
        origin: CardOrigin,
        key: &IdempotencyKey,
        by: &OperatorName,
    ) -> Result<IssuedCard, CounterError> {
        let code = self.keys.counter_code(by, key);
        let id = self.keys.card_id(&code);
        let card = Card { cents, ending: code.ending(), origin, order: None, expires_ms: None };
        let stored = self.change_card(id, BalanceChange::Open(card), by).await?.balance.card();
        if stored == Some(card) { Ok(IssuedCard { id, code }) } else { Err(BalanceRefusal::OtherAmount.into()) }
    }

    /// Takes a payment at the counter, and returns its draw.
    pub async fn spend(
        &self,
        id: BalanceId,
        cents: u64,
        key: &IdempotencyKey,
        by: &OperatorName,
    ) -> Result<DrawId, CounterError> {
        let draw = self.keys.counter_draw(by, key);
        let take = BalanceChange::Take { draw, total: cents, purpose: Purpose::Counter, max_uses: None };
        self.change_card(id, take, by).await.map(|_| draw)
    }

    /// Refunds a payment at the counter. `total_cents` includes its earlier refunds. An order refunds its payments by itself.
    pub async fn refund(
        &self,
        card: &CardHistory,
        draw: DrawId,
        total_cents: u64,
        by: &OperatorName,
    ) -> Result<(), CounterError> {
        if !(1..=card.counter_payment(draw).taken).contains(&total_cents) {
            let detail = "This card has no such payment at the counter, or it was smaller.";
            return Err(Problem::definite(409, ProblemKind::GiftCardRefused, detail).into());
        }
        let change = BalanceChange::Return { draw, total: total_cents, purpose: Purpose::Counter };
        self.change_card(card.id, change, by).await.map(drop)
    }

    pub async fn set_blocked(&self, id: BalanceId, is_blocked: bool, by: &OperatorName) -> Result<(), CounterError> {
        self.change_card(id, if is_blocked { BalanceChange::Block } else { BalanceChange::Unblock }, by).await.map(drop)
    }

    /// Takes a card back whole. Fails if any of its `cents` are spent.
    pub async fn revoke(&self, id: BalanceId, cents: u64, by: &OperatorName) -> Result<(), CounterError> {
        let draw = DrawId(Uuid::new_v5(&id.0, b"revocation"));
        let take = BalanceChange::Take { draw, total: cents, purpose: Purpose::Revocation, max_uses: None };
        self.change_card(id, take, by).await.map(drop)
    }

    /// Adds the cards that the shop does not have, and returns how many those were. After a failure, some may have been added.
    pub async fn import(&self, cards: &[(BalanceId, Card)], by: &OperatorName) -> Result<usize, Problem> {
        let mut added = 0;
        for part in cards.chunks(MAX_BALANCES) {
            let changes = part.iter().map(|(id, card)| (*id, BalanceChange::Open(*card))).collect();
            let answers = self.change_all(&BalanceRequest { changes, by: by.clone(), cancelled_order: None }).await;
            let answers = answers.map_err(|problem| Problem { definite: problem.definite && added == 0, ..problem })?;
            added += answers.iter().flatten().filter(|answer| answer.is_new).count();
        }
        Ok(added)
    }
}
