//! Decides which rows of a table count, by the columns that are not read otherwise.
//!
//! A column that looks like a status, a type or an end date becomes a question, with a proposal for each of its values. A value without
//! a proposal keeps its rows out until staff have answered. Any other column with a few values can leave rows out too, if staff say so.

use super::vocabulary::{self, ColumnKind, Hint, column_kind, status_hint, stray_hint, truth};
use super::{PlainTable, cell};
use crate::till_file::{DateEvidence, DateOrder, date_evidence, read_day_cell};
use domain::calendar::Date;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, HashMap};

/// Maximum values of a column whose name says nothing. One with more has names or numbers.
const MAX_PLAIN_VALUES: usize = 12;
/// Maximum characters that are kept of a name or a value.
const MAX_CHARS: usize = 60;

/// What the rows of a table are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Sales,
    Cards,
    Parcels,
    TaxRates,
}

/// What a value means for its rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Meaning {
    Counts,
    LeftOut,
    /// The copies of a sale came back.
    Return,
}

/// What becomes of a row. If its values disagree, the greatest verdict holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RowVerdict {
    Counts,
    Return,
    /// Staff have yet to say what one of its values means.
    Unclear,
    /// Staff don't want it.
    Excluded,
    /// The other system has cancelled it.
    Void,
}

/// The cells that mean the same.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CellValue {
    Text(String),
    Empty,
    /// Any day or reason, in a column such as `Cancelled at`.
    Filled,
    PastDay,
    LaterDay,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColumnValue {
    /// Names the answer in forms and in the store. It is a hash, because a value may be the name of a person.
    pub key: String,
    pub value: CellValue,
    pub rows: usize,
    /// `None` while it is unclear.
    pub meaning: Option<Meaning>,
    pub proposal: Option<Meaning>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowQuestion {
    pub column: String,
    /// Whether the column looks like a status, a type or an end date.
    pub is_likely: bool,
    pub values: Vec<ColumnValue>,
    /// For each row of the table, the place of its value.
    row_values: Vec<Option<usize>>,
}

/// What staff have said about values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RowAnswers {
    pub by_key: BTreeMap<String, Meaning>,
    /// For a value in any column, as programs name it.
    pub by_text: Vec<(String, Meaning)>,
}

pub(crate) struct FilterOptions {
    subject: Subject,
    today: Date,
    /// The places of the columns that are read.
    read: Vec<usize>,
    /// In the export of a known system, the only columns that can say that a row is void.
    pub(crate) statuses: Option<Vec<usize>>,
    /// The column whose value a receipt's rows share. Its status may stand in its first row only.
    pub(crate) receipt: Option<usize>,
    /// For each row, whether it has a negative quantity.
    pub(crate) are_negative: Vec<bool>,
}

impl FilterOptions {
    pub(crate) const fn new(subject: Subject, read: Vec<usize>, today: Date) -> Self {
        Self { subject, today, read, statuses: None, receipt: None, are_negative: Vec::new() }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RowFilter {
    /// The names of the filled columns that have no effect.
    pub unread: Vec<String>,
    pub questions: Vec<RowQuestion>,
    /// The number that a spreadsheet shows for each row.
    lines: Vec<u64>,
}

/// The values of a column, each with what it hints at.
struct Column {
    kind: ColumnKind,
    values: Vec<(CellValue, Option<Hint>)>,
    row_values: Vec<Option<usize>>,
}

impl RowFilter {
    pub(crate) fn new(table: &PlainTable, options: &FilterOptions) -> Self {
        let is_filled = |place: &usize| table.column(*place).any(|cell| !cell.is_empty());
        let places: Vec<usize> =
            (0..table.header.len()).filter(|place| !options.read.contains(place)).filter(is_filled).collect();
        let first_rows = first_rows(table, options.receipt);
        let columns: Vec<_> = places.iter().map(|place| Column::read(table, *place, &first_rows, options)).collect();
        let mut hints = columns.iter().flatten().flat_map(|column| &column.values).map(|(_, hint)| *hint);
        let lists_returns = options.are_negative.contains(&true) || hints.any(|hint| hint == Some(Hint::Return));

        let mut filter = Self { lines: table.rows.iter().map(|row| row.line).collect(), ..Self::default() };
        for (place, column) in places.into_iter().zip(columns) {
            let name = Some(&table.header[place]).filter(|name| !name.is_empty());
            let name = name.map_or_else(|| format!("#{}", place + 1), |name| format!("{name:.MAX_CHARS$}"));
            let question = column.map(|column| column.into_question(name.clone(), lists_returns, options));
            if !question.as_ref().is_some_and(|question| question.is_likely) {
                filter.unread.push(name);
            }
            filter.questions.extend(question.filter(|question| question.is_likely || question.values.len() > 1));
        }
        filter
    }

    pub fn apply(&mut self, answers: &RowAnswers) {
        for value in self.questions.iter_mut().flat_map(|question| &mut question.values) {
            let is_named = |text: &str| matches!(&value.value, CellValue::Text(own) if text_key(own) == text_key(text));
            let by_text = answers.by_text.iter().find(|(text, _)| is_named(text)).map(|(_, meaning)| meaning);
            value.meaning = by_text.or(answers.by_key.get(&value.key)).copied().or(value.meaning);
        }
    }

    pub fn values(&self) -> impl Iterator<Item = (&str, &ColumnValue)> {
        self.questions.iter().flat_map(|question| question.values.iter().map(|value| (question.column.as_str(), value)))
    }

    /// The values that keep rows out only because nobody has said what they mean.
    pub fn unclear_values(&self) -> impl Iterator<Item = (&str, &ColumnValue)> {
        self.values().filter(|(_, value)| value.meaning.is_none())
    }

    pub(crate) fn verdict(&self, row: usize) -> RowVerdict {
        self.decisive_value(row).map_or(RowVerdict::Counts, |(_, value)| value.verdict())
    }

    /// The number of each row that is left out, with the column and the value that say so.
    pub fn left_out(&self) -> impl Iterator<Item = (u64, &str, &ColumnValue)> {
        let rows = self.lines.iter().enumerate().filter_map(|(row, line)| Some((*line, self.decisive_value(row)?)));
        rows.map(|(line, (column, value))| (line, column, value))
            .filter(|(.., value)| value.verdict() > RowVerdict::Return)
    }

    fn decisive_value(&self, row: usize) -> Option<(&str, &ColumnValue)> {
        let values = self
            .questions
            .iter()
            .filter_map(|question| Some((question.column.as_str(), &question.values[question.row_values[row]?])));
        values.rev().max_by_key(|(_, value)| value.verdict())
    }
}

impl ColumnValue {
    fn verdict(&self) -> RowVerdict {
        match self.meaning {
            None => RowVerdict::Unclear,
            Some(Meaning::Counts) => RowVerdict::Counts,
            Some(Meaning::Return) => RowVerdict::Return,
            Some(Meaning::LeftOut) if self.proposal == Some(Meaning::Counts) => RowVerdict::Excluded,
            Some(Meaning::LeftOut) => RowVerdict::Void,
        }
    }
}

/// Returns for each row the place of the first row of its receipt.
fn first_rows(table: &PlainTable, receipt: Option<usize>) -> Vec<usize> {
    let mut first_rows: Vec<usize> = Vec::new();
    for (place, row) in table.rows.iter().enumerate() {
        let is_same = |first: &usize| receipt.is_some() && cell(&table.rows[*first], receipt) == cell(row, receipt);
        first_rows.push(first_rows.last().copied().filter(is_same).unwrap_or(place));
    }
    first_rows
}

/// Returns for each row the row whose cell counts for it. An empty status is that of the receipt. An empty cell of another kind is so
/// only if the file never has one further down in a receipt, because a single line may be void too.
fn sources(table: &PlainTable, place: usize, kind: ColumnKind, first_rows: &[usize]) -> Vec<(usize, usize)> {
    let is_empty = |row: usize| table.rows[row].cells.get(place).is_none_or(|cell| cell.trim().is_empty());
    let is_for_receipt =
        kind == ColumnKind::Status || table.data_rows().all(|(row, _)| first_rows[row] == row || is_empty(row));
    let mut source = 0;
    let find = |(row, _)| {
        if !is_for_receipt || first_rows[row] == row || !is_empty(row) {
            source = row;
        }
        (row, source)
    };
    table.data_rows().map(find).collect()
}

/// What two spellings of one value have in common. Digits count only alone, because a status may end with its time.
fn text_key(text: &str) -> String {
    let words = vocabulary::words(text);
    if words.is_empty() { text.trim().to_owned() } else { words.join(" ") }
}

impl PlainTable {
    /// Finds a column whose name says that it has a last day.
    pub(crate) fn last_day_column(&self) -> Option<usize> {
        let has_digits = |place| {
            self.column(place).any(|cell| cell.len() > 4 && cell.contains(|letter: char| letter.is_ascii_digit()))
        };
        (0..self.header.len()).find(|place| {
            column_kind(&self.header[*place], Subject::Cards) == ColumnKind::LastDay && has_digits(*place)
        })
    }
}

/// Returns the earlier and the later of the days that a cell can mean. A number alone is more likely an id.
fn any_day(cell: &str) -> Option<(Date, Date)> {
    let is_date =
        cell.starts_with(char::is_alphanumeric) && cell.split(|sign: char| !sign.is_alphanumeric()).count() > 2;
    let read = |order| is_date.then(|| read_day_cell(cell, &DateEvidence::Shows(order))).flatten();
    let (one, other) = read(DateOrder::DayFirst).zip(read(DateOrder::MonthFirst))?;
    Some((one.min(other), one.max(other)))
}

impl Column {
    /// Returns `None` for a column that can't sort rows, such as one of amounts.
    fn read(table: &PlainTable, place: usize, first_rows: &[usize], options: &FilterOptions) -> Option<Self> {
        let kind = column_kind(&table.header[place], options.subject);
        let is_listed = options.statuses.as_ref().is_none_or(|statuses| statuses.contains(&place));
        let can_be_status =
            is_listed || kind == ColumnKind::Flag(Hint::Void) || table.header[place].eq_ignore_ascii_case("status");
        let kind = if can_be_status { kind } else { ColumnKind::Other };
        let is_about_days = matches!(kind, ColumnKind::FirstDay | ColumnKind::LastDay);
        let evidence = is_about_days.then(|| date_evidence(&table.column(place).collect::<Vec<_>>()));

        let mut column = Self { kind, values: Vec::new(), row_values: vec![None; table.rows.len()] };
        // Most cells repeat an earlier one, and need not be read again.
        let (mut by_cell, mut by_key) = (HashMap::<&str, usize>::new(), HashMap::new());
        for (row, source) in sources(table, place, kind, first_rows) {
            let raw = table.rows[source].cells.get(place).map_or("", String::as_str);
            if let Some(known) = by_cell.get(raw) {
                column.row_values[row] = Some(*known);
                continue;
            }
            let text = cell(&table.rows[source], Some(place));
            let (value, hint) = match &evidence {
                Some(evidence) => read_day(&text, kind, evidence, options.today),
                None => read_value(&text, kind, options)?,
            };
            let key = if let CellValue::Text(text) = &value { CellValue::Text(text_key(text)) } else { value.clone() };
            let known = *by_key.entry(key).or_insert(column.values.len());
            if known == column.values.len() {
                column.values.push((value, hint.filter(|_| can_be_status)));
            }
            if matches!(kind, ColumnKind::Type | ColumnKind::Other) && column.values.len() > MAX_PLAIN_VALUES {
                return None;
            }
            by_cell.insert(raw, known);
            column.row_values[row] = Some(known);
        }
        Some(column)
    }

    /// `lists_returns` says whether the file has rows of its own for what has come back.
    fn into_question(self, name: String, lists_returns: bool, options: &FilterOptions) -> RowQuestion {
        let is_about_sales = options.subject == Subject::Sales;
        let has_telling_word = self.values.iter().any(|(_, hint)| hint.is_some_and(|hint| hint != Hint::Valid));
        // Few days but the last one can lie in the future.
        let has_later_day = self.values.iter().any(|(value, _)| *value == CellValue::LaterDay);
        let asks = match self.kind {
            // A word that all sales share can't mean that they are void.
            ColumnKind::Status | ColumnKind::Switch => !is_about_sales || self.values.len() > 1,
            ColumnKind::Type => is_about_sales && has_telling_word,
            ColumnKind::FirstDay | ColumnKind::LastDay => true,
            ColumnKind::Flag(hint) => hint == Hint::Void,
            ColumnKind::Other => has_later_day,
        };
        let (mut rows, mut negative_rows) = (vec![0; self.values.len()], vec![0; self.values.len()]);
        for (row, place) in self.row_values.iter().enumerate().filter_map(|(row, place)| Some((row, (*place)?))) {
            rows[place] += 1;
            negative_rows[place] += usize::from(options.are_negative.get(row) == Some(&true));
        }
        let column_value = |(place, (value, hint)): (usize, (CellValue, Option<Hint>))| {
            let (rows, negative_rows) = (rows[place], negative_rows[place]);
            let proposal = match hint {
                None => (!asks).then_some(Meaning::Counts),
                Some(Hint::Valid | Hint::Sale) => Some(Meaning::Counts),
                // Some tills leave a cancelled sale in the file, and add a row that takes it back.
                Some(Hint::Void) if self.kind == ColumnKind::Type && negative_rows == rows => Some(Meaning::Return),
                Some(Hint::Refunded) if is_about_sales && lists_returns => Some(Meaning::Counts),
                Some(Hint::Return) if is_about_sales => Some(Meaning::Return),
                Some(Hint::Void | Hint::Refunded | Hint::Return) => Some(Meaning::LeftOut),
            };
            ColumnValue { key: answer_key(options.subject, &name, &value), value, rows, meaning: proposal, proposal }
        };
        let values: Vec<ColumnValue> = self.values.into_iter().enumerate().map(column_value).collect();
        let is_likely = self.kind != ColumnKind::Other || has_telling_word || has_later_day;
        RowQuestion { column: name, is_likely, values, row_values: self.row_values }
    }
}

/// Returns `None` if the cell shows that its column has numbers or codes.
fn read_value(text: &str, kind: ColumnKind, options: &FilterOptions) -> Option<(CellValue, Option<Hint>)> {
    if !text.contains(char::is_alphanumeric) || crate::values::is_nothing(text) {
        return Some((CellValue::Empty, Some(Hint::Valid)));
    }
    let value = CellValue::Text(format!("{text:.MAX_CHARS$}"));
    let has_digits = truth(text).is_none() && text.contains(|letter: char| letter.is_ascii_digit());
    Some(match kind {
        ColumnKind::Flag(hint) => match (truth(text), status_hint(text, options.subject)) {
            (Some(is_set), _) => (value, Some(if is_set { hint } else { Hint::Valid })),
            (None, Some(Hint::Valid)) => (value, Some(Hint::Valid)),
            _ if vocabulary::is_negation(text) => (value, Some(Hint::Valid)),
            _ if has_digits && !text.contains(|letter| ('1'..='9').contains(&letter)) => {
                (CellValue::Empty, Some(Hint::Valid))
            }
            // An amount may be that of a part.
            _ if has_digits && any_day(text).is_none() => (CellValue::Filled, None),
            _ => (CellValue::Filled, Some(hint)),
        },
        ColumnKind::Switch if let Some(is_on) = truth(text) => {
            (value, Some(if is_on { Hint::Valid } else { Hint::Void }))
        }
        ColumnKind::Switch | ColumnKind::Status => (value, status_hint(text, options.subject)),
        // "Draft" is a type of beer too.
        ColumnKind::Type => match status_hint(text, options.subject) {
            Some(Hint::Void) => (value, stray_hint(text, options.subject)),
            hint => (value, hint),
        },
        ColumnKind::FirstDay | ColumnKind::LastDay | ColumnKind::Other => match any_day(text) {
            Some((earliest, _)) if options.subject == Subject::Cards => (day_value(earliest < options.today), None),
            _ if has_digits => return None,
            _ => (value, stray_hint(text, options.subject)),
        },
    })
}

fn read_day(text: &str, kind: ColumnKind, evidence: &DateEvidence, today: Date) -> (CellValue, Option<Hint>) {
    let exact = read_day_cell(text, evidence).map(|day| (day, day));
    let Some((earliest, latest)) = exact.or_else(|| any_day(text)) else {
        let has_no_day = !text.contains(|letter: char| ('1'..='9').contains(&letter));
        return if has_no_day { (CellValue::Empty, Some(Hint::Valid)) } else { (CellValue::Filled, None) };
    };
    // A first day that is today has begun, and a last day that is today is not over.
    let is_past = |day| if kind == ColumnKind::FirstDay { day <= today } else { day < today };
    if is_past(earliest) != is_past(latest) {
        return (CellValue::Filled, None);
    }
    let is_valid = is_past(earliest) == (kind == ColumnKind::FirstDay);
    (day_value(is_past(earliest)), Some(if is_valid { Hint::Valid } else { Hint::Void }))
}

const fn day_value(is_past: bool) -> CellValue {
    if is_past { CellValue::PastDay } else { CellValue::LaterDay }
}

/// Stored answers have these keys, so they must not change.
fn answer_key(subject: Subject, column: &str, value: &CellValue) -> String {
    let subject = match subject {
        Subject::Sales => "sales",
        Subject::Cards => "cards",
        Subject::Parcels => "parcels",
        Subject::TaxRates => "rates",
    };
    let value = match value {
        CellValue::Text(text) => format!("={}", text_key(text)),
        CellValue::Empty => "empty".into(),
        CellValue::Filled => "filled".into(),
        CellValue::PastDay => "past".into(),
        CellValue::LaterDay => "later".into(),
    };
    blake3::hash(format!("{subject}\n{}\n{value}", column.to_lowercase()).as_bytes()).to_hex()[..16].into()
}
