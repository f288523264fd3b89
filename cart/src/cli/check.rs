//! `cart check`: compares every object of a replica with its stored digest, its bucket and the category index.

use crate::store::check_offline;
use serve::command_line::{Fatal, Place};

pub(super) fn check(place: &Place) -> Result<(), Fatal> {
    let name = &place.member.name;
    let (objects, differences) = check_offline(place)?;
    place.report_differences(&differences, &format!("in {objects} objects"))?;
    println!("{name}: {objects} objects match their digests and indexes");
    Ok(())
}
