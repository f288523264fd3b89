//! `bookend store copy`: moves the data of a closed shop from files to PostgreSQL, or back.

use crate::out::say;
use crate::shop::{Shop, failed};
use cluster::{NotAStore, StoreAddress};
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
        text.parse().map(Self::Postgres).map_err(|error: NotAStore| format!("write `files`, or {error}"))
    }
}

impl Location {
    fn address(self) -> Option<StoreAddress> {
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
        return Err(Fatal::Usage("the data are there already: name another place with --from or --to".into()));
    }
    let arguments = ShopArgs { env: shop.env_cfg.clone(), data: shop.paths.root().to_owned() };
    let next = match &to {
        Some(address) => format!("write store={} to env.cfg, with its password if it has one", address.public()),
        None => "remove the line store=… from env.cfg".into(),
    };
    let copy = StoreCopy { shop: arguments, from, to };
    // The copy blocks on database calls.
    let copied = tokio::task::spawn_blocking(move || {
        let orders = order::copy_store(&copy)?;
        let titles = catalog::copy_store(&copy, &orders.last_sales)?;
        let objects =
            if copy.shop.roster()?.of(cluster::Tier::Cart).next().is_some() { cart::copy_store(&copy)? } else { 0 };
        Ok::<_, Fatal>(format!("{titles}, {} orders, and {objects} carts, lists and accounts", orders.orders))
    });
    let copied = copied.await.map_err(failed)??;
    say(format_args!("Copied and checked: {copied}."));
    say(format_args!(
        "Next: {next}; then run `bookend up`. The old data are unchanged: do not open a shop with them again."
    ));
    Ok(())
}
