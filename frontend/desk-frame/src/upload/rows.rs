//! Says which columns and rows of an uploaded table are not read, and asks which rows count. This module does no I/O.

use askama::Template;
use book_files::plain_table::{CellValue, ColumnValue, Meaning, RowAnswers, RowFilter, RowQuestion, Subject};
use std::collections::BTreeMap;
use text::Texts;
use web::field::Choice;

/// The beginning of a field's name, before the key of its value.
const FIELD: &str = "rows-";
const MEANINGS: [(&str, Meaning); 3] =
    [("counts", Meaning::Counts), ("left-out", Meaning::LeftOut), ("return", Meaning::Return)];
/// Maximum values of a column on one page. The unclear ones come first.
const MAX_VALUES: usize = 30;
/// Maximum numbers of rows in one sentence.
const MAX_LINES: usize = 10;

#[derive(Template)]
#[template(path = "parts/desk/upload_rows.html")]
pub struct RowQuestions {
    texts: Texts,
    unread: Option<String>,
    left_out: Vec<String>,
    likely: Vec<Column>,
    others: Vec<Column>,
    /// Whether staff have to see the answers, because they leave rows out.
    is_open: bool,
}

struct Column {
    name: String,
    values: Vec<Value>,
    more: Option<String>,
}

struct Value {
    field: String,
    label: String,
    choices: Vec<Choice>,
}

pub fn read_answers(values: &BTreeMap<String, String>) -> RowAnswers {
    let answer = |(field, value): (&String, &String)| {
        let (_, meaning) = MEANINGS.into_iter().find(|(name, _)| name == value)?;
        Some((field.strip_prefix(FIELD)?.to_owned(), meaning))
    };
    RowAnswers { by_key: values.iter().filter_map(answer).collect(), ..RowAnswers::default() }
}

pub fn describe_value(texts: Texts, value: &CellValue) -> String {
    let words = texts.parcels();
    match value {
        CellValue::Text(text) => words.quoted(text),
        CellValue::Empty => words.empty_cell().into(),
        CellValue::Filled => words.filled_cell().into(),
        CellValue::PastDay => words.past_day().into(),
        CellValue::LaterDay => words.later_day().into(),
    }
}

/// Returns a sentence for each value that leaves rows out.
pub fn left_out(texts: Texts, filter: &RowFilter) -> Vec<String> {
    let mut by_value: BTreeMap<&str, (&str, &ColumnValue, Vec<u64>)> = BTreeMap::new();
    for (line, column, value) in filter.left_out() {
        by_value.entry(&value.key).or_insert((column, value, Vec::new())).2.push(line);
    }
    let mut groups: Vec<_> = by_value.into_values().collect();
    groups.sort_by_key(|(.., lines)| lines[0]);
    let words = texts.parcels();
    let sentence = |(column, value, lines): &(&str, &ColumnValue, Vec<u64>)| {
        let more = (lines.len() > MAX_LINES).then(|| texts.desk_till().and_more(lines.len() - MAX_LINES));
        let numbers = lines.iter().take(MAX_LINES).map(u64::to_string).chain(more).collect::<Vec<_>>().join(", ");
        let (rows, shown) = (lines.len() as u64, describe_value(texts, &value.value));
        match value.meaning {
            Some(_) => words.rows_left_out(rows, numbers, column, shown),
            None => words.rows_unclear(rows, numbers, column, shown),
        }
    };
    let more = (groups.len() > MAX_VALUES).then(|| texts.desk_till().and_more(groups.len() - MAX_VALUES));
    groups.iter().take(MAX_VALUES).map(sentence).chain(more).collect()
}

impl RowQuestions {
    pub fn new(texts: Texts, filter: &RowFilter, subject: Subject) -> Self {
        let leaves_out =
            |question: &RowQuestion| question.values.iter().any(|value| value.meaning != Some(Meaning::Counts));
        let (likely, others): (Vec<&RowQuestion>, Vec<_>) =
            filter.questions.iter().partition(|question| question.is_likely || leaves_out(question));
        let columns =
            |questions: &[&RowQuestion]| questions.iter().map(|one| Column::new(texts, one, subject)).collect();
        Self {
            texts,
            unread: (!filter.unread.is_empty()).then(|| texts.parcels().unread_columns(filter.unread.join(", "))),
            left_out: left_out(texts, filter),
            likely: columns(&likely),
            others: columns(&others),
            is_open: filter.questions.iter().any(leaves_out),
        }
    }

    pub const fn has_questions(&self) -> bool {
        !self.likely.is_empty() || !self.others.is_empty()
    }

    pub const fn is_empty(&self) -> bool {
        !self.has_questions() && self.unread.is_none()
    }
}

impl Column {
    fn new(texts: Texts, question: &RowQuestion, subject: Subject) -> Self {
        let words = texts.parcels();
        let value = |value: &ColumnValue| {
            let offered =
                MEANINGS.into_iter().zip([words.rows_count(), words.leave_rows_out(), words.rows_are_returns()]);
            let offered = offered.filter(|((_, meaning), _)| *meaning != Meaning::Return || subject == Subject::Sales);
            let choices =
                offered.map(|((name, own), label)| Choice::new(name, label).selected_if(value.meaning == Some(own)));
            Value {
                field: format!("{FIELD}{}", value.key),
                label: words.value_rows(value.rows as u64, describe_value(texts, &value.value)),
                choices: value.meaning.is_none().then(|| Choice::new("", "–")).into_iter().chain(choices).collect(),
            }
        };
        let mut values: Vec<&ColumnValue> = question.values.iter().collect();
        values.sort_by_key(|value| (value.meaning.is_some(), value.meaning == Some(Meaning::Counts)));
        Self {
            name: question.column.clone(),
            more: (values.len() > MAX_VALUES).then(|| texts.desk_till().and_more(values.len() - MAX_VALUES)),
            values: values.into_iter().take(MAX_VALUES).map(value).collect(),
        }
    }
}
