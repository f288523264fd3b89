//! Hands a command to the [kept program](crate::programs) while the data has another version than the running one: before an update,
//! and after a rollback. Also reports replicas whose versions differ.

use crate::out::warn;
use crate::programs::{KeptProgram, Programs};
use crate::shop::Shop;
use clap::Parser;
use config::Roster;
use futures::future::join_all;
use serve::command_line::{Fatal, ShopArgs};
use serve::version::VERSION;
use std::collections::BTreeMap;
use std::ffi::{OsStr, OsString};

/// Why `up` does not update to the running program by itself.
pub(crate) fn reason_to_stay(programs: &Programs) -> Option<&'static str> {
    if programs.is_own(&programs.rejected().file()) {
        return Some("was rolled back: `bookend up --update` tries it again");
    }
    if programs.previous().is_some_and(|previous| programs.is_own(&previous.file())) {
        return Some("is from before the last update: `bookend rollback` goes back to it");
    }
    let numbers = |version: &str| version.split(['.', '-', '+']).take(3).flat_map(str::parse).collect::<Vec<u64>>();
    (numbers(VERSION) < numbers(&programs.current()?.version()))
        .then_some("is older, and may not be able to read the shop's data")
}

/// Says so if the shop has another version than this command, and returns that program.
pub(crate) fn mention_other_program(shop: &Shop) -> Option<KeptProgram> {
    let programs = Programs::new(shop);
    let kept = programs.other()?;
    let reason = reason_to_stay(&programs).unwrap_or("is not in use yet: `bookend up` updates the shop");
    warn(format_args!("The shop is on version {}. The installed version, {VERSION}, {reason}.", kept.version()));
    Some(kept)
}

/// Warns if the replicas that respond have different versions, and returns whether they do.
pub(crate) async fn warn_of_mixed_versions(shop: &Shop, roster: &Roster) -> bool {
    let mut replicas: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for state in join_all(roster.members().iter().map(|member| shop.state(member))).await.into_iter().flatten() {
        replicas.entry(state.version).or_default().push(state.replica);
    }
    if replicas.len() < 2 {
        return false;
    }
    warn("ALARM: These replicas have different versions, so they refuse to work together:");
    for (version, names) in replicas {
        warn(format_args!("  {version}: {}", names.join(", ")));
    }
    warn(
        "Run `bookend down` and then `bookend up` with the newest version. Without SSH, install that version on every \
         machine, and run `bookend up --here` there. Don't retire any of these replicas: they still have their data.",
    );
    true
}

/// Replaces this process with the kept program, if the data is of another version.
pub(crate) fn pass_on(shop: &Shop, arguments: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Result<(), Fatal> {
    match mention_other_program(shop) {
        Some(kept) => match kept.replace_process(shop, arguments)? {},
        None => Ok(()),
    }
}

/// Like [`pass_on`], for a command of a tier. The first argument ends with the name of the tier.
///
/// `serve` always runs the installed program: an operator who starts replicas that way may never run `up`.
pub(crate) fn pass_on_tier_command(arguments: &[OsString]) -> Result<(), Fatal> {
    #[derive(Parser)]
    struct Location {
        #[command(flatten)]
        shop: ShopArgs,
    }

    let [name, rest @ ..] = arguments else { return Ok(()) };
    let is_option =
        |argument: &OsString| matches!(argument.to_string_lossy().split('=').next(), Some("--env" | "--data"));
    let options = arguments
        .iter()
        .zip(rest)
        .filter(|(before, argument)| is_option(argument) || *before == "--env" || *before == "--data");
    let location = Location::try_parse_from([name].into_iter().chain(options.map(|(_, argument)| argument)));
    let Some(location) = location.ok().filter(|_| !rest.iter().any(|argument| argument == "serve")) else {
        return Ok(());
    };
    let tier = name.to_string_lossy().replace("bookend ", "");
    pass_on(&Shop::new(&location.shop, None, true)?, [&OsString::from(tier)].into_iter().chain(rest))
}
