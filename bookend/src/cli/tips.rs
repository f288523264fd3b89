//! Tips for commands and options that people know from other programs.
//!
//! Clap suggests whatever is spelt similarly, which would lead from `restart` to `restore`, and from `start` to a hidden command.

use super::Cli;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{CommandFactory as _, Error};

/// Replaces the suggestions of a usage error where we know better.
pub(super) fn improve(mut error: Error) -> Error {
    if let Some(ContextValue::Strings(mut similar)) = error.remove(ContextKind::SuggestedSubcommand) {
        similar.retain(|command| !command.starts_with("__"));
        if !similar.is_empty() {
            error.insert(ContextKind::SuggestedSubcommand, ContextValue::Strings(similar));
        }
    }
    let word = match error.kind() {
        ErrorKind::InvalidSubcommand => error.get(ContextKind::InvalidSubcommand),
        ErrorKind::UnknownArgument => error.get(ContextKind::InvalidArg),
        _ => None,
    };
    let matches = Cli::command().ignore_errors(true).try_get_matches().unwrap_or_default();
    let tip = word.map(ToString::to_string).and_then(|word| match matches.subcommand_name() {
        None => tip_for_command(&word).or_else(|| tip_for_start_option(&word)),
        Some("up" | "run") => tip_for_start_option(&word),
        Some("logs") if word == "--tail" => Some("to see the last 50 lines, run `bookend logs -n 50`"),
        Some(_) => None,
    });
    if let Some(tip) = tip {
        error.remove(ContextKind::SuggestedSubcommand);
        error.remove(ContextKind::SuggestedArg);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
    error
}

fn tip_for_command(word: &str) -> Option<&'static str> {
    Some(match word {
        "start" | "open" | "init" | "new" => "to open the shop, run `bookend up`",
        "stop" | "close" | "shutdown" => "to close the shop, run `bookend down`. All data is kept",
        "restart" => {
            "to restart the shop, run `bookend down` and then `bookend up`. To apply changes in env.cfg while the shop stays \
             open, run `bookend reload`"
        }
        "import" => "to import books, run `bookend catalog import FILE`",
        "export" => "to export the books, run `bookend catalog export`. To save the whole shop, run `bookend backup`",
        "undo" => "to undo an import, open it at the desk. To undo an update, run `bookend rollback`",
        "ps" | "check" => "to see whether the shop is healthy, run `bookend status`",
        "update" | "upgrade" => "to update the shop, install the new version and run `bookend up`",
        _ => return None,
    })
}

fn tip_for_start_option(option: &str) -> Option<&'static str> {
    Some(match option {
        "--port" | "-p" | "--host" | "--bind" => {
            "the shop's address is set in env.cfg, which the first `bookend up` creates. To change it, run `bookend down`, edit \
             `frontend_port` or `frontend_ip` in that file, and run `bookend up`. For a public address, use --url"
        }
        "--detach" | "-d" => "`bookend up` always leaves the shop running in the background",
        _ => return None,
    })
}
