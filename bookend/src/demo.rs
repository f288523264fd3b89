//! `bookend demo`: a temporary shop with sample traffic, whose **System** page can stop, kill and start its replicas.
//!
//! The file [`Paths::demo`](config::Paths::demo) gives the frontend those controls. The replicas have no supervisors, so a killed
//! one stays down.

mod traffic;

use crate::local_start::{Start, Supervision};
use crate::opener::Opener;
use crate::out::say;
use crate::sandbox::{REPLICAS, with_temporary_shop};
use crate::shop::{Shop, failed, failed_at};
use crate::start;
use config::{Roster, Secrets, Tier};
use launch::TemporaryShop;
use serve::command_line::Fatal;
use std::convert::Infallible;
use std::fs::{self, OpenOptions};
use std::process::ExitCode;
use std::time::Duration;

const LOG_FILTER: &str = "info,actix_server=warn,purchase=debug";
/// Time between two checks of the logs' sizes.
const LOG_INTERVAL: Duration = Duration::from_mins(1);

/// Runs the demo until a signal ends it.
pub(crate) async fn demo() -> Result<ExitCode, Fatal> {
    let files = TemporaryShop::new(&REPLICAS, "").map_err(failed)?;
    with_temporary_shop(&files, open_and_send_traffic).await
}

async fn open_and_send_traffic(shop: &mut Shop) -> Result<ExitCode, Fatal> {
    // The settings of the owner's real shop may be in the environment.
    shop.unset = TemporaryShop::INHERITED_SETTINGS.as_slice();
    shop.stripe_api_url = None;
    shop.inherited.insert("RUST_LOG".into(), LOG_FILTER.into());
    fs::create_dir_all(shop.paths.root()).map_err(failed_at(shop.paths.root()))?;
    fs::write(shop.paths.demo(), "").map_err(failed_at(&shop.paths.demo()))?;
    start::open(shop, &Start { supervise: Supervision::Off, opening_stock: None, only: Vec::new() }, Opener::Up)
        .await?;

    let roster = shop.roster()?;
    let frontend = roster.in_tier(Tier::Frontend).next().ok_or_else(|| failed("there is no frontend"))?;
    let secrets = Secrets::open(shop.paths.root()).map_err(failed)?;
    let (url, token) = (frontend.url(), secrets.operator.expose());
    let traffic = traffic::Traffic::prepare(shop, &roster, &url, token).await?;
    // Cookies ignore ports. Under the real shop's host name, those of the demo would replace the real ones.
    let url = url.replacen("127.0.0.1", "localhost", 1);
    say(
        "\nThis is a temporary shop with sample traffic. Open this link to watch it, and to stop or kill its replicas:",
    );
    say(format_args!("\n    {url}{}?token={token}\n", frontend::DEMO_SIGN_IN_PATH));
    say(format_args!(
        "Its storefront is at {url}/. To follow one purchase through the replicas, run this in another terminal:\n"
    ));
    say(format_args!("    curl -X POST -H 'X-Request-Id: mine' '{url}/buy?id=2'"));
    say(format_args!(
        "    {} --data {} logs --request mine",
        shop.program.path().display(),
        shop.paths.root().display()
    ));
    say("\nCtrl-C closes the shop and deletes it.");
    tokio::select! {
        never = traffic.keep_sending() => match never {},
        never = limit_logs(shop, &roster) => match never {},
    }
}

/// Does what a supervisor would.
async fn limit_logs(shop: &Shop, roster: &Roster) -> Infallible {
    loop {
        tokio::time::sleep(LOG_INTERVAL).await;
        for path in roster.members().iter().map(|member| shop.log_of(&member.name)) {
            if let Ok(log) = OpenOptions::new().append(true).open(&path) {
                launch::rotate_log(&log, &path);
            }
        }
    }
}
