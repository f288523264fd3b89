//! The lists of orders, and their printed sheets.
