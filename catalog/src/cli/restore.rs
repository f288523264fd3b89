//! `catalog restore`: restores a backup, and schedules the takeover of the units of the replaced data.
//!
//! `replica` restores the files, for all tiers.

use crate::retirement::ReplacedData;
use crate::store::{KIND, OfflineData};
use anstream::println;
use journal::ActorId;
use replica::{BackupCommand, DataPlace};
use serve::command_line::{Fatal, ShopArgs};

/// Runs `copies`, which is a restore, and schedules the retirement of the replaced data's actor for the next start. If there
/// was no such data, prints the command for the operator.
pub(super) fn restore(shop: &ShopArgs, copies: BackupCommand) -> Result<(), Fatal> {
    let (BackupCommand::Backup { name, .. } | BackupCommand::Restore { name, .. }) = &copies;
    let place = DataPlace::file(shop, KIND, name)?;
    let before = current_actor(&place);
    copies.run(shop, KIND)?;
    let name = place.name();
    let replaced = ReplacedData::in_directory(&place.directory());
    let noted = before.map_or(Ok(()), |actor| replaced.note(actor));
    if noted.is_ok() && !replaced.actors().is_empty() {
        println!("Next: bookend up. The restored stock can be sold a few seconds later.");
    } else {
        println!(
            "Next: bookend up, then bookend catalog retire {name}. Until then, the units that the lost replica held \
             can't be sold."
        );
    }
    Ok(())
}

/// The actor of the current data; `None` if there is no readable data.
fn current_actor(place: &DataPlace) -> Option<ActorId> {
    OfflineData::at(place).ok()?.actor().ok()?
}
