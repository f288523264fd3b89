//! `bookend host lost`: takes a machine that will never run again out of the shop.
//!
//! Its catalogs are retired, its cart replicas leave the layout, its lines in `env.cfg` become comments, and the other replicas restart.
//! Each step does nothing if it is done, so an interrupted command is simply run again.

use crate::env_cfg_edits::without_keys;
use crate::out::say;
use crate::reload::reload;
use crate::shop::{Shop, failed, failed_at};
use clap::Args;
use config::{Host, Member, ReplicaName, Roster, Tier};
use domain::check::{Loss, LossKind};
use domain::{OperatorName, UnixMs};
use futures::future::join_all;
use serve::command_line::{Fatal, ShopArgs};
use std::collections::BTreeSet;
use std::fs;
use std::time::Duration;
use wire::calls::BeginCheck;
use wire::retirement::RetirementRequest;

/// A replica that has crashed is back within this time.
const RESTART_TIME: Duration = Duration::from_secs(2);

#[derive(Args, Clone, Debug)]
pub(crate) struct LostMachineArgs {
    /// The address of the machine in env.cfg, or of all that are gone
    #[arg(required = true, value_name = "ADDRESS")]
    addresses: Vec<Host>,
    /// Confirm that the machine will never run the shop again, without being asked
    #[arg(long)]
    yes: bool,
    /// Your name, for the record of changes
    #[arg(long, value_name = "NAME", default_value = "host lost")]
    by: OperatorName,
}

/// Runs the command.
pub(crate) async fn take_out(shop: &mut Shop, arguments: LostMachineArgs) -> Result<(), Fatal> {
    let LostMachineArgs { addresses, yes, by } = arguments;
    let roster = shop.roster()?;
    let text = fs::read_to_string(&shop.env_cfg).map_err(failed_at(&shop.env_cfg))?;
    let lost: Vec<&Member> = roster.members().iter().filter(|member| addresses.contains(&member.host)).collect();
    let is_known =
        |address: &&Host| lost.iter().any(|member| member.host == **address) || text.contains(&note(address));
    if let Some(address) = addresses.iter().find(|address| !is_known(address)) {
        let file = shop.env_cfg.display();
        return Err(Fatal::Usage(format!(
            "{file} has no replica at {address}. If you have removed its lines, put them back first"
        )));
    }
    if !lost.is_empty() {
        reject_needed_machine(shop, &roster, &lost).await?;
        // Before anything changes, because the last step needs it.
        shop.write_env_cfg(&text)?;
        if !yes && !is_confirmed(&lost) {
            return Err(failed("nothing was changed"));
        }
        // With PostgreSQL, the machine had no data.
        if roster.store().is_none() {
            give_up_data(shop, &roster, &lost, by)
                .await
                .map_err(|error| failed(format!("{error}.\nRun the command again to go on")))?;
        }
        let keys: Vec<String> =
            lost.iter().flat_map(|member| ["ip", "port"].map(|key| format!("{}_{key}", member.name))).collect();
        let notes: String = addresses.iter().map(note).filter(|note| !text.contains(note)).collect();
        shop.write_env_cfg(&(without_keys(&text, &Vec::from_iter(keys.iter().map(String::as_str))) + &notes))?;
        say(format_args!("Its lines in {} are now comments.", shop.env_cfg.display()));
    }
    restart(shop).await?;
    say(frontend::MACHINE_IS_OUT);
    shop.describe_check(&shop.roster()?).await;
    Ok(())
}

/// The line in `env.cfg` by which a repeated command knows that the machine's data has been taken over.
fn note(address: &Host) -> String {
    format!("# The machine {address} was lost, and taken out of the shop.\n")
}

async fn reject_needed_machine(shop: &Shop, roster: &Roster, lost: &[&Member]) -> Result<(), Fatal> {
    let here: Vec<&Member> = roster.members().iter().filter(|member| shop.is_on_this_machine(member)).collect();
    if !here.is_empty() && here.iter().all(|member| lost.contains(member)) {
        return Err(Fatal::Usage("that is this machine: give the address of the one that is gone".into()));
    }
    let is_last =
        |tier: &Tier| roster.in_tier(*tier).next().is_some() && roster.in_tier(*tier).all(|one| lost.contains(&one));
    if let Some(tier) = Tier::START_ORDER.into_iter().find(is_last) {
        let has_data = tier != Tier::Frontend && roster.store().is_none();
        return Err(Fatal::Usage(if has_data {
            format!(
                "no other machine has a {tier} replica, so that data is lost. Restore the shop: see docs/server/restore.md"
            )
        } else {
            format!(
                "no other machine has a {tier} replica. Add one to env.cfg, run `bookend up --here` there, and try again"
            )
        }));
    }
    for pause in [Duration::ZERO, RESTART_TIME] {
        tokio::time::sleep(pause).await;
        let states = join_all(lost.iter().map(|member| shop.state(member))).await;
        if let Some((Member { name, .. }, _)) = lost.iter().zip(states).find(|(_, state)| state.is_ok()) {
            return Err(Fatal::Usage(format!(
                "{name} is responding, so its machine is not lost. To give the machine up, first stop its replicas with \
                 `bookend down --here` there"
            )));
        }
    }
    Ok(())
}

fn is_confirmed(lost: &[&Member]) -> bool {
    let names = Vec::from_iter(lost.iter().map(|member| member.name.as_str())).join(", ");
    say(format_args!(
        "The machine of {names} will be given up. The others will take over its copies, orders and accounts.\n\
         If it ever runs the shop again, it can sell copies a second time. Type yes to confirm that it never will:"
    ));
    crate::out::reads_yes()
}

async fn give_up_data(shop: &Shop, roster: &Roster, lost: &[&Member], by: OperatorName) -> Result<(), Fatal> {
    let names = |tier| -> BTreeSet<String> {
        lost.iter().filter(|member| member.tier == tier).map(|member| member.name.to_string()).collect()
    };
    let arguments = ShopArgs { env: shop.env_cfg.clone(), data: shop.paths.root().to_owned() };
    let (catalogs, lost_orders) = (names(Tier::Catalog), names(Tier::Order));
    if !catalogs.is_empty() {
        let request = RetirementRequest { lost_orders, ..RetirementRequest::new(catalogs, by) };
        catalog::retire_with_machine(&arguments.configs(Tier::Catalog, None)?, &request).await?;
    } else if !lost_orders.is_empty() {
        record_lost_orders(shop, roster, lost_orders).await?;
    }
    let carts = names(Tier::Cart);
    if carts.is_empty() {
        return Ok(());
    }
    let mut configs = arguments.configs(Tier::Cart, None)?;
    configs.retain(|config| !carts.contains(config.member.name.as_str()));
    cart::give_up(&configs, &carts).await
}

/// The catalogs know all sales, but the last payments and invoices may have been on that machine only.
async fn record_lost_orders(shop: &Shop, roster: &Roster, replicas: BTreeSet<String>) -> Result<(), Fatal> {
    let now = serve::clock::now_ms();
    let loss = Loss::new(LossKind::Machine, format!("machine-{now}"), UnixMs(now));
    let request = BeginCheck(Loss { replicas, has_lost_orders: true, ..loss });
    for catalog in roster.in_tier(Tier::Catalog) {
        if let Some(caller) = shop.caller(roster, catalog)
            && caller.call(catalog, &request).await.is_ok()
        {
            return Ok(());
        }
    }
    Err(failed("no catalog is responding: run `bookend up --here`"))
}

/// Makes all replicas read the new `env.cfg`.
async fn restart(shop: &mut Shop) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let mut outdated: Vec<Member> = Vec::new();
    for member in shop.members_here(&roster)? {
        outdated.extend(shop.has_another_env_cfg(&roster, &member).await.then_some(member));
    }
    if !roster.spans_machines() {
        // Replicas on one machine don't encrypt their calls, so the old and the new processes would refuse each other.
        return shop.restart_together(&outdated).await;
    }
    let frontends: Vec<ReplicaName> =
        outdated.into_iter().filter(|member| member.tier == Tier::Frontend).map(|member| member.name).collect();
    reload(shop, &frontends).await.map_err(|error| {
        failed(format!(
            "{error}.\nIf another machine can't be reached from here, run this command there too, with --here"
        ))
    })
}
