//! Finding and listing orders.
