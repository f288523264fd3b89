//! What a web server offers to customers. These types hold only text that means nothing in the syntax of a configuration.

use reqwest::Url;
use serve::ShopUrl;
use std::fmt;
use std::net::IpAddr;
use std::path::Path;
use std::str::FromStr;

/// The characters that end a quoted string, or begin a variable in it, for Caddy or nginx.
const SPECIAL_IN_QUOTES: [char; 5] = ['"', '\\', '$', '{', '}'];

/// The shop as a web server offers it.
pub(super) struct Site {
    pub(super) url: PublicUrl,
    /// `None` for plain HTTP, and for a web server that gets a certificate by itself.
    pub(super) certificate: Option<CertificatePaths>,
    /// Whether the web server calls the frontends by HTTPS.
    pub(super) encrypts_to_frontends: bool,
}

/// The address that customers type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PublicUrl(Url);

impl PublicUrl {
    pub(super) fn is_https(&self) -> bool {
        self.0.scheme() == "https"
    }

    /// Returns the name or the address; one of IPv6 is in brackets.
    pub(super) fn host(&self) -> &str {
        self.0.host_str().unwrap_or_default()
    }

    /// Returns the host, and the port unless it is the default.
    pub(super) fn authority(&self) -> &str {
        self.0.authority()
    }

    /// Returns the host if it is an address and no name.
    pub(super) fn ip(&self) -> Option<IpAddr> {
        self.host().trim_matches(['[', ']']).parse().ok()
    }

    pub(super) fn port(&self) -> u16 {
        self.0.port().unwrap_or(if self.is_https() { 443 } else { 80 })
    }
}

impl FromStr for PublicUrl {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let origin = text.parse::<ShopUrl>().map_err(|error| error.to_string())?;
        let url = Self(Url::parse(&origin.to_string()).map_err(|error| error.to_string())?);
        // The host of a URL may contain `;`, `{` and quotes.
        let is_label = |label: &str| {
            !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
        };
        if url.ip().is_none() && !url.host().split('.').all(is_label) {
            return Err("a host name has letters, digits and hyphens, with single dots between its parts".to_owned());
        }
        if url.port() == 0 {
            return Err("the port can't be 0".to_owned());
        }
        Ok(url)
    }
}

impl fmt::Display for PublicUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}://{}", self.0.scheme(), self.authority())
    }
}

/// The paths of a certificate and its key, each in quotes.
pub(super) struct CertificatePaths {
    pub(super) certificate: String,
    pub(super) key: String,
}

impl CertificatePaths {
    pub(super) fn new(certificate: &Path, key: &Path) -> Result<Self, String> {
        Ok(Self { certificate: quote(certificate)?, key: quote(key)? })
    }
}

fn quote(path: &Path) -> Result<String, String> {
    let is_special = |character: char| character.is_control() || SPECIAL_IN_QUOTES.contains(&character);
    match path.to_str() {
        Some(text) if !text.contains(is_special) => Ok(format!("\"{text}\"")),
        _ => Err(format!(
            "{} can't be named in a configuration: choose a path without quotes, braces, \\, $ and control characters",
            path.to_string_lossy().escape_debug()
        )),
    }
}
