//! Finds the header of a table, which may stand below a title or `sep=;`, and reads the rows below it. The delimiter of a text, or
//! the sheet of a workbook, is the one with the best header.

use super::delimited::Delimited;
use super::workbook::{Rating, Sheet};
use super::{Broken, Content, Row, Text};
use crate::bad_row::io_message;
use domain::message::{FileError, Message, ReadingNote};
use std::collections::VecDeque;
use std::io::{BufRead, Cursor, Read as _};

/// Maximum bytes at the beginning of a text by which its delimiter is chosen.
const MAX_HEAD: u64 = 64 * 1024;
/// Maximum rows in which the header is searched.
pub(crate) const HEAD_ROWS: usize = 30;
const DELIMITERS: [u8; 4] = *b",;\t|";

/// How the header of a kind of table is recognised.
pub(crate) trait HeaderRule: Clone + Send + 'static {
    /// Rates a row as the header, first by its known names; `None` if it can't be the header.
    fn rate(&self, row: &[String]) -> Option<(usize, usize)>;

    /// Whether a sheet with this header is the wanted one, so that later sheets need not be read.
    fn is_clear(&self, _header: &[String]) -> bool {
        true
    }
}

impl<F: Fn(&[String]) -> Option<(usize, usize)> + Clone + Send + 'static> HeaderRule for F {
    fn rate(&self, row: &[String]) -> Option<(usize, usize)> {
        self(row)
    }
}

/// The rows of a table that are not blank.
pub(crate) struct Rows {
    /// The rows that were read in the search for the header.
    first: VecDeque<Row>,
    rest: Rest,
}

enum Rest {
    Text(Box<Delimited<Box<dyn BufRead + Send>>>, Option<ReadingNote>),
    Sheet(Sheet),
}

impl Rows {
    /// Returns the header, if there is one, and the rows below it.
    pub(crate) fn open(content: Content, rule: &impl HeaderRule) -> Result<(Option<Row>, Self), Broken> {
        let rest = match content {
            Content::Text(text) => open_text(text, rule)?,
            Content::Workbook(workbook) => {
                let rule = rule.clone();
                Rest::Sheet(workbook.sheet(HEAD_ROWS, move |rows| rate_sheet(rows, &rule)))
            }
        };
        let mut rows = Self { first: VecDeque::new(), rest };
        let first = std::iter::from_fn(|| rows.next().transpose()).take(HEAD_ROWS).collect::<Result<Vec<_>, _>>()?;
        let place = find_header(&first, rule).map_or(first.len(), |(place, _)| place);
        rows.first.extend(first.into_iter().skip(place));
        Ok((rows.first.pop_front(), rows))
    }

    pub(crate) fn next(&mut self) -> Result<Option<Row>, Broken> {
        match (self.first.pop_front(), &mut self.rest) {
            (Some(row), _) => Ok(Some(row)),
            (None, Rest::Text(rows, _)) => rows.next(),
            (None, Rest::Sheet(rows)) => rows.next().map_err(Broken::from),
        }
    }

    /// The next few rows, right after [`Self::open`].
    pub(crate) fn samples(&self) -> impl Iterator<Item = &Row> {
        self.first.iter()
    }

    pub(crate) fn is_text(&self) -> bool {
        matches!(self.rest, Rest::Text(..))
    }

    /// Returns a note on the encoding of a text, or on the sheets of a workbook.
    pub(crate) fn note(&self) -> Option<ReadingNote> {
        match &self.rest {
            Rest::Text(_, note) => note.clone(),
            Rest::Sheet(rows) => rows.note(),
        }
    }
}

/// Returns the place of the first row with the best rating, and that rating.
fn find_header(rows: &[Row], rule: &impl HeaderRule) -> Option<(usize, (usize, usize))> {
    let ratings = rows.iter().enumerate().filter_map(|(place, row)| Some((place, rule.rate(&row.cells)?)));
    ratings.rev().max_by_key(|(_, rating)| *rating)
}

fn rate_sheet(rows: &[Row], rule: &impl HeaderRule) -> Rating {
    match find_header(rows, rule) {
        Some((place, _)) if rule.is_clear(&rows[place].cells) => Rating::Clear,
        Some((place, (known, _))) => Rating::Unclear(known, rows[place].cells.len()),
        None => Rating::Unclear(0, 0),
    }
}

fn open_text(Text { mut bytes, note }: Text, rule: &impl HeaderRule) -> Result<Rest, Broken> {
    let mut head = Vec::new();
    bytes.by_ref().take(MAX_HEAD).read_to_end(&mut head).map_err(|error| Broken::after(&head, io_message(error)))?;
    let too_wide: Message = FileError::TooManyColumns(super::MAX_COLUMNS).into();
    let rate_delimiter = |delimiter: &u8| {
        let mut reader = Delimited::new(head.as_slice(), *delimiter);
        let mut is_too_wide = false;
        let mut next = || reader.next().inspect_err(|broken| is_too_wide = broken.reason == too_wide).ok().flatten();
        let rows: Vec<Row> = std::iter::from_fn(&mut next).take(HEAD_ROWS).collect();
        let header = find_header(&rows, rule).map(|(place, rating)| (rating, rows[place].cells.len()));
        // Too many columns are a better sign than a single one, and lead to the right error.
        (header.filter(|(_, columns)| *columns > 1), is_too_wide, header)
    };
    // Reversed, so that the first of equal ones wins.
    let delimiter = DELIMITERS.into_iter().rev().max_by_key(rate_delimiter).unwrap_or(b',');
    Ok(Rest::Text(Box::new(Delimited::new(Box::new(Cursor::new(head).chain(bytes)), delimiter)), note))
}
