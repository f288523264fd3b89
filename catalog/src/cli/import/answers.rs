//! The questions of an import on the command line, and the flags that answer them.

use domain::tax::TaxClass;
use serve::command_line::Fatal;
use std::collections::BTreeSet;
use wire::import::{Answers, ColumnSubject, Question, SameIsbn};

#[derive(clap::Args)]
#[command(next_help_heading = "Answers to the questions of an import")]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag")]
pub(crate) struct AnswerFlags {
    /// Import without the columns that seem to decide about price, tax, copies, condition or visibility.
    #[arg(long)]
    drop_columns: bool,
    /// Leave out the rows that a column such as Status or Visible hides.
    #[arg(long)]
    skip_hidden: bool,
    /// The tax class for a value in the file, such as 19%=standard. Repeat it for each value.
    #[arg(long, value_name = "VALUE=CLASS", value_parser = tax_answer)]
    tax_class: Vec<(String, TaxClass)>,
    /// Change prices by a factor of ten or more.
    #[arg(long)]
    allow_tenfold: bool,
    /// A row with the ISBN of a stocked book, a new number and another price adds a used copy.
    #[arg(long, conflicts_with = "same_books")]
    used_copies: bool,
    /// Such a row changes the stocked book.
    #[arg(long)]
    same_books: bool,
    /// End with status 0 if no row brings a book.
    #[arg(long)]
    allow_empty: bool,
}

fn tax_answer(text: &str) -> Result<(String, TaxClass), String> {
    let (value, class) = text.rsplit_once('=').ok_or("write VALUE=CLASS, such as 19%=standard")?;
    Ok((value.trim().to_owned(), class.parse::<TaxClass>().map_err(|error| error.to_string())?))
}

impl From<AnswerFlags> for Answers {
    fn from(flags: AnswerFlags) -> Self {
        Self {
            drop_columns: flags.drop_columns,
            dropped: BTreeSet::new(),
            skip_hidden: flags.skip_hidden,
            tax_classes: flags.tax_class.into_iter().collect(),
            allow_tenfold: flags.allow_tenfold,
            same_isbn: flags
                .used_copies
                .then_some(SameIsbn::UsedCopy)
                .or(flags.same_books.then_some(SameIsbn::SameBook)),
            allow_empty: flags.allow_empty,
        }
    }
}

/// Fails with the questions, if there are any.
pub(super) fn ask(questions: &[Question]) -> Result<(), Fatal> {
    if questions.is_empty() {
        return Ok(());
    }
    let texts: Vec<_> = questions.iter().map(describe).collect();
    Err(Fatal::Failed(format!("nothing was imported, because the file needs an answer:\n- {}", texts.join("\n- "))))
}

fn describe(question: &Question) -> String {
    match question {
        Question::DroppedColumn { name, value, subject } => {
            let advice = match subject {
                ColumnSubject::Price => "If it has the prices, name it price, or use --map",
                ColumnSubject::Tax => "If the goods differ in tax, add a column tax_class",
                ColumnSubject::Copies => "If it has your copies, name it units, or use --map",
                ColumnSubject::Condition => "If it has the conditions, name it condition, or use --map",
                ColumnSubject::Visibility => "--skip-hidden leaves such rows out",
            };
            format!("The column {name:?} says {value:?} and is not read. {advice}. --drop-columns imports without it.")
        }
        Question::TaxValues { columns, values } => format!(
            "The column {columns:?} has values that are no tax rate or class of the shop: {:?}. Add \
             --tax-class 'VALUE=books' or 'VALUE=standard' for each. With --drop-columns they are taxed as books.",
            values.keys()
        ),
        Question::TenfoldPrices(books) => {
            format!("Prices that change by a factor of ten or more: {books}. Correct them, or add --allow-tenfold.")
        }
        Question::UnclearCopies(rows) => {
            let mut lines = vec![
                "Are these used copies (--used-copies), or changes of the stocked books (--same-books)?".to_owned(),
            ];
            lines.extend(rows.first.iter().map(ToString::to_string));
            lines.extend((rows.omitted() > 0).then(|| format!("… and {} more", rows.omitted())));
            lines.join("\n    ")
        }
        Question::NoBooks => {
            "No row adds or changes a book. New books need a title and a price: see --map and --price. \
             If that is expected, add --allow-empty."
                .into()
        }
    }
}
