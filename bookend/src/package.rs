//! The shop of the Debian package. Root's commands for it go through `packaging/debian/as-root`, which runs them as the user
//! `bookend`, and lets systemd start the replicas.

use crate::out::warn;
use crate::readiness::READY_WITHIN;
use crate::shop::{Shop, failed};
use serve::command_line::Fatal;
use std::env;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

const PROGRAM: &str = "/usr/bin/bookend";
const AS_ROOT: &str = "/usr/lib/bookend/as-root";
const ENV_CFG: &str = "/etc/bookend/env.cfg";

/// Replaces this process with the package's script if root has typed the command, and names no other shop.
pub(crate) fn pass_on_if_root() {
    let names_shop =
        |argument: &str| matches!(argument.split('=').next(), Some("--env" | "--data" | "--rehearsal" | "sandbox"));
    let is_for_package = rustix::process::geteuid().is_root()
        && env::current_exe().is_ok_and(|path| path == Path::new(PROGRAM))
        && env::args_os().next().is_some_and(|name| Path::new(&name).ends_with("bookend"))
        && Path::new(AS_ROOT).exists()
        && !Path::new("env.cfg").canonicalize().is_ok_and(|path| path != Path::new(ENV_CFG))
        && ["ENV_CFG", "DATA_DIR"].iter().all(|name| env::var_os(name).is_none())
        && !env::args_os().any(|argument| names_shop(&argument.to_string_lossy()));
    if is_for_package {
        warn(format_args!("bookend: {AS_ROOT}: {}", Command::new(AS_ROOT).args(env::args_os().skip(1)).exec()));
        std::process::exit(1);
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
        return Err(failed("the service has not opened the shop: `sudo journalctl -u bookend -n 30` shows why"));
    }
    shop.wait_for_certificate(&roster, since_ms).await?;
    shop.show_addresses(&roster).await;
    Ok(())
}
