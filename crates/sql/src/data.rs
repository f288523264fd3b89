//! Queries on either database.

use crate::{Cell, Error, Params, Result, Row, Value, Valued};
use serde::{Serialize, de::DeserializeOwned};
use std::error::Error as StdError;
use std::str::FromStr;

/// A connection to a database. Use the functions of this module, which are generic.
pub trait Data {
    /// Runs a query, and calls `read` with each row of the result.
    ///
    /// # Errors
    /// If the query fails, or the error of `read`.
    fn query(
        &self,
        statement: &'static str,
        parameters: &[Value<'_>],
        read: &mut dyn FnMut(&Row<'_>) -> Result<()>,
    ) -> Result<()>;

    /// As [`Self::query`], for each of `keys`. The statement compares a column with the key in the form `= ?1`, and has no other
    /// parameter.
    ///
    /// # Errors
    /// If the query fails, or the error of `read`.
    fn query_each(
        &self,
        statement: &'static str,
        keys: &[Value<'_>],
        read: &mut dyn FnMut(&Row<'_>) -> Result<()>,
    ) -> Result<()>;

    /// Runs an `insert`, `update` or `delete` for each of `rows`.
    fn change_each(&self, statement: &'static str, rows: &mut dyn Rows) -> Result<()>;

    /// Whether other processes write to the same tables.
    fn is_shared(&self) -> bool;
}

/// Rows of parameters.
pub trait Rows {
    /// Calls `with` with the next row. Returns `false` if there is none.
    fn next(&mut self, with: &mut dyn FnMut(&[Value<'_>]) -> Result<()>) -> Result<bool>;
}

struct Each<I>(I);

impl<P: Params, I: Iterator<Item = P>> Rows for Each<I> {
    fn next(&mut self, with: &mut dyn FnMut(&[Value<'_>]) -> Result<()>) -> Result<bool> {
        self.0.next().map_or(Ok(false), |row| row.pass(with).map(|()| true))
    }
}

/// Returns all rows of a query.
///
/// # Errors
/// If the query fails, or a row can't be read.
pub fn all<T>(
    from: &dyn Data,
    statement: &'static str,
    parameters: impl Params,
    mut read: impl FnMut(&Row<'_>) -> Result<T>,
) -> Result<Vec<T>> {
    let mut found = Vec::new();
    let mut keep = |row: &Row<'_>| read(row).map(|read| found.push(read));
    parameters.pass(|parameters| from.query(statement, parameters, &mut keep))?;
    Ok(found)
}

/// Returns the first row of a query, if there is one.
///
/// # Errors
/// If the query fails, or a row can't be read.
pub fn first<T>(
    from: &dyn Data,
    statement: &'static str,
    parameters: impl Params,
    read: impl FnMut(&Row<'_>) -> Result<T>,
) -> Result<Option<T>> {
    Ok(all(from, statement, parameters, read)?.into_iter().next())
}

/// Returns the row of a query that always has one.
///
/// # Errors
/// If the query fails, or the row can't be read.
pub fn only<T>(
    from: &dyn Data,
    statement: &'static str,
    parameters: impl Params,
    read: impl FnMut(&Row<'_>) -> Result<T>,
) -> Result<T> {
    first(from, statement, parameters, read)?.ok_or(Error::NoRow)
}

/// Returns all rows that a query finds for `keys`, in any order. The statement has the form that [`Data::query_each`] needs.
///
/// # Errors
/// If the query fails, or a row can't be read.
pub fn of_each<T, K: Valued>(
    from: &dyn Data,
    statement: &'static str,
    keys: &[K],
    mut read: impl FnMut(&Row<'_>) -> Result<T>,
) -> Result<Vec<T>> {
    let mut found = Vec::new();
    let mut keep = |row: &Row<'_>| read(row).map(|read| found.push(read));
    let keys: Vec<Value<'_>> = keys.iter().map(Valued::value).collect();
    from.query_each(statement, &keys, &mut keep)?;
    Ok(found)
}

/// Runs a statement once for each of `rows`. No two rows may change the same row of a table, unless the statement has
/// `on conflict do nothing`.
pub fn each<P: Params>(to: &dyn Data, statement: &'static str, rows: impl IntoIterator<Item = P>) -> Result<()> {
    to.change_each(statement, &mut Each(rows.into_iter()))
}

/// Converts a value to the JSON text of a column.
pub fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("stored values have string keys only")
}

/// Converts a number to a signed one. Larger ones become the maximum.
pub fn signed(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

/// Parses a column with an identifier as text.
///
/// # Errors
/// If the column has another value: the database is damaged.
pub fn parsed<T: FromStr<Err: StdError + Send + Sync + 'static>>(row: &Row<'_>, column: &str) -> Result<T> {
    text(row, column)?.parse().map_err(|error| damaged(column, error))
}

/// Parses a column with JSON.
///
/// # Errors
/// If the column has another value: the database is damaged.
pub fn read_json<T: DeserializeOwned>(row: &Row<'_>, column: &str) -> Result<T> {
    serde_json::from_str(text(row, column)?).map_err(|error| damaged(column, error))
}

/// Reads a column with text, without a copy.
///
/// # Errors
/// If the column has another value: the database is damaged.
pub fn text<'r>(row: &Row<'r>, column: &str) -> Result<&'r str> {
    match row.cell(column)? {
        Cell::Text(text) => Ok(text),
        _ => Err(damaged(column, "it is not text")),
    }
}

/// The error for a value that this program can't have written.
pub fn damaged(column: &str, error: impl Into<Box<dyn StdError + Send + Sync>>) -> Error {
    let reason = error.into();
    tracing::error!(column, why = %reason, "the database holds something that this program did not write");
    Error::Damaged { column: column.to_owned(), error: reason }
}
