//! Queries on SQLite.

use crate::{Data, Result, Row, Rows, Value};
use rusqlite::types::{Assign, ToSql, ValueRef};
use rusqlite::{CachedStatement, Connection};

impl ToSql for Value<'_> {
    fn to_sql(&self, parameter: Assign<'_>) -> rusqlite::Result<()> {
        let value = match self {
            Value::Int(Some(number)) => ValueRef::Integer(*number),
            Value::Bool(Some(is_true)) => ValueRef::Integer((*is_true).into()),
            Value::Text(Some(text)) => ValueRef::Text(text.as_bytes()),
            Value::Bytes(Some(bytes)) => ValueRef::Blob(bytes),
            Value::Int(None) | Value::Bool(None) | Value::Text(None) | Value::Bytes(None) => ValueRef::Null,
        };
        value.to_sql(parameter)
    }
}

fn bind(statement: &mut CachedStatement<'_>, parameters: &[Value<'_>]) -> rusqlite::Result<()> {
    (1..).zip(parameters).try_for_each(|(place, value)| statement.raw_bind_parameter(place, value))
}

fn read_all(statement: &mut CachedStatement<'_>, read: &mut dyn FnMut(&Row<'_>) -> Result<()>) -> Result<()> {
    let mut rows = statement.raw_query();
    while let Some(row) = rows.next()? {
        read(&Row::from(row))?;
    }
    Ok(())
}

impl Data for Connection {
    fn query(
        &self,
        statement: &'static str,
        parameters: &[Value<'_>],
        read: &mut dyn FnMut(&Row<'_>) -> Result<()>,
    ) -> Result<()> {
        let mut statement = self.prepare_cached(statement)?;
        bind(&mut statement, parameters)?;
        read_all(&mut statement, read)
    }

    fn query_each(
        &self,
        statement: &'static str,
        keys: &[Value<'_>],
        read: &mut dyn FnMut(&Row<'_>) -> Result<()>,
    ) -> Result<()> {
        let mut statement = self.prepare_cached(statement)?;
        for key in keys {
            bind(&mut statement, std::slice::from_ref(key))?;
            read_all(&mut statement, read)?;
        }
        Ok(())
    }

    fn change_each(&self, statement: &'static str, rows: &mut dyn Rows) -> Result<()> {
        let mut statement = self.prepare_cached(statement)?;
        let mut change = |row: &[Value<'_>]| {
            bind(&mut statement, row)?;
            statement.raw_execute()?;
            Ok(())
        };
        while rows.next(&mut change)? {}
        Ok(())
    }

    fn is_shared(&self) -> bool {
        false
    }
}
