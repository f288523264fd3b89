//! `bookend up --url`: stores the address that customers type. A refusal changes nothing.

use crate::env_cfg_edits::{with_setting, without_keys};
use crate::out::{say, warn};
use crate::shop::{Shop, failed_at};
use clap::Args;
use config::{Roster, ShopUrl, Tier};
use serve::command_line::Fatal;
use std::fs;

/// Last parts of names for which no public authority issues certificates.
const PRIVATE_DOMAINS: [&str; 7] = ["example", "internal", "invalid", "lan", "local", "localhost", "test"];
/// The key that makes frontends with their own certificate listen at the port of the address.
const LISTEN: &str = "listen_at_url";

#[derive(Args)]
pub(crate) struct AddressArgs {
    /// Make the shop public at this address, such as <https://shop.example>. The address is saved, and the shop gets a
    /// certificate for it
    #[arg(long, value_parser = ShopUrl::parse_strictly)]
    url: Option<ShopUrl>,
    /// Only store the address: another web server has the certificate, and passes requests on
    #[arg(long, requires = "url")]
    behind_proxy: bool,
}

/// Writes the address into `env.cfg`. Closes a shop that runs with another one.
pub(crate) async fn store(shop: &mut Shop, arguments: &AddressArgs) -> Result<(), Fatal> {
    let Some(url) = &arguments.url else { return Ok(()) };
    let text = match shop.new_env_cfg() {
        Some(text) => shop.reject_lost_data().map(|()| text)?,
        None => fs::read_to_string(&shop.env_cfg).map_err(failed_at(&shop.env_cfg))?,
    };
    let parse = |text: &str| Roster::parse(text, &shop.env_cfg).map_err(|mistakes| Fatal::Usage(mistakes.to_string()));
    let plain = parse(&without_keys(&text, &["url", "acme", LISTEN]))?;
    let uses_acme =
        url.is_https() && !arguments.behind_proxy && plain.certificate().is_none() && !plain.spans_machines();
    if uses_acme && url.ip().is_some() {
        return Err(no_public_name(url));
    }
    let switch = |is_on: bool| if is_on { "on" } else { "off" };
    let mut new_text = with_setting(&with_setting(&text, "url", &url.to_string()), "acme", switch(uses_acme));
    let old = parse(&text).unwrap_or(plain);
    if url.is_https() && old.certificate().is_some() && !old.spans_machines() {
        new_text = with_setting(&new_text, LISTEN, switch(!arguments.behind_proxy));
    }
    let new = parse(&new_text)?;
    let is_private = url.host().rsplit_once('.').is_none_or(|(_, domain)| PRIVATE_DOMAINS.contains(&domain));
    if is_private && new.acme().is_some_and(|acme| acme.is_lets_encrypt()) {
        return Err(no_public_name(url));
    }
    shop.check_public_ports(&new, &old)?;
    if new != old {
        shop.write_env_cfg(&new_text)?;
        say(format_args!("The shop's address is now {url}."));
        describe_change(&old, &new, arguments.behind_proxy);
    }
    for frontend in new.in_tier(Tier::Frontend) {
        if shop.has_another_env_cfg(&new, frontend).await {
            shop.stop_for_restart().await?;
            break;
        }
    }
    shop.inherited.remove("SHOP_URL");
    if let Some(other) = shop.public_url(&new).filter(|other| other != url) {
        warn(format_args!(
            "Warning: SHOP_URL is {other}, which overrides this address. Remove it, and restart the shop."
        ));
    }
    Ok(())
}

fn no_public_name(url: &ShopUrl) -> Fatal {
    Fatal::Usage(format!(
        "the shop can't get a certificate for {}. Use your own domain name. If another web server has the certificate, \
         add --behind-proxy",
        url.host()
    ))
}

fn describe_change(old: &Roster, new: &Roster, is_behind_proxy: bool) {
    if old.url().is_none() {
        say("/metrics and the details of /readyz now require a token. So do orders without a customer, unless the \
             desk allows them.");
    }
    match new.acme() {
        Some(acme) if acme.is_lets_encrypt() => {
            say("Its certificate comes from Let's Encrypt, under these terms: https://letsencrypt.org/repository/");
        }
        Some(acme) => say(format_args!("Its certificate comes from {}, under the terms given there.", acme.directory)),
        None if is_behind_proxy || new.spans_machines() => {
            say("A proxy has to pass requests on to the shop: see docs/server/https.md.");
        }
        None if new.certificate().is_some() => (),
        None => say(
            "It does not use HTTPS, and listens only on frontend_ip and frontend_port. For a public shop, use https://.",
        ),
    }
}

impl Shop {
    /// The address that the frontends use for links.
    pub(crate) fn public_url(&self, roster: &Roster) -> Option<ShopUrl> {
        self.running_environment().get("SHOP_URL").and_then(|url| url.parse().ok()).or_else(|| roster.url().cloned())
    }
}
