//! Tests with real shops and faults.

mod partition;
mod short;
mod slow_links;
