//! Takes back what an import or an answer did with some lines, so that a file can import them again.
//!
//! A line is marked before its sale is taken back, and again afterwards. So the next import can finish an undo that was interrupted.

use super::stored::{Batch, LastImport, Mark, Marks, Ticket, TillState, day_of};
use super::{CONCURRENT_SALES, PART_LINES, TIME_LIMIT, Till};
use domain::calendar::Date;
use domain::order::Order;
use domain::till::TillLine;
use domain::{ItemId, OperatorName, Problem};
use futures::{StreamExt as _, TryStreamExt as _, future, stream};
use std::collections::BTreeSet;
use std::time::Instant;

/// What one request has undone.
#[derive(Clone, Copy, Debug)]
pub struct UndoPart {
    /// The tickets that it has dealt with in its time.
    pub done: usize,
    /// Of those, the lines that stay because the stock has been corrected since.
    pub kept: usize,
}

enum Undoing {
    /// With the sales to take back, if the line has any.
    Due(Vec<Order>),
    Kept,
    Done,
}

impl Till {
    /// A repetition changes nothing, even if the lines have been imported again since.
    pub(super) async fn undo(&self, tickets: &[Ticket], by: &OperatorName) -> Result<UndoPart, Problem> {
        let tickets = &tickets[..tickets.len().min(PART_LINES)];
        let states = self.undoings(tickets).await?;
        let due = |(ticket, state): (&Ticket, &Undoing)| matches!(state, Undoing::Due(_)).then(|| ticket.clone());
        self.records.mark(tickets.iter().zip(&states).filter_map(due).map(|ticket| (ticket, Mark::Undoing))).await?;

        let began = Instant::now();
        let take_back = async |state: &Undoing| {
            if let Undoing::Due(orders) = state {
                for order in orders {
                    Box::pin(self.counter.undo_hand_over(order.clone(), by)).await?;
                }
            }
            Ok::<_, Problem>(())
        };
        let in_time = stream::iter(&states).take_while(|_| future::ready(began.elapsed() < TIME_LIMIT));
        let done = in_time.map(take_back).buffered(CONCURRENT_SALES).try_collect::<Vec<()>>().await?.len();

        let undone: Vec<Ticket> = tickets.iter().zip(&states).take(done).filter_map(due).collect();
        let kept = states.iter().take(done).filter(|state| matches!(state, Undoing::Kept)).count();
        self.records.change(|state| undone.iter().for_each(|ticket| drop(state.questions.remove(&ticket.key)))).await?;
        self.records.mark(undone.into_iter().map(|ticket| (ticket, Mark::Undone))).await?;
        Ok(UndoPart { done, kept })
    }

    async fn undoings(&self, tickets: &[Ticket]) -> Result<Vec<Undoing>, Problem> {
        let marks = self.records.marks(days_of(tickets)).await?;
        let ids: Vec<_> = tickets.iter().map(|ticket| [self.order_id(ticket), self.rest_id(ticket)]).collect();
        let mut orders = self.counter.orders.orders.by_ids(ids.as_flattened()).await?;
        let sales: Vec<Vec<Order>> =
            ids.iter().map(|ids| ids.iter().filter_map(|id| orders.remove(id)).collect()).collect();
        let items: Vec<ItemId> = sales.iter().flatten().flat_map(|order| &order.lines).map(|line| line.item).collect();
        let since_ms = sales.iter().flatten().map(Order::reached_ms).min().unwrap_or(0);
        let counts = self.counter.catalogs.last_counts(&items, since_ms).await?;
        // After a return or a count, taking the sale back would add a copy that is not there, or the next import would take one too many.
        let is_corrected = |order: &Order| {
            let is_counted = |item| counts.get(&item).is_some_and(|counted_ms| *counted_ms > order.reached_ms());
            order.lines.iter().any(|line| order.returned_units(line.item) > 0 || is_counted(line.item))
        };
        let state = |(ticket, sale): (&Ticket, Vec<Order>)| undoing(&marks, ticket, sale, is_corrected);
        Ok(tickets.iter().zip(sales).map(state).collect())
    }

    /// Undoes some lines of the import that began at `batch_ms`, from the one at `start` on. Returns how many lines it has in all;
    /// `None` if it is undone already, or is no longer the last one.
    pub async fn undo_import(
        &self,
        batch_ms: u64,
        start: usize,
        by: &OperatorName,
    ) -> Result<Option<(UndoPart, usize)>, Problem> {
        let own = |state: &TillState| state.last_import?.batch.filter(|batch| batch.at_ms == batch_ms);
        let state = self.records.certain_state().await?;
        if own(&state).is_none() {
            return Ok(None);
        }
        let tickets = self.follow_reopened_lines(&self.records.batch(batch_ms).await?, &state).await?;
        let part = self.undo(tickets.get(start..).unwrap_or_default(), by).await?;
        if start.saturating_add(part.done) >= tickets.len() {
            let forget = |state: &mut TillState| {
                let before =
                    |batch: Batch| LastImport { newest_line_ms: batch.earlier_line_ms, ..LastImport::default() };
                state.last_import = own(state).map(before).or(state.last_import);
            };
            self.records.change(forget).await?;
        }
        Ok(Some((part, tickets.len())))
    }

    /// Replaces a batch's tickets with later ones where an answer was undone. The line is then open or answered again under a new
    /// ticket, but still belongs to its import.
    async fn follow_reopened_lines(&self, batch: &[Ticket], state: &TillState) -> Result<Vec<Ticket>, Problem> {
        let marks = self.records.marks(days_of(batch)).await?;
        let follow = |ticket: &Ticket| {
            let latest = marks.ticket(&ticket.key);
            // Any other new ticket is that of the next import, so a repeated undo must leave it alone.
            let is_reopened = state.questions.contains_key(&ticket.key) || marks.has_any(&latest);
            if latest != *ticket && is_reopened && !batch.contains(&latest) { latest } else { ticket.clone() }
        };
        Ok(batch.iter().map(follow).collect())
    }

    /// Undoes the answers that have settled these lines, and asks about them again. A line that stays sold closes its question anew.
    pub async fn reopen(&self, lines: Vec<(Ticket, TillLine)>, by: &OperatorName) -> Result<UndoPart, Problem> {
        let (tickets, lines): (Vec<Ticket>, Vec<TillLine>) = lines.into_iter().unzip();
        let part = self.undo(&tickets, by).await?;
        self.records.ask(lines.into_iter().take(part.done)).await?;
        Ok(part)
    }
}

fn days_of(tickets: &[Ticket]) -> BTreeSet<Date> {
    tickets.iter().filter_map(|ticket| day_of(&ticket.key)).collect()
}

fn undoing(marks: &Marks, ticket: &Ticket, sales: Vec<Order>, is_corrected: impl Fn(&Order) -> bool) -> Undoing {
    if marks.has(ticket, Mark::Undone) {
        Undoing::Done
    } else if !marks.has(ticket, Mark::Undoing) && (marks.has(ticket, Mark::Final) || sales.iter().any(is_corrected)) {
        Undoing::Kept
    } else {
        Undoing::Due(sales)
    }
}
