//! Tests with real shops and faults.

mod losses;
mod partition;
mod short;
mod slow_links;
