//! `bookend run`: the shop in the foreground, for a terminal or a service manager.

use crate::opener::Opener;
use crate::out::{say, warn};
use crate::shop::Shop;
use crate::signals::Signals;
use crate::start::OpenArgs;
use crate::{sample_client, start, stop, update};
use config::Tier;
use serve::command_line::Fatal;
use std::process::ExitCode;
use std::time::Duration;

/// Interval for checking whether another command has stopped the shop.
const POLL: Duration = Duration::from_secs(1);

/// Opens the shop, waits for a signal, and closes the shop.
pub(crate) async fn run(mut shop: Shop, how: &OpenArgs, sample_purchases: bool) -> Result<ExitCode, Fatal> {
    how.apply(&mut shop, Opener::Run).await?;
    let mut signals = Signals::listen()?;
    let was_running = shop.is_running();
    let opened = tokio::select! {
        opened = open(&mut shop, how, sample_purchases) => opened,
        signal = signals.next() => {
            stop_what_was_started(&mut shop, was_running).await;
            return Ok(signal.exit_code());
        }
    };
    if let Err(error) = opened {
        stop_what_was_started(&mut shop, was_running).await;
        return Err(error);
    }
    say(if was_running {
        "\nThe shop was already open, but Ctrl-C will still close it."
    } else {
        "\nCtrl-C closes the shop."
    });
    tokio::select! {
        () = until_stopped(&shop) => say("The shop was stopped by another command."),
        _ = signals.next() => close(&shop).await,
    }
    Ok(ExitCode::SUCCESS)
}

async fn open(shop: &mut Shop, how: &OpenArgs, sample_purchases: bool) -> Result<(), Fatal> {
    let opening = start::open(shop, &how.start, Opener::Run).await;
    update::after_start(shop, opening.is_ok());
    opening?;
    let roster = shop.roster()?;
    if sample_purchases && roster.url().is_none() {
        let mut frontends = roster.in_tier(Tier::Frontend);
        // Over a network, a frontend with a certificate takes HTTPS only.
        let nearest = frontends.clone().find(|frontend| shop.is_on_this_machine(frontend));
        if let Some(frontend) = nearest.or_else(|| frontends.next().filter(|_| roster.certificate().is_none())) {
            sample_client::run(shop, &roster, frontend).await;
        }
    }
    // A service may restart often, so it keeps the pauses between attempts. The frontends go on trying.
    shop.wait_for_certificate(&roster, 0).await.unwrap_or_else(|error| warn(format_args!("bookend: {error}")));
    shop.show_addresses(&roster).await;
    Ok(())
}

/// Stops the replicas of this machine after a failed start. Replicas that ran before this command keep running, and so do other
/// machines, which may be selling.
async fn stop_what_was_started(shop: &mut Shop, was_running: bool) {
    if !was_running {
        shop.only_here = true;
        close(shop).await;
    }
}

async fn close(shop: &Shop) {
    say(if shop.only_here { "Closing the shop on this machine." } else { "Closing the shop." });
    if let Err(error) = stop::down(shop, &[]).await {
        warn(format_args!("bookend: {error}"));
    }
}

/// Waits until no replica runs here any more. On a machine without replicas, this never ends.
async fn until_stopped(shop: &Shop) {
    if !shop.is_running() {
        return std::future::pending().await;
    }
    while shop.is_running() {
        tokio::time::sleep(POLL).await;
    }
}
