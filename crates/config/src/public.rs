//! The keys of `env.cfg` for a public shop: its address, and how it gets certificates.

use crate::ShopUrl;
use crate::mistakes::{Mistake, excerpt};
use url::Url;

const URL: &str = "url";
pub(crate) const ACME: &str = "acme";
const DIRECTORY: &str = "acme_directory";
const HTTP_PORT: &str = "acme_http_port";
const LISTEN: &str = "listen_at_url";
pub(crate) const KEYS: [&str; 5] = [URL, ACME, DIRECTORY, HTTP_PORT, LISTEN];

const LETS_ENCRYPT: &str = "https://acme-v02.api.letsencrypt.org/directory";

/// How the frontends get their certificate from an authority (RFC 8555).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcmeSettings {
    /// The shop's address. It has HTTPS and a name.
    pub url: ShopUrl,
    pub directory: Url,
    /// The port for the authority's challenges, and for redirects to HTTPS.
    pub http_port: u16,
}

impl AcmeSettings {
    /// The ports at which the frontends listen for everybody.
    pub fn ports(&self) -> [u16; 2] {
        [self.http_port, self.url.port()]
    }

    pub fn is_lets_encrypt(&self) -> bool {
        self.directory.as_str() == LETS_ENCRYPT
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PublicSettings {
    pub(crate) url: Option<ShopUrl>,
    pub(crate) listens_at_url: Option<bool>,
    has_acme: bool,
    directory: Option<Url>,
    http_port: Option<u16>,
}

impl PublicSettings {
    /// Takes the value of a key. Ignores other keys.
    pub(crate) fn set(&mut self, key: &'static str, value: &str) -> Result<(), Mistake> {
        match key {
            URL => self.url = Some(ShopUrl::parse_strictly(value).map_err(Mistake::NotAShopUrl)?),
            ACME if ["on", "off"].contains(&value) => self.has_acme = value == "on",
            LISTEN if ["on", "off"].contains(&value) => self.listens_at_url = Some(value == "on"),
            ACME | LISTEN => return Err(Mistake::Invalid { key, value: excerpt(value), advice: "use on or off" }),
            DIRECTORY => {
                let url = Url::parse(value).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
                self.directory = Some(url.ok_or(Mistake::NotAUrl { key })?);
            }
            HTTP_PORT => self.http_port = Some(crate::parse::port(key, value)?),
            _ => (),
        }
        Ok(())
    }

    /// Returns why `acme=on` can't work in this shop.
    pub(crate) fn acme_obstacle(
        &self,
        has_certificate: bool,
        spans_machines: impl FnOnce() -> bool,
        replica_ports: &[u16],
    ) -> Option<&'static str> {
        if !self.has_acme {
            None
        } else if !self.url.as_ref().is_some_and(|url| url.is_https() && url.ip().is_none()) {
            Some("this needs an HTTPS address with a domain name, such as url=https://shop.example")
        } else if self.acme()?.ports().iter().any(|port| replica_ports.contains(port)) {
            Some("a replica is using one of the public ports. Give it a different port, such as frontend_port=8010")
        } else if has_certificate {
            Some("remove either that line, or frontend_cert and frontend_key")
        } else {
            spans_machines().then_some(
                "a shop on several machines needs a proxy to handle its certificate: see docs/server/https.md",
            )
        }
    }

    pub(crate) fn acme(&self) -> Option<AcmeSettings> {
        Some(AcmeSettings {
            url: self.url.clone().filter(|_| self.has_acme)?,
            directory: self.directory.clone().unwrap_or_else(|| Url::parse(LETS_ENCRYPT).expect("it is a URL")),
            http_port: self.http_port.unwrap_or(80),
        })
    }
}
