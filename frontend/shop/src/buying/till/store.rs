//! What the cart tier stores about the till.
//!
//! The object `shop/till` has the open questions, the last import and the layouts of the files. Each day has an object
//! `shop/till-2027-01-04` with the [`Marks`] of its lines, so that an import reads only the days of its file. `shop/till-batch-0` and its
//! siblings list the lines of the last import, for its undo.

use super::CONCURRENCY;
use crate::common::shop_object::ShopObject;
use book_files::sales_file::{DateOrder, SalesColumns};
use crdt::{Line, Lines};
use domain::calendar::{Date, parse_day};
use domain::till::TillLine;
use domain::{IdempotencyKey, ItemId, NotValid, OrderNumber, Problem};
use futures::future::try_join_all;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use order_rules::till::Clarifications;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::{fmt, str::FromStr};
use tier_clients::objects::Objects;

/// Maximum open questions. They have to fit into one object.
pub const MAX_QUESTIONS: usize = 500;
/// Maximum layouts that are remembered.
const MAX_LAYOUTS: usize = 10;

/// The objects among which the tickets of an import are divided, because one holds about 15,000.
const BATCH_PARTS: usize = 5;
/// The characters of the day at the start of a key.
const DAY_LENGTH: usize = 10;

const FIELD: &str = "json";
const LAST_IMPORT: &str = "last-import";
const LAYOUT: &str = "layout ";
const QUESTION: &str = "question ";

/// A line's key, and how often its import was undone. It stands for one attempt to import the line.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ticket {
    pub(super) key: String,
    attempt: u32,
}

impl Ticket {
    pub fn is_for(&self, line: &TillLine) -> bool {
        self.key == line.key
    }

    pub(super) fn idempotency_key(&self) -> IdempotencyKey {
        crate::common::derived_key(&"till".parse().expect("a valid key"), &self.to_string())
    }
}

impl fmt::Display for Ticket {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "{}.{}", self.key, self.attempt)
    }
}

impl FromStr for Ticket {
    type Err = NotValid;

    fn from_str(text: &str) -> Result<Self, NotValid> {
        let is_key = |key: &str| {
            day_of(key).is_some() && key.len() <= 40 && key.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-')
        };
        let (key, attempt) = text.split_once('.').filter(|(key, _)| is_key(key)).unwrap_or_default();
        Ok(Self { key: key.into(), attempt: attempt.parse().map_err(|_| NotValid("this is no line of a till"))? })
    }
}

pub(super) fn day_of(key: &str) -> Option<Date> {
    parse_day(key.get(..DAY_LENGTH)?)
}

/// What has become of a line, besides an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mark {
    /// It leaves the stock alone.
    Dismissed,
    /// It has changed the stock in a way that can't be undone.
    Final,
    /// This order had already sold this many copies of the book, so the line did not take them again.
    Matched(OrderNumber, ItemId, u32),
    Undoing,
    Undone,
}

impl Mark {
    /// Its text in the object of its day, which it need not repeat.
    fn text(self, ticket: &Ticket) -> String {
        let ticket = ticket.to_string();
        let ticket = ticket.get(DAY_LENGTH..).unwrap_or_default();
        match self {
            Self::Dismissed => ticket.into(),
            Self::Final => format!("{ticket} f"),
            Self::Matched(order, item, copies) => format!("{ticket} m {order} {item} {copies}"),
            Self::Undoing => format!("{ticket} u"),
            Self::Undone => format!("{ticket} x"),
        }
    }

    fn from_text(day: Date, text: &str) -> Option<(Ticket, Self)> {
        let words: Vec<&str> = text.split(' ').collect();
        let mark = match words[1..] {
            [] => Self::Dismissed,
            ["f"] => Self::Final,
            ["m", order, item, copies] => Self::Matched(order.parse().ok()?, item.parse().ok()?, copies.parse().ok()?),
            ["u"] => Self::Undoing,
            ["x"] => Self::Undone,
            _ => return None,
        };
        Some((format!("{day}{}", words[0]).parse().ok()?, mark))
    }
}

/// The marks of some days. None is ever taken back: an undo begins a new attempt.
#[derive(Default)]
pub(super) struct Marks(BTreeMap<Ticket, Vec<Mark>>);

impl Marks {
    pub(super) fn has(&self, ticket: &Ticket, mark: Mark) -> bool {
        self.0.get(ticket).is_some_and(|marks| marks.contains(&mark))
    }

    /// The attempt that counts for a line.
    pub(super) fn ticket(&self, key: &str) -> Ticket {
        let mut ticket = Ticket { key: key.into(), attempt: 0 };
        while self.has(&ticket, Mark::Undone) {
            ticket.attempt += 1;
        }
        ticket
    }

    /// The copies of a line that are still to be dealt with, unless it has an order.
    pub(super) fn open_copies(&self, line: &TillLine) -> u32 {
        let settled = |mark: &Mark| match mark {
            Mark::Dismissed | Mark::Final | Mark::Undoing | Mark::Undone => line.copies,
            Mark::Matched(_, _, copies) => *copies,
        };
        line.copies.saturating_sub(self.0.get(&self.ticket(&line.key)).into_iter().flatten().map(settled).sum())
    }

    pub(super) fn interrupted_undos(&self) -> Vec<Ticket> {
        let is_interrupted = |ticket: &&Ticket| self.has(ticket, Mark::Undoing) && !self.has(ticket, Mark::Undone);
        self.0.keys().filter(is_interrupted).cloned().collect()
    }

    /// The copies of orders that staff have matched with lines.
    pub(super) fn matched(&self) -> BTreeMap<(OrderNumber, ItemId), u32> {
        let mut matched = BTreeMap::new();
        for mark in self.0.values().filter(|marks| !marks.contains(&Mark::Undone)).flatten() {
            if let Mark::Matched(order, item, copies) = *mark {
                *matched.entry((order, item)).or_default() += copies;
            }
        }
        matched
    }
}

/// A line that waits for staff.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    pub line: TillLine,
    #[serde(default)]
    pub(super) said: Clarifications,
    #[serde(default)]
    pub(super) step: Option<StockChange>,
}

impl From<TillLine> for Question {
    fn from(line: TillLine) -> Self {
        Self { line, said: Clarifications::default(), step: None }
    }
}

/// A change of the stock that an answer has begun. It is stored first, because a repetition would find other numbers on the shelf.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum StockChange {
    /// Sell up to `for_sale` copies, and take the others off a shelf that had `on_shelf`.
    Remove { item: ItemId, copies: u32, for_sale: u64, on_shelf: u64 },
    /// Put the copies back, as a return of this sale after so many earlier ones, if there is such a sale.
    Reshelve { item: ItemId, sale: Option<(OrderNumber, u32)> },
}

/// How the files of one till are read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Layout {
    pub(super) columns: SalesColumns,
    pub(super) date_order: Option<DateOrder>,
    /// Earlier sales are left out. Unix milliseconds.
    pub(super) begin_ms: u64,
}

/// Times are Unix milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastImport {
    /// The latest line of any file that was imported to its end.
    pub newest_line_ms: Option<u64>,
    /// Whether it is still running, or was interrupted.
    pub is_unfinished: bool,
    /// The last import that had new lines, unless it is undone.
    pub batch: Option<Batch>,
}

/// The new lines of one import, which can be undone together. An import that completes an interrupted one joins its batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch {
    /// When it began, which also identifies it.
    pub at_ms: u64,
    /// The latest line before it.
    pub(super) earlier_line_ms: Option<u64>,
    pub(super) is_open: bool,
}

#[derive(Clone, Debug, Default)]
pub struct TillState {
    pub last_import: Option<LastImport>,
    /// By the keys of their lines.
    pub(super) questions: BTreeMap<String, Question>,
    /// The one that was used last comes first.
    pub(super) layouts: Vec<Layout>,
}

impl TillState {
    /// The open questions, the oldest first. A return comes after the sales of its minute, as it may belong to one of them.
    pub fn questions(&self) -> Vec<&Question> {
        let mut questions: Vec<&Question> = self.questions.values().collect();
        questions.sort_by_key(|question| (question.line.at_ms, question.line.is_return));
        questions
    }

    pub(super) fn remember(&mut self, layout: Layout) {
        self.layouts.retain(|other| !other.columns.gives_same_keys(&layout.columns));
        self.layouts.insert(0, layout);
        self.layouts.truncate(MAX_LAYOUTS);
    }

    fn from_lines(lines: &Lines) -> Self {
        fn parse<T: DeserializeOwned>(line: &Line) -> Option<T> {
            serde_json::from_str(line.fields.get(FIELD)?).ok()
        }
        let question = |(item, line): (&String, &Line)| Some((item.strip_prefix(QUESTION)?.to_owned(), parse(line)?));
        Self {
            last_import: lines.get(LAST_IMPORT).and_then(parse),
            questions: lines.iter().filter_map(question).collect(),
            layouts: lines
                .iter()
                .filter(|(item, _)| item.starts_with(LAYOUT))
                .filter_map(|(_, line)| parse(line))
                .collect(),
        }
    }

    fn to_lines(&self) -> Lines {
        fn line(value: &impl Serialize) -> Line {
            Line { fields: [(FIELD.into(), serde_json::json!(value).to_string())].into(), ..Line::from_count(1) }
        }
        let questions = self.questions.iter().map(|(key, question)| (format!("{QUESTION}{key}"), line(question)));
        let layouts = self.layouts.iter().enumerate().map(|(place, layout)| (format!("{LAYOUT}{place}"), line(layout)));
        questions.chain(layouts).chain([(LAST_IMPORT.into(), line(&self.last_import))]).collect()
    }
}

#[derive(Clone)]
pub(super) struct Store {
    objects: Objects,
    till: ShopObject,
}

impl Store {
    pub(super) fn new(objects: Objects) -> Self {
        Self { till: ShopObject::new(objects.clone(), "till"), objects }
    }

    fn day(&self, day: Date) -> ShopObject {
        ShopObject::new(self.objects.clone(), &format!("till-{day}"))
    }

    pub(super) async fn state(&self) -> Result<TillState, Problem> {
        Ok(TillState::from_lines(&self.till.lines().await?))
    }

    /// The state as a quorum knows it, for decisions.
    pub(super) async fn certain_state(&self) -> Result<TillState, Problem> {
        Ok(TillState::from_lines(&self.till.certain_lines().await?))
    }

    pub(super) async fn change(&self, change: impl FnOnce(&mut TillState)) -> Result<(), Problem> {
        let edit = |lines: &mut Lines| {
            let mut state = TillState::from_lines(lines);
            change(&mut state);
            *lines = state.to_lines();
        };
        self.till.change(edit).await
    }

    fn batch_part(&self, part: usize) -> ShopObject {
        ShopObject::new(self.objects.clone(), &format!("till-batch-{part}"))
    }

    /// Adds tickets to a batch, and forgets those of earlier batches.
    pub(super) async fn add_to_batch(&self, batch_ms: u64, tickets: &[Ticket]) -> Result<(), Problem> {
        let name = batch_ms.to_string();
        let write = async |part: usize| {
            let own = tickets
                .iter()
                .filter(|ticket| ticket.key.bytes().map(usize::from).sum::<usize>() % BATCH_PARTS == part);
            let add = |texts: &mut BTreeSet<String>| {
                if !texts.contains(&name) {
                    *texts = [name.clone()].into();
                }
                texts.extend(own.map(ToString::to_string));
            };
            self.batch_part(part).change_texts(add).await
        };
        try_join_all((0..BATCH_PARTS).map(write)).await.map(drop)
    }

    pub(super) async fn batch(&self, batch_ms: u64) -> Result<Vec<Ticket>, Problem> {
        let parts = try_join_all((0..BATCH_PARTS).map(async |part| self.batch_part(part).texts().await)).await?;
        let texts = parts.iter().filter(|texts| texts.contains(&batch_ms.to_string())).flatten();
        Ok(texts.filter_map(|text| text.parse().ok()).collect())
    }

    /// Makes questions of these lines, unless they are open already.
    pub(super) async fn ask(&self, lines: impl IntoIterator<Item = TillLine>) -> Result<(), Problem> {
        let add = |state: &mut TillState| {
            for line in lines {
                state.questions.entry(line.key.clone()).or_insert_with(|| line.into());
            }
        };
        self.change(add).await
    }

    pub(super) async fn marks(&self, days: BTreeSet<Date>) -> Result<Marks, Problem> {
        let read = |day| async move { self.day(day).texts().await.map(|texts| (day, texts)) };
        let days: Vec<_> = stream::iter(days).map(read).buffered(CONCURRENCY).try_collect().await?;
        let mut marks = Marks::default();
        for (day, texts) in days {
            for (ticket, mark) in texts.iter().filter_map(|text| Mark::from_text(day, text)) {
                marks.0.entry(ticket).or_default().push(mark);
            }
        }
        Ok(marks)
    }

    pub(super) async fn mark(&self, marks: impl IntoIterator<Item = (Ticket, Mark)>) -> Result<(), Problem> {
        let mut by_day = BTreeMap::<Date, Vec<(Ticket, Mark)>>::new();
        for (ticket, mark) in marks {
            let Some(day) = day_of(&ticket.key) else { continue };
            by_day.entry(day).or_default().push((ticket, mark));
        }
        let write = |(day, new): (Date, Vec<(Ticket, Mark)>)| async move {
            let add = |texts: &mut BTreeSet<String>| {
                for (ticket, mark) in new {
                    texts.insert(mark.text(&ticket));
                    // These no longer matter, and a day has room for only about 20,000 marks.
                    if mark == Mark::Undone {
                        texts.remove(&Mark::Undoing.text(&ticket));
                        texts.remove(&Mark::Dismissed.text(&ticket));
                    }
                }
            };
            self.day(day).change_texts(add).await
        };
        stream::iter(by_day).map(write).buffered(CONCURRENCY).try_collect().await
    }
}
