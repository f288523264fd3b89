//! `bookend store restored`: prepares a PostgreSQL that was restored from a backup, so that no number is given twice.

use crate::data_checks::blocking;
use crate::out::say;
use crate::shop::{Shop, failed};
use config::{Roster, StoreAddress, Tier};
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
    let highest = renew_numbers(shop, &roster, address).await?;
    say(format_args!("Order numbers continue after {highest}, and invoices start a new series."));
    say("Next: `bookend up`. Copies that were sold after the backup are in stock again: count them.");
    Ok(())
}

/// Makes the restored tables of a closed shop give new order and invoice numbers. Returns the order number after which they
/// continue. It can be repeated after an interruption.
async fn renew_numbers(shop: &Shop, roster: &Roster, address: &StoreAddress) -> Result<String, Fatal> {
    let catalog = roster.in_tier(Tier::Catalog).next().ok_or_else(|| Fatal::Usage("env.cfg has no catalog".into()))?;
    let arguments = ShopArgs { env: shop.env_cfg.clone(), data: shop.paths.root().to_owned() };
    let highest = catalog::skip_order_numbers(&arguments.config(Tier::Catalog, catalog.name.as_str())?).await?;
    let address = address.clone();
    blocking(move || {
        [order::KIND, catalog::KIND].into_iter().try_for_each(|kind| replica::record_restore(&address, kind))
    })
    .await?;
    Ok(highest.short())
}
