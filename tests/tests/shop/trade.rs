//! The parts of the trade that need processes: commands, a stopped replica, another clock, missing fonts.

mod copies;
mod corrections;
mod fonts;
mod time_zone;
