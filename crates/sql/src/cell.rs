//! The rows of results.

use crate::{Error, Result};
use rusqlite::types::ValueRef;
use sqlx::postgres::{PgRow, Postgres};
use sqlx::{Decode, Row as _, TypeInfo, ValueRef as _};

/// The value of a column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Cell<'r> {
    Null,
    /// A number, or a Boolean as 0 or 1.
    Int(i64),
    Text(&'r str),
    /// Bytes.
    Bytes(&'r [u8]),
}

#[derive(Clone, Copy)]
pub struct Row<'r>(Source<'r>);

#[derive(Clone, Copy)]
enum Source<'r> {
    Sqlite(&'r rusqlite::Row<'r>),
    Postgres(&'r PgRow),
}

impl<'r> From<&'r rusqlite::Row<'r>> for Row<'r> {
    fn from(row: &'r rusqlite::Row<'r>) -> Self {
        Self(Source::Sqlite(row))
    }
}

impl<'r> From<&'r PgRow> for Row<'r> {
    fn from(row: &'r PgRow) -> Self {
        Self(Source::Postgres(row))
    }
}

impl<'r> Row<'r> {
    /// The value of this column.
    ///
    /// # Errors
    /// If there is no such column, or it has a type that no table uses.
    pub fn cell(&self, column: &str) -> Result<Cell<'r>> {
        match self.0 {
            Source::Sqlite(row) => match row.get_ref(column)? {
                ValueRef::Null => Ok(Cell::Null),
                ValueRef::Integer(number) => Ok(Cell::Int(number)),
                ValueRef::Text(text) => {
                    std::str::from_utf8(text).map(Cell::Text).map_err(|error| damaged(column, error))
                }
                ValueRef::Blob(bytes) => Ok(Cell::Bytes(bytes)),
                ValueRef::Real(_) => Err(damaged(column, "it is not an integer")),
            },
            Source::Postgres(row) => postgres_cell(row, column),
        }
    }

    /// The value of this column as a `T`.
    ///
    /// # Errors
    /// If the column has another value.
    pub fn get<T: Column>(&self, column: &str) -> Result<T> {
        T::read(self.cell(column)?).ok_or_else(|| damaged(column, "its value has another type"))
    }
}

fn damaged(column: &str, error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> Error {
    Error::Damaged { column: column.to_owned(), error: error.into() }
}

fn postgres_cell<'r>(row: &'r PgRow, column: &str) -> Result<Cell<'r>> {
    fn decoded<'r, T: Decode<'r, Postgres>>(value: sqlx::postgres::PgValueRef<'r>) -> Result<T> {
        T::decode(value).map_err(|error| sqlx::Error::Decode(error).into())
    }
    let value = row.try_get_raw(column)?;
    if value.is_null() {
        return Ok(Cell::Null);
    }
    let kind = value.type_info().into_owned();
    match kind.name() {
        "INT8" => decoded(value).map(Cell::Int),
        "INT4" => decoded::<i32>(value).map(|number| Cell::Int(number.into())),
        "BOOL" => decoded::<bool>(value).map(|is_true| Cell::Int(is_true.into())),
        "TEXT" | "UNKNOWN" => decoded(value).map(Cell::Text),
        "BYTEA" => decoded(value).map(Cell::Bytes),
        other => Err(damaged(column, format!("its type is {other}"))),
    }
}

/// A type that can be read from a column.
pub trait Column: Sized {
    /// Converts the value; `None` if it is of another type or out of range.
    fn read(cell: Cell<'_>) -> Option<Self>;
}

macro_rules! numbers {
    ($($number:ty),*) => { $(
        impl Column for $number {
            fn read(cell: Cell<'_>) -> Option<Self> {
                if let Cell::Int(number) = cell { number.try_into().ok() } else { None }
            }
        }
    )* };
}

numbers!(i64, u64, u32, u16, usize);

impl Column for bool {
    fn read(cell: Cell<'_>) -> Option<Self> {
        if let Cell::Int(number) = cell { Some(number != 0) } else { None }
    }
}

impl Column for String {
    fn read(cell: Cell<'_>) -> Option<Self> {
        if let Cell::Text(text) = cell { Some(text.to_owned()) } else { None }
    }
}

impl Column for Vec<u8> {
    fn read(cell: Cell<'_>) -> Option<Self> {
        if let Cell::Bytes(bytes) = cell { Some(bytes.to_owned()) } else { None }
    }
}

impl<const N: usize> Column for [u8; N] {
    fn read(cell: Cell<'_>) -> Option<Self> {
        if let Cell::Bytes(bytes) = cell { bytes.try_into().ok() } else { None }
    }
}

impl<T: Column> Column for Option<T> {
    fn read(cell: Cell<'_>) -> Option<Self> {
        if cell == Cell::Null { Some(None) } else { T::read(cell).map(Some) }
    }
}
