//! The shop of the Debian package. Root's commands for it go through `packaging/debian/as-root`, which runs them as the user
//! `bookend`, and lets systemd start the replicas.

mod target;

use crate::out::warn;
use crate::readiness::READY_WITHIN;
use crate::shop::{Shop, failed};
use serve::command_line::Fatal;
use std::ffi::OsString;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Command, ExitCode};
use std::time::{Duration, Instant};
use std::{env, fs};
use target::{Folder, Situation, Target, decide};

const PROGRAM: &str = "/usr/bin/bookend";
const AS_ROOT: &str = "/usr/lib/bookend/as-root";
const ENV_CFG: &str = "/etc/bookend/env.cfg";
const CLUSTER_ID: &str = "/var/lib/bookend/data/cluster.id";

/// Makes sure that a command does not miss the package's shop unnoticed. Root's commands go to the package's script, which replaces
/// this process, unless they are meant for another shop.
///
/// # Errors
/// The exit status, if the command must not run.
pub(crate) fn choose_shop(arguments: &[OsString]) -> Result<(), ExitCode> {
    let words: Vec<_> = arguments.iter().skip(1).map(|argument| argument.to_string_lossy()).collect();
    let words: Vec<&str> = words.iter().map(AsRef::as_ref).collect();
    let is_launcher = arguments.first().is_some_and(|name| Path::new(name).ends_with("bookend"));
    let has_variable = ["ENV_CFG", "DATA_DIR"].iter().any(|name| env::var_os(name).is_some());
    if !is_launcher || has_variable || !Path::new(AS_ROOT).exists() {
        return Ok(());
    }
    let situation = Situation {
        folder: current_folder(),
        can_pass_on: rustix::process::geteuid().is_root()
            && env::current_exe().is_ok_and(|path| path == Path::new(PROGRAM)),
        // Other users can't look into its folder.
        package_has_shop: Path::new(CLUSTER_ID).try_exists().unwrap_or_else(|_| Path::new(ENV_CFG).exists()),
    };
    let (target, remark) = decide(situation, &words);
    remark.into_iter().for_each(warn);
    match target {
        Target::AsTyped => Ok(()),
        Target::Nothing => Err(ExitCode::from(2)),
        Target::Package => {
            warn(format_args!("bookend: {AS_ROOT}: {}", Command::new(AS_ROOT).args(&arguments[1..]).exec()));
            Err(ExitCode::FAILURE)
        }
    }
}

fn current_folder() -> Folder {
    let env_cfg = Path::new("env.cfg");
    let names_replicas = || fs::read(env_cfg).map_or(true, |text| String::from_utf8_lossy(&text).contains("_port"));
    match env_cfg.canonicalize() {
        Ok(path) if path == Path::new(ENV_CFG) => Folder::Package,
        Ok(_) if names_replicas() || Path::new("data/cluster.id").exists() => Folder::Shop,
        Ok(_) => Folder::StrayFile,
        Err(_) => Folder::Empty,
    }
}

/// Whether the script starts the service after this command, which then must start no replica.
pub(crate) fn starts_service() -> bool {
    env::var_os("BOOKEND_STARTS_SERVICE").is_some()
}

/// Waits until the service has opened the shop, and prints its addresses.
pub(crate) async fn await_service(shop: &Shop, since_ms: u64) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let here = shop.members_here(&roster)?;
    // Until then, the process ids of a killed shop look like a failed start.
    let began = Instant::now();
    while !here.iter().all(|member| shop.run_dir.is_running(&member.name)) && began.elapsed() < READY_WITHIN {
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    if shop.until_open(&roster, &here).await.is_none() {
        crate::update::after_start(shop, false);
        return Err(failed("the service did not open the shop: `sudo journalctl -u bookend -n 30` shows why"));
    }
    shop.wait_for_certificate(&roster, since_ms).await?;
    shop.show_addresses(&roster).await;
    Ok(())
}
