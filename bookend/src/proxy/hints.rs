//! What has to be set beside the configuration of a web server.

use super::network::Network;
use super::site::Site;
use config::{ShopUrl, TrustedProxies};
use std::net::IpAddr;

const SHARED_LIMITS: &str = "Otherwise all visitors share one rate limit.";

/// Asks to trust the addresses from which proxies connect. `machine` is the value of `--machine`.
pub(super) fn trusted_proxies(network: &Network, machine: Option<IpAddr>, trusted: &TrustedProxies) -> Option<String> {
    if network.is_loopback() {
        return None;
    }
    let proxies: Vec<IpAddr> = match (network.own_ip(), machine) {
        (Some(_), _) => network.machines.iter().map(|machine| machine.ip).collect(),
        (None, Some(ip)) => vec![ip],
        (None, None) => {
            return trusted.is_empty().then(|| {
                format!(
                    "Add this machine to env.cfg as trusted_proxies=ADDRESS, and run `bookend reload`. {SHARED_LIMITS}"
                )
            });
        }
    };
    let missing: Vec<String> = proxies.iter().filter(|ip| !trusted.contains(**ip)).map(ToString::to_string).collect();
    if missing.is_empty() {
        return None;
    }
    let present = if trusted.is_empty() { String::new() } else { format!("{trusted},") };
    Some(format!(
        "Put this line in env.cfg and run `bookend reload`. {SHARED_LIMITS}\n    trusted_proxies={present}{}",
        missing.join(",")
    ))
}

/// Asks to tell the frontends the address, unless they have it.
pub(super) fn shop_url(url: &ShopUrl, present: Option<&ShopUrl>) -> Option<String> {
    (present != Some(url)).then(|| {
        format!("Run `bookend up --url {url} --behind-proxy`, so that the shop's links and cookies use that address.")
    })
}

/// Says what a certificate in files needs.
pub(super) fn certificate(site: &Site) -> Option<String> {
    let paths = site.certificate.as_ref()?;
    Some(format!(
        "The proxy has to be able to read {} and {}. Reload it after each renewal.",
        paths.certificate, paths.key
    ))
}
