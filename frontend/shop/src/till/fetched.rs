//! Imports the lines that the link has fetched, and keeps them apart from those of Square's files.
//!
//! A sale has different keys in a file and in the link, so its time decides: the link has its periods, and files have the rest. The two
//! sources may disagree about the time of a sale that was made offline. So near the edge of a period, the receipt's number is compared too.

use super::link::LinkState;
use super::records::{Mark, Question};
use super::{LineOutcome, Till};
use book_files::till_file::reversal;
use domain::till::TillLine;
use domain::{Buyer, DAY_MS, MINUTE_MS, OperatorName, Problem};
use order_rules::till::{Doubt, TwinKind};
use std::collections::BTreeSet;

/// Square's limit on how late an offline sale arrives.
const OFFLINE_MS: u64 = 3 * DAY_MS;
/// A customer pays for an order at the till before staff mark it as collected. They get this long before they are asked about it.
const HOLD_MS: u64 = 15 * MINUTE_MS;

/// What has become of a fetched line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Settlement {
    /// It is a sale, a question or other goods.
    Done,
    /// It has to be tried again, for example because a catalog is down.
    Failed,
    TooManyQuestions,
}

impl Till {
    /// Drops the lines of Square's file that the link brings.
    pub(super) async fn without_linked(
        &self,
        mut lines: Vec<TillLine>,
        link: &LinkState,
    ) -> Result<Vec<TillLine>, Problem> {
        lines.retain(|line| !link.covers(line));
        let ends = link.periods.iter().flat_map(|period| [Some(period.begin_ms), period.end_ms]).flatten();
        for edge_ms in ends {
            if lines.iter().any(|line| line.at_ms.abs_diff(edge_ms) <= OFFLINE_MS) {
                let sales = self.receipts(edge_ms.saturating_sub(OFFLINE_MS), edge_ms + OFFLINE_MS, true).await?;
                lines.retain(|line| line.is_return || !sales.contains(&line.receipt));
            }
        }
        Ok(lines)
    }

    /// Returns the receipts of the till's sales in a period, either those that the link has fetched or those from files.
    async fn receipts(&self, from_ms: u64, until_ms: u64, are_fetched: bool) -> Result<BTreeSet<String>, Problem> {
        let mut sales = self.sales_of(Buyer::till(), from_ms, until_ms).await?;
        sales.retain(|order| order.fulfilment() != domain::Fulfilment::Cancelled);
        sales.retain(|order| order.events.iter().any(|event| event.by == link_name()) == are_fetched);
        Ok(sales.iter().filter_map(|order| order.till_receipt()).map(Into::into).collect())
    }

    /// Returns a return for each of these cancelled lines that has been imported.
    pub(super) async fn cancellations(&self, mut lines: Vec<TillLine>) -> Result<Vec<TillLine>, Problem> {
        if lines.is_empty() {
            return Ok(lines);
        }
        let questions = self.records.certain_state().await?.questions;
        let history = self.history(&lines.iter().collect::<Vec<_>>()).await?;
        let is_sold =
            |line: &TillLine| history.till_sales.contains_key(&self.order_id(&history.marks.ticket(&line.key)));
        lines.retain(|line| !line.is_return && (is_sold(line) || questions.contains_key(&line.key)));
        // The codes stay out of the key, because staff can change them at Square.
        let key = |line: &TillLine| reversal(&TillLine { key: line.key.clone(), ..TillLine::default() }).key;
        Ok(lines.iter().map(|line| TillLine { key: key(line), ..reversal(line) }).collect())
    }

    /// Imports lines of the period that began at `begin_ms`. Returns what has become of each.
    pub(super) async fn import_fetched(&self, lines: Vec<TillLine>, begin_ms: u64) -> Result<Vec<Settlement>, Problem> {
        let questions = self.records.certain_state().await?.questions;
        let history = self.history(&lines.iter().collect::<Vec<_>>()).await?;
        let mut plan = self.judge_lines(lines, history, &questions, begin_ms).await?;

        let may_be_in_file = |line: &TillLine, outcome: &LineOutcome| {
            let is_new = matches!(outcome, LineOutcome::Sale(_) | LineOutcome::Question(_));
            is_new && !line.is_return && line.at_ms <= begin_ms + OFFLINE_MS
        };
        if plan.lines.iter().zip(&plan.outcomes).any(|(line, outcome)| may_be_in_file(line, outcome)) {
            let in_files = self.receipts(begin_ms.saturating_sub(OFFLINE_MS), begin_ms + MINUTE_MS, false).await?;
            for (line, outcome) in plan.lines.iter().zip(&mut plan.outcomes) {
                if may_be_in_file(line, outcome) && in_files.contains(&line.receipt) {
                    *outcome = LineOutcome::Known;
                }
            }
        }

        let outcomes = self.sell_lines(&plan, &link_name()).await;
        let (mut marks, mut questions) = (Vec::new(), Vec::new());
        let mut settlements = vec![Settlement::Failed; plan.lines.len()];
        for ((line, outcome), settlement) in plan.lines.iter().zip(outcomes).zip(&mut settlements) {
            *settlement = match outcome {
                LineOutcome::Sale(_) | LineOutcome::Known | LineOutcome::Early => Settlement::Done,
                LineOutcome::OtherGoods => {
                    marks.push((plan.history.marks.ticket(&line.key), Mark::Dismissed));
                    Settlement::Done
                }
                LineOutcome::Question(Some(doubt)) => {
                    let held_until_ms = is_open_order(&doubt).then_some(line.at_ms + HOLD_MS);
                    questions.push(Question { held_until_ms, ..line.clone().into() });
                    Settlement::Done
                }
                LineOutcome::Question(None) => Settlement::Failed,
                LineOutcome::Postponed => Settlement::TooManyQuestions,
            };
        }
        self.records.mark(marks).await?;
        if !questions.is_empty() {
            self.records.ask(questions).await?;
        }
        Ok(settlements)
    }
}

/// The operator in the history of the link's sales.
fn link_name() -> OperatorName {
    "Square".parse().expect("a valid name")
}

fn is_open_order(doubt: &Doubt) -> bool {
    matches!(doubt, Doubt::Twins(twins) if twins.iter().any(|twin| twin.kind == TwinKind::Open))
}
