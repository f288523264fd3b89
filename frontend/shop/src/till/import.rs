//! Previews and imports the lines of a file.
//!
//! A long file takes several requests. Each says where the next one begins. The file itself is not stored.

use super::facts::{Books, History};
use super::same_receipt::Stamp;
use super::stored::{Batch, Layout, MAX_QUESTIONS, Mark, Question, Ticket, TillState};
use super::{CONCURRENT_SALES, PART_LINES, TIME_LIMIT, Till, TillFile};
use domain::till::TillLine;
use domain::{ItemId, OperatorName, Problem};
use futures::{StreamExt as _, stream};
use order_rules::till::{Clarifications, Doubt, Verdict};
use serde::{Deserialize, Serialize};
use serve::clock;
use std::collections::BTreeMap;
use std::time::Instant;

/// What an import does with a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LineOutcome {
    Sale(ItemId),
    /// Staff are asked; without a doubt if the sale has failed.
    Question(Option<Doubt>),
    /// Staff would be asked, if there were not [`MAX_QUESTIONS`] already. The line waits for another import.
    Postponed,
    OtherGoods,
    /// An earlier file had it.
    Known,
    /// It is from before the beginning.
    Early,
}

/// The number of lines with each outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub sales: u64,
    pub questions: u64,
    pub postponed: u64,
    pub other_goods: u64,
    pub known: u64,
    pub early: u64,
}

impl Tally {
    #[must_use]
    pub fn with(mut self, outcomes: &[LineOutcome]) -> Self {
        for outcome in outcomes {
            let count = match outcome {
                LineOutcome::Sale(_) => &mut self.sales,
                LineOutcome::Question(_) => &mut self.questions,
                LineOutcome::Postponed => &mut self.postponed,
                LineOutcome::OtherGoods => &mut self.other_goods,
                LineOutcome::Known => &mut self.known,
                LineOutcome::Early => &mut self.early,
            };
            *count = count.saturating_add(1);
        }
        self
    }
}

/// What one request has imported.
#[derive(Clone, Debug)]
pub struct ImportPart {
    /// For each line from the request's first one on.
    pub outcomes: Vec<LineOutcome>,
    /// The line with which the next request begins; `None` at the end.
    pub next: Option<usize>,
}

pub(super) struct Plan {
    /// With the keys under which they count.
    pub(super) lines: Vec<TillLine>,
    pub(super) history: History,
    books: Books,
    pub(super) outcomes: Vec<LineOutcome>,
    /// How many further questions there is room for.
    room: usize,
}

impl Till {
    /// Returns what an import would do with each line now, and changes nothing.
    pub async fn preview(&self, file: &TillFile) -> Result<Vec<LineOutcome>, Problem> {
        Ok(self.plan(&file.lines, file.begin_ms.unwrap_or(0)).await?.outcomes)
    }

    async fn plan(&self, lines: &[TillLine], begin_ms: u64) -> Result<Plan, Problem> {
        let questions = self.records.certain_state().await?.questions;
        let mut lines = lines.to_vec();
        let history =
            self.settle_keys(lines.iter_mut().filter(|line| line.until_ms >= begin_ms).collect(), &questions).await?;
        self.judge_lines(lines, history, &questions, begin_ms).await
    }

    pub(super) async fn judge_lines(
        &self,
        lines: Vec<TillLine>,
        history: History,
        questions: &BTreeMap<String, Question>,
        begin_ms: u64,
    ) -> Result<Plan, Problem> {
        let mut new: Vec<&TillLine> = lines.iter().filter(|line| line.until_ms >= begin_ms).collect();
        let is_new =
            |line: &TillLine| !questions.contains_key(&line.key) && self.open_copies(&history, line) == line.copies;
        new.retain(|line| is_new(line));
        let mut books = self.books(&history, &new).await?;

        let mut room = MAX_QUESTIONS.saturating_sub(questions.len());
        let judge = |line: &TillLine| match books.judge(line, Clarifications::default()) {
            _ if line.until_ms < begin_ms => LineOutcome::Early,
            _ if !is_new(line) => LineOutcome::Known,
            Verdict::OtherGoods => LineOutcome::OtherGoods,
            Verdict::Sale(item) => {
                books.facts.take(item, line.copies);
                LineOutcome::Sale(item)
            }
            Verdict::Doubt(_) if room == 0 => LineOutcome::Postponed,
            Verdict::Doubt(doubt) => {
                room -= 1;
                LineOutcome::Question(Some(doubt))
            }
        };
        let outcomes = lines.iter().map(judge).collect();
        Ok(Plan { lines, history, books, outcomes, room })
    }

    /// Imports some lines of a file, beginning with the one at `start`. It remembers how the file was read.
    ///
    /// # Errors
    /// 422 if the file has no beginning. After any other error, some lines may be imported, and the same call imports the rest.
    pub async fn import(&self, file: &TillFile, start: usize, by: &OperatorName) -> Result<ImportPart, Problem> {
        let began = Instant::now();
        let mut all = ImportPart { outcomes: Vec::new(), next: Some(start) };
        // Every request has to read the whole file, so it takes as many lines as it has time for.
        while let Some(start) = all.next.filter(|_| began.elapsed() < TIME_LIMIT / 2) {
            let part = self.import_part(file, start, by).await?;
            all.outcomes.extend(part.outcomes);
            all.next = part.next;
        }
        Ok(all)
    }

    async fn import_part(&self, file: &TillFile, start: usize, by: &OperatorName) -> Result<ImportPart, Problem> {
        let detail =
            "This is the first file of its kind, so say from when its sales count, such as from=2026-11-02T09:00.";
        let begin_ms = file.begin_ms.ok_or_else(|| Problem::missing("from", detail))?;
        let lines = file.lines.get(start..).unwrap_or_default();
        let lines = &lines[..lines.len().min(PART_LINES)];
        let mut plan = self.plan(lines, begin_ms).await?;
        while let interrupted @ [_, ..] = plan.history.marks.interrupted_undos().as_slice() {
            Box::pin(self.undo(interrupted, by)).await?;
            plan = self.plan(lines, begin_ms).await?;
        }
        let layout = Layout {
            columns: file.columns.clone(),
            date_order: file.usual_date_order,
            begin_ms,
            used_ms: clock::now_ms(),
        };
        self.begin_part(&plan, layout).await?;

        plan.outcomes = self.sell_lines(&plan, by).await;
        let failures = plan.outcomes.iter_mut().filter(|outcome| **outcome == LineOutcome::Question(None));
        failures.skip(plan.room).for_each(|outcome| *outcome = LineOutcome::Postponed);
        let next = Some(start + plan.outcomes.len()).filter(|next| *next < file.lines.len());
        self.remember_lines(&plan).await?;
        if next.is_none() {
            let end = |state: &mut TillState| {
                let last = state.last_import.get_or_insert_default();
                last.newest_line_ms =
                    last.newest_line_ms.max(file.lines.last().map(|line| line.until_ms.min(clock::now_ms())));
                last.batch = last.batch.map(|batch| Batch { is_open: false, ..batch });
                last.is_unfinished = false;
            };
            self.records.change(end).await?;
            self.finish_sales().await;
        }
        Ok(ImportPart { outcomes: plan.outcomes, next })
    }

    /// Stores what is about to happen, so that Today can report an interruption, and an undo misses no line.
    async fn begin_part(&self, plan: &Plan, layout: Layout) -> Result<(), Problem> {
        let new = plan
            .lines
            .iter()
            .zip(&plan.outcomes)
            .filter(|(_, outcome)| !matches!(outcome, LineOutcome::Known | LineOutcome::Early));
        let tickets: Vec<Ticket> = new.map(|(line, _)| plan.history.marks.ticket(&line.key)).collect();
        let mut batch = None;
        let begin = |state: &mut TillState| {
            state.remember(layout);
            let last = state.last_import.get_or_insert_default();
            last.is_unfinished = true;
            if !tickets.is_empty() {
                let new = Batch { at_ms: clock::now_ms(), earlier_line_ms: last.newest_line_ms, is_open: true };
                batch = last.batch.filter(|batch| batch.is_open).or(Some(new));
                last.batch = batch;
            }
        };
        self.records.change(begin).await?;
        // An order never has a time in the future, but a till whose clock is ahead has.
        let is_ahead = |(line, outcome): &(&TillLine, &LineOutcome)| {
            matches!(outcome, LineOutcome::Sale(_)) && clock::now_ms() < line.until_ms
        };
        let stamp =
            |(line, _): (&TillLine, _)| (plan.history.marks.ticket(&line.key), Mark::Seen(Stamp::from_line(line)));
        self.records
            .mark(plan.lines.iter().zip(&plan.outcomes).filter(is_ahead).map(stamp).collect::<Vec<_>>())
            .await?;
        match batch {
            Some(batch) => self.records.add_to_batch(batch.at_ms, &tickets).await,
            None => Ok(()),
        }
    }

    /// Makes the planned sales until the time is up, and returns the outcomes of the lines up to there.
    pub(super) async fn sell_lines(&self, plan: &Plan, by: &OperatorName) -> Vec<LineOutcome> {
        let began = Instant::now();
        let record = |place: usize| async move {
            let (line, outcome) = (&plan.lines[place], &plan.outcomes[place]);
            let LineOutcome::Sale(item) = outcome else { return outcome.clone() };
            let ticket = plan.history.marks.ticket(&line.key);
            match Box::pin(self.sell(&ticket, line, &plan.books.facts.offers[item].book, by)).await {
                Ok(_) => outcome.clone(),
                // A customer has just bought the copy, or its catalog is down. As a question, the line is not forgotten.
                Err(error) => {
                    tracing::info!(%error, "a sale of the till was not recorded, and has become a question");
                    LineOutcome::Question(None)
                }
            }
        };
        let in_time =
            stream::iter((0..plan.lines.len()).map_while(|place| (began.elapsed() < TIME_LIMIT).then_some(place)));
        in_time.map(record).buffered(CONCURRENT_SALES).collect().await
    }

    /// Stores the lines that have made no order.
    async fn remember_lines(&self, plan: &Plan) -> Result<(), Problem> {
        let (mut marks, mut questions) = (Vec::new(), Vec::new());
        for (line, outcome) in plan.lines.iter().zip(&plan.outcomes) {
            match outcome {
                LineOutcome::Question(_) => questions.push(line.clone()),
                // The shop may list the article later, and this line would then take a copy of its first delivery.
                LineOutcome::OtherGoods => marks.push((plan.history.marks.ticket(&line.key), Mark::Dismissed)),
                LineOutcome::Sale(_) | LineOutcome::Postponed | LineOutcome::Known | LineOutcome::Early => (),
            }
        }
        self.records.mark(marks).await?;
        self.records.ask(questions).await
    }
}
