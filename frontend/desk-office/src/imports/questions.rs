//! The questions of a check as a form, and its answers. They change the effect, so the file is checked again with them.

use crate::book_price::tax_class_name;
use domain::tax::TaxClass;
use std::collections::BTreeMap;
use text::Texts;
use wire::import::{Answers, ColumnSubject, Question, SameIsbn};

/// The beginning of a field's name, before the value that gets a tax class.
const TAX: &str = "tax:";
/// The beginning of an answer, before the name of its column.
const DROP: &str = "drop:";
const SKIP: &str = "skip";
const USED: &str = "used";
const SAME: &str = "same";

/// A group of radio buttons.
pub(super) struct Choice {
    pub(super) name: String,
    pub(super) question: String,
    pub(super) details: Vec<String>,
    /// Values and labels.
    pub(super) options: Vec<(String, String)>,
}

pub(super) fn choices(texts: Texts, questions: &[Question], classes: &[TaxClass]) -> Vec<Choice> {
    let words = texts.desk_imports();
    let mut choices = Vec::new();
    for (place, question) in questions.iter().enumerate() {
        let choice = |question, details, options: &[(&str, &str)]| Choice {
            name: format!("answer-{place}"),
            question,
            details,
            options: options.iter().map(|&(value, label)| (value.into(), label.into())).collect(),
        };
        match question {
            Question::DroppedColumn { name, value, subject: ColumnSubject::Visibility } => {
                choices.push(choice(
                    words.hidden_rows(name, value),
                    Vec::new(),
                    &[(SKIP, words.skip_hidden()), (&format!("{DROP}{name}"), words.sell_hidden())],
                ));
            }
            Question::DroppedColumn { name, value, .. } => {
                choices.push(choice(
                    words.dropped_column(name, value),
                    vec![words.dropped_hint().into()],
                    &[(&format!("{DROP}{name}"), words.drop_column())],
                ));
            }
            Question::UnclearCopies(rows) => {
                let details = rows
                    .first
                    .iter()
                    .map(|row| texts.message(row))
                    .chain((rows.omitted() > 0).then(|| words.first_of(rows.first.len())));
                choices.push(choice(
                    words.unclear_copies().into(),
                    details.collect(),
                    &[(USED, words.used_copies()), (SAME, words.same_books())],
                ));
            }
            Question::TaxValues { columns, values } => choices.extend(values.iter().map(|(value, title)| Choice {
                name: format!("{TAX}{value}"),
                question: if value.is_empty() { words.empty_tax(columns) } else { words.tax_value(columns, value) },
                details: vec![words.for_example(title)],
                options: classes.iter().map(|class| (class.to_string(), tax_class_name(texts, class))).collect(),
            })),
            // The page has a tick for the one, and advice for the other.
            Question::TenfoldPrices(_) | Question::NoBooks => (),
        }
    }
    choices
}

/// Adds the answers in a form to the earlier ones.
pub(super) fn read_answers(earlier: Answers, form: &BTreeMap<String, String>) -> Answers {
    let mut answers = if form.contains_key("ask_again") { Answers::default() } else { earlier };
    answers.allow_tenfold = form.contains_key("allow_tenfold");
    for (name, value) in form {
        if let Some((cell, class)) = name.strip_prefix(TAX).zip(value.parse().ok()) {
            answers.tax_classes.insert(cell.into(), class);
        } else if name.starts_with("answer-") {
            match value.as_str() {
                SKIP => answers.skip_hidden = true,
                USED => answers.same_isbn = Some(SameIsbn::UsedCopy),
                SAME => answers.same_isbn = Some(SameIsbn::SameBook),
                other => answers.dropped.extend(other.strip_prefix(DROP).map(String::from)),
            }
        }
    }
    answers
}
