//! `bookend store restored`: prepares a PostgreSQL that was restored from a backup, so that no number is given twice.

use crate::data_checks::blocking;
use crate::out::say;
use crate::shop::{Shop, failed};
use config::{Member, Roster, StoreAddress, Tier};
use domain::{OrderNumber, UnixMs};
use serve::command_line::{Fatal, ShopArgs};

/// Runs the command on a closed shop.
pub(crate) async fn restored(shop: &Shop) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let Some(address) = roster.store() else {
        return Err(Fatal::Usage(
            "this shop keeps its data in files: `bookend catalog restore` and `bookend order restore` need no further step".into(),
        ));
    };
    shop.run_dir.create().map_err(failed)?;
    let _lock = shop.lock_closed(&roster).await?;
    shop.check_data(&roster).await?;
    let highest = renew_numbers(shop, &roster, address, "store restored").await?;
    say(format_args!("Order numbers continue after {highest}, and invoices start a new series."));
    say(crate::restore::AFTER_RESTORE);
    Ok(())
}

/// Makes the restored tables of a closed shop give new order and invoice numbers, and records the loss. Returns the order
/// number after which they continue. It can be repeated after an interruption.
pub(crate) async fn renew_numbers(
    shop: &Shop,
    roster: &Roster,
    address: &StoreAddress,
    command: &str,
) -> Result<String, Fatal> {
    let catalog = roster.in_tier(Tier::Catalog).next().ok_or_else(|| Fatal::Usage("env.cfg has no catalog".into()))?;
    let highest = record_outdated_data(shop, catalog, UnixMs(serve::clock::now_ms()), command).await?;
    let address = address.clone();
    blocking(move || {
        [order::KIND, catalog::KIND].into_iter().try_for_each(|kind| replica::record_restore(&address, kind))
    })
    .await?;
    Ok(highest.short())
}

pub(crate) async fn record_outdated_data(
    shop: &Shop,
    catalog: &Member,
    at: UnixMs,
    command: &str,
) -> Result<OrderNumber, Fatal> {
    let arguments = ShopArgs { env: shop.env_cfg.clone(), data: shop.paths.root().to_owned() };
    catalog::record_outdated_data(&arguments.config(Tier::Catalog, catalog.name.as_str())?, at, command).await
}
