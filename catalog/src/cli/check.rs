//! `catalog check`: compares the tables of a replica with its journals.

use crate::store::OfflineData;
use anstream::println;
use serve::command_line::{Fatal, ReplicaConfig};

pub(crate) fn check(config: &ReplicaConfig) -> Result<(), Fatal> {
    let name = &config.member.name;
    let report = OfflineData::open(config)?.check()?;
    if report.covers_missing > 0 {
        println!(
            "{name}: {} covers are not here yet; it asks the others for them while it runs",
            report.covers_missing
        );
    }
    config.report_differences(&report.differences, "between the journals and the tables")?;
    println!("{name}: {} entries fold to exactly the {} books in the tables", report.entries, report.books);
    Ok(())
}
