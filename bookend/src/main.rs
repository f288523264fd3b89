//! The program `bookend`: runs a shop, its replicas, and the commands of every tier.
//!
//! The first argument selects a tier, or a command of the launcher in [`cli`].

mod addresses;
mod alarm;
mod autostart;
mod back_up;
mod boot;
mod checked;
mod cli;
mod data_checks;
mod database;
mod demo;
mod env_cfg;
mod env_cfg_edits;
mod environment;
mod handover;
mod https;
mod join;
mod local_start;
mod logs;
mod lost_machine;
mod machine_files;
mod machines;
mod names;
mod offsite_copy;
mod old_formats;
mod opener;
mod opening_stock;
mod order_copies;
mod other_version;
mod out;
mod package;
mod path_command;
mod programs;
mod progress;
mod proxy;
mod public_address;
mod readiness;
mod reload;
mod remote_replica;
mod restore;
mod restored;
mod rollback;
mod routes;
mod run;
mod sample_client;
mod sandbox;
mod secrets;
mod shell;
mod shop;
mod signals;
mod ssh;
mod start;
mod start_guard;
mod status;
mod stop;
mod store;
mod supervise;
mod till_import;
mod update;
mod wrong_folder;

use std::ffi::{OsStr, OsString};
use std::process::ExitCode;

fn main() -> ExitCode {
    let arguments: Vec<OsString> = std::env::args_os().collect();
    if let Err(code) = package::choose_shop(&arguments) {
        return code;
    }
    match &arguments[1.min(arguments.len())..] {
        [verb, tier, rest @ ..] if verb == "help" && tier_program(tier).is_some() => {
            run_tier(tier, [std::slice::from_ref(verb), rest].concat())
        }
        [tier, rest @ ..] if tier_program(tier).is_some() => run_tier(tier, rest.to_vec()),
        _ => cli::run(),
    }
}

fn run_tier(tier: &OsStr, arguments: Vec<OsString>) -> ExitCode {
    let mut name = OsString::from("bookend ");
    name.push(tier);
    tier_program(tier).map_or(ExitCode::from(2), |run| remote_replica::run_or(run, [vec![name], arguments].concat()))
}

/// The command line of the tier with this name.
fn tier_program(name: &OsStr) -> Option<fn(Vec<OsString>) -> ExitCode> {
    match name.to_str()? {
        "catalog" => Some(catalog::run),
        "order" => Some(order::run),
        "cart" => Some(cart::run),
        "frontend" => Some(frontend::run),
        _ => None,
    }
}
