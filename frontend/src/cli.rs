//! The command line of the frontend. `start.rs` starts the server.

use crate::start::{self, Settings};
use acme::Renewer;
use clap::{Args, Parser, Subcommand};
use config::Tier;
use payments::stripe::StripeApi;
use serve::command_line::{self, Execution, Fatal, ShopArgs};
use serve::{Certificate, ShopUrl};
use std::ffi::OsString;
use std::process::ExitCode;
use std::sync::Arc;
use tier_clients::cache::CacheMode;

/// The bookshop's frontend: the web pages and the classic JSON API.
#[derive(Parser)]
#[command(name = "frontend", version)]
struct Cli {
    #[command(flatten)]
    shop: ShopArgs,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Serves the shop until it is stopped (SIGTERM or Ctrl-C)
    ///
    /// Exits with status 2 if the operator has to change something first (env.cfg, a port in use, the data directory), and
    /// explains what to change.
    Serve(Serve),
}

#[derive(Args)]
struct Serve {
    /// The name of this frontend in env.cfg: frontend, frontendB, …
    #[arg(long, default_value = "frontend")]
    name: String,
    /// The cache mode: join, off or clear-on-buy. The last two are for benchmarks
    #[arg(long, env = "FRONTEND_CACHE", default_value = "join", value_name = "MODE")]
    cache: CacheMode,
    /// The currency symbol for prices. It is stored, and can be changed until the first sale [default: the stored one, or €]
    #[arg(long, env = "SHOP_CURRENCY", value_name = "SIGN", value_parser = domain::money::shop_currency)]
    currency: Option<String>,
    /// The shop's public address, such as `https://shop.example` [default: `url` in env.cfg]
    ///
    /// Give only the scheme, host and port. Links in feeds and QR codes use this address, and forms sent from it are accepted.
    /// With `https://`, cookies are only sent over encrypted connections. See docs/server/https.md.
    #[arg(long, env = "SHOP_URL")]
    url: Option<ShopUrl>,
    /// For containers: print the link for creating the first administrator, if the shop has none
    #[arg(long)]
    print_link: bool,
    /// For tests: the address of a program on this machine that simulates Stripe. It is never sent a live key
    #[arg(long, env = "STRIPE_API_URL", value_name = "URL")]
    stripe_api_url: Option<String>,
    /// For tests: the address of a program on this machine that simulates the library catalogues
    #[arg(long, env = "LIBRARY_API_URL", value_name = "URL")]
    library_api_url: Option<isbn_lookup::SimulationUrl>,
    /// For tests: the address of a program on this machine that simulates Square
    #[arg(long, env = "SQUARE_API_URL", value_name = "URL")]
    square_api_url: Option<isbn_lookup::SimulationUrl>,
}

/// Runs the command in these arguments. The first argument is the name of the program.
pub fn run(arguments: Vec<OsString>) -> ExitCode {
    command_line::run("frontend", execute(arguments))
}

/// Like [`run`], on the caller's runtime.
pub fn execute(arguments: Vec<OsString>) -> Execution {
    Box::pin(command(Cli::parse_from(arguments)))
}

async fn command(cli: Cli) -> Result<(), Fatal> {
    let Cli {
        shop,
        command:
            Command::Serve(Serve {
                name,
                cache,
                currency,
                url,
                print_link,
                stripe_api_url,
                library_api_url,
                square_api_url,
            }),
    } = cli;
    let currency = currency.filter(|sign| !sign.is_empty());
    let mut replica = shop.config(Tier::Frontend, &name)?;
    replica.begin_serving()?;
    let directory = replica.paths.replica_dir(&replica.member.name);
    let files = replica.roster.certificate().cloned();
    let certificate = files.map(|files| Certificate::open_with_copy(files, directory)).transpose();
    let mut certificate = certificate.map_err(|error| Fatal::Usage(error.to_string()))?;
    let renewer = replica.roster.acme().map(|acme| Renewer::new(acme, &replica.paths));
    if let Some(renewer) = &renewer {
        certificate = Some(renewer.open_certificate().await.map_err(|error| Fatal::Failed(error.to_string()))?);
    }
    let stripe_api = match stripe_api_url.filter(|url| !url.is_empty()) {
        Some(url) => StripeApi::from_override(&url).map_err(Fatal::Usage)?,
        None => StripeApi::official(),
    };
    let settings = Settings {
        cache,
        currency,
        is_public: replica.roster.url().is_some() || url.as_ref().is_some_and(|url| !url.is_loopback()),
        url: url.or_else(|| replica.roster.url().cloned()),
        certificate: certificate.map(Arc::new),
        renewer,
        public_ports: replica.roster.public_ports(),
        stripe_api,
        library_api_url,
        square_api_url,
    };
    start::run(replica, settings, shop.env_cfg(), print_link).await
}
