//! `bookend proxy`: prints configurations that give all frontends one address.
//!
//! This file reads the options and asks the machine; the modules below it are pure. Only the configuration goes to stdout, so
//! that it can be redirected to a file.

mod caddy;
mod config_text;
mod hints;
mod keepalived;
mod network;
mod nginx;
mod site;

use crate::out::{say, warn};
use crate::shop::Shop;
use clap::{Args, Subcommand};
use config::{CertificateFiles, Member, Roster, ShopUrl};
use keepalived::{Interface, SharedAddress};
use network::Network;
use serve::command_line::Fatal;
use site::{CertificatePaths, Site};
use std::net::IpAddr;
use std::path::PathBuf;
use std::process::Command;

/// The programs that can be configured.
#[derive(Subcommand)]
pub(crate) enum Proxy {
    /// Print a Caddyfile for this machine. Caddy gets its certificate automatically
    Caddy(SiteArgs),
    /// Print a file for /etc/nginx/conf.d on this machine
    Nginx(SiteArgs),
    /// Print a keepalived.conf for this machine, which moves a shared address to a machine whose proxy is responding
    Keepalived(KeepalivedArgs),
}

/// The options of a web server.
#[derive(Args)]
pub(crate) struct SiteArgs {
    /// The address that customers type, such as `https://shop.example`
    #[arg(long, env = "SHOP_URL", value_parser = ShopUrl::parse_strictly)]
    url: Option<ShopUrl>,
    /// The HTTPS certificate, followed by its chain [default: the frontends' certificate]
    #[arg(long, value_name = "FILE", requires = "key")]
    cert: Option<PathBuf>,
    /// The certificate's private key
    #[arg(long, value_name = "FILE", requires = "cert")]
    key: Option<PathBuf>,
}

/// The options of keepalived.
#[derive(Args)]
pub(crate) struct KeepalivedArgs {
    /// The address that customers type, such as `https://shop.example`; the proxy is checked on that port
    #[arg(long, env = "SHOP_URL", value_parser = ShopUrl::parse_strictly)]
    url: Option<ShopUrl>,
    /// The shared address: an unused one on the machines' network. Repeat the option for IPv4 and IPv6
    #[arg(long = "address", value_name = "IP", required = true)]
    addresses: Vec<IpAddr>,
    /// The network interface of the machine [default: the one with its address in env.cfg]
    #[arg(long, value_name = "NAME")]
    interface: Option<Interface>,
}

/// Prints the configuration, and on stderr what else has to be set.
pub(crate) fn print(shop: &Shop, proxy: Proxy) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let is_unusable =
        |member: &&Member| member.host.is_name() && member.host.addresses().iter().all(IpAddr::is_loopback);
    if let Some(Member { host, .. }) = roster.members().iter().find(is_unusable).filter(|_| roster.spans_machines()) {
        return Err(Fatal::Usage(format!(
            "the name {host} has no address here that other machines can reach: correct your DNS or /etc/hosts"
        )));
    }
    roster.trusted_proxies().look_up_names();
    // `--machine` replaces this machine, so that one machine can print the files of all.
    let network = Network::new(&roster, |member| {
        shop.address.as_ref().map_or_else(|| member.is_here(), |host| *host == member.host)
    });
    let (config, hints) = match proxy {
        Proxy::Caddy(arguments) => {
            let site = site(arguments, &roster, &network)?;
            (caddy::config(&site, &network), site_hints(shop, &roster, &site, &network))
        }
        Proxy::Nginx(arguments) => {
            let site = site(arguments, &roster, &network)?;
            (nginx::config(&site, &network).map_err(Fatal::Usage)?, site_hints(shop, &roster, &site, &network))
        }
        Proxy::Keepalived(KeepalivedArgs { url, addresses, interface }) => {
            let shared = SharedAddress::new(addresses, &network).map_err(Fatal::Usage)?;
            let interface = interface.map_or_else(|| find_interface(shared.own_ip()), Ok)?;
            (keepalived::config(&shared, &interface, &url_or_stored(url, &roster)?), Vec::new())
        }
    };
    say(config);
    hints.iter().for_each(warn);
    Ok(())
}

fn url_or_stored(url: Option<ShopUrl>, roster: &Roster) -> Result<ShopUrl, Fatal> {
    url.or_else(|| roster.url().cloned()).ok_or_else(|| Fatal::Usage("give the shop's address with --url".into()))
}

fn site(arguments: SiteArgs, roster: &Roster, network: &Network) -> Result<Site, Fatal> {
    let SiteArgs { url, cert, key } = arguments;
    let url = url_or_stored(url, roster)?;
    let named = cert.zip(key).map(|(certificate, key)| CertificateFiles { certificate, key });
    if named.is_some() && !url.is_https() {
        return Err(Fatal::Usage(format!(
            "{url} does not need a certificate: use https://, or leave out --cert and --key"
        )));
    }
    let files = named.as_ref().or(roster.certificate()).filter(|_| url.is_https());
    let certificate = files.map(absolute_paths).transpose()?;
    let encrypts_to_frontends = roster.certificate().is_some() && !network.is_loopback();
    Ok(Site { url, certificate, encrypts_to_frontends })
}

/// A web server would look for relative paths in a directory of its own.
fn absolute_paths(files: &CertificateFiles) -> Result<CertificatePaths, Fatal> {
    let [certificate, key] = [&files.certificate, &files.key]
        .map(|path| std::path::absolute(path).map_err(|error| Fatal::Usage(format!("{}: {error}", path.display()))));
    CertificatePaths::new(&certificate?, &key?).map_err(Fatal::Usage)
}

fn site_hints(shop: &Shop, roster: &Roster, site: &Site, network: &Network) -> Vec<String> {
    let shop_url = shop.public_url(roster).filter(|_| roster.acme().is_none());
    let hints = [
        hints::trusted_proxies(
            network,
            shop.address.as_ref().and_then(|host| host.addresses().first().copied()),
            roster.trusted_proxies(),
        ),
        hints::shop_url(&site.url, shop_url.as_ref()),
        hints::certificate(site),
    ];
    hints.into_iter().flatten().collect()
}

/// Asks for the interface that has this address. keepalived's packages bring the command `ip`.
fn find_interface(ip: IpAddr) -> Result<Interface, Fatal> {
    let output = Command::new("ip").args(["-oneline", "address", "show", "to", &ip.to_string()]).output();
    let listing = output.ok().and_then(|output| String::from_utf8(output.stdout).ok()).unwrap_or_default();
    // A line begins like `2: eth0    inet 192.0.2.10/24`.
    listing.split_whitespace().nth(1).and_then(|name| name.parse().ok()).ok_or_else(|| {
        Fatal::Usage(format!(
            "`ip address` shows no interface with {ip}: run this command on that machine, or specify its interface with \
             --interface"
        ))
    })
}
