//! The parts of the trade that need processes: commands, a stopped replica, another clock, missing fonts.

mod copies;
mod customer_edits;
mod fonts;
mod time_zone;
