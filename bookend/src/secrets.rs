//! `bookend secrets`: other secrets for a shop that is closed.

use crate::data_checks::blocking;
use crate::out::say;
use crate::shop::{Shop, failed};
use config::{Replaceable, Secrets};
use serve::command_line::Fatal;

/// Records in all data that it belongs to the secrets in the data directory, which are created if they are missing.
pub(crate) async fn accept(shop: &Shop) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    shop.run_dir.create().map_err(failed)?;
    let _lock = shop.lock_closed(&roster).await?;
    let secrets = Secrets::open(shop.paths.root()).map_err(|error| Fatal::Usage(error.to_string()))?;
    let places = shop.places(&roster);
    blocking(move || places.iter().try_for_each(|place| place.accept_secrets(&secrets))).await?;
    let data = shop.paths.root().display();
    say(format_args!("The data now uses the secrets in {data}. Back them up, and run `bookend up`."));
    Ok(())
}

/// Replaces a secret.
pub(crate) async fn replace(shop: &Shop, which: &str) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    shop.run_dir.create().map_err(failed)?;
    let _lock = shop.lock_closed(&roster).await?;
    // Replacing would create all secrets that are missing.
    shop.check_data(&roster).await?;
    let which = match which {
        "replicas" => Replaceable::Replicas,
        "operator" => Replaceable::Operator,
        _ => Replaceable::Signing,
    };
    Secrets::replace(shop.paths.root(), which).map_err(failed)?;
    say("The secret was replaced. Machines that are not started over SSH have to join again: `bookend host invite`.");
    Ok(())
}
