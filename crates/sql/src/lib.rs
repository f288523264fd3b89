//! One set of SQL statements for two databases: SQLite, and a PostgreSQL that all replicas of a tier share.
//!
//! A statement has parameters like `?1`, and uses only what both databases understand. Work on many rows or keys goes through
//! [`each`] and [`of_each`]: SQLite runs the statement for each of them, PostgreSQL once for all, because every statement there
//! costs a round trip.

mod cell;
mod data;
mod error;
mod parameters;
mod postgres;
mod servers;
mod session;
mod sqlite;
mod standbys;
mod statement;
mod tls;
mod tunnel;
mod value;
mod warnings;

pub use cell::{Cell, Column, Row};
pub use data::{Data, Rows, all, damaged, each, first, json, of_each, only, parsed, read_json, signed, text};
pub use error::{Error, Result};
pub use postgres::{Postgres, SharedTables};
pub use servers::{BadAddress, Servers};
pub use sqlx::postgres::PgRow;
pub use standbys::reject_asynchronous_standby;
pub use value::{Params, Value, Valued};
