//! `cart check`: compares every object of a replica with its stored digest, its bucket and the category index.

use crate::store::check_offline;
use anstream::println;
use serve::command_line::{Fatal, ReplicaConfig};

pub(super) fn check(config: &ReplicaConfig) -> Result<(), Fatal> {
    let name = &config.member.name;
    let (objects, differences) = check_offline(config)?;
    config.report_differences(&differences, &format!("in {objects} objects"))?;
    println!("{name}: {objects} objects match their digests and indexes");
    Ok(())
}
