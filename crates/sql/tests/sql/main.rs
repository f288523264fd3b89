//! Tests with real databases.

mod connections;
mod migration;
