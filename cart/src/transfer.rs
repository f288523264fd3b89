//! The cart replicas' part of `bookend store copy`.

use crate::CartLoader;
use crate::store::{self, KIND};
use ::serve::command_line::{Fatal, ReplicaConfig};
use replica::{Source, StoreCopy};
use std::collections::BTreeSet;

/// Copies the data of all cart replicas, and checks the result. Returns the number of objects.
pub fn copy_store(copy: &StoreCopy) -> Result<usize, Fatal> {
    let sources = copy.sources(KIND);
    reject_missing_holders(sources)?;
    // Every replica gets all objects, and later moves those that it should not hold to their holders.
    copy.targets(KIND)?.iter().try_fold(0, |_, config| copy_to(sources, config))
}

/// Rejects sources that lack a replica of the layout. Only two replicas confirm a write, so the others may not have it.
fn reject_missing_holders(sources: &[Source]) -> Result<(), Fatal> {
    let names: BTreeSet<&str> = sources.iter().map(|source| source.name().as_str()).collect();
    for source in sources.iter().filter(|source| !source.is_shared()) {
        let holders = store::holders(source.data())?;
        if let Some(missing) = holders.iter().find(|holder| !names.contains(holder.as_str())) {
            return Err(Fatal::Failed(format!(
                "the data of {missing} is missing, and it holds carts, lists and accounts. Copy its directory here, \
                 or start the shop and run `bookend cart layout --remove {missing}`"
            )));
        }
    }
    Ok(())
}

fn copy_to(sources: &[Source], config: &ReplicaConfig) -> Result<usize, Fatal> {
    let loader = CartLoader::start(config)?;
    let copied = sources.iter().try_for_each(|source| store::each_part(source.data(), |merges| loader.merge(merges)));
    let objects = loader.finish();
    copied.and(objects)
}
