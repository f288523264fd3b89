//! What the shop owes on its gift cards in a period.

use super::GiftCards;
use domain::Problem;
use domain::balance::BlockReason;
use domain::balance::history::CardFigures;
use domain::balance::{BalanceId, Card};
use order_rules::report::Period;
use serve::clock;
use wire::balance::CardQuery;

pub struct CardReport {
    /// The cards that had money on them or were changed, the oldest first.
    pub rows: Vec<CardRow>,
    pub total: CardFigures,
}

pub struct CardRow {
    pub id: BalanceId,
    /// When it was issued, in Unix milliseconds.
    pub issued_ms: u64,
    pub card: Card,
    pub figures: CardFigures,
    /// Empty for a card that was bought online.
    pub issuer: String,
    /// The staff who have seen its code since, with commas between them.
    pub viewers: String,
    pub is_revoked: bool,
    pub block_reason: Option<BlockReason>,
}

impl GiftCards {
    pub async fn report(&self, period: &Period) -> Result<CardReport, Problem> {
        // A card that will expire later in the period is not written off yet.
        let now_ms = clock::now_ms();
        let times = period.times();
        let times = times.start.min(now_ms + 1)..times.end.min(now_ms + 1);
        let mut report = CardReport { rows: Vec::new(), total: CardFigures::default() };
        let mut before = None;
        loop {
            let mut cards = self.latest(None, before, CardQuery::MAX_CARDS).await?;
            for history in &mut cards {
                // What a catalog has written while its clock was ahead has happened all the same.
                for entry in &mut history.entries {
                    entry.at_ms = entry.at_ms.min(now_ms);
                }
                let Some((issued_ms, card)) = history.balance.issue else { continue };
                before = Some((issued_ms, history.id));
                let figures = history.figures(&times);
                if figures != CardFigures::default() || times.contains(&issued_ms) {
                    report.total += figures;
                    report.rows.push(CardRow {
                        id: history.id,
                        issued_ms,
                        card,
                        figures,
                        issuer: history.issuer().map_or_default(ToString::to_string),
                        viewers: Vec::from_iter(history.viewers()).join(", "),
                        is_revoked: history.is_revoked(),
                        block_reason: history.block_reason(),
                    });
                }
            }
            if cards.len() < CardQuery::MAX_CARDS as usize {
                report.rows.reverse();
                return Ok(report);
            }
        }
    }
}
