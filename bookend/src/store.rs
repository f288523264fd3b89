//! `bookend store`: moves the data of a closed shop from files to PostgreSQL, or back.

use crate::data_checks::{blocking, kinds};
use crate::database::reject_unsafe_postgres;
use crate::out::say;
use crate::restored::{record_outdated_data, renew_numbers};
use crate::shop::{Shop, failed};
use config::{NotAStore, StoreAddress, Tier};
use replica::StoreCopy;
use serve::command_line::{Fatal, ShopArgs};
use std::str::FromStr;

/// Where the data of a shop are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Location {
    /// A file of each replica in the data directory.
    Files,
    /// A PostgreSQL database.
    Postgres(StoreAddress),
}

impl FromStr for Location {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if text == "files" {
            return Ok(Self::Files);
        }
        text.parse().map(Self::Postgres).map_err(|error: NotAStore| format!("use `files`, or {error}"))
    }
}

impl Location {
    /// Returns the address of PostgreSQL; `None` for files.
    pub(crate) fn address(self) -> Option<StoreAddress> {
        match self {
            Self::Files => None,
            Self::Postgres(address) => Some(address),
        }
    }
}

/// Copies all data to `to`. By default, they are read from where env.cfg says.
pub(crate) async fn copy(shop: &Shop, from: Option<Location>, to: Location) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    shop.run_dir.create().map_err(failed)?;
    let _lock = shop.lock_closed(&roster).await?;
    let from = from.map_or_else(|| roster.store().cloned(), Location::address);
    let to = to.address();
    if from == to {
        return Err(Fatal::Usage("the data is already there: choose another location with --from or --to".into()));
    }
    reject_unsafe_postgres(to.as_ref()).await?;
    let arguments = ShopArgs { env: shop.env_cfg.clone(), data: shop.paths.root().to_owned() };
    replica::restrict_files(&shop.paths);
    let (kinds, has_carts) = (kinds(&roster), roster.in_tier(Tier::Cart).next().is_some());
    let is_from_files = from.is_none();
    let advice = blocking(move || {
        let copy = StoreCopy::begin(arguments, from.as_ref(), to, kinds)?;
        for directory in copy.set_aside() {
            say(format_args!("Outdated files were moved to {} and can be deleted.", directory.display()));
        }
        let orders = order::copy_store(&copy)?;
        let titles = catalog::copy_store(&copy, &orders.last_sales)?;
        let objects = if has_carts { cart::copy_store(&copy)? } else { 0 };
        copy.finish()?;
        let orders = orders.orders;
        say(format_args!("Copied and checked: {titles}, {orders} orders, and {objects} carts, lists and accounts."));
        Ok(copy.advice())
    });
    let advice = advice.await?;
    say(format_args!(
        "Next: {advice}; then run `bookend up`. The old data is marked as moved, so replicas will refuse to use it."
    ));
    if is_from_files && roster.spans_machines() {
        say("The files on other machines are not marked: delete the replicas' directories there.");
    }
    Ok(())
}

/// Removes the marks of a move from the data that env.cfg names. That data lacks everything since, as after a restore.
pub(crate) async fn reopen(shop: &Shop) -> Result<(), Fatal> {
    const COMMAND: &str = "store reopen";
    let roster = shop.roster()?;
    shop.run_dir.create().map_err(failed)?;
    let lock = shop.lock_closed(&roster).await?;
    let places = shop.places(&roster);
    // Until the loss is recorded, this mark takes the place of those that are removed.
    let mark = shop.unfinished_reopening();
    let was_interrupted = mark.exists();
    std::fs::write(&mark, "").map_err(failed)?;
    let reopened: Vec<bool> = blocking(move || places.iter().map(replica::DataPlace::reopen).collect()).await?;
    if !reopened.contains(&true) && !was_interrupted {
        say("The data that env.cfg points to was not moved; nothing was changed.");
        return std::fs::remove_file(&mark).map_err(failed);
    }
    say("The shop can use this data again. Never use the data at the new location.");
    if let Some(address) = roster.store() {
        renew_numbers(shop, &roster, address, COMMAND).await?;
    } else if roster.spans_machines() {
        let now = domain::UnixMs(serve::clock::now_ms());
        for catalog in roster.in_tier(Tier::Catalog).filter(|catalog| shop.is_on_this_machine(catalog)) {
            record_outdated_data(shop, catalog, now, COMMAND).await?;
        }
    } else {
        drop(lock);
        let advice = "To finish, run `bookend store accept-loss`";
        crate::offsite_copy::accept_loss(shop).await.map_err(|error| failed(format!("{error}.\n{advice}")))?;
        return if mark.exists() { std::fs::remove_file(&mark).map_err(failed) } else { Ok(()) };
    }
    say(crate::restore::AFTER_RESTORE);
    std::fs::remove_file(&mark).map_err(failed)
}
