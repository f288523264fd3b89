//! `catalog check`: compares the tables of a replica with its journals.

use crate::store::OfflineData;
use anstream::println;
use serve::command_line::{Fatal, ReplicaConfig};

pub(crate) fn check(config: &ReplicaConfig) -> Result<(), Fatal> {
    let name = &config.member.name;
    let report = OfflineData::open(config)?.check()?;
    if report.covers_missing > 0 {
        println!(
            "{name}: {} covers are not here yet; it fetches them from the other replicas while it is running",
            report.covers_missing
        );
    }
    config.report_differences(&report.differences, "between the journals and the tables")?;
    println!("{name}: the database matches the journals ({} entries, {} books)", report.entries, report.books);
    Ok(())
}
