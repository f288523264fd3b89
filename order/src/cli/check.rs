//! `order check`: compares the tables of a replica with its journals.

use crate::store::check_offline;
use anstream::println;
use serve::command_line::{Fatal, ReplicaConfig};

pub(crate) fn check(config: &ReplicaConfig) -> Result<(), Fatal> {
    let name = &config.member.name;
    let report = check_offline(config)?;
    config.report_differences(&report.differences, "between the journals and the tables")?;
    println!("{name}: the database matches the journals ({} entries, {} orders)", report.entries, report.orders);
    Ok(())
}
