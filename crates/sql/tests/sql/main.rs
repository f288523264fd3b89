//! Tests with real databases.

mod connections;
mod rolling_update;
