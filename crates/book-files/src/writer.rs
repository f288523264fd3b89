//! Writes books without ids to a file for `catalog import`.

use super::onix::write;
use super::table::{COLUMNS, cell};
use super::{FiledBook, values};
use domain::csv::Dialect;
use std::io::{self, Write};

/// The format of the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// CSV with commas.
    Csv,
    /// ONIX 3.0.
    Onix {
        /// The currency of the prices, as an ISO 4217 code.
        currency: String,
    },
}

enum Form<W: Write> {
    Csv(io::BufWriter<W>),
    Onix { to: W, currency: String },
}

pub struct Writer<W: Write> {
    form: Form<W>,
    written: u64,
}

impl<W: Write> Writer<W> {
    /// Writes the header.
    pub fn begin(mut to: W, target: Target) -> io::Result<Self> {
        let form = match target {
            Target::Csv => {
                write_row(&mut to, columns())?;
                Form::Csv(io::BufWriter::new(to))
            }
            Target::Onix { currency } => {
                write::begin(&mut to)?;
                Form::Onix { to, currency }
            }
        };
        Ok(Self { form, written: 0 })
    }

    /// Writes the row or record of a book.
    pub fn write(&mut self, book: &FiledBook) -> io::Result<()> {
        self.written += 1;
        match &mut self.form {
            Form::Csv(csv) => write_row(csv, columns().map(|column| csv_cell(book, column))),
            Form::Onix { to, currency } => write::record(to, self.written, book, currency),
        }
    }

    /// Completes the file.
    pub fn end(self) -> io::Result<()> {
        match self.form {
            Form::Csv(mut csv) => csv.flush(),
            Form::Onix { mut to, .. } => {
                write::end(&mut to)?;
                to.flush()
            }
        }
    }
}

/// Writes a row that ends with a line feed alone, as tools of the command line expect.
fn write_row(to: &mut impl Write, cells: impl IntoIterator<Item = impl AsRef<str>>) -> io::Result<()> {
    writeln!(to, "{}", Dialect::Comma.row(cells).trim_end_matches("\r\n"))
}

fn csv_cell(book: &FiledBook, column: &str) -> String {
    let mut text = cell(book, column);
    // A hyphen shows that an ISBN with many zeros was not rounded.
    if column == "isbn" && values::check_not_rounded(&text).is_err() {
        text.insert(3, '-');
    }
    text
}

/// The columns of a file without ids, SKUs, tax classes, shelves and conditions.
fn columns() -> [&'static str; COLUMNS.len() - 6] {
    std::array::from_fn(|place| COLUMNS[place + 1])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::generated::BookGenerator;
    use crate::{Books, Position, ReadOptions};

    fn file(number: u64, target: Target) -> Vec<u8> {
        let mut bytes = Vec::new();
        let mut writer = Writer::begin(&mut bytes, target).expect("memory takes it");
        BookGenerator::new(number, 5).for_each(|book| writer.write(&book).expect("memory takes it"));
        writer.end().expect("memory takes it");
        bytes
    }

    #[test]
    fn generated_books_are_read_back_unchanged_from_csv_and_onix() {
        let made: Vec<_> = BookGenerator::new(300, 5).collect();
        for target in [Target::Csv, Target::Onix { currency: "EUR".into() }] {
            let bytes = file(300, target.clone());
            let reading = ReadOptions { with_stock: true, ..ReadOptions::default() };
            let books = Books::read(bytes.as_slice(), &reading).unwrap_or_else(|bad| panic!("{bad}"));
            let read =
                books.map(|book| FiledBook { at: Position::default(), ..book.unwrap_or_else(|bad| panic!("{bad}")) });
            let read: Vec<_> = read.collect();
            assert_eq!(read.len(), 300);
            for (read, made) in read.iter().zip(&made) {
                assert_eq!(read, made, "{target:?}");
            }
            assert_eq!(bytes, file(300, target));
        }
    }
}
