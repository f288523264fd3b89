//! `bookend sandbox`: a temporary shop for the duration of a command.

use crate::cli::Start;
use crate::out::warn;
use crate::shop::{Shop, failed};
use crate::signals::Signals;
use crate::{start, stop};
use cluster::Tier;
use launch::{Ports, env_cfg};
use serve::command_line::{Fatal, ShopArgs};
use std::ffi::OsString;
use std::fs;
use std::process::ExitCode;

const REPLICAS: [&str; 8] = ["frontend", "catalogA", "catalogB", "orderA", "orderB", "cartA", "cartB", "cartC"];

/// Runs the command, and returns its exit status. A signal ends the command and closes the shop.
pub(crate) async fn sandbox(how: &Start, command: &[OsString]) -> Result<ExitCode, Fatal> {
    let directory = tempfile::Builder::new().prefix("bookend-sandbox-").tempdir().map_err(failed)?;
    let ports = Ports::reserve(REPLICAS.len()).map_err(failed)?;
    let env = directory.path().join("env.cfg");
    let replicas = REPLICAS.into_iter().enumerate().map(|(index, name)| (name, ports.port(index)));
    fs::write(&env, env_cfg("A temporary shop.", replicas)).map_err(failed)?;
    let mut shop = Shop::new(&ShopArgs { env, data: directory.path().join("data") }, None, true)?;
    let mut signals = Signals::listen()?;
    let ended = tokio::select! {
        ended = open_and_execute(&mut shop, how, command) => ended,
        signal = signals.next() => Ok(signal.exit_code()),
    };
    if let Err(error) = stop::down(&shop, None).await {
        warn(format_args!("bookend: the temporary shop could not be stopped: {error}"));
    }
    ended
}

async fn open_and_execute(shop: &mut Shop, how: &Start, command: &[OsString]) -> Result<ExitCode, Fatal> {
    start::up(shop, how).await?;
    let roster = shop.roster()?;
    let frontend = roster.in_tier(Tier::Frontend).next().ok_or_else(|| failed("there is no frontend"))?;
    let [program, arguments @ ..] = command else { return Err(Fatal::Usage("name a command".into())) };
    let mut command = std::process::Command::new(program);
    shop.configure(command.args(arguments)).env("SHOP_ORIGIN", frontend.url());
    let status = tokio::process::Command::from(command).kill_on_drop(true).status().await;
    let status = status.map_err(|error| Fatal::Usage(format!("{} can't be run: {error}", program.display())))?;
    Ok(ExitCode::from(status.code().and_then(|code| u8::try_from(code).ok()).unwrap_or(1)))
}
